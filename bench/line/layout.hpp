// The layouts: the sites of a cluster, the lines between them, and the site of each member.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace hauberk::bench {

struct layout {
  std::vector<unsigned> members;                   ///< the site of each, which is also its gmcast.segment
  std::vector<std::vector<double>> round_trip_ms;  ///< between two sites
  double mbit_per_second = 0;                      ///< of each line, in each direction; 0 = no limit
  bool has_arbitrator = false;                     ///< as the last member

  [[nodiscard]] unsigned sites() const { return static_cast<unsigned>(round_trip_ms.size()); }
};

[[nodiscard]] inline const std::map<std::string, layout>& layouts() {
  static const std::map<std::string, layout> all{
      {"zones", {{0, 1, 2}, {{0, 1, 1}, {1, 0, 1}, {1, 1, 0}}}},
      {"far", {{0, 0, 1}, {{0, 80}, {80, 0}}}},
      {"cities", {{0, 1, 2}, {{0, 30, 60}, {30, 0, 80}, {60, 80, 0}}}},
      {"centres", {{0, 0, 0, 1, 1, 1, 2}, {{0, 20, 30}, {20, 0, 30}, {30, 30, 0}}, 100, true}}};
  return all;
}

}  // namespace hauberk::bench
