#include "wsrep/stream/applying.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <string>
#include <utility>

#include "base/assert.hpp"
#include "base/format.hpp"
#include "wsrep/core/error_codes.hpp"
#include "wsrep/node/ddl_verdict.hpp"
#include "wsrep/node/nonblocking_ddl.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"
#include "wsrep/server/portable_ddl.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

namespace {

/// A change of the schema has ended the parts in its table at all other servers. Here those have no locks
/// that are about to be rolled back, so they would stay, and take their locks again in a copy or after a
/// crash. A transaction that may yet commit keeps its parts until the stream ends it.
bool drop_void_parts(node& at, const recovered_position& where, void* applier, bool& is_last) {
  return std::ranges::all_of(at.voided.unapplied(), [&](std::uint64_t transaction) {
    if (at.voided.may_commit(transaction)) return at.note_void_part(transaction);
    at.voided.note_applied(transaction);
    return at.drop_parts({at.host.card.server, transaction}, where, applier, is_last);
  });
}

/// Behind the server's own work on a change.
bool finish_change(node& at, bool creates_table, const recovered_position& where, void* applier,
                   bool& is_last) {
  return creates_table ? at.write_position(where, applier, is_last)
                       : drop_void_parts(at, where, applier, is_last);
}

bool await_source_position(const node& at) {
  while (!at.source.is_loaded() && !at.has_failed() && !is_shutting_down(at.host))
    os::sleep(std::chrono::milliseconds(5));
  return at.source.is_loaded();
}

// The text of a statement then names other tables here than at its server. That is not refused, so that the
// setting can be changed one server at a time where all names are in lower case.
bool warn_of_other_name_case(node& at, const remote_set& set) {
  const unsigned* const own = at.host.names.name_case;
  if (own == nullptr || !set.name_case || *own == *set.name_case) return false;
  at.host.log(
      log_level::warning,
      fmt::format("lower_case_table_names is {} here, and {} at the server that has changed the schema "
                  "at position {}. If a name in that statement has a capital letter, their tables may "
                  "differ now. Give all servers one value, and let the one that had another take an SST",
                  *own, *set.name_case, set.at));
  return true;
}

// Its tables still have the fragments, so the next start can load them.
bool stops_at_lost_stream(node& at, const remote_set& set) {
  const bool is_later_part = is_part(set.flags) && (set.flags & abi::begins) == 0;
  if (!is_later_part || !at.host.lost.has(set.about.from.transaction, set.open_since)) return false;
  at.lose(set.at);
  at.fail(
      "this server could not load an open streamed transaction at its start, and would commit it without "
      "some rows. The errors before \"SR trx recovery\" say why. Remove that cause, and start it again. Or "
      "remove grastate.dat, and it takes an SST");
  return true;
}

bool stops_at_unnoted_change(node& at, const remote_set& set) {
  if (!at.folder.with(&folder_state::may_hide_ddl)) return false;
  at.lose(set.at);
  at.keep(&folder_state::mark_in_doubt);
  at.fail_and_restart(
      "the tables came without hauberk.record.gvwstate.dat, and DDL follows their position. They may "
      "have a part of that DDL already. This server ends, and takes an SST at its next start");
  return true;
}

/// A server that comes late does not try what has failed in the cluster: the cause may not be here. A member
/// has to abort the same streamed transactions, since some may be its own. One that catches up does so only
/// if it will fail, too. Otherwise their servers' rollbacks end them.
bool is_to_skip(const ddl_status& plan) {
  const bool has_failed_without_effect = plan.is_final && plan.verdict.has_failed && !plan.verdict.is_partial;
  const bool must_end_streams =
      plan.has_ended_streams && (!plan.is_past || follows_from_data(plan.verdict.error));
  return plan.decided == ddl_status::decision::skip || (has_failed_without_effect && !must_end_streams);
}

std::optional<account> account_in(const wire::Ddl& terms) {
  return terms.has_user() ? std::optional(account{terms.user(), terms.host()}) : std::nullopt;
}

// A backup may have its lock already, and wait for this applier.
void grant_to_creator(const node& at, const std::vector<std::string>& grants) {
  for (const std::string& grant : grants)
    if (!run_locally(at.host.names, "SET STATEMENT lock_wait_timeout=2 FOR " + grant))
      at.host.log(log_level::warning, "the creator of a routine lacks privileges here. Run this: " + grant);
}

/// Of a statement that this server has run, or skipped. False: it has failed, and differs or may differ.
bool follows_verdict(node& at, position_t change, const std::optional<ddl_outcome>& own) {
  const bool has_ended_streams = at.folder.may_have_parts() && at.ddl.may_have_ended_streams();
  if (own) at.vote_on_ddl(change, result_vote(*own, has_ended_streams));
  const std::optional<ddl_status> end = await_verdict(at, change);
  if (!end) return false;
  if (!own || own->agrees_with(end->verdict)) {
    if (own && !own->has_failed) grant_to_creator(at, end->grants);
    return true;
  }
  // Later a client's thread could write a position into the tables at any moment.
  leave_for_outcome(at, change, *own, end->is_past && own->has_failed && !own->is_partial);
  return false;
}

/// Nothing if the server fails first.
std::optional<bool> await_client(const node& at, os::mailbox<bool>& word) {
  std::optional<bool> said;
  while (!said && !at.has_failed()) said = word.take(os::now() + std::chrono::milliseconds(100));
  return said;
}

void fail_to_apply(node& at, position_t position) {
  if (at.has_failed()) return;  // it has said why
  at.decide(&failures::fail_for_good, "the transaction at position " + std::to_string(position) +
                                          " could not be applied here, though other servers did so: the data "
                                          "here differ. The error is above");
}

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

void fail_to_write(node& at, position_t position) {
  at.lose(position);
  at.fail("the server did not write its position to its tables");
}

/// At the position of a note, once all before it is applied. `write`: false if the tables have not taken it.
task writing_task(node& at, position_t position, std::function<bool(void* applier, bool& is_last)> write) {
  auto run = [&at, position, write = std::move(write)](void* applier, bool& is_last) {
    if (at.has_failed() || at.applied.passed() != position - 1) return at.lose(position);
    if (!write(applier, is_last)) return fail_to_write(at, position);
    at.pass(position);
    at.pay_ballots();
  };
  return {.at = position, .after = position - 1, .run = std::move(run)};
}

}  // namespace

