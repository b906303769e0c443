#include "wsrep/core/ddl_tally.hpp"

#include <algorithm>

#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {

void ddl_tally::take_view(const view& now) {
  servers_.clear();
  for (const member& one : now.members)
    if (!one.arbitrator && server_card::of(one).lets_commits_pass != passing::unknown)
      servers_.insert(one.name);
  std::erase_if(said_, [&](const auto& each) {
    return !servers_.contains(each.first) || std::ranges::count(now.joined, each.first) != 0;
  });
}

void ddl_tally::hear(std::string_view server, const wire::Progress& said) {
  if (servers_.contains(server)) said_[std::string(server)] = said;
}

// A server that has said nothing is paused, lags, or runs the statement as plain DDL. It is awaited only for
// a majority. As in a vote, successes win a tie.
std::optional<ddl_outcome> ddl_tally::verdict() const {
  std::size_t voters = servers_.size(), successes = 0, failures = 0;
  ddl_outcome success, failure{.has_failed = true};
  for (const auto& [server, said] : said_) {
    if (said.stage() == wire::Progress::RUNNING) return std::nullopt;
    if (said.stage() == wire::Progress::ABSENT) --voters;
    if (said.stage() != wire::Progress::DONE) continue;
    ++(said.has_failed() ? failures : successes);
    if (said.error() != 0) (said.has_failed() ? failure : success) = outcome_of(said);
  }
  if (successes != 0 && 2 * successes >= voters) return success;
  return 2 * failures > voters ? std::optional(failure) : std::nullopt;
}

}  // namespace hauberk::wsrep
