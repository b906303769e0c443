#include "wsrep/calls/ddl_origin.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include "base/format.hpp"
#include "wsrep/folder/own_tables.hpp"
#include "wsrep/node/ddl_verdict.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"
#include "wsrep/server/portable_ddl.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// So long the others wait for an origin before they run a long statement beside it, and so far behind it may
/// be when it sends one.
constexpr auto head_start = 200ms;

constexpr const char* state_of_accounts =
    "SET STATEMENT lock_wait_timeout=5 FOR CHECKSUM TABLE mysql.global_priv, mysql.db, mysql.tables_priv, "
    "mysql.columns_priv, mysql.procs_priv, mysql.proxies_priv, mysql.roles_mapping";
/// Such a statement can fail half way only by having dropped or added some of these.
constexpr const char* state_of_other_objects =
    "SET STATEMENT lock_wait_timeout=5 FOR SELECT (SELECT COUNT(*) FROM mysql.proc), (SELECT COUNT(*) FROM "
    "mysql.event), (SELECT COUNT(*) FROM mysql.servers), (SELECT COUNT(*) FROM mysql.plugin), (SELECT "
    "COUNT(*) FROM mysql.func)";

std::vector<table_name> names_of(std::span<const abi::key> keys) {
  const auto text = [](const abi::buffer& one) {
    return std::string(static_cast<const char*>(one.bytes), one.size);
  };
  std::vector<table_name> names;
  for (const abi::key& key : keys)
    if (key.count != 0) names.push_back({text(key.parts[0]), key.count > 1 ? text(key.parts[1]) : ""});
  return names;
}

/// Or the whole database `mysql`.
bool is_system_table(const table_name& name) {
  constexpr auto tables = std::to_array<std::string_view>(
      {"", "column_stats", "columns_priv", "db", "event", "func", "global_priv", "index_stats", "plugin",
       "proc", "procs_priv", "proxies_priv", "roles_mapping", "servers", "table_stats", "tables_priv"});
  return name.database == "mysql" && (std::ranges::count(tables, name.table) != 0 ||
                                      name.table.starts_with("help_") || name.table.starts_with("time_zone"));
}

// A dump of the database `mysql` drops each table, creates it, and inserts the rows. Only the DDL would be
// replicated, and the other servers would have no accounts.
bool drops_system_table(const server_exports& names, const sql_text& statement,
                        std::span<const abi::key> keys) {
  constexpr std::uint64_t replicate_aria = 1U << 4U;
  sql_words words = sql_words::behind_settings(statement);
  const bool are_rows_replicated = names.mode != nullptr && (*names.mode & replicate_aria) != 0;
  return !are_rows_replicated && words.take({"DROP"}) &&
         words.is({"TABLE", "TABLES", "DATABASE", "SCHEMA"}) &&
         std::ranges::any_of(names_of(keys), is_system_table);
}

bool renames_tables(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  return words.take({"RENAME"}) && !words.is({"USER"});
}

bool creates_plain_table(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  return words.take({"CREATE"}) && words.take({"TABLE"}) && !words.is({"IF"});
}

}  // namespace

// Of any other number the server makes a deadlock or a timeout.
void tell_client(const server_exports& names, const std::string& error) {
  constexpr unsigned error_during_commit = 1180;
  names.ddl.raise_error(error_during_commit, error.c_str(), 0);
}

bool may_send(const server_exports& names, const sql_text& statement, std::span<const abi::key> keys) {
  std::string why = why_not_portable(names, statement);
  if (drops_system_table(names, statement, keys))
    why =
        "The system tables in the database mysql cannot be dropped: their restored rows would not be "
        "replicated. Make the dump with --ignore-database=mysql --system=users --insert-ignore, or see "
        "'Restore a dump' in Hauberk's manual";
  const auto is_temporary = [&](const table_name& name) { return has_temporary_table(names, name); };
  const bool renames_several = renames_tables(statement) && !ddl_kind::of(statement).renames_one_table;
  if (renames_several && std::ranges::any_of(names_of(keys), is_temporary))
    why =
        "The other servers of the cluster do not have temporary tables. Rename each in a statement of its "
        "own";
  if (!why.empty()) tell_client(names, why);
  return why.empty();
}

