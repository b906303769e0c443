// The command lines of the commands that work on a node's files.
#pragma once

#include <CLI/CLI.hpp>

#include "tool/admin/backup.hpp"
#include "tool/admin/history.hpp"
#include "tool/admin/position.hpp"

namespace hauberk::tool {

void describe(CLI::App& command, history_request& log);
void describe(CLI::App& command, position_request& position);
void describe(CLI::App& command, backup_request& backup);

}  // namespace hauberk::tool
