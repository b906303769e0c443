// What `hauberk doctor` says about the settings of a MariaDB server that are not the provider's.
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <set>
#include <string>

#include "base/format.hpp"
#include "mesh/address.hpp"
#include "tool/doctor/checks.hpp"
#include "tool/server_file.hpp"
#include "wsrep/server/configuration.hpp"

namespace hauberk::tool {
namespace {

using tls::finding;
using tls::grade;

/// A server's variables, as its files set them: the last line counts.
class server_variables {
 public:
  explicit server_variables(const std::vector<base::options::assignment>& lines) : lines_(lines) {}

  /// Nothing if no line sets it. `skip_NAME` and the like count as a value.
  [[nodiscard]] std::optional<std::string> as_written(const std::string& name) const {
    for (auto line = lines_.rbegin(); line != lines_.rend(); ++line) {
      const std::string key = base::options::lower(line->key);
      const bool is_it =
          name.starts_with(key) && 3 * key.size() > 2 * name.size();  // the server allows a prefix
      if (is_it) return line->value;
      if (key == "enable_" + name) return "on";
      if (key == "skip_" + name || key == "disable_" + name) return "off";
    }
    return std::nullopt;
  }
  /// The same in lower case.
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const {
    const auto value = as_written(name);
    return value ? std::optional(base::options::lower(*value)) : std::nullopt;
  }
  /// The server takes "yes" for off.
  [[nodiscard]] bool is_on(const std::string& name) const {
    const auto value = find(name);
    return value == "on" || value == "true" || value == "1";
  }
  [[nodiscard]] std::uint64_t number(const std::string& name, std::uint64_t if_unset) const {
    const auto value = find(name);
    return value ? base::options::parse_number(*value).value_or(0) : if_unset;
  }

  /// `how` is the grade if it is not `is_good`; `if_unset` is the server's default, for people.
  [[nodiscard]] finding judge(const std::string& name, bool is_good, const std::string& expected,
                              const std::string& if_unset, const std::string& otherwise,
                              grade how = grade::warning) const {
    const std::optional<std::string> value = find(name);
    const std::string got = !value ? "the default, " + if_unset : value->empty() ? "an empty value" : *value;
    if (is_good) return tls::good(name, got);
    return {how,
            name,
            expected,
            got,
            otherwise + ". Set " + name + "=" + expected,
            value ? "it is set to " + got : "it is not set, and the default is " + if_unset};
  }
  /// For a setting of which no value is wrong.
  [[nodiscard]] finding explain(const std::string& name, const std::string& if_unset,
                                const char* meaning) const {
    finding made = judge(name, true, "", if_unset, "");
    made.change = meaning;
    return made;
  }

