// Which member lets half of a group go on, where the program wants that (`group::force_half`).
#pragma once

#include <string>

#include "replica/member_state.hpp"

namespace hauberk::replica {

/// Why this member is not the one; empty if it is.
[[nodiscard]] std::string obstacle_to_half(const member_state& my);

}  // namespace hauberk::replica
