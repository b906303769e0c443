// What the kernel knows of a connection: how long its round trip takes, and why nothing moves.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace hauberk::net {

/// For people: that large packets are lost on the way, there or here, while small ones arrive. Empty when
/// nothing speaks for that. Ask before the connection has ended.
[[nodiscard]] std::string lost_packets(int socket);

struct round_trip_times {
  std::uint32_t least_us = 0;     ///< the shortest within net.ipv4.tcp_min_rtt_wlen, usually five minutes
  std::uint32_t smoothed_us = 0;  ///< the running mean, which includes delayed acknowledgements
};
/// Nothing if the kernel has not measured it.
[[nodiscard]] std::optional<round_trip_times> round_trip_of(int socket);

}  // namespace hauberk::net
