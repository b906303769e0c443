// The command line of `hauberk to-galera`.
#pragma once

#include <CLI/CLI.hpp>

#include "tool/setup/to_galera.hpp"

namespace hauberk::tool {

/// Returns the command.
CLI::App* add_to_galera(CLI::App& tool, to_galera_request& request);

}  // namespace hauberk::tool
