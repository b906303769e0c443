// What certification says of transactions that touch the same, and of who has forgotten what.
#include <gtest/gtest.h>

#include <string_view>
#include <utility>
#include <vector>

#include "wsrep/certify/certifier.hpp"

namespace hauberk::wsrep {
namespace {

wire::Message changes(std::uint64_t path, position_t seen, std::uint32_t flags = abi::begins | abi::ends) {
  wire::Message made;
  made.set_seen(seen);
  made.set_flags(flags);
  made.add_exclusive(path);
  made.add_shared(1);  // their table
  return made;
}

using named_key = std::pair<std::vector<std::string_view>, abi::key_type>;

/// As it arrives when a server has named these keys, and had seen nothing.
wire::Message with_keys(const std::vector<named_key>& keys) {
  write_set set;
  for (const auto& [names, how] : keys) {
    std::vector<abi::buffer> parts;
    for (const std::string_view name : names) parts.push_back({name.data(), name.size()});
    set.keys.add(parts, how);
  }
  wire::Message made;
  made.set_flags(abi::begins | abi::ends);
  set.seal(made);
  return made;
}

/// Of the second, where two servers send one each.
verdict second_of(const std::vector<named_key>& first, const std::vector<named_key>& second) {
  certifier one;
  one.forget(0);
  EXPECT_EQ(one.judge(1, 1, with_keys(first)).what, verdict::passed);
  return one.judge(2, 2, with_keys(second)).what;
}

// A bulk insert into an empty table names the table, and no row.
TEST(CertifierKeys, a_whole_table_and_one_of_its_rows_conflict_in_both_orders) {
  const named_key table{{"db", "t"}, abi::exclusive};
  for (const abi::key_type how : {abi::reference, abi::update, abi::exclusive}) {
    const named_key row{{"db", "t", "1"}, how};
    EXPECT_EQ(second_of({row}, {table}), verdict::refused) << how;
    EXPECT_EQ(second_of({table}, {row}), verdict::refused) << how;
  }
}

// A deletion that may cascade names the children's table as shared, and then their rows.
TEST(CertifierKeys, a_table_that_was_named_as_shared_is_still_the_parent_of_its_rows) {
  EXPECT_EQ(second_of({{{"db", "t"}, abi::shared}, {{"db", "t", "1"}, abi::exclusive}},
                      {{{"db", "t"}, abi::exclusive}}),
            verdict::refused);
}

TEST(CertifierKeys, neighbours_do_not_conflict) {
  const named_key row{{"db", "t", "1"}, abi::exclusive};
  EXPECT_EQ(second_of({row}, {{{"db", "t", "2"}, abi::exclusive}}), verdict::passed);
  EXPECT_EQ(second_of({row}, {{{"db", "u"}, abi::exclusive}}), verdict::passed);
  EXPECT_EQ(second_of({row}, {{{"db", "t"}, abi::shared}}), verdict::passed);
}

class Certifier : public testing::Test {
 protected:
  Certifier() {
    one.start(0);
    one.forget(0);
  }
  certifier one;
};

TEST_F(Certifier, refuses_what_did_not_see_a_change_of_the_same_row) {
  EXPECT_EQ(one.judge(1, 1, changes(7, 0)).what, verdict::passed);
  EXPECT_EQ(one.judge(2, 2, changes(7, 0)).what, verdict::refused);
  EXPECT_EQ(one.judge(3, 2, changes(8, 0)).what, verdict::passed);
  const judgement later = one.judge(4, 2, changes(7, 1));
  EXPECT_EQ(later.what, verdict::passed);
  EXPECT_EQ(later.after, 1U) << "it is applied after what it saw";
}

TEST_F(Certifier, one_servers_locks_keep_its_own_order) {
  EXPECT_EQ(one.judge(1, 1, changes(7, 0)).what, verdict::passed);
  const judgement next = one.judge(2, 1, changes(7, 0));
  EXPECT_EQ(next.what, verdict::passed);
  EXPECT_EQ(next.after, 1U);
}

TEST_F(Certifier, without_optimism_each_is_applied_after_all_that_it_saw) {
  EXPECT_EQ(one.judge(1, 1, changes(7, 0)).after, 0U);
  EXPECT_EQ(one.judge(2, 1, changes(8, 1)).after, 0U);
  EXPECT_EQ(one.judge(3, 1, changes(9, 1, abi::begins | abi::ends | abi::follows_all_seen)).after, 1U);
  one.set_optimistic(false);
  const judgement fourth = one.judge(4, 2, changes(10, 2));
  EXPECT_EQ(fourth.what, verdict::passed);
  EXPECT_EQ(fourth.after, 2U);
  EXPECT_EQ(one.judge(5, 2, changes(10, 2)).after, 4U) << "its keys still count";
  EXPECT_EQ(one.judge(6, 2, changes(11, 99)).after, 5U) << "none waits for itself";
}

TEST_F(Certifier, what_was_refused_leaves_no_trace) {
  EXPECT_EQ(one.judge(1, 1, changes(7, 0)).what, verdict::passed);
  wire::Message both = changes(7, 0);
  both.add_exclusive(8);
  EXPECT_EQ(one.judge(2, 2, both).what, verdict::refused);
  EXPECT_EQ(one.judge(3, 3, changes(8, 0)).what, verdict::passed);
}

TEST_F(Certifier, a_change_of_the_table_meets_those_of_its_rows) {
  wire::Message table;
  table.set_flags(abi::isolated);
  table.add_exclusive(1);
  EXPECT_EQ(one.judge(1, 1, changes(7, 0)).what, verdict::passed);
  const judgement alone = one.judge(2, 1, table);
  EXPECT_EQ(alone.what, verdict::passed) << "it always does";
  EXPECT_EQ(alone.after, 1U);
  EXPECT_EQ(one.judge(3, 1, changes(8, 1)).what, verdict::refused) << "also one of the same server";
  const judgement later = one.judge(4, 2, changes(8, 2));
  EXPECT_EQ(later.what, verdict::passed);
  EXPECT_EQ(later.after, 2U);
}

TEST_F(Certifier, after_a_view_what_did_not_see_it_may_come_again) {
  EXPECT_EQ(one.judge(1, 1, changes(7, 0)).what, verdict::passed);
  one.forget(2);
  EXPECT_EQ(one.judge(3, 2, changes(8, 1)).what, verdict::too_old);
  EXPECT_EQ(one.judge(4, 2, changes(8, 2)).what, verdict::passed);
}

TEST_F(Certifier, who_joins_in_the_middle_asks_the_others) {
  certifier late;
  late.start(10);
  EXPECT_EQ(late.judge(11, 1, changes(7, 9)).what, verdict::unknown);
  EXPECT_EQ(late.judge(11, 1, changes(7, 9), true).what, verdict::refused);
  EXPECT_EQ(late.judge(12, 1, changes(7, 9), false).what, verdict::passed);
  EXPECT_EQ(late.judge(13, 2, changes(7, 12), false).after, 12U);
}

TEST_F(Certifier, forgets_what_is_long_ago_everywhere_alike) {
  position_t at = 0;
  while (one.known_after() == 0) {
    ++at;
    ASSERT_EQ(one.judge(at, 1, changes(100 + at, at - 1)).what, verdict::passed);
  }
  EXPECT_GE(at, 32'768U);
  EXPECT_EQ(one.judge(at + 1, 2, changes(7, one.known_after() - 1)).what, verdict::too_old);
  EXPECT_EQ(one.judge(at + 2, 2, changes(100 + at, at - 1)).what, verdict::refused);
}

}  // namespace
}  // namespace hauberk::wsrep
