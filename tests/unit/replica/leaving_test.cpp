// Who leaves is let go at once, wherever in its history the group is.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class Leaving : public circle, public testing::WithParamInterface<position_t> {
 protected:
  Leaving() : circle(5, 5, {}, {base::random(2).id(), GetParam()}) {}
};

TEST_P(Leaving, OneAfterTheOtherAndNobodyWaits) {
  for (const std::size_t who : {c, b, a}) {
    members_[who].leave_group(now_);
    run(100ms);  // no timeout has ended, whose end would let it go as well
    EXPECT_EQ(members_[who].current().as, role::gone) << who;
    for (auto& each : members_) each.handle_link_down(now_, ids_[who]);
  }
}

// While b has a new link with c, and has not heard of its history there, it does not tell c what is
// committed.
TEST_F(trio, a_leaver_is_let_go_although_its_beat_comes_first_on_a_new_link) {
  members_[b].handle_link_up(now_, ids_[c], "c");
  is_lost_ = [this](std::size_t to, const envelope&) { return speaker_ == c && to == b; };
  members_[c].leave_group(now_);
  run(20ms);
  ASSERT_EQ(members_[b].current_view()->members.size(), 2U);
  ASSERT_NE(members_[c].current().as, role::gone) << "it cannot know that b has the view without it";
  is_lost_ = [](std::size_t, const envelope& frame) { return std::holds_alternative<resume>(frame.what); };
  run(500ms);
  EXPECT_EQ(members_[c].current().as, role::gone);
}

INSTANTIATE_TEST_SUITE_P(From, Leaving, testing::Values(0, 1U << 20U, position_t{1} << 40U));

}  // namespace
}  // namespace hauberk::replica
