#include "engine/state_file/state_writer.hpp"

namespace hauberk::engine {

state_writer::~state_writer() {
  if (const auto rest = take_next()) (void)file_.save(rest->what);
}

void state_writer::save(std::uint64_t number, saved_state what) {
  {
    const std::lock_guard hold(queue_);
    next_ = {number, std::move(what)};
  }
  worker_.run([this] { write_next(); });
}

result<void> state_writer::save_now(const saved_state& what) {
  const std::lock_guard hold(disk_);
  (void)take_next();  // it is older
  return file_.save(what);
}

std::optional<state_writer::save_of> state_writer::take_next() {
  const std::lock_guard hold(queue_);
  return std::exchange(next_, std::nullopt);
}

// Taken only when the disk is free: else something newer could be there before it.
void state_writer::write_next() {
  std::unique_lock hold(disk_);
  const auto next = take_next();
  if (!next) return;
  const auto how = file_.save(next->what);
  hold.unlock();
  told_(next->number, how);
}

}  // namespace hauberk::engine
