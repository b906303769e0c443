#include "machine/agreement.hpp"

#include <gmock/gmock.h>

#include <deque>
#include <random>

namespace hauberk::machine {
namespace {

using testing::HasSubstr;

struct compared_members : testing::Test {
  struct one_member {
    explicit one_member(const std::string& name) : side(name, hash) { side.take_view({}, true); }
    result_hash hash;
    agreement side;
    std::optional<std::uint64_t> state;
  };

  compared_members() {
    for (const char* name : {"a", "b", "c"}) all.emplace_back(name);
  }
  /// One letter for the result at each member.
  void apply(std::string_view results) {
    ++at;
    for (std::size_t i = 0; i < all.size(); ++i) all[i].hash.add(at, results.substr(i, 1));
  }
  void check() {
    ++at;
    std::vector<note> reports;
    for (one_member& one : all) {
      one.side.take_check(at, all.size(), one.state);
      reports.push_back(one.side.take_own_report().value_or(note()));
    }
    std::ranges::shuffle(reports, dice);
    for (const note& report : reports)
      for (one_member& one : all) one.side.take_report(report);
  }

  std::deque<one_member> all;
  position_t at = 100;
  std::mt19937 dice{1};
};

TEST_F(compared_members, one_other_result_is_named_with_its_range_and_stays) {
  apply("xxx");
  check();
  EXPECT_EQ(all[0].side.problem(), "");
  apply("xxy");
  for (int i = 0; i < 3; ++i, apply("xxx")) {
    check();
    EXPECT_EQ(all[0].side.problem(), "c differs from a in its results, since a position from 103 to 104");
    EXPECT_THAT(all[2].side.problem(),
                HasSubstr("most members of the service, since a position from 103 to 104"));
    EXPECT_EQ(all[1].side.objection_to_copy("d"), "");
  }
  all[2].hash = all[0].hash;  // a copy
  check();
  for (const one_member& one : all) EXPECT_EQ(one.side.problem(), "");
}

TEST_F(compared_members, swapped_results_differ) {
  apply("xxy");
  apply("yyx");
  check();
  EXPECT_TRUE(all[2].side.is_outvoted());
}

TEST_F(compared_members, nobody_is_outvoted_without_a_majority) {
  apply("xyz");
  for (; all.size() >= 2; all.pop_back()) {
    check();
    for (const one_member& one : all) EXPECT_TRUE(one.side.differing() != 0 && !one.side.is_outvoted());
    EXPECT_THAT(all[0].side.objection_to_copy("b"), HasSubstr("differs from that of c"));
  }
  all[0].side.take_view({}, true);
  EXPECT_EQ(all[0].side.objection_to_copy("b"), "");
  EXPECT_TRUE(all[0].side.needs_check());
}

TEST_F(compared_members, states_are_compared_where_both_have_a_hash) {
  all[0].state = 1;
  all[2].state = 2;
  check();
  EXPECT_THAT(all[0].side.problem(), HasSubstr("c differs from a in its state"));
  EXPECT_EQ(all[1].side.problem(), "");
  all[1].state = 1;
  check();
  EXPECT_TRUE(all[2].side.is_outvoted());
}

TEST_F(compared_members, hashes_that_begin_at_different_positions_grow_together) {
  for (int i = 0; i < 300; ++i) {
    apply("xxx");
    if (dice() % 2 == 0) all[dice() % 3].hash = {.since = at};
    if (dice() % 4 == 0) check();
    for (const one_member& one : all) ASSERT_EQ(one.side.problem(), "") << i;
  }
  check();
  apply("yxx");
  check();
  EXPECT_TRUE(all[0].side.is_outvoted());
}

TEST(notes, a_cut_one_is_ignored) {
  const std::string whole = note{note::kind::report, "db1", 5, 6, 7, 8}.encode();
  for (std::size_t size = envelope::bytes; size <= whole.size(); ++size) {
    std::string_view body(whole.data(), size);
    const envelope head = envelope::take(body).value_or(envelope());
    const std::optional<note> read = note::decode(head, body);
    EXPECT_EQ(read ? read->encode() : "", size == whole.size() ? whole : "");
  }
}

}  // namespace
}  // namespace hauberk::machine
