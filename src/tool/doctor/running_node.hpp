// Asks the node of an option file, at this machine, what it goes by. The file may have been edited since that
// node started, so the way that the file names is not the only one that is tried.
#pragma once

#include <string>

#include "engine/status/security_facts.hpp"
#include "hauberk/config.hpp"
#include "mesh/messages.hpp"

namespace hauberk::tool {

struct running_node {
  enum class state {
    absent,   ///< nothing shows that it runs
    unasked,  ///< something runs, and does not answer as this node
    answered
  };
  state is = state::absent;
  std::string why;         ///< unless it has answered
  mesh::hello greeting{};  ///< if it has
  /// Of a node that does not answer, at most the certificate that it shows.
  engine::security_facts facts{};
};

/// `may_be_renamed`: a node with another name may be this one.
[[nodiscard]] running_node ask_running_node(const config& options, bool may_be_renamed);

}  // namespace hauberk::tool
