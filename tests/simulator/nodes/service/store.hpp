// The database of a service with a state on disk: a log of commits in one file of the simulated volume. A
// power cut takes back some of those since the last sync.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "simulator/nodes/system/volume.hpp"

namespace hauberk::simulator::nodes {

/// For a simulated process. Failures of the disk are thrown.
class store {
 public:
  static constexpr const char* file = "service.db";

  struct contents {
    std::optional<std::uint32_t> content;
    std::vector<std::string> records;
    bool was_damaged = false;  ///< so it is empty now
  };

  explicit store(volume& disk) : disk_(disk) {}

  contents recover();
  /// An empty record is none.
  void commit(std::uint32_t content, std::string_view record, bool replaces_all);
  void sync();

 private:
  void append(const std::string& line);

  volume& disk_;
  std::optional<std::mutex> appending_;  ///< new at each start: a process may die while it holds it
};

}  // namespace hauberk::simulator::nodes
