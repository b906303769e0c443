#include "line/probe.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <cmath>

#include "bench/usage.hpp"

namespace hauberk::bench {
namespace {

constexpr std::size_t echoes_min = 3;
constexpr std::uint64_t probing_ns = 30'000'000;

class endpoint {
 public:
  explicit endpoint(const site& place) : socket_(open_at(place)), address_(place.address()) {
    socklen_t size = sizeof address_;
    checked(::bind(socket_.get(), address(), size), "binding a probe");
    checked(::getsockname(socket_.get(), address(), &size), "finding a probe's port");
    const timeval patience{5, 0};
    checked(::setsockopt(socket_.get(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience),
            "setting a timeout");
  }

  /// Returns when the datagram has arrived.
  void send_to(endpoint& other) const {
    char byte = 0;
    checked(static_cast<int>(::sendto(socket_.get(), &byte, 1, 0, other.address(), sizeof address_)),
            "sending a probe");
    checked(static_cast<int>(::recv(other.socket_.get(), &byte, 1, 0)), "receiving a probe");
  }

 private:
  static descriptor open_at(const site& place) {
    const auto guard = place.enter();
    return {::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), "opening a socket"};
  }
  sockaddr* address() { return reinterpret_cast<sockaddr*>(&address_); }

  descriptor socket_;
  sockaddr_in address_;
};

double median(std::vector<double> values) {
  std::ranges::sort(values);
  return values[values.size() / 2];
}

double round_trip_ms(const site& source, const site& target) {
  endpoint near(source), far(target);
  std::vector<double> times;
  for (const std::uint64_t end = now_ns() + probing_ns; times.size() < echoes_min || now_ns() < end;) {
    const std::uint64_t began = now_ns();
    near.send_to(far);
    far.send_to(near);
    times.push_back(std::round(static_cast<double>(now_ns() - began) / 1e3) / 1e3);
  }
  return std::ranges::min(times);
}

}  // namespace

nlohmann::json probe(const network& lines) {
  const layout& plan = lines.plan();
  site_matrix measured = plan.round_trip_ms;
  for (unsigned source = 0; source < plan.sites(); ++source)
    for (unsigned target = source; target < plan.sites(); ++target)
      measured[source][target] = measured[target][source] = round_trip_ms(lines.at(source), lines.at(target));

  auto members = nlohmann::json::array();
  for (const unsigned own : plan.members) {
    std::vector<double> distances(plan.members.size());  // the member at the median completes a majority
    std::ranges::transform(plan.members, distances.begin(),
                           [&](unsigned other) { return measured[own][other]; });
    members.push_back({{"site", own}, {"arbitrator", false}, {"quorum_round_trip_ms", median(distances)}});
  }
  members.back()["arbitrator"] = plan.has_arbitrator;
  return {{"round_trip_ms", measured}, {"members", members}};
}

}  // namespace hauberk::bench
