#include "wsrep/node/ddl_verdict.hpp"

#include <chrono>
#include <mutex>
#include <string>

#include "base/format.hpp"
#include "wsrep/core/error_codes.hpp"
#include "wsrep/os/process.hpp"

namespace hauberk::wsrep {
namespace {

std::string words_for(const ddl_outcome& outcome) {
  return outcome.has_failed ? fmt::format("failed with error {}", outcome.error) : "succeeded";
}

/// The reader goes on meanwhile, however much is queued. The server fails if it stops first.
template <typename Predicate>
void read_on_until(node& of, Predicate knows) {
  of.decide(&votes::look_ahead);
  while (!knows() && !of.has_failed() && !of.ask(&votes::is_stopping))
    os::sleep(std::chrono::milliseconds(5));
  of.decide(&votes::end_look_ahead);
  if (knows()) return;
  const std::string why =
      "this server stops before it has read how a change of the schema has ended in the cluster";
  // A server that has failed takes no dump, and would wait for a person.
  if (!of.has_failed() && of.ask(&stays::comes_back_by_copy))
    return of.decide(&failures::fail_and_restart, why + ". It ends, and takes a copy at its next start");
  of.fail(why);
}

// As after plain DDL that has failed. If the others have succeeded, what follows may end otherwise here than
// there, and a client would be told so.
bool is_failure_shared(node& of) {
  const std::lock_guard one_at_a_time(of.awaiting_verdict);
  const open_change open = of.folder.with(&folder_state::open_one).value_or(open_change());
  const bool has_failed_here = open.outcome && open.outcome->has_failed && !open.is_over;
  if (!has_failed_here || of.has_failed()) return !of.has_failed();
  std::optional<ddl_outcome> verdict;
  read_on_until(of, [&] { return (verdict = of.out.changes.verdict_on(open.at)).has_value(); });
  if (verdict && !open.outcome->agrees_with(*verdict))
    leave_for_outcome(of, open.at, *open.outcome, *verdict);
  return !of.has_failed();
}

}  // namespace

std::optional<ddl_outcome> failure_in_cluster(node& of, position_t change, bool has_parts) {
  const open_changes& changes = of.out.changes;
  read_on_until(of, [&] { return changes.is_member() || changes.verdict_on(change); });
  const std::optional<ddl_outcome> verdict = changes.verdict_on(change);
  if (!verdict || !verdict->has_failed) return std::nullopt;
  // It may have ended streamed transactions before it failed. Here it does the same, and fails the same way.
  if (has_parts && follows_from_data(verdict->error)) return std::nullopt;
  of.host.log(log_level::info,
              fmt::format("skips the change at position {}, which has failed in the cluster with error {}",
                          change, verdict->error));
  return verdict;
}

bool await_statement(node& of, position_t dependent, const std::atomic<bool>* stop) {
  if (!of.commits.await_statement(stop)) return false;
  if (!of.out.changes.has_any() || is_failure_shared(of)) return true;
  of.lose(dependent);
  return false;
}

bool ends_to_try_again(node& of, const saved_statement& statement, const ddl_outcome& own) {
  const std::optional<ddl_outcome> verdict = of.out.changes.verdict_on(statement.at);
  const bool is_of_machine = own.has_failed && !follows_from_data(own.error);
  if (!is_of_machine || !verdict || own.agrees_with(*verdict) || !statement.table) return false;
  of.keep(&folder_state::take_back_outcome);
  of.decide(
      &failures::fail_and_restart,
      fmt::format("the DDL at position {} has failed with error {} here, and succeeded in the cluster. This "
                  "server ends. Remove that cause, and start it again: it takes a copy of the state, or runs "
                  "the statement again if no other server has more",
                  statement.at, own.error));
  return true;
}

// If the rows have differed before, an operator may want to see them before a copy replaces them.
void leave_for_outcome(node& of, position_t change, const ddl_outcome& own, const ddl_outcome& verdict) {
  const std::optional<saved_statement> statement = of.folder.statements.load(change);
  if (statement && ends_to_try_again(of, *statement, own)) return;
  const std::string what = fmt::format("the DDL at position {} has {} here, and {} in the cluster", change,
                                       words_for(own), words_for(verdict));
  if (follows_from_data(own.has_failed ? own.error : verdict.error))
    return of.decide(&failures::fail_for_good, "Inconsistency detected: " + what);
  of.keep(&folder_state::distrust);
  of.decide(&failures::fail_and_restart,
            what + ". This server ends, and takes a copy of the state at its next start");
}

}  // namespace hauberk::wsrep
