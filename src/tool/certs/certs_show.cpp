// `hauberk certs show`: what lies in PEM files, for people or as JSON.
#include <ctime>
#include <iostream>

#include "base/format.hpp"
#include "tool/certs/ca_folder.hpp"
#include "tool/certs/certs.hpp"
#include "tool/json_line.hpp"

namespace hauberk::tool {
namespace {

struct shown_certificate {
  std::string file;
  tls::certificate_card card;
  std::int64_t revoked = 0;                  ///< since when; 0 = not
  std::vector<std::string> shares_serial{};  ///< files
};
struct shown_crl {
  std::string file;
  tls::crl_card card;
};
struct pem_contents {
  std::vector<shown_certificate> certificates;
  std::vector<shown_crl> crls;
};

/// What both kinds of output are made of.
result<pem_contents> gather(const std::vector<std::string>& files, bool each_must_hold) {
  pem_contents made;
  for (const std::string& file : files) {
    const auto read = tls::inspect_file(file);
    if (!read) return read.error();
    if (each_must_hold && read->certificates.empty() && read->crls.empty())
      return error(errc::bad_file,
                   file + (read->has_key ? ": holds a private key, which is not shown: give its "
                                           "certificate"
                                         : ": no PEM certificate or CRL in it"));
    for (const auto& card : read->certificates) made.certificates.push_back({file, card});
    for (const auto& card : read->crls) made.crls.push_back({file, card});
  }
  for (auto& one : made.certificates) {
    for (const shown_crl& list : made.crls)
      if (const auto* found = tls::find_revoked(list.card, one.card)) one.revoked = found->when;
    for (const shown_certificate& other : made.certificates)
      if (tls::share_serial(one.card.is, other.card.is)) one.shares_serial.push_back(other.file);
  }
  return made;
}

std::vector<std::string> usages_of(const tls::certificate_card& card) {
  std::vector<std::string> made;
  if (card.has_usages && card.serves) made.emplace_back("serverAuth");
  if (card.has_usages && card.dials) made.emplace_back("clientAuth");
  return made;
}

/// "824 days left", "expired 3 days ago", "not valid for another day".
std::string life_words(std::int64_t from, std::int64_t until, std::int64_t now) {
  const auto days = [](std::int64_t seconds) {
    const std::int64_t count = seconds / 86400;
    return std::to_string(count) + (count == 1 ? " day" : " days");
  };
  if (now < from) return "NOT VALID for another " + days(from - now);
  return now > until ? "EXPIRED " + days(now - until) + " ago" : days(until - now) + " left";
}

std::string kind_words(const tls::certificate_card& card) {
  if (card.is_ca) return card.is_self_signed ? "a certificate authority" : "an intermediate authority";
  return card.is_self_signed ? "a self-signed certificate" : "a node's certificate";
}

std::string purpose_words(const tls::certificate_card& card) {
  if (card.is_ca) return "signs certificates";
  if (!card.has_usages) return "any (no extended key usage)";
  const std::string text = base::join(usages_of(card), ", ");
  return text.empty() ? "neither serverAuth nor clientAuth: no node can use it" : text;
}

void print(const shown_certificate& one, std::int64_t now) {
  const tls::certificate& is = one.card.is;
  std::vector<std::string> names = is.names;
  names.insert(names.end(), one.card.addresses.begin(), one.card.addresses.end());
  std::cout << one.file << ": " << kind_words(one.card) << "\n  subject      " << is.subject;
  if (!one.card.is_ca)
    std::cout << "\n  names        " << base::join(names, ", ")
              << (one.card.has_san ? "" : " (the common name: it has no subject alternative names)");
  std::cout << "\n  issuer       " << is.issuer << "\n  serial       " << is.serial << "\n  fingerprint  "
            << is.fingerprint << "\n  valid        " << tls::date_words(is.not_before) << " to "
            << tls::date_words(is.not_after) << " (" << life_words(is.not_before, is.not_after, now)
            << ")\n  key          " << one.card.key << ", signed with " << one.card.signature
            << "\n  use          " << purpose_words(one.card) << '\n';
  if (is.has_member_mark) std::cout << "  mark         a member's: its owner may join the group\n";
  if (one.revoked != 0) std::cout << "  REVOKED      " << tls::date_words(one.revoked) << '\n';
  if (!one.shares_serial.empty())
    std::cout << "  SHARES ITS SERIAL with " << base::join(one.shares_serial, ", ")
              << ": these cannot be revoked one by one; renew them (hauberk certs renew), or set "
                 "socket.ssl_identity=pin:… in the whole group\n";
}

void print(const shown_crl& one, std::int64_t now) {
  std::cout << one.file << ": a certificate revocation list\n  issuer       " << one.card.issuer
            << "\n  number       " << (one.card.number.empty() ? "none" : one.card.number)
            << "\n  valid        " << tls::date_words(one.card.this_update) << " to "
            << (one.card.next_update == 0
                    ? "(not said)"
                    : tls::date_words(one.card.next_update) + " (" +
                          life_words(one.card.this_update, one.card.next_update, now) + ")")
            << "\n  revokes      " << one.card.revoked.size()
            << (one.card.revoked.size() == 1 ? " certificate" : " certificates") << '\n';
  for (const auto& each : one.card.revoked)
    std::cout << "               serial " << each.serial << " since " << tls::date_words(each.when) << '\n';
}

void print_json(const shown_certificate& one, std::int64_t now) {
  const tls::certificate& is = one.card.is;
  std::cout << json_line({{"event", "certificate"},
                          {"file", one.file},
                          {"subject", is.subject},
                          {"names", is.names},
                          {"addresses", one.card.addresses},
                          {"issuer", is.issuer},
                          {"serial", is.serial},
                          {"fingerprint", is.fingerprint},
                          {"not_before", is.not_before},
                          {"not_after", is.not_after},
                          {"seconds_left", is.not_after - now},
                          {"key", one.card.key},
                          {"signature", one.card.signature},
                          {"ca", one.card.is_ca},
                          {"self_signed", one.card.is_self_signed},
                          {"usages", usages_of(one.card)},
                          {"revoked", one.revoked == 0 ? json(nullptr) : json(one.revoked)},
                          {"shares_serial_with", one.shares_serial}});
}

void print_json(const shown_crl& one) {
  json revoked = json::array();
  for (const auto& each : one.card.revoked)
    revoked.push_back({{"serial", each.serial}, {"since", each.when}});
  std::cout << json_line({{"event", "crl"},
                          {"file", one.file},
                          {"issuer", one.card.issuer},
                          {"number", one.card.number},
                          {"this_update", one.card.this_update},
                          {"next_update", one.card.next_update},
                          {"revoked", revoked}});
}

}  // namespace

result<void> show_certificates(const certs_request& what) {
  const auto files = what.targets.empty() ? ca_folder(what.folder).pem_files() : what.targets;
  if (!files) return files.error();
  const auto all = gather(*files, !what.targets.empty());
  if (!all) return all.error();
  if (all->certificates.empty() && all->crls.empty())
    return error(errc::bad_file, "no PEM certificate or CRL in " + what.folder + ": give files, or --dir");
  const std::int64_t now = std::time(nullptr);
  for (const auto& one : all->certificates) what.json ? print_json(one, now) : print(one, now);
  for (const auto& one : all->crls) what.json ? print_json(one) : print(one, now);
  return {};
}

}  // namespace hauberk::tool
