// Revoking, and handing over from one authority to the next.
#include <algorithm>
#include <iostream>

#include "authority/crl.hpp"
#include "authority/pem_text.hpp"
#include "base/format.hpp"
#include "tls/files/file_text.hpp"
#include "tls/files/pem_file.hpp"
#include "tool/certs/ca_folder.hpp"
#include "tool/certs/certs.hpp"

namespace hauberk::tool {
namespace {

// ---- revoke ----

/// One certificate to revoke, and whose list it belongs on.
struct revoked {
  std::string serial, words;
  authority_files by;
  tls::certificate known = {};  ///< no fingerprint: by serial alone
};

result<std::vector<revoked>> by_file(const ca_folder& folder, const std::string& path) {
  const auto read = tls::inspect_file(path);
  if (!read) return read.error();
  if (read->certificates.empty()) return error(errc::bad_file, path + ": no certificate in it");
  const tls::certificate_card& card = read->certificates.front();
  if (card.is_ca)
    return error(errc::bad_certificate, path + ": " + card.is.subject +
                                            " is an authority: it is not revoked but replaced (hauberk certs "
                                            "rotate-ca begin)");
  const auto by = folder.issuer_of(path);
  if (!by) return by.error();
  if (!*by)
    return error(errc::bad_certificate, path + ": issued by no authority of " + folder.path() +
                                            ": only who issued it can revoke it");
  return std::vector<revoked>{{card.is.serial, path + ", serial " + card.is.serial, **by, card.is}};
}

result<std::vector<revoked>> by_serial(const ca_folder& folder, const std::string& text) {
  const std::string serial = tls::canonical_serial(text);
  if (serial.empty())
    return error(errc::bad_option, "serial:" + text + ": expected a hex number, as certs show prints it");
  for (const authority_files& each : folder.authorities()) {
    const auto book = tls::ledger::read(each.ledger);
    if (!book) return book.error();
    if (book->find(serial) != nullptr) return std::vector<revoked>{{serial, "serial " + serial, each}};
  }
  return std::vector<revoked>{{serial, "serial " + serial + " (not in the index)", folder.authority("ca")}};
}

/// All that a node has: the file, and what else was ever issued to it and is still valid.
result<std::vector<revoked>> by_name(const ca_folder& folder, const std::string& name, std::int64_t now) {
  std::vector<revoked> made;
  if (exists(folder.pair(name).cert)) {
    auto found = by_file(folder, folder.pair(name).cert);
    if (!found) return found.error();
    made = std::move(*found);
  }
  for (const authority_files& each : folder.authorities()) {
    const auto book = tls::ledger::read(each.ledger);
    if (!book) return book.error();
    for (const tls::ledger_entry& one : book->entries()) {
      const bool is_its = one.subject == "/CN=" + name || one.subject.starts_with("/CN=" + name + ",");
      const bool is_named = is_its && one.expires > now && !one.revoked;
      const bool is_in = std::ranges::any_of(
          made, [&](const revoked& other) { return tls::canonical_serial(other.serial) == one.serial; });
      if (is_named && !is_in) made.push_back({one.serial, name + ", serial " + one.serial, each});
    }
  }
  if (!made.empty()) return made;
  return error(errc::bad_option,
               "'" + name + "': no certificate of that name in " + folder.path() +
                   " or its index: give a file as ./NAME, or serial:HEX as certs show prints it");
}

result<std::vector<revoked>> targets_of(const ca_folder& folder, const std::vector<std::string>& what,
                                        std::int64_t now) {
  std::vector<revoked> made;
  for (const std::string& one : what) {
    const bool is_file = one.find('/') != std::string::npos || one.ends_with(".pem");
    auto found = one.starts_with("serial:") ? by_serial(folder, one.substr(7))
                 : is_file                  ? by_file(folder, one)
                                            : by_name(folder, one, now);
    if (!found) return found.error();
    made.insert(made.end(), found->begin(), found->end());
  }
  return made;
}

/// A list names serials: whoever shares one would be out, too.
result<void> check_shared(const ca_folder& folder, const std::vector<revoked>& targets) {
  const auto nodes = folder.nodes();
  if (!nodes) return nodes.error();
  for (const revoked& one : targets) {
    std::vector<std::string> sharers;
    for (const node_in_folder& node : *nodes) {
      if (tls::canonical_serial(node.card.is.serial) != tls::canonical_serial(one.serial)) continue;
      const auto ours = tls::is_issued_by(node.files.cert, one.by.pair.cert);
      const bool is_wanted = std::ranges::any_of(
          targets, [&](const revoked& other) { return other.known.fingerprint == node.card.is.fingerprint; });
      if (!ours || !*ours || is_wanted) continue;
      sharers.push_back(node.files.cert);
    }
    const bool is_clear = sharers.empty() || (one.known.fingerprint.empty() && sharers.size() == 1);
    if (is_clear) continue;
    return error(errc::bad_certificate,
                 one.words + ": serial " + one.serial + " is also that of " + base::join(sharers, ", ") +
                     ", which would be revoked with it. Renew those first (hauberk certs renew gives each "
                     "its own serial), or set socket.ssl_identity=pin:… or list:… in the whole group");
  }
  return {};
}

result<void> note_revoked(const revoked& one, const std::string& reason, std::int64_t now) {
  auto book = tls::ledger::read(one.by.ledger);
  if (!book) return book.error();
  if (!one.known.fingerprint.empty()) book->add(one.known);
  const bool is_new = book->revoke(one.serial, now, reason);
  std::cout << (is_new ? "revoked " : "was revoked before: ") << one.words << '\n';
  return is_new ? book->write(one.by.ledger) : result<void>();
}

result<void> write_lists(const ca_folder& folder, int days, std::int64_t now) {
  std::size_t count = 0;
  std::int64_t due = 0;
  for (const authority_files& each : folder.authorities()) {
    const auto made = tls::write_crl({each.pair, each.ledger, folder.crl(), days}, now);
    if (!made) return made.error();
    count += made->revoked;
    due = due == 0 ? made->next_update : std::min(due, made->next_update);
  }
  std::cout << folder.crl() << " revokes " << count << (count == 1 ? " certificate" : " certificates")
            << "; make the next one before " << tls::date_words(due)
            << " (hauberk certs revoke, without a name)\n";
  return {};
}

// ---- rotate-ca ----

/// "hauberk-ca" is followed by "hauberk-ca 2", that by "hauberk-ca 3".
std::string name_after(const std::string& subject) {
  std::string name = subject.starts_with("CN=") ? subject.substr(3) : "hauberk-ca";
  name = name.substr(0, std::min(name.find(','), name.size()));
  const std::size_t space = name.find_last_of(' ');
  const bool is_counted = space != std::string::npos && space + 1 < name.size() && name.size() - space < 7 &&
                          name.find_first_not_of("0123456789", space + 1) == std::string::npos;
  if (!is_counted) return name + " 2";
  return name.substr(0, space + 1) + std::to_string(std::stoi(name.substr(space + 1)) + 1);
}

result<void> begin_rotation(const certs_request& where, const ca_folder& folder, std::int64_t now) {
  const authority_files ca = folder.authority("ca"), next = folder.authority("ca-next"),
                        old = folder.authority("ca-old");
  if (exists(old.pair.cert))
    return error(errc::bad_file, old.pair.cert +
                                     ": is there from an earlier rotation: finish that (rotate-ca end), then "
                                     "move ca-old.pem, ca-old-key.pem and ca-old-index.txt away");
  const auto read = tls::inspect_file(ca.pair.cert);
  if (!read) return read.error();
  if (read->certificates.empty()) return error(errc::bad_file, ca.pair.cert + ": no certificate in it");
  if (!exists(next.pair.cert)) {
    const std::string& subject = read->certificates.front().is.subject;
    const std::string name = where.ca_name.empty() ? name_after(subject) : where.ca_name;
    if ("CN=" + name == subject)
      return error(errc::bad_option,
                   "--ca-name " + name +
                       ": the new authority needs another name than the old one, or neither "
                       "people nor revocation lists can tell them apart");
    if (auto made = make_authority(where, name, next.pair, now); !made) return made;
  }
  if (auto made = tls::bundle({ca.pair.cert, next.pair.cert}, folder.bundle()); !made) return made;
  if (exists(folder.crl())) {
    if (auto written = write_lists(folder, 365, now); !written) return written;
  }
  std::cout
      << folder.bundle() << " has both authorities. Next: give it to all nodes as socket.ssl_ca and let "
      << "them read it again (socket.ssl_reload=1); when every node trusts both: hauberk certs rotate-ca "
      << "switch --dir " << tls::shell_word(folder.path()) << '\n';
  return {};
}

/// Every step looks whether it was done before, so that a switch that was cut short is finished by another.
result<void> switch_authority(const ca_folder& folder) {
  const authority_files ca = folder.authority("ca"), next = folder.authority("ca-next"),
                        old = folder.authority("ca-old");
  if (!exists(next.pair.cert))
    return error(errc::bad_file, next.pair.cert + ": is not there: first hauberk certs rotate-ca begin");
  const auto same = tls::is_same_file(ca.pair.cert, old.pair.cert);
  if (!same) return same.error();
  if (exists(old.pair.cert) && !*same)
    return error(errc::bad_file, old.pair.cert +
                                     ": is there from an earlier rotation: move it away, with "
                                     "its key and index");
  if (auto good = tls::copy_file(ca.pair.cert, old.pair.cert, 0644); !good) return good;
  if (auto good = tls::copy_file(ca.pair.key, old.pair.key, 0600); !good) return good;
  if (exists(ca.ledger) && !exists(old.ledger)) {
    if (auto good = tls::move_file(ca.ledger, old.ledger); !good) return good;
  }
  for (const auto& [from, to] : {std::pair{next.ledger, ca.ledger}, std::pair{next.pair.key, ca.pair.key},
                                 std::pair{next.pair.cert, ca.pair.cert}}) {
    if (!exists(from)) continue;
    if (auto good = tls::move_file(from, to); !good) return good;
  }
  std::cout << "the new authority signs from now on: " << ca.pair.cert << "; the former one is "
            << old.pair.cert << ". Next: hauberk certs renew --all --dir " << tls::shell_word(folder.path())
            << ", put the new certificates in place, node by node, and let each read them again "
            << "(socket.ssl_reload=1); then: hauberk certs rotate-ca end --dir "
            << tls::shell_word(folder.path()) << '\n';
  return {};
}

result<void> end_rotation(const ca_folder& folder) {
  const authority_files ca = folder.authority("ca"), old = folder.authority("ca-old");
  if (exists(folder.authority("ca-next").pair.cert) || !exists(old.pair.cert))
    return error(errc::bad_file, "no rotation has come that far in " + folder.path() +
                                     ": first hauberk certs rotate-ca begin, then switch");
  const auto nodes = folder.nodes();
  if (!nodes) return nodes.error();
  std::vector<std::string> left;
  for (const node_in_folder& node : *nodes) {
    const auto is_old = tls::is_issued_by(node.files.cert, old.pair.cert);
    if (!is_old) return is_old.error();
    const auto is_out = *is_old ? folder.is_revoked(node) : result<bool>(false);
    if (!is_out) return is_out.error();
    if (*is_old && !*is_out) left.push_back(node.name);
  }
  if (!left.empty())
    return error(
        errc::bad_certificate,
        fmt::format(
            "still issued by the old authority: {0}. Renew them first: hauberk certs renew {0} --dir {1}",
            base::join(left, " "), tls::shell_word(folder.path())));
  if (auto made = tls::bundle({ca.pair.cert}, folder.bundle()); !made) return made;
  if (exists(folder.crl())) {
    if (auto kept = tls::keep_crls_of(ca.pair.cert, folder.crl()); !kept) return kept;
  }
  std::cout
      << folder.bundle() << " has only the new authority. Next: give it to all nodes as socket.ssl_ca "
      << "and let them read it again (socket.ssl_reload=1), when no node has a certificate of the old one "
      << "any more. Then destroy " << old.pair.key << " and move " << old.pair.cert << " and " << old.ledger
      << " away\n";
  return {};
}

}  // namespace

result<void> revoke_certificates(const certs_request& what, const ca_folder& folder, std::int64_t now) {
  if (folder.authorities().empty())
    return error(errc::bad_file,
                 folder.authority("ca").pair.cert +
                     ": no authority with its key in this folder: give --dir where ca.pem and "
                     "ca-key.pem are");
  const auto targets = targets_of(folder, what.targets, now);
  if (!targets) return targets.error();
  if (auto good = check_shared(folder, *targets); !good) return good;
  for (const revoked& one : *targets)
    if (auto noted = note_revoked(one, what.reason, now); !noted) return noted;
  if (auto written = write_lists(folder, what.crl_days, now); !written) return written;
  std::cout
      << "copy it to one node that it does not revoke, name it in socket.ssl_crl there, and load it:\n"
         "  at a MariaDB server: SET GLOBAL "
         "wsrep_provider_options='socket.ssl_crl=FILE;socket.ssl_reload=1'\n"
         "  at hauberk node or an arbitrator: send HUP\n"
         "the others hear of it"
      << (what.targets.empty() ? "\n" : "; a node that goes on needs a new certificate: certs renew\n")
      << "if this is the CA of a monitor's web clients, give it to hauberk monitor as --tls-crl instead\n";
  return {};
}

result<void> rotate_authority(const certs_request& what, const ca_folder& folder, std::int64_t now) {
  if (what.step == "begin") return begin_rotation(what, folder, now);
  return what.step == "switch" ? switch_authority(folder) : end_rotation(folder);
}

}  // namespace hauberk::tool
