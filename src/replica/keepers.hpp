// The history files that count in a durable group, as a view names them (durable/README.md).
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/limits.hpp"
#include "hauberk/types.hpp"

namespace hauberk::replica {

struct keeper {
  std::string name;  ///< of its node
  uuid id;           ///< of the file
  std::uint8_t weight = 1;

  bool operator==(const keeper&) const = default;
};

/// While it changes, a quorum is one of `now` together with one of `next`. An empty side has no say.
struct keeper_set {
  std::uint64_t era = 0;  ///< number of the view that switched durability on, or re-formed the group; 0 = off
  std::vector<keeper> now;  ///< the oldest first; empty while durability is being switched on
  std::vector<keeper> next;
  bool is_changing = false;

  [[nodiscard]] bool is_on() const { return era != 0; }
  /// The group is re-formed from history files, and not from what its members have.
  [[nodiscard]] bool is_binding() const { return !now.empty(); }
  [[nodiscard]] bool is_ending() const { return is_changing && next.empty(); }
  [[nodiscard]] bool names(std::string_view name) const {
    const auto is_it = [&](const keeper& one) { return one.name == name; };
    return std::ranges::any_of(now, is_it) || std::ranges::any_of(next, is_it);
  }

  /// The highest value that a quorum has reached, if each keeper has reached `of(keeper)`.
  template <typename Of>
  [[nodiscard]] auto agreed(const Of& of) const {
    if (now.empty() || next.empty()) return agreed_by(now.empty() ? next : now, of);
    return std::min(agreed_by(now, of), agreed_by(next, of));
  }

  /// Those for which it `is_so` are a quorum of that side.
  template <typename Is>
  [[nodiscard]] static bool is_majority(const std::vector<keeper>& side, const Is& is_so) {
    return !side.empty() && agreed_by(side, is_so);
  }

  bool operator==(const keeper_set&) const = default;

 private:
  template <typename Of>
  [[nodiscard]] static auto agreed_by(const std::vector<keeper>& side, const Of& of) {
    using value = decltype(of(side.front()));
    std::uint32_t total = 0;
    for (const keeper& one : side) total += one.weight;
    std::array<value, base::limits::members_max> reached{};
    std::ranges::transform(side, reached.begin(), of);
    value best{};
    for (const value candidate : std::span(reached).first(side.size())) {
      std::uint32_t weight = 0;
      for (std::size_t i = 0; i < side.size(); ++i)
        weight += reached.at(i) >= candidate ? side[i].weight : 0U;
      if (2 * weight > total) best = std::max(best, candidate);
    }
    return best;
  }
};

/// Whether the text of a group's policy has `pc.durable=yes`: the only line of it that a replica reads.
[[nodiscard]] inline bool wants_durability(std::string_view policy) {
  constexpr std::string_view line = "\npc.durable=yes\n";
  return policy.starts_with(line.substr(1)) || policy.find(line) != std::string_view::npos;
}

}  // namespace hauberk::replica
