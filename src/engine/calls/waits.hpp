// Blocking calls of the application. They wait until this node has joined or left its group, or until the
// strand has an answer. They return early when the host asks for that (`host::stop`).
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/calls/waiting.hpp"
#include "engine/settings.hpp"

namespace hauberk::engine {

class waits {
 public:
  /// `settings` must outlive it.
  explicit waits(const settings& settings) : settings_(settings) {}
  waits(const waits&) = delete;
  waits& operator=(const waits&) = delete;
  ~waits() { tell_end(error(errc::closed, "the group was destroyed")); }

  // Any thread.

  /// See `engine::wait_primary`.
  result<void> wait_primary(std::chrono::milliseconds timeout);
  /// True once this node is out of the group. `heeds_host`: the host may end this wait.
  bool wait_out(std::chrono::milliseconds timeout, bool heeds_host);
  /// Calls `answer` with `end()` once this node is out of the group.
  void call_when_out(std::function<void(result<void>)> answer);
  /// `ask` gets the function that takes the answer, from any thread. Nothing: there was none in time.
  template <typename Answer, typename Ask>
  std::optional<result<Answer>> wait_answer(std::chrono::milliseconds timeout, Ask ask) {
    const auto told =
        std::make_shared<std::optional<result<Answer>>>();  // this call may have given up by then
    ask([this, told](result<Answer> answer) {
      const std::lock_guard hold(mutex_);
      *told = std::move(answer);
      changed_.notify_all();
    });
    std::unique_lock hold(mutex_);
    wait_at_most(changed_, hold, timeout, [&] { return told->has_value() || is_stopping(); });
    return *told;
  }
  /// Until something has changed, at most so long.
  void pause(std::chrono::milliseconds most);
  /// Whoever waits looks again: the host may have said that it wants no more of that.
  void look_again();
  [[nodiscard]] bool is_stopping() const { return settings_.stop.stop_requested(); }
  /// Why a call has given up.
  [[nodiscard]] error too_late(const std::string& text) const;
  /// How the stay in the group has ended; no error where that was wanted.
  [[nodiscard]] result<void> end() const;

  // The strand.

  /// `is_full`: there is so much to catch up on that the application has to receive first.
  void note_state(bool is_primary, bool is_full);
  [[nodiscard]] bool was_primary() const { return was_primary_; }
  /// Why there is no primary view yet.
  void note_troubles(std::vector<std::string> all);
  /// This node is out of the group.
  void note_out(error why);

 private:
  void tell_end(const result<void>& how);

  const settings& settings_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  // Written under the mutex by the strand alone, which reads them without it.
  bool was_primary_ = false, was_full_ = false;
  std::optional<error> end_;  ///< since this node is out
  std::vector<std::string> troubles_;
  std::vector<std::function<void(result<void>)>> wait_for_end_;
};

}  // namespace hauberk::engine
