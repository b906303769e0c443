// The host that a server has to announce with Galera, whose donors dial their joiners. Our provider needs
// none.
#pragma once

#include <string>

#include "api/options/values.hpp"

namespace hauberk::tool {

/// The configured one, unless that is a loopback address here, as Debian makes the machine's own name. Else
/// the address from which this machine reaches its peers. It sends nothing to them. Errors: bad_option.
[[nodiscard]] result<std::string> reachable_host(const config::values& node);

}  // namespace hauberk::tool
