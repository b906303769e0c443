// The HTTP server of the monitor, and of a node's metrics. A connection carries one request, within limits on
// its size and duration. TLS is that of the members' links, so it always requires a client certificate.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "hauberk/result.hpp"
#include "mesh/address.hpp"
#include "tls/context.hpp"
#include "tool/http/responder.hpp"

namespace hauberk::tool::http {

class server {
 public:
  using tls_source = std::function<std::optional<tls::context>()>;

  /// Who may ask.
  enum class access { anybody, this_machine, by_certificate };

  server() = default;
  server(const server&) = delete;
  server& operator=(const server&) = delete;
  /// Waits for the requests that have begun.
  ~server();

  /// `address` is host:port, and port 0 takes a free one. `flag` is where the user gave it. Errors:
  /// bad_option, bad_address.
  result<void> listen(const std::string& flag, const std::string& address, access clients);
  /// Starts the threads. `security` is asked for each connection, and is for `by_certificate`.
  void serve(
      const site& documents, tls_source security = [] { return std::nullopt; });
  /// For a browser. If it listens at all addresses, the host is a name in its certificate. After `serve`.
  [[nodiscard]] std::string url() const;

 private:
  [[nodiscard]] bool has_tls() const { return clients_ == access::by_certificate; }
  void work();
  bool admit(const std::string& client);
  void release(const std::string& client);
  void log_refusal(const std::string& client, const std::string& reason);

  int socket_ = -1;
  access clients_ = access::this_machine;
  mesh::host_port local_;
  responder responder_;
  tls_source security_;
  std::mutex mutex_;
  std::map<std::string, unsigned> connections_;  ///< by the client's address
  std::chrono::steady_clock::time_point next_refusal_line_{};
  std::vector<std::thread> threads_;
};

}  // namespace hauberk::tool::http
