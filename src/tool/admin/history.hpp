// `hauberk log FILE`: what a node's history file has.
#pragma once

#include <memory>
#include <string>

#include "engine/history_file/history_disk.hpp"

namespace hauberk::tool {

struct history_request {
  std::string file, key_file;
  bool json = false;
  bool messages = false, commands = false, binlog = false;  ///< instead of the summary
};

/// To read it. Errors: bad_file, refused.
[[nodiscard]] result<std::unique_ptr<engine::history_disk>> open_unlocked(const std::string& file,
                                                                          const std::string& key_file);

/// Reads all of it. Returns the exit code.
int run_history(const history_request& what);

}  // namespace hauberk::tool
