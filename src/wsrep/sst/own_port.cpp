#include "wsrep/sst/own_port.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <thread>
#include <vector>

#include "wsrep/os/process.hpp"

namespace hauberk::wsrep {
namespace {

/// Several times before a caller tries again.
constexpr int look_period_ms = 250;

/// The sockets that lead to this port on loopback, and that a process still has.
std::vector<tcp_socket> callers_of(std::uint16_t port) {
  const tcp_endpoint listening = tcp_endpoint::of_ip4(htonl(INADDR_LOOPBACK), port);
  std::vector<tcp_socket> all = tcp_sockets().value_or(std::vector<tcp_socket>());
  std::erase_if(all, [&](const tcp_socket& one) { return one.remote != listening || !one.is_open; });
  return all;
}

/// No packet of loopback has the highest time to live. Where this fails, callers come in at once.
void hold_back(int socket, bool does) {
  const int least = does ? 255 : 0;
  ::setsockopt(socket, IPPROTO_IP, IP_MINTTL, &least, sizeof least);
}

}  // namespace

result<std::uint16_t> own_port::listen() {
  socket_ = os::descriptor(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  const int made = socket_.get();
  if (made >= 0) hold_back(made, true);
  sockaddr_in here{};
  here.sin_family = AF_INET;
  here.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof here;
  if (made < 0 || ::bind(made, reinterpret_cast<const sockaddr*>(&here), sizeof here) != 0 ||
      ::listen(made, 64) != 0 || ::getsockname(made, reinterpret_cast<sockaddr*>(&here), &size) != 0)
    return error(errc::internal, std::string("no port on loopback for the script: ") + std::strerror(errno));
  if (!tcp_sockets())
    return error(errc::refused,
                 "who connects to the port for the script cannot be checked: this server may neither read "
                 "/proc/net/tcp nor open a netlink socket" +
                     std::string(os::apparmor_advice));
  return port_ = ntohs(here.sin_port);
}

void own_port::expect_dialogues() {
  is_dialogue_ = true;
  hold_back(socket_.get(), false);
}

void own_port::stop() {
  is_stopping_ = true;
  if (socket_.is_open()) ::shutdown(socket_.get(), SHUT_RDWR);
}

void own_port::refuse(std::optional<uid_t> owner) {
  if (const auto tell = std::exchange(refused_, nullptr))
    tell(owner ? "user id " + std::to_string(*owner) : "an account that is not known");
}

bool own_port::admits(const tcp_endpoint& caller) {
  const bool has_waited = waiting_.erase(caller) + waited_.erase(caller) != 0;
  // A table that changes while it is read may pass over a line.
  for (int tries = has_waited ? 1 : 3; tries > 0; --tries)
    for (const tcp_socket& one : callers_of(port_)) {
      if (one.local != caller) continue;
      if (one.owner != account_) refuse(one.owner);
      return one.owner == account_;
    }
  if (!has_waited) refuse(std::nullopt);
  return has_waited;
}

// Who has come in since the last look is no longer seen to wait, and is accepted before the next.
void own_port::look_who_waits() {
  waited_ = std::exchange(waiting_, {});
  for (const tcp_socket& one : callers_of(port_)) {
    if (one.state == TCP_SYN_SENT && one.owner == account_) waiting_.insert(one.local);
    if (one.owner != account_) refuse(one.owner);
  }
}

std::optional<int> own_port::accept() {
  while (!is_stopping_) {
    sockaddr_in from{};
    socklen_t size = sizeof from;
    const int socket = ::accept4(socket_.get(), reinterpret_cast<sockaddr*>(&from), &size, SOCK_CLOEXEC);
    if (socket >= 0) {
      hold_back(socket, false);  // it has the port's options
      if (admits(tcp_endpoint::of_ip4(from.sin_addr.s_addr, ntohs(from.sin_port)))) {
        hold_back(socket_.get(), !is_dialogue_ && waiting_.empty());
        return socket;
      }
      ::close(socket);
    } else if (errno == EAGAIN) {
      if (!is_dialogue_) look_who_waits();
      hold_back(socket_.get(), !is_dialogue_ && waiting_.empty());
      pollfd one{socket_.get(), POLLIN, 0};
      ::poll(&one, 1, look_period_ms);
    } else if (errno != EINTR && errno != ECONNABORTED) {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }
  return std::nullopt;
}

}  // namespace hauberk::wsrep