 private:
  const std::vector<base::options::assignment>& lines_;
};

finding examine_bind_address(const server_variables& set) {
  const std::string value = set.find("bind_address").value_or("");
  const std::vector<std::string> hosts = base::options::split_list(value);
  if (hosts.empty()) return tls::good("bind_address", "the default, all addresses");
  return tls::good("bind_address", value,
                   std::ranges::all_of(hosts, mesh::is_loopback)
                       ? "only clients on this machine can connect; replication does not depend on it"
                       : "");
}

std::vector<std::string> as_arguments(const std::vector<base::options::assignment>& lines) {
  std::vector<std::string> arguments;
  arguments.reserve(lines.size());
  for (const auto& line : lines) arguments.push_back("--" + line.key + "=" + line.value);
  return arguments;
}

/// The provider brings a copy to the script that takes it, so that has to listen on this machine only. For
/// rsync the provider sees to that.
void examine_receiver(const server_variables& set, const wsrep::configuration& configured,
                      std::vector<finding>& found) {
  const std::string name = "wsrep_sst_receive_address",
                    method = set.find("wsrep_sst_method").value_or("rsync");
  const auto address = base::options::parse_address(set.find(name).value_or(""));
  const bool is_local_port = address && mesh::is_loopback(address->host) && address->port;
  if (method == "mysqldump")
    found.push_back(set.judge(name, is_local_port, "127.0.0.1:" + set.find("port").value_or("3306"), "AUTO",
                              "an SST by mysqldump needs this server's local port for clients"));
  if (method == "mariabackup" && configured.backup_bind_address().empty())
    found.push_back(
        {grade::warning, "sockopt", "bind=127.0.0.1", "no bind address",
         "add sockopt=bind=127.0.0.1 to the section [sst]",
         "any machine can reach the script that receives an SST, and write to the data directory"});
}

/// In a durable cluster without a binary log no value is wrong by itself.
finding examine_flush(const server_variables& set, bool is_durable, bool has_log_bin, const char* short_log) {
  const std::string name = "innodb_flush_log_at_trx_commit";
  const bool syncs = set.number(name, 1) % 2 == 1;
  if (is_durable && !has_log_bin)
    return set.explain(name, "1",
                       syncs ? "2 is faster and as safe, unless a tool such as Pacemaker or a Kubernetes "
                               "operator chooses the server that bootstraps"
                             : "set it to 1 if a tool such as Pacemaker or a Kubernetes operator chooses the "
                               "server that bootstraps");
  return set.judge(name, syncs, "1", "1",
                   is_durable ? short_log
                              : "without pc.durable=yes, acknowledged commits are lost if all servers lose "
                                "power, and with 0 also if all crash");
}

finding examine_provider(const std::string& path, bool is_galera) {
  const std::string name = "wsrep_provider", usual = "/usr/lib/hauberk/libhauberk_wsrep.so";
  std::error_code unknown;
  if (is_galera)
    return {grade::warning,
            name,
            "Hauberk's provider",
            "Galera's",
            "set " + name + "=" + usual,
            "the server loads Galera's provider instead of Hauberk's"};
  // The loader searches for a name without a folder.
  const bool is_missing = path.starts_with('/') && !std::filesystem::is_regular_file(path, unknown);
  if (!is_missing && !path.empty() && base::options::lower(path) != "none") return tls::good(name, path);
  return {grade::bad,
          name,
          "the provider's file",
          "'" + path + "', which is no file",
          "install the package hauberk-wsrep (on Red Hat's family: hauberk), and set " + name + "=" + usual,
          "the server cannot load its provider, since '" + path + "' is no file"};
}

/// `bootstrap` is the setting that makes the server bootstrap, if any does.
finding examine_cluster_address(const std::optional<std::string>& address, const std::string& bootstrap) {
  const std::string name = "wsrep_cluster_address", expected = "gcomm:// and the list of all servers";
  if (!address || !address->starts_with("gcomm://"))
    return {address ? grade::bad : grade::warning,
            name,
            expected,
            address ? "'" + *address + "'" : "nothing",
            "list all servers, as in " + name + "=gcomm://db1,db2,db3",
            (address ? "'" + *address + "' does not begin with gcomm://" : "it is not set") +
                ", so the server does not join"};
  if (bootstrap.empty()) return tls::good(name, *address);
  return {grade::warning,
          name,
          expected + ", and no setting that bootstraps",
          bootstrap,
          "correct the file, and bootstrap with `galera_new_cluster` only",
          "the configuration has " + bootstrap +
              ", so the server tries to bootstrap at every start, and can become a second primary cluster"};
}

/// Settings by which what clients write does not reach the other servers as it is.
void examine_bypasses(const server_variables& set, std::vector<finding>& found) {
  const auto examine_filter = [&](const char* name, const std::string& harm) {
    if (const auto rule = set.as_written(name))
      found.push_back({grade::warning, name, "no filter", "'" + *rule + "'", harm + ". Remove that line",
                       "this filter is set to '" + *rule + "'"});
  };
  for (const char* name : {"binlog_do_db", "binlog_ignore_db"})
    examine_filter(name, "writes to a database that it leaves out are not replicated, so the servers differ");
  for (const char* name :
       {"replicate_do_db", "replicate_ignore_db", "replicate_do_table", "replicate_ignore_table",
        "replicate_wild_do_table", "replicate_wild_ignore_table", "replicate_rewrite_db"})
    examine_filter(
        name,
        "it also changes what this server applies of the other servers' writes, so the servers can differ");
  if (const auto method = set.find("wsrep_osu_method"); method == "rsu" || method == "1")
    found.push_back({grade::warning, "wsrep_OSU_method", "TOI", *method, "remove that line",
                     "it is set to RSU, so DDL is not replicated, and the servers differ"});
  const std::string format = set.find("wsrep_forced_binlog_format").value_or("none");
  if (format == "statement" || format == "mixed" || format == "0" || format == "1")
    found.push_back({grade::warning, "wsrep_forced_binlog_format", "NONE", format, "remove that line",
                     "it is set to " + format + ", so a statement can have another result at each server"});
}

bool is_installed(const std::string& program) {
  const char* const path = std::getenv("PATH");
  for (const std::string_view folder : base::split(path == nullptr ? "" : path, ':'))
    if (::access((std::filesystem::path(folder) / program).c_str(), X_OK) == 0) return true;
  return false;
}

/// MariaDB 12.3 has all scripts for clusters in a package of their own, and Red Hat has some of them there.
void examine_server_package(std::vector<finding>& found) {
  if (!is_installed("mariadb-install-db")) return;  // the server has another PATH
  const bool has_sst_scripts = is_installed("wsrep_sst_rsync");
  if (has_sst_scripts && is_installed("galera_new_cluster")) return;
  const std::string script = has_sst_scripts ? "galera_new_cluster" : "wsrep_sst_rsync";
  found.push_back({has_sst_scripts ? grade::warning : grade::bad, "packages",
                   "MariaDB's scripts for clusters", "no " + script + " in the PATH",
                   "install the package mariadb-server-galera (MariaDB's own RPM is MariaDB-server-galera)",
                   "MariaDB's script " + script + " is not in the PATH"});
}

/// The SST scripts of MariaDB 10.11.19, 11.8.9, 12.3.3 and later fail if they cannot set up the TLS that
/// their settings ask for. Earlier ones go on without it.
void examine_script_tls(const server_variables& set, const server_variables& script,
                        std::vector<finding>& found) {
  if (!is_installed("wsrep_sst_rsync")) return;
  const auto value_of = [&](const std::string& name) {  // the server's groups come first for the scripts
    const std::string value = set.find(name).value_or("");
    return value.empty() ? script.find(name).value_or("") : value;
  };
  const auto has_any = [&](std::initializer_list<const char*> names) {
    return std::ranges::any_of(names, [&](const char* name) { return !value_of(name).empty(); });
  };
  const std::string method = set.find("wsrep_sst_method").value_or("rsync"), mode = value_of("ssl_mode");
  if (mode == "disabled") return;
  const bool has_key = has_any({"ssl_key", "tkey", "ssl_server_key", "ssl_client_key"});
  const bool has_ca = has_any({"ssl_ca", "ssl_capath", "tca", "tcapath", "ssl_server_ca", "ssl_client_ca"});
  const std::string change =
      "the provider relays the SST over its own port, so you can set ssl-mode=DISABLED in [sst] at all "
      "servers";
  if (method.starts_with("rsync") && (!mode.empty() || has_key || has_ca) && !is_installed("stunnel"))
    found.push_back({grade::warning, "ssl-mode", "DISABLED, or the program stunnel",
                     mode.empty() ? "no value, and settings for TLS" : mode, change,
                     "the settings ask the rsync script for TLS, and its current versions then fail, since "
                     "stunnel is not installed"});
  if (method == "mariabackup" && !mode.empty() && !has_key && !has_any({"encrypt"}))
    found.push_back(
        {grade::warning, "ssl-mode", "DISABLED, or ssl-cert and ssl-key", mode, change,
         "it is set to " + mode +
             " without ssl-cert and ssl-key, so current versions of the mariabackup script fail"});
}

/// It says nothing if MariaDB's own scripts are not in the PATH: the server then has another one.
void examine_sst_method(const server_variables& set, std::vector<finding>& found) {
  const std::string name = "wsrep_sst_method", method = set.as_written(name).value_or("rsync");
  if (method == "skip" || !is_installed("wsrep_sst_rsync")) return;
  const auto lacks = [&](grade how, const std::string& program, const std::string& change) {
    if (is_installed(program)) return false;
    found.push_back({how, name, "the program " + program + " for " + method, "none in the PATH", change,
                     fmt::format("the method {} needs the program {}, which is not in the PATH, so the "
                                 "server can neither receive nor send an SST",
                                 method, program)});
    return true;
  };
  if (lacks(grade::bad, "wsrep_sst_" + method, "set " + name + " to rsync or mariabackup")) return;
  if (method.starts_with("rsync") && lacks(grade::bad, "rsync", "install the package rsync")) return;
  if (method == "mariabackup" &&
      ((!is_installed("mariabackup") &&
        lacks(grade::bad, "mariadb-backup", "install the package mariadb-backup")) ||
       lacks(grade::warning, "socat", "install the package socat, unless [sst] has another transferfmt")))
    return;
  found.push_back(tls::good(name, method));
}

/// Options for backups also leave tables out of an SST. MariaDB's script overrides only `databases-exclude`.
void examine_backup_filters(const server_variables& set, const std::string& path,
                            std::vector<finding>& found) {
  if (set.find("wsrep_sst_method") != "mariabackup") return;
  const auto is_of_backups = [](std::string_view group) {
    return group == "mariabackup" || group == "mariadb-backup" || group == "xtrabackup";
  };
  const std::set<std::string> filters{"tables", "tables_exclude", "tables_file", "databases",
                                      "databases_file"};
  const my_cnf file = read_my_cnf(path, is_of_backups).value_or(my_cnf());
  for (const my_cnf::setting& one : file.settings)
    if (const std::string name = variable_of(one.name); filters.contains(name))
      found.push_back(
          {grade::warning, name, "no filter", "'" + one.value.value_or("") + "'",
           "move that option to the command line of your backups",
           "this filter for backups is set to '" + one.value.value_or("") +
               "', so a server that takes an SST from this one lacks the tables that it leaves out"});
}

}  // namespace

server_findings examine_server(const std::vector<base::options::assignment>& lines, const std::string& path,
                               bool has_bootstrap_option, bool is_durable) {
  const server_variables set(lines);
  const std::string provider = set.as_written("wsrep_provider").value_or("");
  const std::optional<std::string> address = set.as_written("wsrep_cluster_address");
  const auto url = base::options::parse_cluster_url(address.value_or(""));
  const std::string bootstrap = url && url->hosts.empty()        ? "gcomm:// without servers"
                                : set.is_on("wsrep_new_cluster") ? "wsrep_new_cluster"
                                : has_bootstrap_option           ? "pc.bootstrap"
                                                                 : "";
  const std::optional<std::string> format = set.find("binlog_format");  // else its command line may have it
  const bool waits_before_reads =
      set.number("wsrep_sync_wait", 0) % 2 == 1 || set.is_on("wsrep_causal_reads");
  const bool has_log_bin = set.find("log_bin").value_or("off") != "off";
  constexpr const char* short_log = "after a power cut the binary log can lack commits that the tables have";
  std::vector<finding> found{
      set.judge("wsrep_on", set.is_on("wsrep_on"), "ON", "OFF", "the server does not replicate",
                set.find("wsrep_on") ? grade::bad : grade::warning),
      examine_provider(provider, loads_galera(lines)),
      examine_cluster_address(address, bootstrap),
      set.judge("binlog_format", format == "row" || format == "2", "ROW", "MIXED",
                "the server does not start", format ? grade::bad : grade::warning),
      set.judge("innodb_autoinc_lock_mode", set.number("innodb_autoinc_lock_mode", 1) == 2, "2", "1",
                "inserts from other servers can deadlock"),
      examine_bind_address(set),
      examine_flush(set, is_durable, has_log_bin, short_log),
      set.explain(
          "innodb_snapshot_isolation", "OFF before MariaDB 11.6.2",
          "with ON a transaction gets error 1020 instead of overwriting a change that it has not seen"),
      set.explain("wsrep_sync_wait", "0",
                  waits_before_reads
                      ? "reads see all that was committed at any server; dumps need 0 in their session"
                      : "a read can miss what was just committed at another server; 1 prevents that")};
  if (has_log_bin) {
    found.push_back(
        set.judge("sync_binlog", set.number("sync_binlog", 0) == 1, "1", "0",
                  is_durable ? short_log
                             : "with a binary log, acknowledged commits are lost if all servers lose power"));
  }
  const auto script_lines = sst_script_lines(path);
  const wsrep::configuration configured{.of_server = as_arguments(lines),
                                        .of_scripts = as_arguments(script_lines)};
  examine_receiver(set, configured, found);
  examine_bypasses(set, found);
  examine_server_package(found);
  examine_sst_method(set, found);
  examine_script_tls(set, server_variables(script_lines), found);
  examine_backup_filters(set, path, found);

  server_findings server{
      std::move(found), {}, !bootstrap.empty(), set.as_written("user").value_or(""), {provider}};
  for (const char* needed : {"wsrep_on", "wsrep_cluster_address", "binlog_format"})
    if (!set.find(needed)) server.missing.emplace_back(needed);
  for (const auto& line : lines) server.files.push_back(line.file);
  const std::filesystem::path tables = set.as_written("datadir").value_or("/var/lib/mysql");
  server.data_folders.push_back(tables);
  for (const char* name :
       {"innodb_data_home_dir", "innodb_log_group_home_dir", "innodb_undo_directory", "aria_log_dir_path"})
    if (const auto folder = set.as_written(name)) server.data_folders.push_back(tables / *folder);
  server.socket = set.as_written("socket").value_or("");
  server.encrypts_tables = configured.encrypts_tables();
  server.has_allow_list = !set.find("wsrep_allowlist").value_or("").empty();
  return server;
}

}  // namespace hauberk::tool
