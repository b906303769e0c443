// A link whose greeting did not come: what the peer's silence suggests, in words for the log.
#pragma once

#include <string>
#include <string_view>

#include "base/time.hpp"

namespace hauberk::link {

struct silence {
  bool is_accepted = false;  ///< the peer has dialled
  bool is_securing = false;  ///< the TLS handshake is not over
  bool is_encrypted = false;
  bool has_heard = false;  ///< any byte
  bool has_read = false;   ///< any byte behind the TLS handshake
  bool has_hello = false;
  bool is_cut = false;  ///< the connection has ended
  base::duration lasted{};
  std::string_view suspicion;  ///< see `link::suspect`
};

/// In Galera's protocol the accepting side speaks first, and in ours the dialling side. So a peer with
/// Galera's protocol dials, finishes the TLS handshake if it has TLS, and waits.
[[nodiscard]] bool is_like_galera(const silence& peer);
/// The end of a sentence about the link: what it still waited for, and the likely cause.
[[nodiscard]] std::string words_for(const silence& peer);

}  // namespace hauberk::link
