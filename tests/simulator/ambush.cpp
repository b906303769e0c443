// Faults of a dense run that wait for a moment at which a durable group changes, and hit the machine at which
// that happens.
#include "simulator/faults.hpp"

namespace hauberk::simulator {

void faults::lie_in_wait() {
  group_.watch([this](machine_index where, moment what) {
    const auto look = static_cast<action_number>(group_.time().now().time_since_epoch() / 10us);
    const action_number which = ambush_first + look;
    if (!is_on_ || which == ambushed_) return;
    base::random chance = group_.time().stream(part::aim, which);
    if (chance.below(1000) >= drawn_.ambushes.at(static_cast<std::size_t>(what))) return;
    ambushed_ = which;
    if (!actions_.begin(which)) return;
    // Before the next write or frame, between them, or just behind.
    const duration wait = chance.percent(30) ? 0us : chance.below(duration(chance.percent(70) ? 3ms : 30ms));
    unless_healed(wait, [this, where, which] {
      chance_ = group_.time().stream(part::action, which);
      if (group_.time().is_traced())
        group_.time().say("",
                          "-- action " + std::to_string(which) + ": at " + group_.at(where).name() + " --");
      ambush(where);
    });
  });
}

void faults::ambush(machine_index where) {
  std::vector<machine_index> side{where}, rest = shuffled();
  std::erase(rest, where);
  if (!rest.empty() && chance_.percent(35)) {
    side.push_back(rest.back());
    rest.pop_back();
  }
  const duration span = chance_.below(drawn_.settings.suspect_timeout * 6);
  const std::vector<machine_index>& victims = chance_.percent(70) ? side : rest;
  switch (chance_.below(8)) {
    case 0:
    case 1:
      for (const machine_index each : victims) switch_off(each);
      return;
    case 2:
      return black_out(false);
    case 3:
    case 4:
      group_.partition(side, rest);
      return later(span, [this] { group_.heal(); });
    case 5:
      for (const machine_index each : victims) group_.at(each).fail_history_after(chance_.below(4));
      return;
    case 6:  // what the other disks have by the end of it is all there is
      for (const machine_index each : victims) group_.at(each).stall_history(span);
      if (chance_.percent(30)) group_.at(any()).stall_disk(span);
      if (chance_.percent(60)) later(chance_.below(span + 1us), [this] { black_out(false); });
      return;
    default:
      return strike_any();
  }
}

void faults::switch_off(machine_index which) {
  if (!group_.at(which).is_running()) return;
  group_.at(which).crash(chance_.percent(80));
  staff_.bring_back(which, downtime());
}

}  // namespace hauberk::simulator
