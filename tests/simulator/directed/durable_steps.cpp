#include "simulator/directed/durable_steps.hpp"

#include <algorithm>

namespace hauberk::simulator::directed {

void configure_durable(stage& s) {
  for (machine_index i = 0; i < s.count(); ++i) {
    replica::group_policy policy = s.at(i).protected_by().known();
    policy.text += durable_line;
    s.at(i).configure(policy);
    s.at(i).perfect_history_file();  // no ring wraps, so nobody needs a copy
  }
  s.group().set_disks({2ms, 0});
}

void await_keepers(stage& s, std::size_t count) {
  s.expect([&] {
    return s.at(0).core()->current_view()->keepers.now.size() == count && !s.status(0).are_keepers_changing;
  });
}

machine_list form_durable(stage& s) {
  configure_durable(s);
  s.form(s.count());
  await_keepers(s, s.count());
  s.broadcast_some(0, 5);
  s.settle();
  return shuffled(s);
}

void cut_power(stage& s, const machine_list& all) {
  for (const machine_index i : all) s.crash(i, true);
}

void bring_back(stage& s, const machine_list& all) {
  for (const machine_index i : all) s.restart(i, s.at(i).durable());
}

void demand_primary(stage& s, const machine_list& all) {
  const auto is_primary = [&](machine_index i) { return s.status(i).primary; };
  s.demand([&] { return std::ranges::all_of(all, is_primary); }, "a quorum of keepers goes on", 30s);
}

void write(stage& s, machine_index at, std::size_t count, std::size_t bytes) {
  s.broadcast_some(at, count, bytes);
  s.demand([&] { return s.at(at).who()->open == 0; }, "a quorum of keepers stores what is broadcast");
}

void remove_by_crash(stage& s, machine_index which, machine_index seen_by) {
  s.crash(which);
  s.expect([&] { return s.at(seen_by).core()->current_view()->find_name(s.at(which).name()) == nullptr; });
  s.wait(s.suspect());
}

machine_index await_founder(stage& s, const machine_list& among) {
  const auto founds = [&](machine_index i) {
    return s.leads(i) && s.status(i).history != s.group().seen().history;
  };
  s.expect([&] { return std::ranges::any_of(among, founds); });
  return *std::ranges::find_if(among, founds);
}

}  // namespace hauberk::simulator::directed
