// An order gate: positions pass it in any order, and who waits goes on once everything up to a position has.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <mutex>
#include <vector>

#include "hauberk/types.hpp"
#include "wsrep/sync/wake_word.hpp"

namespace hauberk::wsrep {

class gate {
 public:
  using clock = std::chrono::steady_clock;
  enum class end { passed, stopped, timed_out, lost };

  /// Everything up to here has passed.
  void start(position_t upto);
  void pass(position_t at);
  /// This position will never pass: who waits for it, or for a later one, need not.
  void lose(position_t at);
  [[nodiscard]] position_t passed() const noexcept { return passed_.load(std::memory_order_acquire); }

  /// Waits until everything up to `upto` has passed. Who sets `stop` calls `look_again`.
  end wait(position_t upto, const std::atomic<bool>* stop = nullptr,
           clock::time_point until = clock::time_point::max());
  /// For the one who waits with this.
  void look_again(const std::atomic<bool>* stop);

 private:
  struct waiter {
    const std::atomic<bool>* stop;
    wake_word* sleeper;
    std::atomic<bool> is_over{false};
    bool is_lost = false;
  };
  /// Takes those up to `upto` out of the list, and has them woken once the lock is free.
  void let_go(position_t upto, std::vector<wake_word*>& to_wake);

  std::atomic<position_t> passed_{0};
  std::mutex mutex_;
  std::deque<bool> beyond_;  // [i]: whether passed_ + 1 + i has passed
  position_t lost_ = std::numeric_limits<position_t>::max();
  std::multimap<position_t, waiter*> waiting_;
};

}  // namespace hauberk::wsrep
