#include "wsrep/sst/own_port.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstring>
#include <fstream>
#include <sstream>
#include <thread>
#include <vector>

namespace hauberk::wsrep {
namespace {

using ip4_and_port = std::pair<std::uint32_t, std::uint16_t>;

/// Several times before a caller tries again.
constexpr int look_period_ms = 250;

template <typename Number>
bool read_hex(std::string_view text, Number& into) {
  const auto got = std::from_chars(text.data(), text.data() + text.size(), into, 16);
  return got.ec == std::errc() && got.ptr == text.data() + text.size();
}

/// `0100007F:115C`, or the same as an address of IPv6 that stands for one of IPv4.
std::optional<ip4_and_port> address_in_table(std::string_view text) {
  constexpr std::size_t word = 8, tail = word + 5;
  if (text.size() == 3 * word + tail) {
    std::uint32_t mark = 0;
    if (text.find_first_not_of('0') < 2 * word || !read_hex(text.substr(2 * word, word), mark) ||
        mark != htonl(0xffffU))
      return std::nullopt;
    text.remove_prefix(3 * word);
  }
  ip4_and_port made;
  if (text.size() != tail || !read_hex(text.substr(0, word), made.first) ||
      !read_hex(text.substr(word + 1), made.second))
    return std::nullopt;
  return made;
}

struct open_caller {
  ip4_and_port from;
  uid_t owner = 0;
  bool is_waiting = false;
};

/// The sockets that lead to this port on loopback, and that a process still has: a closed one has no inode,
/// and is listed as root's.
std::vector<open_caller> callers_of(std::uint16_t port) {
  std::vector<open_caller> all;
  for (const char* name : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream table(name);
    std::string line, here, there, state, other;
    while (std::getline(table, line)) {
      std::istringstream words(line);
      if (!(words >> other >> here >> there) ||
          address_in_table(there) != ip4_and_port{htonl(INADDR_LOOPBACK), port})
        continue;
      const auto from = address_in_table(here);
      uid_t owner = 0;
      std::uint64_t inode = 0;
      int phase = 0;
      if (words >> state >> other >> other >> other >> owner >> other >> inode && inode != 0 && from &&
          read_hex(state, phase))
        all.push_back({*from, owner, phase == TCP_SYN_SENT});
    }
  }
  return all;
}

/// No packet of loopback has the highest time to live. Where this fails, callers come in at once.
void hold_back(int socket, bool does) {
  const int least = does ? 255 : 0;
  ::setsockopt(socket, IPPROTO_IP, IP_MINTTL, &least, sizeof least);
}

}  // namespace

own_port::~own_port() {
  if (socket_ >= 0) ::close(socket_);
}

result<std::uint16_t> own_port::listen() {
  socket_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (socket_ >= 0) hold_back(socket_, true);
  sockaddr_in here{};
  here.sin_family = AF_INET;
  here.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof here;
  if (socket_ < 0 || ::bind(socket_, reinterpret_cast<const sockaddr*>(&here), sizeof here) != 0 ||
      ::listen(socket_, 64) != 0 || ::getsockname(socket_, reinterpret_cast<sockaddr*>(&here), &size) != 0)
    return error(errc::internal, std::string("no port on loopback for the script: ") + std::strerror(errno));
  if (!std::ifstream("/proc/net/tcp"))
    return error(errc::refused,
                 std::string("who connects to the port for the script cannot be checked, since "
                             "/proc/net/tcp cannot be read: ") +
                     std::strerror(errno));
  return port_ = ntohs(here.sin_port);
}

void own_port::expect_dialogues() {
  is_dialogue_ = true;
  hold_back(socket_, false);
}

void own_port::stop() {
  is_stopping_ = true;
  if (socket_ >= 0) ::shutdown(socket_, SHUT_RDWR);
}

void own_port::refuse(std::optional<uid_t> owner) {
  if (const auto tell = std::exchange(refused_, nullptr))
    tell(owner ? "user id " + std::to_string(*owner) : "an account that is not known");
}

bool own_port::admits(const address& caller) {
  const bool has_waited = waiting_.erase(caller) + waited_.erase(caller) != 0;
  // A table that changes while it is read may pass over a line.
  for (int tries = has_waited ? 1 : 3; tries > 0; --tries)
    for (const open_caller& one : callers_of(port_)) {
      if (one.from != caller) continue;
      if (one.owner != account_) refuse(one.owner);
      return one.owner == account_;
    }
  if (!has_waited) refuse(std::nullopt);
  return has_waited;
}

// Who has come in since the last look is no longer seen to wait, and is accepted before the next.
void own_port::look_who_waits() {
  waited_ = std::exchange(waiting_, {});
  for (const open_caller& one : callers_of(port_)) {
    if (one.is_waiting && one.owner == account_) waiting_.insert(one.from);
    if (one.owner != account_) refuse(one.owner);
  }
}

std::optional<int> own_port::accept() {
  while (!is_stopping_) {
    sockaddr_in from{};
    socklen_t size = sizeof from;
    const int socket = ::accept4(socket_, reinterpret_cast<sockaddr*>(&from), &size, SOCK_CLOEXEC);
    if (socket >= 0) {
      hold_back(socket, false);  // it has the port's options
      if (admits({from.sin_addr.s_addr, ntohs(from.sin_port)})) {
        hold_back(socket_, !is_dialogue_ && waiting_.empty());
        return socket;
      }
      ::close(socket);
    } else if (errno == EAGAIN) {
      if (!is_dialogue_) look_who_waits();
      hold_back(socket_, !is_dialogue_ && waiting_.empty());
      pollfd one{socket_, POLLIN, 0};
      ::poll(&one, 1, look_period_ms);
    } else if (errno != EINTR && errno != ECONNABORTED) {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }
  return std::nullopt;
}

}  // namespace hauberk::wsrep
