// A node reads its own history file for its application, before it is in any group.
#pragma once

#include <functional>

#include "engine/history_file/history_file.hpp"

namespace hauberk::engine {

/// Gives each entry of `record` from `first` on to one of the two functions.
void each_event(const replica::past& record, position_t first,
                const std::function<void(replica::message_event&)>& take_message,
                const std::function<void(replica::filler_event&)>& take_filler);

/// The records with the positions from `first` up to `last`, which the file has. It waits for the file's
/// thread. Errors: bad_file, refused (the file is damaged).
result<void> read_own(history_file& file, position_t first, position_t last,
                      const std::function<void(const replica::past&)>& take);

/// Lets the application read the file, if that has the position `recovered`. True: the application can go on
/// through the rest of the file.
[[nodiscard]] bool offer_replay(history_file& file, const recovered_position& recovered,
                                const replay_hook& replay);

/// Views name only the last histories of their line. If that of `state` is about to drop out, or the file
/// shows that it has, this is the same position under a name that they know. Otherwise it is `state`.
[[nodiscard]] recovered_position by_newer_name(history_file& file, const replica::view_ptr& decided,
                                               const recovered_position& state);

}  // namespace hauberk::engine
