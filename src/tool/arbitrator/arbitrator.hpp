// `hauberk arbitrator`: a member with a vote and no data, as a service.
#pragma once

#include <string>
#include <vector>

namespace hauberk::tool {

struct arbitrator_request {
  std::vector<std::string> options;  ///< option texts; later ones win
  std::string config_file;           ///< read before them; empty = without options, the service's file
  std::string log_level = "info";
  bool log_json = false;
};

/// Returns the exit code.
int run_arbitrator(const arbitrator_request& what);

}  // namespace hauberk::tool
