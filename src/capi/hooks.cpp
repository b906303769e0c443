#include "capi/hooks.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "capi/barrier.hpp"
#include "capi/ledger.hpp"
#include "capi/told_event.hpp"
#include "capi/told_view.hpp"

namespace hauberk::capi {
namespace {

// Without a destructor: it may be asked while its thread ends.
thread_local int running_here = 0;
thread_local const history_reader* replayed_here = nullptr;

std::string_view written(const char* text, std::size_t size_max) { return {text, ::strnlen(text, size_max)}; }

static_assert(static_cast<int>(log_level::error) == HAUBERK_LOG_ERROR &&
              static_cast<int>(log_level::debug) == HAUBERK_LOG_DEBUG);

}  // namespace

class hooks::call {
 public:
  /// `calls_back`: the function may call Hauberk.
  explicit call(hooks& of, bool calls_back = false) : of_(of), depth_(calls_back ? 0 : 1) {
    const std::lock_guard hold(of_.mutex_);
    may_ = !of_.is_silent_;
    if (!may_) return;
    ++of_.running_;
    running_here += depth_;
  }
  call(const call&) = delete;
  call& operator=(const call&) = delete;
  ~call() {
    if (!may_) return;
    running_here -= depth_;
    const std::lock_guard hold(of_.mutex_);
    if (--of_.running_ == 0) of_.idle_.notify_all();
  }
  explicit operator bool() const { return may_; }

