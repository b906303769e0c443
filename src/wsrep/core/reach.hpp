// Which members this server has links with. It knows that sooner than whether it has a quorum, which rests on
// leases.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {

struct reach {
  std::optional<view> newest;
  std::vector<link_row> links;
  std::string own_name;

  /// It has no link with any member, and needs one for a quorum.
  [[nodiscard]] bool is_cut_off() const;
  /// For the view of a server without a quorum: itself and the members in its reach. If these have most of
  /// the weight it is alone, since it is not with them yet.
  [[nodiscard]] std::vector<server_card> cards(const server_card& own) const;
};

}  // namespace hauberk::wsrep
