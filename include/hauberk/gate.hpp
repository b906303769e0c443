// The order of commits, for a replication provider: threads finish positions in any order, and other threads
// wait until all positions up to a given one are finished. docs/building-a-provider.md shows the use. All of
// this header is inline.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <limits>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk {

/// How `order_gate` locks and sleeps. A database with threads of its own kind can give `basic_order_gate`
/// another type with these members.
struct standard_threads {
  using mutex = std::mutex;  ///< has `lock` and `unlock`

  /// What one thread sleeps on until another thread wakes it.
  class sleeper {
   public:
    /// Forgets earlier calls of `wake`.
    void arm() {
      const std::lock_guard hold(mutex_);
      is_woken_ = false;
    }
    /// Waits until `wake` has been called since `arm`. Returns false if `until` comes first.
    bool sleep(std::chrono::steady_clock::time_point until) {
      std::unique_lock hold(mutex_);
      return woken_.wait_until(hold, until, [this] { return is_woken_; });
    }
    /// Any thread may call it, also when the owner no longer waits.
    void wake() {
      const std::lock_guard hold(mutex_);
      is_woken_ = true;
      woken_.notify_one();
    }

   private:
    std::mutex mutex_;
    std::condition_variable woken_;
    bool is_woken_ = false;
  };

  /// A pointer to the calling thread's sleeper. It has to stay valid after that thread has ended.
  static std::shared_ptr<sleeper> own_sleeper() {
    thread_local const auto own = std::make_shared<sleeper>();
    return own;
  }
};

/// Tracks up to which position everything is done. To commit in order, call `wait(position - 1)`, commit, and
/// call `pass(position)`. For a fresh read, wait for the position that `group::fence` returns. Every position
/// has to pass, also views, fillers and failed transactions.
///
/// Every function may be called from any thread. A `pass` wakes only the threads whose wait it ends.
template <typename Threads>
class basic_order_gate {
 public:
  /// Why `wait` has returned.
  enum class end { passed, stopped, timed_out, lost };
  using time_point = std::chrono::steady_clock::time_point;  ///< type of a deadline

  /// Begins anew: all positions up to `upto` have passed, and no others. It also undoes `lose` and `shut`.
  void start(position_t upto) {
    std::unique_lock hold(mutex_);
    beyond_.clear();
    lost_ = none;
    is_shut_ = false;
    passed_.store(upto, std::memory_order_release);
    advance(hold);
  }

  /// Marks one position as done. A second call for it does nothing.
  void pass(position_t position) {
    std::unique_lock hold(mutex_);
    const position_t upto = passed_.load(std::memory_order_relaxed);
    if (position <= upto || position >= lost_) return;
    const std::size_t place = position - upto - 1;
    if (place >= beyond_.size()) beyond_.resize(place + 1);
    beyond_[place] = true;
    if (place == 0) advance(hold);
  }

  /// All positions up to this one have passed. It takes no lock.
  [[nodiscard]] position_t passed() const noexcept { return passed_.load(std::memory_order_acquire); }

  /// Waits until all positions up to `upto` have passed, at most `until`. Another thread can end the wait: it
  /// sets `*stop`, and then calls `look_again`.
  end wait(position_t upto, const std::atomic<bool>* stop = nullptr, time_point until = time_point::max()) {
    if (passed() >= upto) return end::passed;
    waiter self{stop, Threads::own_sleeper()};
    typename waiters::iterator place;
    {
      const std::lock_guard hold(mutex_);
      if (passed() >= upto) return end::passed;
      if (upto >= lost_) return end::lost;
      place = waiting_.emplace(upto, &self);
    }
    const auto is_stopped = [&] { return stop != nullptr && stop->load(); };
    for (bool is_in_time = true;;) {
      self.sleeper->arm();
      if (self.is_over) return self.result;
      if (!is_in_time || is_stopped()) break;
      is_in_time = self.sleeper->sleep(until);
    }
    const std::lock_guard hold(mutex_);
    if (self.is_over) return self.result;
    waiting_.erase(place);
    return is_stopped() ? end::stopped : end::timed_out;
  }

  /// Makes the threads that wait with this `stop` read it again.
  void look_again(const std::atomic<bool>* stop) {
    const std::lock_guard hold(mutex_);
    for (const auto& [upto, thread] : waiting_)
      if (thread->stop == stop) thread->sleeper->wake();
  }

  /// Says that this position will never pass, as after a farewell. Waits for it or a later one end as `lost`.
  void lose(position_t position) {
    std::unique_lock hold(mutex_);
    lost_ = std::min(lost_, position);
    release(hold, waiting_.lower_bound(lost_), waiting_.end(), end::lost);
  }
  /// Whether `lose` was called for this position or an earlier one.
  [[nodiscard]] bool is_lost(position_t position) {
    const std::lock_guard hold(mutex_);
    return position >= lost_;
  }
  [[nodiscard]] bool has_lost_any() { return is_lost(none - 1); }  ///< whether `lose` was called

  /// Keeps `passed` where it is until `open`. Calls of `pass` take effect then.
  void shut() {
    const std::lock_guard hold(mutex_);
    is_shut_ = true;
  }
  /// Ends `shut`.
  void open() {
    std::unique_lock hold(mutex_);
    is_shut_ = false;
    advance(hold);
  }

 private:
  using lock = std::unique_lock<typename Threads::mutex>;
  using sleeper_pointer = decltype(Threads::own_sleeper());
  struct waiter {
    const std::atomic<bool>* stop;
    sleeper_pointer sleeper;
    std::atomic<bool> is_over{false};
    end result = end::passed;
  };
  using waiters = std::multimap<position_t, waiter*>;
  static constexpr position_t none = std::numeric_limits<position_t>::max();

  // Moves `passed_` as far as it can, and frees the lock.
  void advance(lock& hold) {
    position_t upto = passed_.load(std::memory_order_relaxed);
    for (; !is_shut_ && !beyond_.empty() && beyond_.front(); ++upto) beyond_.pop_front();
    passed_.store(upto, std::memory_order_release);
    release(hold, waiting_.begin(), waiting_.upper_bound(upto), end::passed);
  }

  // Frees the lock before it wakes these threads, so that they need not wait for it.
  void release(lock& hold, typename waiters::iterator first, typename waiters::iterator last, end result) {
    std::vector<sleeper_pointer> to_wake;
    for (; first != last; first = waiting_.erase(first)) {
      waiter& thread = *first->second;
      to_wake.push_back(thread.sleeper);
      thread.result = result;
      thread.is_over = true;  // from here on the waiter may be gone; its sleeper is not
    }
    hold.unlock();
    for (const sleeper_pointer& sleeper : to_wake) sleeper->wake();
  }

  std::atomic<position_t> passed_{0};
  typename Threads::mutex mutex_;
  std::deque<bool> beyond_;  // [i]: whether passed_ + 1 + i has passed
  position_t lost_ = none;
  waiters waiting_;
  bool is_shut_ = false;
};

/// The gate for programs that use the standard library's threads.
using order_gate = basic_order_gate<standard_threads>;

}  // namespace hauberk
