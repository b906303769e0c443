#include "wsrep/folder/verdict.hpp"

#include "base/assert.hpp"

namespace hauberk::wsrep {
namespace {

using kind = data_verdict::kind;
using cause = data_verdict::cause;

bool has_no_position(const folder_facts& facts) { return facts.tables && facts.tables->history.is_nil(); }

/// Galera or a person has written grastate.dat.
bool has_foreign_grastate(const folder_facts& facts) { return facts.state && !facts.state->is_own; }

/// An operator bootstraps with `safe_to_bootstrap: 1`, and so vouches for a grastate.dat that is not ours.
bool is_vouched_for(const folder_facts& facts) {
  return facts.is_bootstrap && facts.state && facts.state->is_safe_to_bootstrap;
}

// ---- Galera has run last ----

// Galera's seqno counts changes of membership, which need not have reached the tables.
data_verdict judge_take_over(const folder_facts& facts, const grastate& state, position_t last_transaction) {
  if (has_no_position(facts) || state.history == uuid()) return {kind::empty, cause::from_galera};
  if (!state.history || !state.seqno) return {kind::verified, cause::from_galera, facts.tables};
  const recovered_position by_file{*state.history, *state.seqno};
  const recovered_position tables = facts.tables.value_or(by_file);
  const bool lacks_only_views = tables.history == by_file.history && tables.position >= last_transaction &&
                                tables.position <= by_file.position;
  return {kind::verified, cause::from_galera, lacks_only_views ? by_file : tables};
}

// ---- without a record ----

data_verdict judge_without_record(const folder_facts& facts) {
  const grastate state = facts.state.value_or(grastate());
  const bool is_nothing_known = !facts.tables && !state.history;
  if (has_no_position(facts) || state.history == uuid() || is_nothing_known) return {kind::empty};
  const auto unverified = [&](cause because) {
    return data_verdict{kind::unverified, because, facts.tables};
  };

  // The first server of a cluster writes its files only when its tables have the first view.
  const bool has_only_first_view = facts.tables && facts.tables->position == 1;
  if (has_only_first_view && state.is_own) return {kind::verified, cause::backup, facts.tables};
  if (!state.history) return unverified(cause::grastate_missing);
  if (facts.is_record_damaged) return unverified(cause::record_damaged);
  const bool has_run_here = facts.has_history_file || facts.noted_generation != 0;
  if (!state.is_own && has_run_here && !is_vouched_for(facts)) return unverified(cause::foreign_commits);

  std::optional<recovered_position> by_file;
  if (state.seqno) by_file = {*state.history, *state.seqno};
  if (!facts.tables)
    return by_file ? data_verdict{kind::verified, cause::backup, by_file} : unverified(cause::record_missing);
  // This provider writes a seqno only at an orderly stop. A backup's may count a transaction that failed.
  const bool does_grastate_fit =
      state.is_own ? facts.tables == by_file : facts.tables->history == state.history;
  return does_grastate_fit ? data_verdict{kind::verified, cause::backup, facts.tables}
                           : unverified(cause::record_missing);
}

// ---- with a record ----

/// Where the tables are, in relation to the positions that the record allows.
enum class place : std::uint8_t { at_rest, running, before_record, after_stop };

place place_of(const recovered_position& tables, const node_record& record) {
  const bool is_of_history = tables.history == record.history;
  // During DDL on one table, a rest point is only presumed: see `folder_state::presume`.
  if (!record.rest || record.before)
    return is_of_history && tables.position >= record.lowest ? place::running : place::before_record;
  // A server at rest gets its next view, also of a new history, before the record hears of that.
  if (!is_of_history || tables.position > record.rest->tables)
    return record.rest->is_stop ? place::after_stop : place::running;
  if (tables.position >= record.rest->last_message) return place::at_rest;
  return record.is_backup ? place::running : place::before_record;
}

/// The last server's grastate.dat allows a bootstrap, so it has to be of the same stop as the record.
bool is_consent_of_other_stop(const folder_facts& facts, const node_record& record) {
  if (!facts.state || !facts.state->has_stopped_last || !facts.state->seqno) return false;
  return facts.state->history != record.history || !record.rest || facts.state->seqno != record.rest->tables;
}

cause find_mismatch(const folder_facts& facts, const node_record& record, place tables) {
  const bool has_crashed = !record.rest || !record.rest->is_stop;
  const bool may_be_replaced_by_galera = !facts.state || !facts.state->is_own;
  if (tables == place::after_stop && may_be_replaced_by_galera) return cause::foreign_commits;
  if (!is_current(record.generation, facts.noted_generation)) return cause::record_outdated;
  if (tables == place::after_stop || tables == place::before_record) return cause::other_tables;
  if (is_consent_of_other_stop(facts, record)) return cause::grastate_of_other_stop;
  if (record.is_unverified) return cause::earlier_start;
  if (record.open && !record.open->is_over && !facts.has_statement) return cause::statement_missing;
  // After a crash no position shows whether Galera has run. A doubt costs an SST in any case.
  if (has_crashed && has_foreign_grastate(facts) && !record.is_in_doubt && !is_vouched_for(facts))
    return cause::foreign_commits;
  // Operators ask for an SST by removing grastate.dat, or its UUID. A stop in doubt writes no UUID either.
  const bool has_no_uuid = !facts.state || !facts.state->history ||
                           (facts.state->history == uuid() && !record.is_needed_to_go_on());
  return has_no_uuid ? cause::grastate_missing : cause::none;
}

data_verdict judge_by_record(const folder_facts& facts, const node_record& record) {
  if (record.abandoned == abandonment::incomplete_sst) return {kind::empty, cause::incomplete_sst};
  if (record.abandoned == abandonment::outvoted) return {kind::empty, cause::outvoted};
  // A server that runs erases the position in its tables before it writes that of a new history.
  const bool may_be_erased = record.rest && !record.rest->is_stop;
  if (has_no_position(facts) && !may_be_erased) return {kind::empty, cause::tables_removed};

  std::optional<recovered_position> position = has_no_position(facts) ? std::nullopt : facts.tables;
  if (position && record.open && position->history == record.history)
    position->position = record.open->correct(position->position);
  const place by_record_alone = record.rest ? place::at_rest : place::running;
  const place tables = position ? place_of(*position, record) : by_record_alone;
  if (tables == place::at_rest && record.rest) position = {record.history, record.rest->last_message};

  const cause mismatch = find_mismatch(facts, record, tables);
  const bool does_record_fit = mismatch == cause::none || mismatch == cause::grastate_missing;
  if (mismatch != cause::none)
    return {kind::unverified, mismatch, facts.tables ? position : std::nullopt, does_record_fit};
  if (facts.is_binary_log_ahead && !record.rest)
    return {kind::interrupted, cause::binary_log_ahead, position};
  if (record.is_in_doubt) return {kind::interrupted, cause::none, position, true};
  return {kind::verified, record.is_backup ? cause::backup : cause::none, position, true};
}

data_verdict judge_files(const folder_facts& facts) {
  if (facts.has_sst_mark) return {kind::empty, cause::incomplete_sst};
  if (facts.state && facts.galera_last_transaction)
    return judge_take_over(facts, *facts.state, *facts.galera_last_transaction);
  const data_verdict verdict =
      facts.record ? judge_by_record(facts, *facts.record) : judge_without_record(facts);
  const bool is_sst_ruled_out = verdict.does_record_fit && verdict.is != kind::unverified;
  return facts.has_script_mark && !is_sst_ruled_out ? data_verdict{kind::empty, cause::incomplete_sst}
                                                    : verdict;
}

}  // namespace

data_verdict judge_data(const folder_facts& facts) {
  const data_verdict verdict = judge_files(facts);
  HAUBERK_ASSERT(verdict.is != kind::empty || !verdict.position, "a server without data claims no position");
  HAUBERK_ASSERT(verdict.is != kind::unverified || verdict.because != cause::none, "unverified has a reason");
  HAUBERK_ASSERT(!verdict.does_record_fit || facts.record, "only a record can fit");
  return verdict;
}

std::string data_verdict::reason() const {
  switch (because) {
    case cause::none:
      return is == kind::interrupted ? "DDL or a vote on an error was interrupted" : "";
    case cause::incomplete_sst:
      return "an SST to this server was interrupted, so its tables may be a mix of old and new files";
    case cause::outvoted:
      return "this server had other data than most servers";
    case cause::tables_removed:
      return "the tables have no position, so they are not those with which this server has run";
    case cause::backup:
      return "the tables came without hauberk.record.gvwstate.dat, as a backup does";
    case cause::from_galera:
      return "Galera has run on the tables last";
    case cause::binary_log_ahead:
      return "the binary log has later transactions than the tables, so MariaDB's recovery may have left a "
             "gap";
    case cause::foreign_commits:
      return "grastate.dat was replaced or removed, and Galera may have run on the tables. What only they "
             "have may have been acknowledged";
    case cause::grastate_missing:
      return "grastate.dat is missing, or names no cluster";
    case cause::grastate_of_other_stop:
      return "grastate.dat was written at another stop than the other files, as after a partial restore";
    case cause::record_missing:
      return "hauberk.record.gvwstate.dat is missing, and grastate.dat does not have the position of the "
             "tables";
    case cause::record_damaged:
      return "hauberk.record.gvwstate.dat is damaged";
    case cause::record_outdated:
      return "hauberk.record.gvwstate.dat is not that of this server's last run, as after a partial restore";
    case cause::other_tables:
      return "the tables are not those with which this server has run last, as after a partial restore, or "
             "one without InnoDB's folders (innodb_data_home_dir)";
    case cause::statement_missing:
      return "hauberk.statement.gvwstate.dat is missing or damaged, and the tables may lack the DDL that it "
             "had";
    case cause::earlier_start:
      return "an earlier start, or the release before, has left the tables in doubt";
  }
  return {};
}

}  // namespace hauberk::wsrep
