// How a node comes into its group: with the settings that options and host make together, and with a copy of
// the state where it needs one.
#pragma once

#include <chrono>
#include <optional>

#include "base/log.hpp"
#include "engine/engine.hpp"
#include "hauberk/group.hpp"

namespace hauberk {

[[nodiscard]] engine::settings settings_of(const config::values& from,
                                           std::optional<recovered_position> recovered, base::logger words,
                                           host hooks);

/// The node that needs a copy.
struct joiner {
  uuid id;  ///< with which it enters after the copy
  std::optional<recovered_position> has;
  bool is_refused = false;  ///< the group has said that it cannot go on from that
  bool was_keeper = false;  ///< as its last try to enter has found: a guest does not read the history file
  std::optional<recovered_position> last_message{};  ///< of `has`; likewise
};

/// A copy of the state from a member's application, by a guest of the group that has links and is no member.
/// Only where a durable group gives none does a keeper that `is_refused` stand in (DURABLE 13).
/// `timeout`: for somebody to answer at all. Once one has, `copied_in` has the view that it sent, or null.
result<recovered_position> take_state(const config::values& from, const base::logger& words,
                                      const host& hooks, const joiner& who, std::chrono::milliseconds timeout,
                                      std::optional<replica::view_ptr>& copied_in);

}  // namespace hauberk
