// Scenarios of batches (gcs.batch_delay): who waits for them, for how long, and who never does. Each way
// between two machines takes a millisecond.
#include <gtest/gtest.h>

#include <algorithm>

#include "scenario/script.hpp"

namespace hauberk::scenario {
namespace {

constexpr duration gathers = 5ms, apart = 250us, slack = 10us;

replica::settings in_batches() {
  replica::settings how = ordinary();
  how.batch_delay = gathers;
  return how;
}

/// n1 broadcasts steadily. Returns how many followers held an entry later than a millisecond after it was
/// made.
std::size_t write_at_n1(script& s, duration span, machine_index machines = 3) {
  std::size_t most = 0;
  for (; span > 0ms; span -= apart) {
    EXPECT_TRUE(s.broadcast(1, "small"));
    s.run(apart);
    std::size_t late = 0;
    for (machine_index one = 2; one <= machines; ++one)
      late += s.status(one).held + 1ms / apart < s.status(1).held ? 1U : 0U;
    most = std::max(most, late);
  }
  return most;
}

/// Until the load is known, and no gap from before counts.
void warm_up(script& s, machine_index machines = 3) {
  s.found(machines);
  s.run(1s);
  (void)write_at_n1(s, 150ms, machines);
  for (machine_index one = 1; one <= machines; ++one) (void)s.longest_gap(one);
}

TEST(batching, a_quorum_gets_each_message_at_once_and_the_others_in_batches) {
  for (const machine_index machines : {3U, 5U}) {
    script s("batches", machines, in_batches());
    warm_up(s, machines);
    EXPECT_EQ(write_at_n1(s, 50ms, machines), machines / 2);
    EXPECT_LE(s.longest_gap(1), apart + slack) << "no commit waits";
    for (machine_index one = 2; one <= machines; ++one) {
      const duration gap = s.longest_gap(one);
      EXPECT_GE(gap, gathers / 2) << "n" << one << " only listens";
      EXPECT_LE(gap, gathers + slack) << "n" << one;
    }
    s.run(2 * gathers + 3ms);
    for (machine_index one = 2; one <= machines; ++one)
      EXPECT_EQ(s.texts(one).size(), s.texts(1).size()) << "the last batch needs no message behind it";
  }
}

TEST(batching, is_off_unless_it_is_asked_for) {
  script s("no_batches", 3);
  warm_up(s);
  EXPECT_EQ(write_at_n1(s, 50ms), 0U);
  EXPECT_LE(s.longest_gap(3), apart + slack);
}

TEST(batching, a_few_messages_in_a_row_never_wait) {
  script s("few_in_a_row", 3, in_batches());
  s.found(3);
  s.run(1s);
  EXPECT_EQ(write_at_n1(s, 10 * apart), 0U);
  s.run(1ms);
  EXPECT_EQ(s.texts(2).size(), 10U);
  EXPECT_EQ(s.texts(3).size(), 10U);
}

TEST(batching, begins_after_twenty_messages_of_a_burst) {
  script s("burst", 3, in_batches());
  s.found(3);
  s.run(1s);
  EXPECT_EQ(write_at_n1(s, 20 * apart), 0U);
  EXPECT_EQ(write_at_n1(s, 40 * apart), 1U);
}

TEST(batching, a_frozen_follower_delays_commits_once) {
  duration longest{};
  for (const machine_index frozen : {2U, 3U}) {
    script s("frozen_in_batches", 3, in_batches());
    warm_up(s);
    s.freeze(frozen);
    (void)write_at_n1(s, 20ms);
    longest = std::max(longest, s.longest_gap(1));
    (void)write_at_n1(s, 50ms);
    EXPECT_LE(s.longest_gap(1), apart + slack) << "the other one has taken the place of n" << frozen;
  }
  EXPECT_GT(longest, apart + slack) << "one of them was the one that commits waited for";
  EXPECT_LE(longest, gathers + slack);
}

TEST(batching, a_member_that_fences_or_broadcasts_gets_each_message_at_once) {
  for (const bool fences : {false, true}) {
    script s("active_in_batches", 3, in_batches());
    warm_up(s);
    for (const machine_index one : {2U, 3U}) fences ? s.fence(one) : (void)s.broadcast(one, "mine");
    (void)write_at_n1(s, 5ms);
    (void)s.longest_gap(2);
    (void)s.longest_gap(3);
    EXPECT_EQ(write_at_n1(s, 500ms), 0U);
    EXPECT_LE(std::max(s.longest_gap(2), s.longest_gap(3)), apart + slack);
    EXPECT_EQ(write_at_n1(s, 600ms), 1U) << "a second later it only listens again";
  }
}

TEST(batching, a_batch_does_not_count_as_a_slow_application) {
  replica::settings how = in_batches();
  how.backlog_entries_max = 4;
  script s("batches_below_the_limit", 3, how);
  warm_up(s);
  for (int i = 0; i < 400; ++i) {
    (void)write_at_n1(s, apart);
    ASSERT_FALSE(s.status(1).is_throttled);
  }
}

}  // namespace
}  // namespace hauberk::scenario
