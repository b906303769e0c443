// Which members this server has links with. It knows that sooner than whether it has a quorum, which rests on
// leases.
#pragma once

#include <chrono>
#include <optional>
#include <set>

#include "hauberk/group.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// This server has no link with any member, and needs one for a quorum.
[[nodiscard]] bool is_cut_off(const group& in);

/// The views for a server without a quorum: itself and the members in its reach. If these have most of the
/// weight it is shown alone, since it is not with them yet.
class reach_watch {
 public:
  void begin() { shown_.emplace(); }
  void end() { shown_.reset(); }
  [[nodiscard]] bool is_due() const { return shown_ && std::chrono::steady_clock::now() >= due_; }
  /// Between `begin` and `end`. Nothing if it would be the same as the last one.
  [[nodiscard]] std::optional<view_image> look(const group& in, const server_card& own);

 private:
  std::optional<std::set<uuid>> shown_;
  std::chrono::steady_clock::time_point due_;
};

}  // namespace hauberk::wsrep
