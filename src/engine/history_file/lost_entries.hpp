// Messages that a member has, and that its group goes on without. They are saved in a file
// of their own before the history file drops them (docs/durability.md).
#pragma once

#include <string>

#include "engine/settings.hpp"
#include "history/ring.hpp"

namespace hauberk::engine {

/// Saves the entries after `shared` and up to `last` if there is a message among them, and logs an error that
/// begins with `why`. Errors: bad_file; the whole history file has got that name instead, and must not be
/// written any more.
[[nodiscard]] result<void> save_lost(const history::ring& from, position_t shared, position_t last,
                                     const std::string& why, const settings& node,
                                     const encryption_options& keys);

}  // namespace hauberk::engine
