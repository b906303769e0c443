// The command line of `hauberk certs` and its subcommands.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "tool/certs/certs.hpp"

namespace hauberk::tool {

struct certs_command {
  certs_request where;
  renew_request renewal;
  revoke_request revocation;
  show_request shown;
  std::string step;
  CLI::App *renew = nullptr, *revoke = nullptr, *rotate = nullptr, *show = nullptr;
};

void describe(CLI::App& command, certs_command& certs);
/// Returns the exit code.
int run(const certs_command& certs);

}  // namespace hauberk::tool
