// What a node reports about itself to a visitor that monitors the group. It is information for people:
// nothing is decided by it, and members never send it to each other.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::wire {

/// A visitor that sets `asks_links` and has these `options` also gets a `node_report`.
inline constexpr std::string_view node_report_wanted = "report=yes";
/// The same, for a report that has `settings`.
inline constexpr std::string_view settings_wanted = "report=settings";
inline constexpr std::size_t membership_changes_max = 32, latency_buckets_max = 64, settings_max = 64;

/// The round trip of the link to one peer, as the kernel's TCP measures it.
struct round_trip {
  uuid process;
  std::uint32_t least_us = 0;     ///< the shortest of the last minutes
  std::uint32_t smoothed_us = 0;  ///< the running mean, which includes delayed acknowledgements

  bool operator==(const round_trip&) const = default;
};

/// The numbers are on the wire. A kind that a later version adds is read as `unknown`.
enum class change_kind : std::uint8_t {
  unknown,
  joined,
  left,
  lost_silent,        ///< its link was still up
  lost_disconnected,  ///< its link had ended
  evicted,
  quorum_lost,  ///< at the reporting node
  quorum_regained,
};

struct membership_change {
  std::int64_t time_ms = 0;  ///< since 1970 (UTC), by the reporting node's clock
  uuid history;
  std::uint64_t view_number = 0;
  change_kind kind = change_kind::unknown;
  std::string member;
  std::string reason{};  ///< of an eviction: who asked for it, and why

  bool operator==(const membership_change&) const = default;
};

/// A node whose history file counts in a durable group.
struct keeper_report {
  std::string name;
  bool is_present = false;  ///< it answers, and its file works

  bool operator==(const keeper_report&) const = default;
};

struct setting {
  std::string key, value;

  bool operator==(const setting&) const = default;
};

/// See `group::report_task`.
struct task_report {
  std::string text;  ///< empty = there is none
  bool is_finished = false;

  bool operator==(const task_report&) const = default;
};

/// Counters start at 0 with the process.
struct node_report {
  position_t committed = 0, delivered = 0;
  std::uint64_t delivered_messages = 0, delivered_bytes = 0;
  std::vector<std::uint64_t> commit_buckets;  ///< of its own broadcasts, as in `hauberk::histogram`
  std::uint64_t commit_sum_ns = 0;
  bool is_throttled = false;
  std::string waits_for;  ///< the member whose application keeps its broadcasts waiting
  std::uint64_t throttled_ns = 0;
  std::int64_t anchors_end = 0;  ///< when the first CA in use expires: seconds since 1970, 0 = not known
  std::vector<round_trip> round_trips;
  std::vector<membership_change> changes;  ///< the newest ones, oldest first
  bool is_desynced = false;                ///< see `group::set_desynced`
  bool is_durable = false;
  std::vector<keeper_report> keepers;  ///< while they change, the old and the new ones
  std::vector<setting> settings{};     ///< see engine/status/security_facts.hpp
  std::string problem{};               ///< see `group::report_problem`
  /// By its application, unless that leaves them to a member that does not lag.
  std::optional<bool> takes_clients{};
  bool is_mariadb = false;  ///< it has the options of such a server
  task_report task{};
  bool is_open = false;    ///< it admits every node that passes the other checks
  std::string activity{};  ///< its copies, replays and restores, in words that follow its name

  bool operator==(const node_report&) const = default;
};

}  // namespace hauberk::wire
