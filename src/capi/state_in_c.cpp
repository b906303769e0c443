// A state in C behind `state_machine`.
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "capi/calls.hpp"
#include "capi/told_view.hpp"
#include "hauberk/service.h"
#include "hauberk/service.hpp"

struct hauberk_writer {
  std::string* result = nullptr;
  std::ostream* snapshot = nullptr;
  std::vector<std::string>* records = nullptr;
  std::string failure{};
};
struct hauberk_reader {
  std::istream* snapshot = nullptr;
  std::string failure{};
};

namespace hauberk::capi {
namespace {

thread_local const void* lent_here = nullptr;  // the writer or reader of the function that runs

/// The writer of a snapshot, while its function runs. A write from another thread is refused, and has to
/// spoil the snapshot. That thread may not touch the writer, which can be gone.
class watched_writer {
 public:
  explicit watched_writer(const hauberk_writer* one) : one_(one) {
    const std::lock_guard hold(all().mutex);
    all().is_spoilt[one_] = false;
  }
  watched_writer(const watched_writer&) = delete;
  watched_writer& operator=(const watched_writer&) = delete;
  ~watched_writer() {
    const std::lock_guard hold(all().mutex);
    all().is_spoilt.erase(one_);
  }

  static void spoil(const hauberk_writer* any) {
    const std::lock_guard hold(all().mutex);
    if (const auto at = all().is_spoilt.find(any); at != all().is_spoilt.end()) at->second = true;
  }
  [[nodiscard]] bool is_spoilt() const {
    const std::lock_guard hold(all().mutex);
    return all().is_spoilt.at(one_);
  }

 private:
  struct table {
    std::mutex mutex;
    std::map<const hauberk_writer*, bool> is_spoilt;
  };
  static table& all() {
    static auto* const made = new table;  // a service may still write while statics are destroyed
    return *made;
  }

  const hauberk_writer* const one_;
};

void expect_success(int code) {
  if (code != 0) throw std::runtime_error("the program's function has returned " + std::to_string(code));
}

/// Calls a function of the state, and throws if that has failed.
template <typename Channel, typename Call>
void call_with(Channel channel, Call call) {
  const void* const outer = std::exchange(lent_here, &channel);
  const int code = call(&channel);
  lent_here = outer;
  if (!channel.failure.empty()) throw std::runtime_error(channel.failure);
  expect_success(code);
}

template <typename Call>
void write_watched(const hauberk_writer& writer, Call call) {
  call_with(writer, [&](hauberk_writer* to) {
    const watched_writer watched(to);
    const int code = call(to);
    if (watched.is_spoilt())
      to->failure = "hauberk_write was called on another thread, and has written nothing";
    return code;
  });
}

/// Runs `use`. Its error also fails the function that has the channel.
template <typename Channel, typename Use>
int on_channel(Channel* channel, Use use) noexcept {
  if (channel == nullptr || channel != lent_here) return HAUBERK_MISUSE;
  hauberk_error why;
  const int code = guarded(&why, use);
  if (code == HAUBERK_OK || code == HAUBERK_BAD_FILE) return code;
  return guarded(nullptr, [&] {
    channel->failure = why.text;
    return code;
  });
}

class state_in_c final : public disk_state_machine {
 public:
  explicit state_in_c(const hauberk_state_machine* from) {
    if (from == nullptr) throw misuse{"state is NULL: a hauberk_state_machine is expected"};
    complete(&of_, sizeof of_, from, "hauberk_state_machine");
    expect_function(of_.apply, "apply");
    expect_function(of_.snapshot, "snapshot");
    expect_function(of_.restore, "restore");
    if (of_.commit != nullptr || of_.sync != nullptr || of_.records != nullptr) {
      expect_function(of_.commit, "commit");
      expect_function(of_.sync, "sync");
      expect_function(of_.records, "records");
    }
    if (of_.freeze == nullptr) return;
    expect_function(of_.snapshot_frozen, "snapshot_frozen");
    expect_function(of_.thaw, "thaw");
  }

