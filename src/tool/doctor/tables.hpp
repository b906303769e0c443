// The tables of a running server that do not replicate, or that replicate slowly.
#pragma once

#include <string>
#include <vector>

#include "hauberk/result.hpp"
#include "inspection/examine.hpp"

namespace hauberk::tool {

/// Asks with the client `mariadb`, as this user, at that Unix socket; at its default if that is empty.
/// Errors: refused, with the reason why the server could not be asked.
[[nodiscard]] result<std::vector<tls::finding>> examine_tables(const std::string& socket);

}  // namespace hauberk::tool
