#include "engine/status/security_facts.hpp"

#include <filesystem>
#include <set>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"

namespace hauberk::engine {
namespace {

/// Two long texts that differ at their ends still differ.
std::string within_bounds(const std::string& text) {
  constexpr std::size_t kept_bytes = base::limits::reason_bytes_max / 2;
  if (text.size() <= base::limits::reason_bytes_max) return text;
  return text.substr(0, kept_bytes) + "... (SHA-256 " + tls::sha256_hex(text) + ")";
}

/// The node and the tool work in different folders.
std::string path_fact(const std::string& path) {
  std::error_code unknown;
  return path.empty() ? path : std::filesystem::absolute(path, unknown).lexically_normal().string();
}

/// A URI may have a PIN in it. The certificate shows which key is in force.
std::string key_fact(const std::string& key) {
  const bool has_scheme = key.find(':') < key.find('/');
  return has_scheme ? "a URI" : path_fact(key);
}

std::string set_fact(const std::vector<std::string>& all) {
  return base::join(std::set<std::string>(all.begin(), all.end()), ",");
}

std::string certificates_fact(const std::vector<tls::certificate>& all) {
  std::set<std::string> sorted;
  for (const tls::certificate& one : all) sorted.insert(certificate_fact(one));
  return base::join(sorted, " and ");
}

}  // namespace

std::string certificate_fact(const tls::certificate& of) {
  return within_bounds(of.subject + " (SHA-256 " + of.fingerprint + ")");
}

security_facts security_facts_of(const settings& node, const guard& by, const entry_rules& entry,
                                 bool is_watching) {
  security_facts made{{"gmcast.listen_addr", set_fact(node.sockets.listen)},
                      {"gmcast.allowed", entry.door.allowed ? set_fact(entry.door.allowed->entries()) : ""},
                      {"handshake.pending_max", std::to_string(entry.door.pending_max)},
                      {"handshake.timeout", base::options::text_of(entry.handshake_timeout)},
                      {"gcache.encryption", node.encryption.is_on ? "yes" : "no"},
                      {fact::history_file, path_fact(node.history_file)},
                      {fact::state_dir, path_fact(node.state_dir)}};
  if (const protection_ptr now = by.current(); now->security) {
    const tls::settings files = by.in_force().security;
    made.insert({{"socket.ssl_cert", path_fact(files.cert_file)},
                 {"socket.ssl_key", key_fact(files.key_file)},
                 {"socket.ssl_ca", path_fact(files.ca_file)},
                 {"socket.ssl_crl", path_fact(files.crl_file)},
                 {"socket.ssl_password_file", path_fact(files.password_file)},
                 {"socket.ssl_watch", is_watching ? "yes" : "no"},
                 {fact::certificate, certificate_fact(now->security->own())},
                 {fact::intermediates, certificates_fact(now->security->own().issuers)},
                 {fact::ca, certificates_fact(now->security->anchors())},
                 {fact::crl, now->crl_digest}});
  }
  for (auto& [key, text] : made) text = within_bounds(text);
  return made;
}

}  // namespace hauberk::engine
