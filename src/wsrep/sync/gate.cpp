#include "wsrep/sync/gate.hpp"

#include <algorithm>

namespace hauberk::wsrep {
namespace {

void wake_all(const std::vector<os::wake_word*>& those) {
  for (os::wake_word* const one : those) one->wake();
}

}  // namespace

void gate::let_go(position_t upto, std::vector<os::wake_word*>& to_wake) {
  while (!waiting_.empty() && waiting_.begin()->first <= upto) {
    waiter& one = *waiting_.begin()->second;
    waiting_.erase(waiting_.begin());
    to_wake.push_back(one.sleeper);
    one.is_over = true;  // from here on it may be gone; its thread's word is not
  }
}

void gate::advance(std::unique_lock<os::mutex>& hold) {
  position_t upto = passed_.load(std::memory_order_relaxed);
  for (; !is_shut_ && !beyond_.empty() && beyond_.front(); ++upto) beyond_.pop_front();
  passed_.store(upto, std::memory_order_release);
  std::vector<os::wake_word*> to_wake;
  let_go(upto, to_wake);
  hold.unlock();
  wake_all(to_wake);
}

void gate::start(position_t upto) {
  std::unique_lock hold(mutex_);
  beyond_.clear();
  lost_ = std::numeric_limits<position_t>::max();
  is_shut_ = false;
  passed_.store(upto, std::memory_order_release);
  advance(hold);
}

void gate::shut() {
  const std::lock_guard hold(mutex_);
  is_shut_ = true;
}

void gate::open() {
  std::unique_lock hold(mutex_);
  is_shut_ = false;
  advance(hold);
}

void gate::pass(position_t at) {
  std::unique_lock hold(mutex_);
  const position_t upto = passed_.load(std::memory_order_relaxed);
  if (at <= upto || at >= lost_) return;
  const std::size_t place = at - upto - 1;
  if (place >= beyond_.size()) beyond_.resize(place + 1);
  beyond_[place] = true;
  if (place == 0) advance(hold);
}

void gate::lose(position_t at) {
  std::vector<os::wake_word*> to_wake;
  {
    const std::lock_guard hold(mutex_);
    lost_ = std::min(lost_, at);
    for (auto one = waiting_.lower_bound(lost_); one != waiting_.end(); one = waiting_.erase(one)) {
      to_wake.push_back(one->second->sleeper);
      one->second->is_lost = true;
      one->second->is_over = true;
    }
  }
  wake_all(to_wake);
}

bool gate::is_lost(position_t at) {
  const std::lock_guard hold(mutex_);
  return at >= lost_;
}

gate::end gate::wait(position_t upto, const std::atomic<bool>* stop, os::instant until) {
  if (passed() >= upto) return end::passed;
  os::wake_word& mine = os::wake_word::mine();
  waiter me{stop, &mine, {}};
  std::multimap<position_t, waiter*>::iterator place;
  {
    const std::lock_guard hold(mutex_);
    if (passed() >= upto) return end::passed;
    if (upto >= lost_) return end::lost;
    place = waiting_.emplace(upto, &me);
  }
  const auto is_stopped = [&] { return stop != nullptr && stop->load(); };
  for (bool is_in_time = true;;) {
    mine.arm();
    if (me.is_over) return me.is_lost ? end::lost : end::passed;
    if (!is_in_time || is_stopped()) break;
    is_in_time = mine.sleep(until);
  }
  const std::lock_guard hold(mutex_);
  if (me.is_over) return me.is_lost ? end::lost : end::passed;
  waiting_.erase(place);
  return is_stopped() ? end::stopped : end::timed_out;
}

void gate::look_again(const std::atomic<bool>* stop) {
  const std::lock_guard hold(mutex_);
  for (auto& [upto, one] : waiting_)
    if (one->stop == stop) one->sleeper->wake();
}

}  // namespace hauberk::wsrep
