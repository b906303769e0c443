// What the nodes of one run share, whichever program they run.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "simulator/nodes/ledger.hpp"
#include "simulator/nodes/system/network.hpp"
#include "simulator/nodes/system/process.hpp"

namespace hauberk::simulator::nodes {

// What is counted, and where faults are aimed at. A large run has to reach each of its kind: see main.cpp.
// clang-format off
#define HAUBERK_MOMENTS(M) \
  /* of MariaDB; the first ones are common */ \
  M(acknowledged) M(refused) M(fresh_read) M(part_stored) M(parts_committed) M(parts_rolled_back) \
  M(outcome_unknown) M(replayed_own) M(parts_orphaned) M(parts_recovered) M(change_half_done) M(parts_outlive_change) \
  M(change_begun) \
  M(table_created) M(vote_begun) M(failed_alone) M(outvoted) M(failed) M(position_erased) M(view_shown) M(quorum_lost) \
  M(stopped) M(reconnected) M(desynced) M(held_still) M(started_in_doubt) M(waits_for_absent) M(skipped) \
  M(copy_begun) M(copy_broken) M(copy_done) M(dump_at_running) M(left_for_copy) M(ended_for_restart) \
  M(stepped_back) M(went_on_as_half) M(wiped) M(restored) M(replayed) M(replayed_from_checkpoint) M(folder_synced) \
  M(alter_passed) M(alter_run_late) M(position_went_back) M(started_in_alter) M(left_group) M(later_part_aborted) \
  /* in a durable group */ \
  M(started_in_change) M(stood_in) M(followed) M(source_recorded) M(source_repeated) M(history_damaged) \
  M(forced) M(commits_set_aside) M(cut_change_void) M(cut_change_whole) \
  /* of the operator */ \
  M(first_start_cut) M(file_deleted) M(file_damaged) M(file_restored) M(renamed) M(readdressed) \
  M(bootstrapped_wrongly) M(forced_wrongly) M(start_refused) M(waiter_ended) M(advice_followed) M(forced_by_advice) \
  M(newer_data_given_up) M(data_restored) M(cloned) M(options_edited) M(start_hindered) M(group_split) \
  /* rare, or only with one kind of program */ \
  M(recovery_failed) M(positions_removed) M(taken_over) M(replayed_by_advice) M(restored_beside_history) \
  M(failed_change_skipped) M(cut_change_unknown) M(alter_differs) M(origin_outvoted) M(verdict_lost)
// clang-format on
#define HAUBERK_MOMENT_VALUE(name) name,
#define HAUBERK_MOMENT_NAME(name) #name,
enum class moment : std::uint8_t { HAUBERK_MOMENTS(HAUBERK_MOMENT_VALUE) };
inline constexpr auto moment_names = std::to_array<std::string_view>({HAUBERK_MOMENTS(HAUBERK_MOMENT_NAME)});
using moment_counts = std::array<std::uint64_t, moment_names.size()>;

class node;

struct cluster {
  cluster(world& its_time, moment_counts& its_counts) : time(its_time), counts(its_counts) {}

  world& time;
  moment_counts& counts;
  network wires{time};
  std::vector<node*> nodes;
  ledger book;
  /// Faults that are aimed at a moment of a node.
  std::function<void(moment, std::size_t)> aim;
  bool is_stormy = false;
  /// Something is wrong, and an operator watches: nodes may end with an error.
  bool has_mishap = false;

  // The configuration of all.
  std::string name = "simulated";
  std::string options;  ///< without names and addresses
  bool is_mariadb = false, is_durable = false;
  bool has_first_data = false;            ///< a service that does not begin empty
  bool has_history_apart = false;         ///< a service whose `gcache.dir` is another folder
  bool cannot_write_empty_state = false;  ///< a service whose `snapshot` has `to << part.rdbuf()`
  const char* file_of_state = nullptr;    ///< of a service that keeps its state on disk itself
  bool spares_schema = false;             ///< clients send no DDL for now
  bool streams_all = false;               ///< clients send each transaction in fragments for now
  bool holds_commits = false;             ///< clients keep their transactions open for now
  scheduling threads;

  [[nodiscard]] const char* state_of_service() const {
    return file_of_state != nullptr ? file_of_state : "hauberk.snapshot";
  }
  /// A crash of all nodes loses nothing that was acknowledged. The operator's MariaDB syncs its commits.
  [[nodiscard]] bool outlives_crash() const { return is_durable || is_mariadb; }
  /// The node that is stopped last is no quorum by itself, so it goes on alone only by force (DURABLE 6).
  [[nodiscard]] bool keeps_three_keepers() const { return is_durable && !is_mariadb && nodes.size() >= 3; }

  /// Draws the weather, the scheduler and the options that all kinds of runs vary.
  void draw(base::random& chance);
  /// As `gmcast.peers` has them.
  [[nodiscard]] std::string addresses() const;
  /// All serve, in one view, and each one's history file counts.
  [[nodiscard]] bool is_whole() const;
  /// Also all have the same, and no client is at work.
  [[nodiscard]] bool is_level() const;
  /// Once they are level: a node that is alone may still be behind.
  void await_backlogs();
  /// A line for each node, for a violation.
  [[nodiscard]] std::string describe() const;
  /// Lets time pass until it is so. False: it was not within `patience`.
  template <typename Condition>
  bool run_until(Condition is_so, duration patience) {
    for (const time_point until = time.now() + patience; !is_so(); run_for(100ms))
      if (time.now() >= until) return false;
    return true;
  }
  void run_for(duration span) { time.run_until(time.now() + span); }
};

template <typename Value>
Value pick(base::random& chance, std::initializer_list<Value> values) {
  return *std::next(values.begin(), static_cast<std::ptrdiff_t>(chance.below(values.size())));
}

}  // namespace hauberk::simulator::nodes
