// Opens a node's history file for `hauberk log` and `hauberk position`.
#pragma once

#include <memory>
#include <string>

#include "engine/history_file/history_disk.hpp"

namespace hauberk::tool {

/// Errors: bad_file, refused.
[[nodiscard]] result<std::unique_ptr<engine::history_disk>> open_unlocked(const std::string& file,
                                                                          const std::string& key_file);

}  // namespace hauberk::tool
