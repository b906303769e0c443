// A node's metrics over HTTP, for a Prometheus server: GET /metrics. Neither encrypted nor authenticated, as
// such a server expects it by default, so it belongs on the loopback interface or a protected network.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "hauberk/result.hpp"

namespace hauberk::tool {

class exporter {
 public:
  /// Listens at `address` (host:port; port 0 = a free one). `page` makes the answer to each request and is
  /// called on threads of the exporter's own. Errors: bad_option, bad_address.
  static result<std::unique_ptr<exporter>> start(const std::string& address,
                                                 std::function<std::string()> page);
  ~exporter();
  exporter(const exporter&) = delete;
  exporter& operator=(const exporter&) = delete;

  /// Where to ask.
  [[nodiscard]] const std::string& url() const;

 private:
  exporter();
  struct inside;
  std::unique_ptr<inside> inside_;
};

}  // namespace hauberk::tool
