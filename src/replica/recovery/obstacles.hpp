// Why a member may not make itself the group, in words for people. Each is empty where it may.
#pragma once

#include <string>
#include <string_view>

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

inline constexpr std::string_view keeps_nothing =
    "this is an arbitrator, which has no data: do it at a member with data";

/// `group::force_primary`.
[[nodiscard]] std::string obstacle_to_force(const member_state& my);
/// `group::force_half`, in addition.
[[nodiscard]] std::string obstacle_to_half(const member_state& my);

}  // namespace hauberk::replica