// The source's position is written before its transaction, which the stream brings again after a crash in
// between. A change of the schema may be voided then, so it goes first.
void apply(node& at, void* applier, const remote_set& set, bool& is_last) {
  const bool is_ddl = (set.flags & abi::isolated) != 0, is_change = is_ddl || set.creates_table;
  const bool waits_its_turn = at.prepares.is_needed(at.is_durable) || set.source;
  if (waits_its_turn && at.applied.wait(set.at - 1) != gate::end::passed) return at.lose(set.at);
  if (set.source && !await_source_position(at)) {
    at.lose(set.at);
    return at.fail("this server stops before it has read its position as a replica");
  }
  if (set.needs_statement && !await_statement(at, set.at)) return;
  if (is_change && stops_at_unnoted_change(at, set)) return;
  if (stops_at_lost_stream(at, set)) return;
  const recovered_position where{from_abi(set.about.at.history), set.at};
  std::optional<ddl_status> plan;
  if (set.ddl && at.is_durable) at.folder.sync_tables_or_fail();  // while the origin runs it
  if (set.ddl && !(plan = await_decision(at, set.at, set.nonblocking.has_value()))) return;
  const ddl_turn turn(at, set.at, plan.has_value());
  if (plan && plan->decided == ddl_status::decision::cancel) return at.pass(set.at);
  const bool is_skipped =
      plan ? is_to_skip(*plan) : is_ddl && !set.nonblocking && at.has_failed_in_vain(set.at);
  abi::buffer data{set.data.bytes.data(), set.data.bytes.size()};
  std::string rewritten;
  const auto rewrite = [&](std::string events) {
    rewritten = std::move(events);
    data = {rewritten.data(), rewritten.size()};
  };
  if (is_skipped && !set.nonblocking) rewrite(with_statement(data, empty_statement));
  if (plan && !is_skipped && !plan->replacement.empty()) rewrite(with_statement(data, plan->replacement));
  std::optional<nonblocking_ddl> beside;
  const auto begin = [&] {
    const bool is_undecided = set.creates_table || (plan && !plan->is_final);
    if (!set.nonblocking && is_undecided) return at.begin_change(set.at, data, set.source.has_value());
    if (!set.nonblocking) return at.begin_decided_change(set.at, data, set.source.has_value());
    const auto at_origin = is_skipped ? std::optional(plan->verdict) : std::nullopt;
    return beside.emplace(at, true).begin(set.at, data, *set.nonblocking, at_origin);
  };
  if (at.has_failed() || (is_change && !begin())) return at.lose(set.at);
  if (beside && beside->is_postponed()) return;
  if (beside && beside->is_in_vain())
    rewrite(with_statement(data, empty_statement));
  else if (plan && !is_skipped)
    rewrite(with_settings(at.host.names, data, {set.ddl->settings().begin(), set.ddl->settings().end()}));
  if (set.source && !at.keep(&folder_state::pass_change_of_source)) return at.lose(set.at);
  const position_t ahead = set.at - std::min(set.at, at.applied.passed());
  at.counted.apply_window.add(ahead);
  if (ahead > 1) ++at.counted.began_early;
  const abi::handle handle{set.about.from.transaction, nullptr};
  if ((set.flags & abi::rolls_back) != 0 && from_abi(set.about.from.server) == at.host.card.server)
    at.voided.note_applied(set.about.from.transaction);
  const bool has_other_name_case = warn_of_other_name_case(at, set);
  const auto in_server = [&] {
    if (is_ddl) at.ddl.begin_for_applier(set.at, data, set.is_compared, has_other_name_case);
    if (beside || plan) at.ddl.keep_outcome(plan.has_value());
    std::optional<origins_rights> rights;
    if (plan) rights.emplace(at.host.names, last_statement(data), account_in(*set.ddl));
    const bool is_later_part = (set.flags & abi::begins) == 0;
    if (is_later_part) at.note_later_part(set.at, true);
    const int failure = at.host.apply(applier, handle, set.flags, data, set.about, is_last);
    if (is_later_part) at.note_later_part(set.at, false);
    rights.reset();
    const std::optional<ddl_outcome> outcome = is_ddl ? at.ddl.end() : std::nullopt;
    if (beside && failure != 0) fail_to_apply(at, set.at);
    if (beside) beside->end(failure == 0 ? outcome : std::nullopt);
    if (failure != 0 || beside || !plan) return failure == 0;
    return follows_verdict(at, set.at, is_skipped ? std::nullopt : outcome);
  };
  const auto finish = [&] {
    return (beside && beside->has_passed()) || finish_change(at, set.creates_table, where, applier, is_last);
  };
  const auto with_source = [&](const auto& work) {
    // A replica stops at a statement that has failed, and its position stays before it.
    const ddl_outcome verdict = plan ? at.ask(&ddl_votes::status_of, set.at).verdict : ddl_outcome();
    const bool has_failed = verdict.has_failed || (is_skipped && verdict.error != 0);
    return set.source && !has_failed ? at.source.record(*set.source, work) : work();
  };
  const bool is_applied = is_change ? in_server() && with_source(finish) : with_source(in_server);
  if (beside && beside->has_passed()) {
    is_last = is_last || beside->is_replaced();
    return;
  }
  if (is_change ? at.end_change(is_applied) : is_applied) {
    at.pass(set.at);
    if (at.applied.passed() < set.at) ++at.counted.ended_early;
    return at.pay_ballots();
  }
  at.lose(set.at);
  fail_to_apply(at, set.at);
}

