// `hauberk options`: what can be set, out of the table that the options are read by.
#pragma once

#include <string>
#include <vector>

namespace hauberk::tool {

struct options_request {
  std::vector<std::string> keys;  ///< only these, with what is allowed; none = all
  bool json = false;
};

/// All lines. Throws nothing, and leaves out keys that are not known.
[[nodiscard]] std::string list_options(const options_request& what);

/// Returns the exit code.
int run_options(const options_request& what);

}  // namespace hauberk::tool
