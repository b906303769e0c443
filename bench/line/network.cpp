#include "line/network.hpp"

#include <netinet/ip.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <optional>

#include "bench/usage.hpp"

namespace hauberk::bench {
namespace {

constexpr std::uint64_t queue_ns = 100'000'000;  // a packet that would wait longer for the line is dropped
constexpr std::uint64_t idle_ns = 100'000'000;
constexpr std::size_t virtio_header_bytes = 10, mtu = 1500;

struct packet_info {
  unsigned target = 0;
  std::size_t tcp_payload = 0;
  std::size_t wire_bytes = 0;  ///< with the IP and TCP headers of each segment
};

std::optional<packet_info> inspect(std::span<const std::uint8_t> bytes) {
  iphdr ip{};
  if (bytes.size() < virtio_header_bytes + sizeof ip) return std::nullopt;
  bytes = bytes.subspan(virtio_header_bytes);
  std::memcpy(&ip, bytes.data(), sizeof ip);
  if (ip.version != IPVERSION) return std::nullopt;
  packet_info info{.target = (ntohl(ip.daddr) & IN_CLASSC_HOST) - 1, .wire_bytes = bytes.size()};

  tcphdr tcp{};
  std::size_t headers = std::size_t{4} * ip.ihl;
  if (ip.protocol != IPPROTO_TCP || bytes.size() < headers + sizeof tcp) return info;
  std::memcpy(&tcp, bytes.data() + headers, sizeof tcp);
  headers += std::size_t{4} * tcp.doff;
  if (bytes.size() <= headers) return info;
  info.tcp_payload = bytes.size() - headers;
  info.wire_bytes += (info.tcp_payload - 1) / (mtu - headers) * headers;
  return info;
}

/// A real line does not get longer when the servers are busy. Without these settings it still works.
void prefer_this_thread() {
  ::prctl(PR_SET_TIMERSLACK, 1);
  const sched_param lowest{.sched_priority = 1};
  ::sched_setscheduler(0, SCHED_FIFO, &lowest);
}

}  // namespace

network::network(const layout& plan) : plan_(plan), lanes_(std::size_t{plan.sites()} * plan.sites()) {
  for (unsigned number = 0; number < plan.sites(); ++number) sites_.emplace_back(number);
  carrier_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

site_matrix network::bytes() const {
  site_matrix counts(sites_.size());
  for (std::size_t i = 0; i < lanes_.size(); ++i)
    counts[i / sites_.size()].push_back(static_cast<double>(lanes_[i].tcp_payload.load()));
  return counts;
}

void network::run(const std::stop_token& stop) {
  prefer_this_thread();
  std::vector<pollfd> devices(sites_.size());
  for (std::size_t i = 0; i < sites_.size(); ++i) devices[i] = {sites_[i].device(), POLLIN, 0};
  std::vector<std::uint8_t> buffer(virtio_header_bytes + IP_MAXPACKET);
  while (!stop.stop_requested()) {
    const std::uint64_t next = deliver_due();
    const timespec timeout{0, static_cast<long>(next - std::min(next, now_ns()))};
    if (::ppoll(devices.data(), devices.size(), &timeout, nullptr) <= 0) continue;
    for (unsigned source = 0; source < plan_.sites(); ++source) {
      if (devices[source].revents == 0) continue;
      const ssize_t count = ::read(devices[source].fd, buffer.data(), buffer.size());
      if (count > 0) enqueue(source, std::span(buffer).first(static_cast<std::size_t>(count)));
    }
  }
}

void network::enqueue(unsigned source, std::span<const std::uint8_t> bytes) {
  const auto info = inspect(bytes);
  if (!info || info->target >= sites_.size()) return;
  lane& way = lanes_[source * sites_.size() + info->target];
  const std::uint64_t now = now_ns();
  if (way.busy_until > now + queue_ns) return;
  way.busy_until = std::max(way.busy_until, now);
  if (plan_.mbit_per_second > 0)
    way.busy_until +=
        static_cast<std::uint64_t>(static_cast<double>(info->wire_bytes) * 8e3 / plan_.mbit_per_second);
  const auto delay = static_cast<std::uint64_t>(plan_.round_trip_ms[source][info->target] * 1e6 / 2);
  way.packets.push_back({way.busy_until + delay, info->tcp_payload, {bytes.begin(), bytes.end()}});
}

std::uint64_t network::deliver_due() {
  const std::uint64_t now = now_ns();
  std::uint64_t next = now + idle_ns;
  for (std::size_t i = 0; i < lanes_.size(); ++i) {
    auto& packets = lanes_[i].packets;
    for (; !packets.empty() && packets.front().due <= now; packets.pop_front()) {
      const packet& first = packets.front();
      if (::write(sites_[i % sites_.size()].device(), first.bytes.data(), first.bytes.size()) > 0)
        lanes_[i].tcp_payload += first.tcp_payload;
    }
    if (!packets.empty()) next = std::min(next, packets.front().due);
  }
  return next;
}

}  // namespace hauberk::bench
