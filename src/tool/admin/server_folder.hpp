// What a stopped MariaDB server would make of its data directory at a bootstrap. The rules are those of the
// provider (src/wsrep/recovery.md).
#pragma once

#include <filesystem>

#include "history/ring.hpp"

namespace hauberk::tool {

/// Its tables are no data of the cluster, whatever position they name.
[[nodiscard]] bool has_void_data(const std::filesystem::path& data);
[[nodiscard]] bool has_unfinished_restore(const std::filesystem::path& data);

/// How much of its history file it applies.
struct server_replay {
  bool ends_before_change = false;    ///< it may have crashed in the first change of the schema there
  bool may_have_next_change = false;  ///< the same, if no transaction precedes that change
  position_t checkpoint_at = 0;       ///< 0: it has none

  [[nodiscard]] static server_replay of(const std::filesystem::path& data, recovered_position tables);
  /// The last position to which that file takes these tables. It has entries after them.
  [[nodiscard]] position_t end_of(const history::ring& all, position_t tables) const;
};

}  // namespace hauberk::tool