// An applier may need the locks of this session's LOCK TABLES.
bool await_turn_to_send(node& shell) {
  if (has_table_locks(shell.host.names)) return true;
  const auto may_wait = [&] { return shell.life().goes_on() && !is_statement_killed(shell.host.names); };
  shell.queue.hurry();
  for (gate::end end = gate::end::timed_out; end != gate::end::passed;) {
    const auto group = shell.out.to();
    if (!group || end == gate::end::lost || !may_wait()) return false;
    end = shell.applied.wait(group->metrics().committed, nullptr, os::now() + head_start);
  }
  shell.decide(&ddl_votes::forget, shell.applied.passed());
  while (!shell.await_ddl([](const ddl_votes& votes) { return !votes.has_open(); }, os::now() + head_start))
    if (!may_wait()) return false;
  return true;
}

// The thread of a replica takes CREATE TABLE for CREATE OR REPLACE TABLE, and appliers do not.
ddl_origin::ddl_origin(node& shell, transaction& ddl, std::span<const abi::key> keys,
                       const abi::buffer& events)
    : node_(shell), names_(shell.host.names), ddl_(ddl), keys_(names_of(keys)) {
  const bool replaces_table = names_.replication.is_replica(names_.own_session()) &&
                              creates_plain_table(last_statement(events)) && !keys_.empty() &&
                              has_table(keys_.front());
  events_ = portable_events(names_, events, replaces_table);
  statement_ = last_statement({events_.data(), events_.size()});
  kind_ = ddl_kind::of(statement_);
  const auto has_local_rows = [&](const table_name& name) {
    return !name.table.empty() && has_unreplicated_rows(node_.folder.files_of_tables.definition_path(name));
  };
  const bool depends_on_local_rows =
      may_rebuild_table(statement_) && std::ranges::any_of(keys_, has_local_rows);
  ddl.is_compared = ddl.is_compared && !depends_on_local_rows;
  ddl.content.add(events_.data(), events_.size());
  const auto is_temporary = [&](const table_name& name) { return has_temporary_table(names_, name); };
  const bool are_privileges_checked =
      may_take_long(statement_) || creates_plain_table(statement_) ||
      (renames_tables(statement_) && std::ranges::none_of(keys_, is_temporary));
  wire::Ddl& terms = ddl.ddl.emplace();
  terms.set_runs_if_orphaned(are_privileges_checked && !depends_on_local_rows && !names_only_logs() &&
                             !has_volatile_default(statement_));
  const ddl_settings settings = settings_for(names_, statement_);
  terms.mutable_settings()->insert(settings.begin(), settings.end());
  if (const std::optional<account> acting = account_for(names_, statement_)) {
    terms.set_user(acting->user);
    terms.set_host(acting->host);
  }
}

bool ddl_origin::has_table(const table_name& name) const {
  return !os::is_missing(node_.folder.files_of_tables.definition_path(name));
}

bool ddl_origin::names_only_logs() const {
  return !keys_.empty() && std::ranges::all_of(keys_, [](const table_name& name) {
    return name.database == "mysql" && (name.table == "slow_log" || name.table == "general_log");
  });
}

// ---- before it runs ----

bool ddl_origin::may_run() {
  const std::string why = why_refused();
  if (why.empty()) return true;
  cancel();
  tell_client(names_, why);
  return false;
}

void ddl_origin::cancel() {
  wire::DdlVote vote;
  vote.set_kind(wire::DdlVote::CANCEL);
  node_.vote_on_ddl(ddl_.at, vote);
}

