#include "engine/status/round_trips.hpp"

#include <algorithm>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

/// A large group reports less often, since its reports are longer and go to more peers.
constexpr base::duration report_period_min = 1s, report_period_per_peer = 200ms;

std::uint64_t microseconds_of(base::duration time) { return static_cast<std::uint64_t>(time / 1us); }

}  // namespace

void round_trips::handle_report(base::time_point now, const uuid& self, const uuid& sender,
                                const mesh::link_report& report) {
  peer& from = peers_[sender];
  if (from.clock_us == 0) due_ = now;  // a new link is measured at once
  from.clock_us = report.clock_us;
  from.heard_at = now;
  const auto link = std::ranges::find(report.mine, self, &mesh::told_link::process);
  const std::uint64_t now_us = microseconds_of(now.time_since_epoch());
  if (link == report.mine.end() || link->echo_us == 0 || link->echo_us >= now_us) return;
  if (from.samples_us.empty()) due_ = now;
  if (from.samples_us.size() == samples_max) from.samples_us.pop_front();
  from.samples_us.push_back(
      static_cast<std::uint32_t>(std::min<std::uint64_t>(now_us - link->echo_us, UINT32_MAX)));
}

void round_trips::fill(base::time_point now, mesh::link_report& report) {
  due_ = now + std::max(report_period_min, report_period_per_peer * std::ssize(report.mine));
  report.clock_us = microseconds_of(now.time_since_epoch());
  for (mesh::told_link& link : report.mine) {
    const auto found = peers_.find(link.process);
    if (found == peers_.end()) continue;
    const peer& to = found->second;
    link.echo_us = to.clock_us + microseconds_of(now - to.heard_at);
    if (!to.samples_us.empty()) link.round_trip_us = std::ranges::min(to.samples_us);
  }
}

}  // namespace hauberk::engine
