// A visit to a running node, for `hauberk doctor --peer`: TLS and greeting as a member would make them, up to
// the moment at which the link would be up. It never is: the visitor says goodbye instead of welcome, so the
// peer counts no link and the group hears nothing of it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "hauberk/config.hpp"
#include "inspection/examine.hpp"
#include "mesh/messages.hpp"
#include "tool/own_policy.hpp"

namespace hauberk::tool {

struct visitor {
  mesh::hello mine;
  std::optional<tls::context> security;  ///< nothing = plaintext group
  std::chrono::milliseconds dial_patience{3000}, patience{5000};
  std::int64_t now = 0;          ///< seconds since 1970
  bool may_meet_itself = false;  ///< the peer may be this very node, which runs: nothing is wrong with that
  bool follows_durability = false;  ///< see `engine::node_options`
  /// For a peer that has our name: whether that process runs at this machine, as this node. Nothing = not
  /// known.
  std::function<std::optional<bool>(const uuid& process)> runs_here;
};

/// Who greets as the node of these options; `by` is its policy, without a problem.
[[nodiscard]] visitor visitor_of(const config& options, own_policy by, std::int64_t now);

/// What was found at host:port.
[[nodiscard]] std::vector<tls::finding> visit(const visitor& who, const std::string& address);
/// The certificate that host:port shows to anybody. It is not verified.
[[nodiscard]] std::optional<tls::certificate> certificate_shown_at(const std::string& address);
/// The visit has failed because the peer's name has no address.
[[nodiscard]] bool is_unresolved(const tls::finding& found);

}  // namespace hauberk::tool
