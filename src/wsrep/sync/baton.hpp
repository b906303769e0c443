// Held by one at a time. Unlike a lock it may be given back by another thread than the one that took it.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>

#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

class baton {
 public:
  void acquire() noexcept {
    while (claim_ == claim::granted) os::sleep(std::chrono::milliseconds(1));
    take();
  }
  [[nodiscard]] bool try_acquire() noexcept {
    std::uint32_t now = lies;
    return claim_ != claim::granted && word_.compare_exchange_strong(now, held);
  }
  void release() noexcept {
    if (word_.exchange(lies) == awaited) os::wake_one(word_);
  }

  // For one that needs it at a moment that only another holder sees, and that may pass at once.
  /// Before it is released. `acquire_first` has to follow soon.
  void claim_next() noexcept { claim_ = claim::made; }
  /// By that holder: if there is a claim, no `acquire` comes before it.
  void grant_claim() noexcept {
    claim expected = claim::made;
    claim_.compare_exchange_strong(expected, claim::granted);
  }
  void acquire_first() noexcept {
    take();
    claim_ = claim::none;
  }

 private:
  enum class claim : std::uint8_t { none, made, granted };

  void take() noexcept {
    std::uint32_t now = lies;
    if (word_.compare_exchange_strong(now, held)) return;
    while (word_.exchange(awaited) != lies) os::sleep_on(word_, awaited);
  }

  static constexpr std::uint32_t lies = 0, held = 1, awaited = 2;
  os::word word_{lies};
  std::atomic<claim> claim_{claim::none};
};

}  // namespace hauberk::wsrep
