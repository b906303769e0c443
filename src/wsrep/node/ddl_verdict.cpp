#include "wsrep/node/ddl_verdict.hpp"

#include <chrono>
#include <mutex>
#include <string>

#include "base/format.hpp"
#include "wsrep/core/error_codes.hpp"

namespace hauberk::wsrep {
namespace {

void fail_without_verdict(node& of) {
  const std::string why =
      "this server stops before it has read how a change of the schema has ended in the cluster";
  // A server that has failed takes no dump, and would wait for a person.
  if (!of.has_failed() && of.ask(&stays::comes_back_by_copy))
    return of.fail_and_restart(why + ". It ends, and takes a copy at its next start");
  of.decide(&failures::stop_early, why);
}

/// Until `is_known` of that statement. Nothing: the server has failed.
std::optional<ddl_status> await_status(node& of, position_t change,
                                       bool (ddl_votes::*is_known)(position_t) const) {
  constexpr auto silent_wait = std::chrono::seconds(10);
  const auto is_over = [&](const ddl_votes& votes) { return (votes.*is_known)(change); };
  if (!of.await_ddl(is_over, os::now() + silent_wait) && !of.has_failed() && !of.ask(&votes::is_stopping))
    of.host.log(log_level::info,
                fmt::format("commits here wait until the DDL at position {} has ended at: {}. A backup or a "
                            "LOCK TABLES there delays that",
                            change, base::join(of.ask(&ddl_votes::awaited_for, change), ", ")));
  if (!of.await_ddl(is_over)) {
    fail_without_verdict(of);
    return std::nullopt;
  }
  ddl_status status = of.ask(&ddl_votes::status_of, change);
  if (!status.is_lost) return status;
  of.keep(&folder_state::set_apart, true);
  of.fail_and_restart(
      fmt::format("another server has passed the DDL at position {}, and a crash has taken from the log "
                  "how that has ended. This server ends, and takes a copy at its next start",
                  change));
  return std::nullopt;
}

bool has_local_rows(const node& of) { return !of.folder.local_tables().empty(); }

/// An SST would erase rows that only this server has. And an operator who has the server ignore no error of
/// DDL wants to look at it first.
bool repairs_itself(const node& of) {
  return ignored_errors::of(of.host.names).has_all_ddl() && !has_local_rows(of);
}

void advise_on_local_rows(const node& of) {
  if (has_local_rows(of))
    of.host.log(log_level::info,
                "an SST replaces the tables whose rows are not replicated. To save those rows first, start "
                "this server with --wsrep-on=OFF, and dump them");
}

/// The reader goes on meanwhile, however much is queued. The server fails if it stops first.
template <typename Predicate>
void read_on_until(node& of, Predicate knows) {
  of.decide(&votes::begin_wait);
  while (!knows() && !of.has_failed() && !of.ask(&votes::is_stopping))
    os::sleep(std::chrono::milliseconds(5));
  of.decide(&votes::end_wait);
  if (!knows()) fail_without_verdict(of);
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
  if (verdict && !open.outcome->agrees_with(*verdict)) leave_at_end(of, open.at, *open.outcome);
  return !of.has_failed();
}

/// The data are whole, and may be the newest.
void leave_to_try_again(node& of, position_t change, const ddl_outcome& own) {
  const bool restarts = repairs_itself(of);
  if (restarts) of.decide(&server_life::need_restart);
  of.decide(&failures::fail,
            fmt::format("the DDL at position {} has {} here, and succeeded in the cluster. This server {}. "
                        "Remove that cause, and start it again: it takes a copy of the state, or runs the "
                        "statement again if no other server has more",
                        change, own.text(), restarts ? "ends" : "has left the group"));
  advise_on_local_rows(of);
}

}  // namespace

wire::DdlVote result_vote(const ddl_outcome& own, bool has_ended_streams) {
  wire::DdlVote vote;
  vote.set_kind(wire::DdlVote::RESULT);
  vote.set_has_failed(own.has_failed);
  vote.set_error(own.error);
  vote.set_is_partial(own.is_partial);
  vote.set_has_ended_streams(has_ended_streams);
  return vote;
}

// The server may begin to leave between the two steps.
std::optional<ddl_status> await_decision(node& of, position_t change, bool is_nonblocking) {
  of.decide(&ddl_votes::disown, change);
  of.tell_ddl_votes();
  std::optional<ddl_status> status;
  while ((status = await_status(of, change, &ddl_votes::is_ready)))
    if (is_nonblocking || of.decide(&ddl_votes::begin, change)) return status;
  of.lose(change);
  return std::nullopt;
}

ddl_turn::~ddl_turn() {
  if (change_ == 0) return;
  of_.decide(&ddl_votes::end, change_);
  of_.tell_ddl_votes();
}

std::optional<ddl_status> await_verdict(node& of, position_t change) {
  return await_status(of, change, &ddl_votes::is_final);
}

void leave_for_outcome(node& of, position_t change, const ddl_outcome& own, bool may_try_again) {
  if (may_try_again) {
    of.set_back_before(change);
    return leave_to_try_again(of, change, own);
  }
  // A statement that the others have skipped as an orphan has failed nowhere, so there is no error to look
  // at.
  const bool was_skipped = of.ask(&ddl_votes::status_of, change).decided == ddl_status::decision::skip;
  if (was_skipped ? !has_local_rows(of) : repairs_itself(of)) of.decide(&server_life::need_restart);
  of.decide(&votes::fail_alone, change, own.has_failed ? own.error : 0);
  advise_on_local_rows(of);
}

// ---- non-blocking DDL ----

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
  const bool has_failed_alone = own.has_failed && verdict && !own.agrees_with(*verdict);
  if (!has_failed_alone || !statement.table) return false;
  of.keep(&folder_state::take_back_outcome);
  leave_to_try_again(of, statement.at, own);
  return true;
}

void leave_at_end(node& of, position_t change, const ddl_outcome& own) {
  const std::optional<saved_statement> statement = of.folder.statements.load(change);
  if (!statement || !ends_to_try_again(of, *statement, own)) leave_for_outcome(of, change, own);
}

}  // namespace hauberk::wsrep
