// A handshake of the node with itself, in memory: what cannot be used in TLS here, by this OpenSSL, its
// configuration and the group's policy, is found when certificates are loaded, and not by the first peer.
#pragma once

#include <cstdint>

#include "tls/trust/verify.hpp"

namespace hauberk::tls {

/// Two nodes with this certificate and these rules can be linked. `key` is that of the certificate, `now` the
/// time to judge dates by; revocation lists are not looked at. Errors, in words that follow "certificate NAME
/// cannot be used in TLS here: ": bad_certificate (another kind of key can), bad_option (none can, as OpenSSL
/// is configured on this machine).
[[nodiscard]] result<void> rehearse(const context::state& ours, const EVP_PKEY* key, std::int64_t now);

}  // namespace hauberk::tls
