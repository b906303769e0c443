// Measures the round trip to each peer from process to process, since the kernel's figure ends at the first
// TCP proxy. Each link report carries its sender's clock. A peer's next report returns that value plus the
// time for which the peer held it, so the two clocks need not agree.
#pragma once

#include <cstdint>
#include <deque>
#include <map>

#include "base/time.hpp"
#include "mesh/messages.hpp"

namespace hauberk::engine {

class round_trips {
 public:
  /// A round trip is the shortest of this many measurements.
  static constexpr std::size_t samples_max = 16;

  void handle_report(base::time_point now, const uuid& self, const uuid& sender,
                     const mesh::link_report& report);
  void forget(const uuid& process) { peers_.erase(process); }
  /// This needs no timer, because heartbeats wake the strand.
  [[nodiscard]] bool is_report_due(base::time_point now) const { return now >= due_; }
  /// Adds clock, echoes and round trips to this node's report, which is sent `now`.
  void fill(base::time_point now, mesh::link_report& report);

 private:
  struct peer {
    std::uint64_t clock_us = 0;  // in its last report
    base::time_point heard_at{};
    std::deque<std::uint32_t> samples_us;
  };

  std::map<uuid, peer> peers_;
  base::time_point due_{};
};

}  // namespace hauberk::engine
