// Sockets, timers and threads: the only room that knows Boost.Asio. It accepts and dials TCP connections,
// drives one link machine per connection on a strand of its own, and reports what happened.
//
// Threads: all `handler` calls for one connection are serialised (its strand), different connections run in
// parallel on `io_threads`. `send`, `close` and `dial` may be called from any thread and never block.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/log.hpp"
#include "link/link.hpp"
#include "mesh/mesh.hpp"
#include "net/allow_list.hpp"
#include "net/path.hpp"
#include "net/threads.hpp"

namespace hauberk::net {

/// What strangers may cost.
struct door_rules {
  unsigned pending_max = 64, pending_per_address_max = 8;  ///< inbound links not yet up
  std::shared_ptr<const allow_list> allowed;               ///< null = everybody
};

/// Connections that were closed before a word was said.
struct turned_away {
  std::uint64_t not_allowed = 0, crowded = 0;  ///< `crowded` is also who came too often
};

struct settings {
  std::vector<std::string> listen;  ///< host:port; "[::]:4567" listens on both IPv4 and IPv6 where it can
  unsigned io_threads = 2;
  base::duration dial_timeout = std::chrono::seconds(3);  ///< resolve and connect
  base::duration silence_max = std::chrono::seconds(10);  ///< see transport::set_silence
  door_rules door;
  int receive_buffer_bytes = 0, send_buffer_bytes = 0;  ///< kernel buffers; 0 = the system's
  thread_source threads{};
};

/// Names a connection for its whole life; never reused.
using connection_id = std::uint64_t;

struct outgoing {
  std::shared_ptr<const wire::encoded> frame;
  unsigned replaces = 0;  ///< see link::send
};

/// Why a dial came to nothing. It is never `rejected`, since a connection that was made ends by `on_down`.
using dial_failure = mesh::failure;

/// Whether this thread may do what follows from messages, which saves it a round through the event loop.
enum class follow_up : std::uint8_t { here, later };

/// Called from the I/O threads. Must not block.
class handler {
 public:
  virtual ~handler() = default;
  /// `remote` is the peer's host as the socket sees it, without port.
  virtual void on_up(connection_id id, bool dialled, std::string remote, link::up peer) = 0;
  virtual void on_messages(connection_id id, std::vector<wire::message> batch) = 0;
  /// Follows one or more `on_messages`, as the last step of their connection.
  virtual void after_messages(follow_up /*how*/) {}
  virtual void on_written(connection_id id, std::size_t bulk_bytes) = 0;
  /// See link::worn.
  virtual void on_worn(connection_id) {}
  /// The end of a connection, up or not. `dial` is the token of the dial that made it, 0 for inbound ones.
  virtual void on_down(connection_id id, std::uint64_t dial, link::down why) = 0;
  /// No connection was made. `text` is one line for people.
  virtual void on_dial_failed(std::uint64_t dial, dial_failure why, std::string text) = 0;
};

/// Where others reach a node that listens at `port` on all addresses, as far as this machine can tell: what
/// one of `peers` (host:port) calls it, or the address from which it would dial them, or that of its first
/// network.
[[nodiscard]] std::string own_host(const std::vector<std::string>& peers, std::uint16_t port);
/// The own address on the route to `host`, which is looked up. Empty if there is none. Nothing is sent there.
[[nodiscard]] std::string own_address_towards(const std::string& host);
/// Whether a node with these addresses (host:port) cannot do with IPv4: this machine has only IPv6 addresses,
/// or one of the names has. It looks names up only on a machine that has both.
[[nodiscard]] bool needs_ipv6(const std::vector<std::string>& addresses);

class transport {
 public:
  using adaption = std::function<void(link::settings&)>;

  /// `make_link_settings` is asked for each new connection (so that reloaded certificates, and another policy
  /// in force or prepared, apply to new links). It may be called from any of the threads.
  transport(settings how, std::function<link::settings()> make_link_settings, handler& owner,
            base::logger words);
  /// Stops: says goodbye to all peers (for half a second at most), closes everything, joins the threads. The
  /// handler is not called any more once this has begun, but for calls under way, and tasks are dropped.
  /// Waits for names that are being looked up only where the host has a say in our threads (see lookups). Not
  /// from a handler call.
  ~transport();
  /// The same, but for this object; nothing but its end comes after it.
  void stop();

  /// Binds and starts listening and the threads. Errors: address_in_use, bad_address.
  result<void> start();
  /// Closes the listening ports: from now on who dials is refused, which tells him that nobody is here.
  void stop_listening();
  /// The port really bound (for a listen port of 0).
  [[nodiscard]] std::uint16_t port() const;
  /// Resolves (all addresses, IPv6 and IPv4, tried in turn) and connects to host:port; the outcome comes as
  /// on_up, on_down or on_dial_failed with this token. Tokens are never reused: the connection's id is
  /// `mesh::id_of_dial(token)`, so whoever sees it knows the dial that made it.
  /// `adapt` changes what `make_link_settings` says, on the thread that makes the connection.
  void dial(std::uint64_t token, std::string address, adaption adapt = {});
  void send(connection_id id, std::vector<outgoing> frames);
  /// From the engine's strand, with no lock held: a few bytes are written before this returns, unless another
  /// thread is at that connection. What the caller does next may take a while, and the peer waits for them.
  void send_now(connection_id id, std::vector<outgoing> frames);
  void close(connection_id id, hauberk::error why);
  /// What arrives there stays in the kernel for so long, which slows the peer down. Sending goes on.
  void pause_reading(connection_id id, base::duration span);
  /// Nothing if that connection has ended.
  [[nodiscard]] std::optional<round_trip_times> round_trip(connection_id id) const;
  /// Certificates were loaded again: every connection judges its peer anew by what `make_link_settings` says
  /// now. Those that do not pass end.
  void review();
  void review(connection_id id);
  /// From now on: links that are up are left alone.
  void set_door(door_rules how);
  /// Of dials from now on.
  void set_dial_timeout(base::duration longest);
  /// Of all links, from now on: how long a peer may take nothing before its link ends.
  void set_silence(base::duration longest);
  /// Ends all links that are up, and listens no more; those that come up nevertheless end at once, and a dial
  /// fails. Async-signal-safe, until the transport ends.
  void isolate() noexcept;
  /// Listens again within a moment, and dials may succeed.
  void end_isolation();
  [[nodiscard]] bool is_isolated() const;
  /// Connections that were closed before a word was said.
  [[nodiscard]] net::turned_away turned_away() const;
  /// Runs `task` on the engine's strand: one at a time, in order of posting.
  void post(std::function<void()> task);
  /// The same, but at once if that strand is free. From a handler call that does not run on it.
  void dispatch(std::function<void()> task);
  /// Runs `task`, which may take long, beside everything else: one at a time, in order of posting.
  void post_long(std::function<void()> task);
  /// Runs `task` on the engine's strand at `when`, replacing the alarm set before.
  void set_alarm(base::time_point when, std::function<void()> task);
  /// Runs `task` after so long, on any of the threads.
  void call_after(base::duration pause, std::function<void()> task);
  /// Boot time: the one clock of the process.
  [[nodiscard]] static base::time_point now();

 private:
  struct inside;
  std::shared_ptr<inside> inside_;
};

}  // namespace hauberk::net
