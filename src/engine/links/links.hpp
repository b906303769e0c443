// The active link to each peer: frames gathered during one run of the strand, and the credit that goes with
// bulk. The link reports encoded bytes, the replica counts credit; a queue per link pairs the two, so that
// exactly what was given comes back.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "net/transport.hpp"

namespace hauberk::engine {

class links {
 public:
  /// `id` is the link to `process` from now on. `is_far`: it leads to another segment.
  void add(const uuid& process, net::connection_id id, bool is_far = false);
  void remove(const uuid& process);

  [[nodiscard]] std::optional<net::connection_id> connection_of(const uuid& process) const;
  [[nodiscard]] std::optional<uuid> process_of(net::connection_id id) const;
  [[nodiscard]] std::size_t size() const { return peers_.size(); }
  /// The encoded bytes that were queued on the current link to `process`.
  [[nodiscard]] std::uint64_t sent_bytes(const uuid& process) const;
  /// The same for all links to other segments, including those that have ended.
  [[nodiscard]] std::uint64_t cross_segment_bytes() const { return cross_segment_bytes_; }

  /// Queues a frame for `process`; without a link it is dropped, the replica learns of that by link down.
  void queue(const uuid& process, const std::shared_ptr<const wire::encoded>& frame, unsigned replaces,
             std::uint64_t credit_bytes);
  /// Credit to give back for `bulk_bytes` that link `id` has written.
  [[nodiscard]] std::uint64_t written(net::connection_id id, std::size_t bulk_bytes);
  /// Hands what was queued since the last call to the transport.
  void send_queued(net::transport& through);

 private:
  struct credit {
    std::uint64_t encoded = 0, given = 0;
  };
  struct peer {
    uuid process;
    net::connection_id id = 0;
    std::vector<net::outgoing> waiting{};
    std::deque<credit> credits{};
    std::uint64_t written = 0;  // bytes reported that do not complete the oldest bulk frame yet
    std::uint64_t sent_bytes = 0;
    bool is_far = false;
  };

  std::vector<peer> peers_;  // a few dozen at most: a scan beats a hash
  std::uint64_t cross_segment_bytes_ = 0;
};

}  // namespace hauberk::engine
