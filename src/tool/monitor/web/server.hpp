// The monitor's listening socket and its connections. A connection carries one request, within limits on its
// size and duration. TLS is that of the members' links, so it always requires a client certificate.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "hauberk/result.hpp"
#include "mesh/address.hpp"
#include "tls/context.hpp"
#include "tool/monitor/web/http.hpp"

namespace hauberk::tool::monitor {

class server {
 public:
  using tls_source = std::function<std::optional<tls::context>()>;

  /// `address` is host:port, and port 0 takes a free one. Without TLS it must be a loopback address. Errors:
  /// bad_option, bad_address.
  result<void> listen(const std::string& address, bool has_tls);
  /// Starts the threads. They run until the process ends, so this object must last as long. `security` is
  /// asked for each connection.
  void serve(site documents, tls_source security);
  /// For a browser. If it listens at all addresses, the host is a name in its certificate. After `serve`.
  [[nodiscard]] std::string url() const;

 private:
  [[noreturn]] void work();
  bool admit(const std::string& client);
  void release(const std::string& client);
  void log_refusal(const std::string& client, const std::string& reason);

  int socket_ = -1;
  bool has_tls_ = false;
  mesh::host_port local_;
  std::unique_ptr<http_responder> responder_;
  tls_source security_;
  std::mutex mutex_;
  std::map<std::string, unsigned> connections_;  ///< by the client's address
  std::chrono::steady_clock::time_point next_refusal_line_{};
};

}  // namespace hauberk::tool::monitor
