#include "wsrep/sync/apply_queue.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {
namespace {

// What is beyond this stays in the group's window, where gcs.fc_limit counts it, or in its spool.
constexpr std::size_t tasks_max = 1024;
constexpr std::size_t bytes_max = 8U << 20U;
// A reader that waits for room is woken at these marks, rather than for each task.
constexpr std::size_t refill_tasks = tasks_max - tasks_max / 16;
constexpr std::size_t refill_bytes = bytes_max - bytes_max / 16;

using namespace std::chrono_literals;

/// So much work may wait for an applier that runs, before another one joins in.
constexpr auto backlog_max = 2ms;
/// One idle applier looks so often whether the running ones are stuck, until the queue has been still so
/// long.
constexpr auto watch_period = 10ms, watched_for = 100ms;
/// A client that has waited for appliers will probably do so again.
constexpr auto hurried_for = 1s;

}  // namespace

os::wake_word* apply_queue::idle_one() {
  if (idle_.empty()) return nullptr;
  os::wake_word* const one = idle_.back();
  idle_.pop_back();
  return one;
}

bool apply_queue::may_begin() const {
  return !tasks_.empty() && !is_held_ && !one_is_alone_ && (!tasks_.front().is_alone || running_ == 0);
}

// Short tasks side by side cost more than one after the other: each applier is woken, and then sleeps again
// until its turn to commit.
bool apply_queue::is_urgent(os::instant now) const {
  if (running_ == 0 || now < hurried_until_.load(std::memory_order_relaxed)) return true;
  return now >= taken_at_ + backlog_max || usual_ * static_cast<os::instant::rep>(tasks_.size()) >=
                                               backlog_max * static_cast<os::instant::rep>(running_);
}

os::wake_word* apply_queue::helper() {
  if (takers_ > idle_.size() || !may_begin()) return nullptr;  // one is awake, and will look
  return watcher_ == nullptr || is_urgent(os::now()) ? idle_one() : nullptr;
}

void apply_queue::hurry() noexcept {
  if (!has_spare_cores_) return;
  const auto now = os::now();
  if (hurried_until_.load(std::memory_order_relaxed) < now + hurried_for / 2)
    hurried_until_.store(now + hurried_for, std::memory_order_relaxed);
}

bool apply_queue::push(task one, bool waits) {
  std::unique_lock hold(mutex_);
  emptied_.wait(hold, [&] { return !waits || is_closed_ || has_room(); });
  if (is_closed_) return false;
  bytes_ += one.bytes;
  tasks_.push_back(std::move(one));
  size_ = tasks_.size();
  os::wake_word* const to_wake = helper();
  hold.unlock();
  if (to_wake != nullptr) to_wake->wake();
  return true;
}

std::optional<task> apply_queue::take(reading_duty& duty) {
  reading_duty::idler me;
  std::unique_lock hold(mutex_);
  ++takers_;
  const auto now = await_task(hold, duty, me);
  --takers_;
  std::optional<task> one;
  if (!tasks_.empty()) {
    one = std::move(tasks_.front());
    tasks_.pop_front();
    size_ = tasks_.size();
    bytes_ -= one->bytes;
    ++running_;
    one_is_alone_ = one->is_alone;
    one->taken_at = taken_at_ = now;
  }
  os::wake_word* const to_wake = helper();
  const bool needs_refill = tasks_.size() <= refill_tasks && bytes_ <= refill_bytes;
  hold.unlock();
  if (to_wake != nullptr) to_wake->wake();
  if (needs_refill) emptied_.notify_all();
  duty.leave(me);
  return one;
}

// The watcher is the last to be woken for anything else, so it mostly stays the same.
os::instant apply_queue::await_task(std::unique_lock<os::mutex>& hold, reading_duty& duty,
                                    reading_duty::idler& me) {
  os::wake_word& mine = os::wake_word::mine();
  for (;;) {
    mine.arm();
    hold.unlock();
    duty.serve(me, [this] { return size() != 0; });
    hold.lock();
    const auto now = os::now();
    if (watcher_ == &mine) watcher_ = nullptr;
    if (tasks_.empty() ? is_closed_ : may_begin() && is_urgent(now)) return now;
    const bool watches = watcher_ == nullptr && now < taken_at_ + watched_for;
    if (watches) watcher_ = &mine;
    idle_.insert(watches ? idle_.begin() : idle_.end(), &mine);
    hold.unlock();
    duty.offer(me, watches ? reading_duty::kind::spare : reading_duty::kind::applier);
    mine.sleep(watches ? now + watch_period : os::never);
    hold.lock();
    std::erase(idle_, &mine);
  }
}

void apply_queue::done(const task& one, bool takes_more) {
  const auto took = os::now() - one.taken_at;
  std::unique_lock hold(mutex_);
  if (aside_.empty() || std::erase(aside_, &os::wake_word::mine()) == 0) {
    --running_;
    if (one.is_alone) one_is_alone_ = false;
  }
  usual_ += (std::min<os::instant::duration>(took, 2 * backlog_max) - usual_) / 8;
  if (tasks_.empty() && is_closed_) return wake_all();
  os::wake_word* const to_wake = takes_more ? nullptr : helper();
  hold.unlock();
  if (to_wake != nullptr) to_wake->wake();
}

// If a task is alone, it is that one.
void apply_queue::set_aside(const os::wake_word& thread) {
  const std::lock_guard hold(mutex_);
  aside_.push_back(&thread);
  --running_;
  one_is_alone_ = false;
  wake_all();
}

void apply_queue::wake_all() {
  while (os::wake_word* const one = idle_one()) one->wake();
  emptied_.notify_all();
}

void apply_queue::close() {
  const std::lock_guard hold(mutex_);
  is_closed_ = true;
  wake_all();
}

position_t apply_queue::close_with(task last) {
  std::deque<task> dropped;
  const std::lock_guard hold(mutex_);
  dropped.swap(tasks_);
  bytes_ = 0;
  last.bytes = 0;
  tasks_.push_back(std::move(last));
  size_ = tasks_.size();
  is_closed_ = true;
  is_held_ = false;
  wake_all();
  const auto first = std::ranges::find_if(dropped, [](const task& each) { return each.at != 0; });
  return first == dropped.end() ? 0 : first->at;
}

void apply_queue::open() {
  const std::lock_guard hold(mutex_);
  is_closed_ = false;
}

void apply_queue::hold() {
  const std::lock_guard hold(mutex_);
  is_held_ = true;
}

void apply_queue::discard() {
  std::deque<task> dropped;
  const std::lock_guard hold(mutex_);
  dropped.swap(tasks_);
  size_ = bytes_ = 0;
}

void apply_queue::release() {
  const std::lock_guard hold(mutex_);
  is_held_ = false;
  wake_all();
}

bool apply_queue::holds_much() const {
  const std::lock_guard hold(mutex_);
  return tasks_.size() >= 16 * tasks_max || bytes_ >= 2 * bytes_max;
}

void apply_queue::set_endless(bool is_so) {
  const std::lock_guard hold(mutex_);
  is_endless_ = is_so;
  emptied_.notify_all();
}

bool apply_queue::has_room() const {
  return is_endless_ || is_held_ || (tasks_.size() < tasks_max && bytes_ < bytes_max);
}

bool apply_queue::is_full() const {
  const std::lock_guard hold(mutex_);
  return !has_room();
}

}  // namespace hauberk::wsrep
