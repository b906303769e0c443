// `hauberk backup`: has a running service write a backup, or checks one.
#pragma once

#include <string>
#include <vector>

namespace hauberk::tool {

struct backup_request {
  std::string file, config_file, key_file;
  std::vector<std::string> options;
  bool only_checks = false, json = false;
};

/// Returns the exit code.
int run_backup(const backup_request& what);

}  // namespace hauberk::tool
