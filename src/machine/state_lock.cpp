#include "machine/state_lock.hpp"

namespace hauberk::machine {

void state_lock::begin_write() {
  std::unique_lock hold(mutex_);
  is_write_wanted_ = true;
  for_writer_.wait(hold, [this] { return reading_ == 0 && owed_ == 0; });
  is_writing_ = true;
}

void state_lock::end_write(bool closes) {
  const std::lock_guard hold(mutex_);
  is_write_wanted_ = is_writing_ = false;
  is_closed_ = is_closed_ || closes;
  ++writes_;
  owed_ = waiting_;
  if (waiting_ != 0) for_readers_.notify_all();
}

result<void> state_lock::begin_read(bool is_shared, std::chrono::steady_clock::time_point deadline) {
  std::unique_lock hold(mutex_);
  const auto is_owed = [this, came_after = writes_] { return writes_ != came_after; };
  const auto may_enter = [&] {
    if (is_write_wanted_ && !is_owed()) return false;
    return reading_ == 0 || (is_shared && is_read_shared_ && waiting_alone_ == 0);
  };
  ++waiting_;
  if (!is_shared) ++waiting_alone_;
  const bool is_free = for_readers_.wait_until(hold, deadline, [&] { return is_closed_ || may_enter(); });
  --waiting_;
  if (!is_shared) --waiting_alone_;
  if (is_owed()) --owed_;
  if (is_free && !is_closed_) {
    ++reading_;
    is_read_shared_ = is_shared;
    return {};
  }
  for_writer_.notify_one();
  for_readers_.notify_all();
  if (is_closed_) return error(errc::closed, "the service has ended");
  return error(errc::timed_out, is_writing_
                                    ? "the state was not free in time: the program is still changing it"
                                    : "the state was not free in time: another read is still running");
}

void state_lock::end_read() {
  const std::lock_guard hold(mutex_);
  if (--reading_ != 0) return;
  for_writer_.notify_one();
  for_readers_.notify_all();
}

}  // namespace hauberk::machine
