// The arithmetic of keepers, and what a set of claims about history files comes to.
#include <list>
#include <map>

#include "replica/durable/file_assembly.hpp"
#include "replica/durable/keeper_changes.hpp"
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

std::vector<keeper> keepers_of(std::string_view names) {
  std::vector<keeper> made;
  for (const char name : names) made.push_back({std::string(1, name), process_of(name), 1});
  return made;
}

TEST(Keepers, AgreeOnWhatAQuorumOfEachSideHasReached) {
  const std::map<std::string, position_t> reached{{"a", 9}, {"b", 7}, {"c", 5}, {"d", 2}};
  const auto of = [&](const keeper& one) { return reached.at(one.name); };
  EXPECT_EQ((keeper_set{1, keepers_of("abc"), {}, false}).agreed(of), 7U);
  EXPECT_EQ((keeper_set{1, keepers_of("abcd"), {}, false}).agreed(of), 5U) << "half is no quorum";
  EXPECT_EQ((keeper_set{1, keepers_of("abc"), keepers_of("ad"), true}).agreed(of), 2U);
  EXPECT_EQ((keeper_set{1, keepers_of("cd"), keepers_of("a"), true}).agreed(of), 2U);
  EXPECT_EQ((keeper_set{1, {}, keepers_of("ab"), true}).agreed(of), 7U);
  keeper_set heavy{1, keepers_of("abd"), {}, false};
  heavy.now.back().weight = 3;
  EXPECT_EQ(heavy.agreed(of), 2U);
}

TEST(Keepers, AbsentOnesAreDroppedOnlyIfThatMakesTheQuorumSmaller) {
  EXPECT_EQ(without_absent(keepers_of("abc"), keepers_of("c")), keepers_of("abc"));
  EXPECT_EQ(without_absent(keepers_of("abc"), keepers_of("bc")), keepers_of("a"));
  EXPECT_EQ(without_absent(keepers_of("abcd"), keepers_of("ab")), keepers_of("bcd"));
  EXPECT_EQ(without_absent(keepers_of("abcde"), keepers_of("e")), keepers_of("abcde"));
}

TEST(Keepers, AFileSharesWithAHistoryWhatBothHaveOfAnEarlierOne) {
  view own, other;
  own.history = other.history = the_history;
  own.fork(process_of('x'), 100);
  other.fork(process_of('y'), 110);
  file_state file;
  file.end = {own.history, 105};
  file.marks = {{101, std::make_shared<const view>(own)}};
  EXPECT_EQ(file.shared_with(own), 105U);
  EXPECT_EQ(file.shared_with(other), 100U);
}

class claimed_files : public testing::Test {
 protected:
  static view_ptr view_with(std::uint64_t number, keeper_set keepers) {
    view made;
    made.history = made.root = the_history;
    made.number = number;
    made.keepers = std::move(keepers);
    return std::make_shared<const view>(std::move(made));
  }
  /// A restarted node whose state file and history file both have that view.
  claim& add(char name, const view_ptr& newest, position_t last) {
    claim& made = claims_.emplace_back();
    made.is_open = made.can_replay = true;
    made.weight = 1;
    made.known.decided = newest;
    made.file.id = process_of(name);
    made.file.first = 1;
    made.file.end = {the_history, last};
    made.file.marks = {{1, newest}};
    all_.push_back({process_of(name), names_.emplace_back(1, name), &made});
    return made;
  }
  [[nodiscard]] file_assembly those() const { return file_assembly(all_); }

  const view_ptr three_ = view_with(5, {2, keepers_of("abc"), {}, false});

 private:
  std::list<claim> claims_;
  std::list<std::string> names_;
  std::vector<assembly::one> all_;
};

TEST_F(claimed_files, need_a_quorum_with_the_ids_that_the_view_names) {
  add('a', three_, 10);
  EXPECT_EQ(those().missing(), "it needs 1 of b, c");
  add('b', three_, 10).file.id = process_of('z');
  EXPECT_FALSE(those().has_quorum());
  add('c', three_, 8);
  EXPECT_TRUE(those().has_quorum());
}

TEST_F(claimed_files, count_promises_of_one_era_to_one_process) {
  const auto promise = [](claim& by, std::uint64_t era, char to) {
    by.file.promised = era;
    by.file.promised_to = process_of(to);
  };
  promise(add('a', three_, 10), 70, 'a');
  claim& other = add('b', three_, 10);
  promise(other, 70, 'b');
  EXPECT_FALSE(those().has_promised(70, process_of('a')));
  promise(other, 69, 'a');
  EXPECT_FALSE(those().has_promised(70, process_of('a')));
  promise(other, 70, 'a');
  EXPECT_TRUE(those().has_promised(70, process_of('a')));
}

TEST_F(claimed_files, let_a_node_with_data_found_from_the_file_of_one_without) {
  const claim& behind = add('a', three_, 8);
  claim& best = add('b', three_, 10);
  best.can_replay = false;
  EXPECT_EQ(those().founder()->name, "a");
  EXPECT_EQ(those().source_for(behind.file)->name, "b");
  best.file.first = 10;
  EXPECT_EQ(those().founder(), nullptr) << "nobody has position 9";
}

TEST_F(claimed_files, go_by_the_state_file_if_they_end_before_durability_was_on) {
  add('a', view_with(2, {2, {}, keepers_of("a"), true}), 3).known.decided = three_;
  ASSERT_TRUE(those().is_durable());
  EXPECT_FALSE(those().has_quorum());
  EXPECT_EQ(those().keepers(), three_->keepers);
}

TEST_F(claimed_files, do_not_decide_once_a_member_has_seen_the_end_of_durability) {
  const view_ptr ending = view_with(6, {2, keepers_of("abc"), {}, true});
  add('a', ending, 10);
  EXPECT_TRUE(those().is_durable());
  add('b', ending, 10).known.pending = view_with(7, {});
  EXPECT_FALSE(those().is_durable());
}

}  // namespace
}  // namespace hauberk::replica::parts
