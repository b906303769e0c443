// What DDL needs to know of this server, of its session, and of its tables (../ddl.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "wsrep/server/ddl_kind.hpp"
#include "wsrep/server/exports.hpp"
#include "wsrep/server/local_session.hpp"

namespace hauberk::wsrep {

/// Why no commit may pass DDL at this server, as a clause for the log. Empty if they may.
[[nodiscard]] std::string obstacle_to_passing(const server_exports& names);

/// Earlier releases do not name in a write set all tables that its applier locks for foreign keys, and end
/// the process if it meets the lock of DDL.
[[nodiscard]] bool is_release_for_passing(std::string_view version);

/// The session of the calling thread is within LOCK TABLES.
[[nodiscard]] bool has_table_locks(const server_exports& names);
/// In its character set, the second byte of a letter can be a backslash or a quote.
[[nodiscard]] bool may_have_signs_in_letters(const server_exports& names);
/// It has a temporary table of that name.
[[nodiscard]] bool has_temporary_table(const server_exports& names, const table_name& table);
/// It has a `max_statement_time`.
[[nodiscard]] bool has_time_limit(const server_exports& names);

/// At this server alone, in another session than the calling thread's.
[[nodiscard]] bool run_locally(const server_exports& names, const std::string& statement,
                               const local_session::row_taker& take_row = {});

// These ask the server by SQL, and return nothing if that fails.

/// All values of all rows. NULL is an empty one.
[[nodiscard]] std::optional<std::vector<std::string>> values_of(const server_exports& names,
                                                                const std::string& query);
[[nodiscard]] std::optional<bool> has_rows(const server_exports& names, const table_name& table);
/// The parents and children of that table by foreign keys. All are written as InnoDB does: DB/NAME.
[[nodiscard]] std::optional<std::vector<std::string>> relatives_of(const server_exports& names,
                                                                   const std::string& table);
/// A streamed transaction is open.
[[nodiscard]] std::optional<bool> has_fragments(const server_exports& names);

}  // namespace hauberk::wsrep
