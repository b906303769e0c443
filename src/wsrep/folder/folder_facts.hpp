// Reads what a data folder says, for the provider and for `hauberk position` and `doctor`. It changes
// nothing.
#pragma once

#include <optional>
#include <string>

#include "wsrep/folder/verdict.hpp"

namespace hauberk::wsrep {

/// `state_file`: its path. The facts about the binary log, Galera's cache and the bootstrap are left unset.
[[nodiscard]] folder_facts read_folder_facts(const std::string& folder, const std::string& state_file,
                                             const std::optional<recovered_position>& tables);

}  // namespace hauberk::wsrep
