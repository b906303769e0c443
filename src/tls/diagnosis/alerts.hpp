// A TLS alert that the peer sent us, for a person. An alert is a number and little more; what it is about is
// found in our own certificate, in the chain that we have sent, and by our clock.
#pragma once

#include <string>

#include "tls/context.hpp"

namespace hauberk::tls {

/// `alert`: RFC 8446 section 6.
[[nodiscard]] std::string alert_words(int alert, const context::state& ours);

}  // namespace hauberk::tls
