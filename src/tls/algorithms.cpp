#include "tls/algorithms.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "base/options.hpp"

namespace hauberk::tls {
namespace {

using base::options::distance;

// Authenticated encryption with forward secrecy, nothing else. The order is the order of preference.
constexpr std::array<std::string_view, 13> allowed{
    "TLS_AES_128_GCM_SHA256",        "TLS_AES_256_GCM_SHA384",        "TLS_CHACHA20_POLY1305_SHA256",
    "TLS_AES_128_CCM_SHA256",        "ECDHE-ECDSA-AES128-GCM-SHA256", "ECDHE-RSA-AES128-GCM-SHA256",
    "ECDHE-ECDSA-AES256-GCM-SHA384", "ECDHE-RSA-AES256-GCM-SHA384",   "ECDHE-ECDSA-CHACHA20-POLY1305",
    "ECDHE-RSA-CHACHA20-POLY1305",   "DHE-RSA-AES128-GCM-SHA256",     "DHE-RSA-AES256-GCM-SHA384",
    "DHE-RSA-CHACHA20-POLY1305",
};

// As OpenSSL spells them. People write them in any case.
constexpr std::array<std::string_view, 11> group_names{
    "X25519MLKEM768", "SecP256r1MLKEM768", "SecP384r1MLKEM1024", "X25519",   "X448", "P-256", "P-384",
    "P-521",          "ffdhe2048",         "ffdhe3072",          "ffdhe4096"};

// No SHA-1 and no PKCS#1 v1.5, whose padding has been forged more than once. The order is that of preference.
constexpr std::array<std::string_view, 11> signature_names{
    "ecdsa_secp256r1_sha256",
    "ecdsa_secp384r1_sha384",
    "ed25519",
    "ecdsa_secp521r1_sha512",
    "ed448",
    "rsa_pss_rsae_sha256",
    "rsa_pss_rsae_sha384",
    "rsa_pss_rsae_sha512",
    "rsa_pss_pss_sha256",
    "rsa_pss_pss_sha384",
    "rsa_pss_pss_sha512",
};
constexpr std::size_t strict_signatures = 2;  // the first ones: of keys on P-256 and P-384

bool contains(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

bool is_among(const auto& names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

/// Of TLS 1.3.
bool is_suite(std::string_view name) { return name.starts_with("TLS_"); }

std::string upper(std::string_view text) {
  std::string made(text);
  for (char& c : made) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return made;
}

std::vector<std::string> split(std::string_view text) {
  constexpr std::string_view separators = ":, \t\r\n";
  std::vector<std::string> parts;
  for (std::size_t at = 0; (at = text.find_first_not_of(separators, at)) != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_of(separators, at), text.size());
    parts.emplace_back(text.substr(at, end - at));
    at = end;
  }
  return parts;
}

bool is_aead(std::string_view name) {
  return contains(name, "GCM") || contains(name, "CHACHA20") || contains(name, "CCM");
}

bool is_ephemeral(std::string_view name) {
  return name.starts_with("ECDHE") || name.starts_with("DHE") || name.starts_with("EDH") ||
         name.starts_with("EECDH") || name.starts_with("TLS_ECDHE") || name.starts_with("TLS_DHE") ||
         name.starts_with("TLS_AES") || name.starts_with("TLS_CHACHA");
}

bool is_anonymous(std::string_view name) {
  return name.starts_with("ADH") || name.starts_with("AECDH") || contains(name, "PSK") ||
         contains(name, "SRP") || contains(name, "ANON");
}

bool looks_like_a_cipher(std::string_view name) {
  constexpr std::array<std::string_view, 9> parts{"AES",  "3DES", "DES-CBC", "RC4", "CAMELLIA",
                                                  "SEED", "ARIA", "CHACHA",  "NULL"};
  return (contains(name, "-") || contains(name, "_")) &&
         std::any_of(parts.begin(), parts.end(), [&](auto part) { return contains(name, part); });
}

/// Who is given advice: what a node may speak, and what its key can sign.
struct asker {
  bool only_old = false;  ///< socket.ssl_max_version=1.2
  bool is_strict = false;
  std::string_view key;  ///< "EC P-256", "RSA 2048"; empty = not known

  /// How TLS 1.2 names begin that fit the key.
  [[nodiscard]] std::string start(std::string_view name = {}) const {
    const bool is_rsa = key.empty() ? !contains(name, "ECDSA") : key.starts_with("RSA");
    return is_rsa ? "ECDHE-RSA-" : "ECDHE-ECDSA-";
  }
};

/// The allowed name that comes nearest in strength. Of TLS 1.3, whose names fit every key, unless the node is
/// told to speak 1.2: whoever takes the advice should not leave TLS 1.3 by it.
std::string replacement(std::string_view name, const asker& who) {
  const std::string_view near =
      std::ranges::min(allowed, {}, [&](std::string_view one) { return distance(name, one); });
  const bool is_near = distance(name, near) <= 3 || (is_suite(name) && !contains(name, "WITH"));
  if (is_near && is_suite(near) && !who.only_old && !who.is_strict) return std::string(near);
  const bool is_cipher = looks_like_a_cipher(name);
  const bool is_strong =
      is_cipher && contains(name, "256") && !contains(name, "AES128") && !contains(name, "AES_128");
  if (is_cipher && contains(name, "CHACHA") && !who.is_strict)
    return who.only_old ? who.start(name) + "CHACHA20-POLY1305" : "TLS_CHACHA20_POLY1305_SHA256";
  if (who.only_old) return who.start(name) + (is_strong ? "AES256-GCM-SHA384" : "AES128-GCM-SHA256");
  return is_strong ? "TLS_AES_256_GCM_SHA384" : "TLS_AES_128_GCM_SHA256";
}

error bad_cipher(const std::string& written, const std::string& why, const std::string& instead) {
  return {errc::bad_option, "socket.ssl_cipher: \"" + written + "\" is not allowed: " + why + "; write " +
                                instead + " instead"};
}

error refuse_cipher(const std::string& written, const asker& who) {
  const std::string name = upper(written);
  const std::string instead = replacement(name, who);
  if (written.find_first_of("!+@") != std::string::npos || written.starts_with("-")) {
    return bad_cipher(written, "only plain names are, no OpenSSL list operators", instead);
  }
  if (!looks_like_a_cipher(name)) return bad_cipher(written, "no cipher that we know has this name", instead);
  if (contains(name, "WITH")) return bad_cipher(written, "the list takes OpenSSL's names", instead);
  if (is_anonymous(name)) return bad_cipher(written, "it does not authenticate by certificate", instead);
  if (!is_ephemeral(name))
    return bad_cipher(written, "it has no forward secrecy (static key exchange)", instead);
  if (!is_aead(name)) return bad_cipher(written, "it is not authenticated encryption (no AEAD)", instead);
  return bad_cipher(written, "the name is unknown", instead);
}

result<void> read_ciphers(const settings& from, const asker& who, algorithms& into) {
  for (const std::string& written : split(from.ciphers)) {
    const std::string name = upper(written);
    if (!is_among(allowed, name)) return refuse_cipher(written, who);
    if (from.rules == profile::strict && !contains(name, "GCM"))
      return bad_cipher(written, "socket.ssl_profile=strict takes AES-GCM only", "TLS_AES_256_GCM_SHA384");
    if (is_among(into.written, name)) continue;
    (is_suite(name) ? into.suites : into.ciphers).push_back(name);
    into.written.push_back(name);
  }
  return {};
}

/// 12, 13, or 0 for nothing written.
result<int> read_version(const char* option, const std::string& written) {
  std::string text = upper(written);
  std::erase_if(text, [](unsigned char c) { return std::isspace(c) != 0; });
  for (const std::string_view start : {"TLS", "V"}) {
    if (text.starts_with(start)) text.erase(0, start.size());
  }
  if (text.empty()) return 0;
  if (text == "1.2") return 12;
  if (text == "1.3") return 13;
  return error(errc::bad_option,
               std::string(option) + ": \"" + written + "\" is not allowed: expected 1.2 or 1.3");
}

std::string version_text(int version) { return version == 12 ? "1.2" : "1.3"; }

/// Versions and list must go together: each allowed version needs a name of its own.
result<void> settle_versions(const settings& from, const asker& who, algorithms& into) {
  auto low = read_version("socket.ssl_min_version", from.min_version);
  if (!low) return low.error();
  auto high = read_version("socket.ssl_max_version", from.max_version);
  if (!high) return high.error();
  const bool only_old = into.suites.empty() && !into.ciphers.empty();
  const bool only_new = into.ciphers.empty() && !into.suites.empty();
  into.version_max = *high != 0 ? *high : only_old ? 12 : 13;
  into.version_min = *low != 0 ? *low : into.version_max;
  if (into.version_min > into.version_max) {
    return error(errc::bad_option,
                 "socket.ssl_min_version: " + version_text(into.version_min) +
                     " is above the highest version " + version_text(into.version_max) +
                     (only_old && *high == 0 ? " that the names in socket.ssl_cipher allow" : "") +
                     ": write versions and names that go together");
  }
  if (from.rules == profile::strict && into.version_min != 13) {
    return error(errc::bad_option,
                 "socket.ssl_profile: strict takes TLS 1.3 only, but versions or "
                 "socket.ssl_cipher ask for TLS " +
                     into.versions_text() + ": leave them out or write TLS 1.3 suites");
  }
  if (only_old && into.version_max == 13) {
    return error(errc::bad_option,
                 "socket.ssl_cipher: TLS 1.3 is asked for but the list has no TLS 1.3 suite: add "
                 "TLS_AES_128_GCM_SHA256 or set socket.ssl_max_version=1.2");
  }
  if (only_new && into.version_min == 12) {
    return error(errc::bad_option,
                 "socket.ssl_cipher: TLS 1.2 is asked for but the list has no TLS 1.2 name: add " +
                     who.start() +
                     "AES128-GCM-SHA256 or leave socket.ssl_min_version and socket.ssl_max_version at 1.3");
  }
  if (only_old && *low == 0 && *high == 0) {
    into.remarks.push_back(
        "socket.ssl_cipher has TLS 1.2 names only, so this group speaks TLS 1.2; add a TLS 1.3 suite such as "
        "TLS_AES_128_GCM_SHA256 for TLS 1.3");
  }
  if (into.version_min == 13 && !into.ciphers.empty()) {
    into.remarks.push_back(
        "socket.ssl_cipher: the TLS 1.2 names are not used, because the lowest version is "
        "1.3; set socket.ssl_min_version=1.2 to allow them");
  }
  if (into.version_max == 12 && !into.suites.empty() && !into.ciphers.empty()) {
    into.remarks.push_back(
        "socket.ssl_cipher: the TLS 1.3 suites are not used, because the highest version is 1.2");
  }
  return {};
}

/// Our defaults where nothing was written; the written list then is what they stand for.
void fill_defaults(const settings& from, algorithms& into) {
  if (!into.written.empty()) return;
  for (const std::string_view name : allowed) {
    if (contains(name, "CCM") || name.starts_with("DHE")) continue;
    if (from.rules == profile::strict && !contains(name, "GCM")) continue;
    const bool spoken = is_suite(name) ? into.version_max == 13 : into.version_min == 12;
    if (!spoken) continue;
    (is_suite(name) ? into.suites : into.ciphers).emplace_back(name);
    into.written.emplace_back(name);
  }
}

result<void> read_groups(const settings& from, algorithms& into) {
  const bool strict = from.rules == profile::strict;
  std::vector<std::string> names = split(from.groups);
  into.groups_written = !names.empty();
  if (names.empty()) {
    names = strict ? std::vector<std::string>{"P-256", "P-384"}
                   : std::vector<std::string>{"X25519MLKEM768", "X25519", "P-256", "P-384"};
  }
  if (names.size() > 32) return error(errc::bad_option, "socket.ssl_groups: expected at most 32 names");
  for (const std::string& written : names) {
    const std::string group = group_name(written);
    if (strict && group != "P-256" && group != "P-384") {
      return error(errc::bad_option,
                   "socket.ssl_groups: \"" + written +
                       "\" is not allowed: socket.ssl_profile=strict takes P-256 and P-384 only");
    }
    if (group.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") !=
        std::string::npos) {
      return error(errc::bad_option,
                   "socket.ssl_groups: \"" + written + "\" is not a name: expected a list like X25519:P-256");
    }
    if (!is_among(into.groups, group)) into.groups.push_back(group);
  }
  return {};
}

/// The allowed name for the same kind of key, and a digest at least as long.
std::string signature_instead_of(std::string_view name, bool is_strict) {
  const bool is_long = contains(name, "384") || contains(name, "512");
  const std::string on_curve = is_long ? "ecdsa_secp384r1_sha384" : "ecdsa_secp256r1_sha256";
  if (is_strict) return on_curve;
  if (contains(name, "RSA")) return is_long ? "rsa_pss_rsae_sha384" : "rsa_pss_rsae_sha256";
  if (contains(name, "25519")) return "ed25519";
  if (contains(name, "448")) return "ed448";
  return on_curve;
}

error refuse_signature(const std::string& written, bool is_strict) {
  const std::string name = upper(written);
  std::string why = "no signature algorithm has this name";
  if (contains(name, "SHA1") || contains(name, "MD5") || contains(name, "SHA224"))
    why = "its digest is too weak";
  else if (contains(name, "PKCS1") || name.starts_with("RSA+"))
    why = "its padding (PKCS#1 v1.5) can be forged where it is checked carelessly";
  else if (contains(name, "+"))
    why = "the list takes the names of RFC 8446";
  else if (is_strict)
    why = "socket.ssl_profile=strict takes keys on P-256 and P-384 only";
  return {errc::bad_option, "socket.ssl_sigalgs: \"" + written + "\" is not allowed: " + why + "; write " +
                                signature_instead_of(name, is_strict) + " instead"};
}

result<void> read_signatures(const settings& from, algorithms& into) {
  const bool is_strict = from.rules == profile::strict;
  const auto* const end = is_strict ? signature_names.begin() + strict_signatures : signature_names.end();
  const std::vector<std::string> usual(signature_names.begin(), end);
  for (const std::string& written : split(from.signatures)) {
    const auto* const found = std::ranges::find(signature_names.begin(), end, upper(written), upper);
    if (found == end) return refuse_signature(written, is_strict);
    if (!is_among(into.signatures, *found)) into.signatures.emplace_back(*found);
  }
  if (into.signatures.empty()) into.signatures = usual;
  into.signatures_are_default = into.signatures == usual;
  return {};
}

}  // namespace

std::string algorithms::versions_text() const {
  return version_text(version_min) + "-" + version_text(version_max);
}

bool has_only_refused_old_names(std::string_view ciphers) {
  const std::vector<std::string> names = split(upper(ciphers));
  return !names.empty() && std::ranges::none_of(names, [](const std::string& name) {
    return is_suite(name) || is_among(allowed, name);
  });
}

result<algorithms> read_algorithms(const settings& from, std::string_view key) {
  algorithms made;
  const auto highest = read_version("socket.ssl_max_version", from.max_version);
  const asker who{highest && *highest == 12, from.rules == profile::strict, key};
  if (auto good = read_ciphers(from, who, made); !good) return good.error();
  if (auto good = settle_versions(from, who, made); !good) return good.error();
  fill_defaults(from, made);
  if (auto good = read_groups(from, made); !good) return good.error();
  if (auto good = read_signatures(from, made); !good) return good.error();
  return made;
}

std::string group_name(std::string_view openssl) {
  const std::string name = upper(openssl);
  if (name == "PRIME256V1" || name == "SECP256R1") return "P-256";
  if (name == "SECP384R1") return "P-384";
  if (name == "SECP521R1") return "P-521";
  const auto known = std::ranges::find(group_names, name, upper);
  return std::string(known != group_names.end() ? *known : openssl);
}

}  // namespace hauberk::tls
