// `hauberk position`: how far the data of a stopped node go, its history file included.
#pragma once

#include <string>
#include <vector>

namespace hauberk::tool {

struct position_request {
  std::string config_file;
  std::vector<std::string> options;
  std::string recovered;  ///< HISTORY:POSITION, as the application says it
  bool json = false;
};

/// Returns the exit code.
int run_position(const position_request& what);

}  // namespace hauberk::tool
