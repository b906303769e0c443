// What the servers of one run share.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <set>
#include <string_view>

#include "simulator/provider/ledger.hpp"
#include "simulator/simulation.hpp"
#include "wsrep/certify/sequencer.hpp"

namespace hauberk::simulator::provider {

/// What is counted, and where faults are aimed at. A large run has to reach each.
enum class moment : std::uint8_t {
  acknowledged,
  refused,
  too_old,
  lapse,
  change_half_done,
  position_erased,
  view_shown,
  stopped,
  started_in_doubt,
  waits_for_absent,
  skipped,
  went_on_alone,
  set_apart,
  copy_begun,
  copy_broken,
  copy_done,
  left_for_copy,
  ended_for_copy,
  wiped,
  restored,
  replayed,
  replayed_from_checkpoint,
  checkpoint_saved,
  // Only in durable groups:
  started_in_change,
  stood_in,
};
inline constexpr auto moment_names = std::to_array<std::string_view>({"acknowledged",
                                                                      "refused",
                                                                      "too_old",
                                                                      "lapse",
                                                                      "change_half_done",
                                                                      "position_erased",
                                                                      "view_shown",
                                                                      "stopped",
                                                                      "started_in_doubt",
                                                                      "waits_for_absent",
                                                                      "skipped",
                                                                      "went_on_alone",
                                                                      "set_apart",
                                                                      "copy_begun",
                                                                      "copy_broken",
                                                                      "copy_done",
                                                                      "left_for_copy",
                                                                      "ended_for_copy",
                                                                      "wiped",
                                                                      "restored",
                                                                      "replayed",
                                                                      "replayed_from_checkpoint",
                                                                      "checkpoint_saved",
                                                                      "started_in_change",
                                                                      "stood_in"});
using moment_counts = std::array<std::uint64_t, moment_names.size()>;

/// What one seed in thousands comes to, and a seed in `rare_seeds` is kept for. No fault is aimed at these.
enum class situation : std::uint8_t {
  /// The power failed just behind a start from tables that were only in the system's cache, and the next
  /// start
  /// believes grastate.dat.
  cut_behind_start,
  /// A member leaves for the newer data of a server that is no member and asks for a copy itself.
  asker_has_more,
  /// A server has left for a copy and got none. The group then goes on from its data.
  asker_founds,
};
inline constexpr auto situation_names =
    std::to_array<std::string_view>({"cut_behind_start", "asker_has_more", "asker_founds"});

class server;

struct site {
  simulation& group;
  std::deque<server>& servers;
  ledger book{};
  bool is_durable = true;             ///< each commit is synced, as with `innodb_flush_log_at_trx_commit=1`
  bool has_keepers = false;           ///< `pc.durable=yes`
  duration apply_time{};              ///< of one step of an applier, at most
  std::uint64_t percent_replays = 0;  ///< of all starts; in the others a server has no use for its file
  bool has_perfect_files = false;     ///< history files lose nothing
  wsrep::index_limits index{};
  wsrep::checkpoint_interval checkpoints{};
  std::function<void(moment, machine_index)> reach{};
  std::set<situation> met{};
};

}  // namespace hauberk::simulator::provider
