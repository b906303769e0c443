#include "api/callbacks.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <exception>
#include <thread>

#include "base/format.hpp"
#include "engine/engine.hpp"
#include "net/signals.hpp"

namespace hauberk {
namespace {

// One line a message, written at once: several nodes may share the terminal.
void to_stderr(const log_line& line) {
  static constexpr std::array<const char*, 3> names{"error", "warning", "info"};
  if (line.level == log_level::debug) return;
  std::timespec now{};
  std::timespec_get(&now, TIME_UTC);
  std::tm local{};
  localtime_r(&now.tv_sec, &local);
  const std::string stamp = base::utc_text(now.tv_sec + local.tm_gmtoff, "%Y-%m-%d %H:%M:%S");  // local time
  std::fprintf(stderr, "%s.%03ld hauberk %s: %.*s\n", stamp.c_str(), now.tv_nsec / 1000000,
               names[static_cast<std::size_t>(line.level)], static_cast<int>(line.text.size()),
               line.text.data());
}

}  // namespace

// A host's log function that throws must not end our threads.
base::logger::sink log_of(host& hooks) {
  base::logger::sink words = to_stderr;
  if (hooks.log) words = [log = std::move(hooks.log)](const log_line& line) { log(line.level, line.text); };
  if (hooks.write) words = std::move(hooks.write);
  return [words = std::move(words)](const log_line& line) {
    try {
      words(line);
    } catch (...) {  // NOLINT(bugprone-empty-catch): there is nobody to tell
    }
  };
}

std::string thrown_by(const char* function) {
  if (!std::current_exception()) throw;
  std::string what = "an exception of an unknown type";
  try {
    throw;
  } catch (const std::exception& thrown) {
    what = thrown.what();
  } catch (...) {  // NOLINT(bugprone-empty-catch): `what` says so
  }
  std::ranges::replace_if(
      what, [](unsigned char one) { return one < ' '; }, ' ');
  return function + (" has thrown: " + what);
}

error would_deadlock(const char* call) {
  return {errc::refused, "a function that the library calls may not wait in " + std::string(call) +
                             ": that would deadlock. Call it from a thread of the program"};
}

std::shared_ptr<callbacks> callbacks::adopt(host& hooks) {
  auto self = std::make_shared<callbacks>(log_of(hooks));
  hooks.log = nullptr;
  hooks.write = [self](const log_line& line) { self->write(line); };
  if (hooks.admit)
    hooks.admit = [self, admit = std::move(hooks.admit)](const peer& who) -> std::optional<std::string> {
      const net::needed_thread may_hold_locks;
      return self->is_silent_ ? "this node is ending" : admit(who);
    };
  if (hooks.passphrase)
    hooks.passphrase = [ask = self->guard("host::passphrase", hooks.passphrase, on_exception::log)](
                           std::string_view key_file) {
      const net::needed_thread may_hold_locks;
      return ask(key_file);
    };
  if (hooks.generation)
    hooks.generation = self->guard("host::generation", hooks.generation, on_exception::log);
  if (hooks.activity) hooks.activity = self->guard("host::activity", hooks.activity, on_exception::log);
  if (hooks.execute)
    hooks.execute = [self, of_host = std::move(hooks.execute)](std::function<void()> work) {
      self->execute(of_host, std::move(work));
    };
  if (hooks.thread_begins) hooks.thread_begins = self->guard("host::thread_begins", hooks.thread_begins);
  if (hooks.thread_ends) hooks.thread_ends = self->guard("host::thread_ends", hooks.thread_ends);
  if (hooks.waits) hooks.waits = self->guard("host::waits", hooks.waits);
  hooks.take_state = named("host::take_state", hooks.take_state);
  hooks.before_copy = named("host::before_copy", hooks.before_copy);
  hooks.choose_donors = named("host::choose_donors", hooks.choose_donors);
  return self;
}

void callbacks::write(const log_line& line) const {
  const net::needed_thread may_hold_locks;
  if (!is_silent_) log_(line);
}

// Work that the host does not take runs on a thread of ours, since the group's end waits for it.
void callbacks::execute(const decltype(host::execute)& of_host, std::function<void()> work) {
  enum class progress : std::uint8_t { asked, run_at_once, taken };
  const auto state = std::make_shared<progress>();  // only this thread reads or writes it
  try {
    if (!is_silent_) {
      const net::needed_thread may_hold_locks;
      of_host([work, state, caller = std::this_thread::get_id()] {
        if (std::this_thread::get_id() != caller || *state != progress::asked) return work();
        *state = progress::run_at_once;
      });
      if (std::exchange(*state, progress::taken) == progress::asked) return;
      fail("the host's execute has run the work on the calling thread: that would deadlock");
    }
  } catch (...) {
    fail(thrown_by("host::execute"));
  }
  const net::signals_left_to_host while_it_starts;
  std::thread(std::move(work)).detach();
}

void callbacks::attach(engine::engine* node) {
  const std::lock_guard hold(mutex_);
  node_ = node;
  if (node_ != nullptr && failure_) node_->abandon(errc::internal, *failure_);
}

// The farewell is logged, too.
void callbacks::fail(const std::string& why) {
  std::unique_lock hold(mutex_);
  const bool ends_stay = !failure_ && node_ != nullptr && !node_->is_closed();
  if (!failure_) failure_ = why;
  if (ends_stay) return node_->abandon(errc::internal, why);
  hold.unlock();
  write({log_level::error, why, {}});
}

}  // namespace hauberk
