// A lock with a timeout. `std::timed_mutex` would do, but ThreadSanitizer does not see it being locked that
// way.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>

namespace hauberk {

/// For `std::unique_lock` with a duration.
class timed_turn {
 public:
  template <class Rep, class Period>
  [[nodiscard]] bool try_lock_for(std::chrono::duration<Rep, Period> timeout) {
    std::unique_lock guard(mutex_);
    if (!freed_.wait_for(guard, timeout, [this] { return !is_taken_; })) return false;
    is_taken_ = true;
    return true;
  }

  void unlock() {
    const std::lock_guard guard(mutex_);
    is_taken_ = false;
    freed_.notify_one();
  }

 private:
  std::mutex mutex_;
  std::condition_variable freed_;
  bool is_taken_ = false;
};

}  // namespace hauberk
