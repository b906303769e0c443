// How a group that died goes on, computed from the claims of all nodes (PROTOCOL 7b, 8): which view is
// continued, which nodes have to be there, which one founds the new history, and from which position. All
// nodes compute the same.
#pragma once

#include <list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "replica/messages.hpp"
#include "replica/recovery/advice.hpp"
#include "replica/view.hpp"

namespace hauberk::replica {

/// The plan for re-forming a group. All nodes compute the same from the same claims.
struct reform_plan {
  uuid leader;
  bool is_outsider = false;  ///< the leader: it takes part only because it has the newest data
  view_ptr base;
  std::vector<view_ptr> policies;  ///< views that may have the newest policy
  view_ptr perhaps_committed;      ///< a view beyond the base; its request may have been answered
  std::vector<launch> launches;    ///< of the base
  std::vector<claim_id> upon;
  std::uint64_t number = 0;
  epoch_t epoch = 0;
  position_t fork = 0;  ///< the founder's alone: the last position that both histories share
  uuid donor;           ///< a node outside the view that has more than the founder; mostly nil
  position_t donor_has = 0;
  bool is_forced = false;
  bool is_left_out = false;  ///< this node is one of `assembly::left_out`: nothing else counts
};

/// The claims that a re-formation may rest on, and what they say together.
class assembly {
 public:
  struct one {
    uuid process;
    std::string_view name;
    const claim* said;
  };

  /// `mine` is the newest view on file here, null when there is none; `name` is who asks. Claims about
  /// another group, from a folder that was mixed up, say nothing about this one.
  assembly(std::vector<one> all, view_ptr mine, std::string_view name);

  /// Finds the view to go on from, and who has to be there for it; false while that cannot be known.
  bool find_base();
  /// What keeps members of the views that count from being there, for people; empty when all are.
  [[nodiscard]] std::string missing(reader of = reader::program) const;
  /// A member of that name has to be there.
  [[nodiscard]] bool needs(std::string_view name) const;
  /// Where newer data may be than the founder has, for people; empty if nowhere. For databases only.
  [[nodiscard]] const std::string& missing_data() const { return missing_data_; }
  /// For people: the last node to leave had more than all have now. Mostly empty.
  [[nodiscard]] std::string lost_data() const;
  /// For people: a history file shows that the group went on beyond all state files. Mostly empty.
  [[nodiscard]] std::string later_run() const;
  /// Those of these that do not claim; for people.
  [[nodiscard]] std::string absent(std::vector<std::string> names) const;
  /// Nodes of another line of this history could re-form theirs as well, or have begun it from a backup of
  /// `mine`. For people; empty if neither.
  [[nodiscard]] std::string rivalry(const record& mine) const;
  /// The node that founds, once nothing is missing.
  [[nodiscard]] const uuid& founder() const { return founder_; }
  /// Whose claim has the base; empty when `mine` is as new.
  [[nodiscard]] std::string_view told_by() const;
  /// The claims of those who are needed, sorted by process.
  [[nodiscard]] std::vector<one> present() const;
  /// A node that does not found and has more of this history than `position`; nil if there is none.
  [[nodiscard]] std::pair<uuid, position_t> beyond(position_t position) const;
  /// Live members that the base has removed, and that have more than the founder. Once they have given up
  /// their seats, their applications have it, too.
  [[nodiscard]] std::vector<one> left_out() const;
  /// No quorum of the views that count can ever come back by itself.
  [[nodiscard]] bool is_dead() const { return dead_; }
  [[nodiscard]] const view_ptr& base() const { return base_; }
  /// The plan for the nodes that are present. Each of them computes the same; the founder adds what only it
  /// needs.
  [[nodiscard]] reform_plan plan() const;
  /// What its application recovered, as far as the history that is to go on shares it.
  [[nodiscard]] position_t brings(const one& c) const;

  /// No other node in reach has as much as the founder.
  [[nodiscard]] bool is_founder_ahead_of_all() const;

 private:
  struct needed {
    member who;
    uuid bereft;  ///< the process that came back under its name without a state file, where that will do
  };

  /// The first whose claim has the base; null if there is none.
  [[nodiscard]] const one* find_teller() const;
  /// Of the base, as far as they are known.
  [[nodiscard]] std::vector<launch> launches() const;
  static bool is_of(const one& c, const seat_id& seat);
  [[nodiscard]] bool is_needed(const one& c) const;
  [[nodiscard]] const one* find(const seat_id& seat) const;
  [[nodiscard]] const one* find_bereft(const member& m, const view& v) const;
  void set_rivals_aside(const view_ptr& group);
  [[nodiscard]] bool is_launched_beyond_fork(const one& c) const;
  void void_restored_files();
  void need(const view& v);
  void need_data();
  [[nodiscard]] bool is_unknown_to_the_living(const view& v) const;
  [[nodiscard]] bool needs_removed_voters(const view& before, const view& v) const;
  [[nodiscard]] bool outweighs_dead(const view& v) const;
  [[nodiscard]] bool is_barred_by_the_living(const view& v) const;
  [[nodiscard]] bool lives(const member& m) const;

  // newest_data.cpp
  void find_newest_data();
  position_t choose_by_data(const std::vector<one>& insiders, position_t from);
  [[nodiscard]] std::string find_missing_data(const std::vector<one>& insiders, position_t from) const;
  [[nodiscard]] const one* find_named(std::string_view name) const;
  [[nodiscard]] position_t has(const one& c) const;

  std::vector<one> all_, strays_;  ///< of this group, and of others
  std::vector<one> rivals_;        ///< of this group, and of another line of its history
  std::list<claim> voided_;        ///< claims without their files: `all_` points to these
  view_ptr mine_, base_;
  /// The base, and those held beyond it: a policy that one of them activated may be in force somewhere.
  std::vector<view_ptr> candidates_;
  const record* undecided_ = nullptr;  ///< its pending view may have committed
  std::vector<needed> needed_;
  std::vector<std::string> weightless_;  ///< members with data that the views have beside those
  std::vector<uuid> outsiders_;          ///< needed although no view gives them weight
  uuid founder_;
  bool is_founder_outsider_ = false;  ///< it is not needed for the view, but has the newest data
  std::string missing_data_;
  bool dead_ = false;
};

inline constexpr const char* nobody_has_position = "no node in reach has data with a known position";

/// It is in no group and has no state file.
[[nodiscard]] inline bool is_bereft(const claim& c) { return c.known.is_empty() && !c.is_alive; }

/// For a person who has to choose between the line of `theirs` and that of the rest of `all`: sentences on
/// how far each has come, and where it began.
[[nodiscard]] std::string compare_lines(const std::vector<assembly::one>& theirs,
                                        std::vector<assembly::one> all);

/// Where the new history parts from the old one, when this living member founds it.
[[nodiscard]] position_t fork_of(const std::vector<assembly::one>& present, const claim& founder);

}  // namespace hauberk::replica
