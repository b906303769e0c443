// The settings of Galera's arbitrator, `/etc/default/garb`: lines of NAME=value.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/options.hpp"

namespace hauberk::tool {

/// The text of this file, if it sets GALERA_NODES, GALERA_GROUP or GALERA_OPTIONS.
[[nodiscard]] std::optional<std::string> garb_text_of(const std::string& path);

/// The options of an arbitrator with these settings. No shell runs, so of its language there are only
/// comments, `export`, and quotes around a whole value, which may have several lines. Errors: bad_option.
[[nodiscard]] result<std::vector<base::options::assignment>> read_garb(std::string_view text,
                                                                       const std::string& path);

}  // namespace hauberk::tool
