#include "simulator/rolling_stop.hpp"

#include <algorithm>

#include "simulator/describe.hpp"
#include "simulator/guard.hpp"

namespace hauberk::simulator {
namespace {

constexpr action_number stop_action = broken_first + 1000;

}  // namespace

rolling_stop::rolling_stop(simulation& group, const profile& drawn, operator_in_charge& staff)
    : group_(group),
      drawn_(drawn),
      staff_(staff),
      chance_(group.time().stream(part::aftermath, stop_action)) {}

std::vector<machine_index> rolling_stop::shuffled() {
  std::vector<machine_index> all(group_.count());
  for (machine_index i = 0; i < all.size(); ++i) {
    all[i] = i;
    std::swap(all[i], all[chance_.below(i + 1)]);
  }
  return all;
}

// Whom the group can lose, and who may go then: somebody with the data stays, and counts.
bool rolling_stop::choose() {
  const std::vector<machine_index> all = shuffled();
  for (const machine_index each : all) {
    if (!silent_.empty() && !chance_.percent(30)) continue;
    silent_.push_back(each);
    if (!group_.at(each).is_running() || !can_lose(group_, silent_, {})) silent_.pop_back();
  }
  if (silent_.empty()) return false;
  const auto stays = [&](machine_index which) {
    const auto* core = group_.at(which).core();
    if (core == nullptr || group_.at(which).is_paused() || !group_.at(which).who()->status.primary)
      return false;
    const auto* me = core->current_view()->find(group_.at(which).who()->status.self);
    return me != nullptr && me->is_weighted_data() && !me->catching_up;
  };
  std::size_t left = 0;
  for (const machine_index each : all) {
    if (!has(silent_, each) && stays(each)) ++left;
  }
  for (const machine_index each : all) {
    if (has(silent_, each) || !stays(each) || group_.at(each).who()->is_leaving || left < 2) continue;
    if (!chosen_.empty() && !chance_.percent(50)) continue;
    chosen_.push_back(each);
    --left;
  }
  return !chosen_.empty();
}

void rolling_stop::silence() {
  for (const machine_index each : silent_) {
    staff_.abandon(each);
    if (chance_.percent(50)) {
      group_.at(each).pause();
    } else {
      group_.at(each).crash(true);
    }
  }
}

void rolling_stop::stop_others() {
  for (const machine_index each : chosen_) {
    machine& home = group_.at(each);
    if (!home.is_running() || home.who()->is_leaving) continue;
    leavers_.push_back({each, home.process_id()});
    home.leave();
    if (chance_.percent(50)) wait(chance_.below(drawn_.settings.suspect_timeout));
  }
}

bool rolling_stop::is_there(const leaver& one) const {
  return group_.at(one.where).is_running() && group_.at(one.where).process_id() == one.process;
}

bool rolling_stop::is_let_go() {
  for (machine_index i = 0; i < group_.count(); ++i) {
    const auto* core = group_.at(i).core();
    const auto view = core == nullptr ? nullptr : core->newest_view();
    if (!view) continue;
    const bool counts_silent = std::ranges::any_of(silent_, [&](machine_index each) {
      const auto* member = view->find_name(group_.at(each).name());
      return member != nullptr && member->weight > 0;
    });
    const bool lacks_leaver = std::ranges::any_of(
        leavers_, [&](const leaver& each) { return view->find_process(each.process) == nullptr; });
    if (counts_silent && lacks_leaver) return true;
  }
  return false;
}

void rolling_stop::demand_gone() {
  const auto& how = drawn_.settings;
  const duration bound = how.inactive_timeout + how.suspect_timeout * 8 + 4s;
  const time_point end = group_.time().now() + bound;
  const auto is_awaited = [&] {
    return std::ranges::any_of(leavers_, [&](const leaver& one) { return is_there(one); });
  };
  while (is_awaited()) {
    if (group_.time().now() > end) {
      std::string all =
          "who leaves beside a silent one is not gone after " + std::to_string(bound / 1ms) + " ms:";
      for (machine_index i = 0; i < group_.count(); ++i) {
        machine& each = group_.at(i);
        all += "\n    " + each.name() + (has(silent_, i) ? " (silent)" : "") + ": " +
               (each.is_running() ? describe(each.core()->current()) : "not running");
      }
      throw violation("liveness", all);
    }
    wait(10ms);
  }
}

bool rolling_stop::play(action_list& actions) {
  if (!choose() || !actions.begin(stop_action)) return false;
  group_.reached().reach(state::stopped_beside_silence);
  const bool is_stop_first = chance_.percent(25);
  if (is_stop_first) {
    // They may be gone before, and then the group needs who was to fall silent.
    stop_others();
    wait(chance_.below(drawn_.calm.delay_max * 4 + 1ms));
    if (!std::ranges::all_of(leavers_, [&](const leaver& one) { return is_there(one); }) || is_let_go())
      return false;
    for (const machine_index each : silent_) group_.at(each).pause();
    // Who answered the leader just before counts for it until the others have answered, too.
    wait((drawn_.calm.delay_max + drawn_.calm.jitter) * 4 + drawn_.settings.keepalive_period * 3 / 2 + 10ms);
    const auto is_paused = [&](machine_index each) { return group_.at(each).is_paused(); };
    if (is_let_go() || !std::ranges::all_of(silent_, is_paused)) {  // one had ended, and was started again
      for (const machine_index each : silent_) group_.at(each).resume();
      return false;
    }
    for (const machine_index each : silent_) staff_.abandon(each);
  } else {
    silence();
    wait(chance_.below(drawn_.settings.suspect_timeout));
    stop_others();
  }
  demand_gone();
  return true;
}

}  // namespace hauberk::simulator
