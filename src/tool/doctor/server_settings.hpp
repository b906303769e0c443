// What `hauberk doctor` says about the settings of a MariaDB server that are not the provider's.
#pragma once

#include <vector>

#include "base/options.hpp"
#include "inspection/examine.hpp"

namespace hauberk::tool {

/// `lines` are those of its option files, with `server_lines::all`. Only what keeps the server from starting
/// is bad.
[[nodiscard]] std::vector<tls::finding> examine_server(const std::vector<base::options::assignment>& lines);

}  // namespace hauberk::tool
