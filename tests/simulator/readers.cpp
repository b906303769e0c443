#include "simulator/readers.hpp"

#include <string>

namespace hauberk::simulator {

readers::readers(simulation& group, const profile& drawn) : group_(group), drawn_(drawn) {
  for (machine_index i = 0; i < group.count(); ++i) chances_.push_back(group.time().stream(part::reader, i));
}

void readers::start() {
  is_on_ = true;
  if (!drawn_.is_hostile) group_.after_each_step([this] { judge_leases(group_); });
  for (machine_index i = 0; i < group_.count(); ++i) turn(i);
}

// Now and then a member pauses, so that leases end and begin.
void readers::turn(machine_index which) {
  if (!is_on_) return;
  base::random& chance = chances_[which];
  const duration gap = chance.percent(1) ? drawn_.paced(6s) : duration(60ms);
  group_.time().after(1us + chance.below(gap), [this, which] { turn(which); });
  machine& home = group_.at(which);
  if (!home.is_running() || home.is_paused()) return;
  const witness& who = *home.who();
  if (who.status.primary && !who.is_leaving && !who.is_arbitrator && who.fences.size() < 4) home.fence();
}

void judge_leases(simulation& group) {
  const chronicle& seen = group.seen();
  if (seen.has_clock_stood_still) return;
  for (machine_index i = 0; i < group.count(); ++i) {
    machine& home = group.at(i);
    if (!home.is_running() || home.who()->history != seen.history) continue;
    const replica::status& now = home.who()->status;
    if (now.lease_holders != 0 && home.core()->newest_view() != home.core()->current_view())
      throw violation("leases", home.name() + " has proposed a view while a read lease runs");
    const std::optional<position_t> covered = home.leased_upto();
    if (covered && *covered < seen.newest())
      throw violation("leases", home.name() + "'s lease covers " + std::to_string(*covered) + ", but " +
                                    std::to_string(seen.newest()) + " is delivered");
  }
}

}  // namespace hauberk::simulator
