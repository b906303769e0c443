// The few socket calls that Asio makes differently from how we want them: close-on-exec from the first
// moment, no Nagle, addresses as people write them.
#pragma once

#include <sys/socket.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <cerrno>
#include <chrono>
#include <string>

#include "net/parent_only.hpp"
#include "net/transport.hpp"

namespace hauberk::net {

namespace asio = boost::asio;
using tcp = asio::ip::tcp;
using strand = asio::strand<asio::io_context::executor_type>;
using socket = asio::basic_stream_socket<tcp, strand>;
using timer = asio::basic_waitable_timer<std::chrono::steady_clock,
                                         asio::wait_traits<std::chrono::steady_clock>, strand>;

/// "10.0.0.1:4567" or "[fe80::1%eth0]:4567"; an IPv4 peer of an IPv6 socket shows as IPv4.
[[nodiscard]] std::string host_of(const tcp::endpoint& at);
[[nodiscard]] std::string text_of(const tcp::endpoint& at);

/// Opens a socket or an acceptor for the family of `at`: close-on-exec, marked by `mark`, and with the kernel
/// buffers of `how`. Accepted sockets inherit these, and the window with them.
[[nodiscard]] boost::system::error_code open(auto& made, parent_only& mark, const tcp::endpoint& at,
                                             const settings& how) {
  const int fd = mark.open_socket(
      [&] { return ::socket(at.protocol().family(), SOCK_STREAM | SOCK_CLOEXEC, IPPROTO_TCP); });
  if (fd < 0) return {errno, boost::system::system_category()};
  boost::system::error_code problem;
  made.assign(at.protocol(), fd, problem);
  if (problem) {
    mark.end();
    ::close(fd);
    return problem;
  }
  boost::system::error_code ignored;  // the kernel's own sizes are no reason to fail
  if (how.receive_buffer_bytes > 0)
    made.set_option(socket::receive_buffer_size(how.receive_buffer_bytes), ignored);
  if (how.send_buffer_bytes > 0) made.set_option(socket::send_buffer_size(how.send_buffer_bytes), ignored);
  return {};
}

/// The address that packets to `there` would leave from; unspecified where there is no way. Asks the kernel;
/// nothing is sent.
[[nodiscard]] asio::ip::address source_towards(const asio::ip::address& there);
[[nodiscard]] inline bool is_of_this_host(const asio::ip::address& there) {
  return source_towards(there) == there;
}
/// Lets the connection to `to` go out from one of the addresses `listening`, where one fits: firewalls and
/// peers know this node by them.
void bind_source(socket& made, const asio::ip::address& to, const std::vector<asio::ip::address>& listening);
/// Why no socket can use this address, and how it is written instead; empty = nothing is wrong with it.
[[nodiscard]] std::string flaw_of(const tcp::endpoint& at);
/// What every established connection wants: no delay, no blocking, no long queue in the kernel.
void prepare(socket& connected);
/// Beats and orders overtake payloads only as long as these wait in the link, and not in the kernel. What is
/// on its way does not count here, so a long line stays full.
void limit_unsent(socket& connected, int unsent_bytes_max);

/// From now on the kernel gives this connection up when for so long nothing that was sent is acknowledged, or
/// taken by a process that stands still; not after a quarter of an hour. Nor does it wait up to two minutes
/// to try again when a network is back (RFC 5482).
void watch(socket& connected, base::duration patience);

/// Waits until `when` on the process's clock.
void set(timer& alarm, base::time_point when);

}  // namespace hauberk::net
