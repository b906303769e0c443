// A keeper's file may take messages before they are committed: its *tail* (durable/README.md, "Writing
// ahead").
#pragma once

#include <algorithm>
#include <cstdint>

#include "replica/view.hpp"

namespace hauberk::replica {

/// The first version of the protocol whose leaders pad.
inline constexpr std::uint32_t write_ahead_protocol = 6;

/// A tail has so many messages at most, and a padding has one no-op more. Part of the protocol.
inline constexpr position_t tail_entries_max = 128;

/// A file that is written in this view may get a tail, or entries that a founder replaces by one.
[[nodiscard]] inline bool knows_tails(const view& in) {
  return in.protocol >= write_ahead_protocol && in.keepers.is_on();
}

/// AHEAD 1. A keeper that is no member may come back with an older release.
[[nodiscard]] inline bool lets_write_ahead(const view& in) {
  const auto is_member = [&](const keeper& one) { return in.find_name(one.name) != nullptr; };
  return knows_tails(in) && !in.keepers.is_changing && std::ranges::all_of(in.keepers.now, is_member);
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
