// What the servers of one run share.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <string_view>

#include "simulator/provider/ledger.hpp"
#include "simulator/provider/machine/copy_line.hpp"
#include "simulator/provider/machine/process.hpp"
#include "simulator/simulation.hpp"
#include "wsrep/certify/sequencer.hpp"

namespace hauberk::simulator::provider {

// What is counted, and where faults are aimed at. A large run has to reach each. The first ones are common,
// and those from `started_in_change` on need a durable group.
// clang-format off
#define HAUBERK_PROVIDER_MOMENTS(M) \
  M(acknowledged) M(refused) M(fresh_read) M(part_stored) M(parts_committed) M(parts_rolled_back) \
  M(outcome_unknown) M(replayed_own) M(parts_orphaned) M(parts_recovered) M(change_half_done) M(parts_outlive_change) \
  \
  M(table_created) M(vote_begun) M(failed_alone) M(outvoted) M(failed) M(position_erased) M(view_shown) M(quorum_lost) \
  M(stopped) M(reconnected) M(desynced) M(held_still) M(started_in_doubt) M(waits_for_absent) M(skipped) \
  M(copy_begun) M(copy_broken) M(copy_done) M(dump_at_running) M(left_for_copy) M(ended_for_restart) \
  M(stepped_back) M(went_on_as_half) M(wiped) M(restored) M(replayed) M(replayed_from_checkpoint) M(checkpoint_saved) \
  M(started_in_change) M(stood_in) M(followed) M(source_recorded) M(source_repeated) M(history_damaged) \
  M(forced) M(commits_set_aside)
// clang-format on
#define HAUBERK_MOMENT_VALUE(name) name,
#define HAUBERK_MOMENT_NAME(name) #name,
enum class moment : std::uint8_t { HAUBERK_PROVIDER_MOMENTS(HAUBERK_MOMENT_VALUE) };
inline constexpr auto moment_names =
    std::to_array<std::string_view>({HAUBERK_PROVIDER_MOMENTS(HAUBERK_MOMENT_NAME)});
using moment_counts = std::array<std::uint64_t, moment_names.size()>;

struct site {
  simulation& group;
  std::deque<server>& servers;
  ledger book{};
  std::deque<copy_line> lines{};
  std::function<void(moment, machine_index)> reach{};
  bool is_stormy = false;
  bool has_lost_synced = false;  ///< a server has left that state, since `lag_watch` looked
  bool has_had_doubt =
      false;  ///< a server has started so, and then goes through its file only in a durable group
  /// Something is wrong with one server alone, and an operator watches: servers may fail.
  bool has_mishap = false;

  // The configuration of all.
  std::string options{};  ///< `wsrep_provider_options`
  const char* sst_method = "rsync";
  bool syncs_commits = true;            ///< `innodb_flush_log_at_trx_commit=1`
  bool has_keepers = false;             ///< `pc.durable=yes`
  bool has_gtids = false;               ///< `wsrep_gtid_mode`, with a binary log
  bool has_source = false;              ///< the first server is the replica of one outside
  unsigned binary_log_sync_period = 0;  ///< `sync_binlog`
  unsigned ignored_errors = 7;          ///< `wsrep_ignore_apply_errors`
  std::uint64_t appliers = 1;
  wsrep::certify_sizes sizes{};

  // Their machines.
  scheduling threads{};
  duration step_max{};                ///< of the work on a row
  duration sync_max{};                ///< of a write or a sync
  std::size_t queue_max = 1U << 20U;  ///< `group::join` returns when so many events wait
  std::uint64_t percent_replays = 0;  ///< of all starts; in the others a server has no use for its file
  bool has_perfect_files = false;     ///< history files lose nothing

  [[nodiscard]] bool loses_nothing() const {
    return syncs_commits || has_keepers || (has_perfect_files && !has_had_doubt);
  }
};

}  // namespace hauberk::simulator::provider
