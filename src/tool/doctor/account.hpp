// Whether the account that runs a service can read the files that root has just read.
#pragma once

#include <string>
#include <vector>

#include "inspection/examine.hpp"

namespace hauberk::tool {

/// The user who owns `path`; empty if that is not known.
[[nodiscard]] std::string owner_of(const std::string& path);

/// One finding for each file that exists and that `account` cannot open, or else one good finding. Only root
/// can find that out, so other users get none. Neither does an account that does not exist.
[[nodiscard]] std::vector<tls::finding> examine_access(const std::string& account,
                                                       const std::vector<std::string>& files);

}  // namespace hauberk::tool
