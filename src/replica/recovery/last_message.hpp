// The views with which a node has left are no data, although its state has their position.
#pragma once

#include <algorithm>

#include "replica/replica.hpp"

namespace hauberk::replica {

/// Where that state has last changed, if a keeper's history file shows it. Otherwise the state's own
/// position.
[[nodiscard]] inline recovered_position last_message_in(const recovered_position& state, const identity& of) {
  const file_state& file = of.file;
  const bool has_state = file.can_claim() && !file.is_damaged() && state.position <= file.end.position &&
                         file.newest().continues(state);
  const position_t last = std::max(of.message_on_file.position, of.past.messages_upto);
  if (!has_state || of.message_on_file.position == 0 || last >= state.position) return state;
  return {file.newest().history_at(last), last};
}

}  // namespace hauberk::replica
