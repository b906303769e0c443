#include "machine/group_time.hpp"

#include <gmock/gmock.h>

#include <array>

namespace hauberk::machine {
namespace {

using namespace std::chrono_literals;

/// The first one is wrong by the parameter, in seconds.
struct three_clocks : testing::TestWithParam<int> {
  void form(std::size_t count) {
    for (std::size_t i = 0; i < all.size(); ++i) all.at(i).note_members(i < count ? count : 0, time, steady);
  }
  /// So many of them speak.
  void run(std::size_t count, int steps, bool is_used = true) {
    for (int step = 0; step < steps; ++step) {
      steady += 100ms;
      for (std::size_t i = 0; i < count; ++i) {
        if (is_used) all.at(i).use(steady);
        tell(i, count);
      }
    }
  }
  void tell(std::size_t teller, std::size_t count) {
    auto said = all.at(teller).tell(right() + (teller == 0 ? GetParam() : 0) * 1s, steady, {});
    if (!said) return;
    ++notes;
    said->sender = std::to_string(teller);
    const std::uint64_t before = time.now;
    time.take(*said);
    ASSERT_GE(time.now, before);
    ASSERT_GE(lag(), 0ms);
    for (std::size_t k = 0; k < count; ++k) all.at(k).hear(*said, k == teller, time, steady);
  }
  [[nodiscard]] std::chrono::system_clock::time_point right() const {
    return std::chrono::system_clock::time_point(500'000h + steady.time_since_epoch());
  }
  [[nodiscard]] std::chrono::nanoseconds lag() const {
    return right().time_since_epoch() - std::chrono::milliseconds(time.now);
  }

  group_time time;
  int notes = 0;
  std::array<own_clock, 3> all{own_clock(100ms), own_clock(100ms), own_clock(100ms)};
  own_clock::steady_time steady{1h};
};

TEST_P(three_clocks, one_wrong_clock_does_not_move_the_time_whoever_is_left) {
  form(1);
  run(1, 10);
  EXPECT_EQ(time.now, 0U);
  for (const std::size_t count : {3U, 2U, 1U, 3U}) {
    form(count);
    run(count, 200);
    EXPECT_LE(lag(), 100ms) << count;
  }
  run(1, 50);
  EXPECT_LE(lag(), 100ms) << "the others are silent";
}

TEST_P(three_clocks, commands_wait_until_the_time_has_passed_an_outage) {
  form(3);
  run(3, 5);
  form(0);
  steady += 1h;
  form(3);
  run(1, 1);
  EXPECT_FALSE(all[0].is_current());
  run(2, 1);
  EXPECT_TRUE(all[0].is_current());
  EXPECT_LE(lag(), 100ms);
}

TEST_P(three_clocks, rest_while_nobody_uses_the_time_and_catch_up_in_one_round) {
  form(3);
  run(3, 5);
  for (std::size_t user = 0; user < 3; ++user) {
    run(3, 5, false);
    notes = 0;
    run(3, 500, false);
    EXPECT_LE(notes, 6) << "in 50 seconds";
    ASSERT_TRUE(all.at(user).use(steady));
    tell(user, 3);
    EXPECT_FALSE(all.at(user).is_current());
    const std::size_t other = (user + 1) % 3;
    ASSERT_TRUE(all.at(other).is_awaited());
    tell(other, 3);
    EXPECT_TRUE(all.at(user).is_current());
    EXPECT_FALSE(all.at(user).is_awaited());
    EXPECT_LE(lag(), 100ms);
  }
}

TEST_P(three_clocks, old_clocks_that_a_slow_member_still_reads_end_no_round) {
  form(3);
  run(3, 5);
  steady += 100ms;
  all[1].use(steady);
  const note old_own = all[1].tell(right(), steady, {}).value();
  steady += 30s;
  ASSERT_TRUE(all[1].use(steady));
  ASSERT_TRUE(all[1].tell(right(), steady, {}));
  all[1].hear(old_own, true, time, steady);
  all[1].hear({.what = note::kind::clock, .sender = "2", .value = old_own.value}, false, time, steady);
  EXPECT_FALSE(all[1].is_current());
}

INSTANTIATE_TEST_SUITE_P(wrong_by, three_clocks, testing::Values(0, 60, -60));

}  // namespace
}  // namespace hauberk::machine
