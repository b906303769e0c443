// Sleeping on a word of memory, as the kernel offers it.
#pragma once

#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <ctime>

namespace hauberk::wsrep::futex {

using clock = std::chrono::steady_clock;
using word = std::atomic<std::uint32_t>;

/// Sleeps while `on` is `value`, until it is woken or the time is over; also now and then for no reason.
inline void sleep(word& on, std::uint32_t value,
                  clock::time_point until = clock::time_point::max()) noexcept {
  if (until == clock::time_point::max()) {
    ::syscall(SYS_futex, &on, FUTEX_WAIT_PRIVATE, value, nullptr, nullptr, 0);
    return;
  }
  const auto left = until - clock::now();
  if (left <= clock::duration::zero()) return;
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(left);
  const timespec most{seconds.count(), std::chrono::nanoseconds(left - seconds).count()};
  ::syscall(SYS_futex, &on, FUTEX_WAIT_PRIVATE, value, &most, nullptr, 0);
}

inline void wake_one(word& on) noexcept {
  ::syscall(SYS_futex, &on, FUTEX_WAKE_PRIVATE, 1, nullptr, nullptr, 0);
}

}  // namespace hauberk::wsrep::futex
