// Whether the files of a durable node outlast a power cut.
#pragma once

#include <vector>

#include "engine/ram_disks.hpp"
#include "inspection/examine.hpp"

namespace hauberk::tool {

/// A warning for each place that is on a RAM disk.
[[nodiscard]] inline std::vector<tls::finding> examine_disks(const engine::durable_places& places) {
  std::vector<tls::finding> found;
  for (const engine::ram_disk_use& one : engine::find_ram_disks(places))
    found.push_back({tls::grade::warning, "disk", "", one.what,
                     one.remedy + ", or a power cut can lose acknowledged commits"});
  return found;
}

}  // namespace hauberk::tool
