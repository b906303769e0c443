// What appliers do for non-blocking DDL behind its own position (../ddl.md).
#pragma once

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

/// Runs the statement at `change` once all up to `after` is applied, unless it has run here, or has failed in
/// the cluster.
task late_statement_task(node& at, position_t change, position_t after);

/// At this server's own DONE: the tables get their true position back.
task restoring_task(node& at, const recovered_position& where);

/// At the END of the statement at `change`.
task closing_task(node& at, position_t change, const ddl_outcome& verdict, const recovered_position& where);

}  // namespace hauberk::wsrep
