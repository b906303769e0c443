#include "wsrep/quorum/reach.hpp"

#include <algorithm>
#include <utility>

#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {
namespace {

/// The newest view with only this node and those in its reach. Nothing if they have most of the weight.
std::optional<view> minority_in_reach(const group& in) {
  auto now = in.current_view();
  const auto own = in.get_option("node.name");
  if (!now || !own) return std::nullopt;
  const unsigned whole_weight = weight_of(*now);
  const std::vector<link_row> links = in.links();
  std::erase_if(now->members, [&](const member& one) {
    return one.name != *own && std::ranges::none_of(links, [&](const link_row& link) {
             return link.from == *own && link.to == one.name && link.word != link_row::check::missing;
           });
  });
  return 2 * weight_of(*now) > whole_weight ? std::nullopt : now;
}

}  // namespace

bool is_cut_off(const group& in) {
  const auto part = minority_in_reach(in);
  return part && part->members.size() == 1;
}

std::optional<view_image> reach_watch::look(const group& in, const server_card& own) {
  due_ = std::chrono::steady_clock::now() + std::chrono::milliseconds(250);
  const auto part = minority_in_reach(in);
  view_image image;
  image.status = abi::non_primary;
  image.members = part && find_own(*part, own) != nullptr ? sorted_cards(*part) : std::vector{own};
  std::set<uuid> servers = servers_in(image.members);
  if (shown_ == servers) return std::nullopt;
  shown_ = std::move(servers);
  return image;
}

}  // namespace hauberk::wsrep
