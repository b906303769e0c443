// What a server does about the cluster's decision and verdict on DDL (../ddl.md).
#pragma once

#include <atomic>
#include <optional>

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

[[nodiscard]] wire::DdlVote result_vote(const ddl_outcome& own, bool has_ended_streams);

/// For an applier, before the statement at `change`. Nothing: the server has failed or stops, and that
/// position is lost.
[[nodiscard]] std::optional<ddl_status> await_decision(node& of, position_t change, bool is_nonblocking);

/// While it lives, a server that stops waits for the verdict on the statement that `ddl_votes::begin` was
/// told of.
class ddl_turn {
 public:
  /// `has_begun`: otherwise it does nothing.
  ddl_turn(node& of, position_t change, bool has_begun) : of_(of), change_(has_begun ? change : 0) {}
  ddl_turn(const ddl_turn&) = delete;
  ddl_turn& operator=(const ddl_turn&) = delete;
  ~ddl_turn();

 private:
  node& of_;
  const position_t change_;
};

/// After this server has voted. Nothing: it has failed, since it will not hear the verdict.
[[nodiscard]] std::optional<ddl_status> await_verdict(node& of, position_t change);

/// The server fails, since its outcome is not the cluster's. `may_try_again`: its tables can be set back to
/// before the statement.
void leave_for_outcome(node& of, position_t change, const ddl_outcome& own, bool may_try_again = false);

// ---- non-blocking DDL ----

/// How the statement at `change` has failed in the cluster; mostly nothing. A server that catches up reads on
/// for that: the cause may not be here, and a success would make it differ. `has_parts`: a streamed
/// transaction is open.
[[nodiscard]] std::optional<ddl_outcome> failure_in_cluster(node& of, position_t change,
                                                            bool has_parts = false);

/// For the write set at `dependent`, which has to come behind the statement. False: `stop` is set, or the
/// server has failed, and that position is lost.
[[nodiscard]] bool await_statement(node& of, position_t dependent, const std::atomic<bool>* stop = nullptr);

/// True if the statement has failed here, and has succeeded in the cluster. The server then ends, with data
/// that can still go on.
[[nodiscard]] bool ends_to_try_again(node& of, const saved_statement& statement, const ddl_outcome& own);

/// The same as `leave_for_outcome`, unless it `ends_to_try_again`.
void leave_at_end(node& of, position_t change, const ddl_outcome& own);

}  // namespace hauberk::wsrep
