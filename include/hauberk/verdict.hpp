// Whether the state with which a database joins can be trusted.
#pragma once

#include <cstdint>

namespace hauberk {

/// What a database has found when it compared its state with its own records: see `host::state`.
enum class state_verdict : std::uint8_t {
  unchecked,   ///< the program keeps no such records
  verified,    ///< the state is what the node's last run has left, even if a crash has taken its end
  backup,      ///< the state is whole, but may be older than the node's last run
  lost,        ///< the node has had a state, or may have, and now has none
  unverified,  ///< the state may be wrong. A group that died waits for an operator rather than go on from it
  foreign,     ///< the same, and another replication system may have written to it
};

}  // namespace hauberk
