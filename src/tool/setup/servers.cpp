#include "tool/setup/servers.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "link/greeting.hpp"
#include "tool/server_file.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t server_name_bytes_max = 64;  ///< of a certificate's common name
constexpr std::size_t host_bytes_max = 253;
constexpr const char* provider_file = "/usr/lib/hauberk/libhauberk_wsrep.so";

/// The folder for a member's certificates on every system, the name of its configuration in the folder that
/// `hauberk setup` writes, and its account.
struct destination {
  const char *certificates, *config, *owner;
};
constexpr destination of_server{"/etc/mysql/hauberk", "90-hauberk.cnf", "mysql"};
constexpr destination of_arbitrator{"/etc/hauberk/certificates", "arbitrator.cnf", "hauberk"};
const destination& destination_of(const server& one) { return one.is_arbitrator ? of_arbitrator : of_server; }

bool is_host_name(std::string_view text, std::size_t bytes_max) {
  const auto is_letter = [](unsigned char c) { return c < 128 && std::isalnum(c) != 0; };
  const auto is_allowed = [&](unsigned char c) { return is_letter(c) || c == '-' || c == '.' || c == '_'; };
  return !text.empty() && text.size() <= bytes_max && is_letter(static_cast<unsigned char>(text.front())) &&
         std::ranges::all_of(text, is_allowed);
}

/// A file or folder of the authority has this name, or the key of another server.
bool is_reserved(const std::string& name) {
  constexpr std::array taken{"authority", "ca", "ca-next", "ca-old", "ca-bundle", "crl"};
  return std::ranges::find(taken, name) != taken.end() || name.ends_with("-key");
}

/// Other machines can dial it.
bool is_usable_address(const std::string& host) {
  if (base::is_ip_address(host))
    return host != "0.0.0.0" && host != "::" && host != "::1" && !host.starts_with("127.");
  const bool is_broken_number = host.find_first_not_of("0123456789.") == std::string::npos;
  return is_host_name(host, host_bytes_max) && !is_broken_number && base::options::lower(host) != "localhost";
}

result<server> read_server(const std::string& text) {
  const auto wrong = [&](const std::string& why) {
    return error(errc::bad_option, "'" + link::printable(text, 255) + "' " + why);
  };
  const std::vector<std::string> parts = base::options::split_list(text);
  if (parts.size() > 2 || std::ranges::count(text, ',') + 1 != std::ssize(parts))
    return wrong("is no server: write NAME or NAME,ADDRESS, with blanks only between the servers");
  server made{parts.front(), parts.size() == 2 ? parts.back() : ""};
  if (!is_host_name(made.name, server_name_bytes_max))
    return wrong(
        "has no usable name: use up to 64 letters, digits, '-', '.' and '_', and give an IPv6 address as "
        "NAME,ADDRESS");
  if (is_reserved(base::options::lower(made.name)))
    return wrong(
        "is a name that the folder needs for other files: choose another, and give the host as NAME,ADDRESS");
  if (made.address.starts_with('[') && made.address.ends_with(']'))
    made.address = made.address.substr(1, made.address.size() - 2);
  if (!is_usable_address(made.address.empty() ? made.name : made.address))
    return wrong(
        "has no address that other servers can reach: give a host name or an IP address, without a port");
  return made;
}

/// As it stands in a list of addresses.
std::string host_of(const server& one) {
  if (one.address.empty()) return one.name;
  return one.address.find(':') == std::string::npos ? one.address : "[" + one.address + "]";
}

