// A view of the group and its members, as servers know them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/server/abi.hpp"
#include "wsrep/server/binlog_gtid.hpp"

namespace hauberk::wsrep {

/// When commits may pass DDL at a server: see `wire::Card::Passing`.
enum class passing : std::uint8_t { unknown, never, with_binlog, always };

/// One server of the cluster as the others see it.
struct server_card {
  uuid server;
  std::string name;
  std::string incoming;
  std::uint32_t protocol = 0;
  std::uint64_t started = 0;  ///< ms since 1970
  std::optional<gtid_origin> founds_with{};
  bool compares_ddl = false;  ///< it calls no DDL a success that has failed there, or was skipped
  passing lets_commits_pass = passing::unknown;
  bool encrypts_tables = false;
  bool votes_on_ddl = false;  ///< see `ddl_votes`

  /// Servers number their rows by their place in a view, and tools write to the first: the one that runs
  /// longest.
  [[nodiscard]] bool is_before(const server_card& other) const noexcept {
    return std::tie(started, server) < std::tie(other.started, other.server);
  }
  [[nodiscard]] std::string text() const;
  /// Of a member whose card says nothing (an arbitrator), as much as there is.
  static server_card of(const member& one);
  /// For a view that needs a member of which nothing else is known.
  static server_card unknown(const uuid& server = {}) { return {server, "unknown", ""}; }
};

/// A view for the server.
struct view_image {
  recovered_position at{};
  std::uint64_t number = 0;
  abi::view_status status = abi::primary;
  std::vector<server_card> members{};
  std::uint32_t protocol = 0;  ///< the version of the server's own protocol; 0 = unchanged
};

/// The newest version of the server's protocol that all these members know; 0 if none has named one.
[[nodiscard]] std::uint32_t common_protocol(const std::vector<server_card>& members);

/// In the order in which each server is shown them.
[[nodiscard]] std::vector<server_card> sorted_cards(const view& from);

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
