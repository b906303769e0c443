#include "simulator/profile.hpp"

#include <algorithm>

namespace hauberk::simulator {
namespace {

constexpr std::array<const char*, fault_count> fault_names = {
    "reset",         "crash",         "crash-between-effects",
    "power-off",     "pause",         "stall",
    "partition",     "one-way",       "isolate",
    "bridge",        "ring",          "pair",
    "flap",          "slow-consumer", "leave",
    "blackout",      "late-joiner",   "storm",
    "change-weight", "evict",         "propose",
    "aimed",         "distrust",      "tune",
    "rolling-stop",  "lost-file",     "transfer-lead",
};

template <typename Value>
Value one_of(base::random& chance, std::initializer_list<Value> values) {
  return values.begin()[chance.below(values.size())];
}

void draw_times(profile& p, base::random& chance) {
  auto& how = p.settings;
  how.suspect_timeout = one_of<duration>(chance, {300ms, 500ms, 1s, 1s, 1s, 2s, 5s});
  how.keepalive_period = how.suspect_timeout / one_of(chance, {5, 10, 10});
  how.inactive_timeout = how.suspect_timeout * one_of(chance, {2, 5});
  how.peer_timeout = how.suspect_timeout * 3;
  const duration far = one_of<duration>(chance, {200us, 1ms, 5ms, 20ms, 40ms, 500ms});
  p.calm.delay_min = std::min(far, duration(100us));
  p.calm.delay_max = std::min(far, how.suspect_timeout / 12);
  p.calm.jitter = chance.percent(50) ? p.calm.delay_max / 4 : 0us;
  p.calm.kernel_bytes = one_of<std::uint64_t>(chance, {32 * 1024, 256 * 1024, 4 << 20});
  p.calm.bytes_per_second = one_of<std::uint64_t>(chance, {10 << 20, 100 << 20, 1 << 30});
  p.storm = p.calm;
  p.storm.jitter = one_of<duration>(chance, {0us, 5ms, 50ms, 500ms});
  p.storm.give_up_min = one_of<duration>(chance, {500ms, 3s});
  p.drift_ppm_max = one_of<std::int64_t>(chance, {0, 100, 10000});
}

void draw_windows(profile& p, base::random& chance) {
  auto& how = p.settings;
  how.window_bytes = one_of<std::uint64_t>(chance, {64 << 10, 256 << 10, 2 << 20, 32 << 20, 32 << 20});
  how.send_window_bytes = one_of<std::uint64_t>(chance, {8 << 10, 32 << 10, 512 << 10, 4 << 20});
  how.send_window_bytes = std::min(how.send_window_bytes, how.window_bytes / 2);
  how.chunk_bytes = one_of<std::uint32_t>(chance, {1 << 10, 4 << 10, 64 << 10, 1 << 20});
  how.run_bytes = one_of<std::uint32_t>(chance, {512, 2 << 10, 64 << 10, 256 << 10});
  how.credit_bytes = one_of<std::uint64_t>(chance, {4 << 10, 16 << 10, 512 << 10, 8 << 20});
  how.backlog_bytes_max = one_of<std::uint64_t>(chance, {1 << 10, 16 << 10, 64 << 20});
  how.backlog_entries_max = one_of<std::uint64_t>(chance, {0, 0, 5, 100});
  how.policy = one_of(
      chance, {replica::flow_policy::throttle, replica::flow_policy::throttle, replica::flow_policy::demote});
}

void draw_workload(profile& p, base::random& chance) {
  p.broadcast_gap_us = one_of<std::uint64_t>(chance, {10000, 50000, 200000, 1000000});
  p.batch_max = one_of<std::size_t>(chance, {1, 4, 30});
  p.burst_max = chance.percent(30) ? 200 : 0;
  p.size_small = one_of<std::size_t>(chance, {1, 16, 200});
  p.size_large = one_of<std::size_t>(chance, {500, 5000, 50000, 200000});
  p.percent_large = one_of<std::uint64_t>(chance, {0, 5, 30});
}

// Large payloads in very many chunks, over links that break and under leaders that change before one is
// whole.
void draw_chunks(profile& p, base::random& chance) {
  auto& how = p.settings;
  how.chunk_bytes = one_of<std::uint32_t>(chance, {512, 4 << 10});
  how.credit_bytes = one_of<std::uint64_t>(chance, {4 << 10, 64 << 10});
  how.window_bytes = one_of<std::uint64_t>(chance, {64 << 10, 256 << 10, 2 << 20});
  how.send_window_bytes = std::min<std::uint64_t>(how.send_window_bytes, how.window_bytes / 2);
  p.calm.bytes_per_second = p.storm.bytes_per_second = one_of<std::uint64_t>(chance, {1 << 20, 4 << 20});
  p.calm.kernel_bytes = p.storm.kernel_bytes = 32 * 1024;
  p.size_large = 200000;
  p.percent_large = one_of<std::uint64_t>(chance, {30, 100});
  for (const fault each : {fault::reset, fault::pause, fault::isolate, fault::aimed})
    p.faults[static_cast<std::size_t>(each)] = true;
  p.fault_gap = one_of<duration>(chance, {300ms, 1s});
}

// Members that come back to a window which is hardly larger than what they miss, while they and their donors
// die, and applications that take their time.
void draw_slow_joiner(profile& p, base::random& chance) {
  auto& how = p.settings;
  how.window_bytes = one_of<std::uint64_t>(chance, {64 << 10, 256 << 10, 1 << 20});
  how.send_window_bytes = std::min<std::uint64_t>(32 << 10, how.window_bytes / 2);
  how.credit_bytes = 16 << 10;
  how.run_bytes = 2 << 10;
  p.calm.bytes_per_second = p.storm.bytes_per_second = one_of<std::uint64_t>(chance, {1 << 20, 10 << 20});
  p.broadcast_gap_us = one_of<std::uint64_t>(chance, {2000, 10000});
  p.size_small = 200;
  p.size_large = 2000;
  p.percent_large = 30;
  for (const fault each : {fault::crash, fault::pause, fault::slow_consumer, fault::aimed})
    p.faults[static_cast<std::size_t>(each)] = true;
}

}  // namespace

/// Mostly everybody counts as one; the first machine, which begins the history, always counts.
void draw_characters(profile& p, base::random& chance) {
  p.weights.assign(machines_max, 1);
  if (p.has(fault::blackout)) {  // what re-forming a group makes of weights is not judged here
    p.faults[static_cast<std::size_t>(fault::change_weight)] = false;
    return;
  }
  if (chance.percent(20)) {
    for (auto& each : p.weights) each = static_cast<std::uint8_t>(chance.below(4));
    p.weights[0] = 1;
  }
  if (p.machines >= 3 && chance.percent(20)) p.arbitrator = 1 + chance.below(p.machines - 1);
}

// By chance of its own, so that what a seed drew otherwise stays as it was.
void draw_policies(profile& p, base::random chance) {
  p.faults[static_cast<std::size_t>(fault::propose)] = chance.percent(35);
  p.settings.policy_timeout = one_of<duration>(chance, {1s, 3s, 10s});
  p.faults[static_cast<std::size_t>(fault::tune)] = chance.percent(20);
  p.faults[static_cast<std::size_t>(fault::distrust)] = chance.percent(12);
  p.faults[static_cast<std::size_t>(fault::rolling_stop)] = p.machines >= 3 && chance.percent(20);
  p.faults[static_cast<std::size_t>(fault::lost_file)] = p.has(fault::blackout) && chance.percent(50);
}

// Batches gather only for members that are quiet while another one is busy.
void draw_batches(profile& p, base::random chance) {
  p.settings.batch_delay = one_of<duration>(chance, {0ms, 0ms, 5ms, 20ms, 50ms});
  p.has_one_writer = p.settings.batch_delay != 0ms && chance.percent(30);
  if (p.has_one_writer) p.broadcast_gap_us = static_cast<std::uint64_t>(p.settings.batch_delay / 1us);
  if (p.has_one_writer) p.batch_max = 8;
}

/// `draw_policies` has chance of its own for them.
constexpr bool is_drawn_apart(std::size_t which) {
  for (const fault each : {fault::propose, fault::distrust, fault::tune, fault::rolling_stop,
                           fault::lost_file, fault::transfer_lead})
    if (which == static_cast<std::size_t>(each)) return true;
  return false;
}

profile draw_profile(base::random& chance) {
  profile p;
  p.machines = one_of<std::size_t>(chance, {1, 2, 2, 2, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7, 8, 9});
  p.founders = chance.percent(70) ? p.machines : 1 + chance.below(p.machines);
  draw_times(p, chance);
  draw_windows(p, chance);
  draw_workload(p, chance);
  for (std::size_t i = 0; i < fault_count; ++i) p.faults[i] = !is_drawn_apart(i) && chance.percent(35);
  p.faults[static_cast<std::size_t>(fault::late_joiner)] = p.founders < p.machines;
  p.fault_gap = one_of<duration>(chance, {300ms, 1s, 3s, 8s});
  p.is_guarded = !chance.percent(6);
  p.with_codec = chance.percent(50);
  p.is_upgrading = chance.percent(25);
  if (!p.is_guarded && chance.percent(30)) p.settings.policy = replica::flow_policy::evict;
  p.is_hostile = p.machines > 1 && chance.percent(4);
  p.is_guarded = p.is_guarded && !p.is_hostile;
  switch (one_of(chance, {theme::none, theme::none, theme::none, theme::none, theme::none, theme::none,
                          theme::none, theme::none, theme::chunks, theme::slow_joiner})) {
    case theme::chunks:
      draw_chunks(p, chance);
      break;
    case theme::slow_joiner:
      draw_slow_joiner(p, chance);
      break;
    case theme::none:
      break;
  }
  draw_characters(p, chance);
  draw_policies(p, chance);
  draw_batches(p, base::random(~base::random(chance).next()));
  return p;
}

void make_durable(profile& drawn, base::random chance) {
  const auto set = [&](fault what, bool is_on) { drawn.faults[static_cast<std::size_t>(what)] = is_on; };
  drawn.is_durable = true;
  drawn.is_guarded = false;
  drawn.is_switched = chance.percent(15);
  drawn.is_forced = chance.percent(4);
  drawn.bytes_max /= 4;
  set(fault::blackout, chance.percent(60));
  set(fault::power_off, chance.percent(60));
  set(fault::lost_file, chance.percent(8));
  set(fault::rolling_stop, false);
  set(fault::propose, drawn.is_switched || chance.percent(15));
  if (drawn.machines >= 3 && chance.percent(15)) drawn.arbitrator = 1 + chance.below(drawn.machines - 1);
  if (chance.percent(30)) drawn.bad_disk = chance.below(3);
  drawn.settings.keeper_absence = one_of<duration>(chance, {1s, 3s, 60s});
}

void make_dense(profile& drawn, base::random chance) {
  const auto set = [&](fault what, bool is_on) { drawn.faults[static_cast<std::size_t>(what)] = is_on; };
  drawn.is_dense = true;
  drawn.is_hostile = false;
  drawn.with_codec = chance.percent(10);
  drawn.machines = one_of<std::size_t>(chance, {2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5});
  drawn.founders = chance.percent(80) ? drawn.machines : 1 + chance.below(drawn.machines);
  drawn.arbitrator.reset();
  if (drawn.machines >= 3 && chance.percent(20)) drawn.arbitrator = 1 + chance.below(drawn.machines - 1);

  auto& how = drawn.settings;
  how.suspect_timeout = 300ms;
  how.keepalive_period = how.suspect_timeout / 5;
  how.inactive_timeout = how.suspect_timeout * 2;
  how.peer_timeout = how.suspect_timeout * 3;
  how.policy_timeout = 1s;
  how.window_bytes = one_of<std::uint64_t>(chance, {64 << 10, 64 << 10, 2 << 20});
  how.send_window_bytes = std::min(how.send_window_bytes, how.window_bytes / 2);
  how.chunk_bytes = std::max(how.chunk_bytes, 4U << 10U);
  drawn.calm.delay_max = one_of<duration>(chance, {200us, 1ms, 5ms, 20ms});
  drawn.calm.jitter = chance.percent(50) ? drawn.calm.delay_max / 4 : 0us;
  drawn.calm.give_up_min = drawn.paced(drawn.calm.give_up_min);
  drawn.calm.give_up_max = drawn.paced(drawn.calm.give_up_max);
  drawn.storm = drawn.calm;
  drawn.storm.jitter = one_of<duration>(chance, {5ms, 50ms, 200ms});

  drawn.has_one_writer = false;
  drawn.broadcast_gap_us = one_of<std::uint64_t>(chance, {30000, 100000, 300000});
  drawn.batch_max = one_of<std::size_t>(chance, {1, 4});
  drawn.burst_max = chance.percent(20) ? 30 : 0;
  drawn.size_large = 12000;
  drawn.percent_large = one_of<std::uint64_t>(chance, {0, 0, 30});

  drawn.fault_gap = one_of<duration>(chance, {300ms, 600ms, 1200ms});
  drawn.is_switched = chance.percent(20);
  set(fault::propose, drawn.is_switched || chance.percent(15));
  set(fault::late_joiner, drawn.founders < drawn.machines);
  set(fault::blackout, chance.percent(80));
  set(fault::leave, chance.percent(50));
  set(fault::change_weight, chance.percent(35));
  set(fault::aimed, false);
  for (std::uint64_t& each : drawn.ambushes) each = one_of<std::uint64_t>(chance, {0, 0, 50, 250});
  drawn.ambushes.at(static_cast<std::size_t>(moment::sync)) /= 10;
  drawn.ambushes.at(static_cast<std::size_t>(moment::founding)) *= 2;
  drawn.ambushes.at(static_cast<std::size_t>(moment::copy)) *= 2;
  drawn.ambushes.at(static_cast<std::size_t>(moment::election)) *= 2;
}

void make_segments(profile& drawn, base::random chance, bool is_short) {
  const bool has_late_joiners = drawn.founders < drawn.machines;
  drawn.machines =
      one_of<std::size_t>(chance, {3, 3, 3, 4, 4, 4, 4, 5, 5, 6}) + (is_short ? 0 : chance.below(3));
  drawn.founders = has_late_joiners ? 1 + chance.below(drawn.machines - 1) : drawn.machines;
  if (drawn.arbitrator) drawn.arbitrator = 1 + chance.below(drawn.machines - 1);
  const std::size_t count = drawn.machines > 3 && chance.percent(30) ? 3 : 2;
  for (std::size_t i = 0; i < drawn.machines; ++i)
    drawn.segments.emplace_back(static_cast<std::uint8_t>(i < count ? i : chance.below(count)));
  if (is_short) shorten(drawn, chance);
}

void shorten(profile& drawn, base::random chance) {
  if (drawn.is_dense) return;
  profile dense = drawn;
  make_dense(dense, chance);
  drawn.is_dense = true;
  drawn.settings.suspect_timeout = dense.settings.suspect_timeout;
  drawn.settings.keepalive_period = dense.settings.keepalive_period;
  drawn.settings.inactive_timeout = dense.settings.inactive_timeout;
  drawn.settings.peer_timeout = dense.settings.peer_timeout;
  drawn.calm = dense.calm;
  drawn.storm = dense.storm;
  drawn.with_codec = dense.with_codec;
  drawn.fault_gap = dense.fault_gap / 2;
  drawn.batch_max = dense.batch_max;
  drawn.burst_max = dense.burst_max;
  drawn.size_large = std::min(drawn.size_large, dense.size_large);
  if (!drawn.has_one_writer) drawn.broadcast_gap_us = dense.broadcast_gap_us;
}

const char* name_of(fault what) { return fault_names[static_cast<std::size_t>(what)]; }

std::string describe(const profile& drawn) {
  std::string text =
      std::to_string(drawn.machines) + " machines (" + std::to_string(drawn.founders) +
      " founders), suspect " + std::to_string(drawn.settings.suspect_timeout / 1ms) + " ms, window " +
      std::to_string(drawn.settings.window_bytes >> 10U) + " KiB, send window " +
      std::to_string(drawn.settings.send_window_bytes >> 10U) + " KiB, backlog " +
      std::to_string(drawn.settings.backlog_bytes_max >> 10U) + " KiB " +
      std::string(replica::flow_policy_names[static_cast<std::size_t>(drawn.settings.policy)]) + ", " +
      (drawn.is_guarded   ? "guarded"
       : drawn.is_hostile ? "one hostile"
                          : "unguarded") +
      ", weights";
  for (std::size_t i = 0; i < drawn.machines; ++i) text += " " + std::to_string(drawn.weights[i]);
  if (drawn.settings.batch_delay != 0ms)
    text += ", batches of " + std::to_string(drawn.settings.batch_delay / 1ms) + " ms";
  if (drawn.has_one_writer) text += ", one writer";
  if (drawn.bad_disk) text += ", bad disk at n" + std::to_string(*drawn.bad_disk + 1);
  if (drawn.is_durable) text += drawn.is_switched ? ", durable at times" : ", durable";
  if (!drawn.segments.empty()) text += ", segments";
  for (const auto& one : drawn.segments) text += " " + std::to_string(one);
  if (drawn.has_leases) text += ", read leases";
  if (drawn.has_still_clocks) text += ", still clocks";
  if (drawn.is_dense) text += ", dense";
  if (drawn.is_upgrading) text += ", upgrading";
  if (drawn.arbitrator) text += ", arbitrator n" + std::to_string(*drawn.arbitrator + 1);
  text += ", faults:";
  for (std::size_t i = 0; i < fault_count; ++i) {
    if (drawn.faults[i]) text += std::string(" ") + fault_names[i];
  }
  return text;
}

}  // namespace hauberk::simulator
