// Making and renewing: the authority, node certificates, and what to do with the files.
#include "tool/certs/certs.hpp"

#include <ctime>
#include <filesystem>
#include <iostream>
#include <system_error>

#include "base/names.hpp"
#include "base/options.hpp"
#include "tls/files/file_text.hpp"
#include "tool/certs/ca_folder.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

tls::key_kind kind_of(const std::string& key) {
  if (key == "p384") return tls::key_kind::p384;
  return key == "rsa" ? tls::key_kind::rsa3072 : tls::key_kind::p256;
}

/// A certificate that ends with its authority ends sooner than was asked for.
std::string life_of(const tls::certificate& made, std::int64_t now, int days) {
  const bool is_cut = made.not_after < now + std::int64_t{days} * 86400;
  return "valid until " + tls::date_words(made.not_after) +
         (is_cut ? ", when its authority expires (a new one: hauberk certs rotate-ca begin)" : "");
}

/// Checked for all before anything is made.
result<void> check_names(const std::string& node) {
  const std::vector<std::string> names = base::options::split_list(node);
  if (names.empty() || names.front().find('/') != std::string::npos)
    return error(errc::bad_option, "'" + node + "' is not a node's name");
  for (const std::string& name : names)
    if (const std::string_view flaw = base::flaw_of_name(name); !flaw.empty())
      return error(errc::bad_option, "'" + name + "' " + std::string(flaw));
  return {};
}

result<void> make_one_node(const certs_request& what, const std::string& node, const ca_folder& folder,
                           std::int64_t now) {
  const std::vector<std::string> names = base::options::split_list(node);
  tls::node_request request{.name = names.front(), .key = kind_of(what.key)};
  request.alternatives.assign(names.begin() + 1, names.end());
  if (what.days > 0) request.days = what.days;
  const authority_files ca = folder.authority("ca");
  if (!exists(ca.pair.cert))
    return error(errc::bad_file, "there is no authority in " + folder.path() +
                                     " (ca.pem): add --ca to make one, or name its folder with --dir");
  const tls::pair_files files = folder.pair(request.name);
  if (files.cert == folder.crl() || files.cert == folder.bundle() || request.name.starts_with("ca-") ||
      request.name == "ca")
    return error(errc::bad_option, "'" + request.name +
                                       "' is a name that this folder keeps for the authority: "
                                       "make that node's certificate in another folder");
  const auto made = tls::make_node(request, ca.pair, files, now);
  if (!made) return made.error();
  if (auto noted = folder.note_issued(ca, *made); !noted) return noted;
  std::cout << "made " << files.cert << " and " << files.key << ", " << life_of(*made, now, request.days)
            << ": node.name=" << request.name << "; socket.ssl_cert=" << files.cert
            << "; socket.ssl_key=" << files.key << "; socket.ssl_ca=" << folder.anchors() << '\n';
  return {};
}

/// Its place in the folder, and that an authority of the folder issued it.
result<tls::certificate_card> find_node(const ca_folder& folder, const std::string& name) {
  const std::string path = folder.pair(name).cert;
  const auto read = tls::inspect_file(path);
  if (!read) return read.error();
  if (read->certificates.empty() || read->certificates.front().is_ca)
    return error(errc::bad_file, path + ": no node's certificate in it");
  const auto by = folder.issuer_of(path);
  if (!by) return by.error();
  if (*by) return read->certificates.front();
  return error(errc::bad_file, path + ": issued by " + read->certificates.front().is.issuer +
                                   ", expected an authority of this folder: make a new certificate with "
                                   "certs --node in a folder of its own");
}

result<void> renew_one(const certs_request& what, const ca_folder& folder, const std::string& name,
                       std::int64_t now) {
  const auto old = find_node(folder, name);
  if (!old) return old.error();
  tls::renewal how{.keeps_key = what.keeps_key};
  if (what.days > 0) how.days = what.days;
  if (!what.key.empty()) how.key = kind_of(what.key);
  const authority_files ca = folder.authority("ca");
  const tls::pair_files files = folder.pair(name);
  const auto made = tls::renew_node(how, ca.pair, files, now);
  if (!made) return made.error();
  if (auto noted = folder.note_issued(ca, *made); !noted) return noted;
  std::cout << "renewed " << files.cert << (what.keeps_key ? "" : " and " + files.key) << ", "
            << life_of(*made, now, how.days) << ", serial " << made->serial << " instead of "
            << old->is.serial << ": put " << (what.keeps_key ? "it" : "both")
            << " in place at that node and let it read them again (socket.ssl_reload=1)\n";
  if (old->is.not_after > now)
    std::cout << "  what it replaces is valid until " << tls::date_words(old->is.not_after)
              << "; if its key may be known to others: hauberk certs revoke serial:" << old->is.serial
              << " --dir " << tls::shell_word(folder.path()) << '\n';
  return {};
}

