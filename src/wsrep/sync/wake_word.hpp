// What one thread sleeps on until another one wakes it. A condition variable would make it wait again, for
// the lock that its waker still holds, and give that back with a call of the system more.
#pragma once

#include "wsrep/sync/futex.hpp"

namespace hauberk::wsrep {

/// Of the thread that sleeps. Somebody who wakes it late, for what is over, does no harm: who sleeps looks
/// whether what it waits for is so, after `arm` and after `sleep`.
class wake_word {
 public:
  /// This thread's own. Its memory outlives the thread, for who wakes it late: another thread has it then.
  static wake_word& mine();

  void arm() noexcept { word_.store(awake); }
  /// Until `wake`, if that has not come since `arm`. False: it became too late.
  bool sleep(futex::clock::time_point until = futex::clock::time_point::max()) noexcept {
    std::uint32_t now = awake;
    if (!word_.compare_exchange_strong(now, asleep)) return true;
    while (word_.load() == asleep) {
      if (until != futex::clock::time_point::max() && futex::clock::now() >= until) return false;
      futex::sleep(word_, asleep, until);
    }
    return true;
  }
  void wake() noexcept {
    if (word_.exchange(woken) == asleep) futex::wake_one(word_);
  }

 private:
  static constexpr std::uint32_t awake = 0, asleep = 1, woken = 2;
  futex::word word_{awake};
};

}  // namespace hauberk::wsrep
