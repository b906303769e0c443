// The clock, threads and locks of the provider.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace hauberk::wsrep::os {

using instant = std::chrono::steady_clock::time_point;
inline constexpr instant never = instant::max();

[[nodiscard]] instant now() noexcept;
void sleep(std::chrono::nanoseconds span);

/// A futex.
using word = std::atomic<std::uint32_t>;
/// Sleeps while `on` is `value`, until it is woken or the time is over; also now and then for no reason.
void sleep_on(word& on, std::uint32_t value, instant until = never) noexcept;
void wake_one(word& on) noexcept;

/// What one thread sleeps on until another one wakes it. A condition variable would make it wait again, for
/// the lock that its waker still holds.
/// Somebody who wakes it late, for what is over, does no harm: who sleeps looks
/// whether what it waits for is so, after `arm` and after `sleep`.
class wake_word {
 public:
  /// This thread's own. Its memory outlives the thread, for who wakes it late: another thread has it then.
  static wake_word& mine();

  void arm() noexcept { word_.store(awake); }
  /// Until `wake`, if that has not come since `arm`. False: it became too late.
  bool sleep(instant until = never) noexcept {
    std::uint32_t was = awake;
    if (!word_.compare_exchange_strong(was, asleep)) return true;
    while (word_.load() == asleep) {
      if (until != never && now() >= until) return false;
      sleep_on(word_, asleep, until);
    }
    return true;
  }
  void wake() noexcept {
    if (word_.exchange(woken) == asleep) wake_one(word_);
  }

 private:
  static constexpr std::uint32_t awake = 0, asleep = 1, woken = 2;
  word word_{awake};
};

using mutex = std::mutex;

class condition {
 public:
  /// False: the time is over, and it is not so.
  template <typename Predicate>
  bool wait(std::unique_lock<mutex>& hold, Predicate is_so, instant until = never) {
    while (!is_so()) {
      if (until != never && now() >= until) return false;
      if (until == never)
        inner_.wait(hold);  // NOLINT(bugprone-spuriously-wake-up-functions): it is in a loop
      else
        inner_.wait_until(hold, until);
    }
    return true;
  }
  void notify_all() noexcept { inner_.notify_all(); }

 private:
  std::condition_variable inner_;
};

/// Is joined when it is destroyed.
class thread {
 public:
  explicit thread(std::function<void()> work)
      : inner_([this, work = std::move(work)] {
          work();
          is_done_ = true;
        }) {}

  [[nodiscard]] bool is_done() const noexcept { return is_done_; }

 private:
  std::atomic<bool> is_done_{false};  // before the thread that sets it
  std::jthread inner_;
};

/// A value that one thread hands to another.
template <typename Value>
class mailbox {
 public:
  /// It replaces one that was not taken.
  void put(Value value) {
    const std::lock_guard hold(mutex_);
    value_.emplace(std::move(value));
    filled_.notify_all();
  }
  /// Nothing: the time is over.
  std::optional<Value> take(instant until = never) {
    std::unique_lock hold(mutex_);
    filled_.wait(
        hold, [this] { return value_.has_value(); }, until);
    return std::exchange(value_, std::nullopt);
  }

 private:
  mutex mutex_;
  condition filled_;
  std::optional<Value> value_;
};

/// A thread that looks at something from time to time. Its destructor fills the mailbox, and joins it.
class watch {
 public:
  explicit watch(std::function<void(mailbox<bool>& end)> work)
      : thread_([this, work = std::move(work)] { work(end_); }) {}
  watch(const watch&) = delete;
  watch& operator=(const watch&) = delete;
  ~watch() { end_.put(true); }

 private:
  mailbox<bool> end_;
  thread thread_;
};

}  // namespace hauberk::wsrep::os
