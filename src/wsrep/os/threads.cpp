#include "wsrep/os/threads.hpp"

#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ctime>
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

class loan {
 public:
  loan() {
    reserve& from = reserve::all();
    const std::lock_guard hold(from.mutex);
    if (!from.free.empty()) {
      word_ = from.free.back();
      from.free.pop_back();
    } else {
      word_ = new wake_word;
    }
  }
  loan(const loan&) = delete;
  loan& operator=(const loan&) = delete;
  ~loan() {
    reserve& to = reserve::all();
    const std::lock_guard hold(to.mutex);
    to.free.push_back(word_);
  }
  [[nodiscard]] wake_word& word() const noexcept { return *word_; }

 private:
  wake_word* word_;
};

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
  thread_local const loan one;
  return one.word();
}

void mutex::lock() { inner_.lock(); }
void mutex::unlock() { inner_.unlock(); }

void condition::notify_all() noexcept { inner_.notify_all(); }

void condition::sleep(mutex& held, instant until) {
  std::unique_lock hold(held.inner_, std::adopt_lock);
  if (until == never)
    inner_.wait(hold);  // NOLINT(bugprone-spuriously-wake-up-functions): `wait` has the loop
  else
    inner_.wait_until(hold, until);
  hold.release();
}

struct thread::running {
  std::atomic<bool> is_done{false};
  std::thread inner;
};

thread::thread(std::function<void()> work) : running_(std::make_unique<running>()) {
  running_->inner = std::thread([work = std::move(work), &is_done = running_->is_done] {
    work();
    is_done = true;
  });
}

thread::~thread() { running_->inner.join(); }

bool thread::is_done() const noexcept { return running_->is_done; }

}  // namespace hauberk::wsrep::os
