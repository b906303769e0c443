#include "net/worker.hpp"

namespace hauberk::net {

worker::worker(thread_source from, const char* name) : from_(std::move(from)), name_(name) {
  if (!from_.execute) thread_ = thread(from_, name_, [this] { work(true); });
}

void worker::stop() {
  std::deque<std::function<void()>> dropped;
  {
    const std::lock_guard hold(mutex_);
    is_ending_ = true;
    dropped.swap(tasks_);
  }
  changed_.notify_one();
  thread_.join();
}

void worker::run(std::function<void()> task) {
  std::unique_lock hold(mutex_);
  if (is_ending_) return;
  tasks_.push_back(std::move(task));
  if (!from_.execute) {
    hold.unlock();  // or the thread would wake only to wait for it
    return changed_.notify_one();
  }
  if (std::exchange(is_working_, true)) return;
  thread_ = thread(from_, name_, [this] { work(false); });  // the one before has nothing left to do
}

void worker::work(bool is_ours) {
  std::unique_lock hold(mutex_);
  for (;;) {
    if (is_ours) changed_.wait(hold, [this] { return !tasks_.empty() || is_ending_; });
    if (tasks_.empty()) break;
    auto task = std::move(tasks_.front());
    tasks_.pop_front();
    hold.unlock();
    task();
    task = nullptr;  // it may own a whole batch, and `run` would wait until that is freed
    hold.lock();
  }
  is_working_ = false;
}

}  // namespace hauberk::net
