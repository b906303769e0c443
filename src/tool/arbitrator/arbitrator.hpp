// `hauberk arbitrator`: a member with a vote and no database, as a service.
#pragma once

#include <string>
#include <vector>

#include "hauberk/result.hpp"

namespace hauberk::tool {

struct arbitrator_request {
  std::vector<std::string> options;  ///< option texts; later ones win
  std::string config_file;           ///< read before them; empty = without options, the service's file
  std::string log_level = "info";
  bool log_json = false;
};

/// The user of the package's service.
inline constexpr const char* arbitrator_account = "hauberk";

/// The option file that the service reads at this machine. Errors: bad_option if there is none.
[[nodiscard]] result<std::string> file_of_service();

/// Returns the exit code.
int run_arbitrator(const arbitrator_request& what);

}  // namespace hauberk::tool
