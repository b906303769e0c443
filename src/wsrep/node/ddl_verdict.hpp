// What a server does about the cluster's outcome of non-blocking DDL (../ddl.md).
#pragma once

#include <atomic>
#include <optional>

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

/// How the statement at `change` has failed in the cluster; mostly nothing. A server that catches up reads on
/// for that: the cause may not be here, and a success would make it differ. `has_parts`: a streamed
/// transaction is open.
[[nodiscard]] std::optional<ddl_outcome> failure_in_cluster(node& of, position_t change,
                                                            bool has_parts = false);

/// For the write set at `dependent`, which has to come behind the statement. False: `stop` is set, or the
/// server has failed, and that position is lost.
[[nodiscard]] bool await_statement(node& of, position_t dependent, const std::atomic<bool>* stop = nullptr);

/// True if the statement has failed here for a cause that can be removed, and has succeeded in the cluster.
/// The server then ends, with data that can still go on.
[[nodiscard]] bool ends_to_try_again(node& of, const saved_statement& statement, const ddl_outcome& own);

/// The server fails, since its outcome is not the cluster's.
void leave_for_outcome(node& of, position_t change, const ddl_outcome& own, const ddl_outcome& verdict);

}  // namespace hauberk::wsrep
