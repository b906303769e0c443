// Turns the head of one HTTP request into the bytes of its response. cpp-httplib parses and writes them. It
// gets no socket, because it bounds neither the size nor the duration of a request: `server` does that.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace hauberk::tool::http {

struct document {
  std::string type, content;
};
/// The document at a path, or nothing. It is called from many threads.
using site = std::function<std::optional<document>(const std::string& path)>;

class responder {
 public:
  /// With `is_local_only`, a request must name a loopback host. A foreign web page could otherwise read the
  /// answers, by letting its own name resolve to 127.0.0.1.
  responder(site documents, bool is_local_only);
  ~responder();

  /// From any thread.
  [[nodiscard]] std::string respond(const std::string& head) const;

 private:
  class parser;
  std::unique_ptr<parser> parser_;
};

}  // namespace hauberk::tool::http
