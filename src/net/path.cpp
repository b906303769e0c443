// The path's MTU is smaller than the interfaces say, and nobody tells the sender: a tunnel, a VPN or an
// overlay network whose ICMP messages are filtered. Connecting takes small packets alone, so that it
// succeeds.
#include "net/path.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>

namespace hauberk::net {
namespace {

/// Where the kernel's tcp_info has tcpi_rcv_ooopack (since Linux 5.4): packets that came while an earlier one
/// was missing. The C library's struct ends before it.
constexpr std::size_t out_of_order_at = 224;
/// The same for tcpi_min_rtt (since Linux 4.6), which has all bits set before the first measurement.
constexpr std::size_t least_round_trip_at = 148;
/// One loss is nothing; after this many in a row, of the same bytes, the pauses have come to a second or so.
constexpr int losses_least = 2;

}  // namespace

std::string lost_packets(int socket) {
  std::array<std::byte, 256> raw{};  // an older kernel fills in less of it
  socklen_t size = raw.size();
  if (::getsockopt(socket, IPPROTO_TCP, TCP_INFO, raw.data(), &size) != 0) return {};
  tcp_info about;
  std::uint32_t out_of_order = 0;
  static_assert(sizeof about <= raw.size());
  std::memcpy(&about, raw.data(), sizeof about);
  std::memcpy(&out_of_order, raw.data() + out_of_order_at, sizeof out_of_order);
  if (about.tcpi_state != TCP_ESTABLISHED && about.tcpi_state != TCP_CLOSE_WAIT) return {};
  const bool is_lost_there = about.tcpi_unacked > 0 && about.tcpi_retransmits >= losses_least;
  if (!is_lost_there && out_of_order == 0) return {};
  return std::string("small packets arrive ") + (is_lost_there ? "there" : "here") +
         " and large ones do not: the MTU of the path seems to be smaller than that of the interfaces (" +
         std::to_string(about.tcpi_pmtu) + " bytes here)";
}

std::optional<round_trip_times> round_trip_of(int socket) {
  std::array<std::byte, 256> raw{};
  socklen_t size = raw.size();
  if (::getsockopt(socket, IPPROTO_TCP, TCP_INFO, raw.data(), &size) != 0) return std::nullopt;
  round_trip_times times;
  std::memcpy(&times.smoothed_us, raw.data() + offsetof(tcp_info, tcpi_rtt), sizeof times.smoothed_us);
  std::memcpy(&times.least_us, raw.data() + least_round_trip_at, sizeof times.least_us);
  if (times.smoothed_us == 0) return std::nullopt;
  if (times.least_us == 0 || times.least_us > times.smoothed_us) times.least_us = times.smoothed_us;
  return times;
}

}  // namespace hauberk::net
