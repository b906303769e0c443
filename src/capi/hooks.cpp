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
#include <vector>

#include "capi/barrier.hpp"
#include "capi/ledger.hpp"
#include "capi/texts.hpp"
#include "capi/told_view.hpp"

namespace hauberk::capi {
namespace {

// Without a destructor: it may be asked while its thread ends.
thread_local int running_here = 0;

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

result<recovered_position> hooks::take_state(stream& from, recovered_position at) {
  const call now(*this, true);
  if (!now) return error(errc::closed, "this node is ending");
  const std::string history = to_string(at.history);
  hauberk_position reached{history.c_str(), at.position};
  hauberk_error why{};
  const std::string peer = from.peer();
  hauberk_stream* const handle = ledger::here().open(std::make_shared<held_stream>(std::move(from)));
  const int code = functions_.take_state(functions_.context, handle, &reached, &why);
  try {
    (void)ledger::here().take(handle);
  } catch (const misuse&) {  // NOLINT(bugprone-empty-catch): the program has closed it, which is as good
  }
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
      const texts names(who.names);
      const hauberk_peer told{
          who.name.c_str(), who.address.c_str(), who.subject.c_str(),     who.issuer.c_str(), names.data(),
          names.size(),     who.serial.c_str(),  who.fingerprint.c_str(), who.expires};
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
  if (has.take_state != nullptr)
    made.take_state = [from](stream& bytes, const recovered_position& at) {
      return from->take_state(bytes, at);
    };
  if (has.before_copy != nullptr)
    made.before_copy = [from](const view& group, const std::string& own_id) {
      const told_view told(group);
      if (const call now(*from); now)
        from->functions_.before_copy(from->functions_.context, told.face(), own_id.c_str());
    };
  made.needs_copy = has.needs_copy != 0;
  made.has_unplaced_state = has.has_unplaced_state != 0;
  const hauberk_bytes& card = has.card;
  if (card.size > PTRDIFF_MAX || (card.data == nullptr && card.size != 0))
    throw misuse{"card is NULL, or its size cannot be: " + std::to_string(card.size)};
  if (card.size != 0) made.card.assign(static_cast<const char*>(card.data), card.size);
  if (has.donors == nullptr && has.donors_count != 0)
    throw misuse{"donors is NULL, but there are " + std::to_string(has.donors_count)};
  for (const char* one : std::span(has.donors, has.donors_count))
    made.donors.emplace_back(text(one, "a donor"));
  return made;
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

hauberk_host complete(const hauberk_host* from) {
  hauberk_host made{};
  if (from == nullptr) return made;
  constexpr std::size_t least = offsetof(hauberk_host, log), most = 4096;
  const std::size_t size = from->struct_size;
  if (size < least || size > most)
    throw misuse{"struct_size of hauberk_host is " + std::to_string(size) +
                 ": set it to sizeof(hauberk_host), and what you do not use to 0"};
  const auto* bytes = reinterpret_cast<const char*>(from);
  if (size > sizeof made && std::any_of(bytes + sizeof made, bytes + size, [](char one) { return one != 0; }))
    throw misuse{
        "hauberk_host has a function that this library does not know: it is older than the program (ABI " +
        std::to_string(HAUBERK_ABI) + ")"};
  std::memcpy(&made, bytes, std::min(size, sizeof made));
  return made;
}

}  // namespace hauberk::capi
