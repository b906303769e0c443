// A port that gives every HTTP request the same kind of answer, whatever its path. It parses nothing.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "hauberk/result.hpp"

namespace hauberk::wsrep::os {

struct http_answer {
  bool is_ok = false;  ///< status 200; else 503
  std::string text;
};

/// Listens at `host:port` until the result is destroyed. No host, or `*`, means all addresses. `answer` is
/// called on a thread of the port.
[[nodiscard]] result<std::shared_ptr<void>> serve_http(const std::string& address,
                                                       std::function<http_answer()> answer);

}  // namespace hauberk::wsrep::os
