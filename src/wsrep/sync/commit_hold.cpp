#include "wsrep/sync/commit_hold.hpp"

#include <algorithm>
#include <chrono>

namespace hauberk::wsrep {

template <typename Predicate>
bool commit_hold::wait(std::unique_lock<os::mutex>& hold, const std::atomic<bool>* stop, Predicate is_so) {
  constexpr std::chrono::milliseconds looks_at_stop{5};
  while (!changed_.wait(hold, is_so, stop == nullptr ? os::never : os::now() + looks_at_stop))
    if (stop != nullptr && *stop) return false;
  return true;
}

position_t commit_hold::enter(stage next, position_t applied) {
  const std::lock_guard hold(mutex_);
  admitted_ = next == stage::none ? 0 : std::max(admitted_, applied);
  stage_ = next;
  changed_.notify_all();
  return admitted_;
}

bool commit_hold::admit(position_t at, const std::atomic<bool>* stop) {
  if (stage_ == stage::none) return true;
  std::unique_lock hold(mutex_);
  if (!wait(hold, stop, [&] { return stage_ != stage::held || at <= admitted_; })) return false;
  if (stage_ != stage::none) admitted_ = std::max(admitted_, at);
  return true;
}

bool commit_hold::await_statement(const std::atomic<bool>* stop) {
  if (stage_ == stage::none) return true;
  std::unique_lock hold(mutex_);
  return wait(hold, stop, [this] { return stage_ == stage::none; });
}

void commit_hold::await_rest() {
  std::unique_lock hold(mutex_);
  wait(hold, nullptr, [this] { return !is_running(); });
}

}  // namespace hauberk::wsrep
