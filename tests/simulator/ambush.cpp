// Faults of a dense run that wait for a moment at which a durable group changes, and hit the machine at which
// that happens.
#include "simulator/faults.hpp"

namespace hauberk::simulator {
namespace {

/// Or could have one.
bool leads_with_tail(const machine& one) {
  if (!one.is_running()) return false;
  const replica::status now = one.core()->current();
  return now.as == replica::role::leader && now.primary && one.core()->current_view()->members.size() > 2 &&
         replica::lets_write_ahead(*one.core()->current_view());
}

}  // namespace

void faults::lie_in_wait() {
  group_.watch([this](machine_index where, moment what) {
    const auto look = static_cast<action_number>(group_.time().now().time_since_epoch() / 10us);
    const action_number which = ambush_first + look;
    if (!is_on_ || which == ambushed_) return;
    base::random chance = group_.time().stream(part::aim, which);
    const std::uint64_t more = what == moment::sync && leads_with_tail(group_.at(where)) ? 30 : 0;
    if (chance.below(1000) >= drawn_.ambushes.at(static_cast<std::size_t>(what)) + more) return;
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
  if (leads_with_tail(group_.at(where)) && chance_.percent(70)) return depose_with_tail(where);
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

// The power may fail before the others have synced all of their padding.
void faults::depose_with_tail(machine_index leader) {
  std::vector<machine_index> rest = shuffled();
  std::erase(rest, leader);
  group_.partition({leader}, rest);
  machine& deposed = group_.at(leader);
  for (std::uint64_t left = chance_.below(3 * replica::tail_entries_max / 2); left != 0; --left) {
    if (!deposed.broadcast_filled(0)) break;
  }
  const duration suspect = drawn_.settings.suspect_timeout, span = suspect + chance_.below(suspect * 2);
  later(suspect / 2, [this, rest, span] {
    for (const machine_index each : rest)
      if (chance_.percent(70)) group_.at(each).stall_history(span);
  });
  later(span, [this] {
    if (chance_.percent(70)) black_out(false);
    group_.heal();
  });
}

void faults::switch_off(machine_index which) {
  if (!group_.at(which).is_running()) return;
  group_.at(which).crash(chance_.percent(80));
  staff_.bring_back(which, downtime());
}

}  // namespace hauberk::simulator
