// What an applier does in the server for the reader of the stream: it applies transactions, and has positions
// written.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "wsrep/certify/write_set.hpp"
#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

/// A transaction of another server, applied here.
struct remote_set {
  position_t at = 0;
  std::uint32_t flags = 0;
  bool creates_table = false;
  bool is_compared = false;
  std::optional<unsigned> name_case;  ///< of a change of the schema: `lower_case_table_names` at its server
  std::optional<binlog_gtid> source;
  abi::meta about{};
  lasting_bytes data;
  position_t open_since = 0;
  bool needs_statement = false;  ///< see `open_changes::is_needed_by`
  std::optional<nonblocking_terms> nonblocking{};
  std::optional<wire::Ddl> ddl{};  ///< its origin runs it first
};

void apply(node& at, void* applier, const remote_set& set, bool& is_last);

/// Ends a change of the schema by a client here, where that needs an applier: the server writes no position
/// for a table that a transaction has created, and may have void parts to drop.
task ending_task(node& at, std::shared_ptr<transaction> mine, const recovered_position& where);

/// For a change of a client here that may have to give it up. It runs `to_apply` then, and else `to_end`.
task standby_task(node& at, std::shared_ptr<transaction> mine, task to_apply, std::optional<task> to_end);

/// The barrier for a checkpoint, at the position of a note behind it.
task checkpoint_task(node& at, wire::Checkpoint checkpoint, const recovered_position& where);

// ---- for non-blocking DDL, behind its own position (../ddl.md) ----

/// Runs the statement at `change` once all up to `after` is applied, unless it has run here, or has failed in
/// the cluster.
task late_statement_task(node& at, position_t change, position_t after);

/// At this server's own DONE: the tables get their true position back.
task restoring_task(node& at, const recovered_position& where);

/// At the END of the statement at `change`.
task closing_task(node& at, position_t change, const ddl_outcome& verdict, const recovered_position& where);

}  // namespace hauberk::wsrep
