// What waits for the next frame in a busy durable group without batches, and for how long.
#include "simulator/directed/durable_steps.hpp"
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

constexpr duration way_max = 100us, news_delay = 5ms, order_delay = 2ms;

struct roles {
  machine_index leader = 0, follower = 0;
};

roles form_with_quick_disks(stage& s) {
  machine_list all = form_durable(s);
  const machine_index leader = s.leader();
  std::erase(all, leader);
  s.group().set_disks({100us, 0});
  s.wait(1500ms);  // no follower counts as a writer any more
  return {leader, all[0]};
}

/// Returns as soon as its sender has it.
position_t commit_one(stage& s, machine_index at) {
  s.broadcast_some(at, 1);
  for (int step = 0; step < 1000 && s.at(at).who()->open != 0; ++step) s.wait(20us);
  s.demand([&] { return s.at(at).who()->open == 0; }, "a broadcast is stored", 0s);
  return s.status(at).released;
}

position_t become_busy(stage& s, machine_index at) {
  position_t last = 0;
  for (const time_point end = s.group().time().now() + 150ms; s.group().time().now() < end;)
    last = commit_one(s, at);
  return last;
}

}  // namespace

cast on_one_switch(base::random& /*chance*/) {
  cast who = ordinary(3);
  who.air.delay_min = way_max / 2;
  who.air.delay_max = way_max;
  return who;
}

void listener_hears_with_the_next_order(stage& s) {
  const roles is = form_with_quick_disks(s);
  const auto hears_of = [&](position_t at, duration within) {
    s.wait(within + 3 * way_max);
    return s.status(is.follower).released >= at;
  };
  const bool hears_lone_one = hears_of(commit_one(s, is.leader), 0s);
  s.demand([&] { return hears_lone_one; }, "a lone commit is told at once", 0s);

  const position_t last = become_busy(s, is.leader);
  if (hears_of(last, 0s)) throw missed();  // by a beat
  s.arrive();
  const bool hears_last_one = hears_of(last, news_delay);
  s.demand([&] { return hears_last_one; }, "the last commit needs no order behind it", 0s);

  s.at(is.follower).fence();
  const bool hears_as_reader = hears_of(become_busy(s, is.leader), 0s);
  s.demand([&] { return hears_as_reader; }, "a member that fences is told at once", 0s);
  s.settle();
}

void order_waits_for_the_sync_before(stage& s) {
  const roles is = form_with_quick_disks(s);
  const position_t first = become_busy(s, is.leader) + 1;
  s.wait(1ms);
  for (machine_index i = 0; i < s.count(); ++i) s.at(i).stall_history(50ms);
  s.broadcast_some(is.leader, 1);
  s.wait(way_max);
  s.broadcast_some(is.follower, 1);
  s.wait(order_delay / 2);
  if (s.status(is.leader).log_end != first) throw missed();
  s.arrive();
  s.wait(order_delay / 2);
  s.demand([&] { return s.status(is.leader).log_end == first + 1; }, "an order does not wait for a slow disk",
           0s);
  s.settle();
}

}  // namespace hauberk::simulator::directed
