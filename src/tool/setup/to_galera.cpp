// `hauberk to-galera`: the configuration with which a member goes back to Galera.
#include <algorithm>
#include <array>
#include <filesystem>
#include <iostream>
#include <map>
#include <set>

#include "api/options/values.hpp"
#include "base/characters.hpp"
#include "base/format.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "mesh/address.hpp"
#include "net/transport.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/garb_file.hpp"
#include "tool/log.hpp"
#include "tool/options.hpp"
#include "tool/setup/galera_options.hpp"

namespace hauberk::tool {
namespace {

namespace grammar = base::options;
using assignments = std::vector<grammar::assignment>;
using variables = std::map<std::string, std::string>;

/// The last value of each.
variables variables_in(const assignments& lines) {
  variables all;
  for (const grammar::assignment& one : lines) all[one.key] = one.value;
  return all;
}

/// What the provider is given: the options in the cluster's address, and then its own.
assignments provider_options_in(variables set) {
  assignments all =
      grammar::parse_cluster_url(set["wsrep_cluster_address"]).value_or(grammar::cluster_url()).options;
  const std::string key(grammar::provider_options);
  if (const auto nested = grammar::parse_provider_options({key, set[key]}))
    all.insert(all.end(), nested->begin(), nested->end());
  return all;
}

std::string host_in(const std::string& address) {
  return base::options::parse_address(address).value_or(base::options::address()).host;
}

/// The host that a server has to announce with Galera, whose donors dial their joiners. Our provider needs
/// none. It is the configured one, unless that is a loopback address here, as Debian makes the machine's own
/// name. Else it is the address from which this machine reaches its peers. It sends nothing to them.
result<std::string> reachable_host(const config::values& node) {
  const std::string own = host_in(node.address);
  const auto is_local = [](const std::string& peer) { return mesh::is_loopback(host_in(peer)); };
  if (std::ranges::all_of(node.peers, is_local) && mesh::is_loopback(own)) return own;
  if (!own.empty() && !mesh::is_loopback(base::is_ip_address(own) ? own : net::own_address_towards(own)))
    return own;
  std::set<std::string> sources;
  for (const std::string& peer : node.peers) sources.insert(net::own_address_towards(host_in(peer)));
  sources.erase("");
  if (!std::ranges::all_of(node.peers, is_local)) std::erase_if(sources, mesh::is_loopback);
  if (sources.size() == 1) return *sources.begin();
  return error(
      errc::bad_option,
      "Galera needs the address at which the other servers reach this one, and this machine " +
          (sources.empty() ? "finds no route to them" : "has several (" + base::join(sources, ", ") + ")") +
          ": name it with --address");
}

std::string installed_provider() {
  constexpr std::array places{"/usr/lib/galera/libgalera_smm.so", "/usr/lib64/galera/libgalera_smm.so",
                              "/usr/lib64/galera-4/libgalera_smm.so"};
  std::error_code unknown;
  for (const char* one : places)
    if (std::filesystem::exists(one, unknown)) return one;
  return {};
}

/// A line of a my.cnf.
std::string setting(std::string_view name, std::string_view value) {
  std::string text;
  for (const char one : value) {
    if (one == '"' || one == '\\' || one == '\n') text += '\\';
    text += one == '\n' ? 'n' : one;
  }
  const bool is_plain = value.find_first_of("\"'\\#; \t\n") == value.npos;
  return fmt::format("{0}={2}{1}{2}\n", name, text, is_plain ? "" : "\"");
}

std::string losses(const galera_options& options, const config::values& node) {
  std::string text;
  for (auto [key, words] : options.lost) {
    std::ranges::replace_if(key, base::is_control, '?');
    text += fmt::format("#   {}: {}\n", key, words);
  }
  if (node.encrypted)
    text += "#   Revocations: Galera reads no CRL, so it accepts every certificate that you have revoked.\n";
  return text.empty() ? text : "# What is lost:\n" + text;
}

/// With Galera the script's own connection crosses the network.
struct copying {
  std::string server_lines, script_lines, needs;
};

void open_script_port(variables set, variables script, const std::string& host, copying& to) {
  const auto listens = grammar::parse_address(set["wsrep_sst_receive_address"]);
  if (listens && mesh::is_loopback(listens->host))
    to.server_lines +=
        setting("wsrep_sst_receive_address", grammar::join_address(host, listens->port.value_or(4444)));
  std::vector<std::string> kept = grammar::split_list(script["sockopt"]);
  const auto binds_locally = [](const std::string& one) {
    const auto at = one.starts_with("bind=") ? grammar::parse_address(one.substr(5)) : std::nullopt;
    return at && mesh::is_loopback(at->host);
  };
  if (std::erase_if(kept, binds_locally) != 0) to.script_lines += setting("sockopt", base::join(kept, ","));
}

result<void> encrypt_script(variables set, variables script, const tls::settings& tls, copying& to) {
  const std::string method = set["wsrep_sst_method"].empty() ? "rsync" : set["wsrep_sst_method"];
  const bool is_rsync = method.starts_with("rsync");
  if (!is_rsync && method != "mariabackup") {
    to.needs +=
        "# Galera does not encrypt an SST. See to it that the script of your wsrep_sst_method does.\n";
    return {};
  }
  if (is_rsync)
    to.needs += "# Install the package stunnel4 (on Red Hat's family: stunnel), which encrypts an SST.\n";
  const std::string mode = grammar::lower(script["ssl_mode"]);
  const bool has_own_encryption =
      mode.empty() ? !is_rsync && !script["encrypt"].empty() && script["encrypt"] != "0" : mode != "disabled";
  if (has_own_encryption) return {};
  to.script_lines += setting("ssl-mode", "VERIFY_CA");
  if (!script["tkey"].empty() && !script["tca"].empty()) return {};
  if (!tls.password_file.empty())
    return error(errc::bad_option,
                 "with Galera the SST script has to encrypt by itself, and it cannot use a key that has a "
                 "passphrase: name other files with tca, tcert and tkey in the section [sst]");
  to.script_lines += setting("tca", tls.ca_file.empty() ? tls.cert_file : tls.ca_file) +
                     setting("tcert", tls.cert_file) + setting("tkey", tls.key_file);
  return {};
}

result<std::string> for_server(const to_galera_request& what, const config& read, const variables& set) {
  const config::values& node = read.inside();
  const std::string provider = what.provider.empty() ? installed_provider() : what.provider;
  if (provider.empty())
    return error(
        errc::bad_file,
        "Galera's provider is not installed: install the package galera-4, or name it with --provider");
  const auto host = what.address.empty() ? reachable_host(node) : what.address;
  if (!host) return host.error();
  const auto options = options_for_galera(provider_options_in(set), read, host->find(':') != host->npos);
  if (!options) return options.error();
  copying sst;
  const variables script = variables_in(sst_script_lines(what.config_file));
  open_script_port(set, script, *host, sst);
  if (auto done = node.encrypted ? encrypt_script(set, script, node.security, sst) : result<void>(); !done)
    return done.error();
  const std::uint16_t port =
      grammar::parse_address(node.address).value_or(grammar::address()).port.value_or(4567);
  return "# Takes this server back to Galera. It has to be read last: "
         "/etc/mysql/mariadb.conf.d/zzz-galera.cnf\n"
         "# (on Red Hat's family: /etc/my.cnf.d/zzz-galera.cnf). Remove it to return to Hauberk.\n"
         "# Galera also needs the ports for IST and SST between the servers, by default 4568 and 4444.\n" +
         sst.needs + losses(*options, node) + "[galera]\n" + setting("wsrep_provider", provider) +
         setting("wsrep_provider_options", options->line()) + setting("wsrep_cluster_name", node.group) +
         setting("wsrep_cluster_address", "gcomm://" + base::join(node.peers, ",")) +
         setting("wsrep_node_address", grammar::join_address(*host, port)) + sst.server_lines +
         (node.is_durable ? "# In the place of pc.durable.\ninnodb_flush_log_at_trx_commit=1\n" : "") +
         (sst.script_lines.empty() ? "" : "[sst]\n" + sst.script_lines);
}

// The service of garbd puts each value into single quotes, and has the shell evaluate that.
result<std::string> for_arbitrator(const std::string& path, const config& read) {
  const config::values& node = read.inside();
  auto lines = read_config_file(path, purpose::arbitrate);
  if (!lines) return lines.error();
  assignments given = provider_options_in(variables_in(*lines));
  std::ranges::copy_if(*lines, std::back_inserter(given), [](const auto& one) { return !one.is_shared; });
  // garbd has neither a cache nor a certifier, and refuses their options.
  std::erase_if(given, [](const grammar::assignment& one) {
    constexpr std::array of_links{"base_port", "evs.", "gmcast.", "pc.", "socket."};
    return one.key == "pc.durable" ||
           std::ranges::none_of(of_links, [&](const char* start) { return one.key.starts_with(start); });
  });
  const bool is_ipv6 =
      std::ranges::any_of(node.peers, [](const std::string& one) { return one.starts_with('['); });
  const auto options = options_for_galera(given, read, is_ipv6);
  if (!options) return options.error();
  const std::string peers = base::join(node.peers, ","), line = options->line();
  if ((peers + node.group + line).find_first_of("'\n") != std::string::npos)
    return error(errc::bad_option, "the service of garbd cannot take a name or a path that has a quote");
  return fmt::format(
      "# The settings of garbd: /etc/default/garb (on Red Hat's family: /etc/sysconfig/garb).\n{}{}"
      "GALERA_NODES='{}'\nGALERA_GROUP='{}'\nGALERA_OPTIONS='{}'\n",
      node.encrypted ? "# Let the user of its service read the key.\n" : "", losses(*options, node), peers,
      node.group, line);
}

/// For a server, a file that overrides its configuration. For an arbitrator, the settings of garbd.
result<std::string> config_for_galera(const to_galera_request& what) {
  const std::string& path = what.config_file;
  const assignments lines = all_server_lines(path);
  if (loads_galera(lines) || garb_text_of(path))
    return error(errc::bad_option, path + " is a configuration for Galera already");
  const bool is_host = base::is_ip_address(what.address) ||
                       (what.address.find(':') == std::string::npos && grammar::parse_address(what.address));
  if (!what.address.empty() && !is_host)
    return error(errc::bad_option, "--address: expected a host name or an IP address, without a port");
  const auto read = read_options(path, {});
  if (!read) return read.error();
  if (read->inside().arbitrator) return for_arbitrator(path, *read);
  if (!read->inside().is_server || lines.empty())
    return error(errc::bad_option,
                 path + " is not the configuration of a MariaDB server or of its arbitrator");
  return for_server(what, *read, variables_in(lines));
}

}  // namespace

int run_to_galera(const to_galera_request& what) {
  const auto text = config_for_galera(what);
  if (!text) return logger("info").said(exit_code_of(text.error().code), "to-galera: " + text.error().text);
  std::cout << *text;
  return done;
}

}  // namespace hauberk::tool
