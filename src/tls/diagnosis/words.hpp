// What went wrong on a connection, in one sentence for a person: first bytes that are no TLS, a certificate
// that was refused (cause.hpp), alerts from the peer (alerts.cpp), and OpenSSL's reasons.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "hauberk/result.hpp"
#include "tls/check.hpp"
#include "tls/context.hpp"

namespace hauberk::tls {

enum class guess { undecided, expected, foreign };

/// What the first bytes of a stream are. `seen` names them when they are foreign.
struct first_bytes {
  guess is = guess::undecided;
  std::string seen;
};

/// For a TLS pipe: expects a TLS handshake or alert record.
[[nodiscard]] first_bytes recognise_tls(std::span<const std::byte> bytes);
/// For a plain pipe: everything passes that is not clearly another protocol.
[[nodiscard]] first_bytes recognise_plain(std::span<const std::byte> bytes);

/// `alert`: RFC 8446 section 6.
[[nodiscard]] std::string alert_words(int alert, const context::state& ours);

struct failure {
  error why;
  check failed = check::other;  ///< `by_peer` for an alert that came in
};

struct findings;

/// What has ended a connection: what `found` has against the peer's certificate, or else what OpenSSL's
/// errors mean; empties its queue. `during` is "TLS handshake", say.
[[nodiscard]] failure openssl_failure(const std::string& during, const findings& found);
/// The same for a failure of `SSL_read`, behind the handshake.
[[nodiscard]] failure receiving_failure(const findings& found);

}  // namespace hauberk::tls