/// Lines of install.sh that set `config`, and fail unless the server's packages are installed.
std::string server_checks(bool is_durable) {
  // An older provider would ignore the option, and InnoDB would not sync either.
  constexpr const char* durable_check =
      R"sh(grep -qF pc.durable $provider || fail "upgrade the package $package first: it lacks pc.durable"
)sh";
  return fmt::format(R"sh(config=/etc/mysql/mariadb.conf.d/{config} package=hauberk-wsrep provider={provider}
if [ -d /etc/my.cnf.d ] && ! {{ [ -d /etc/mysql/mariadb.conf.d ] && [ -e /etc/mysql/my.cnf ]; }}; then
  # Red Hat's family. The server reads the files in alphabetical order, and galera.cnf must not override ours.
  config=/etc/my.cnf.d/zz-hauberk.cnf package=hauberk
  grep -qs '^[[:space:]]*!includedir[[:space:]]*/etc/my.cnf.d' /etc/my.cnf ||
    fail "the server would not read $config: add the line '!includedir /etc/my.cnf.d' to the end of /etc/my.cnf"
fi
[ -d "${{config%/*}}" ] && id mysql >/dev/null 2>&1 || fail "install the package mariadb-server first"
if command -v mariadb-install-db >/dev/null; then  # else MariaDB's programs are not in this PATH
  for program in wsrep_sst_rsync galera_new_cluster; do
    command -v $program >/dev/null ||
      fail "$program is missing: install the package mariadb-server-galera first (MariaDB's own RPM is MariaDB-server-galera)"
  done
fi
[ -e $provider ] || fail "install the package $package first, or unpack Hauberk's portable archive"
{durable_check}if unit=$(systemctl cat mariadb 2>/dev/null) && ! echo "$unit" | grep -qE 'galera_recovery|wsrep.start.position'; then
  echo "warning: mariadb.service does not run galera_recovery, so this server does not find its position after a crash." \
    "See 'Start a server after a crash' in the manual" >&2
fi
)sh",
                     fmt::arg("config", of_server.config), fmt::arg("provider", provider_file),
                     fmt::arg("durable_check", is_durable ? durable_check : ""));
}

