// Takes the connections between the two scripts of a state transfer through one stream of ours, so that
// nothing of the copy travels in clear and no port of it has to be reachable. The donor's script connects to
// a port on its own machine's loopback; what it sends comes out at the joiner's script.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "hauberk/stream.hpp"
#include "wsrep/core/copy_request.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/sst/own_port.hpp"

namespace hauberk::wsrep {

/// Whether a script that is to reach this address may be set to use IPv6 alone, as by `sockopt=,pf=ip6`.
[[nodiscard]] bool may_need_ip6(const script_address& address);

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
  /// The joiner's end: where its script listens.
  struct destination {
    script_address address;
    /// Whether loopback is tried first if the address is not one of this machine, as behind NAT.
    bool may_be_translated = true;
    std::string advice{};             ///< for the case that nothing listens there
    std::function<void()> is_open{};  ///< called if the script listens on all addresses instead
  };
  void lead_to(destination to) { leads_to_ = std::move(to); }
  /// Passes on what comes, from now on.
  void run();

  /// A text for the other end, beside the connections.
  result<void> tell(const std::string& text);
  /// What the other end has told since the last call.
  std::optional<std::string> take_text();
  /// Why nothing passes any more.
  [[nodiscard]] std::optional<error> ended() const;

  /// The joiner's end: lets no new connection in.
  void seal() noexcept { is_sealed_ = true; }
  /// The joiner's end, when the copy has broken off. A script that waits for a connection would outlive its
  /// server, and keep the port of the next one. So it gets an empty connection, and fails.
  void dismiss_script(std::chrono::milliseconds patience) const;
  /// The joiner's end: waits until its script has closed all connections, and the other end has all that was
  /// sent. The donor's script may need the last answer to end well.
  void drain(std::chrono::milliseconds patience);

  [[nodiscard]] std::uint64_t bytes() const noexcept { return bytes_.load(std::memory_order_relaxed); }

 private:
  struct connection {
    os::descriptor socket;
    std::jthread reader;  // is joined before the socket is closed
    bool has_sent_end = false, has_received_end = false;
  };

  void read_frames();
  /// Returns the socket's number, or -1 if no connection is let in.
  int open(std::uint32_t id, os::descriptor socket);
  void read_from(std::uint32_t id, int socket);
  result<void> send(std::uint32_t id, std::span<const std::byte> bytes);
  int find_or_connect(std::uint32_t id);
  [[nodiscard]] std::vector<std::string> script_hosts() const;
  os::descriptor connect_to_script();
  void handle_text(std::string text);
  void pass_on(std::uint32_t id, std::span<const std::byte> bytes);
  void fail(const error& why);

  stream& through_;
  std::optional<destination> leads_to_;
  std::optional<own_port> listener_;
  std::thread accepting_, reading_;
  std::mutex sending_;
  mutable std::mutex mutex_;
  std::map<std::uint32_t, connection> connections_;
  std::optional<std::string> text_;
  std::optional<error> end_;
  std::atomic<std::uint64_t> bytes_{0};
  std::atomic<bool> is_stopping_{false}, is_sealed_{false};
};

}  // namespace hauberk::wsrep
