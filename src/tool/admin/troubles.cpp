#include "tool/admin/troubles.hpp"

namespace hauberk::tool {
namespace {

std::string mebibytes(std::uint64_t bytes) {
  const bool has_rest = (bytes & ((1U << 20U) - 1)) != 0;
  return std::to_string((bytes >> 20U) + (has_rest ? 1 : 0)) + " MiB";
}

}  // namespace

std::vector<member_trouble> troubles_of(const mesh::member_report& member, std::int64_t now) {
  using kind = member_trouble::kind;
  std::vector<member_trouble> troubles;
  if (member.not_after != 0 && member.not_after <= now)
    troubles.push_back({kind::certificate_ended, "its certificate has expired"});
  if (!member.state) return troubles;
  if (member.state->is_silent) troubles.push_back({kind::silent, "does not answer"});
  if (member.state->is_arbitrator && member.state->weight == 0 && member.state->weight_wanted > 0)
    troubles.push_back(
        {kind::arbitrator_without_vote, "has no vote until it has caught up (is its network too slow?)"});
  else if (member.state->is_catching_up)
    troubles.push_back({kind::catching_up, "is catching up"});
  if (member.state->is_behind)
    troubles.push_back({kind::application_behind,
                        member.state->backlog_bytes == 0
                            ? "its application is behind"
                            : "its application is " + mebibytes(member.state->backlog_bytes) + " behind"});
  if (member.state->is_silent) return troubles;  // the rest is what it said before
  if (member.state->is_lagging)
    troubles.push_back(
        {kind::lagging, member.state->lag_ms < 1000
                            ? "has lagged until a moment ago"
                            : "lags by " + std::to_string(member.state->lag_ms / 1000) + " s"});
  if (member.state->stall_ms != 0)
    troubles.push_back({kind::stalled, "its commits have waited for " +
                                           std::to_string(member.state->stall_ms / 1000) + " s"});
  return troubles;
}

std::string protection_of(const mesh::told_link& link) {
  if (link.version.empty()) return "plaintext";
  return link.version + ", " + link.cipher + (link.group.empty() ? "" : ", " + link.group);
}

}  // namespace hauberk::tool
