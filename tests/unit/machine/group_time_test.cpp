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
  void run(std::size_t count, int steps) {
    for (int step = 0; step < steps; ++step) {
      steady += 100ms;
      for (std::size_t i = 0; i < count; ++i) {
        auto said = all.at(i).tell(right() + (i == 0 ? GetParam() : 0) * 1s, steady, false);
        if (!said) continue;
        said->sender = std::to_string(i);
        const std::uint64_t before = time.now;
        time.take(*said);
        ASSERT_GE(time.now, before);
        ASSERT_GE(lag(), 0ms);
        for (std::size_t k = 0; k < count; ++k) all.at(k).hear(*said, k == i, time, steady);
      }
    }
  }
  [[nodiscard]] std::chrono::system_clock::time_point right() const {
    return std::chrono::system_clock::time_point(500'000h + steady.time_since_epoch());
  }
  [[nodiscard]] std::chrono::nanoseconds lag() const {
    return right().time_since_epoch() - std::chrono::milliseconds(time.now);
  }

  group_time time;
  std::array<own_clock, 3> all;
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

INSTANTIATE_TEST_SUITE_P(wrong_by, three_clocks, testing::Values(0, 60, -60));

}  // namespace
}  // namespace hauberk::machine
