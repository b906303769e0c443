// Counters, gauges and histograms of a node.
#pragma once

#include <array>
#include <bit>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

#include "hauberk/export.hpp"
#include "hauberk/types.hpp"

struct hauberk_metrics;

namespace hauberk {

/// A histogram of durations. The upper bounds of its buckets double: 16 µs, 32 µs, … 8.4 s. A last bucket
/// counts everything longer.
struct HAUBERK_API histogram {
  static constexpr std::size_t bounds_count = 20;  ///< number of buckets that have an upper bound
  /// The upper bound of bucket `i`, in seconds.
  [[nodiscard]] static constexpr double bound(std::size_t i) {
    return static_cast<double>(std::uint64_t{16} << i) / 1e6;
  }

  std::array<std::uint64_t, bounds_count + 1> counts{};  ///< number of durations in each bucket
  std::uint64_t sum_ns = 0;                              ///< all durations together

  /// Adds one duration.
  void add(std::chrono::nanoseconds took) noexcept {
    const auto ns = static_cast<std::uint64_t>(took.count() > 0 ? took.count() : 1);
    const auto bucket = static_cast<std::size_t>(std::bit_width((ns - 1) / 16000));
    ++counts[bucket < bounds_count ? bucket : bounds_count];
    sum_ns += ns;
  }
  [[nodiscard]] std::uint64_t count() const noexcept;  ///< number of durations in all buckets
  /// Estimates a quantile, in seconds: `share` 0.5 is the median, 0.99 the 99th percentile. It assumes that
  /// the durations in a bucket are spread evenly. 0 for an empty histogram; 8.4 s if the quantile is longer.
  [[nodiscard]] double quantile(double share) const noexcept;
};

/// Links that did not come up, by the check that failed.
struct refusals {
  std::uint64_t foreign = 0;         ///< one side used TLS and the other did not, or it was another protocol
  std::uint64_t parameters = 0;      ///< no TLS version, cipher or key-exchange group in common
  std::uint64_t no_certificate = 0;  ///< the peer showed no certificate
  std::uint64_t chain = 0;           ///< no chain to a trusted CA, or a certificate that is not for nodes
  std::uint64_t date = 0;            ///< the certificate has expired, or is not yet valid
  std::uint64_t revoked = 0;         ///< its CA has revoked the certificate
  std::uint64_t identity = 0;        ///< the certificate does not prove the peer's name (socket.ssl_identity)
  std::uint64_t version = 0;         ///< no protocol version in common
  std::uint64_t group = 0;           ///< another group.name
  std::uint64_t policy = 0;          ///< other shared settings than the group's
  std::uint64_t not_allowed = 0;     ///< not admitted, or not in gmcast.allowed
  std::uint64_t host = 0;            ///< `host::admit` refused the peer
  std::uint64_t frames = 0;          ///< the peer sent invalid or unexpected data
  std::uint64_t crowded = 0;         ///< refused at once: too many new connections
  std::uint64_t timed_out = 0;       ///< the handshake was not over within handshake.timeout
  std::uint64_t by_peer = 0;         ///< the other side refused this node
  std::uint64_t other = 0;           ///< in most cases a connection that broke
};

/// Counters and gauges since `join`. Bytes are payload bytes unless said otherwise. Newer metrics have no
/// member here: `group::metric` and `group::prometheus` have them all.
struct HAUBERK_API metrics {
  std::string group;  ///< `group.name`
  std::string node;   ///< `node.name`

  bool primary = false;           ///< this node has a quorum
  bool leader = false;            ///< this node orders the messages
  std::uint64_t epoch = 0;        ///< term of the leader
  std::uint64_t view_number = 0;  ///< number of the view in force
  std::uint64_t members = 0;      ///< number of members in that view

  position_t history_start = 0;  ///< the first position in memory; a history file goes further back
  position_t held = 0;           ///< everything up to here is in this node's memory
  position_t committed = 0;      ///< everything up to here is held by a quorum
  position_t delivered = 0;      ///< everything up to here was delivered, or waits for `receive`
  position_t stable = 0;         ///< everything up to here is held by all voting members

  std::uint64_t broadcast_messages = 0;  ///< messages accepted from this application
  std::uint64_t broadcast_bytes = 0;     ///< bytes of these
  std::uint64_t delivered_messages = 0;  ///< messages delivered to this application, from all members
  std::uint64_t delivered_bytes = 0;     ///< bytes of these
  std::uint64_t in_flight_bytes = 0;     ///< broadcasts of this node whose end is not yet known
  std::uint64_t window_bytes = 0;        ///< history in memory, for members that are behind or join
  std::uint64_t backlog_bytes = 0;       ///< committed, but not yet in the queue of `receive` (gcs.fc_limit)
  bool throttled = false;             ///< broadcasts wait for a slow application, or for room in the history
  std::string waits_for;              ///< the member with the slow application; empty = none
  std::uint64_t throttled_times = 0;  ///< how often `throttled` began
  std::uint64_t throttled_ns = 0;     ///< how long it lasted altogether
  std::uint64_t awaited_times = 0;    ///< how often `waits_for` became this node

  std::uint64_t links_up = 0;        ///< peers that this node has a link with
  std::uint64_t links_refused = 0;   ///< links that did not come up because a check failed
  std::uint64_t dials_failed = 0;    ///< connections that this node could not open
  refusals refused;                  ///< `links_refused` by reason
  std::uint64_t links_dropped = 0;   ///< links closed later, by a repeated check or for invalid data
  std::uint64_t reloads = 0;         ///< successful reloads of certificates while running
  std::uint64_t reloads_failed = 0;  ///< failed reloads: the old certificates stayed in force

  // Dates in seconds since 1970 (UTC). 0 = not known or never. The log and the event `expiry` warn ahead.
  std::int64_t certificate_ends = 0;       ///< end of this node's certificate
  std::int64_t peer_certificates_end = 0;  ///< the first end among the certificates of linked peers
  std::int64_t anchors_end = 0;            ///< the first end among the CAs that signed all these certificates
  std::int64_t quorum_ends = 0;            ///< from then on too few members have a valid certificate

  std::uint64_t elections = 0;         ///< elections in which this node stood
  std::uint64_t refused_messages = 0;  ///< protocol messages of members that did not fit the state
  std::uint64_t fetches = 0;           ///< requests for payloads that had not arrived
  std::uint64_t mesh_incomplete = 0;   ///< at the leader: joining nodes kept out by a missing link

  histogram commit_time;      ///< from when the engine takes a broadcast of this node until it is committed
  histogram run_time;         ///< runs of the engine's thread: nothing else of the group moves here meanwhile
  histogram state_file_time;  ///< writes of the state file: with views, never for a message
  histogram outage_time;      ///< times without a quorum that are over

  /// The first position in this node's history file. 0 = there is no file, or it is empty.
  position_t history_file_start = 0;
  /// How far back the history file goes, in seconds: a node that was away for less gets all that it missed.
  /// It does not count time before this node's start.
  std::uint64_t history_file_seconds = 0;
  /// The part of `backlog_bytes` that waits in the spool (`gcache.spool_size`).
  std::uint64_t spooled_bytes = 0;
  /// The disk space that the spool takes, for this application and for nodes that join.
  std::uint64_t spool_file_bytes = 0;

  /// All of it as text for a Prometheus server (text exposition format 0.0.4), with the labels `group` and
  /// `node`. Names begin with `hauberk_`. Values that are not known are left out.
  [[nodiscard]] std::string prometheus() const;
};

/// For the library only.
void fill_c_struct(const metrics& from, hauberk_metrics& to);

}  // namespace hauberk
