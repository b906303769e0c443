// Recognises Galera's protocol at our port, with or without TLS around it.
#pragma once

#include <cstddef>
#include <span>

namespace hauberk::tls {

inline constexpr const char* galera_words =
    "the peer speaks Galera's protocol: it is garbd, or a server with Galera's provider. "
    "Neither can join this group: load Hauberk's provider at every server, and in the place of garbd run "
    "Hauberk's arbitrator, `hauberk node --stay` with pc.arbitrator=yes";

/// Its side that accepts a connection sends a handshake of 36 bytes, behind their number in three bytes.
[[nodiscard]] inline bool is_of_galera(std::span<const std::byte> first) {
  return first.size() >= 3 && first[0] == std::byte{36} && first[1] == std::byte{0} &&
         first[2] == std::byte{0};
}

}  // namespace hauberk::tls