/// Lines of install.sh for a confined server. The rules go in also before MariaDB's package has a profile,
/// since an upgrade may bring one. SELinux's switch allows more than we need, so that is left to the
/// operator.
constexpr const char* confinement_lines = R"sh(rules=/etc/apparmor.d/local/mariadbd
if [ -d ${rules%/*} ] && [ -e /usr/lib/hauberk/apparmor-rules ] && ! grep -qs hauberk/apparmor-rules $rules; then
  printf '\ninclude if exists "/usr/lib/hauberk/apparmor-rules"\n' >>$rules
  echo "added Hauberk's AppArmor rules to $rules"
  [ ! -e /etc/apparmor.d/mariadbd ] || ! aa-enabled --quiet 2>/dev/null || apparmor_parser --replace /etc/apparmor.d/mariadbd
fi
if [ "$(getenforce 2>/dev/null)" = Enforcing ] && getsebool mysql_connect_any 2>/dev/null | grep -q ' off$'; then
  echo "warning: SELinux keeps this server from giving an SST. Allow it: setsebool -P mysql_connect_any on" >&2
fi
)sh";

/// As `server_checks`, for an arbitrator. The archive has its service, but neither its folder nor its
/// account.
std::string arbitrator_checks() {
  return fmt::format(R"sh(config=/etc/hauberk/{}
[ -d /etc/hauberk ] || [ -e /usr/lib/systemd/system/hauberk-arbitrator.service ] ||
  fail "install the package hauberk-arbitrator first (on Red Hat's family: hauberk), or unpack Hauberk's portable archive"
id hauberk >/dev/null 2>&1 ||
  fail "the user hauberk is missing: install the package hauberk-arbitrator first, or run systemd-sysusers if you use the archive"
)sh",
                     of_arbitrator.config);
}

/// Lines of install.sh that fail at another machine of the cluster. A machine that looks like none passes.
std::string machine_check(const server& one, const std::vector<server>& all) {
  const auto name_and_host = [](const server& each) {
    return each.name + "," + (each.address.empty() ? each.name : each.address);
  };
  return fmt::format(R"sh(# Which member is this machine? Its addresses decide, and else its host name.
short() {{ echo "${{1%%.*}}" | tr '[:upper:]' '[:lower:]'; }}
if [ "${{1-}}" != --here ]; then
  addresses=$(hostname -I 2>/dev/null | tr -s ' ' '\n') by_address='' by_name=''
  own_name=$(hostname 2>/dev/null || uname -n)
  for member in {members}; do
    name=${{member%,*}} host=${{member#*,}}
    if timeout 5 getent ahosts "$host" | cut -d ' ' -f 1 | grep -qFx "$addresses"; then
      by_address="$by_address $name"
    fi
    case $(short "$own_name") in "$(short "$name")" | "$(short "$host")") by_name="$by_name $name" ;; esac
  done
  found=${{by_address:-$by_name}}
  case "$found " in
    ' ' | *' {name} '*) ;;
    *) fail "this folder is for {name}, but this machine seems to be$found. If it really is {name}, add --here" ;;
  esac
fi
)sh",
                     fmt::arg("name", one.name), fmt::arg("members", base::join(all, " ", name_and_host)));
}

std::string history_key_of(const server& one) {
  return destination_of(one).certificates + std::string("/history.key");
}

/// Lines of install.sh. The key never leaves its machine, and one that is there may already be in use.
std::string history_key_lines(const server& one) {
  return fmt::format(R"sh(if [ ! -s {key} ]; then
  od -An -N32 -tx1 /dev/urandom | tr -d ' \n' | install -m 600 -o {owner} -g {owner} /dev/stdin {key}
  [ -s {key} ] || fail "cannot make {key}"
  echo "made {key}, the key of the history file"
fi
)sh",
                     fmt::arg("key", history_key_of(one)), fmt::arg("owner", destination_of(one).owner));
}

std::string config_for_arbitrator(const server& one, const std::vector<server>& all, cluster_choices chosen) {
  constexpr const char* durable_lines =
      R"(# The state folder then has the newest transactions, in clear unless gcache.encryption_key_file names a key.
pc.durable = yes
)";
  return fmt::format(
      R"(# The arbitrator {name} of a MariaDB cluster that replicates with Hauberk. Check it with:
#   hauberk doctor --config /etc/hauberk/arbitrator.cnf
node.profile = mariadb
pc.arbitrator = yes
node.name = {name}
node.state_dir = {state}
{address}gmcast.peers = {hosts}
socket.ssl_cert = {folder}/{name}.pem
socket.ssl_key = {folder}/{name}-key.pem
socket.ssl_ca = {folder}/ca.pem
socket.ssl_identity = name
{durable}{history_key}# The servers' wsrep_cluster_name.
group.name = my_wsrep_cluster
)",
      fmt::arg("name", one.name), fmt::arg("state", arbitrator_folder),
      fmt::arg("history_key",
               chosen.encrypts_history ? "gcache.encryption_key_file = " + history_key_of(one) + "\n" : ""),
      fmt::arg("durable", chosen.is_durable ? durable_lines : "pc.durable = no\n"),
      fmt::arg("folder", of_arbitrator.certificates), fmt::arg("hosts", base::join(all, ",", host_of)),
      fmt::arg("address", one.address.empty() ? "" : "node.address = " + host_of(one) + "\n"));
}

}  // namespace

result<std::vector<server>> read_servers(const std::vector<std::string>& servers,
                                         const std::vector<std::string>& arbitrators) {
  std::vector<std::string> texts = servers;
  texts.insert(texts.end(), arbitrators.begin(), arbitrators.end());
  if (texts.size() > base::limits::members_max)
    return error(errc::bad_option,
                 fmt::format("a cluster has {} servers at most", base::limits::members_max));
  std::vector<server> all;
  for (const std::string& text : texts) {
    auto one = read_server(text);
    if (!one) return one.error();
    for (const server& other : all) {
      if (base::options::lower(other.name) == base::options::lower(one->name))
        return error(errc::bad_option, "two servers are called " + one->name);
      if (base::options::lower(host_of(other)) == base::options::lower(host_of(*one)))
        return error(errc::bad_option,
                     other.name + " and " + one->name + " have the same address, " + host_of(other));
    }
    one->is_arbitrator = all.size() >= servers.size();
    all.push_back(std::move(*one));
  }
  return all;
}

const char* config_name_for(const server& one) { return destination_of(one).config; }

std::string config_for(const server& one, const std::vector<server>& all, cluster_choices chosen) {
  const bool is_durable = chosen.is_durable;
  if (one.is_arbitrator) return config_for_arbitrator(one, all, chosen);
  constexpr const char* flush_lines = R"(
# With pc.durable=yes a commit is on the disks of a majority before its client gets OK, so InnoDB need not sync it.
# Set this to 1 before you switch that option off, if you enable the binary log, or if a tool such as Pacemaker
# chooses the server that bootstraps.
innodb_flush_log_at_trx_commit=2
)";
  constexpr const char* strict_lines = R"(
# A read sees all that was committed before it, at any server. With 0 reads are faster, and may be stale.
# Dumps need 0: see "Strict isolation" in the manual.
wsrep_sync_wait=1
# A transaction fails with error 1020 if it changes a row that another one has changed since its snapshot.
# With OFF it overwrites that change unseen.
loose-innodb_snapshot_isolation=ON
)";
  constexpr const char* script_tls_lines =
      R"(# Otherwise a certificate for clients makes the rsync script demand stunnel. All servers need the same value.
ssl-mode=DISABLED
)";
  return fmt::format(
      R"(# The server {name} of a cluster that replicates with Hauberk. Check it with:
#   hauberk doctor --config /etc/mysql/my.cnf    (on Red Hat's family: /etc/my.cnf)
[galera]
wsrep_on=ON
wsrep_provider={provider}
wsrep_provider_options="socket.ssl_cert={folder}/{name}.pem;socket.ssl_key={folder}/{name}-key.pem;socket.ssl_ca={folder}/ca.pem;socket.ssl_identity=name{history_key}{durable}"
wsrep_cluster_address=gcomm://{hosts}
wsrep_node_name={name}
{address}binlog_format=ROW
innodb_autoinc_lock_mode=2
# A write that would stay at this server, as one to a MyISAM table would, is an error.
wsrep_mode=DISALLOW_LOCAL_GTID
# If you enable the binary log, a power cut leaves no gap in it.
sync_binlog=1
{flush}{strict}
# Full copies travel over the provider's encrypted port, so their scripts listen on this machine only.
# At each start MariaDB warns that this address is not reachable from other servers. That is harmless.
wsrep_sst_receive_address=127.0.0.1:4444
[sst]
sockopt=bind=127.0.0.1
{script_tls})",
      fmt::arg("script_tls", chosen.disables_script_tls ? script_tls_lines : ""), fmt::arg("name", one.name),
      fmt::arg("provider", provider_file),
      fmt::arg("durable", is_durable ? ";pc.durable=yes" : ";pc.durable=no"),
      fmt::arg("history_key",
               chosen.encrypts_history ? ";gcache.encryption_key_file=" + history_key_of(one) : ""),
      fmt::arg("strict", chosen.is_strict ? strict_lines : ""),
      fmt::arg("flush", is_durable ? flush_lines : ""), fmt::arg("folder", of_server.certificates),
      fmt::arg("hosts", base::join(all, ",", host_of)),
      fmt::arg("address", one.address.empty() ? "" : "wsrep_node_address=" + host_of(one) + "\n"));
}

std::string installer_for(const server& one, const std::vector<server>& all, cluster_choices chosen) {
  const destination& to = destination_of(one);
  return fmt::format(
      R"sh(#!/bin/sh
# Installs the key, the certificates and the configuration of {name}. It restarts nothing.
set -eu
cd "$(dirname "$0")"
fail() {{ echo "install.sh: $*" >&2; exit 1; }}
[ "$(id -u)" = 0 ] || fail "run this with sudo"
{package_checks}{machine_check}for key in {folder}/*-key.pem; do
  [ ! -e "$key" ] || [ "$key" = {folder}/{name}-key.pem ] ||
    fail "this folder is for {name}, and this machine has $key. To rename the server, remove {folder} first"
done
# While a CA is replaced, the old and the new file have one certificate in common. Its signature shows that.
if [ -e {folder}/ca.pem ]; then
  grep -B 2 'END CERTIFICATE' ca.pem | grep -E '^.{{64}}$' | grep -qFxf - {folder}/ca.pem ||
    fail "this machine trusts another CA. To move it to another cluster, remove {folder} first"
fi

install -d -m 755 {folder}
install -m 600 -o {owner} -g {owner} {name}-key.pem {folder}
install -m 644 {name}.pem ca.pem {folder}
echo "installed the key and the certificates of {name} in {folder}"
{history_key}
keys=$(grep -s '^[^#]*{folder}/[^/]*-key\.pem' $config || true)
if [ -n "$keys" ] && ! echo "$keys" | grep -qF {folder}/{name}-key.pem; then
  mv $config $config.old
  echo "moved $config to $config.old: it names the key of another member"
fi
if [ -e $config ] && [ "$(cat {config})" != "$(cat $config)" ]; then  # small images have no cmp
  echo "kept $config as it is: it differs from {config} in this folder, so compare the two"
else
  install -m 644 {config} $config
  echo "installed $config"
fi
{confinement}echo "remove $PWD now: it holds a private key"
)sh",
      fmt::arg("name", one.name), fmt::arg("machine_check", machine_check(one, all)),
      fmt::arg("package_checks", one.is_arbitrator ? arbitrator_checks() : server_checks(chosen.is_durable)),
      fmt::arg("history_key", chosen.encrypts_history ? history_key_lines(one) : ""),
      fmt::arg("confinement", one.is_arbitrator ? "" : confinement_lines),
      fmt::arg("folder", to.certificates), fmt::arg("config", to.config), fmt::arg("owner", to.owner));
}

}  // namespace hauberk::tool
