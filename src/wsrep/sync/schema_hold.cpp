#include "wsrep/sync/schema_hold.hpp"

namespace hauberk::wsrep {

void schema_hold::add(int& count, int step) {
  const std::lock_guard hold(mutex_);
  count += step;
  changed_.notify_all();
}

void schema_hold::begin_copy() {
  std::unique_lock hold(mutex_);
  ++copies_;
  changed_.wait(hold, [this] { return changes_ == 0; });
}

void schema_hold::close_to_clients() {
  std::unique_lock hold(mutex_);
  ++closings_;
  changed_.wait(hold, [this] { return announced_ == 0; });
}

schema_hold::announcement::announcement(schema_hold& of) : of_(of) {
  std::unique_lock hold(of_.mutex_);
  of_.changed_.wait(hold, [this] { return of_.closings_ == 0; });
  ++of_.announced_;
}

void schema_hold::begin_change() {
  std::unique_lock hold(mutex_);
  changed_.wait(hold, [this] { return copies_ == 0 || pauses_ != 0; });
  ++changes_;
}

bool schema_hold::is_changing() {
  const std::lock_guard hold(mutex_);
  return changes_ != 0;
}

}  // namespace hauberk::wsrep
