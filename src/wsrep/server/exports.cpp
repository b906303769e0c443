#include "wsrep/server/exports.hpp"

#include <cerrno>
#include <string_view>
#include <type_traits>

namespace hauberk::wsrep {
namespace {

bool is_called_like_mariadb() {
  const std::string_view program = program_invocation_short_name;
  return program.starts_with("mariadbd") || program.starts_with("mysqld");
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

  need(has_binary_log, "opt_bin_log", "a crash could leave a gap in its transactions unnoticed");
  constexpr const char* kills = "DDL that is killed could fail here alone unnoticed";
  need(own_session, "_current_thd", kills);
  need(kill_level, "thd_kill_level", kills);
  need(error_number, "thd_get_error_number", kills);
  need(gtids.is_on, "wsrep_gtid_mode", "it could log other GTIDs than the rest of the cluster unnoticed");

  want(is_shutting_down, "abort_loop", "a shutdown has to wait until the server has joined its cluster");
  want(sst_method, "wsrep_sst_method", "it has to be started again to take a copy by mysqldump");
  constexpr const char* in_order = "with a binary log it prepares one transaction at a time";
  want(find_variable, "_Z19intern_find_sys_varPKcm", in_order);
  want(value_of, "_ZNK7sys_var9value_ptrEP3THD13enum_var_typePK25st_mysql_const_lex_string", in_order);

  want_for_gtids(gtids.is_new_cluster, "wsrep_new_cluster");
  want_for_gtids(gtids.cluster_address, "wsrep_cluster_address");
  want_for_gtids(gtids.start_position, "wsrep_start_position");
  want_for_gtids(gtids.server_id, "server_id");
  want_for_gtids(gtids.domain_variable, "wsrep_gtid_domain_id");
  want_for_gtids(gtids.origin, "wsrep_gtid_server");
  want_for_gtids(gtids.take_domain, "_Z27wsrep_gtid_domain_id_updateP7sys_varP3THD13enum_var_type");
  want_for_gtids(gtids.in_tables, "_Z23wsrep_get_SE_checkpointI19wsrep_server_gtid_tET_v");
  want_for_gtids(gtids.read_again, "_Z15wsrep_init_gtidv");
  want(gtids.take_position, "_Z25wsrep_start_position_initPKc",
       "a cluster that it begins with wsrep_gtid_mode goes on from the last GTID of its binary log");
}

}  // namespace hauberk::wsrep
