// The table of options: TLS, and who may connect.
#include <algorithm>
#include <utility>

#include "api/options/option_setters.hpp"
#include "base/options.hpp"
#include "tls/algorithms.hpp"
#include "tls/trust/identity.hpp"

namespace hauberk::options {
namespace {

using namespace std::chrono_literals;
namespace grammar = base::options;

// With Galera such a list does not concern TLS 1.3, so deployments ship one without ever using it.
verdict set_ciphers(draft& to, const std::string& text) {
  if (to.is_server && tls::has_only_refused_old_names(text))
    return withheld(
        "it names no cipher with forward secrecy and authenticated encryption, so the default ciphers stay. "
        "Remove it, or name a suite such as TLS_AES_128_GCM_SHA256");
  return text_at([](draft& v) { return &v.security.ciphers; })(to, text);
}

verdict set_tls(draft& to, const std::string& text) {
  if (grammar::lower(text) == "permissive")
    return refused(
        "a node alone cannot accept both TLS and plaintext: use yes or no, as the group does. "
        "'hauberk rotate "
        "socket.ssl=yes' changes a running group to TLS");
  return boolean_at([](draft& v) { return &v.wants_tls; })(to, text);
}

template <typename Where>
setter version_at(Where where) {
  return [=](draft& to, const std::string& text) {
    std::string_view number = text;
    if (number.starts_with("TLSv")) number.remove_prefix(4);
    if (!number.empty() && number != "1.2" && number != "1.3") return not_allowed();
    *where(to) = number;
    return good();
  };
}

verdict set_profile(draft& to, const std::string& text) {
  const std::string small = grammar::lower(text);
  if (small != "standard" && small != "strict") return not_allowed();
  to.security.rules = small == "strict" ? tls::profile::strict : tls::profile::standard;
  return good();
}

verdict set_identity(draft& to, const std::string& text) {
  if (const auto read = tls::read_identity(text); !read) return refused(read.error().text);
  to.security.identity = text;
  constexpr std::string_view list = "list:";
  return doubtful(text.starts_with(list) ? doubts_about(grammar::split_list(text.substr(list.size()))) : "");
}

/// Of time: 1M is a megabyte here, 1m a minute, and a bare number neither.
bool has_unit(const std::string& text) {
  return text.starts_with('P') ||
         std::string_view("KMGT0123456789").find(text.back()) == std::string_view::npos;
}

/// Any of a number of records, a size and a time; what is not said stays at its default.
verdict set_rekey(draft& to, const std::string& text) {
  constexpr std::uint64_t records_max = std::uint64_t{1} << 24U;  // below the bound of 2^24.5
  tls::rekey_limits made;
  for (const std::string& one : grammar::split_list(text)) {
    if (const auto records = grammar::parse_number(one)) {
      if (*records < 1 || *records > records_max) return not_allowed();
      made.records = *records;
    } else if (const auto age = grammar::parse_duration(one); age && has_unit(one)) {
      if (*age < 1s || *age > 24h) return not_allowed();
      made.age = *age;
    } else if (const auto bytes = grammar::parse_size(one)) {
      if (*bytes < (64U << 10U) || *bytes > size_max) return not_allowed();
      made.bytes = *bytes;
    } else {
      return not_allowed();
    }
  }
  to.security.rekey = made;
  return good();
}

verdict set_reload(draft&, const std::string& text) {
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  return *read ? no_effect("it reads the files again while the node runs; at the start they are read anyway")
               : good();
}

verdict set_pending(draft& to, const std::string& text) {
  const auto read = grammar::parse_number(text);
  if (!read || *read < 1 || *read > 65535) return not_allowed();
  auto& door = to.sockets.door;
  door.pending_max = static_cast<unsigned>(*read);
  door.pending_per_address_max = std::min(door.pending_max, std::max(8U, door.pending_max / 8));
  return good();
}

verdict set_allowed(draft& to, const std::string& text) {
  std::vector<std::string> entries = grammar::split_list(text);
  auto list = net::allow_list::read(entries);
  if (!list) return refused(list.error().text);
  std::erase_if(entries, [](const std::string& one) {  // networks, which were checked
    return one.find('/') != one.npos && one.find("://") == one.npos;
  });
  std::string doubts = doubts_about(entries);
  for (const char* any : {"0.0.0.0", "::"})
    if (std::ranges::find(entries, any) != entries.end())
      doubts += (doubts.empty() ? "'" : "; '") + std::string(any) +
                "' is not a peer's address: for all addresses write " + any + "/0";
  to.sockets.door.allowed =
      list->empty() ? nullptr : std::make_shared<const net::allow_list>(std::move(*list));
  return doubtful(std::move(doubts));
}

}  // namespace

section tls_options() {
  std::vector<row> all = {
      {.key = "socket.ssl",
       .type = option_type::boolean,
       .allowed = "yes or no",
       .change = change_kind::group,
       .apply = set_tls,
       .manual = "Whether the group uses TLS, the same at all nodes. The default is `yes` if a certificate "
                 "is set. A running group can change from `no` to `yes`, but not back."},
      {.key = "socket.ssl_cert",
       .allowed = "a PEM file",
       .change = change_kind::file,
       .apply = text_at([](draft& v) { return &v.security.cert_file; }),
       .manual = "A file with this node's [certificate](../certificates.md), then any intermediate CAs."},
      {.key = "socket.ssl_key",
       .allowed = "a PEM file, or a URI such as pkcs11:object=db1",
       .change = change_kind::file,
       .apply = text_at([](draft& v) { return &v.security.key_file; }),
       .manual = "The private key of `socket.ssl_cert`. It may [stay in a "
                 "token](../certificates.md#keys-in-a-token)."},
      {.key = "socket.ssl_ca",
       .allowed = "a PEM file",
       .change = change_kind::file,
       .apply = text_at([](draft& v) { return &v.security.ca_file; }),
       .manual = "A file with the trusted CAs. The default is the certificate itself: all nodes must then "
                 "share one self-signed certificate."},
      {.key = "socket.ssl_crl",
       .allowed = "a PEM file",
       .change = change_kind::file,
       .apply = text_at([](draft& v) { return &v.security.crl_file; }),
       .manual = "A file with [revocation lists](../certificates.md#revoke-a-certificate) (CRLs). The newest "
                 "of each CA is in force at all members."},
      {.key = "socket.ssl_password_file",
       .allowed = "a file",
       .apply = text_at([](draft& v) { return &v.security.password_file; }),
       .manual = "A file whose first line is the passphrase of the private key."},
      {.key = "socket.ssl_reload",
       .type = option_type::boolean,
       .fallback = "no",
       .change = change_kind::reload,
       .apply = set_reload,
       .manual = "Setting it to 1 [reloads](../certificates.md#reload-the-files) the certificate, key, CA "
                 "and CRL files."},
      {.key = "socket.ssl_watch",
       .type = option_type::boolean,
       .fallback = "no",
       .change = change_kind::watch,
       .apply = boolean_at([](draft& v) { return &v.watches_files; }),
       .manual = "Reloads the certificate, key, CA and CRL files whenever one of them changes."},
      {.key = "socket.ssl_identity",
       .allowed = "name, ca, list:NAME,… or pin:SHA256,…",
       .change = change_kind::group,
       .apply = set_identity,
       .manual = "How a certificate must [prove a member's name](../security.md#who-may-join). The default "
                 "is `name`, or `ca` if `socket.ssl_ca` is not set."},
      {.key = "socket.ssl_profile",
       .fallback = "standard",
       .allowed = "standard or strict",
       .change = change_kind::group,
       .apply = set_profile,
       .manual = "Selects the [defaults and limits](../security.md#tls-settings) of the TLS versions, cipher "
                 "suites, key exchange groups and signature algorithms. `strict` has no TLS 1.2, and needs "
                 "stronger keys."},
      {.key = "socket.ssl_min_version",
       .allowed = "1.2 or 1.3",
       .change = change_kind::group,
       .apply = version_at([](draft& v) { return &v.security.min_version; }),
       .manual = "The lowest TLS version. The default is 1.3."},
      {.key = "socket.ssl_max_version",
       .allowed = "1.2 or 1.3",
       .change = change_kind::group,
       .apply = version_at([](draft& v) { return &v.security.max_version; }),
       .manual = "The highest TLS version. The default is 1.3."},
      {.key = "socket.ssl_cipher",
       .allowed = "a list of cipher names",
       .change = change_kind::group,
       .apply = set_ciphers,
       .manual = "The cipher suites for TLS 1.3 and TLS 1.2. The default is AES-GCM and ChaCha20. A list "
                 "with only TLS 1.2 names also selects that version."},
      {.key = "socket.ssl_groups",
       .allowed = "a list of key exchange groups",
       .change = change_kind::group,
       .apply = text_at([](draft& v) { return &v.security.groups; }),
       .manual = "The key exchange groups. The default is X25519MLKEM768 if OpenSSL has it, X25519, P-256 "
                 "and P-384."},
      {.key = "socket.ssl_sigalgs",
       .allowed = "a list of signature algorithms",
       .change = change_kind::group,
       .apply = text_at([](draft& v) { return &v.security.signatures; }),
       .manual = "The signature algorithms of the handshake. One must fit each node's certificate."},
      {.key = "socket.ssl_rekey",
       .fallback = "4194304,PT3600S",
       .allowed =
           "a number of records up to 16777216, a size from 64K on and a time of 1s to 24h, or some of these",
       .change = change_kind::group,
       .apply = set_rekey,
       .manual = "A link gets new keys at the first of these limits: records, bytes or time."},
      {.key = "gmcast.open",
       .type = option_type::boolean,
       .fallback = "no",
       .allowed = "yes or no",
       .change = change_kind::node,
       .apply = boolean_at([](draft& v) { return &v.is_open; }),
       .manual = "With `yes`, this node skips the [admission](../security.md#admission): anybody who passes "
                 "the other checks may join and change the group."},
      {.key = "gmcast.allowed",
       .allowed = "addresses, networks such as 10.0.0.0/8, and names, comma separated",
       .change = change_kind::entry,
       .apply = set_allowed,
       .manual = "The peers that may connect to this node. If it is empty, every peer that passes the other "
                 "checks may connect."},
      {.key = "handshake.timeout",
       .type = option_type::duration,
       .fallback = "PT5S",
       .change = change_kind::entry,
       .apply = duration_at(1ms, 1h, [](draft& v) { return &v.handshake_timeout; }),
       .manual = "The time limit for authenticating a new connection."},
      {.key = "handshake.pending_max",
       .type = option_type::integer,
       .fallback = "64",
       .allowed = "1 to 65535",
       .change = change_kind::entry,
       .apply = set_pending,
       .manual = "The [limit](../security.md#connection-limits) on connections that have not yet "
                 "authenticated."},
  };
  return {"TLS and access", std::move(all)};
}

}  // namespace hauberk::options
