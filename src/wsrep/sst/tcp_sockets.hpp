// The TCP sockets of this machine, with their owners. There are two ways to ask the kernel, and a confined
// server has one of them: AppArmor's profile denies /proc/net, and SELinux's policy denies netlink.
#pragma once

#include <sys/types.h>

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace hauberk::wsrep {

struct tcp_endpoint {
  std::array<std::uint32_t, 4> address{};  ///< of IPv6, as in memory. One of IPv4 is mapped to that
  std::uint16_t port = 0;

  /// `address`: as in memory.
  [[nodiscard]] static tcp_endpoint of_ip4(std::uint32_t address, std::uint16_t port);
  auto operator<=>(const tcp_endpoint&) const = default;
};

struct tcp_socket {
  tcp_endpoint local, remote;
  int state = 0;  ///< such as TCP_LISTEN
  uid_t owner = 0;
  bool is_open = false;  ///< a process still has it. One that is closed is listed as root's

  bool operator==(const tcp_socket&) const = default;
};

// Each returns nothing if that way is closed.
[[nodiscard]] std::optional<std::vector<tcp_socket>> tcp_sockets_by_proc();
[[nodiscard]] std::optional<std::vector<tcp_socket>> tcp_sockets_by_netlink();
/// By whichever way works.
[[nodiscard]] std::optional<std::vector<tcp_socket>> tcp_sockets();

}  // namespace hauberk::wsrep
