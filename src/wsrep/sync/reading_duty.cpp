#include "wsrep/sync/reading_duty.hpp"

#include <utility>

namespace hauberk::wsrep {

void reading_duty::begin(std::function<found()> read, std::function<void()> arm) {
  read_ = std::move(read);
  arm_ = std::move(arm);
  own_ = &os::wake_word::mine();
}

void reading_duty::give_away() {
  arm_();
  for (;; own_->sleep()) {
    own_->arm();
    const std::lock_guard hold(mutex_);
    if (std::exchange(is_own_called_, false)) return;
  }
}

// Who waits longest has its message first; the applier that slept last is still warm.
void reading_duty::call() noexcept {
  os::wake_word* to_wake = own_;
  {
    const std::lock_guard hold(mutex_);
    list& from = clients_.empty() ? appliers_ : clients_;
    if (from.empty()) {
      is_own_called_ = true;
    } else {
      idler& one = from.front();
      from.pop_front();
      one.is_called_ = true;
      to_wake = &one.word_;
    }
  }
  to_wake->wake();
}

void reading_duty::call_own() noexcept {
  {
    const std::lock_guard hold(mutex_);
    is_own_called_ = true;
  }
  own_->wake();
}

void reading_duty::offer(idler& one, kind which) {
  const std::lock_guard hold(mutex_);
  if (one.is_linked() || one.is_called_) return;
  list& into = which == kind::client ? clients_ : appliers_;
  which == kind::applier ? into.push_front(one) : into.push_back(one);
}

bool reading_duty::withdraw(idler& one) {
  const std::lock_guard hold(mutex_);
  one.unlink();
  return std::exchange(one.is_called_, false);
}

}  // namespace hauberk::wsrep
