// An arbitrator keeps nothing that is stable. What it has of a history that is over is nothing to go on from
// in another one, and nothing to found a group upon.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class Arbitrator : public trio {
 protected:
  explicit Arbitrator(const settings& how = {}) : trio(c, how) {}

  /// Nothing passes between `one` and the others, though all links are up.
  void cut_off(std::size_t one) {
    is_lost_ = [this, one](std::size_t to, const envelope&) { return (speaker_ == one) != (to == one); };
  }
  void broadcast(std::size_t by, int count) {
    for (int i = 0; i < count; ++i) {
      ASSERT_TRUE(members_[by].broadcast(now_, {base::buffer::copy("x")}));
      run(10ms);
    }
  }
  /// `a` and the arbitrator are together again, in the history of `a`.
  void expect_together() {
    ASSERT_EQ(members_[c].current().history, members_[a].current().history);
    EXPECT_TRUE(members_[c].current().primary);
    EXPECT_EQ(members_[a].newest_view()->find(members_[c].current().self)->weight, 1);
    broadcast(a, 3);
    run(200ms);
    EXPECT_EQ(members_[c].current().held, members_[a].current().log_end);
    for (const std::size_t i : {a, c}) EXPECT_EQ(members_[i].current().refused_messages, 0U) << i;
  }
};

/// So many broadcasts are made on either side of a cut before an operator's word.
class ArbitratorForced : public Arbitrator, public testing::WithParamInterface<int> {};

// Both histories have something at the arbitrator's last position, and it is not the same.
TEST_P(ArbitratorForced, GoesOnFromNothingThatItHadBefore) {
  cut_off(a);
  run(7s);
  ASSERT_EQ(members_[b].newest_view()->members.size(), 2U) << "else it had to keep what the third one lacks";
  broadcast(b, 5);
  ASSERT_TRUE(members_[a].force(now_));
  run(1s);
  broadcast(a, GetParam());
  cut_off(b);
  run(5s);
  expect_together();
}
INSTANTIATE_TEST_SUITE_P(Lengths, ArbitratorForced, testing::Range(0, 10));

// The forced side still has to order what the other one had ordered already.
TEST_F(Arbitrator, ForgetsHowFarASenderWasOrderedInAnotherHistory) {
  cut_off(a);
  run(3s);
  is_lost_ = nullptr;
  run(3s);
  ASSERT_EQ(members_[a].current().leader, ids_[b]);
  is_lost_ = [](std::size_t to, const envelope&) { return to == a; };
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(members_[a].broadcast(now_, {base::buffer::copy("x")}));
  while (members_[a].current().primary) run(10ms);
  ASSERT_EQ(members_[c].current().committed, members_[b].current().log_end);
  ASSERT_GT(members_[c].current().committed, members_[a].current().log_end);
  ASSERT_TRUE(members_[a].force(now_));
  cut_off(b);
  run(7s);  // the founder waits for the other one, too
  expect_together();
}

class ArbitratorLate : public Arbitrator {
 protected:
  static settings small() {
    settings how;
    how.window_bytes = 64U << 10U;
    return how;
  }
  ArbitratorLate() : Arbitrator(small()) {}
};

// The group has gone on by more than a window when it comes for the view that admits it. It has a view on
// file before it counts all the same: else nobody could prove its death.
TEST_F(ArbitratorLate, BeginsWithAView) {
  const status is = members_[c].current();
  members_[c].handle_message(
      now_, ids_[a], envelope{1, removed{is.history, {is.self, 0, is.view_number + 1}, true, is.committed}});
  const seat_id seat = members_[c].current().self;
  ASSERT_NE(seat, is.self);
  is_lost_ = [](std::size_t to, const envelope& what) {
    return to == c && std::holds_alternative<epoch_start>(what.what);
  };
  run(200ms);
  ASSERT_NE(members_[a].newest_view()->find(seat), nullptr) << "admitted";
  for (int i = 0; i < 20; ++i) {
    ASSERT_TRUE(members_[a].broadcast(now_, {base::buffer::copy(std::string(8U << 10U, 'x'))}));
    run(10ms);
  }
  int given = 0;
  is_lost_ = [&](std::size_t to, const envelope& what) {
    const auto* m = std::get_if<order>(&what.what);
    for (const order_item& item : m != nullptr && to == c ? m->items : std::vector<order_item>{}) {
      const auto* v = std::get_if<order_view>(&item);
      if (v == nullptr || v->what->find(seat) == nullptr || v->what->find(seat)->weight == 0) continue;
      ++given;
      const view_ptr before = members_[c].newest_view();
      EXPECT_TRUE(before && before->find(seat) != nullptr);
    }
    return false;
  };
  run(2s);
  EXPECT_GT(given, 0);
  EXPECT_TRUE(members_[c].current().primary);
}

}  // namespace
}  // namespace hauberk::replica
