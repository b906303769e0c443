#include "simulator/operator.hpp"

#include <algorithm>

namespace hauberk::simulator {

operator_in_charge::operator_in_charge(simulation& group, const profile& drawn)
    : group_(group),
      drawn_(drawn),
      abandoned_(group.count()),
      expected_(group.count()),
      started_(group.count()),
      keeps_file_(group.count()),
      starts_(group.count()),
      left_behind_(group.count()) {}

void operator_in_charge::promise_proof(machine_index which, const seat_id& seat) {
  keeps_file_[which] = true;
  proven_.insert(seat);
}

// One machine alone is ever told to bootstrap. Who else is, asks around before it has a replica, and joins or
// refuses: engine/probe.hpp decides that, probe_test.cpp and group_reform_test.cpp have the races. What comes
// of one that could ask nobody is a directed scenario (`clone_begins_its_own_group`).
void operator_in_charge::found() {
  for (machine_index i = 0; drawn_.is_durable && !drawn_.is_switched && i < group_.count(); ++i) {
    replica::group_policy policy = group_.at(i).protected_by().known();
    policy.text += durable_line;
    group_.at(i).configure(policy);
  }
  started_[0] = true;
  start_mode first;
  first.is_bootstrap = true;
  if (drawn_.has_leases) choose_lease(first, chance_of(0));
  group_.at(0).start(first);
  for (machine_index i = 1; i < drawn_.founders; ++i) bring_back(i, chance_of(i).below(drawn_.paced(1s)));
}

// It has left an arbitrator behind, and nobody with data. With less than it had it would wait for ever, as
// all others do (recovery.md, "Joining with a state").
bool operator_in_charge::is_last_with_data(machine_index which) {
  const auto& last = group_.at(which).farewell();
  if (!last || last->reason != errc::ok) return false;
  for (machine_index i = 0; i < group_.count(); ++i) {
    const auto view =
        drawn_.arbitrator == i && group_.at(i).is_running() ? group_.at(i).core()->current_view() : nullptr;
    if (!view || view->find_name(group_.at(which).name()) == nullptr) continue;
    return std::ranges::all_of(view->members, [&](const replica::member& m) {
      return !m.is_weighted_data() || m.name == group_.at(which).name();
    });
  }
  return false;
}

// The application of a durable group has at least what it said it had saved. A copy is of any state that is
// newer.
recovered_position operator_in_charge::choose_saved(machine_index which, base::random& chance) {
  const machine& home = group_.at(which);
  recovered_position best = home.durable();
  if (!home.farewell() || home.farewell()->reason != errc::state_transfer_needed) {
    const position_t least = std::min(home.saved(), best.position);
    const position_t has = least + chance.below(best.position - least + 1);
    return has == best.position || group_.seen().named(best.position) != best ? best
                                                                              : group_.seen().named(has);
  }
  best = {};
  for (machine_index i = 0; i < group_.count(); ++i) {
    const recovered_position its = drawn_.arbitrator == i ? recovered_position{} : group_.at(i).state();
    if (its.position > best.position && group_.seen().named(its.position) == its) best = its;
  }
  return best;
}

recovered_position operator_in_charge::choose_recovered(machine_index which, base::random& chance) {
  machine& home = group_.at(which);
  if (drawn_.arbitrator == which) return {};  // it has no application that keeps anything
  const auto& last = home.farewell();
  // Only a group without keepers sends its founder for a copy.
  const bool is_founder = last && last->text.starts_with("the group is to go on from the state");
  if (!is_founder && (!home.kept_history().id.is_nil() || (drawn_.is_durable && !drawn_.is_switched)))
    return choose_saved(which, chance);
  if (last && last->reason == errc::state_transfer_needed) {  // the state comes from a member, outside of us
    recovered_position best;
    for (machine_index i = 0; i < group_.count(); ++i) {
      machine& donor = group_.at(i);
      const bool is_fit = donor.is_running() && !donor.is_paused() && !donor.who()->is_arbitrator &&
                          donor.who()->status.primary &&
                          !group_.seen().forced.contains(donor.who()->status.history);
      if (is_fit && donor.who()->delivered() > best.position)
        best = {donor.who()->status.history, donor.who()->delivered()};
    }
    if (best.position > 0) return best;
    for (machine_index i = 0; i < group_.count(); ++i) {  // no group yet: from whom it says
      if (last->text.ends_with("from " + group_.at(i).name()) && group_.at(i).state().position > 0)
        return group_.at(i).state();
    }
  }
  if (is_last_with_data(which)) return home.durable();
  if (chance.percent(25)) return {};
  recovered_position durable = home.durable();
  if (chance.percent(25)) durable.position -= chance.below(std::min<position_t>(durable.position, 100) + 1);
  if (durable.position == 0) return {};
  return durable;
}

void operator_in_charge::choose_lease(start_mode& how, base::random chance) const {
  how.read_lease = static_cast<replica::lease_policy>(std::min<std::uint64_t>(chance.below(5), 2));
  if (drawn_.has_still_clocks && chance.percent(60)) how.read_lease = replica::lease_policy::never;
}

void operator_in_charge::start(machine_index which) {
  if (group_.at(which).is_running() || abandoned_[which]) return;
  base::random chance = chance_of(which);
  start_mode how;
  how.has_state_file = chance.percent(60) || keeps_file_[which] || drawn_.is_durable;
  how.weight = drawn_.weights[which];
  how.is_arbitrator = drawn_.arbitrator == which;
  // Upgraded, or back to the version before, whenever it is started again.
  how.is_next_release = drawn_.is_upgrading && chance.percent(50);
  if (drawn_.has_leases) choose_lease(how, base::random(chance.next()));
  how.recovered = choose_recovered(which, chance);
  if (drawn_.has(fault::propose) && chance.percent(50)) {
    const replica::group_policy newest = newest_policy();
    if (newest.number > group_.at(which).protected_by().known().number) how.policy = newest;
  }
  // Whoever replaces a disk brings the option file up to date: nothing else tells of the policy then.
  if (started_[which] && group_.at(which).file().is_empty())
    how.policy = group_.at(which).protected_by().known();
  started_[which] = true;
  group_.at(which).start(how);
  if (group_.at(which).is_running() && is_left_behind(which))
    group_.reached().reach(state::policy_returns_old);
}

void operator_in_charge::force(machine_index which) {
  machine& home = group_.at(which);
  if (!home.is_running() || home.is_paused() || home.who()->status.history != group_.seen().history) return;
  (void)home.force();
}

void operator_in_charge::bring_back(machine_index which, duration after) {
  expected_[which] = true;
  group_.time().after(after, [this, which] {
    expected_[which] = false;
    start(which);
  });
}

// Bans are lifted sooner or later: everybody shall be back in the end.
void operator_in_charge::lift_bans() {
  for (machine_index i = 0; i < group_.count(); ++i) {
    machine& home = group_.at(i);
    if (!home.is_running() || home.is_paused() || home.who()->is_leaving || !home.who()->status.primary)
      continue;
    const auto view = home.core()->current_view();
    if (view->bans.empty() || !home.who()->changes.empty() || !chance_of(i).percent(10)) continue;
    return home.ask(replica::permission{view->bans.front().name});
  }
}

// Of those who are primary in the history that counts; when nobody is, of those who know more than others.
replica::group_policy operator_in_charge::newest_policy() {
  replica::group_policy newest, filed;
  for (machine_index i = 0; i < group_.count(); ++i) {
    machine& home = group_.at(i);
    if (home.file().decided && home.file().decided->policy.number > filed.number)
      filed = home.file().decided->policy;
    const auto view = home.is_running() ? home.core()->current_view() : nullptr;
    const bool counts = view && home.who()->status.primary && view->history == group_.seen().history;
    if (counts && view->policy.number > newest.number) newest = view->policy;
  }
  return newest.number == 0 ? filed : newest;
}

bool operator_in_charge::is_left_behind(machine_index which) {
  const replica::group_policy newest = newest_policy();
  return newest.number > group_.at(which).protected_by().known().number;
}

// Who was not there when the group changed its policy has to be given it; members learn it from the log.
void operator_in_charge::spread_policy() {
  constexpr int rounds_max = 10;
  for (machine_index i = 0; i < group_.count(); ++i) {
    machine& home = group_.at(i);
    const bool is_stuck =
        home.is_running() && !home.is_paused() && !home.who()->status.primary && is_left_behind(i);
    left_behind_[i] = is_stuck ? left_behind_[i] + 1 : 0;
    if (left_behind_[i] < rounds_max) continue;
    left_behind_[i] = 0;
    home.configure(newest_policy());
  }
}

void operator_in_charge::make_rounds() {
  lift_bans();
  if (drawn_.has(fault::propose)) spread_policy();
  for (machine_index i = 0; i < group_.count(); ++i) {
    if (group_.at(i).is_running() || expected_[i] || abandoned_[i] || !started_[i]) continue;
    bring_back(i, drawn_.paced(100ms) + chance_of(i).below(drawn_.paced(3s)));
  }
}

}  // namespace hauberk::simulator
