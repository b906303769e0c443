// The data of a write set are events of the binary log. The provider passes them on, and deals only with
// the statements in them. In the files of the binary log it looks only for the last commit.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

/// Rows alone have no event that is a statement.
[[nodiscard]] bool has_statement(const abi::buffer& events);

/// The text of the last statement, within `events`. Empty if there is none, or if it is compressed.
[[nodiscard]] std::string_view last_statement(const abi::buffer& events);

/// That of its session; empty if it had none.
[[nodiscard]] std::string_view last_default_database(const abi::buffer& events);

struct mapped_table {
  std::string_view database, name;
};
/// The tables that an applier locks for these events. It may change no row of some, as for an idle trigger.
[[nodiscard]] std::vector<mapped_table> mapped_tables(const abi::buffer& events);

/// A copy in which that statement does nothing. The server still takes a GTID for it, as for one that fails.
[[nodiscard]] std::string without_last_statement(const abi::buffer& events);

/// The paths of the files that `index` lists, the oldest first.
[[nodiscard]] std::vector<std::string> binary_logs(const std::string& index);

/// The server has not closed the newest of them, so it has crashed.
[[nodiscard]] bool is_binary_log_open(const std::string& index);

/// The XID of a commit is its position, or else the id of its query, as with `wsrep_on=OFF`. The provider
/// lets those ids begin here, above all positions.
inline constexpr std::int64_t first_query_id = std::int64_t{1} << 48U;

/// The position of the last commit of the cluster in the files that `index` lists. Nothing if they have none,
/// or are encrypted.
[[nodiscard]] std::optional<std::uint64_t> last_logged_commit(const std::string& index);

}  // namespace hauberk::wsrep
