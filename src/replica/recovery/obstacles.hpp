// Why a node cannot go on as it is, in words for people.
#pragma once

#include <string>
#include <string_view>

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

inline constexpr std::string_view keeps_nothing =
    "this is an arbitrator, which has no data: force a member with data instead";

/// Why it may not make itself the group by `group::force_primary`; empty where it may.
[[nodiscard]] std::string obstacle_to_force(const member_state& my);
/// `group::force_half`, in addition.
[[nodiscard]] std::string obstacle_to_half(const member_state& my);
/// `last_resort`, and what is left to a service that has lost its state, which refuses force (START 7).
[[nodiscard]] std::string last_resort_at(const member_state& my);
/// The sentences that end the line of a node that was the last to stop, and waits for former members.
[[nodiscard]] std::string way_without_others(const member_state& my);

/// What to do when a gap fits no window: who lacks what, who could give its state, and how to avoid it.
[[nodiscard]] std::string transfer_words(const std::string& who, position_t upto, const std::string& donor,
                                         position_t window_start);
/// Of the line about a refused join. A joiner that lacks the state gets a copy next, so that is no warning.
[[nodiscard]] inline base::level level_of(errc refusal) {
  return refusal == errc::state_transfer_needed ? base::level::info : base::level::warning;
}

}  // namespace hauberk::replica
