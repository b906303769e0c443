// What the claims of the nodes in reach say about their history files: whether a durable group can go on,
// from which file, and at which node (DURABLE 7, 9).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "replica/recovery/assembly.hpp"

namespace hauberk::replica {

class file_assembly {
 public:
  using one = assembly::one;

  /// The first of `all` is the node that asks. Claims about another group are left out.
  explicit file_assembly(std::vector<one> all);

  /// The newest view that they know has binding keepers, so the files decide and not `assembly`.
  [[nodiscard]] bool is_durable() const { return newest_ != nullptr && newest_->keepers.is_binding(); }
  [[nodiscard]] const std::vector<one>& all() const { return all_; }
  /// The claim with the highest file; null if none has a file that can claim.
  [[nodiscard]] const one* best() const { return best_; }
  /// Those of the best file; or of the newest view, if durability has begun behind the end of that file. Only
  /// if it `is_durable`.
  [[nodiscard]] const keeper_set& keepers() const;
  /// A quorum of them is here.
  [[nodiscard]] bool has_quorum() const;
  /// The same, of those that have promised that era to that process.
  [[nodiscard]] bool has_promised(std::uint64_t era, const uuid& to) const;
  /// Which keepers would do, for people.
  [[nodiscard]] std::string missing() const;
  /// The node whose application can be brought to the end of the best file; null if there is none.
  [[nodiscard]] const one* founder() const;
  /// The highest file that is higher than `own`, and has what follows their common entries; null if none has.
  [[nodiscard]] const one* source_for(const file_state& own) const;
  /// Up to where `own` is known to be stored.
  [[nodiscard]] position_t stored_of(const file_state& own) const;
  /// The highest number of a view that any of them has seen.
  [[nodiscard]] std::uint64_t number_max() const;

 private:
  void note(const one& by, const view* seen);
  [[nodiscard]] bool has_weight(const one& who, const view& in) const;
  [[nodiscard]] const one* find(const keeper& wanted) const;

  std::vector<one> all_;
  const one* best_ = nullptr;
  const view* newest_ = nullptr;
};

}  // namespace hauberk::replica