  std::string apply(std::string_view command) override {
    std::string made;
    call_with(hauberk_writer{&made},
              [&](hauberk_writer* to) { return of_.apply(of_.context, command.data(), command.size(), to); });
    return made;
  }
  void snapshot(std::ostream& bytes) const override {
    write_watched({.snapshot = &bytes}, [&](hauberk_writer* to) { return of_.snapshot(of_.context, to); });
  }
  void restore(std::istream& bytes) override {
    call_with(hauberk_reader{&bytes}, [&](hauberk_reader* from) { return of_.restore(of_.context, from); });
  }
  frozen_state freeze() override {
    void* const made = of_.freeze != nullptr ? of_.freeze(of_.context) : nullptr;
    if (made == nullptr) return {};
    const std::shared_ptr<void> frozen(made, [this](void* one) { of_.thaw(of_.context, one); });
    return [this, frozen](std::ostream& bytes) {
      write_watched({.snapshot = &bytes},
                    [&](hauberk_writer* to) { return of_.snapshot_frozen(of_.context, frozen.get(), to); });
    };
  }

  [[nodiscard]] std::chrono::milliseconds group_time_step() const override {
    return std::chrono::milliseconds(of_.group_time_step);
  }
  [[nodiscard]] std::optional<std::uint64_t> hash_of_state() const override {
    if (of_.hash_of_state == nullptr) return std::nullopt;
    return of_.hash_of_state(of_.context);
  }
  void view_changed(const view& now) override {
    if (of_.view_changed != nullptr) of_.view_changed(of_.context, told_view(now).face());
  }
  void leadership_changed(bool leads) override {
    if (of_.leadership_changed != nullptr) of_.leadership_changed(of_.context, leads ? 1 : 0);
  }

  disk_state_machine* state_on_disk() noexcept override { return of_.commit != nullptr ? this : nullptr; }
  void commit(std::string_view record, bool replaces_all) override {
    expect_success(of_.commit(of_.context, record.data(), record.size(), replaces_all ? 1 : 0));
  }
  void sync() override { expect_success(of_.sync(of_.context)); }
  [[nodiscard]] bool syncs_beside_commands() const override { return of_.syncs_beside_commands != 0; }
  std::vector<std::string> records() override {
    std::vector<std::string> all;
    write_watched({.records = &all}, [&](hauberk_writer* to) { return of_.records(of_.context, to); });
    return all;
  }

 private:
  hauberk_state_machine of_{};
};

}  // namespace

std::unique_ptr<state_machine> state_of(const hauberk_state_machine* from) {
  return std::make_unique<state_in_c>(from);
}

}  // namespace hauberk::capi

using namespace hauberk::capi;  // NOLINT(google-build-using-namespace): the calls are its face

int hauberk_write(hauberk_writer* to, const void* data, size_t size) {
  if (to != lent_here) watched_writer::spoil(to);
  return on_channel(to, [&] {
    const auto all = bytes_at<const char>(data, size, "data");
    if (to->result != nullptr)
      to->result->append(all.begin(), all.end());
    else if (to->records != nullptr)
      to->records->emplace_back(all.begin(), all.end());
    else
      to->snapshot->write(all.data(), static_cast<std::streamsize>(size));
  });
}

int hauberk_read(hauberk_reader* from, void* into, size_t size, size_t* count) {
  if (count != nullptr) *count = 0;
  return on_channel(from, [&] {
    from->snapshot->read(bytes_at<char>(into, size, "into").data(), static_cast<std::streamsize>(size));
    const auto got = static_cast<std::size_t>(from->snapshot->gcount());
    if (count != nullptr) *count = got;
    return count != nullptr || got == size ? HAUBERK_OK : HAUBERK_BAD_FILE;
  });
}
