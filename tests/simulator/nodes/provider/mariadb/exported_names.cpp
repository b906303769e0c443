// The names that the provider looks up in the server.
#include <algorithm>
#include <cstring>
#include <map>

#include "simulator/nodes/provider/mariadb/mariadb.hpp"
#include "simulator/nodes/provider/server.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::simulator::nodes {

mariadb& mariadb::self() { return *this_server().database(); }

void* mariadb::find_symbol(const std::string& name) {
  const std::map<std::string, void*> exported{
      {"opt_bin_log", &around_.has_gtids},
      {"_current_thd", address_of(+[]() -> void* {
         fiber* const mine = &process::this_thread();
         return self().store_.ddl_thread == mine ? mine : self().source_.own_session();
       })},
      {"sync_binlog_period", &around_.binary_log_sync_period},
      {"thd_get_thread_id", address_of(+[](const void* /*session*/) { return 1UL; })},
      {"thd_kill_level", address_of(+[](const void* /*session*/) { return 0; })},
      {"thd_get_error_number", address_of(+[](const void* /*session*/) { return self().store_.ddl_error; })},
      {"thd_get_error_message", address_of(+[](const void* /*session*/) { return ""; })},
      {"my_message", address_of(+[](unsigned /*code*/, const char* text, unsigned long /*flags*/) {
         self().store_.errors_for_clients[&process::this_thread()] = text;
       })},
      {"_Z12push_warningP3THDN21Sql_state_errno_level18enum_warning_levelEjPKc",
       address_of(+[](void* /*session*/, int /*level*/, unsigned /*code*/, const char* /*text*/) {})},
      {"_Z19check_global_accessP3THD11privilege_tb",
       address_of(+[](void* /*session*/, std::uint64_t /*privilege*/, bool /*is_silent*/) { return false; })},
      {"_Z21tablename_to_filenamePKcPcm", address_of(+[](const char* name, char* into, std::size_t room) {
         return static_cast<unsigned>(std::string_view(name).copy(into, room));
       })},
      {"thd_priv_user",
       address_of(+[](void* /*session*/, std::size_t* /*size*/) -> char* { return nullptr; })},
      {"thd_priv_host",
       address_of(+[](void* /*session*/, std::size_t* /*size*/) -> char* { return nullptr; })},
      {"_ZN3THD20find_tmp_table_shareEPKcm",
       address_of(+[](void* /*session*/, const char* /*key*/, std::size_t /*size*/) -> const void* {
         return nullptr;
       })},
      {"trust_function_creators", &trusts_functions_},
      {"wsrep_ignore_apply_errors", &store_.ignored_errors},
      {"use_slave_mask", &skips_errors_},
      {"_Z14get_rpl_filterP25st_mysql_const_lex_string",
       address_of(+[](const wsrep::server_exports::text* /*name*/) -> void* { return &self(); })},
      {"_ZN10Rpl_filter5is_onEv", address_of(+[](void* /*filter*/) { return false; })},
      {"_ZN10Rpl_filter11is_db_emptyEv", address_of(+[](void* /*filter*/) { return true; })},
      {"_ZN10Rpl_filter19rewrite_db_is_emptyEv", address_of(+[](void* /*filter*/) { return true; })},
      {"binlog_filter", static_cast<void*>(&binary_log_filter_)},
      {"wsrep_OSU_method_get", address_of(+[](const void* /*session*/) { return 0UL; })},
      {"wsrep_forced_binlog_format", &forced_format_},
      {"opt_noacl", &skips_grants_},
      {"opt_sync_frm", &syncs_definitions_},
      {"wsrep_reject_queries", &rejects_queries_},
      {"WSREP_ON_", &replicates_},
      {"wsrep_mode", &mode_},
      {"wsrep_sst_receive_address", static_cast<void*>(&unset_text_)},
      {"_Z21ignore_db_dirs_appendPKc", address_of(+[](const char* /*name*/) {})},
      {"_Z17find_thread_by_idxb",
       address_of(+[](long long /*id*/, bool /*is_query_id*/) -> void* { return nullptr; })},
      {"wsrep_thd_kill_UNLOCK", address_of(+[](const void* /*session*/) {})},
      // It has neither arguments nor option files.
      {"orig_argc", &argument_count_},
      {"orig_argv", static_cast<void*>(&unset_text_)},
      {"my_defaults_file", static_cast<void*>(&unset_text_)},
      {"my_defaults_extra_file", static_cast<void*>(&unset_text_)},
      {"load_default_groups", static_cast<void*>(&unset_text_)},
      {"load_defaults", address_of(+[](const char*, const char* const*, int*, char***) { return 0; })},
      {"free_defaults", address_of(+[](char** /*arguments*/) {})},
      {"tc_heuristic_recover", &recovery_guess_},
      {"opt_bin_logname", static_cast<void*>(&binary_log_name_)},
      {"opt_binlog_index_name", static_cast<void*>(&binary_log_index_name_)},
      {"lower_case_table_names", &name_case_},
      {"mysql_real_data_home", tables_folder_.data()},
      {"error_handler_hook", static_cast<void*>(&store_.on_error)},
      {"wsrep_SR_store_type", &fragment_store_},
      {"wsrep_thd_is_applying", address_of(+[](const void* /*session*/) -> char { return 1; })},
      {"wsrep_thd_transaction_id",
       address_of(+[](const void*) { return std::uint64_t{self().store_.recovering}; })},
      {"wsrep_thd_trx_seqno",
       address_of(+[](const void*) { return static_cast<long long>(self().store_.data.at.position); })},
      {"LOCK_gdl", &store_.ddl_log},
      {"_Z21wsrep_create_applierslb", address_of(+[](long /*count*/, bool /*has_their_lock*/) {
         self().start_applier();
         return false;
       })},
      {"thd_test_options", address_of(+[](const void* /*session*/, long long /*mask*/) { return 0LL; })},
      {"server_version", version_.data()},
      {"abort_loop", &is_shutting_down_},
      {"COND_wsrep_server_state", this},  // only its address is used
      {"wsrep_sst_method", static_cast<void*>(&around_.sst_method)},
      {"_Z19intern_find_sys_varPKcm", address_of(+[](const char* text, std::size_t size) -> const void* {
         const std::string_view name(text, size);
         if (name == "innodb_flush_log_at_trx_commit") return &self().store_.flush_setting;
         return self().source_.find_variable(name);
       })},
      {"_ZNK7sys_var9value_ptrEP3THD13enum_var_typePK25st_mysql_const_lex_string",
       address_of(+[](const void* variable, void* session, int /*scope*/,
                      const wsrep::server_exports::text* /*base*/) -> void* {
         // Only the replica's thread has variables of its own.
         if (session != nullptr && session != self().source_.own_session()) return nullptr;
         return const_cast<void*>(variable);  // NOLINT(*-const-cast)
       })},
      {"wsrep_gtid_mode", &around_.has_gtids},
      {"wsrep_new_cluster", &is_new_cluster_},
      {"wsrep_cluster_address", static_cast<void*>(&address_)},
      {"wsrep_start_position", static_cast<void*>(&start_position_)},
      {"my_strdup", address_of(+[](unsigned /*key*/, const char* text, unsigned long /*flags*/) {
         return ::strdup(text);
       })},
      {"my_uuid",
       address_of(+[](unsigned char* into) { std::ranges::copy(uuid_of(0, self().home_.starts), into); })},
      {"my_free", address_of(+[](const void* /*text*/) {})},
      {"global_query_id", &next_query_id_},
      {"server_id", &server_id_},
      {"wsrep_gtid_domain_id", &gtid_domain_},
      {"wsrep_gtid_server", &store_.counter},
      {"_Z27wsrep_gtid_domain_id_updateP7sys_varP3THD13enum_var_type",
       address_of(+[](void* /*variable*/, void* /*session*/, int /*scope*/) {
         self().store_.counter.origin.domain = self().gtid_domain_;
         return false;
       })},
      {"_Z23wsrep_get_SE_checkpointI19wsrep_server_gtid_tET_v",
       address_of(+[] { return self().store_.data.counter; })},
      {"_Z23wsrep_get_SE_checkpointIN5wsrep4gtidEET_v",
       address_of(+[] { return wsrep::to_abi(self().store_.data.at); })},
      {"_Z25wsrep_start_position_initPKc", address_of(+[](const char* text) {
         self().store_.counter = *wsrep::binlog_gtid::parse(std::strchr(text, ',') + 1);
         return false;
       })},
      {"_Z27wsrep_get_binlog_gtid_seqnoR19wsrep_server_gtid_t", address_of(+[](wsrep::binlog_gtid* of) {
         const bool is_there = of->origin == self().store_.data.logged.origin;
         if (is_there) *of = self().store_.data.logged;
         return is_there;
       })},
      {"_Z15wsrep_init_gtidv", address_of(+[] { self().read_gtid(); })}};
  const auto found = exported.find(name);
  return found == exported.end() ? source_.find_symbol(name) : found->second;
}

}  // namespace hauberk::simulator::nodes
