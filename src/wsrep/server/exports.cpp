#include "wsrep/server/exports.hpp"

#include <cerrno>
#include <filesystem>
#include <string_view>
#include <type_traits>

namespace hauberk::wsrep {
namespace {

constexpr int session_scope = 1, global_scope = 2;

bool is_called_like_mariadb() {
  const std::string_view program = program_invocation_short_name;
  return program.starts_with("mariadbd") || program.starts_with("mysqld");
}

/// They get that of the connection without a name. Null if the server does not tell.
void* filter_of_appliers(const server_exports& names) {
  const server_exports::text unnamed{"", 0};
  return names.find_filter == nullptr ? nullptr : names.find_filter(&unnamed);
}

}  // namespace

// The name of a C++ function has the types of its arguments, so one that has changed is not found.
server_exports::server_exports(const finder& find) : is_mariadb(is_called_like_mariadb()) {
  const auto has = [&](auto& into, const char* name) {
    into = reinterpret_cast<std::remove_reference_t<decltype(into)>>(find(name));
    is_mariadb = is_mariadb || into != nullptr;
    return into != nullptr;
  };
  const auto lack = [](const char* name, const char* otherwise) {
    return std::string("this build of the server does not export ") + name + ", so " + otherwise;
  };
  const auto need = [&](auto& into, const char* name, const char* otherwise) {
    if (!has(into, name) && refusal.empty())
      refusal = lack(name, otherwise) + ". It does not start with this provider: use MariaDB 10.11 or 11.8";
  };
  const auto want = [&](auto& into, const char* name, const char* otherwise) {
    if (!has(into, name)) warnings.push_back(lack(name, otherwise));
  };
  const auto want_for_gtids = [&](auto& into, const char* name) {
    want(into, name, "wsrep_gtid_mode has to stay OFF");
    if (into == nullptr && gtids.lacks.empty()) gtids.lacks = name;
  };
  const auto want_for_replicas = [&](auto& into, const char* name) {
    want(into, name, "after a crash it may apply transactions of a source again, if it is a replica");
    replication.is_whole = replication.is_whole && into != nullptr;
  };
  const auto want_for_options = [&](auto& into, const char* name) {
    want(into, name, "it does not notice at its start that it encrypts its tables, or does not sync them");
    option_files.is_whole = option_files.is_whole && into != nullptr;
  };

  need(has_binary_log, "opt_bin_log", "a crash could leave a gap in its transactions unnoticed");
  constexpr const char* kills = "DDL that is killed could fail here alone unnoticed";
  need(own_session, "_current_thd", kills);
  need(kill_level, "thd_kill_level", kills);
  need(error_number, "thd_get_error_number", kills);
  constexpr const char* refusals = "DDL could take effect at some servers alone";
  need(ddl.raise_error, "my_message", refusals);
  need(ddl.add_warning, "_Z12push_warningP3THDN21Sql_state_errno_level18enum_warning_levelEjPKc", refusals);
  need(ddl.lacks_privilege, "_Z19check_global_accessP3THD11privilege_tb", refusals);
  need(ddl.spell_file_name, "_Z21tablename_to_filenamePKcPcm", refusals);
  need(ddl.find_temporary, "_ZN3THD20find_tmp_table_shareEPKcm", refusals);
  need(ddl.user_of, "thd_priv_user", refusals);
  need(ddl.host_of, "thd_priv_host", refusals);
  need(ddl.trusts_functions, "trust_function_creators", refusals);
  need(gtids.is_on, "wsrep_gtid_mode", "it could log other GTIDs than the rest of the cluster unnoticed");

  want(is_shutting_down, "abort_loop", "a shutdown has to wait until the server has joined its cluster");
  want(sst_method, "wsrep_sst_method", "it has to be started again to take a copy by mysqldump");
  want(state_condition, "COND_wsrep_server_state",
       "its start may hang with wsrep_sst_method=mysqldump or skip");
  want(position_in_tables, "_Z23wsrep_get_SE_checkpointIN5wsrep4gtidEET_v",
       "it needs wsrep_start_position after a crash with wsrep_sst_method=mysqldump");
  want(session_id, "thd_get_thread_id", "a client's DDL and a LOCK TABLES may wait for each other");
  want(next_query_id, "global_query_id", "you must stop all writes while you upgrade MariaDB");
  want(make_uuid, "my_uuid", "it needs an SST after a crash during an ALTER");
  constexpr const char* no_own_gtid = "it needs wsrep_start_position after a crash with wsrep_gtid_mode";
  want(copy_text, "my_strdup", no_own_gtid);
  want(free_text, "my_free", no_own_gtid);
  want(on_error, "error_handler_hook", "wsrep_ignore_apply_errors must not be set while DDL runs");
  want(error_text, "thd_get_error_message", "DDL with a wrong foreign key waits for all servers");
  constexpr const char* unloaded =
      "it does not notice if it cannot load an open streamed transaction at its start";
  want(is_applying, "wsrep_thd_is_applying", unloaded);
  want(transaction_id, "wsrep_thd_transaction_id", unloaded);
  want(transaction_position, "wsrep_thd_trx_seqno", unloaded);
  want(fragment_store, "wsrep_SR_store_type", "wsrep_sr_store has to stay at table");
  constexpr const char* uncompared = "DDL that fails here alone may be noticed only by what follows it";
  want(ignored_errors, "wsrep_ignore_apply_errors", uncompared);
  want(skips_errors, "use_slave_mask", uncompared);
  want(find_filter, "_Z14get_rpl_filterP25st_mysql_const_lex_string", uncompared);
  want(filters_tables, "_ZN10Rpl_filter5is_onEv", uncompared);
  want(filters_no_database, "_ZN10Rpl_filter11is_db_emptyEv", uncompared);
  want(name_case, "lower_case_table_names",
       "it does not notice if other servers have another value for that");
  want(renames_no_database, "_ZN10Rpl_filter19rewrite_db_is_emptyEv",
       "it cannot warn of replicate_rewrite_db");
  want(binary_log_filter, "binlog_filter", "it cannot warn of binlog_do_db and binlog_ignore_db");
  want(schema_method, "wsrep_OSU_method_get", "it cannot warn of wsrep_OSU_method=RSU");
  constexpr const char* newer_log = "it does not notice tables that are restored beside a newer binary log";
  want(binary_log_name, "opt_bin_logname", newer_log);
  want(binary_log_index_name, "opt_binlog_index_name", newer_log);
  want(forced_format, "wsrep_forced_binlog_format", "it cannot warn of replication by statements");
  want(skips_grants, "opt_noacl", "it cannot warn of skip_grant_tables");
  want(syncs_definitions, "opt_sync_frm", "it syncs each new definition of a table twice");
  want(rejects_queries, "wsrep_reject_queries", "hauberk status does not notice that setting");
  want(replicates, "WSREP_ON_", "hauberk status does not notice SET GLOBAL wsrep_on=OFF");
  want(recovery_guess, "tc_heuristic_recover", "it cannot refuse tc_heuristic_recover=COMMIT");
  want(tables_folder, "mysql_real_data_home", "wsrep_data_home_dir has to be on the volume of its tables");
  want(binary_log_sync_period, "sync_binlog_period",
       "only innodb_flush_log_at_trx_commit=1 keeps a crash from writing transactions to its binary log "
       "twice");
  constexpr const char* in_order =
      "with a binary log it prepares one transaction at a time, and as a replica it is not safe against a "
      "crash";
  want(find_variable, "_Z19intern_find_sys_varPKcm", in_order);
  want(value_of, "_ZNK7sys_var9value_ptrEP3THD13enum_var_typePK25st_mysql_const_lex_string", in_order);
  want(mode, "wsrep_mode", "hauberk status names MyISAM and Aria tables even if these are replicated");
  want(sst_address, "wsrep_sst_receive_address", "that option has to name the loopback interface");
  want(hide_folder, "_Z21ignore_db_dirs_appendPKc", "data that it keeps before an SST show as a database");
  constexpr const char* stale_reads = "it answers reads without a quorum until it reports non-Primary";
  want(lock_session, "_Z17find_thread_by_idxb", stale_reads);
  want(unlock_session, "wsrep_thd_kill_UNLOCK", stale_reads);

  want_for_options(option_files.argument_count, "orig_argc");
  want_for_options(option_files.arguments, "orig_argv");
  want_for_options(option_files.file, "my_defaults_file");
  want_for_options(option_files.extra_file, "my_defaults_extra_file");
  want_for_options(option_files.sections, "load_default_groups");
  want_for_options(option_files.load, "load_defaults");
  want_for_options(option_files.unload, "free_defaults");

  want_for_gtids(gtids.is_new_cluster, "wsrep_new_cluster");
  want_for_gtids(gtids.cluster_address, "wsrep_cluster_address");
  want_for_gtids(gtids.start_position, "wsrep_start_position");
  want_for_gtids(gtids.server_id, "server_id");
  want_for_gtids(gtids.domain_variable, "wsrep_gtid_domain_id");
  want_for_gtids(gtids.counter, "wsrep_gtid_server");
  want_for_gtids(gtids.take_domain, "_Z27wsrep_gtid_domain_id_updateP7sys_varP3THD13enum_var_type");
  want_for_gtids(gtids.read_tables, "_Z23wsrep_get_SE_checkpointI19wsrep_server_gtid_tET_v");
  want_for_gtids(gtids.read_again, "_Z15wsrep_init_gtidv");
  want_for_gtids(gtids.find_logged, "_Z27wsrep_get_binlog_gtid_seqnoR19wsrep_server_gtid_t");
  want(gtids.take_position, "_Z25wsrep_start_position_initPKc",
       "a cluster that it begins with wsrep_gtid_mode goes on from the last GTID of its binary log");

  replication.is_whole = own_session != nullptr && find_variable != nullptr && value_of != nullptr;
  want_for_replicas(replication.is_replica, "thd_is_slave");
  want_for_replicas(replication.skips_start, "opt_skip_slave_start");
  want_for_replicas(replication.has_started, "mysqld_server_started");
  want_for_replicas(replication.connections, "master_info_index");
  want_for_replicas(replication.state, "rpl_global_gtid_slave_state");
  want_for_replicas(replication.last_of_domain, "_ZN15rpl_slave_state14domain_to_gtidEjP8rpl_gtid");
  want_for_replicas(replication.next_row_number, "_ZN15rpl_slave_state11next_sub_idEj");
  want_for_replicas(replication.record, "_ZN15rpl_slave_state11record_gtidEP3THDPK8rpl_gtidybbPPv");
  want_for_replicas(replication.commit, "_Z12trans_commitP3THD");
  want_for_replicas(replication.unlock, "_Z18close_mysql_tablesP3THD");
  want_for_replicas(replication.publish,
                    "_ZN15rpl_slave_state17update_state_hashEyP8rpl_gtidPvP14rpl_group_info");
  want_for_replicas(replication.begin_thread, "my_thread_init");
  want_for_replicas(replication.end_thread, "my_thread_end");
  want_for_replicas(replication.make_client, "server_mysql_init");
  want_for_replicas(replication.connect, "mysql_real_connect_local");
  want_for_replicas(replication.query, "server_mysql_real_query");
  want_for_replicas(replication.error, "server_mysql_error");
  want_for_replicas(replication.store_rows, "server_mysql_store_result");
  want_for_replicas(replication.count_columns, "server_mysql_num_fields");
  want_for_replicas(replication.next_row, "server_mysql_fetch_row");
  want_for_replicas(replication.free_rows, "server_mysql_free_result");
  want_for_replicas(replication.close, "server_mysql_close");

  // The log names a lack of these only where the option is on.
  has(ddl.log_mutex, "LOCK_gdl");
  has(ddl.create_appliers, "_Z21wsrep_create_applierslb");
  has(ddl.session_options, "thd_test_options");
  has(ddl.version, "server_version");
  ddl.is_debug_build = find("safe_mutex_lock") != nullptr;
}

std::optional<bool> server_exports::has_replication_filter() const {
  if (find_filter == nullptr || filters_tables == nullptr || filters_no_database == nullptr)
    return std::nullopt;
  void* const filter = filter_of_appliers(*this);
  return filter != nullptr && (filters_tables(filter) || !filters_no_database(filter));
}

bool server_exports::is_closed_to_clients() const noexcept {
  return (rejects_queries != nullptr && *rejects_queries != 0) || (replicates != nullptr && !*replicates);
}

std::string server_exports::binary_log_index() const {
  const bool is_known =
      has_binary_log != nullptr && binary_log_name != nullptr && binary_log_index_name != nullptr;
  if (!is_known || !*has_binary_log || *binary_log_name == nullptr) return {};
  const bool is_given = *binary_log_index_name != nullptr;
  std::filesystem::path index = is_given ? *binary_log_index_name : *binary_log_name;
  if (!is_given || !index.has_extension()) index.replace_extension(".index");
  return index;
}

// None is refused: people keep a database local on purpose, as they do with Galera.
std::vector<std::string> server_exports::bypasses() const {
  constexpr unsigned long total_order = 0, mixed_format = 0, statement_format = 1;
  const bool can_ask_filter =
      binary_log_filter != nullptr && *binary_log_filter != nullptr && filters_no_database != nullptr;
  std::vector<std::string> lines;
  if (can_ask_filter && !filters_no_database(*binary_log_filter))
    lines.emplace_back(
        "this server has binlog_do_db or binlog_ignore_db. What clients write here to a database that is "
        "left "
        "out is not replicated, so the servers will differ, and an SST discards it. Remove those options, "
        "unless that is what you want");
  if (void* const filter = filter_of_appliers(*this);
      filter != nullptr && renames_no_database != nullptr && !renames_no_database(filter))
    lines.emplace_back(
        "this server has replicate_rewrite_db. It also applies the other servers' writes to the renamed "
        "database, so the servers will differ. Remove that option, or give it the name of a connection");
  if (schema_method != nullptr && schema_method(nullptr) != total_order)
    lines.emplace_back(
        "this server has wsrep_OSU_method=RSU. DDL that clients run here is not replicated, so the servers "
        "will differ. Remove that option, and set it only in the session that needs it");
  if (forced_format != nullptr && (*forced_format == mixed_format || *forced_format == statement_format))
    lines.emplace_back(
        "this server has a wsrep_forced_binlog_format that replicates statements in place of rows. They can "
        "have another result at each server, and the servers will differ. Remove that option");
  if (skips_grants != nullptr && *skips_grants)
    lines.emplace_back(
        "this server has skip_grant_tables. It does not change privileges as the others do when they create "
        "or "
        "drop accounts and routines, also those that it catches up on. If any did, let it take an SST "
        "afterwards: stop it, and remove grastate.dat");
  return lines;
}

std::string server_exports::file_name_of(const std::string& name) const {
  constexpr std::size_t path_bytes_max = 512;
  std::string lower = name, file_name(path_bytes_max, '\0');
  for (char& one : lower)
    if (one >= 'A' && one <= 'Z') one = static_cast<char>(one - 'A' + 'a');
  const bool is_lower_case = name_case != nullptr && *name_case == 1;
  file_name.resize(
      ddl.spell_file_name((is_lower_case ? lower : name).c_str(), file_name.data(), path_bytes_max));
  return file_name;
}

const void* server_exports::variable(std::string_view name) const {
  return find_variable == nullptr || value_of == nullptr ? nullptr : find_variable(name.data(), name.size());
}

void* server_exports::value(const void* variable, void* session) const {
  const text none;
  return variable == nullptr
             ? nullptr
             : value_of(variable, session, session == nullptr ? global_scope : session_scope, &none);
}

void* server_exports::global_text(const void* variable) const {
  const text none;
  return variable == nullptr ? nullptr : value_of(variable, own_session(), global_scope, &none);
}

std::optional<binlog_gtid> gtid_exports::recovered() const {
  const std::string_view text = *start_position == nullptr ? "" : *start_position;
  const std::size_t comma = text.find(',');
  const auto found = comma == text.npos ? std::nullopt : binlog_gtid::parse(text.substr(comma + 1));
  return found && found->origin.server != 0 ? found : std::nullopt;
}

void gtid_exports::set_domain(std::uint32_t domain) const {
  *domain_variable = domain;
  take_domain(nullptr, nullptr, 0);
}

void gtid_exports::set(const gtid_origin& to) const {
  set_domain(to.domain);
  if (to.server != 0) counter->server = to.server;
}

// Of the position before the comma the server makes no use once it has loaded the provider.
bool gtid_exports::set(const binlog_gtid& to) const {
  set(to.origin);
  return take_position != nullptr &&
         !take_position(("00000000-0000-0000-0000-000000000000:-1," + to.text()).c_str());
}

std::optional<binlog_gtid> gtid_exports::in_tables() const {
  const binlog_gtid found = read_tables();
  return found.origin.server != 0 ? std::optional(found) : std::nullopt;
}

std::uint64_t gtid_exports::last_logged() const {
  binlog_gtid logged{origin(), 0};
  return find_logged(&logged) ? logged.number : 0;
}

}  // namespace hauberk::wsrep
