// Entries of the log as the message that announces them, for followers and for the history file.
#pragma once

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

/// Entries from `first` on, as many as one frame takes: all of one epoch.
[[nodiscard]] order make_order(const member_state& my, position_t first, position_t last);

}  // namespace hauberk::replica
