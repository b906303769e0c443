// Why the data of a server are apart, if the history can still continue them.
#pragma once

#include <string>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::wsrep {

/// A change of the schema that a crash has cut short, in a durable group.
struct cut_change {
  position_t at = 0;
  std::vector<std::string> servers;  ///< that may have finished it
};

}  // namespace hauberk::wsrep
