// The C interface: the same calls in the same order as in native.cpp.
#include <array>
#include <iostream>
#include <thread>

#include "hauberk/service.h"
#include "interfaces/work.hpp"

namespace hauberk::bench {
namespace {

std::string_view text_of(const void* data, std::size_t size) {
  return {static_cast<const char*>(data), size};
}

void succeed(int code, const hauberk_error& why) {
  if (code != HAUBERK_OK) fail(why.text);
}

hauberk_host quiet_c_host() {
  hauberk_host hooks{};
  hooks.struct_size = sizeof hooks;
  hooks.log = [](void*, int level, const char* line) {
    if (level == HAUBERK_LOG_ERROR) std::cerr << line << '\n';
  };
  return hooks;
}

/// Frees `now`, which may be null.
std::string address_in(const hauberk_view* now, std::size_t count) {
  if (now == nullptr) return "";
  const std::span members(now->members, now->members_count);
  const bool is_formed =
      members.size() == count && std::ranges::none_of(members, &hauberk_member::is_catching_up);
  std::string address = is_formed ? members.front()->address : "";
  hauberk_free(now);
  return address;
}

class c_group_member {
 public:
  explicit c_group_member(const std::string& options) {
    const hauberk_host hooks = quiet_c_host();
    hauberk_error why;
    succeed(hauberk_join(options.c_str(), nullptr, &hooks, &handle_, &why), why);
    if (!site::is_first(options))
      following_ = std::jthread([this](const std::stop_token& stop) {
        while (!stop.stop_requested()) take(50);
      });
  }
  ~c_group_member() {
    following_ = {};
    hauberk_close(handle_);
  }

  std::string address_if_formed(std::size_t count) {
    take(0);
    const hauberk_view* now = nullptr;
    hauberk_get_view(handle_, &now, nullptr);
    return address_in(now, count);
  }
  [[nodiscard]] const tally& applied() const { return applied_; }
  void write(writes& these) {
    for (hauberk_error why; !these.is_over();) {
      while (these.wants_more()) {
        const std::string_view payload = these.next();
        succeed(hauberk_broadcast(handle_, payload.data(), payload.size(), nullptr, &why), why);
      }
      const std::uint64_t before = applied_.count;
      demand(take(30'000), "a write was not answered");
      if (applied_.count != before) these.answered(applied_.count);
    }
  }

 private:
  bool take(std::int64_t timeout) {
    const hauberk_event* next = nullptr;
    if (hauberk_receive(handle_, timeout, &next, nullptr) != HAUBERK_OK) return false;
    if (next->message != nullptr) applied_.add(text_of(next->message->payload, next->message->size));
    return true;
  }

  hauberk_group* handle_ = nullptr;
  tally applied_;
  std::jthread following_;
};

class c_service_member {
 public:
  explicit c_service_member(const std::string& options) {
    using numbers = std::array<std::uint64_t, 2>;
    hauberk_state_machine state{};
    state.struct_size = sizeof state;
    state.context = &applied_;
    state.apply = [](void* to, const void* command, std::size_t size, hauberk_writer* result) {
      const std::string answer = std::to_string(static_cast<tally*>(to)->add(text_of(command, size)));
      return hauberk_write(result, answer.data(), answer.size());
    };
    state.snapshot = [](void* of, hauberk_writer* to) {
      const numbers both{static_cast<tally*>(of)->count, static_cast<tally*>(of)->bytes};
      return hauberk_write(to, both.data(), sizeof both);
    };
    state.restore = [](void* into, hauberk_reader* from) {
      numbers both{};
      const int code = hauberk_read(from, both.data(), sizeof both, nullptr);
      static_cast<tally*>(into)->count = both[0];
      static_cast<tally*>(into)->bytes = both[1];
      return code;
    };
    const hauberk_host hooks = quiet_c_host();
    hauberk_error why;
    succeed(hauberk_service_start(options.c_str(), &state, &hooks, &handle_, &why), why);
  }
  ~c_service_member() { hauberk_service_close(handle_); }

  std::string address_if_formed(std::size_t count) {
    const hauberk_view* now = nullptr;
    hauberk_service_get_view(handle_, &now, nullptr);
    return address_in(now, count);
  }
  [[nodiscard]] const tally& applied() const { return applied_; }
  void write(writes& these) {
    if (!these.is_one_at_a_time()) {
      these_ = &these;
      send();
      return these.await_end();
    }
    for (hauberk_error why; these.wants_more();) {
      const std::string_view command = these.next();
      const hauberk_bytes* answer = nullptr;
      succeed(hauberk_service_submit(handle_, nullptr, command.data(), command.size(), 10'000, &answer, &why),
              why);
      these.answered(number_of_answer(text_of(answer->data, answer->size)));
      hauberk_free(answer);
    }
  }

 private:
  void send() {
    const auto then = [](void* context, const hauberk_bytes* answer, const hauberk_error* why) {
      if (answer == nullptr) fail(why->text);
      auto& self = *static_cast<c_service_member*>(context);
      self.these_->answered(number_of_answer(text_of(answer->data, answer->size)));
      self.these_->go_on([&self] { self.send(); });
    };
    const std::string_view command = these_->next();
    hauberk_error why;
    succeed(hauberk_service_submit_async(handle_, nullptr, command.data(), command.size(), then, this, &why),
            why);
  }

  hauberk_service* handle_ = nullptr;
  tally applied_;
  writes* these_ = nullptr;
};

}  // namespace

void c_group_writes(const job& what) { measure_writes<c_group_member>(what); }
void c_service_writes(const job& what) { measure_writes<c_service_member>(what); }

}  // namespace hauberk::bench
