// What the script of a state transfer sees of the provider's tunnel. copy_line.cpp defines `tunnel` with it,
// on the real stream and without sockets: the stream says when a copy begins and is whole, and the tables
// pass here.
#pragma once

#include <cstdint>
#include <optional>

#include "simulator/nodes/ledger.hpp"

namespace hauberk::simulator::nodes {

struct copy_line {
  bool has_begun = false;  ///< the donor's script has sent its first byte
  std::optional<tables> copy{};
  std::uint32_t gtid_domain = 0;  ///< the donor's
  bool has_ended = false;
};

}  // namespace hauberk::simulator::nodes
