// Judging certificates: OpenSSL checks chain, dates and purpose; we add what it does not (a CA is no node,
// the strict profile's names and usages) and keep the reasons, so that a refusal can be told in words.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tls/check.hpp"
#include "tls/context.hpp"
#include "tls/openssl.hpp"
#include "tls/trust/identity.hpp"
#include "tls/trust/revocation.hpp"

namespace hauberk::tls {

inline constexpr int security_level = 2;   ///< of OpenSSL: 112 bits, so RSA 2048, no SHA-1
inline constexpr int chain_depth_max = 8;  ///< intermediates between a node and its anchor

/// The one state behind all copies of a context.
struct context::state {
  certificate own;
  bool shared_pair = false;  ///< one certificate, its own trust anchor, at all nodes
  bool checks_names = true;
  identity_rule who;
  profile rules = profile::standard;
  bool needs_lists = false;  ///< see tls/trust/revocation.hpp
  rekey_limits rekey;
  std::string policy;
  std::string anchors;  ///< their subjects, for messages
  std::string anchors_pem;
  std::vector<certificate> trusted;
  std::shared_ptr<const chosen_lists> lists;
  std::shared_ptr<SSL_CTX> client, server;
  struct source;
  std::shared_ptr<const source> from;  ///< to be made again with other lists
};

/// What a handshake finds out while it runs: what went wrong with the peer's certificate, and its tag.
struct findings {
  const context::state* ours = nullptr;
  int code = X509_V_OK;
  std::string words;       ///< whose certificate, which check, expected and got
  bool wants_tag = false;  ///< the handshake is to stop once that is read
  std::string
      tag;  ///< says which of a server's contexts is meant: an ALPN name (RFC 7301) that is never answered
};

/// Which check OpenSSL's verdict on a certificate is about.
[[nodiscard]] check check_of(int code);

[[nodiscard]] certificate describe(const X509* from);
/// The first of a chain that ends with a trust anchor, with the CAs between the two.
[[nodiscard]] certificate describe_leaf(const STACK_OF(X509) * chain);

/// Nothing, or why `leaf` cannot be a node's certificate whatever its chain says.
[[nodiscard]] std::string objection(X509* leaf, bool shared_pair, profile rules);

/// OpenSSL's verify callback; wants the `findings` as app data of the SSL object.
int judge(int good, X509_STORE_CTX* about) noexcept;
/// Its callback for a ClientHello, which wants the same.
int read_tag(SSL* server, int* alert, void*) noexcept;

/// Judges a chain anew that was accepted before, `leaf` first, as a server's or a client's.
[[nodiscard]] verdict judge_again(const context::state& ours, X509* leaf, STACK_OF(X509) * chain,
                                  bool of_server);

}  // namespace hauberk::tls
