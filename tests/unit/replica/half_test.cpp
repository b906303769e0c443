// Half of a group goes on where the program asks for it: at one member of that half, and never with less.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

constexpr std::size_t d = 3;

class Half : public circle {
 protected:
  Half() : circle(4, 4, {}) {}

  /// Those below `first` hear nothing of the rest, nor these of them.
  void cut_before(std::size_t first) {
    is_lost_ = [this, first](std::size_t to, const envelope&) { return (to < first) != (speaker_ < first); };
    run(3s);
  }
  int forced(const std::vector<std::size_t>& those) {
    return static_cast<int>(std::ranges::count_if(
        those, [&](std::size_t i) { return members_[i].force(now_, {.needs_half = true}).has_value(); }));
  }
};

TEST_F(Half, IsRefusedWithAQuorum) { EXPECT_EQ(forced({a, b, c, d}), 0); }

TEST_F(Half, IsRefusedWithLess) {
  cut_before(b);
  EXPECT_EQ(forced({a}), 0);
}

TEST_F(Half, GoesOnAsOneGroupThoughAllAsk) {
  cut_before(c);
  EXPECT_EQ(forced({d, c}), 1);
  run(3s);
  for (const std::size_t i : {c, d}) {
    ASSERT_TRUE(members_[i].current().primary);
    EXPECT_EQ(members_[i].current_view()->total_weight(), 2U);
  }
  EXPECT_FALSE(members_[a].current().primary);
}

TEST_F(Half, TwoThatWentOnStayApart) {
  cut_before(c);
  EXPECT_EQ(forced({a, b, c, d}), 2);
  run(3s);
  is_lost_ = nullptr;
  run(20s);
  for (const auto& each : members_) {
    ASSERT_TRUE(each.current().primary);
    EXPECT_EQ(each.current_view()->members.size(), 2U);
  }
  EXPECT_NE(members_[a].current().history, members_[c].current().history);
}

TEST_F(Half, WhoHasMoreThanAForcedPartKnowsThatItWasOverruled) {
  cut_before(b);
  ASSERT_TRUE(members_[b].broadcast(now_, {base::buffer::copy("x")}));
  ASSERT_TRUE(members_[a].force(now_));
  run(1s);
  is_lost_ = nullptr;
  run(5s);
  const auto& end = members_[b].end();
  EXPECT_TRUE(end && end->reason == errc::state_transfer_needed && end->is_overruled);
}

}  // namespace
}  // namespace hauberk::replica
