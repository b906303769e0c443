// Whether the weights and the timeouts of a running group fit its segments and its round trips.
#include <algorithm>
#include <map>

#include "base/format.hpp"
#include "base/options.hpp"
#include "link/greeting.hpp"
#include "tool/admin/reports.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

// The wanted weights count, because a member that catches up is no fault of the layout.
void examine_weights(std::span<const mesh::member_report> members, std::vector<tls::finding>& findings) {
  std::map<unsigned, unsigned> weights;
  unsigned total = 0, unplaced = 0;
  for (const mesh::member_report& member : members) {
    const unsigned weight = member.state ? member.state->weight_wanted : 0U;
    total += weight;
    (member.links.segment ? weights[*member.links.segment] : unplaced) += weight;
  }
  std::vector<std::string> vital;
  bool is_certain = true;
  for (const auto& [segment, weight] : weights) {
    if (2 * weight >= total)
      vital.push_back(fmt::format("segment {} ({} of {} votes)", segment, weight, total));
    is_certain = is_certain && 2 * (weight + unplaced) < total;
  }
  if (!vital.empty())
    findings.push_back(
        {tls::grade::warning, "segments", "a quorum after the loss of any one segment",
         "none without " + base::join(vital, " or "),
         std::string(weights.size() == 2 ? "add a member or an arbitrator at a third place, and " : "") +
             "set pc.weight so that each segment has less than half of the votes",
         "the group has no quorum if it loses " + base::join(vital, " or ")});
  else if (is_certain)
    findings.push_back(
        tls::good("segments",
                  fmt::format("the quorum survives the loss of any one of the {} segments", weights.size())));
}

/// A heartbeat and its acknowledgement each wait up to one period. The limit is `member_state::stale_after`.
bool timeouts_fit(const engine::group_timing& timing, base::duration round_trip) {
  const base::duration with_margin = round_trip * 5 / 4;
  return with_margin + 2 * timing.keepalive_period <=
         std::min(4 * timing.keepalive_period, timing.suspect_timeout * 3 / 5);
}

std::string timeout_advice(const engine::group_timing& timing, base::duration round_trip) {
  using base::options::text_of;
  const base::duration period = std::chrono::ceil<std::chrono::duration<std::int64_t, std::deci>>(round_trip);
  const base::duration suspect = std::max(timing.suspect_timeout, 10 * period);
  std::string advice = fmt::format(
      "working links may count as broken. Run `hauberk rotate evs.keepalive_period={} "
      "evs.suspect_timeout={}`",
      text_of(period), text_of(suspect));
  if (suspect > timing.suspect_timeout)
    advice += fmt::format(", and set evs.inactive_timeout to {} or more at each node", text_of(5 * suspect));
  return advice;
}

void examine_timeouts(std::span<const mesh::member_report> members, const engine::group_timing& timing,
                      std::vector<tls::finding>& findings) {
  std::uint32_t longest_us = 0;
  std::string longest;
  for (const mesh::member_report& member : members) {
    for (const mesh::told_link& told : member.links.mine) {
      const auto peer = std::ranges::find(members, told.process, &mesh::member_report::process);
      if (peer == members.end() || told.round_trip_us <= longest_us) continue;
      longest_us = told.round_trip_us;
      longest = fmt::format("the longest round trip ({} between {} and {})", round_trip_text(longest_us),
                            link::printable(member.name), link::printable(peer->name));
    }
  }
  if (longest_us == 0) return;
  const std::chrono::microseconds round_trip(longest_us);
  const std::string timeouts = fmt::format("evs.keepalive_period={} and evs.suspect_timeout={}",
                                           base::options::text_of(timing.keepalive_period),
                                           base::options::text_of(timing.suspect_timeout));
  if (!timeouts_fit(timing, round_trip))
    findings.push_back({tls::grade::warning, "timeouts", "timeouts that fit " + longest, timeouts,
                        timeout_advice(timing, round_trip), timeouts + " are too short for " + longest});
  else if (has_segments(members))
    findings.push_back(tls::good("timeouts", "they fit " + longest));
}

}  // namespace

std::vector<tls::finding> examine_distances(std::span<const mesh::member_report> members,
                                            const engine::group_timing& timing) {
  std::vector<tls::finding> findings;
  if (has_segments(members)) examine_weights(members, findings);
  examine_timeouts(members, timing, findings);
  return findings;
}

}  // namespace hauberk::tool
