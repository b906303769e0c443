// Takes the connections between the two scripts of a state transfer through one stream of ours, so that
// nothing of the copy travels in clear and no port of it has to be reachable. The donor's script connects to
// a port on its own machine's loopback; what it sends comes out at the joiner's script.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <thread>

#include "hauberk/stream.hpp"
#include "wsrep/own_port.hpp"

namespace hauberk::wsrep {

/// In a request for a copy, after the method's name: `[user@]host:port[/rest]`.
struct script_address {
  std::string before;  ///< what precedes the host
  std::string host;    ///< without the brackets of IPv6
  std::uint16_t port = 0;
  std::string rest;

  /// Nothing where the request names no address: a method that needs none.
  static std::optional<script_address> find(const std::string& request);
  [[nodiscard]] bool is_loopback() const;
};
/// The request with this port on loopback in the place of its address.
[[nodiscard]] std::string with_port(const std::string& request, const script_address& old,
                                    std::uint16_t port);

class tunnel {
 public:
  /// The stream is this one's until it is destroyed.
  explicit tunnel(stream& through) : through_(through) {}
  tunnel(const tunnel&) = delete;
  tunnel& operator=(const tunnel&) = delete;
  ~tunnel();

  /// The donor's end: a port on loopback for its script, which takes connections of this process's account
  /// alone. `warn` gets a line for the log when the first of another one is refused.
  result<std::uint16_t> listen(std::function<void(const std::string&)> warn = {});
  /// The joiner's end: where its script listens. `is_open` is called if that listens on all addresses
  /// instead.
  void lead_to(script_address to, std::function<void()> is_open) {
    leads_to_ = std::move(to);
    is_open_ = std::move(is_open);
  }
  /// Passes on what comes, from now on.
  void run();

  /// A text for the other end, beside the connections.
  result<void> tell(const std::string& text);
  /// What the other end has told since the last call; an error once the stream has ended.
  result<std::optional<std::string>> heard();

  [[nodiscard]] std::uint64_t bytes() const noexcept { return bytes_.load(std::memory_order_relaxed); }

 private:
  struct connection {
    int socket = -1;
    std::thread reader;
    bool has_sent_end = false, has_received_end = false;
  };

  void accept_all();
  void read_frames();
  void open(std::uint32_t id, int socket);
  void close_ended();
  void read_from(std::uint32_t id, int socket);
  result<void> send(std::uint32_t id, std::span<const std::byte> bytes);
  int find_or_connect(std::uint32_t id);
  void pass_on(std::uint32_t id, std::span<const std::byte> bytes);
  void fail(const error& why);

  stream& through_;
  std::optional<script_address> leads_to_;
  std::function<void()> is_open_;
  std::optional<own_port> listener_;
  std::thread accepting_, reading_;
  std::mutex sending_;
  std::mutex mutex_;
  std::map<std::uint32_t, connection> connections_;
  std::optional<std::string> text_;
  std::optional<error> end_;
  std::atomic<std::uint64_t> bytes_{0};
  std::atomic<bool> is_stopping_{false};
};

}  // namespace hauberk::wsrep
