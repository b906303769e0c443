// Option files, and the server's that they may be: what a file says, with all that it includes.
#pragma once

#include <string>
#include <vector>

#include "base/options.hpp"

namespace hauberk::options {

/// Reads `path`, a pipe as well, and what its lines `!include FILE` and `!includedir FOLDER` name: the files
/// *.cnf of a folder in the order of their names, and paths from the folder of the file that names them. What
/// cannot be included is noted, as the server does. Errors: bad_file, bad_option.
[[nodiscard]] result<std::vector<base::options::assignment>> read_option_file(
    const std::string& path,
    base::options::server_lines wanted = base::options::server_lines::for_replication);

}  // namespace hauberk::options
