// The description of the command line: the flags that most commands share, and what main.cpp leaves to this
// folder.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "tool/commands.hpp"

namespace hauberk::tool {

/// A flag with one value, which the help calls `type`.
inline CLI::Option* add_text(CLI::App& command, const char* flag, std::string& value, const char* type,
                             const char* meaning) {
  return command.add_option(flag, value, meaning)->type_name(type);
}

/// A flag with one value, which may be repeated.
inline CLI::Option* add_list(CLI::App& command, const char* flag, std::vector<std::string>& values,
                             const char* type, const char* meaning) {
  return command.add_option(flag, values, meaning)->type_name(type)->expected(1)->take_all();
}

/// `--options` and `--config`. Returns the first.
inline CLI::Option* add_node_options(CLI::App& command, option_sources& request) {
  CLI::Option* const options = add_list(command, "--options", request.options, "TEXT",
                                        "the node's options, as 'key=value; key=value'");
  add_text(command, "--config", request.config_file, "FILE",
           "read this option file first; a my.cnf is one, too");
  return options;
}

void describe(CLI::App& command, history_request& log);
void describe(CLI::App& command, position_request& position);
void describe(CLI::App& command, backup_request& backup);
void describe(CLI::App& command, certs_request& certs);

[[nodiscard]] std::string manual_page(const CLI::App& tool);
[[nodiscard]] std::string bash_completion(const CLI::App& tool);

}  // namespace hauberk::tool
