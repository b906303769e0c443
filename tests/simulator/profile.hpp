// What a seed draws before it starts: how large, how far apart, how small the windows, and which faults take
// part at all. Leaving faults out at random finds more than having all of them always (swarm testing, Groce
// et al. 2012).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "simulator/network.hpp"

namespace hauberk::simulator {

enum class fault : std::size_t {
  reset,
  crash,
  crash_between_effects,
  power_off,
  pause,
  stall,
  partition,
  one_way,
  isolate,
  bridge,
  ring,
  pair,  ///< only two do not see each other, or one does not see the other
  flap,
  slow_consumer,
  leave,
  blackout,  ///< a quorum or all crash at once, and come back with their state files
  late_joiner,
  storm,
  change_weight,
  evict,
  propose,        ///< somebody asks for another policy, or tries one
  aimed,          ///< others strike while a view is pending or somebody stands
  distrust,       ///< one refuses another's certificate for a reason of its own, or all do: it has expired
  tune,           ///< the operator changes an option of one that runs
  rolling_stop,   ///< in the end a minority falls silent, and others are stopped within a suspect timeout
  lost_file,      ///< all crash at once, and a machine comes back without its state file
  transfer_lead,  ///< somebody asks that a certain member leads
  count_
};
inline constexpr std::size_t fault_count = static_cast<std::size_t>(fault::count_);

/// When a fault hurts a durable group most.
enum class moment : std::size_t {
  label,        ///< a file is asked for a promise, or for an id
  copy,         ///< or to become a copy of another
  founding,     ///< a node begins a history
  new_history,  ///< a node follows one, and its file may be cut
  seat_ended,
  keepers,   ///< a change of them begins or ends in a node's log
  policy,    ///< a node has committed a step of it
  sync,      ///< entries are written, and not yet synced
  election,  ///< a node enters another epoch, and may have written ahead
};
inline constexpr std::size_t moment_count = static_cast<std::size_t>(moment::election) + 1;

struct profile {
  std::size_t machines = 3;
  std::size_t founders = 3;  ///< started at once; the rest joins later
  replica::settings settings;
  weather storm, calm;  ///< before and after the healing
  std::int64_t drift_ppm_max = 0;
  std::vector<std::uint8_t> weights;  ///< of the machines
  bool is_upgrading = false;          ///< members speak different versions of the protocol
  std::optional<std::size_t> arbitrator;
  std::optional<std::size_t> bad_disk;  ///< blackouts damage its history file
  bool has_leases = false;              ///< members read much, and most of them ask for a read lease
  bool has_still_clocks = false;        ///< with that: pauses stop the clock, and most members trust none
  segment_list segments;                ///< empty = all are in one
  bool with_codec = true;    ///< of one frame in sixteen; all of them take a fifth more time: `--wire`
  bool is_hostile = false;   ///< one machine lies: then only crashes and bounds are judged
  bool is_guarded = true;    ///< a quorum of what counts always survives; else only safety is judged
  bool is_durable = false;   ///< its first policy has pc.durable=yes, unless that `is_switched`
  bool is_switched = false;  ///< policies turn it on and off
  bool is_forced = true;     ///< an operator may force a side of an unguarded group
  std::array<bool, fault_count> faults{};
  duration fault_gap = 2s;  ///< mean time between two faults
  bool is_dense = false;
  std::array<std::uint64_t, moment_count> ambushes{};  ///< at so many of 1000

  std::uint64_t broadcast_gap_us = 20000;  ///< mean time between two broadcasts of one process
  bool has_one_writer = false;             ///< at a time; the others seldom broadcast or fence
  std::size_t batch_max = 1, burst_max = 0;
  std::size_t size_small = 64, size_large = 1024;
  std::uint64_t percent_large = 10;
  std::uint64_t bytes_max = 8U << 20U;  ///< of the whole run's workload

  [[nodiscard]] bool has(fault what) const { return faults[static_cast<std::size_t>(what)]; }
  /// What takes so long in other runs, in this one.
  [[nodiscard]] duration paced(duration usual) const { return is_dense ? usual / 8 : usual; }
};

/// Mixes that chance alone seldom makes.
enum class theme { none, chunks, slow_joiner };

[[nodiscard]] profile draw_profile(base::random& chance);
/// The same for a durable group, of which any number may die.
void make_durable(profile& drawn, base::random chance);
/// Makes the run of a durable group small and short, and aims its faults at the moments that matter.
void make_dense(profile& drawn, base::random chance);
/// Spreads the machines over two or three segments. `is_short`: as in a dense run.
void make_segments(profile& drawn, base::random chance, bool is_short);
/// Gives it the timing of a dense run. The faults and the sizes stay as they were drawn.
void shorten(profile& drawn, base::random chance);
[[nodiscard]] const char* name_of(fault what);
[[nodiscard]] std::string describe(const profile& drawn);

}  // namespace hauberk::simulator
