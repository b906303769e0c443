// After a crash only the tables know their position. Debian's unit reads it with `mariadbd --wsrep-recover`
// before each start, and passes it on. Red Hat's does not, and neither do most containers. Without it a
// cluster that has died could not tell which server has the newest data, and a server would believe a
// grastate.dat or a `wsrep_start_position` that was written for other tables.
#pragma once

#include <optional>
#include <string>

#include "hauberk/types.hpp"
#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

struct own_recovery {
  std::optional<recovered_position> position{};  ///< nothing also if the tables have none
  std::string failure{};                         ///< why they could not be read, and what to do
  bool has_none = false;                         ///< they were read, and have no position
  bool is_unchecked = false;  ///< they could not be read, and a file or an option stands in
};

/// Does what that unit does, and gives the server the result as its `wsrep_start_position`. Before anything
/// else reads that. A failure is only a warning, unless it `may_have_crashed` in a cluster and was `given` no
/// position. Throws if an option would make the recovery unsafe.
[[nodiscard]] own_recovery recover_position(abi::log_call log, bool may_have_crashed,
                                            const std::optional<recovered_position>& given);

}  // namespace hauberk::wsrep
