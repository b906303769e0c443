// `hauberk log FILE`: what a node's history file has.
#pragma once

#include <string>

namespace hauberk::tool {

struct history_request {
  std::string file, key_file;
  bool json = false;
};

/// Reads all of it. Returns the exit code.
int run_history(const history_request& what);

}  // namespace hauberk::tool
