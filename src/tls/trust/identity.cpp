#include "tls/trust/identity.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "base/names.hpp"
#include "base/options.hpp"
#include "tls/context.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t entries_max = 1024;
constexpr std::size_t entry_bytes_max = 255;
constexpr std::size_t pin_digits = 64;
constexpr std::size_t names_shown_max = 8;  ///< names in a sentence

bool is_uri(std::string_view name) { return name.find("://") != std::string_view::npos; }

/// A host name's case means nothing, a URI's path has one.
std::string folded(std::string_view name) {
  return is_uri(name) ? std::string(name) : base::options::lower(name);
}

error bad(const std::string& entry, const std::string& expected) {
  return {errc::bad_option, "socket.ssl_identity: \"" + entry.substr(0, entry_bytes_max) +
                                "\" is not allowed: expected " + expected};
}

result<std::string> read_name(const std::string& entry) {
  const bool is_printable =
      std::none_of(entry.begin(), entry.end(), [](unsigned char c) { return c <= ' ' || c == 127; });
  if (entry.empty() || entry.size() > entry_bytes_max || !is_printable)
    return bad(entry, "names or URIs of certificates, list:db1,db2");
  if (entry.find('*') != std::string::npos) return bad(entry, "whole names, without wildcards");
  return folded(entry);
}

result<std::string> read_pin(const std::string& entry) {
  std::string digits = base::options::lower(entry);
  std::erase(digits, ':');
  if (digits.size() != pin_digits || digits.find_first_not_of("0123456789abcdef") != std::string::npos)
    return bad(entry,
               "the SHA-256 fingerprint of a node's certificate, 64 hexadecimal digits (openssl x509 -noout "
               "-fingerprint -sha256 shows it)");
  return digits;
}

result<std::vector<std::string>> read_entries(std::string_view list,
                                              result<std::string> (*read)(const std::string&)) {
  std::vector<std::string> made;
  for (const std::string_view entry : base::split(list, ',')) {
    auto one = read(std::string(base::options::trim(entry)));
    if (!one) return one.error();
    made.push_back(std::move(*one));
  }
  if (made.empty()) return bad(std::string(list), "at least one entry: an empty list lets nobody in");
  if (made.size() > entries_max) return bad("…", "at most 1024 entries");
  std::sort(made.begin(), made.end());
  made.erase(std::unique(made.begin(), made.end()), made.end());
  return made;
}

std::string names_text(const std::vector<std::string>& names) {
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), names_shown_max); ++i)
    text += (i == 0 ? "\"" : ", \"") + names[i] + "\"";
  if (names.size() > names_shown_max)
    text += " and " + std::to_string(names.size() - names_shown_max) + " more";
  return text.empty() ? "nobody" : text;
}

}  // namespace

std::string identity_rule::text(bool checks_names) const {
  if (!listed.empty()) return "list:" + base::join(listed, ",");
  if (!pins.empty()) return "pin:" + base::join(pins, ",");
  return checks_names ? "name" : "ca";
}

result<identity_rule> read_identity(std::string_view written) {
  identity_rule made;
  if (written.empty()) return made;
  if (written == "name" || written == "ca") {
    made.names = written == "name";
  } else if (written.starts_with("list:")) {
    auto names = read_entries(written.substr(5), read_name);
    if (!names) return names.error();
    made.listed = std::move(*names);
  } else if (written.starts_with("pin:")) {
    auto pins = read_entries(written.substr(4), read_pin);
    if (!pins) return pins.error();
    made.pins = std::move(*pins);
  } else {
    return bad(std::string(written), "name, ca, list:NAME,… or pin:SHA256,…");
  }
  return made;
}

// Letter for letter, though a host name's case means nothing: views, bans and weights know members by their
// names as bytes, and DB3 beside db3 would be another member with the same certificate.
bool is_name_of(const certificate& owner, const std::string& name) {
  return name.find('*') == std::string::npos &&
         std::find(owner.names.begin(), owner.names.end(), name) != owner.names.end();
}

std::string name_advice(const certificate& owner, const std::string& name) {
  const std::string shown = name.substr(0, entry_bytes_max);
  const auto is_wildcard = [](const std::string& one) { return one.find('*') != std::string::npos; };
  const std::string by_chain = "socket.ssl_identity=ca in the whole group";
  if (is_wildcard(name))
    return "a wildcard names no member: set node.name to this machine's own name, and " + by_chain +
           ", or have a certificate made for each node";
  if (std::ranges::any_of(owner.names, is_wildcard))
    return "a wildcard names no member: set " + by_chain + ", or have a certificate made for '" + shown + "'";
  const std::string usual = "set node.name to one of these, or ";
  if (base::is_ip_address(name))
    return "IP addresses in a certificate do not count as names: " + usual + "set " + by_chain;
  return usual + "have a certificate made for '" + shown + "', or set " + by_chain;
}

std::string mismatch(const identity_rule& rule, bool checks_names, const certificate& peer,
                     const std::string& name, std::string_view who) {
  if (!rule.pins.empty() && !std::ranges::binary_search(rule.pins, peer.fingerprint)) {
    return "the certificate " + peer.subject + " of \"" + name + "\" has the SHA-256 fingerprint " +
           peer.fingerprint + ": expected one of the " + std::to_string(rule.pins.size()) +
           " in socket.ssl_identity=pin:…; add it there in the whole group if this node may join";
  }
  const auto is_listed = [&](const std::string& owned) {
    return std::ranges::binary_search(rule.listed, folded(owned));
  };
  if (!rule.listed.empty() && std::none_of(peer.names.begin(), peer.names.end(), is_listed)) {
    return "the certificate " + peer.subject + " of \"" + name + "\" names " + names_text(peer.names) +
           ": expected one of socket.ssl_identity=list: " + names_text(rule.listed) +
           "; add it there in the whole group if this node may join";
  }
  if (!checks_names) return {};
  if (is_name_of(peer, name)) return {};
  return std::string(who) + " calls itself \"" + name + "\" but its certificate " + peer.subject + " names " +
         names_text(peer.names) +
         ": expected the name, letter for letter, in its subject alternative names (or, without any, as its "
         "common name); " +
         name_advice(peer, name);
}

}  // namespace hauberk::tls
