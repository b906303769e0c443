// What a stopped MariaDB server would make of its data directory. The verdict is that of the provider
// (src/wsrep/recovery.md).
#pragma once

#include <optional>

#include "hauberk/config.hpp"
#include "history/ring.hpp"
#include "wsrep/folder/verdict.hpp"

namespace hauberk::tool {

class server_folder {
 public:
  /// `tables`: their position, if it is known. `is_bootstrap`: with `safe_to_bootstrap: 1`.
  server_folder(const config& options, const std::optional<recovered_position>& tables, bool is_bootstrap);

  [[nodiscard]] const wsrep::data_verdict& verdict() const { return verdict_; }
  [[nodiscard]] bool is_restoring() const { return record_.is_restoring; }
  /// It may have crashed in the first DDL that its history file has after the tables.
  [[nodiscard]] bool ends_before_ddl() const;
  /// The last position to which that file takes these tables at a bootstrap. It has entries after them.
  [[nodiscard]] position_t end_of(const history::ring& all, position_t tables) const;

 private:
  wsrep::data_verdict verdict_;
  wsrep::node_record record_;
  position_t checkpoint_at_ = 0;  // 0: it has none
};

}  // namespace hauberk::tool