/// All that lie in the folder, but for those that are revoked: a new certificate would let them in again.
result<std::vector<std::string>> nodes_to_renew(const ca_folder& folder) {
  const auto nodes = folder.nodes();
  if (!nodes) return nodes.error();
  if (nodes->empty()) return error(errc::bad_file, "no node's certificate lies in " + folder.path());
  std::vector<std::string> names;
  for (const node_in_folder& one : *nodes) {
    const auto is_out = folder.is_revoked(one);
    if (!is_out) return is_out.error();
    if (!*is_out) {
      names.push_back(one.name);
      continue;
    }
    std::cout << "left out " << one.name << ", which is revoked: if it is to come back, hauberk certs renew "
              << one.name << " --dir " << tls::shell_word(folder.path()) << "; if not, move "
              << one.files.cert << " and " << one.files.key << " away\n";
  }
  return names;
}

result<void> make_certificates(const certs_request& what) {
  if (!what.ca && what.nodes.empty())
    return error(
        errc::bad_option,
        "nothing to make: give --ca, --node NAME, or both (or one of renew, revoke, rotate-ca and show)");
  for (const std::string& node : what.nodes)
    if (auto good = check_names(node); !good) return good;
  std::error_code failure;
  std::filesystem::create_directories(what.folder, failure);
  if (failure)
    return error(errc::bad_file, "cannot make the folder '" + what.folder + "': " + failure.message());
  ca_folder folder(what.folder, what.password_file);
  if (auto good = folder.lock(); !good) return good;
  const std::int64_t now = std::time(nullptr);
  if (what.ca) {
    const tls::pair_files ca = folder.authority("ca").pair;
    if (exists(ca.cert) && exists(ca.key))
      return error(
          errc::bad_file,
          ca.key +
              " exists already: leave out --ca to use that authority, or name another folder with --dir");
    const std::string name = what.ca_name.empty() ? "hauberk-ca" : what.ca_name;
    if (auto made = make_authority(what, name, ca, now); !made) return made;
  }
  for (const std::string& node : what.nodes)
    if (auto made = make_one_node(what, node, folder, now); !made) return made;
  return {};
}

result<void> carry_out_action(const certs_request& what) {
  if (what.action.empty()) return make_certificates(what);
  if (what.action == "show") return show_certificates(what);
  ca_folder folder(what.folder, what.password_file);
  if (auto good = folder.lock(); !good) return good;
  const std::int64_t now = std::time(nullptr);
  if (what.action == "revoke") return revoke_certificates(what, folder, now);
  if (what.action == "rotate-ca") return rotate_authority(what, folder, now);
  const auto names = what.all ? nodes_to_renew(folder) : what.targets;
  if (!names) return names.error();
  for (const std::string& name : *names)
    if (auto made = renew_one(what, folder, name, now); !made) return made;
  return {};
}

}  // namespace

result<void> make_authority(const certs_request& how, const std::string& name, const tls::pair_files& into,
                            std::int64_t now) {
  tls::ca_request request{.name = name, .key = kind_of(how.key)};
  if (how.days > 0) request.days = how.days;
  if (const auto made = tls::make_ca(request, into, now); !made) return made.error();
  std::cout << "made " << into.cert << " and " << into.key << " (keep the key off the nodes)\n";
  return {};
}

int run_certs(const certs_request& what) {
  if (what.action == "renew" && what.targets.empty() != what.all)
    return logger("info").said(bad_usage, "certs renew: give the nodes' names, or --all");
  const result<void> good = carry_out_action(what);
  return good ? done : logger("info").said(exit_code_of(good.error().code), "certs: " + good.error().text);
}

}  // namespace hauberk::tool
