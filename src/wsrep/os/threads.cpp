#include "wsrep/os/threads.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ctime>
#include <memory>
#include <thread>
#include <vector>

namespace hauberk::wsrep::os {
namespace {

/// Never destroyed: threads end after everything else.
struct reserve {
  std::mutex mutex;
  std::vector<wake_word*> free;

  static reserve& all() {
    static reserve& one = *new reserve;
    return one;
  }
};

wake_word* borrow() {
  reserve& from = reserve::all();
  const std::lock_guard hold(from.mutex);
  if (from.free.empty()) return new wake_word;
  wake_word* const one = from.free.back();
  from.free.pop_back();
  return one;
}

void give_back(wake_word* one) {
  reserve& to = reserve::all();
  const std::lock_guard hold(to.mutex);
  to.free.push_back(one);
}

}  // namespace

instant now() noexcept { return std::chrono::steady_clock::now(); }

void sleep(std::chrono::nanoseconds span) { std::this_thread::sleep_for(span); }

void sleep_on(word& on, std::uint32_t value, instant until) noexcept {
  if (until == never) {
    ::syscall(SYS_futex, &on, FUTEX_WAIT_PRIVATE, value, nullptr, nullptr, 0);
    return;
  }
  const auto left = until - now();
  if (left.count() <= 0) return;
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(left);
  const timespec most{seconds.count(), std::chrono::nanoseconds(left - seconds).count()};
  ::syscall(SYS_futex, &on, FUTEX_WAIT_PRIVATE, value, &most, nullptr, 0);
}

void wake_one(word& on) noexcept { ::syscall(SYS_futex, &on, FUTEX_WAKE_PRIVATE, 1, nullptr, nullptr, 0); }

wake_word& wake_word::mine() {
  thread_local const std::unique_ptr<wake_word, void (*)(wake_word*)> loan(borrow(), give_back);
  return *loan;
}

}  // namespace hauberk::wsrep::os
