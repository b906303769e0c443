// The recent past of a group: samples of its traffic, and its changes of membership. It is kept in memory.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

inline constexpr std::int64_t samples_span_ms = 600'000;

[[nodiscard]] bool is_loss(wire::change_kind kind);
/// Why it happened, as a sentence; empty where there is nothing to add.
[[nodiscard]] std::string explanation_of(const wire::membership_change& change);

class timeline {
 public:
  /// `readings` has one answer for each member, those that know most first.
  void add(const std::vector<reading_ptr>& readings, std::int64_t now_ms);

  [[nodiscard]] const std::vector<sample>& samples() const { return samples_; }
  /// Newest first.
  [[nodiscard]] const std::vector<wire::membership_change>& changes() const { return changes_; }

 private:
  void add_sample(const std::vector<reading_ptr>& readings, std::int64_t now_ms);
  void add_change(const wire::membership_change& change);

  std::map<uuid, reading_ptr> previous_;  ///< by process
  std::vector<sample> samples_;
  std::vector<wire::membership_change> changes_;
};

}  // namespace hauberk::tool::monitor
