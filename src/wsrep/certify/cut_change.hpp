// Why the data of a server are apart, if the history can still continue them.
#pragma once

#include <string>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::wsrep {

/// A change of the schema that a crash has cut short. A group in memory knows only `none`.
struct cut_change {
  /// No change was cut: the data are whole, and were to be replaced by a copy. As if the tables had it.
  static constexpr position_t none = 0;

  position_t at = none;              ///< where the last one began
  std::vector<std::string> servers;  ///< that may have finished it
};

}  // namespace hauberk::wsrep
