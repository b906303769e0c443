// The members of a view of the group, as servers.
#pragma once

#include <algorithm>
#include <numeric>
#include <set>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/server.hpp"

namespace hauberk::wsrep {

/// In the order in which a server is shown them.
[[nodiscard]] inline std::vector<server_card> sorted_cards(const view& from) {
  std::vector<server_card> made;
  for (const member& one : from.members) made.push_back(server_card::of(one));
  std::ranges::sort(made, [](const server_card& a, const server_card& b) { return a.is_before(b); });
  return made;
}

[[nodiscard]] inline unsigned weight_of(const view& of) {
  return std::accumulate(of.members.begin(), of.members.end(), 0U,
                         [](unsigned sum, const member& one) { return sum + one.weight; });
}

[[nodiscard]] inline std::set<uuid> servers_in(const std::vector<server_card>& cards) {
  std::set<uuid> made;
  for (const server_card& one : cards) made.insert(one.server);
  return made;
}

/// Null if that server is no member.
[[nodiscard]] inline const member* find_own(const view& in, const server_card& own) {
  const auto found = std::ranges::find_if(
      in.members, [&](const member& each) { return server_card::of(each).server == own.server; });
  return found == in.members.end() ? nullptr : &*found;
}

}  // namespace hauberk::wsrep
