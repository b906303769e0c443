#include "wsrep/commit/transaction.hpp"

#include <algorithm>

namespace hauberk::wsrep {

fate transaction::wait(bool is_abortable, reading_duty& duty) {
  os::wake_word& mine = os::wake_word::mine();
  reading_duty::idler me;
  const auto is_over = [&] {
    const std::lock_guard hold(mutex);
    const bool is_so = end != fate::open || (is_abortable && is_aborted);
    sleeper_ = is_so ? nullptr : &mine;
    return is_so;
  };
  for (;; mine.sleep()) {
    mine.arm();
    duty.serve(me, is_over);
    if (is_over()) break;
    duty.offer(me, reading_duty::kind::client);
  }
  duty.leave(me);
  const std::lock_guard hold(mutex);
  return end;
}

void transaction::look_again() {
  const std::lock_guard hold(mutex);
  if (sleeper_ != nullptr) sleeper_->wake();
}

bool transaction::settle(fate how, position_t where, position_t behind) {
  std::unique_lock hold(mutex);
  end = how;
  at = where;
  after = behind;
  const bool is_awaited = !is_given_up;
  os::wake_word* const to_wake = sleeper_;
  hold.unlock();
  if (to_wake != nullptr) to_wake->wake();
  return is_awaited;
}

bool transaction::lose_unless_aborted() {
  const std::lock_guard hold(mutex);
  if (is_aborted) return false;
  end = fate::lost;
  if (sleeper_ != nullptr) sleeper_->wake();
  return true;
}

std::shared_ptr<transaction> transactions::obtain(std::uint64_t id) {
  const std::lock_guard hold(mutex_);
  auto& one = all_[id];
  if (!one) one = std::make_shared<transaction>(id);
  return one;
}

std::shared_ptr<transaction> transactions::find(std::uint64_t id) const {
  const std::lock_guard hold(mutex_);
  const auto at = all_.find(id);
  return at == all_.end() ? nullptr : at->second;
}

std::shared_ptr<transaction> transactions::renew(std::uint64_t id) {
  auto next = std::make_shared<transaction>(id);
  next->has_parts = true;
  const std::lock_guard hold(mutex_);
  return all_[id] = std::move(next);
}

bool transactions::has_one_with_parts() const {
  const std::lock_guard hold(mutex_);
  return std::ranges::any_of(all_, [](const auto& one) { return one.second->has_parts.load(); });
}

std::uint64_t transactions::count() const {
  const std::lock_guard hold(mutex_);
  return all_.size();
}

void transactions::drop(std::uint64_t id) {
  std::unique_lock hold(mutex_);
  const auto last = all_.extract(id);
  hold.unlock();  // its memory is given back without the lock
}

}  // namespace hauberk::wsrep
