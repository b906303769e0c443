// Messages that a member of a durable group has, and that the group goes on without. They are saved in a file
// of their own before the history file drops them (docs/durability.md).
#pragma once

#include <string>

#include "engine/settings.hpp"
#include "history/ring.hpp"
#include "replica/file_state.hpp"

namespace hauberk::engine {

/// Whether an application may have had what the file has behind `shared`. An ordinary re-forming drops only
/// entries that were never stored. `delivered`: see `history::ring::note_delivered`.
[[nodiscard]] bool may_be_acknowledged(const replica::file_state& file, position_t delivered,
                                       const replica::view& by, position_t shared);

/// Saves the entries behind `shared` if there is a message among them, and logs an error that begins with
/// `why`. Errors: bad_file; the whole history file has got that name instead, and must not be written any
/// more.
[[nodiscard]] result<void> save_lost(const history::ring& from, position_t shared, const std::string& why,
                                     const settings& node, const encryption_options& keys);

}  // namespace hauberk::engine
