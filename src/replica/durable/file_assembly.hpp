// What the claims of the nodes in reach say about their history files: whether a durable group can go on,
// from which file, and at which node (DURABLE 7, 9).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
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
  /// The claim with the highest file; null if none has a file that can claim. A file from which nobody can go
  /// on is passed over where the others are enough.
  [[nodiscard]] const one* best() const { return best_; }
  /// Those of the best file; or of the newest view, if durability has begun behind the end of that file, or a
  /// node is `ahead`. Only if it `is_durable`.
  [[nodiscard]] const keeper_set& keepers() const;
  /// A quorum of them is here, and those that may have had more than the best file are none.
  [[nodiscard]] bool has_quorum() const;
  /// The same, of those that have promised that era to that process.
  [[nodiscard]] bool has_promised(std::uint64_t era, const uuid& to) const;
  /// Nodes that have stored other entries than the best file, and could go on by themselves (DURABLE 18).
  /// Mostly none.
  [[nodiscard]] std::vector<one> rival_quorum() const;
  /// A node that shows that the files of a quorum have lost what was stored, and the rank that it knows of.
  struct witness {
    std::string name;
    file_rank due;
  };
  /// Mostly none.
  [[nodiscard]] std::optional<witness> witness_of_loss() const;
  /// Which keepers would do, for people.
  [[nodiscard]] std::string missing() const;
  /// The node whose application can be brought to the end of the best file, or has more; null if there is
  /// none.
  [[nodiscard]] const one* founder() const;
  /// Why there is none, for people.
  [[nodiscard]] std::string lacking_founder() const;
  /// The node whose application is furthest beyond the best file, so that a file has lost what was stored.
  [[nodiscard]] const one* ahead() const;
  /// The highest file that is higher than `own`, and has what follows their common entries; null if none has.
  [[nodiscard]] const one* source_for(const file_state& own) const;
  /// A founder's own file, or the best one if its own has no marks.
  [[nodiscard]] const file_state& file_to_found_from(const file_state& own) const;
  /// That node's file has lost what follows its state, or has no marks: the node whose file has those
  /// entries, and ends where that node would found. Null if it needs none, or there is none.
  [[nodiscard]] const one* lender_for(const claim& said) const;
  /// Up to where `own` is known to be stored.
  [[nodiscard]] position_t stored_of(const file_state& own) const;
  /// The highest number of a view that any of them has seen.
  [[nodiscard]] std::uint64_t number_max() const;

 private:
  void note(const one& by, const view* seen);
  [[nodiscard]] bool has_weight(const one& who, const view& in) const;
  [[nodiscard]] const one* find(const keeper& wanted) const;
  void pass_over_unusable();
  /// A quorum of keepers whose files are older copies, if there is proof of that (DURABLE 22).
  [[nodiscard]] std::vector<std::string> rolled_back() const;
  /// The best file's history does not include its application's state (DURABLE 21).
  [[nodiscard]] bool has_other_state(const one& who) const;
  /// Its application reaches the end of its file, or has all of the best one.
  [[nodiscard]] bool needs_no_help(const claim& said) const;
  /// Its application can be brought to the end of the best file.
  [[nodiscard]] bool can_found(const claim& said) const;
  /// The same from another node's file alone, since its own cannot claim.
  [[nodiscard]] bool can_found_without_marks(const claim& said) const;
  [[nodiscard]] bool may_have_had_more(const one& who) const;
  /// The same, and that may have been stored by a quorum of this side of `keepers()`.
  [[nodiscard]] bool may_have_had_more(const one& who, const std::vector<keeper>& side) const;
  [[nodiscard]] bool has_retired_with_no_more(const keeper& wanted) const;
  [[nodiscard]] bool are_enough(const std::function<bool(const file_state&)>& counts) const;
  /// For a node that is `ahead`: all that have been keepers since the best file's mark, and those of them
  /// that are away.
  [[nodiscard]] std::vector<keeper> later_keepers() const;
  [[nodiscard]] std::vector<std::string> absent() const;

  std::vector<one> all_;
  const one* best_ = nullptr;
  const view* newest_ = nullptr;
};

}  // namespace hauberk::replica
