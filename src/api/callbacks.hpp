// The program's functions, as the library calls them. An exception of one becomes an error or a farewell that
// names it. A call of the library that would wait for its own caller is refused.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include "api/guarded.hpp"
#include "base/log.hpp"
#include "hauberk/host.hpp"
#include "net/threads.hpp"

namespace hauberk {
namespace engine {
class engine;
}

/// Takes the host's function out of `hooks`; without one, lines go to standard error.
[[nodiscard]] base::logger::sink log_of(host& hooks);

/// In a `catch (...)`: says which function has thrown what. The unwinding of `pthread_exit` goes on.
[[nodiscard]] std::string thrown_by(const char* function);
[[nodiscard]] error would_deadlock(const char* call);

/// Returns `call(timeout)`, guarded, if the handle takes calls. On a thread that may not wait, it only tries.
template <typename Inside, typename Call>
auto wait_if_allowed(const std::unique_ptr<Inside>& of, const char* name, std::chrono::milliseconds timeout,
                     Call call) {
  const bool only_tries = timeout.count() > 0 && net::needed_thread::is_this();
  auto done = guarded(of, [&] { return call(only_tries ? std::chrono::milliseconds(0) : timeout); });
  if (only_tries && !done && done.error().code == errc::timed_out) done = would_deadlock(name);
  return done;
}

/// For a function that runs within a call of the program: its exception ends that call, and gets its name.
template <typename Result, typename... Arguments>
std::function<Result(Arguments...)> named(const char* name, std::function<Result(Arguments...)> function) {
  if (!function) return {};
  return [name, function = std::move(function)](Arguments... with) -> Result {
    try {
      return function(std::forward<Arguments>(with)...);
    } catch (...) {
      throw std::runtime_error(thrown_by(name));
    }
  };
}

/// Those of one group.
class callbacks : public std::enable_shared_from_this<callbacks> {
 public:
  /// Replaces each function of `hooks` by a guarded one.
  static std::shared_ptr<callbacks> adopt(host& hooks);
  explicit callbacks(base::logger::sink log) : log_(std::move(log)) {}

  enum class on_exception : std::uint8_t { end_stay, log };
  /// For a function that no call of the program waits for. After an exception its answer is empty.
  template <typename Result, typename... Arguments>
  std::function<Result(Arguments...)> guard(const char* name, std::function<Result(Arguments...)> function,
                                            on_exception then = on_exception::end_stay) {
    return
        [self = shared_from_this(), name, then, function = std::move(function)](Arguments... with) -> Result {
          try {
            if (!self->is_silent_) return function(std::forward<Arguments>(with)...);
          } catch (...) {
            const std::string why = thrown_by(name);
            then == on_exception::log ? self->write({log_level::error, why, {}}) : self->fail(why);
          }
          return Result();
        };
  }

  /// The node that `fail` ends, also for an earlier failure. Null before that is destroyed.
  void attach(engine::engine* node);
  void fail(const std::string& why);
  /// The handle is gone before its threads are, so no function is called any more.
  void silence() { is_silent_ = true; }

 private:
  void write(const log_line& line) const;
  void execute(const decltype(host::execute)& of_host, std::function<void()> work);

  const base::logger::sink log_;
  std::atomic<bool> is_silent_{false};
  std::mutex mutex_;
  engine::engine* node_ = nullptr;
  std::optional<std::string> failure_;
};

}  // namespace hauberk
