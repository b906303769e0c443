#include "simulator/nodes/system/machine.hpp"

#include <unistd.h>

#include <utility>

namespace hauberk::simulator::nodes {

machine::machine(world& its_time, network& its_wires, std::size_t its_index)
    : time(its_time),
      wires(its_wires),
      index(its_index),
      address("10.0.0." + std::to_string(index + 1)),
      disk("disk" + std::to_string(index + 1)),
      chance_(time.stream(part::machine, index)) {
  wires.add(*this);
}

process& machine::start_process(const scheduling& how) {
  has_power_ = true;
  return processes_.emplace_back(*this, time, base::random(chance_.next()), how);
}

void machine::kill() {
  if (!processes_.empty()) processes_.back().kill();
  is_paused_ = disk.is_full = false;
  accept = nullptr;
  engine = nullptr;
  for (socket* one : std::exchange(sockets, {})) one->close();
  for (const auto& [descriptor, file] : std::exchange(open_files, {})) ::close(descriptor);
}

void machine::cut_power() {
  for (socket* one : sockets) one->lose_power();
  kill();
  has_power_ = false;
  disk.lose_power(chance_);
}

void machine::pause() {
  is_paused_ = is_up();
  if (is_paused_) processes_.back().pause();
}

void machine::resume() {
  if (std::exchange(is_paused_, false)) processes_.back().resume();
}

}  // namespace hauberk::simulator::nodes
