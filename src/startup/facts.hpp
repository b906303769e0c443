// What a node knows when it starts: what its operator wants, and what its files and its application have.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/time.hpp"
#include "hauberk/types.hpp"
#include "replica/messages.hpp"

namespace hauberk::startup {

/// Each goes further than the one before.
enum class intent : std::uint8_t {
  join,       ///< or wait for the members of `pc.bootstrap_expect`
  bootstrap,  ///< `pc.bootstrap=yes`
  chosen,     ///< the same, and the operator has made sure that no other node has more: `host::may_found`
  force,      ///< `pc.bootstrap=force`
};

/// What the state file says.
struct past {
  replica::record known;
  bool has_left_last = false;   ///< of the members with data
  recovered_position left_at;   ///< nil unless it left in order
  position_t last_message = 0;  ///< before that; 0 in older files

  /// Whether that state has all messages that there were when this node left, and nothing that came later.
  /// Else the history went on without the state file, which may be an old copy.
  [[nodiscard]] bool is_all_in(const recovered_position& state) const;
};

/// The other members of the last views of the node with this record and name.
[[nodiscard]] std::set<std::string> former_peers(const replica::record& known, const std::string& name);

struct facts {
  intent wants = intent::join;
  std::string name;
  uuid process;
  std::vector<std::string> peers;     ///< their addresses
  std::vector<std::string> expected;  ///< `pc.bootstrap_expect`
  base::duration suspect_timeout{}, time_wait{};
  bool has_fixed_port = false;  ///< so others may know where to find it
  bool is_durable = false;      ///< by its options
  bool checks_state = false;    ///< see `host::state`
  bool is_guest = false;        ///< it only stands in for a keeper that needs a copy

  bool is_restored = false;  ///< `pc.restored=yes`

  past before;

  // The history file.
  replica::file_state file;
  bool has_unread_file = false;    ///< it could not be opened, and may have more than the application
  bool has_only_views = false;     ///< it has its history from the beginning, and that had no message yet
  bool has_filed_message = false;  ///< of the group that the state file names
  /// Its end, if the application can go through it before a new history begins.
  std::optional<recovered_position> on_file;

  // The application: see `hauberk::host`.
  /// A nil history: the state is the one from before the first message. Nothing: it has not said.
  std::optional<recovered_position> recovered;
  bool keeps_position = false;  ///< it has said a position, or asked for one, in this run or an earlier one
  bool takes_copies = false, needs_copy = false, has_unplaced_state = false;
  std::optional<position_t> last_foreign_message;  ///< `host::last_message`

  [[nodiscard]] recovered_position position() const { return recovered.value_or(recovered_position{}); }
  [[nodiscard]] bool has_position() const { return !position().history.is_nil(); }
  [[nodiscard]] bool is_keeper() const { return file.is_of_keeper(); }
  /// It has been in a group, and no other member with data ever was.
  [[nodiscard]] bool was_always_alone() const;
};

}  // namespace hauberk::startup
