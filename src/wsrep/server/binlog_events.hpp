// The data of a write set are events of the binary log. The provider passes them on, and deals only with
// the statements in them. In the files of the binary log it looks only for the last commit.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "wsrep/server/abi.hpp"
#include "wsrep/server/sql_words.hpp"

namespace hauberk::wsrep {

/// Rows alone have no event that is a statement.
[[nodiscard]] bool has_statement(const abi::buffer& events);

/// It lies within `events`. Its text is empty if there is none, or if it is compressed.
[[nodiscard]] sql_text last_statement(const abi::buffer& events);

struct mapped_table {
  std::string_view database, name;
};
/// The tables that an applier locks for these events. It may change no row of some, as for an idle trigger.
[[nodiscard]] std::vector<mapped_table> mapped_tables(const abi::buffer& events);

/// A copy in which the last statement has that text. `microseconds`: of its time, of which an event has only
/// the seconds.
[[nodiscard]] std::string with_statement(const abi::buffer& events, std::string_view text,
                                         std::optional<std::uint32_t> microseconds = std::nullopt);

/// For `with_statement`. The server takes a GTID for it, as for a statement that fails.
inline constexpr std::string_view empty_statement = "DO 0";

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
