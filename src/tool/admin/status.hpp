// `hauberk status`: how a running group is, as one of its members knows it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace hauberk::tool {

struct status_request {
  std::vector<std::string> options;
  std::string config_file;
  std::string peer;         ///< the member to ask; empty = the one of these options
  std::size_t members = 0;  ///< fewer than so many are not all well
  int watch_seconds = 0;    ///< ask again after so long, until somebody ends it; 0 = ask once
  bool json = false;
};

/// Returns the exit code.
int run_status(const status_request& what);

}  // namespace hauberk::tool
