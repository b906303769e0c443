#include "simulator/keepers_return.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "simulator/describe.hpp"

namespace hauberk::simulator {
namespace {

/// Those that stay are a quorum by every file, and each has all entries. So none of them needs a copy.
bool can_go_on(simulation& group, const profile& drawn, const std::vector<bool>& stays) {
  std::vector<replica::view_ptr> views;
  for (machine_index i = 0; i < group.count(); ++i) {
    const replica::file_state file = group.at(i).kept_history();
    for (const replica::file_mark& mark : file.marks) views.push_back(mark.what);
    if (const replica::view_ptr& last = group.at(i).file().newest()) views.push_back(last);
    if (stays[i] && !file.id.is_nil() && (file.first != 1 || !file.can_claim())) return false;
  }
  const auto is_here = [&](const replica::keeper& one) {
    for (machine_index i = 0; i < group.count(); ++i) {
      if (group.at(i).name() == one.name) return stays[i] && group.at(i).kept_history().id == one.id;
    }
    return false;
  };
  const auto has_data = [&](const replica::keeper& one) {
    return is_here(one) && (!drawn.arbitrator || group.at(*drawn.arbitrator).name() != one.name);
  };
  return !views.empty() && std::ranges::all_of(views, [&](const replica::view_ptr& v) {
    return v->keepers.is_binding() && v->bans.empty() && v->keepers.agreed(is_here) &&
           std::ranges::any_of(v->keepers.now, has_data);
  });
}

/// No file names keepers of which the bad disk alone is a quorum. So all that was stored is on a sound one.
bool is_damage_survived(simulation& group, const profile& drawn) {
  const auto is_bad = [&](const replica::keeper& one) {
    return one.name == group.at(drawn.bad_disk.value_or(0)).name();
  };
  const auto has_data = [&](const replica::keeper& one) {
    return !is_bad(one) && (!drawn.arbitrator || group.at(*drawn.arbitrator).name() != one.name);
  };
  for (machine_index i = 0; i < group.count(); ++i) {
    std::vector<replica::view_ptr> views{group.at(i).file().decided, group.at(i).file().pending};
    for (const replica::file_mark& mark : group.at(i).kept_history().marks) views.push_back(mark.what);
    for (const replica::view_ptr& v : views)
      if (v && v->keepers.is_binding() &&
          (replica::keeper_set::is_majority(v->keepers.now, is_bad) ||
           replica::keeper_set::is_majority(v->keepers.next, is_bad) ||
           std::ranges::none_of(v->keepers.now, has_data)))
        return false;
  }
  return true;
}

// The power fails everywhere once more, so that nothing but the files counts.
void lose_some(simulation& group, const profile& drawn, operator_in_charge& staff) {
  base::random chance = group.time().stream(part::aftermath, machines_max);
  if (chance.percent(40) || drawn.has(fault::propose) || drawn.bad_disk) return;
  for (machine_index i = 0; i < group.count(); ++i) group.at(i).crash(true);
  std::vector<bool> stays(group.count(), true);
  for (std::size_t tries = 0; tries < group.count(); ++tries) {
    const machine_index which = chance.below(group.count());
    if (!stays[which]) continue;
    stays[which] = false;
    stays[which] = !can_go_on(group, drawn, stays);
    if (stays[which]) continue;
    staff.abandon(which);
    group.reached().reach(state::keepers_absent);
  }
}

}  // namespace

bool await_keepers(simulation& group, const profile& drawn, operator_in_charge& staff) {
  if (drawn.is_hostile || !group.seen().forced.empty() || drawn.has(fault::lost_file)) return false;
  if (group.reached().of(state::history_damaged) != 0 && !is_damage_survived(group, drawn)) return false;
  // While durability is off, an arbitrator may be left alone with what no application has saved.
  if (drawn.is_switched && drawn.arbitrator) return false;
  lose_some(group, drawn, staff);
  const auto is_awaited = [&](machine_index i) {
    machine& each = group.at(i);
    return !staff.is_abandoned(i) &&
           (each.is_running() ? !each.who()->status.primary : !each.file().is_empty());
  };
  const time_point end = group.time().now() + 60s + drawn.settings.inactive_timeout * 6;
  for (machine_index i = 0; i < group.count() && group.time().now() < end;) {
    if (!is_awaited(i++)) continue;
    group.time().run_until(group.time().now() + 50ms);
    i = 0;
  }
  if (group.time().now() < end) return true;
  // The same before a new group has its first keepers (seed 2714).
  if (const replica::replica* core = drawn.arbitrator ? group.at(*drawn.arbitrator).core() : nullptr;
      core != nullptr && core->current().is_committing && !core->current_view()->keepers.is_binding())
    return false;
  std::string all = "a quorum of keepers is back, and does not go on:";
  for (machine_index i = 0; i < group.count(); ++i) {
    machine& each = group.at(i);
    all += "\n    " + each.name() + (staff.is_abandoned(i) ? " (given up)" : "") + ": " +
           (each.is_running() ? describe(each.core()->current()) : "not running");
  }
  throw violation("liveness", all);
}

}  // namespace hauberk::simulator
