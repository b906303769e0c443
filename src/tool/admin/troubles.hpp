// What can be wrong with a member, and how a link is protected. `status`, `links` and `monitor` share these.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "mesh/messages.hpp"

namespace hauberk::tool {

struct member_trouble {
  enum class kind : std::uint8_t {
    certificate_ended,
    silent,
    catching_up,
    arbitrator_without_vote,
    application_behind,
    lagging,
    stalled
  };
  kind what;
  std::string words;  ///< they follow the member's name
};

/// Usually empty. `now` is in seconds since 1970.
[[nodiscard]] std::vector<member_trouble> troubles_of(const mesh::member_report& member, std::int64_t now);

/// "TLSv1.3, TLS_AES_128_GCM_SHA256, X25519", or "plaintext".
[[nodiscard]] std::string protection_of(const mesh::told_link& link);

}  // namespace hauberk::tool
