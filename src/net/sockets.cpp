#include "net/sockets.hpp"

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/ip/udp.hpp>

#include "base/options.hpp"

namespace hauberk::net {

using namespace std::chrono_literals;

std::string host_of(const tcp::endpoint& at) {
  const asio::ip::address address = at.address();
  if (address.is_v6() && address.to_v6().is_v4_mapped()) {
    return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6()).to_string();
  }
  return address.to_string();
}

std::string text_of(const tcp::endpoint& at) { return base::options::join_address(host_of(at), at.port()); }

asio::ip::address source_towards(const asio::ip::address& there) {
  using asio::ip::udp;
  asio::io_context context;
  udp::socket asked(context);
  const udp::endpoint to(there, 1);
  boost::system::error_code problem;
  asked.open(to.protocol(), problem);
  if (!problem) asked.connect(to, problem);
  return problem ? asio::ip::address() : asked.local_endpoint(problem).address();
}

void bind_source(socket& made, const asio::ip::address& to, const std::vector<asio::ip::address>& listening) {
  const auto is_link_local = [](const asio::ip::address& one) {
    return one.is_v6() && one.to_v6().is_link_local();
  };
  std::vector<asio::ip::address> fitting;
  for (const asio::ip::address& one : listening) {
    if (one.is_v4() != to.is_v4()) continue;
    if (one.is_unspecified()) return;
    const bool leads_there = one.is_loopback() ? to.is_loopback() || is_of_this_host(to) : !to.is_loopback();
    if (leads_there && is_link_local(one) == is_link_local(to)) fitting.push_back(one);
  }
  if (fitting.empty()) return;
  if (fitting.size() > 1 && std::ranges::find(fitting, source_towards(to)) != fitting.end()) return;
  const int late_port = 1;  // chosen by connect, so that it takes none that a server is about to listen on
  ::setsockopt(made.native_handle(), IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &late_port, sizeof late_port);
  boost::system::error_code ignored;  // the address has moved to another machine: the kernel chooses
  made.bind({fitting.front(), 0}, ignored);
}

std::string flaw_of(const tcp::endpoint& at) {
  if (at.address().is_multicast())
    return "a multicast address cannot be used: give the address of one machine";
  if (!at.address().is_v6()) return {};
  const asio::ip::address_v6 address = at.address().to_v6();
  if (!address.is_link_local() || address.scope_id() != 0) return {};
  return "a link-local IPv6 address needs the name of one of this machine's network interfaces, as in " +
         base::options::join_address(address.to_string() + "%eth0", at.port());
}

void prepare(socket& connected) {
  boost::system::error_code ignored;  // a socket that is dead already says so when it is read
  connected.set_option(tcp::no_delay(true), ignored);
  connected.non_blocking(true, ignored);
  limit_unsent(connected, 256 * 1024);
}

void limit_unsent(socket& connected, int unsent_bytes_max) {
  ::setsockopt(connected.native_handle(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes_max,
               sizeof unsent_bytes_max);
}

void watch(socket& connected, base::duration patience) {
  constexpr int idle_s = 5, interval_s = 1;  // so several probes have to be lost
  const int patience_ms = static_cast<int>(std::min<base::duration>(patience, 24h) / 1ms);
  const int fd = connected.native_handle();
  ::setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &patience_ms, sizeof patience_ms);
  ::setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle_s, sizeof idle_s);  // for who has nothing to say
  ::setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &interval_s, sizeof interval_s);
  boost::system::error_code ignored;
  connected.set_option(socket::keep_alive(true), ignored);
}

void set(timer& alarm, base::time_point when) {
  const auto pause = std::max(base::duration::zero(), when - transport::now());
  // The steady clock does not like `never`; nothing of ours is that far away.
  alarm.expires_after(std::min<base::duration>(pause, std::chrono::hours(24)));
}

}  // namespace hauberk::net
