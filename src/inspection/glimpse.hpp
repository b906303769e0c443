// What a TLS server presents to anybody who asks, without trusting it, authenticating to it or sending it
// anything: for a person who wants to know why a real handshake failed. Never used for a link.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "inspection/inspect.hpp"

namespace hauberk::tls {

struct glimpse {
  std::vector<certificate_card> chain;  ///< the server's own first; empty = none seen
  std::string version, cipher;          ///< such as "TLSv1.3"; they count only with a chain
};

/// Goes on with a handshake until there is nothing more to learn. `send` is false if not all could be sent,
/// and `receive` gives 0 if nothing more comes.
[[nodiscard]] glimpse take_glimpse(const std::function<bool(std::span<const std::byte>)>& send,
                                   const std::function<std::size_t(std::span<std::byte>)>& receive);

}  // namespace hauberk::tls
