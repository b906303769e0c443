// `hauberk setup`: for a MariaDB cluster, a folder for each server with all that it needs.
// The authority's folder is one of `hauberk certs`, and the only place where anything is made. The servers'
// folders are copies, so the command can be repeated after a renewal, or with more servers.
#include <algorithm>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <tuple>

#include "authority/pem_text.hpp"
#include "base/format.hpp"
#include "tls/files/file_text.hpp"
#include "tls/files/pem_file.hpp"
#include "tool/certs/ca_folder.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/setup/servers.hpp"

namespace hauberk::tool {
namespace {

constexpr const char* members_file = "members.txt";           ///< in the authority's folder
constexpr const char* durable_file = "durable.txt";           ///< likewise
constexpr const char* relaxed_file = "not-strict.txt";        ///< likewise
constexpr const char* script_tls_file = "no-script-tls.txt";  ///< likewise
constexpr const char* encryption_file = "encrypted.txt";      ///< likewise

/// Only its owner can enter a new one.
result<void> make_private_folder(const std::filesystem::path& path) {
  std::error_code failure;
  if (std::filesystem::create_directories(path, failure))
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, failure);
  if (!failure) return {};
  return error(errc::bad_file, "cannot make the folder '" + path.string() + "': " + failure.message());
}

/// Servers that trust a CA which was moved or lost would refuse all that a new one signs.
result<void> check_no_other_authority(const std::filesystem::path& folder) {
  std::error_code none;
  for (std::filesystem::recursive_directory_iterator at(folder, none), end; !none && at != end;
       at.increment(none)) {
    if (at.depth() > 0) at.disable_recursion_pending();
    const std::string name = at->path().filename();
    if (!name.ends_with(".pem") || name.ends_with("-key.pem")) continue;
    return error(errc::bad_file, fmt::format("there is no {}, but there is {}: put the folder of that CA "
                                             "back, or name an empty folder with --dir to make a new cluster",
                                             (folder / "authority/ca.pem").string(), at->path().string()));
  }
  return {};
}

/// An interrupted command may have left a key without its certificate.
void drop_lone_key(const tls::pair_files& files) {
  std::error_code none;
  if (!exists(files.cert)) std::filesystem::remove(files.key, none);
}

/// The names that this command has been given so far. Other certificates of the CA, such as a monitor's, are
/// not those of members.
std::set<std::string> read_members(const ca_folder& authority) {
  std::set<std::string> names;
  std::ifstream file(authority.file(members_file));
  for (std::string name; file >> name;) names.insert(name);
  return names;
}

result<void> note_members(const ca_folder& authority, const std::vector<server>& all) {
  std::set<std::string> names = read_members(authority);
  for (const server& one : all) names.insert(one.name);
  return tls::replace_file(authority.file(members_file), base::join(names, "\n") + "\n", 0644);
}

/// A new member must have the settings of its cluster. The folders of earlier versions have no such files:
/// they were strict, not durable, and let the SST scripts decide about TLS.
result<void> note_choices(const ca_folder& authority, cluster_choices chosen) {
  for (const auto& [name, is_so, text] :
       {std::tuple{durable_file, chosen.is_durable, "The members have pc.durable=yes.\n"},
        {script_tls_file, chosen.disables_script_tls, "The servers have ssl-mode=DISABLED in [sst].\n"},
        {encryption_file, chosen.encrypts_history, "The members encrypt their history files.\n"},
        {relaxed_file, !chosen.is_strict, "The servers have MariaDB's default isolation.\n"}}) {
    const std::string file = authority.file(name);
    std::error_code failure;
    if (!is_so) std::filesystem::remove(file, failure);
    if (failure) return error(errc::bad_file, "cannot remove '" + file + "': " + failure.message());
    if (auto good = is_so ? tls::replace_file(file, text, 0644) : result<void>(); !good) return good;
  }
  return {};
}

/// The configuration of a server that lacks the others would make it a cluster of its own.
result<void> check_all_are_named(const std::filesystem::path& folder, const ca_folder& authority,
                                 const std::vector<server>& all) {
  const auto known = authority.nodes();
  if (!known) return known.error();
  const std::set<std::string> members = read_members(authority);
  for (const node_in_folder& one : *known) {
    // Earlier versions kept no list, so a server's folder counts, too.
    if (!members.contains(one.name) && !exists((folder / one.name / "install.sh").string())) continue;
    const auto is_revoked = authority.is_revoked(one);
    if (!is_revoked) return is_revoked.error();
    if (*is_revoked || std::ranges::find(all, one.name, &server::name) != all.end()) continue;
    return error(errc::bad_option, fmt::format("name all servers, with their addresses: {0} is missing. If "
                                               "it is gone, run hauberk certs revoke {0} --dir {1}",
                                               one.name, tls::shell_word(authority.path())));
  }
  return {};
}

/// An interrupted command may not have done so, and only what is noted can be revoked by name.
result<void> note_if_missing(const ca_folder& authority, const node_in_folder& node) {
  const authority_files ca = authority.authority("ca");
  const auto is_its = tls::is_issued_by(node.files.cert, ca.pair.cert);
  if (!is_its) return is_its.error();
  return *is_its ? authority.note_issued(ca, node.card.is) : result<void>();
}

/// One that is there already stays, if the other servers would accept it.
result<void> provide_certificate(const ca_folder& authority, const server& one, std::int64_t now) {
  const auto known = authority.nodes();
  if (!known) return known.error();
  const auto old = std::ranges::find(*known, one.name, &node_in_folder::name);
  const authority_files ca = authority.authority("ca");
  if (old == known->end()) {
    drop_lone_key(authority.pair(one.name));
    const auto made =
        tls::make_node({.name = one.name, .has_member_mark = true}, ca.pair, authority.pair(one.name), now);
    return made ? authority.note_issued(ca, *made) : made.error();
  }
  const auto is_revoked = authority.is_revoked(*old);
  if (!is_revoked) return is_revoked.error();
  if (!*is_revoked && old->card.is.not_after > now) {
    if (auto noted = note_if_missing(authority, *old); !noted || old->card.is.has_member_mark) return noted;
    // The key stays, so a running server needs nothing new.
    const auto made =
        tls::renew_node({.keeps_key = true, .adds_member_mark = true}, ca.pair, old->files, now);
    return made ? authority.note_issued(ca, *made) : made.error();
  }
  return error(
      errc::bad_certificate,
      fmt::format("the certificate of {0} {1}: to let it in again, run hauberk certs renew {0} --dir {2}",
                  one.name, *is_revoked ? "is revoked" : "has expired", tls::shell_word(authority.path())));
}

result<void> write_folder(const std::filesystem::path& into, const ca_folder& authority, const server& one,
                          const std::vector<server>& all, cluster_choices chosen) {
  const tls::pair_files files = authority.pair(one.name);
  result<void> good = make_private_folder(into);
  if (good) good = tls::replace_by_copy(authority.anchors(), into / "ca.pem", 0644);
  if (good) good = tls::replace_by_copy(files.cert, into / (one.name + ".pem"), 0644);
  if (good) good = tls::replace_by_copy(files.key, into / (one.name + "-key.pem"), 0600);
  if (good) good = tls::replace_file(into / config_name_for(one), config_for(one, all, chosen), 0644);
  if (good) good = tls::replace_file(into / "install.sh", installer_for(one, all, chosen), 0755);
  return good;
}

std::string installing_step(const std::string& arbitrators) {
  return fmt::format(
      R"(1. Install MariaDB and Hauberk at each server, and open its TCP port 4567 to the others.
   Debian: the packages mariadb-server, hauberk and hauberk-wsrep (cmake/deb.sh builds Hauberk's).
   Red Hat's family: MariaDB's packages, and the RPM hauberk (cmake/portable.sh builds it).
   Ubuntu and others: MariaDB's packages, and Hauberk's portable archive (cmake/portable.sh, too).
     "Other systems" in /usr/share/doc/hauberk/docs/installing.md shows how to unpack it.
   From MariaDB 12.3 on, also install mariadb-server-galera. Red Hat's own MariaDB always needs it.
{})",
      arbitrators.empty()
          ? ""
          : "   At " + arbitrators +
                ", install no MariaDB, but hauberk and hauberk-arbitrator, or the RPM, or the archive.\n");
}

void say_what_follows(const std::filesystem::path& folder, const std::vector<server>& all, bool is_new) {
  const std::string& first = all.front().name;
  const auto end_of_servers = std::ranges::find(all, true, &server::is_arbitrator);
  const std::span<const server> others(all.begin() + 1, end_of_servers);
  const std::string arbitrators = base::join(std::span(end_of_servers, all.end()), ", ", &server::name);
  std::cout << "wrote "
            << base::join(all, ", ", [&](const server& one) { return (folder / one.name).string(); })
            << "\nKeep " << (folder / "authority").string()
            << " safe, and off the servers: its key admits servers, and you need it to add or renew one.\n\n"
            << installing_step(arbitrators)
            << "2. Copy each folder to its server, and run its script there. At " << first
            << ":\n     sudo sh " << first << "/install.sh\n";
  if (!is_new) {
    std::cout
        << "   A running server loads a new certificate with the statement FLUSH SSL.\n"
           "3. A new server joins a running cluster, and REPLACES ITS OWN DATA with the cluster's, after:\n"
           "     sudo systemctl restart mariadb\n"
           "   Only if the cluster has never run, begin it first, at one server: sudo galera_new_cluster\n";
  } else {
    std::cout << "3. At " << first
              << " only, begin the cluster with the data of that server:\n     sudo galera_new_cluster\n";
  }
  if (is_new && !others.empty()) {
    std::cout << "4. Restart the others one by one: " << base::join(others, ", ", &server::name)
              << ". Each REPLACES ITS OWN DATA with the cluster's:\n     sudo systemctl restart mariadb\n";
  }
  if (!arbitrators.empty())
    std::cout << "Then start the arbitrator at " << arbitrators
              << ":\n     sudo systemctl enable --now hauberk-arbitrator\n";
  if (all.size() < 3)
    std::cout
        << "\nA cluster needs three members to go on when one fails: add a server, or --arbitrator NAME.\n";
}

result<void> set_up(const setup_request& what) {
  const auto all = read_servers(what.servers, what.arbitrators);
  if (!all) return all.error();
  const std::filesystem::path folder = what.folder;
  ca_folder authority(folder / "authority", what.password_file);
  const tls::pair_files ca = authority.authority("ca").pair;
  if (auto good = exists(ca.cert) ? result<void>() : check_no_other_authority(folder); !good) return good;
  if (auto good = make_private_folder(authority.path()); !good) return good;
  if (auto good = authority.lock(); !good) return good;
  const bool is_new = !exists(ca.cert);
  const std::int64_t now = std::time(nullptr);
  const cluster_choices chosen{what.is_durable.value_or(is_new || exists(authority.file(durable_file))),
                               what.is_strict.value_or(!is_new && !exists(authority.file(relaxed_file))),
                               is_new || exists(authority.file(script_tls_file)),
                               what.encrypts_history.value_or(exists(authority.file(encryption_file)))};
  if (is_new) {
    if (auto good = note_choices(authority, chosen); !good) return good;  // it may end behind the CA
    drop_lone_key(ca);
    if (const auto made = tls::make_ca({.name = "hauberk-ca"}, ca, now); !made) return made.error();
  }
  if (auto good = check_all_are_named(folder, authority, *all); !good) return good;
  for (const server& one : *all)
    if (auto good = provide_certificate(authority, one, now); !good) return good;
  if (auto good = note_members(authority, *all); !good) return good;
  if (auto good = note_choices(authority, chosen); !good) return good;
  for (const server& one : *all)
    if (auto good = write_folder(folder / one.name, authority, one, *all, chosen); !good) return good;
  say_what_follows(folder, *all, is_new);
  if (!chosen.is_durable && !what.is_durable)
    std::cout << "\nThese folders are for a cluster with pc.durable=no. If yours is durable, repeat the "
                 "command with --durable yes.\n";
  if (chosen.is_strict && !what.is_strict)
    std::cout << "\nThese folders set wsrep_sync_wait=1 and innodb_snapshot_isolation=ON, as the last ones "
                 "did. For MariaDB's defaults, repeat the command with --strict=no.\n";
  if (exists(authority.crl()))
    std::cout << "\nThese folders do not revoke anything. For that, give " << authority.crl()
              << " to one server as socket.ssl_crl.\n";
  return {};
}

}  // namespace

int run_setup(const setup_request& what) {
  const result<void> good = set_up(what);
  return good ? done : logger("info").said(exit_code_of(good.error().code), "setup: " + good.error().text);
}

}  // namespace hauberk::tool
