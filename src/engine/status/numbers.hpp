// What this node counts and measures, for metrics and status calls.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/status/latest.hpp"
#include "engine/status/matrix.hpp"
#include "engine/strand.hpp"
#include "hauberk/metrics.hpp"

namespace hauberk::engine {

/// What `engine::counted` returns. A row in api/metrics/metric_table.cpp makes a member a public metric.
struct snapshot {
  replica::status group;
  std::uint64_t members = 0;
  std::optional<std::uint8_t> weight;  ///< of this node, as the group wants it
  std::uint64_t broadcast_messages = 0, broadcast_bytes = 0, in_flight_bytes = 0;
  std::uint64_t delivered_messages = 0, delivered_bytes = 0;
  std::uint64_t throttled_times = 0, awaited_times = 0;
  base::duration throttled_time{};
  std::string waits_for;  ///< name
  std::uint64_t links_up = 0, links_refused = 0, dials_failed = 0;
  std::uint64_t reloads = 0, reloads_failed = 0;
  std::array<std::uint64_t, tls::checks_count> refused_by{};  ///< links that did not come up, by the check
  std::uint64_t links_dropped = 0;                            ///< that were up, by a check made again
  std::int64_t certificate_ends = 0, peer_certificates_end = 0, anchors_end = 0,
               quorum_ends = 0;  ///< see `expiry::findings`
  histogram commit_time, run_time, state_file_time, outage_time, sync_time;
  position_t history_file_start = 0;
  base::duration history_file_age{};
  std::vector<replica::keeper_status> keepers;
  std::uint64_t fences_at_once = 0;
  std::uint64_t spooled_bytes = 0, spool_file_bytes = 0;
  std::uint64_t segment = 0, cross_segment_bytes = 0, round_trip_max_ns = 0;
};

class numbers : engine_part {
 public:
  using engine_part::engine_part;

  // Any thread. These never wait for another thread: monitors call them, and some give up soon.

  [[nodiscard]] snapshot published() const { return published_.get(); }
  /// What is known of the members' certificates and links; never null.
  [[nodiscard]] link_knowledge_ptr links() const { return links_.get(); }
  /// The newest in the log; nothing before the first.
  [[nodiscard]] replica::view_ptr view() const { return view_.get(); }

  // The strand.

  /// What it counts goes in here. Others see it with the next `publish`.
  snapshot count;
  /// Takes up how the replica is now.
  void look();
  /// The same for its members and keepers, which takes longer.
  void look_at_members();
  /// Before the strand notes whether this node is primary.
  void note_quorum(bool is_primary);
  void publish() { published_.set(count); }
  void publish(const link_knowledge_ptr& links) {
    publish();
    if (links != links_.last_set()) links_.set(links);
    if (auto newest = strand_.replica->newest_view(); newest != view_.last_set()) view_.set(newest);
  }
  /// The group may want another weight of this node; who asked for it finds it at once.
  void publish_weight();

 private:
  [[nodiscard]] std::optional<std::uint8_t> own_weight() const;
  void tell_awaited();

  latest<snapshot> published_;
  latest<link_knowledge_ptr> links_{std::make_shared<const link_knowledge>()};
  latest<replica::view_ptr> view_;

  uuid awaited_;  // whose application all wait for, as the log knows
  base::time_point awaited_told_at_{}, looked_at_{};
  base::time_point lost_at_ = base::never;  // the quorum, if it was had before
};

}  // namespace hauberk::engine
