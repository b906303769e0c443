// A finding as people read it.
#pragma once

#include <string>

#include "inspection/examine.hpp"

namespace hauberk::tool {

/// What follows the name of the check. Unless the finding is good, these are sentences: what is wrong, and
/// then what to do. The first keeps its small letter, since it may begin with a name.
[[nodiscard]] std::string sentences_of(const tls::finding& one);

}  // namespace hauberk::tool