std::string ddl_origin::why_refused() {
  if (has_volatile_default(statement_)) {
    const std::optional<table_name> altered = altered_table(statement_);
    const auto may_have_rows = [&](const table_name& name) {
      return has_table(name) && has_rows(names_, name).value_or(true);
    };
    if (altered ? may_have_rows(*altered) : std::ranges::any_of(keys_, may_have_rows))
      return "Each server of the cluster would fill the existing rows with other values. Add the column "
             "without this default, fill it with UPDATE, and then set the default";
  }
  may_meet_streams_ = node_.folder.may_have_parts() && has_fragments(names_).value_or(true);
  if (kind_.is_atomic && !renames_tables(statement_)) return {};
  before_ = fingerprint();
  return before_ ? ""
                 : "This server cannot read its tables in the database mysql, and could not tell the cluster "
                   "what this statement has done. Run it again without a LOCK TABLES on them";
}

std::optional<std::string> ddl_origin::fingerprint() const {
  const ddl_subject subject = subject_of(statement_);
  const table_files& files = node_.folder.files_of_tables;
  const bool names_tables = std::ranges::any_of(keys_, [](const auto& name) { return !name.table.empty(); });
  if (!names_tables && subject != ddl_subject::view && subject != ddl_subject::database) {
    const auto values =
        values_of(names_, subject == ddl_subject::account ? state_of_accounts : state_of_other_objects);
    return values ? std::optional(base::join(*values, " ")) : std::nullopt;
  }
  std::vector<table_name> objects = keys_;
  if (subject == ddl_subject::view) {  // its key names only the database mysql
    const auto views = possible_tables(statement_);
    if (!views) return std::to_string(os::files_below(node_.host.tables_folder(), definition_ending).size());
    objects.assign(views->begin(), views->end());
  }
  return base::join(objects, ";", [&](const table_name& name) {
    if (!name.table.empty()) return os::stamp_of(files.definition_path(name));
    const std::string folder = files.database_path(name.database);
    return os::is_missing(folder) ? "" : std::to_string(os::names_in(folder).size());
  });
}

// The others could not stop at a time limit as this server does. The errors of LOCK TABLES come at once, but
// a busy machine must not let the others run what is refused here.
void ddl_origin::start_timer() {
  if (!ddl_.ddl->runs_if_orphaned() || !may_take_long(statement_)) return;
  if (has_time_limit(names_) || has_table_locks(names_)) return;
  timer_.emplace([this](os::mailbox<bool>& end) {
    if (!end.take(os::now() + head_start)) node_.vote_on_ddl(ddl_.at, wire::DdlVote());
  });
}

// ---- after it has run ----

// MariaDB sends the RENAME of temporary tables, too. They have no files in the data directory.
std::optional<bool> ddl_origin::has_had_effect(bool has_failed) const {
  if (names_only_logs() || (has_failed && kind_.is_atomic)) return false;
  if (!has_failed && !renames_tables(statement_)) return true;
  const std::optional<std::string> after = fingerprint();
  return after ? std::optional(after != before_) : std::nullopt;
}

// The others have to abort the same streamed transactions, even if nothing else is left of the statement.
// A CREATE OR REPLACE may have been refused for a cause of this server, after it has dropped the old object.
bool ddl_origin::decide(ddl_outcome& outcome) {
  timer_.reset();
  const bool has_failed = outcome.error != 0;
  const std::optional<bool> has_effect = has_had_effect(has_failed);
  const bool has_ended_streams = may_meet_streams_ && node_.ddl.may_have_ended_streams();
  const std::string replacement = has_failed && has_effect == true ? drop_of_replaced(statement_) : "";
  if (!replacement.empty()) outcome = {};
  wire::DdlVote vote = result_vote(outcome, has_ended_streams);
  vote.set_replacement(has_failed ? replacement : with_kept_view_options(names_, statement_));
  if (!has_failed)
    for (const std::string& grant : grants_to_creator(names_, statement_)) vote.add_grants(grant);
  if (has_effect != true && !has_ended_streams) vote.set_kind(wire::DdlVote::SKIP);
  node_.vote_on_ddl(ddl_.at, vote);
  return has_effect == false && !has_ended_streams;
}

}  // namespace hauberk::wsrep
