// A client's DDL, which runs alone at every server (../ddl.md).
#include "wsrep/calls/clients.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <string>
#include <utility>

#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"

namespace hauberk::wsrep {

abi::status clients::begin_alone(std::uint64_t client, std::span<const abi::key> keys,
                                 std::span<const abi::buffer> data, std::uint32_t flags, abi::meta& about) {
  about.at = nowhere;
  open_statement statement{std::make_shared<transaction>(about.from.transaction)};
  transaction& change = *statement.change;
  if (!is_new(change)) return abi::connection_failed;
  change.client = client;
  change.flags = flags | abi::isolated;
  change.has_standby = has_table_locks(of_.host.names);
  if (const abi::status filled = fill(statement, keys, data); filled != abi::ok) return filled;
  {
    const schema_hold::announcement announced(of_.schema);
    const abi::status sent = order(statement.change, false);
    if (sent == abi::too_large && statement.origin)
      tell_client(of_.host.names, "This statement is larger than the provider's option repl.max_ws_size");
    if (sent != abi::ok) return sent;
    if (change.end != fate::passed && change.end != fate::lost) return abi::connection_failed;
    if (change.has_standby && !keeps_change(change)) {
      give_up(statement);
      return abi::connection_failed;
    }
    change.is_handed_over.put(false);
    if (!take_turn(statement)) return abi::connection_failed;
  }
  describe(change, about);
  of_.ddl.begin_for_client(change.at, change.content.data(), change.is_compared);
  if (statement.beside || statement.origin) of_.ddl.keep_outcome(statement.origin != nullptr);
  if (statement.origin) statement.origin->start_timer();
  const std::lock_guard hold(mutex_);
  alone_[client] = std::move(statement);
  of_.counted.open_changes = alone_.size();
  return abi::ok;
}

// What it finds out about its tables must not be overtaken by DDL that is open now.
abi::status clients::fill(open_statement& statement, std::span<const abi::key> keys,
                          std::span<const abi::buffer> data) {
  transaction& change = *statement.change;
  std::string bytes;
  for (const abi::buffer& part : data) bytes.append(static_cast<const char*>(part.bytes), part.size);
  const abi::buffer events{bytes.data(), bytes.size()};
  const sql_text text = last_statement(events);
  for (const abi::key& key : keys) change.content.keys.add({key.parts, key.count}, abi::exclusive);
  const ddl_kind kind = ddl_kind::of(text);
  const bool is_ddl = of_.host.card.votes_on_ddl && !kind.changes_rows && !kind.changes_nothing &&
                      !of_.folder.files_of_tables.is_idle(text);
  if (is_ddl && !may_send(of_.host.names, text, keys)) return abi::connection_failed;
  if (const abi::status waited = of_.out.await_open_tables(change); waited != abi::ok) return waited;
  if (is_ddl && !await_turn_to_send(of_)) return abi::connection_failed;
  change.is_compared = std::ranges::all_of(of_.ask(&views::shown).members, &server_card::compares_ddl);
  if (is_ddl && of_.ask(&ddl_votes::is_known_to_all))
    statement.origin = std::make_unique<ddl_origin>(of_, change, keys, events);
  else
    change.content.add(events.bytes, events.size);
  const bool may_be_skipped = change.ddl && !change.ddl->runs_if_orphaned();
  seal(change, may_be_skipped ? std::nullopt : choose_nonblocking(of_, ddl_option_, change));
  return abi::ok;
}

void clients::give_up(open_statement& statement) {
  transaction& change = *statement.change;
  if (statement.origin) statement.origin->cancel();
  change.is_handed_over.put(!statement.origin);
  if (statement.origin) cancel(change);
  tell_client(of_.host.names,
              std::string("Replication waits for a LOCK TABLES, and this statement for replication. ") +
                  (statement.origin ? "It has had no effect" : "The cluster runs it without this session") +
                  ". Run UNLOCK TABLES, and make dumps with --skip-add-locks");
}

bool clients::take_turn(open_statement& statement) {
  transaction& change = *statement.change;
  const bool is_in_turn = change.end == fate::passed &&
                          of_.applied.wait(change.at - 1) == gate::end::passed &&
                          (!change.needs_statement || await_statement(of_, change.at));
  const bool needs_verdict = statement.origin && !change.nonblocking;
  if (is_in_turn && (!needs_verdict || of_.decide(&ddl_votes::begin, change.at))) {
    statement.turn = std::make_unique<ddl_turn>(of_, change.at, needs_verdict);
    if (statement.origin && !statement.origin->may_run()) {
      cancel(change);
      return false;
    }
    if (begin_change(statement)) return true;
  } else if (is_in_turn) {
    of_.decide(&failures::stop_early, "this server stops before a client's change of the schema has begun");
  }
  statement.turn.reset();
  if (change.end == fate::passed) of_.lose(change.at);
  if (!await_closing()) os::end_with(EXIT_FAILURE);  // no answer to this call makes the server end
  return false;
}

bool clients::begin_change(open_statement& statement) {
  transaction& change = *statement.change;
  const bool may_be_skipped = change.ddl && !change.ddl->runs_if_orphaned();
  if (!change.nonblocking && !statement.origin)
    return of_.begin_decided_change(change.at, change.content.data(), change.source.has_value());
  if (!change.nonblocking)
    return of_.begin_change(change.at, change.content.data(), change.source.has_value(), may_be_skipped);
  change.nonblocking->may_meet_parts = change.is_ended_by_applier;
  statement.beside = std::make_unique<nonblocking_ddl>(of_, false);
  return statement.beside->begin(change.at, change.content.data(), *change.nonblocking);
}

// A view may have made the others skip it first, and they take a GTID then.
void clients::cancel(transaction& change) {
  const std::optional<ddl_status> end = await_verdict(of_, change.at);
  const bool is_cancelled = end && end->decided == ddl_status::decision::cancel;
  if (end && !is_cancelled)
    of_.fail_and_restart(
        "this server was out of the cluster while it refused a client's DDL. It ends, and catches up "
        "at its next start");
  change.released.put(false);
  is_cancelled ? of_.pass(change.at) : of_.lose(change.at);
}

abi::status clients::end_alone(std::uint64_t client, const abi::buffer* error) {
  open_statement statement;
  {
    const std::lock_guard hold(mutex_);
    auto found = alone_.extract(client);
    if (!found.empty()) statement = std::move(found.mapped());
    of_.counted.open_changes = alone_.size();
  }
  const auto& [change, beside, origin, turn] = statement;
  if (!change) return abi::ok;
  bool is_applied = of_.is_shared(change->at, error);
  std::optional<ddl_outcome> outcome = of_.ddl.end();
  const bool is_told_of_success = outcome && outcome->error == 0;
  if (beside) beside->end_escort();
  const bool is_void = origin && origin->decide(*outcome);
  if (origin && !beside) {
    of_.folder.sync_change_or_fail();  // while the others run it
    is_applied = follows_verdict(*change, *outcome, is_void);
  }
  if (beside) beside->end(outcome);
  if (!beside || !beside->has_passed()) end_turn(*change, is_applied);
  const bool is_confirmed = beside ? await_end(change->at) : is_applied;
  if (!is_confirmed && (beside || origin)) tell_of_doubt(is_told_of_success);
  return abi::ok;  // the statement is over. If this server is out of the group, it has said why
}

bool clients::follows_verdict(const transaction& change, const ddl_outcome& own, bool is_void) {
  const std::optional<ddl_status> end = await_verdict(of_, change.at);
  if (!end) return false;
  const bool is_skipped = end->decided == ddl_status::decision::skip;
  if (is_skipped ? is_void : own.agrees_with(end->verdict)) return true;
  leave_for_outcome(of_, change.at, own);
  return false;
}

// An error that the client has already stays, so the rest can only be a warning.
void clients::tell_of_doubt(bool is_told_of_success) {
  constexpr int warning = 1;
  constexpr unsigned unknown_error = 1105;
  const server_exports& names = of_.host.names;
  const bool is_outvoted = of_.life().is_inconsistent();
  if (!is_told_of_success)
    return names.ddl.add_warning(names.own_session(), warning, unknown_error,
                                 "This statement may have succeeded at the other servers of the cluster");
  tell_client(names, is_outvoted
                         ? "This statement has failed at most servers of the cluster, and does not "
                           "count. Their error logs say why. This server leaves the cluster"
                         : "This server has left the cluster, and does not know whether this statement "
                           "counts. Look at another server before you repeat it");
}

bool clients::await_end(position_t change) {
  constexpr auto between_looks = std::chrono::milliseconds(100);
  while (!of_.out.changes.await_closing(change, os::now() + between_looks))
    if (of_.life().is_ending()) return false;
  return of_.out.changes.is_closed(change);
}

void clients::end_turn(transaction& change, bool is_applied) {
  if (is_applied && change.source) of_.folder.doubt_for_a_while();  // its replica notes the position next
  if (is_applied && change.is_ended_by_applier) {
    of_.rest();
    of_.schema.end_change();  // a copy that waits for this may stand before that applier's task
    change.released.put(true);
    of_.applied.wait(change.at);
  } else if (of_.end_change(is_applied)) {
    of_.pass(change.at);
  } else {
    return of_.lose(change.at);
  }
  of_.pay_ballots();  // others may have told already that it failed there
}

}  // namespace hauberk::wsrep
