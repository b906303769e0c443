// The authority's folder is one of `hauberk certs`, and the only place where anything is made. The servers'
// folders are copies, so the command can be repeated after a renewal, or with more servers.
#include "tool/setup/setup.hpp"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <iostream>

#include "authority/pem_text.hpp"
#include "base/format.hpp"
#include "tool/certs/ca_folder.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/setup/servers.hpp"

namespace hauberk::tool {
namespace {

/// Only its owner can enter a new one.
result<void> make_private_folder(const std::filesystem::path& path) {
  std::error_code failure;
  if (std::filesystem::create_directories(path, failure))
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, failure);
  if (!failure) return {};
  return error(errc::bad_file, "cannot make the folder '" + path.string() + "': " + failure.message());
}

result<void> provide_authority(const ca_folder& authority, std::int64_t now) {
  const tls::pair_files files = authority.authority("ca").pair;
  if (exists(files.cert)) return {};
  // Servers that trust the lost one would refuse all that a new one signs.
  const auto known = authority.nodes();
  if (!known) return known.error();
  if (!known->empty())
    return error(errc::bad_file,
                 files.cert + " is missing, and there are certificates of servers: put it back");
  const auto made = tls::make_ca({.name = "hauberk-ca"}, files, now);
  return made ? result<void>() : made.error();
}

/// One that is there already stays, if the other servers would accept it.
result<void> provide_certificate(const ca_folder& authority, const server& one, std::int64_t now) {
  const auto known = authority.nodes();
  if (!known) return known.error();
  const auto old = std::ranges::find(*known, one.name, &node_in_folder::name);
  if (old == known->end()) {
    const authority_files ca = authority.authority("ca");
    const auto made = tls::make_node({.name = one.name}, ca.pair, authority.pair(one.name), now);
    return made ? authority.note_issued(ca, *made) : made.error();
  }
  const auto is_revoked = authority.is_revoked(*old);
  if (!is_revoked) return is_revoked.error();
  if (!*is_revoked && old->card.is.not_after > now) return {};
  return error(
      errc::bad_certificate,
      fmt::format(
          "the certificate of {0} {1}: leave that server out, or run hauberk certs renew {0} --dir {2}",
          one.name, *is_revoked ? "is revoked" : "has expired", authority.path()));
}

result<void> write_folder(const std::filesystem::path& into, const ca_folder& authority, const server& one,
                          const std::vector<server>& all) {
  const tls::pair_files files = authority.pair(one.name);
  result<void> good = make_private_folder(into);
  if (good) good = tls::replace_by_copy(authority.anchors(), into / "ca.pem", 0644);
  if (good) good = tls::replace_by_copy(files.cert, into / (one.name + ".pem"), 0644);
  if (good) good = tls::replace_by_copy(files.key, into / (one.name + "-key.pem"), 0600);
  if (good) good = tls::replace_by_text(config_for(one, all), into / server_config_name, 0644);
  if (good) good = tls::replace_by_text(installer_for(one), into / "install.sh", 0755);
  return good;
}

void say_what_follows(const std::filesystem::path& folder, const std::vector<server>& all, bool is_new) {
  const std::string& first = all.front().name;
  std::cout << "wrote "
            << base::join(all, ", ", [&](const server& one) { return (folder / one.name).string(); })
            << "\nKeep " << (folder / "authority").string()
            << " safe, and off the servers: its key admits servers to the cluster.\n\n"
            << "1. Install the packages mariadb-server and hauberk-wsrep at each server, and open its TCP "
               "port 4567 to the others.\n"
            << "2. Copy each folder to its server, and run its script there. At " << first
            << ":\n     sudo sh " << first << "/install.sh\n";
  if (!is_new) {
    std::cout
        << "   A running server loads a new certificate with the statement FLUSH SSL.\n"
           "3. A new server joins a running cluster, and REPLACES ITS OWN DATA with the cluster's, after:\n"
           "     sudo systemctl restart mariadb\n"
           "   Only if the cluster has never run, begin it first, at one server: sudo galera_new_cluster\n";
    return;
  }
  std::cout << "3. At " << first
            << " only, begin the cluster with the data of that server:\n     sudo galera_new_cluster\n";
  if (all.size() > 1) {
    std::cout << "4. Restart the others one by one: "
              << base::join(std::span(all).subspan(1), ", ", &server::name)
              << ". Each REPLACES ITS OWN DATA with the cluster's:\n     sudo systemctl restart mariadb\n";
  }
  if (all.size() < 3)
    std::cout << "\nA cluster needs three members to go on when one fails: add a server or an arbitrator.\n";
}

result<void> set_up(const setup_request& what) {
  const auto all = read_servers(what.servers);
  if (!all) return all.error();
  const std::filesystem::path folder = what.folder;
  ca_folder authority(folder / "authority", what.password_file);
  if (auto good = make_private_folder(authority.path()); !good) return good;
  if (auto good = authority.lock(); !good) return good;
  const bool is_new = !exists(authority.authority("ca").pair.cert);
  const std::int64_t now = std::time(nullptr);
  if (auto good = provide_authority(authority, now); !good) return good;
  for (const server& one : *all)
    if (auto good = provide_certificate(authority, one, now); !good) return good;
  for (const server& one : *all)
    if (auto good = write_folder(folder / one.name, authority, one, *all); !good) return good;
  say_what_follows(folder, *all, is_new);
  return {};
}

}  // namespace

int run_setup(const setup_request& what) {
  const result<void> good = set_up(what);
  return good ? done : logger("info").said(exit_code_of(good.error().code), "setup: " + good.error().text);
}

}  // namespace hauberk::tool
