#include "wsrep/core/reach.hpp"

#include <algorithm>

namespace hauberk::wsrep {
namespace {

/// The newest view with only this node and those in its reach. Nothing if they have most of the weight.
std::optional<view> minority_of(const reach& seen) {
  if (!seen.newest) return std::nullopt;
  view part = *seen.newest;
  std::erase_if(part.members, [&](const member& one) {
    return one.name != seen.own_name && std::ranges::none_of(seen.links, [&](const link_row& link) {
             return link.from == seen.own_name && link.to == one.name &&
                    link.word != link_row::check::missing;
           });
  });
  return 2 * weight_of(part) > weight_of(*seen.newest) ? std::nullopt : std::optional(part);
}

}  // namespace

bool reach::is_cut_off() const {
  const auto part = minority_of(*this);
  return part && part->members.size() == 1;
}

std::vector<server_card> reach::cards(const server_card& own) const {
  const auto part = minority_of(*this);
  return part && find_own(*part, own) != nullptr ? sorted_cards(*part) : std::vector{own};
}

}  // namespace hauberk::wsrep
