// JSON as the commands print it: one object a line, with its keys in the order in which they were added.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

namespace hauberk::tool {

using json = nlohmann::ordered_json;

/// With its newline. Bytes that are not UTF-8 are replaced, since a peer may send any.
[[nodiscard]] inline std::string json_line(const json& what) {
  return what.dump(-1, ' ', false, json::error_handler_t::replace) + '\n';
}

}  // namespace hauberk::tool