task ending_task(node& at, std::shared_ptr<transaction> mine, const recovered_position& where) {
  const auto run = [&at, mine = std::move(mine), where](void* applier, bool& is_last) {
    const std::optional<bool> has_run = await_client(at, mine->released);
    if (!has_run) return at.lose(where.position);
    if (!*has_run) return;
    // After a crash the server drops the table until it has noted the statement's end.
    if (mine->creates_table) at.folder.doubt_for_a_while();
    if (at.schema.keeps_turn(where.position) &&
        finish_change(at, mine->creates_table, where, applier, is_last) && at.keep(&folder_state::end_change))
      return at.pass(where.position);
    at.lose(where.position);
    at.fail("the position of a client's change of the schema could not be written");
  };
  return {.at = where.position, .after = where.position - 1, .run = run};
}

task standby_task(node& at, std::shared_ptr<transaction> mine, task to_apply, std::optional<task> to_end) {
  to_apply.run = [&at, mine = std::move(mine), position = to_apply.at, apply = std::move(to_apply.run),
                  to_end = std::move(to_end)](void* applier, bool& is_last) {
    const std::optional<bool> is_handed_over = await_client(at, mine->is_handed_over);
    if (!is_handed_over) return at.lose(position);
    if (*is_handed_over) return apply(applier, is_last);
    if (to_end) to_end->run(applier, is_last);
  };
  return to_apply;
}

task checkpoint_task(node& at, wire::Checkpoint checkpoint, const recovered_position& where) {
  auto write = [&at, checkpoint = std::move(checkpoint), where](void* applier, bool& is_last) {
    const bool is_written = at.write_position(where, applier, is_last);
    if (is_written) at.folder.save_soon(checkpoint);
    return is_written;
  };
  return writing_task(at, where.position, std::move(write));
}

// ---- non-blocking DDL ----

task late_statement_task(node& at, position_t change, position_t after) {
  const auto run = [&at, change, after](void* applier, bool& is_last) {
    const std::optional<saved_statement> statement = at.folder.statements.load(change);
    const auto goes_on = [&] { return !at.has_failed() && at.applied.passed() >= after; };
    std::optional<ddl_outcome> known = own_outcome(at);
    if (goes_on() && !known && (known = failure_in_cluster(at, change)))
      at.keep(&folder_state::set_outcome, known);
    if (goes_on() && !known && !statement) {
      at.keep(&folder_state::mark_in_doubt);
      at.fail_and_restart(at.folder.statements.path() +
                          " is gone. This server ends, and takes a copy at its next start");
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
  return writing_task(at, where.position, [&at, where](void* applier, bool& is_last) {
    const open_change open = at.folder.with(&folder_state::open_one).value_or(open_change());
    const bool may_be_behind = open.outcome && open.reached > open.at;
    return !may_be_behind ||
           (at.write_position(where, applier, is_last) && at.keep(&folder_state::trust_position));
  });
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
    if (!at.keep(&folder_state::begin_closing, where.position) ||
        !at.write_position(where, applier, is_last) || !at.folder.close_change())
      return fail_to_write(at, where.position);
    at.report_statement({}, false);
    at.pass(where.position);
    at.out.changes.close(change);
    at.pay_ballots();
  };
  return {.at = where.position, .after = where.position - 1, .is_alone = true, .run = run};
}

}  // namespace hauberk::wsrep
