#include "tool/admin/absent_peers.hpp"

#include <algorithm>

#include "base/options.hpp"
#include "tool/doctor/own_address.hpp"

namespace hauberk::tool {
namespace {

bool has_host(const std::string& address, const std::string& name) {
  const auto parts = base::options::parse_address(address);
  return parts && base::options::lower(parts->host) == base::options::lower(name);
}

bool is_same_endpoint(const std::string& one, const std::string& other) {
  const std::vector<std::string> ours = endpoints_of(one);
  return std::ranges::find_first_of(ours, endpoints_of(other)) != ours.end();
}

}  // namespace

absent_peers find_absent_peers(const config::values& node, const std::string& asked, const answer& said) {
  if (said.members.empty()) return {};
  std::vector<std::string> peers = node.peers;
  std::vector<bool> is_found(said.members.size());
  // Servers seldom list an arbitrator, so it must not stand in for one of them.
  for (std::size_t i = 0; i < said.members.size(); ++i)
    is_found[i] = said.members[i].state.value_or(mesh::member_state{}).is_arbitrator;
  // Drops the peers that are members. A member that no peer names may still be one of the rest.
  const auto match = [&](const auto& is_member_at) {
    for (std::size_t i = 0; i < said.members.size(); ++i)
      if (std::erase_if(peers, [&](const std::string& peer) { return is_member_at(said.members[i], peer); }) >
          0)
        is_found[i] = true;
    return peers.size() -
           std::min(peers.size(), static_cast<std::size_t>(std::ranges::count(is_found, false)));
  };
  const auto by_text = [](const mesh::member_report& member, const std::string& peer) {
    return peer == member.address || has_host(peer, member.name);
  };
  const auto by_endpoint = [&](const mesh::member_report& member, const std::string& peer) {
    if (member.process != said.process) return is_same_endpoint(peer, member.address);
    return asked.empty() ? is_own_address(node, peer) : is_same_endpoint(peer, asked);
  };
  if (match(by_text) == 0) return {};
  const std::size_t count = match(by_endpoint);
  if (count == 0) return {};
  return {std::move(peers), count};
}

}  // namespace hauberk::tool
