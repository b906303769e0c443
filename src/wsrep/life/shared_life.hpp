// The lock around `server_life`.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <type_traits>
#include <utility>

#include "wsrep/life/server_life.hpp"

namespace hauberk::wsrep {

/// Safe from any thread.
class shared_life {
 public:
  using listener = std::function<void(local_state from, local_state to)>;
  /// `on_shift` is called outside the lock.
  explicit shared_life(listener on_shift) : on_shift_(std::move(on_shift)) {}

  /// Waits for no other thread.
  [[nodiscard]] server_life now() const noexcept { return now_; }

  /// Calls that member, and returns its answer.
  template <typename Answer, typename... Arguments>
  Answer change(Answer (server_life::*input)(Arguments...), Arguments... arguments) {
    std::unique_lock hold(mutex_);
    server_life next = now_;
    if constexpr (std::is_void_v<Answer>) {
      (next.*input)(arguments...);
      publish(next, hold);
    } else {
      const Answer answer = (next.*input)(arguments...);
      publish(next, hold);
      return answer;
    }
  }

 private:
  void publish(server_life next, std::unique_lock<std::mutex>& hold) {
    next.check();
    const local_state before = now_.exchange(next).state();
    hold.unlock();
    if (before != next.state()) on_shift_(before, next.state());
  }

  const listener on_shift_;
  std::mutex mutex_;
  std::atomic<server_life> now_{};
  static_assert(sizeof(server_life) == 8, "else it is read under a lock");
  static_assert(alignof(server_life) == 8, "else clang needs libatomic");
};

}  // namespace hauberk::wsrep
