#include "api/metrics/metrics.hpp"

#include <algorithm>
#include <numeric>

namespace hauberk {
namespace {

refusals refusals_of(const engine::snapshot& from) {
  const auto by = [&](tls::check which) { return from.refused_by[static_cast<std::size_t>(which)]; };
  refusals made;
  made.foreign = by(tls::check::foreign);
  made.parameters = by(tls::check::parameters);
  made.no_certificate = by(tls::check::no_certificate);
  made.chain = by(tls::check::chain);
  made.date = by(tls::check::date);
  made.revoked = by(tls::check::revoked);
  made.identity = by(tls::check::identity);
  made.version = by(tls::check::version);
  made.group = by(tls::check::group);
  made.policy = by(tls::check::policy);
  made.not_allowed = by(tls::check::not_allowed);
  made.host = by(tls::check::host);
  made.frames = by(tls::check::frames);
  made.crowded = by(tls::check::crowded);
  made.timed_out = by(tls::check::time);
  made.by_peer = by(tls::check::by_peer);
  made.other = by(tls::check::other);
  return made;
}

}  // namespace

std::uint64_t histogram::count() const noexcept {
  return std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
}

double histogram::quantile(double share) const noexcept {
  const double wanted = std::clamp(share, 0.0, 1.0) * static_cast<double>(count());
  double before = 0;
  for (std::size_t i = 0; i < bounds_count; ++i) {
    const auto here = static_cast<double>(counts[i]);
    if (here > 0 && before + here >= wanted) {
      const double from = i == 0 ? 0 : bound(i - 1);
      return from + (bound(i) - from) * std::max(0.0, wanted - before) / here;
    }
    before += here;
  }
  return counts[bounds_count] > 0 ? bound(bounds_count - 1) : 0;
}

metrics metrics_of(const engine::snapshot& from) {
  metrics made;
  made.primary = from.group.primary;
  made.leader = from.group.as == replica::role::leader;
  made.epoch = from.group.epoch;
  made.view_number = from.group.view_number;
  made.members = from.members;
  made.history_start = from.group.log_start;
  made.held = from.group.held;
  made.committed = from.group.committed;
  made.delivered = from.group.delivered;
  made.stable = from.group.stable;
  made.broadcast_messages = from.broadcast_messages;
  made.broadcast_bytes = from.broadcast_bytes;
  made.delivered_messages = from.delivered_messages;
  made.delivered_bytes = from.delivered_bytes;
  made.in_flight_bytes = from.in_flight_bytes;
  made.window_bytes = from.group.window_bytes;
  made.backlog_bytes = from.group.backlog_bytes + from.spooled_bytes;
  made.throttled = from.group.is_throttled;
  made.waits_for = from.waits_for;
  made.throttled_times = from.throttled_times;
  made.throttled_ns = static_cast<std::uint64_t>(from.throttled_time / std::chrono::nanoseconds(1));
  made.awaited_times = from.awaited_times;
  made.links_up = from.links_up;
  made.links_refused = from.links_refused;
  made.dials_failed = from.dials_failed;
  made.refused = refusals_of(from);
  made.links_dropped = from.links_dropped;
  made.reloads = from.reloads;
  made.reloads_failed = from.reloads_failed;
  made.certificate_ends = from.certificate_ends;
  made.peer_certificates_end = from.peer_certificates_end;
  made.anchors_end = from.anchors_end;
  made.quorum_ends = from.quorum_ends;
  made.elections = from.group.elections;
  made.refused_messages = from.group.refused_messages;
  made.fetches = from.group.fetches;
  made.mesh_incomplete = from.group.mesh_incomplete;
  made.commit_time = from.commit_time;
  made.run_time = from.run_time;
  made.state_file_time = from.state_file_time;
  made.outage_time = from.outage_time;
  made.history_file_start = from.history_file_start;
  made.history_file_seconds = static_cast<std::uint64_t>(from.history_file_age / std::chrono::seconds(1));
  made.spooled_bytes = from.spooled_bytes;
  made.spool_file_bytes = from.spool_file_bytes;
  return made;
}

}  // namespace hauberk
