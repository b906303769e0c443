#include "tool/admin/reports.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/format.hpp"

namespace hauberk::tool {

std::vector<member_trouble> troubles_of(const mesh::member_report& member, std::int64_t now) {
  using kind = member_trouble::kind;
  std::vector<member_trouble> troubles;
  if (member.not_after != 0 && member.not_after <= now)
    troubles.push_back({kind::certificate_ended, "its certificate has expired"});
  if (!member.state) return troubles;
  const mesh::member_state& state = *member.state;
  if (state.is_silent) troubles.push_back({kind::silent, "does not answer"});
  if (state.is_arbitrator && state.weight == 0 && state.weight_wanted > 0)
    troubles.push_back(
        {kind::arbitrator_without_vote, "has no vote until it has caught up (is its network too slow?)"});
  else if (state.is_catching_up)
    troubles.push_back({kind::catching_up, "is catching up"});
  if (state.is_behind)
    troubles.push_back({kind::application_behind, state.backlog_bytes == 0
                                                      ? "its application is behind"
                                                      : fmt::format("its application is {} MiB behind",
                                                                    ((state.backlog_bytes - 1) >> 20U) + 1)});
  if (state.is_silent) return troubles;  // the rest is what it said before
  if (state.is_lagging)
    troubles.push_back({kind::lagging, state.lag_ms < 1000
                                           ? "has lagged until a moment ago"
                                           : fmt::format("lags by {} s", state.lag_ms / 1000)});
  if (state.stall_ms != 0)
    troubles.push_back(
        {kind::stalled, fmt::format("its commits have waited for {} s", state.stall_ms / 1000)});
  return troubles;
}

std::string protection_of(const mesh::told_link& link) {
  if (link.version.empty()) return "plaintext";
  return link.version + ", " + link.cipher + (link.group.empty() ? "" : ", " + link.group);
}

bool has_segments(std::span<const mesh::member_report> members) {
  std::set<unsigned> segments;
  for (const mesh::member_report& member : members)
    if (const auto segment = member.links.segment) segments.insert(*segment);
  return segments.size() > 1;
}

std::vector<segment_line> segment_lines(std::span<const mesh::member_report> members) {
  std::map<std::pair<unsigned, unsigned>, segment_line> by_ends;
  for (const mesh::member_report& member : members) {
    for (const mesh::told_link& link : member.links.mine) {
      const auto peer = std::ranges::find(members, link.process, &mesh::member_report::process);
      const auto here = member.links.segment,
                 there = peer == members.end() ? std::nullopt : peer->links.segment;
      if (!here || !there || here == there) continue;
      const unsigned from = std::min(*here, *there), to = std::max(*here, *there);
      segment_line& line = by_ends.try_emplace({from, to}, segment_line{from, to}).first->second;
      line.round_trip_us = shorter_round_trip(line.round_trip_us, link.round_trip_us);
      (here < there ? line.sent_bytes : line.returned_bytes) += link.sent_bytes;
    }
  }
  std::vector<segment_line> lines;
  lines.reserve(by_ends.size());
  for (const auto& [ends, line] : by_ends) lines.push_back(line);
  return lines;
}

std::uint32_t shorter_round_trip(std::uint32_t first_us, std::uint32_t second_us) {
  return first_us == 0 || second_us == 0 ? std::max(first_us, second_us) : std::min(first_us, second_us);
}

std::string round_trip_text(std::uint32_t microseconds) {
  if (microseconds == 0) return "not known";
  return fmt::format("{:.{}f} ms", microseconds / 1e3, microseconds < 1000 ? 2 : 1);
}

std::string traffic_text(std::uint32_t round_trip_us, std::uint64_t sent_bytes,
                         std::uint64_t returned_bytes) {
  return fmt::format("round trip {}, {} there, {} back", round_trip_text(round_trip_us),
                     base::size_text(sent_bytes), base::size_text(returned_bytes));
}

std::string segment_lines_text(std::span<const mesh::member_report> members) {
  return base::join(segment_lines(members), "", [](const segment_line& line) {
    return fmt::format("segment {} - segment {}: {}\n", line.from, line.to,
                       traffic_text(line.round_trip_us, line.sent_bytes, line.returned_bytes));
  });
}

}  // namespace hauberk::tool
