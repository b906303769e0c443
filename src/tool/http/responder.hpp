// Turns the head of one HTTP request into the bytes of its response. cpp-httplib parses and writes them. It
// gets no socket, because it bounds neither the size nor the duration of a request: `server` does that.
#pragma once

#include <functional>
#include <optional>
#include <string>

namespace hauberk::tool::http {

struct document {
  std::string type, content;
};
/// The document at a path, or nothing. It is called from many threads.
using site = std::function<std::optional<document>(const std::string& path)>;

/// It may be called from any thread.
using responder = std::function<std::string(const std::string& head)>;

/// With `is_local_only`, a request must name a loopback host. A foreign web page could otherwise read the
/// answers, by letting its own name resolve to 127.0.0.1.
[[nodiscard]] responder responder_for(const site& documents, bool is_local_only);

}  // namespace hauberk::tool::http