 private:
  hooks& of_;
  const int depth_;
  bool may_ = false;
};

hooks::hooks(const hauberk_host* from) {
  if (from != nullptr) complete(&functions_, sizeof functions_, from, "hauberk_host");
}

result<recovered_position> hooks::take_state(stream& from, recovered_position at) {
  const call now(*this, true);
  if (!now) return error(errc::closed, "this node is ending");
  const std::string history = to_string(at.history);
  hauberk_position reached{history.c_str(), at.position};
  hauberk_error why{};
  const std::string peer = from.peer();
  hauberk_stream* const handle = ledger::here().open(std::move(from));
  const int code = functions_.take_state(functions_.context, handle, &reached, &why);
  guarded(nullptr, [&] { ledger::here().take(handle); });  // if the program has closed it, that is as good
  if (code == HAUBERK_OK) return recovered_position{at.history, reached.position};
  why.text[sizeof why.text - 1] = '\0';
  return error(errc::refused, "the state of " + peer + " was not taken: " +
                                  (why.text[0] != '\0' ? why.text : hauberk_code_text(code)));
}

std::function<void()> hooks::word(const std::shared_ptr<hooks>& of, void (*then)(void*), void* context) {
  return [of, then, context] {
    if (const call now(*of); now) then(context);
  };
}

host hooks::as_host(const std::shared_ptr<hooks>& from) {
  host made;
  const hauberk_host& has = from->functions_;
  made.stop = from->stop_.get_token();
  if (has.log != nullptr)
    made.log = [from](log_level level, std::string_view line) {
      const std::string whole(line);
      if (const call now(*from); now)
        from->functions_.log(from->functions_.context, static_cast<int>(level), whole.c_str());
    };
  if (has.write != nullptr)
    made.write = [from](const log_line& line) {
      std::vector<std::string> words{std::string(line.text)};
      for (const log_field& one : line.fields)
        words.insert(words.end(), {std::string(one.key), std::string(one.value)});
      std::vector<hauberk_log_field> fields;
      for (std::size_t i = 1; i < words.size(); i += 2)
        fields.push_back({words[i].c_str(), words[i + 1].c_str()});
      const hauberk_log_line told{static_cast<std::int32_t>(line.level), words[0].c_str(), fields.data(),
                                  fields.size()};
      if (const call now(*from); now) from->functions_.write(from->functions_.context, &told);
    };
  if (has.admit != nullptr)
    made.admit = [from](const peer& who) -> std::optional<std::string> {
      const texts names = texts_of(who.names);
      const hauberk_peer told{
          who.name.c_str(), who.address.c_str(), who.subject.c_str(),     who.issuer.c_str(), names.data(),
          names.size(),     who.serial.c_str(),  who.fingerprint.c_str(), who.expires,        who.is_called};
      std::array<char, 512> why{};
      const call now(*from);
      if (!now) return "this node is ending";
      if (from->functions_.admit(from->functions_.context, &told, why.data(), why.size()) == 0)
        return std::nullopt;
      return std::string(written(why.data(), why.size()));
    };
  if (has.passphrase != nullptr)
    made.passphrase = [from](std::string_view key_file) {
      const std::string file(key_file);
      std::array<char, 1024> into{};
      std::string known;
      if (const call now(*from); now && from->functions_.passphrase(from->functions_.context, file.c_str(),
                                                                    into.data(), into.size()) == 0)
        known = written(into.data(), into.size());
      ::explicit_bzero(into.data(), into.size());
      return known;
    };
  const auto plain = [&from](void (*function)(void*)) -> std::function<void()> {
    return function == nullptr ? std::function<void()>() : word(from, function, from->functions_.context);
  };
  made.thread_begins = plain(has.thread_begins);
  made.thread_ends = plain(has.thread_ends);
  if (has.execute != nullptr) made.execute = std::bind_front(&hooks::execute, from);
  const hauberk_bytes& card = has.card;
  if (card.size > PTRDIFF_MAX || (card.data == nullptr && card.size != 0))
    throw misuse{"card is NULL, or its size cannot be: " + std::to_string(card.size)};
  if (card.size != 0) made.card.assign(static_cast<const char*>(card.data), card.size);
  add_start(from, made);
  return made;
}

void hooks::add_start(const std::shared_ptr<hooks>& from, host& to) {
  const hauberk_host& has = from->functions_;
  if (has.take_state != nullptr) to.take_state = std::bind_front(&hooks::take_state, from);
  if (has.before_copy != nullptr)
    to.before_copy = [from](const view& group, const std::string& own_id) {
      const told_view told(group);
      if (const call now(*from); now)
        from->functions_.before_copy(from->functions_.context, told.face(), own_id.c_str());
    };
  to.needs_copy = has.needs_copy != 0;
  to.has_unplaced_state = has.has_unplaced_state != 0;
  if (has.donors == nullptr && has.donors_count != 0)
    throw misuse{"donors is NULL, but there are " + std::to_string(has.donors_count)};
  for (const char* one : std::span(has.donors, has.donors_count))
    to.donors.emplace_back(text(one, "a donor"));
  if (has.choose_donors != nullptr) to.choose_donors = std::bind_front(&hooks::choose_donors, from);
  to.may_found = has.may_found != 0;
  to.asks_for_copy = has.asks_for_copy != 0;
  static_assert(static_cast<int>(state_verdict::foreign) == HAUBERK_STATE_FOREIGN);
  if (has.state < 0 || has.state > HAUBERK_STATE_FOREIGN)
    throw misuse{"state is none of HAUBERK_STATE_…: " + std::to_string(has.state)};
  to.state = static_cast<state_verdict>(has.state);
  if (has.generation != nullptr)
    to.generation = [from] {
      const call now(*from);
      return now ? from->functions_.generation(from->functions_.context) : 0;
    };
  if (has.activity != nullptr)
    to.activity = [from] {
      std::array<char, 512> into{};
      if (const call now(*from); now)
        from->functions_.activity(from->functions_.context, into.data(), into.size());
      return std::string(written(into.data(), into.size()));
    };
  if (has.last_message != nullptr) to.last_message = *has.last_message;
  if (has.waits != nullptr)
    to.waits = [from](std::function<result<void>()> force) {
      {
        const std::lock_guard hold(from->mutex_);
        from->force_ = std::move(force);
      }
      from->run([&] { from->functions_.waits(from->functions_.context); });
    };
}

std::function<result<void>()> hooks::force() {
  const std::lock_guard hold(mutex_);
  return force_;
}

std::vector<donor_request> hooks::choose_donors(const std::vector<std::string>& members) {
  const texts names = texts_of(members);
  std::vector<hauberk_donor_request> asked(8 * (members.size() + 1));
  std::size_t count = 0;
  run([&] {
    count =
        functions_.choose_donors(functions_.context, names.data(), names.size(), asked.data(), asked.size());
  });
  std::vector<donor_request> made;
  for (const hauberk_donor_request& one : std::span(asked).first(std::min(count, asked.size())))
    if (one.member != nullptr)
      made.push_back({one.member, one.purpose != nullptr ? one.purpose : "state", one.is_notice != 0});
  return made;
}

void hooks::execute(std::function<void()> work) {
  using job = std::function<void()>;
  const call now(*this);
  if (!now) return std::thread(std::move(work)).detach();  // the group's end may wait for it
  functions_.execute(
      functions_.context, [](void* one) { (*std::unique_ptr<job>(static_cast<job*>(one)))(); },
      new job(std::move(work)));
}

history_replay hooks::as_replay(const std::shared_ptr<hooks>& from) {
  if (from->functions_.replay == nullptr) return {};
  return [from](const history_reader& read) {
    const call now(*from, true);
    if (!now) return false;
    const history_reader* const outer = std::exchange(replayed_here, &read);
    auto* const handle = reinterpret_cast<hauberk_history*>(const_cast<history_reader*>(&read));
    const bool can_apply = from->functions_.replay(from->functions_.context, handle) != 0;
    replayed_here = outer;
    return can_apply;
  };
}

void hooks::run(const std::function<void()>& work) {
  if (const call now(*this); now) work();
}

bool hooks::silence() {
  std::unique_lock hold(mutex_);
  is_silent_ = true;
  return idle_.wait_for(hold, std::chrono::seconds(1), [&] { return running_ == 0; });
}

void hooks::refuse_call_from_within() {
  if (running_here != 0)
    throw misuse{"a function that Hauberk calls may not call Hauberk: it would wait for itself"};
}

within_function::within_function() { ++running_here; }
within_function::~within_function() { --running_here; }

void complete(void* into, std::size_t into_size, const void* from, const char* name) {
  constexpr std::size_t least = offsetof(hauberk_host, log), most = 4096;
  const std::string type = name;
  const std::size_t size = *static_cast<const std::size_t*>(from);
  if (size < least || size > most)
    throw misuse{"struct_size of " + type + " is " + std::to_string(size) + ": set it to sizeof(" + type +
                 "), and what you do not use to 0"};
  const auto* bytes = static_cast<const char*>(from);
  if (size > into_size && std::any_of(bytes + into_size, bytes + size, [](char one) { return one != 0; }))
    throw misuse{type +
                 " has a function that this library does not know: it is older than the program (ABI " +
                 std::to_string(HAUBERK_ABI) + ")"};
  std::memset(into, 0, into_size);
  std::memcpy(into, bytes, std::min(size, into_size));
}

}  // namespace hauberk::capi

int hauberk_read_history(hauberk_history* history, uint64_t first, void (*take)(void*, const hauberk_event*),
                         void* context, hauberk_error* error) {
  namespace capi = hauberk::capi;
  return capi::guarded(error, [&] {
    capi::hooks::refuse_call_from_within();
    if (history == nullptr || static_cast<const void*>(history) != capi::replayed_here)
      throw capi::misuse{"this is no history: pass what `replay` was given, during that call"};
    if (take == nullptr) throw capi::misuse{"take is NULL: a function is expected"};
    capi::told_event told;
    return (*capi::replayed_here)(first, [&](const hauberk::event& one) {
      const auto* const got = std::get_if<hauberk::message>(&one);
      const hauberk_event* const face =
          told.tell(got != nullptr ? hauberk::event(*got) : hauberk::event(std::get<hauberk::filler>(one)));
      const capi::within_function here_now;
      take(context, face);
    });
  });
}
