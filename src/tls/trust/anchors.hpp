// Trust anchors: which of those at hand a policy means, and who of several that share a name has signed a
// certificate. Stays inside the room.
#pragma once

#include "hauberk/result.hpp"
#include "tls/openssl.hpp"
#include "tls/settings.hpp"

namespace hauberk::tls {

struct material;

/// Of all that is on file, which `read.anchors` has, leaves those that `from` wants. Errors: bad_certificate.
[[nodiscard]] result<void> choose_anchors(const settings& from, material& read);

/// Has `store` look for a certificate's issuer by the signature, too. OpenSSL takes the first one that has
/// the right name and key identifier, and certificates need not have identifiers.
void find_issuers_by_signature(X509_STORE* store);

}  // namespace hauberk::tls
