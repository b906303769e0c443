// A keeper's file may take messages before they are committed: its *tail* (durable/README.md, "Writing
// ahead").
#pragma once

#include <algorithm>

#include "replica/view.hpp"

namespace hauberk::replica {

/// A tail has so many messages at most, and a padding has one no-op more. Part of the protocol.
inline constexpr position_t tail_entries_max = 128;

/// AHEAD 1.
[[nodiscard]] inline bool lets_write_ahead(const view& in) {
  const auto is_member = [&](const keeper& one) { return in.find_name(one.name) != nullptr; };
  return in.keepers.is_on() && !in.keepers.is_changing && std::ranges::all_of(in.keepers.now, is_member);
}

/// AHEAD 8. Those who have synced a stored entry are a quorum of the members, too.
[[nodiscard]] inline bool are_keepers_the_voters(const view& in) {
  const auto votes_alike = [&](const keeper& one) {
    const member* m = in.find_name(one.name);
    return m != nullptr && m->weight == one.weight;
  };
  const auto is_keeper = [&](const member& m) { return m.weight == 0 || in.keepers.names(m.name); };
  return std::ranges::all_of(in.keepers.now, votes_alike) && std::ranges::all_of(in.members, is_keeper);
}

}  // namespace hauberk::replica
