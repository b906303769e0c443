// The manual page and the completion for bash. Both are made from the description of the command line.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace hauberk::tool {

[[nodiscard]] std::string manual_page(const CLI::App& tool);
[[nodiscard]] std::string bash_completion(const CLI::App& tool);

}  // namespace hauberk::tool
