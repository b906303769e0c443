// The leader's lease on answering fences, and what others do not do while it lasts.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class FenceLease : public trio {
 protected:
  static constexpr base::duration pledge = 50ms;  // a twentieth of the suspect timeout

  /// The leader asks for a fence, and the others' pledges come with the answer.
  void take_lease() {
    members_[a].fence(now_, 1);
    settle();
    ASSERT_GT(members_[a].lease_on_fences().until, now_);
  }
  [[nodiscard]] vote_request candidacy(std::size_t of, bool is_handover = false) const {
    const status now = members_[of].current();
    return {now.epoch + 1, false, is_handover, now.epoch, now.held};
  }
  /// Whether `by` grants its vote to `of` at this moment.
  bool gets_vote(std::size_t of, std::size_t by, bool is_handover = false) {
    members_[by].handle_message(now_, ids_[of], envelope{1, candidacy(of, is_handover)});
    return has_voted(by);
  }
  bool has_voted(std::size_t by) {
    members_[by].flush(now_);
    bool is_granted = false;
    while (auto one = members_[by].next_effect()) {
      keep(members_[by], now_, *one);
      const auto* out = std::get_if<send>(&*one);
      const auto* said = out == nullptr ? nullptr : std::get_if<vote>(&out->message->what);
      is_granted = is_granted || (said != nullptr && said->granted);
    }
    return is_granted;
  }
  void lose_leader(std::size_t who) {
    members_[who].handle_link_down(now_, ids_[a]);
    members_[who].handle_refused(now_, ids_[a]);
  }
};

TEST_F(FenceLease, AnswersWithoutAWordUntilItEnds) {
  EXPECT_EQ(members_[a].lease_on_fences().until, base::time_point{}) << "nobody has asked yet";
  take_lease();
  const fence_lease lease = members_[a].lease_on_fences();
  EXPECT_EQ(lease.at, members_[a].current().committed);
  EXPECT_LE(lease.until, now_ + pledge * 4 / 5);
  members_[a].fence(now_, 2);
  members_[a].flush(now_);
  EXPECT_FALSE(members_[a].next_effect()) << "nobody is asked";
  EXPECT_TRUE(members_[a].next_answer());
}

TEST_F(FenceLease, WhoHasPledgedElectsNobodyElseMeanwhile) {
  take_lease();
  lose_leader(b);
  EXPECT_FALSE(gets_vote(c, b));
  now_ += 1ms;  // the pledge counts from the first reading of the clock after the beat
  members_[b].handle_time(now_);
  now_ += pledge - 1ms;
  members_[b].handle_time(now_);
  EXPECT_FALSE(has_voted(b)) << "the leader may still answer";
  EXPECT_LE(members_[b].next_deadline(), now_ + 1ms);
  now_ += 1ms;
  members_[b].handle_time(now_);
  EXPECT_TRUE(has_voted(b)) << "who asked meanwhile need not ask again";
}

TEST_F(FenceLease, WithoutALeaseTheyElectAtOnce) {
  lose_leader(b);
  EXPECT_TRUE(gets_vote(c, b));
}

TEST_F(FenceLease, ALeaderThatOffersItsPlaceHasNone) {
  take_lease();
  members_[a].leave_group(now_);
  for (int i = 0; i < 20 && members_[a].current().as == role::leader; ++i) {
    members_[a].fence(now_, 10 + static_cast<std::uint64_t>(i));
    members_[a].flush(now_);
    bool is_offered = false;
    std::vector<effect> said;
    while (auto one = members_[a].next_effect()) {
      keep(members_[a], now_, *one);
      const auto* out = std::get_if<send>(&*one);
      is_offered = is_offered || (out != nullptr && std::holds_alternative<handover>(out->message->what));
      said.push_back(*one);
    }
    if (is_offered) {
      EXPECT_EQ(members_[a].lease_on_fences().until, base::time_point{});
      EXPECT_TRUE(gets_vote(c, b, true)) << "by its leave";
      return;
    }
    for (const effect& one : said)
      if (const auto* out = std::get_if<send>(&one))
        for (const uuid& to : out->to) members_[index(to)].handle_message(now_, ids_[a], *out->message);
    now_ += 10ms;
    settle({b, c});
  }
  FAIL() << "it never offered its place";
}

class LostOffer : public circle {
 protected:
  LostOffer() : circle(3, 3, {}) {}

  void SetUp() override {
    is_lost_ = [this](std::size_t, const envelope& what) {
      const auto* one = std::get_if<handover>(&what.what);
      if (one != nullptr) offer_ = *one;
      return one != nullptr;
    };
    members_[a].ask(now_, 1, lead_change{members_[b].current().self});
    run(10s);
    ASSERT_NE(offer_.log_end, 0U);
    ASSERT_EQ(members_[a].current().as, role::leader);
  }
  void commit_more() {
    ASSERT_TRUE(members_[a].broadcast(now_, {base::buffer::copy("x")}));
    run(20ms);
  }

  handover offer_;
};

TEST_F(LostOffer, CostsTheLeaseUntilMoreIsCommitted) {
  members_[a].fence(now_, 1);
  settle();
  EXPECT_EQ(members_[a].lease_on_fences().until, base::time_point{});
  commit_more();
  members_[a].fence(now_, 2);
  settle();
  EXPECT_GT(members_[a].lease_on_fences().until, now_);
}

TEST_F(LostOffer, IsVoidWhenItComesAfterThat) {
  commit_more();
  (void)effects_of(b, a, offer_, {});
  EXPECT_EQ(members_[b].current().as, role::follower);
  offer_.log_end = members_[b].current().log_end;
  (void)effects_of(b, a, offer_, {});
  EXPECT_EQ(members_[b].current().as, role::candidate);
}

TEST_F(LostOffer, ASuccessorAsksAgainOverALinkThatWasReplaced) {
  is_lost_ = [](std::size_t, const envelope& what) {
    return std::holds_alternative<vote_request>(what.what);
  };
  members_[b].handle_message(now_, ids_[a], envelope{1, offer_});
  settle();
  ASSERT_EQ(members_[b].current().as, role::candidate);
  is_lost_ = [](std::size_t, const envelope&) { return false; };
  members_[b].handle_link_up(now_, ids_[c], "c");
  members_[c].handle_link_up(now_, ids_[b], "b");
  settle();
  EXPECT_EQ(members_[b].current().as, role::leader);
}

}  // namespace
}  // namespace hauberk::replica
