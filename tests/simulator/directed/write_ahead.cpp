// Keepers whose files have messages that are not committed (AHEAD 1 to 8).
#include "replica/write_ahead.hpp"

#include "simulator/directed/durable_steps.hpp"
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

struct deposition {
  machine_index deposed = 0;
  machine_list others;
  position_t committed = 0;  ///< before the tail
};

/// The leader is cut off, and writes so many messages ahead. The others have yet to notice.
deposition cut_off_leader(stage& s, std::size_t messages) {
  deposition made{.others = form_durable(s)};
  made.deposed = s.leader();
  std::erase(made.others, made.deposed);
  made.committed = s.status(made.deposed).committed;
  s.split({made.deposed}, made.others);
  s.broadcast_some(made.deposed, messages);
  const position_t end = made.committed + std::min<position_t>(messages, replica::tail_entries_max);
  s.wait(s.suspect() / 4);
  s.demand([&] { return s.at(made.deposed).history_end() == end; }, "a leader writes ahead, within a limit",
           0s);
  return made;
}

void await_padding(stage& s, const deposition& after) {
  s.expect([&] {
    const replica::status now = s.status(after.others[0]);
    return now.committed > after.committed && now.committed == now.log_end;
  });
}

void lose_power(stage& s) {
  cut_power(s, shuffled(s));
  s.group().heal();
}

void lose_power_once_seat_ends(stage& s, machine_index sender, const seat_id& seat) {
  s.expect([&] { return s.status(sender).self != seat; });
  s.wait(s.suspect() / 4);
  lose_power(s);
  s.arrive();
  bring_back(s, shuffled(s));
  s.settle();
}

}  // namespace

// Without the padding, the file of the deposed leader would be the longest.
void stored_entries_outrank_a_tail(stage& s) {
  const deposition after = cut_off_leader(s, 1 + s.chance().below(2 * replica::tail_entries_max));
  await_padding(s, after);
  if (s.chance().percent(50)) write(s, after.others[0], 1);
  s.expect([&] { return s.delivered(after.others[0]) > after.committed; });
  lose_power(s);
  s.arrive();
  const machine_list back{after.deposed, after.others[s.chance().below(2)]};
  bring_back(s, back);
  demand_primary(s, back);
  bring_back(s, {after.others[0] + after.others[1] - back[1]});
  s.settle();
}

// One file has a tail, and the others have a part of the padding, which no application may have had.
void tail_outranks_a_part_of_the_padding(stage& s) {
  const deposition after = cut_off_leader(s, replica::tail_entries_max);
  const machine_index quick = after.others[0];
  const bool is_one_synced = s.chance().percent(50);
  for (const machine_index i : after.others)
    if (i != quick || !is_one_synced) s.at(i).stall_history(s.suspect() * 10);
  await_padding(s, after);
  // The next leader hears how far that tail is synced, and may count it.
  if (s.chance().percent(50)) s.release({after.deposed}, after.others);
  s.wait(s.suspect() / 4);
  lose_power(s);
  s.arrive();
  const machine_list back{after.deposed, after.others[1]};
  bring_back(s, back);
  demand_primary(s, back);
  bring_back(s, {quick});
  s.settle();
  // Whoever is away next, the file of the last one has to have the founder's entries, too.
  const recovered_position before{s.at(quick).state().history, after.committed};
  lose_power(s);
  for (const machine_index i : after.others) s.restart(i, before);
  demand_primary(s, after.others);
  bring_back(s, {after.deposed});
  s.settle();
}

// The deposed leader joins again. Its application has the padding, and its file still has the tail.
void joiner_stops_within_the_padding(stage& s) {
  const deposition after = cut_off_leader(s, replica::tail_entries_max);
  const position_t within = after.committed + replica::tail_entries_max / 2;
  const recovered_position saved{s.at(after.deposed).state().history, within};
  s.expect([&] { return s.weight(after.deposed, after.others[0]) < 0; });
  write(s, after.others[0], 20);  // it holds no view of its own before it has fetched these
  s.at(after.deposed).hang_history();
  s.group().heal();
  s.expect([&] { return s.delivered(after.deposed) >= within; });
  s.split({after.deposed}, after.others);
  s.wait(s.suspect() / 4);
  s.expect([&] { return s.delivered(after.deposed) < s.delivered(after.others[0]); }, 0s);
  lose_power(s);
  s.arrive();
  bring_back(s, after.others);
  demand_primary(s, after.others);
  s.restart(after.deposed, saved);
  demand_primary(s, {after.deposed});
  s.settle();
}

// The view that removes the sender is committed and not stored. A founder then takes that sender's tail.
void removed_sender_is_not_denied_early(stage& s) {
  const deposition after = cut_off_leader(s, 5);
  for (const machine_index i : after.others) s.at(i).hang_history();
  s.expect([&] { return s.at(after.others[0]).core()->current_view()->members.size() == 2; });
  s.at(after.deposed).hang_history();
  const seat_id seat = s.status(after.deposed).self;
  s.group().heal();
  lose_power_once_seat_ends(s, after.deposed, seat);
}

// The same, but another member of four is away. So the sender's vote is needed, and it finds that view in
// its own log.
void sender_that_holds_its_removal_is_not_denied_early(stage& s) {
  deposition after = cut_off_leader(s, 5);
  for (machine_index i = 0; i < s.count(); ++i) s.at(i).hang_history();
  const auto has_view = [&](machine_index i) { return s.weight_in_log(after.deposed, i) < 0; };
  s.expect([&] { return std::ranges::any_of(after.others, has_view); });
  const machine_index leader = s.leader();
  std::erase(after.others, leader);
  const seat_id seat = s.status(after.deposed).self;
  s.group().heal();
  s.split({after.others[0]}, {leader, after.others[1], after.deposed});
  s.expect([&] { return has_view(after.deposed); });
  lose_power_once_seat_ends(s, after.deposed, seat);
}

// The leader hears of the commit together with a sync, unless a beat comes first. Frozen disks still commit.
void followers_acknowledge_once(stage& s) {
  machine_list others = form_durable(s);
  const machine_index leader = s.leader();
  std::erase(others, leader);
  const duration sync_takes = s.suspect() / 20;
  s.arrive();
  constexpr int messages = 30;
  int heard_with_sync = 0;
  for (int i = 0; i < messages; ++i) {
    s.wait(s.suspect() / 2 + s.chance().below(s.suspect() / 2));
    const position_t before = s.status(leader).log_end;
    for (const machine_index one : others) s.at(one).stall_history(sync_takes);
    s.broadcast_some(leader, 1);
    s.wait(sync_takes * 3 / 4);
    heard_with_sync += s.status(leader).committed == before ? 1 : 0;
    s.demand([&] { return s.status(leader).released > before; }, "the message is stored");
  }
  s.demand([&] { return heard_with_sync >= messages / 3; }, "followers acknowledge with their sync", 0s);
  const position_t before = s.status(leader).log_end;
  for (const machine_index one : others) s.at(one).stall_history(s.suspect() * 4);
  s.broadcast_some(leader, 1);
  s.demand([&] { return s.status(leader).committed > before; }, "a beat says what is held", s.suspect());
  s.settle();
}

}  // namespace hauberk::simulator::directed
