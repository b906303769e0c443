// The options of a node, as every command of the tool takes them: a file, then texts that count after it.
#pragma once

#include <string>
#include <vector>

#include "hauberk/config.hpp"
#include "tool/exit_codes.hpp"
#include "tool/server_file.hpp"

namespace hauberk::tool {

/// `last` counts after all the others. Errors: bad_file, bad_option.
[[nodiscard]] result<config> read_options(const std::string& config_file,
                                          const std::vector<std::string>& options,
                                          const std::string& last = {}, purpose use = purpose::look);

/// The option file that the arbitrator's service reads at this machine. Errors: bad_option if there is none.
[[nodiscard]] result<std::string> file_of_service();

/// For a command that systemd starts again and again, unless it ends as for a wrong option. So it ends like
/// that if it may have given a token a wrong PIN, or the token would soon lock itself.
[[nodiscard]] exit_code exit_code_of_service(const error& why, const config& options);

}  // namespace hauberk::tool
