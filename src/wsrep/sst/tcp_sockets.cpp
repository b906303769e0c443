#include "wsrep/sst/tcp_sockets.hpp"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <fstream>
#include <span>
#include <sstream>
#include <string>
#include <string_view>

namespace hauberk::wsrep {
namespace {

template <typename Number>
bool read_hex(std::string_view text, Number& into) {
  const auto got = std::from_chars(text.data(), text.data() + text.size(), into, 16);
  return got.ec == std::errc() && got.ptr == text.data() + text.size();
}

/// `0100007F:115C`, or the same with the four words of IPv6.
bool read_endpoint(std::string_view text, tcp_endpoint& into) {
  constexpr std::size_t word_digits = 8;
  const std::size_t colon = text.find(':'), words = colon / word_digits;
  if (colon != word_digits && colon != into.address.size() * word_digits) return false;
  for (std::size_t i = 0; i < words; ++i)
    if (!read_hex(text.substr(i * word_digits, word_digits), into.address.at(i))) return false;
  if (words == 1) into = tcp_endpoint::of_ip4(into.address[0], 0);
  return read_hex(text.substr(colon + 1), into.port);
}

/// False: the table cannot be opened.
bool add_from_table(const char* path, std::vector<tcp_socket>& all) {
  std::ifstream table(path);
  std::string local, remote, state, skipped;
  for (std::string line; std::getline(table, line);) {
    std::istringstream words(line);
    tcp_socket one;
    std::uint64_t inode = 0;
    words >> skipped >> local >> remote >> state >> skipped >> skipped >> skipped >> one.owner >> skipped >>
        inode;
    one.is_open = inode != 0;
    if (words && read_endpoint(local, one.local) && read_endpoint(remote, one.remote) &&
        read_hex(state, one.state))
      all.push_back(one);
  }
  return table.is_open();
}

tcp_socket socket_of(const inet_diag_msg& told) {
  const auto endpoint = [&](std::span<const std::uint32_t, 4> words, std::uint16_t port) {
    return told.idiag_family == AF_INET ? tcp_endpoint::of_ip4(words[0], ntohs(port))
                                        : tcp_endpoint{{words[0], words[1], words[2], words[3]}, ntohs(port)};
  };
  return {endpoint(told.id.idiag_src, told.id.idiag_sport), endpoint(told.id.idiag_dst, told.id.idiag_dport),
          told.idiag_state, told.idiag_uid, told.idiag_inode != 0};
}

/// False: the kernel has refused, or its list has broken off.
bool add_from_netlink(int line, std::uint8_t family, std::vector<tcp_socket>& all) {
  struct {
    nlmsghdr head;
    inet_diag_req_v2 body;
  } request{};
  request.head = {sizeof request, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST | NLM_F_DUMP, 0, 0};
  request.body.sdiag_family = family;
  request.body.sdiag_protocol = IPPROTO_TCP;
  request.body.idiag_states = ~0U;
  if (::send(line, &request, sizeof request, 0) < 0) return false;
  for (std::vector<char> packet(std::size_t{32} << 10U);;) {
    const ssize_t count = ::recv(line, packet.data(), packet.size(), 0);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return false;
    const auto end = static_cast<std::size_t>(count);
    nlmsghdr head{};
    for (std::size_t at = 0; at + sizeof head <= end; at += NLMSG_ALIGN(head.nlmsg_len)) {
      std::memcpy(&head, &packet[at], sizeof head);
      inet_diag_msg told{};
      const bool is_socket = head.nlmsg_type == SOCK_DIAG_BY_FAMILY &&
                             head.nlmsg_len >= sizeof head + sizeof told && head.nlmsg_len <= end - at;
      if (!is_socket) return head.nlmsg_type == NLMSG_DONE;
      std::memcpy(&told, &packet[at + sizeof head], sizeof told);
      all.push_back(socket_of(told));
    }
  }
}

}  // namespace

tcp_endpoint tcp_endpoint::of_ip4(std::uint32_t address, std::uint16_t port) {
  return {{0, 0, htonl(0xffffU), address}, port};
}

std::optional<std::vector<tcp_socket>> tcp_sockets_by_proc() {
  std::vector<tcp_socket> all;
  if (!add_from_table("/proc/net/tcp", all)) return std::nullopt;
  add_from_table("/proc/net/tcp6", all);  // a machine may have no IPv6
  return all;
}

// Only the kernel and root can send to this socket. Without the module tcp_diag the list is merely empty,
// and whoever asks has sockets of its own.
std::optional<std::vector<tcp_socket>> tcp_sockets_by_netlink() {
  const int line = ::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (line < 0) return std::nullopt;
  std::vector<tcp_socket> all;
  const bool is_listed = add_from_netlink(line, AF_INET, all);
  if (is_listed) add_from_netlink(line, AF_INET6, all);
  ::close(line);
  return is_listed && !all.empty() ? std::optional(std::move(all)) : std::nullopt;
}

// Each denial is a line in the system's log, so the way that has worked is kept.
std::optional<std::vector<tcp_socket>> tcp_sockets() {
  static std::atomic<bool> prefers_netlink{false};
  if (auto all = prefers_netlink ? std::nullopt : tcp_sockets_by_proc()) return all;
  auto all = tcp_sockets_by_netlink();
  prefers_netlink = all.has_value();
  return all;
}

}  // namespace hauberk::wsrep
