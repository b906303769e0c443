// Who may come in, and how links are secured: the rows of the table and what each accepts.
#include <algorithm>
#include <array>
#include <utility>

#include "api/options/option_setters.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"
#include "tls/trust/identity.hpp"

namespace hauberk::options {
namespace {

using namespace std::chrono_literals;
namespace grammar = base::options;

verdict set_tls(draft& to, const std::string& text) {
  if (grammar::lower(text) == "permissive")
    return refused(
        "a node alone cannot accept both TLS and plaintext: use yes or no, as the group does. "
        "'hauberk rotate "
        "socket.ssl=yes' changes a running group to TLS");
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  to.wants_tls = *read;
  return good();
}

// Percona's provider encrypts what it keeps on disk.
verdict withhold_encryption(draft&, const std::string& text) {
  if (text.empty() || grammar::parse_boolean(text) == false) return no_effect("no effect");
  return withheld(
      "it gives no protection here, the history file has the newest transactions in clear text: put "
      "gcache.dir on an encrypted volume");
}

verdict withhold_freeze(draft&, const std::string& text) {
  if (text.empty() || text == "-1") return no_effect("no effect");
  return withheld("the history cannot be frozen here: make gcache.size large enough at the next start");
}

// Managers of MariaDB clusters set it by default, beside certificates.
verdict set_dynamic(draft& to, const std::string& text) {
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  if (*read && to.is_server)
    return withheld(
        "a server never accepts both TLS and plaintext. With certificates all its links have TLS, and a "
        "server without any cannot join");
  if (*read) return refused("a node alone cannot accept both TLS and plaintext: use socket.ssl=yes or no");
  return good();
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

verdict set_compression(draft& to, const std::string& text) {
  std::string name = grammar::lower(text);
  int level = 0;
  if (name.starts_with("zstd:")) {
    const auto read = grammar::parse_number(std::string_view(name).substr(5));
    if (!read || *read < 1 || *read > 19) return not_allowed();
    level = static_cast<int>(*read);
    name = "zstd";
  }
  if (name == "none" || grammar::parse_boolean(name) == false) {
    to.compression.how = wire::algorithm::none;
  } else if (name == "lz4" || grammar::parse_boolean(name) == true) {
    to.compression.how = wire::algorithm::lz4;
  } else if (name == "zstd") {
    to.compression.how = wire::algorithm::zstd;
  } else {
    return not_allowed();
  }
  to.compression.level = level;
  return good();
}

verdict set_reload(draft&, const std::string& text) {
  const auto read = grammar::parse_boolean(text);
  if (!read) return not_allowed();
  return *read ? no_effect("it reads the files again while the node runs; at the start they are read anyway")
               : good();
}

template <typename Where>
setter kernel_buffer_at(Where where) {
  return [=](draft& to, const std::string& text) {
    const auto read =
        grammar::lower(text) == "auto" ? std::optional<std::uint64_t>(0) : grammar::parse_size(text);
    if (!read || *read > (1U << 30U)) return not_allowed();
    *where(to) = static_cast<int>(*read);
    return good();
  };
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

// Galera's 1 is another CRC, which nobody needs to tell from this one.
verdict set_checksum(draft& to, const std::string& text) {
  if (text != "0" && text != "1" && text != "2") return not_allowed();
  to.compression.has_checksum = text != "0";
  return good();
}

}  // namespace

std::vector<row> security_rows() {
  return {
      {"socket.ssl",
       "TLS, the same at all nodes; a group never goes back to no. Default: yes if there is a certificate",
       "", "yes or no", set_tls, change_kind::group},
      {"socket.dynamic", "see socket.ssl", "no", yes_or_no, set_dynamic},
      {"socket.ssl_cert", "file with this node's certificate, then the intermediate CAs", "", "a PEM file",
       text_at([](draft& v) { return &v.security.cert_file; }), change_kind::file},
      {"socket.ssl_key", "file with the private key of that certificate", "", "a PEM file",
       text_at([](draft& v) { return &v.security.key_file; }), change_kind::file},
      {"socket.ssl_ca", "file with the trusted CAs. Default: the certificate itself, the same at all nodes",
       "", "a PEM file", text_at([](draft& v) { return &v.security.ca_file; }), change_kind::file},
      {"socket.ssl_password_file", "file whose first line is the passphrase of the private key", "", "a file",
       text_at([](draft& v) { return &v.security.password_file; })},
      {"socket.ssl_cipher", "TLS 1.3 suites and TLS 1.2 names. Default: AES-GCM and ChaCha20", "",
       "a list of cipher names", text_at([](draft& v) { return &v.security.ciphers; }), change_kind::group},
      {"socket.ssl_min_version", "lowest TLS version. Default: 1.3", "", "1.2 or 1.3",
       version_at([](draft& v) { return &v.security.min_version; }), change_kind::group},
      {"socket.ssl_max_version", "highest TLS version. Default: 1.3", "", "1.2 or 1.3",
       version_at([](draft& v) { return &v.security.max_version; }), change_kind::group},
      {"socket.ssl_groups", "key exchange. Default: X25519MLKEM768 if OpenSSL has it, X25519, P-256, P-384",
       "", "a list of key exchange groups", text_at([](draft& v) { return &v.security.groups; }),
       change_kind::group},
      {"socket.ssl_sigalgs", "signature algorithms of certificates and handshakes", "",
       "a list of signature algorithms", text_at([](draft& v) { return &v.security.signatures; }),
       change_kind::group},
      {"socket.ssl_profile", "strict: no TLS 1.2, and stronger keys", "standard", "standard or strict",
       set_profile, change_kind::group},
      {"socket.ssl_identity",
       "how a certificate proves a member's name. Default: name; without socket.ssl_ca: ca", "",
       "name, ca, list:NAME,… or pin:SHA256,…", set_identity, change_kind::group},
      {"socket.ssl_crl", "file with revocation lists; the newest of each CA is in force at all members", "",
       "a PEM file", text_at([](draft& v) { return &v.security.crl_file; }), change_kind::file},
      {"socket.ssl_rekey", "after so many records, bytes or so much time a link gets new keys",
       "4194304,PT3600S",
       "a number of records up to 16777216, a size from 64K on and a time of 1s to 24h, or some of these",
       set_rekey, change_kind::group},
      {"socket.ssl_reload", "1 reads certificate, key, CAs and revocation lists from their files again", "no",
       yes_or_no, set_reload, change_kind::reload},
      {"socket.ssl_watch", "reloads by itself whenever one of these files changes", "no", yes_or_no,
       boolean_at([](draft& v) { return &v.watches_files; }), change_kind::watch},
      {"socket.ssl_compression", "compression of what the links carry", "none",
       "none, lz4, zstd, zstd:1 to zstd:19, yes (lz4) or no (none)", set_compression, change_kind::group},
      {"socket.compression_min", "smaller frames are not compressed", "512", "a size up to 1G",
       size_at(0, 1U << 30U, [](draft& v) { return &v.compression.threshold; })},
      {"socket.checksum", "1 and 2 add a CRC-32C to each plaintext frame; TLS needs none", "0", "0, 1 or 2",
       set_checksum},
      {"socket.recv_buf_size", "the kernel's receive buffer of each link", "auto", "auto, or a size up to 1G",
       kernel_buffer_at([](draft& v) { return &v.sockets.receive_buffer_bytes; })},
      {"socket.send_buf_size", "the kernel's send buffer of each link", "auto", "auto, or a size up to 1G",
       kernel_buffer_at([](draft& v) { return &v.sockets.send_buffer_bytes; })},
      {"gmcast.allowed", "peers that may connect. Empty: all that pass the other checks", "",
       "addresses, networks such as 10.0.0.0/8, and names, comma separated", set_allowed, change_kind::entry},
      {"handshake.timeout", "limit for the handshake of a new connection", "PT5S", some_time,
       duration_at(1ms, 1h, [](draft& v) { return &v.handshake_timeout; }), change_kind::entry},
      {"handshake.pending_max", "most connections whose handshake is not over", "64", "1 to 65535",
       set_pending, change_kind::entry},
      {"gcache.encryption", "not offered: the history file is not encrypted", "", "no", withhold_encryption},
      {"allocator.disk_pages_encryption", "not offered: the history file is not encrypted", "", "no",
       withhold_encryption},
      {"gcache.freeze_purge_at_seqno", "not offered: the history is the newest gcache.size", "", "-1",
       withhold_freeze},
      {"gmcast.mcast_addr", "no effect: all links are unicast", "", "", ignored("all links are unicast TLS")},
      {"gmcast.mcast_ttl", "no effect: all links are unicast", "", "", ignored("all links are unicast TLS")},
      {"gmcast.version", "no effect: links agree on a protocol version themselves", "", "",
       ignored("links agree on a protocol version themselves")},
  };
}

}  // namespace hauberk::options
