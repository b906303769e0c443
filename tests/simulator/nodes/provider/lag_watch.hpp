// The oracle of "Synced is near": it looks at all servers from outside, with the true time of each commit.
#pragma once

#include <map>

#include "simulator/nodes/provider/site.hpp"

namespace hauberk::simulator::nodes {

class lag_watch {
 public:
  static constexpr duration lag_max = 600ms;  ///< `gcs.max_lag` of all

  explicit lag_watch(site& around) : around_(around) {}

  /// Every 100 ms. `is_cut`: some links may be down.
  void look(bool is_cut);

 private:
  [[nodiscard]] duration lag_of(position_t applied) const;

  site& around_;
  std::map<position_t, time_point> committed_;  // all up to that position, by then
  // Since when nothing but lag has kept that server from saying Synced, and since when it has been near.
  std::map<std::size_t, time_point> synced_since_, near_since_;
  uuid history_;
  std::uint64_t view_ = 0;
};

}  // namespace hauberk::simulator::nodes
