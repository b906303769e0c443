#include "machine/alarm_thread.hpp"

#include <algorithm>

namespace hauberk::machine {

void alarm_thread::set(clock::time_point deadline) {
  if (deadline == never) return;
  const std::lock_guard hold(mutex_);
  if (is_closed_ || deadline >= next_) return;
  if (!thread_.joinable()) thread_ = around_.start_thread([this] { work(); });
  next_ = deadline;
  changed_.notify_one();
}

void alarm_thread::work() {
  constexpr std::chrono::milliseconds rest_min{5};  // each round looks at all calls
  std::unique_lock hold(mutex_);
  while (!is_closed_) {
    const clock::time_point now = clock::now();
    if (now < next_) {
      changed_.wait_until(hold, clock::time_point(next_));
      continue;
    }
    next_ = never;
    hold.unlock();
    clock::time_point later = now;
    around_.call([&] { later = expire_(now); }, "ending the calls whose time is over");
    hold.lock();
    next_ = std::min(next_, std::max(later, now + rest_min));
  }
}

void alarm_thread::close() {
  {
    const std::lock_guard hold(mutex_);
    is_closed_ = true;
    changed_.notify_one();
  }
  thread_ = {};
}

}  // namespace hauberk::machine
