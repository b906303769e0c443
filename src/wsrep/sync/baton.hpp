// Held by one at a time. Unlike a lock it may be given back by another thread than the one that took it.
#pragma once

#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

class baton {
 public:
  void acquire() noexcept {
    std::uint32_t now = lies;
    if (word_.compare_exchange_strong(now, held)) return;
    while (word_.exchange(awaited) != lies) os::sleep_on(word_, awaited);
  }
  [[nodiscard]] bool try_acquire() noexcept {
    std::uint32_t now = lies;
    return word_.compare_exchange_strong(now, held);
  }
  void release() noexcept {
    if (word_.exchange(lies) == awaited) os::wake_one(word_);
  }

 private:
  static constexpr std::uint32_t lies = 0, held = 1, awaited = 2;
  os::word word_{lies};
};

}  // namespace hauberk::wsrep
