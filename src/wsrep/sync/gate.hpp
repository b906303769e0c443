// An order gate: positions pass it in any order, and who waits goes on once everything up to a position has.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <vector>

#include "hauberk/types.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

class gate {
 public:
  enum class end { passed, stopped, timed_out, lost };

  /// Everything up to here has passed.
  void start(position_t upto);
  /// Between these its mark stays where it is.
  void shut();
  void open();
  void pass(position_t at);
  /// This position will never pass: who waits for it, or for a later one, need not.
  void lose(position_t at);
  [[nodiscard]] bool is_lost(position_t at);
  [[nodiscard]] bool has_lost_any() { return is_lost(std::numeric_limits<position_t>::max() - 1); }
  [[nodiscard]] position_t passed() const noexcept { return passed_.load(std::memory_order_acquire); }

  /// Waits until everything up to `upto` has passed. Who sets `stop` calls `look_again`.
  end wait(position_t upto, const std::atomic<bool>* stop = nullptr, os::instant until = os::never);
  /// For the one who waits with this.
  void look_again(const std::atomic<bool>* stop);

 private:
  struct waiter {
    const std::atomic<bool>* stop;
    os::wake_word* sleeper;
    std::atomic<bool> is_over{false};
    bool is_lost = false;
  };
  /// Takes those up to `upto` out of the list, and has them woken once the lock is free.
  void let_go(position_t upto, std::vector<os::wake_word*>& to_wake);

  /// Moves the mark as far as it can, and frees the lock.
  void advance(std::unique_lock<os::mutex>& hold);

  std::atomic<position_t> passed_{0};
  os::mutex mutex_;
  std::deque<bool> beyond_;  // [i]: whether passed_ + 1 + i has passed
  position_t lost_ = std::numeric_limits<position_t>::max();
  std::multimap<position_t, waiter*> waiting_;
  bool is_shut_ = false;
};

}  // namespace hauberk::wsrep
