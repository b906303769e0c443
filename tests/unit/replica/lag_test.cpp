// Applications that are behind in time, and members with a limit for payloads.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class Lag : public trio {
 protected:
  explicit Lag(const settings& how = {}) : trio(3, how) {}

  /// `a` writes every 100 ms. The applications of `stuck` apply nothing meanwhile.
  void write_for(base::duration span, const std::vector<std::size_t>& stuck) {
    for (const auto end = now_ + span; now_ < end;) {
      for (std::size_t i = 0; i < members_.size(); ++i) {
        if (std::ranges::count(stuck, i) == 0 || applications_[i].applied == 0)
          applications_[i].applied = members_[i].current().delivered;
        members_[i].handle_progress(applications_[i]);
      }
      ASSERT_TRUE(members_[a].current().is_throttled ||
                  members_[a].broadcast(now_, {base::buffer::copy("x")}));
      run(100ms);
    }
  }
  [[nodiscard]] member_delays seen_by_a(std::size_t of) const {
    const std::vector<member_status> all = members_[a].member_statuses();
    return std::ranges::find(all, members_[of].current().self, &member_status::seat)->delays;
  }
  [[nodiscard]] bool steps_back(std::size_t who) const { return members_[who].current().steps_back; }

  std::array<application_progress, 3> applications_{};
};

TEST_F(Lag, IsTheAgeOfTheOldestCommitThatIsNotApplied) {
  write_for(2s, {c});
  EXPECT_NEAR(members_[c].current().delays.lag_ms, 2000, 100);
  EXPECT_FALSE(steps_back(c));
  write_for(2s, {c});
  EXPECT_TRUE(steps_back(c));
  EXPECT_TRUE(seen_by_a(c).is_lagging);
  EXPECT_NEAR(seen_by_a(c).lag_ms, 4000, 200);
  EXPECT_FALSE(seen_by_a(b).is_lagging);
}

TEST_F(Lag, EndsOnlyWhenTheApplicationHasKeptUpForAWhile) {
  write_for(4s, {c});
  for (int i = 0; i < 5; ++i) {
    write_for(2s, {});
    EXPECT_TRUE(steps_back(c));
    write_for(1s, {c});
  }
  write_for(3200ms, {});
  EXPECT_FALSE(steps_back(c));
  EXPECT_FALSE(seen_by_a(c).is_lagging);
}

TEST_F(Lag, NobodyStepsBackWhenAllFallBehindTogether) {
  for (int i = 0; i < 60; ++i) {
    write_for(100ms, {a, b, c});
    EXPECT_FALSE(steps_back(a) || steps_back(b) || steps_back(c));
  }
  EXPECT_TRUE(seen_by_a(b).is_lagging);
  write_for(500ms, {b, c});
  for (int i = 0; i < 50; ++i) {
    write_for(100ms, {});
    EXPECT_FALSE(steps_back(a) || steps_back(b) || steps_back(c))
        << "nor when one has caught up a little earlier";
  }
}

TEST_F(Lag, NobodyStepsBackForAMemberThatTakesNoClients) {
  applications_[a].takes_clients = false;
  write_for(5s, {b, c});
  EXPECT_FALSE(steps_back(b) || steps_back(c));
  applications_[a].takes_clients = true;
  write_for(300ms, {b, c});
  EXPECT_TRUE(steps_back(b) && steps_back(c));
}

class Failover : public Lag {
 protected:
  /// `a` writes ten messages a second, of which the applications of `slow` apply two.
  void overload_for(base::duration span, const std::vector<std::size_t>& slow) {
    for (const auto end = now_ + span; now_ < end;) {
      write_for(500ms, slow);
      for (const std::size_t one : slow) ++applications_[one].applied;
    }
  }
  [[nodiscard]] bool is_slow() const { return members_[a].current().is_failover_slow; }
};

TEST_F(Failover, IsSlowWhileAllOthersNeedLongForTheirBacklog) {
  overload_for(1s, {b, c});
  EXPECT_FALSE(is_slow());
  overload_for(2s, {b, c});
  EXPECT_TRUE(is_slow());
  EXPECT_LE(seen_by_a(b).catch_up_ms, 12'000U) << "24 messages, at two a second";
  overload_for(10s, {b, c});
  EXPECT_NEAR(seen_by_a(b).catch_up_ms, 52'000, 5000) << "104 of them";
  EXPECT_FALSE(members_[b].current().is_failover_slow) << "a could take over from it";
  overload_for(500ms, {b});
  EXPECT_FALSE(is_slow());
}

TEST_F(Failover, OneSlowMemberIsNotEnoughAlsoIfTheOtherTakesNoClients) {
  applications_[c].takes_clients = false;
  overload_for(5s, {b, c});
  EXPECT_GT(seen_by_a(b).catch_up_ms, 5000U);
  EXPECT_FALSE(is_slow());
}

TEST_F(Failover, OneLongStepDoesNotCountWhileItRunsOrAfterwards) {
  for (int second = 0; second < 20; ++second) {
    write_for(1s, {b, c});
    EXPECT_FALSE(is_slow());
  }
  for (int step = 0; step < 5; ++step) {
    for (const std::size_t one : {b, c}) applications_[one].applied += step == 0 ? 1 : 30;
    write_for(100ms, {b, c});
    EXPECT_FALSE(is_slow());
  }
}

TEST_F(Failover, EndsDuringAStepThatIsFarLongerThanTheOthers) {
  overload_for(3s, {b, c});
  ASSERT_TRUE(is_slow());
  write_for(3s, {b, c});
  EXPECT_FALSE(is_slow());
}

TEST_F(Lag, BroadcastsThatAreNotCommittedAreAStall) {
  write_for(3s, {});
  EXPECT_EQ(seen_by_a(a).stall_ms, 0U);
  is_lost_ = [this](std::size_t /*to*/, const envelope& one) {
    return speaker_ == b && !std::holds_alternative<beat>(one.what);
  };
  ASSERT_TRUE(members_[b].broadcast(now_, {base::buffer::copy("x")}));
  run(3s);
  EXPECT_EQ(members_[b].current().in_flight, 1U);
  EXPECT_NEAR(seen_by_a(b).stall_ms, 3000, 200);
}

class LagWithLimit : public Lag {
 protected:
  LagWithLimit() : Lag({.backlog_entries_max = 16}) {}
};

TEST_F(LagWithLimit, SendersWaitForWhatIsAppliedOnlyIfTheApplicationSaysSo) {
  write_for(3s, {c});
  EXPECT_FALSE(members_[a].current().is_throttled);
  write_for(200ms, {});
  applications_[c].paces_senders = true;
  write_for(5s, {c});
  EXPECT_EQ(members_[a].current().waits_for, ids_[c]);
  EXPECT_LE(members_[a].current().committed, applications_[c].applied + 18);
  EXPECT_NE(seen_by_a(a).stall_ms, 0U);
  write_for(200ms, {});
  EXPECT_FALSE(members_[a].current().is_throttled);
}

class SmallPayloads : public trio {
 protected:
  SmallPayloads() : trio(3, {.payload_bytes_max = 1000}) {}
};

TEST_F(SmallPayloads, EachMemberKnowsTheLimitOfTheOthers) {
  const std::optional<payload_limit> limit = members_[a].tightest_limit();
  EXPECT_EQ(limit.value_or(payload_limit()).bytes, 1000U);
  EXPECT_NE(limit.value_or(payload_limit{0, "a"}).member, "a");
}

}  // namespace
}  // namespace hauberk::replica
