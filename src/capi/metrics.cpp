// The counters, into a struct of whatever size the caller was built with.
#include <algorithm>
#include <cstddef>
#include <cstring>
#include <iterator>
#include <string>

#include "capi/barrier.hpp"
#include "capi/ledger.hpp"
#include "hauberk/hauberk.h"

namespace hauberk::capi {
namespace {

hauberk_histogram told(const histogram& from) {
  hauberk_histogram to{};
  static_assert(sizeof to.counts == sizeof from.counts);
  std::copy(from.counts.begin(), from.counts.end(), std::begin(to.counts));
  to.sum_ns = from.sum_ns;
  return to;
}

hauberk_metrics told(const metrics& from) {
  hauberk_metrics to{};
  to.is_primary = from.primary;
  to.is_leader = from.leader;
  to.epoch = from.epoch;
  to.view_number = from.view_number;
  to.members = from.members;
  to.held = from.held;
  to.committed = from.committed;
  to.delivered = from.delivered;
  to.stable = from.stable;
  to.broadcast_messages = from.broadcast_messages;
  to.broadcast_bytes = from.broadcast_bytes;
  to.delivered_messages = from.delivered_messages;
  to.delivered_bytes = from.delivered_bytes;
  to.in_flight_bytes = from.in_flight_bytes;
  to.window_bytes = from.window_bytes;
  to.backlog_bytes = from.backlog_bytes;
  to.is_throttled = from.throttled;
  to.throttled_times = from.throttled_times;
  to.throttled_ns = from.throttled_ns;
  to.awaited_times = from.awaited_times;
  to.history_start = from.history_start;
  to.links_up = from.links_up;
  to.links_refused = from.links_refused;
  to.dials_failed = from.dials_failed;
  to.links_dropped = from.links_dropped;
  to.refused_foreign = from.refused.foreign;
  to.refused_parameters = from.refused.parameters;
  to.refused_no_certificate = from.refused.no_certificate;
  to.refused_chain = from.refused.chain;
  to.refused_date = from.refused.date;
  to.refused_revoked = from.refused.revoked;
  to.refused_identity = from.refused.identity;
  to.refused_version = from.refused.version;
  to.refused_group = from.refused.group;
  to.refused_policy = from.refused.policy;
  to.refused_not_allowed = from.refused.not_allowed;
  to.refused_host = from.refused.host;
  to.refused_frames = from.refused.frames;
  to.refused_crowded = from.refused.crowded;
  to.refused_timed_out = from.refused.timed_out;
  to.refused_by_peer = from.refused.by_peer;
  to.refused_other = from.refused.other;
  to.reloads = from.reloads;
  to.reloads_failed = from.reloads_failed;
  to.certificate_ends = from.certificate_ends;
  to.peer_certificates_end = from.peer_certificates_end;
  to.anchors_end = from.anchors_end;
  to.quorum_ends = from.quorum_ends;
  to.elections = from.elections;
  to.refused_messages = from.refused_messages;
  to.fetches = from.fetches;
  to.mesh_incomplete = from.mesh_incomplete;
  to.commit_time = told(from.commit_time);
  to.run_time = told(from.run_time);
  to.state_file_time = told(from.state_file_time);
  to.outage_time = told(from.outage_time);
  to.history_file_start = from.history_file_start;
  to.history_file_seconds = from.history_file_seconds;
  to.spooled_bytes = from.spooled_bytes;
  to.spool_file_bytes = from.spool_file_bytes;
  return to;
}

}  // namespace
}  // namespace hauberk::capi

int hauberk_get_metrics(hauberk_group* group, hauberk_metrics* metrics, hauberk_error* error) {
  using namespace hauberk::capi;
  return guarded(error, [&] {
    constexpr std::size_t least = sizeof(std::size_t), most = 65536;
    const std::size_t size = metrics == nullptr ? 0 : metrics->struct_size;
    if (size < least || size > most)
      throw misuse{metrics == nullptr ? "metrics is NULL: say where to write it"
                                      : "struct_size of hauberk_metrics is " + std::to_string(size) +
                                            ": set it to sizeof(hauberk_metrics)"};
    std::memset(reinterpret_cast<char*>(metrics) + least, 0, size - least);
    hauberk_metrics now = told((*ledger::here().find(group))->metrics());
    now.struct_size = size;
    std::memcpy(metrics, &now, std::min(size, sizeof now));
    return report(error, HAUBERK_OK, {});
  });
}
