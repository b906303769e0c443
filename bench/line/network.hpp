// The delay line: one thread carries IP packets between the sites of a layout, at each line's delay and rate.
// TCP runs from end to end, so its windows and its congestion control act as on a real line.
#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <span>
#include <thread>
#include <vector>

#include "line/layout.hpp"
#include "line/site.hpp"

namespace hauberk::bench {

/// A figure for each source site and each target site.
using site_matrix = std::vector<std::vector<double>>;

class network {
 public:
  explicit network(const layout& plan);

  [[nodiscard]] const layout& plan() const { return plan_; }
  [[nodiscard]] const site& at(unsigned number) const { return sites_.at(number); }
  /// The TCP payload that has arrived so far, including TLS records and retransmissions.
  [[nodiscard]] site_matrix bytes() const;

 private:
  struct packet {
    std::uint64_t due = 0;
    std::size_t tcp_payload = 0;
    std::vector<std::uint8_t> bytes;
  };
  /// One direction of the line between two sites.
  struct lane {
    std::deque<packet> packets;
    std::uint64_t busy_until = 0;
    std::atomic<std::uint64_t> tcp_payload{0};
  };

  void run(const std::stop_token& stop);
  void enqueue(unsigned source, std::span<const std::uint8_t> bytes);
  /// Returns the time at which to call it again.
  std::uint64_t deliver_due();

  const layout plan_;
  std::vector<site> sites_;
  std::vector<lane> lanes_;  ///< at source × sites + target
  std::jthread carrier_;
};

}  // namespace hauberk::bench
