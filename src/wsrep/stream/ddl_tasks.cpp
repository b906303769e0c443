#include "wsrep/stream/ddl_tasks.hpp"

#include <string>

#include "base/assert.hpp"
#include "base/format.hpp"
#include "wsrep/node/ddl_verdict.hpp"
#include "wsrep/node/nonblocking_ddl.hpp"

namespace hauberk::wsrep {
namespace {

std::optional<ddl_outcome> own_outcome(node& at) {
  return at.folder.with(&folder_state::open_one).value_or(open_change()).outcome;
}

void run_late(node& at, const saved_statement& statement, void* applier, bool& is_last) {
  nonblocking_ddl run(at, true);
  const std::optional<position_t> position = run.begin_late(statement);
  if (!position) return run.end(std::nullopt);
  at.host.log(log_level::info,
              fmt::format("runs the DDL of position {} behind position {}", statement.at, *position));
  const std::string with_session =
      with_settings(at.host.names, {statement.events.data(), statement.events.size()}, statement.settings);
  const abi::buffer events{with_session.data(), with_session.size()};
  const abi::meta about{to_abi({at.folder.with(&folder_state::history), *position}),
                        {to_abi(at.host.card.server), 0, 0},
                        static_cast<abi::seqno>(*position - 1)};
  at.ddl.begin_for_applier(*position, events, true, false);
  at.ddl.keep_outcome(true);
  const bool is_applied = at.host.apply(applier, {0, nullptr}, abi::begins | abi::ends | abi::isolated,
                                        events, about, is_last) == 0;
  const std::optional<ddl_outcome> outcome = at.ddl.end();
  if (!is_applied) at.fail("the server could not run that DDL. The error is above");
  run.end(is_applied ? outcome : std::nullopt);
  is_last = is_last || run.is_replaced();
}

}  // namespace

task late_statement_task(node& at, position_t change, position_t after) {
  const auto run = [&at, change, after](void* applier, bool& is_last) {
    const std::optional<saved_statement> statement = at.folder.statements.load(change);
    const auto goes_on = [&] { return !at.has_failed() && at.applied.passed() >= after; };
    std::optional<ddl_outcome> known = own_outcome(at);
    if (goes_on() && !known && (known = failure_in_cluster(at, change)))
      at.keep([&](folder_state& data) { return data.set_outcome(known); });
    if (goes_on() && !known && !statement) {
      at.keep(&folder_state::mark_in_doubt);
      at.decide(
          &failures::fail_and_restart,
          at.folder.statements.path() + " is gone. This server ends, and takes a copy at its next start");
    }
    if (goes_on() && statement)
      at.report_statement({statement->events.data(), statement->events.size()}, known.has_value());
    if (goes_on() && statement && !known) return run_late(at, *statement, applier, is_last);
    at.commits.enter(commit_hold::stage::none);
    if (!goes_on()) return;
    at.out.changes.note_own(change, known);
    at.tell_progress();
  };
  return {.after = after, .is_alone = true, .run = run};
}

task restoring_task(node& at, const recovered_position& where) {
  const auto run = [&at, where](void* applier, bool& is_last) {
    const bool is_in_turn = !at.has_failed() && at.applied.passed() == where.position - 1;
    const open_change open = at.folder.with(&folder_state::open_one).value_or(open_change());
    const bool may_be_behind = open.outcome && open.reached > open.at;
    if (is_in_turn && (!may_be_behind || (at.write_position(where, applier, is_last) &&
                                          at.keep(&folder_state::trust_position)))) {
      at.pass(where.position);
      return at.pay_ballots();
    }
    at.lose(where.position);
    if (is_in_turn) at.fail("the server did not write its position to its tables");
  };
  return {.at = where.position, .after = where.position - 1, .run = run};
}

// Transactions behind it may touch the closed tables, and do not wait by themselves.
task closing_task(node& at, position_t change, const ddl_outcome& verdict, const recovered_position& where) {
  const auto run = [&at, change, verdict, where](void* applier, bool& is_last) {
    const bool is_in_turn = at.applied.passed() == where.position - 1 && at.commits.await_statement();
    if (!is_in_turn || at.has_failed()) return at.lose(where.position);
    const std::optional<ddl_outcome> own = own_outcome(at);
    HAUBERK_ASSERT(own.has_value(), "the END of DDL is applied before its statement");
    if (!own->agrees_with(verdict)) {
      at.lose(where.position);
      return leave_at_end(at, change, *own);
    }
    if (!at.keep([&](folder_state& data) { return data.begin_closing(where.position); }) ||
        !at.write_position(where, applier, is_last) || !at.folder.close_change()) {
      at.lose(where.position);
      return at.fail("the server did not write its position to its tables");
    }
    at.report_statement({}, false);
    at.pass(where.position);
    at.out.changes.close(change);
    at.pay_ballots();
  };
  return {.at = where.position, .after = where.position - 1, .is_alone = true, .run = run};
}

}  // namespace hauberk::wsrep
