// Read leases: what the leader grants, what a holder relies on, and who waits for whom.
#include "replica/leadership/grants.hpp"
#include "replica/leadership/read_lease.hpp"
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class leases : public one_member {
 protected:
  static constexpr std::uint32_t pledge_us = 150'000;

  void begin_with_leases(char leader) {
    begin("abc", leader);
    view next = view_of("abc", 2);
    commit(std::move(next));
  }
  void say_held(char name, position_t upto) {
    ASSERT_TRUE(commits_.handle(peer_of(name), held{my_.epoch(), upto, 0, 0}));
  }
  void pledge(char name) {
    beat echo;
    echo.epoch = my_.epoch();
    echo.pledged = pledges_.to_ask_for();
    (void)pledges_.handle(peer_of(name), echo);
  }
  /// As leader: b asks, and c pledges.
  std::vector<lease_grant> grant(bool is_recalling = false) {
    grants_.handle(peer_of('b'), lease_request{my_.epoch(), ++stamp_, pledge_us});
    pledge('c');
    grants_.consider(is_recalling);
    return sent<lease_grant>();
  }
  /// As follower of b.
  std::vector<lease_request> ask() {
    read_lease_.consider();
    return sent<lease_request>();
  }

  grants grants_{my_, out_, my_.holders, heartbeats_, pledges_};
  read_lease read_lease_{my_, out_, flow_, lag_};
  std::uint64_t stamp_ = 0;
};

TEST_F(leases, end_with_the_pledges_and_hold_back_the_commits_until_then) {
  begin_with_leases('a');
  say_held('b', 2);
  const std::vector<lease_grant> given = grant();
  ASSERT_EQ(given.size(), 1U);
  EXPECT_EQ(given[0].floor, 2U);
  EXPECT_EQ(given[0].span_us, pledge_us * 4 / 5);
  log_.append_noop(my_.epoch(), {});
  log_.hold_all();
  say_held('c', 3);
  commits_.count();
  EXPECT_EQ(my_.committed(), 2U);
  EXPECT_TRUE(pledges_.is_given_to_another(my_.self.process)) << "it would not stand again";
  my_.now += 120ms;
  grants_.expire();
  commits_.count();
  EXPECT_EQ(my_.committed(), 3U);
  EXPECT_FALSE(pledges_.is_given_to_another(my_.self.process));
}

TEST_F(leases, are_asked_back_and_end_by_the_word_of_the_holder) {
  begin_with_leases('a');
  say_held('b', 2);
  ASSERT_EQ(grant().size(), 1U);
  const std::vector<lease_grant> recalls = grant(true);
  ASSERT_EQ(recalls.size(), 1U);
  EXPECT_EQ(recalls[0].span_us, 0U);
  grants_.handle(peer_of('b'), lease_request{my_.epoch(), stamp_ - 1, 0});
  EXPECT_FALSE(my_.holders.seats.empty()) << "that word is older than its last request";
  grants_.handle(peer_of('b'), lease_request{my_.epoch(), stamp_ + 1, 0});
  EXPECT_TRUE(my_.holders.seats.empty());
}

TEST_F(leases, are_kept_from_a_holder_that_has_stalled_the_commits) {
  begin_with_leases('a');
  say_held('b', 2);
  log_.append_noop(my_.epoch(), {});
  log_.hold_all();
  ASSERT_EQ(grant().size(), 1U);
  pass(80ms);
  EXPECT_TRUE(grant().empty());
  say_held('b', 3);
  pass(500ms);
  EXPECT_TRUE(grant().empty());
  pass(1600ms);
  EXPECT_EQ(grant().size(), 1U);
}

TEST_F(leases, are_not_forgotten_for_an_order_that_comes_late) {
  begin_with_leases('b');
  order naming;
  naming.holders = {seat_of('c')};
  log_.append_noop(my_.epoch(), {});
  grants_.handle(naming, my_.log.end() - 1);
  grants_.handle(order{}, my_.log.end());
  EXPECT_THAT(my_.holders.seats, ElementsAre(seat_of('c')));
}

TEST_F(leases, rest_on_pledges_of_the_length_that_was_asked_for) {
  begin_with_leases('b');
  beat asking;
  asking.epoch = my_.epoch();
  asking.asks_pledge = 1;
  asking.pledge_us = pledge_us;
  ASSERT_TRUE(pledges_.handle(peer_of('b'), asking));
  pledges_.date();
  EXPECT_EQ(pledges_.until(), my_.now + 150ms);
  const time_point first_end = pledges_.until();
  my_.now += 10ms;
  ++asking.asks_pledge;
  asking.pledge_us = 0;
  ASSERT_TRUE(pledges_.handle(peer_of('b'), asking));
  EXPECT_EQ(pledges_.until(), first_end) << "a shorter one does not end it";
}

TEST_F(leases, count_from_the_request_and_cover_the_floor) {
  my_.settings.read_lease = lease_policy::on;
  begin_with_leases('b');
  const time_point asked_at = my_.now;
  const std::vector<lease_request> asked = ask();
  ASSERT_EQ(asked.size(), 1U);
  my_.now += 10ms;
  read_lease_.handle(peer_of('b'), lease_grant{1, asked[0].stamp, 7, 100'000, 0});
  EXPECT_EQ(read_lease_.until(), asked_at + 80ms);
  EXPECT_EQ(read_lease_.position(), 7U);
}

TEST_F(leases, are_not_revived_by_a_late_grant) {
  my_.settings.read_lease = lease_policy::on;
  begin_with_leases('b');
  const lease_grant late{1, ask().at(0).stamp, 2, 100'000, 0};
  read_lease_.handle(peer_of('b'), lease_grant{.epoch = 1, .stamp = late.stamp});
  my_.now += 40ms;
  ASSERT_EQ(ask().size(), 2U) << "it gives the lease back, and asks anew";
  read_lease_.handle(peer_of('b'), late);
  EXPECT_EQ(read_lease_.until(), time_point{});
}

class automatic_leases : public leases {
 protected:
  automatic_leases() {
    my_.settings.read_lease = lease_policy::automatic;
    begin_with_leases('b');
  }
  /// The leader answers each word after `round_trip`, and grants nothing.
  bool asks_after(int seconds, std::uint64_t fences_each, int commits_each = 0, duration round_trip = 200us) {
    std::vector<lease_request> asked;
    for (int i = 0; i < seconds; ++i) {
      read_lease_.note_fences(fences_each);
      for (int k = 0; k < commits_each; ++k) {
        log_.append_noop(my_.epoch(), {});
        log_.apply_past();
      }
      pass(1s);
      asked = ask();
      my_.now += round_trip;
      for (const lease_request& one : asked)
        if (one.pledge_us == 0) read_lease_.handle(peer_of('b'), lease_grant{.epoch = 1, .stamp = one.stamp});
    }
    return !asked.empty() && asked.back().pledge_us != 0;
  }
};

TEST_F(automatic_leases, are_taken_by_a_reader_and_not_for_a_health_check) {
  EXPECT_FALSE(asks_after(1, 0));
  EXPECT_FALSE(asks_after(30, 2));
  EXPECT_TRUE(asks_after(2, 10));
  EXPECT_FALSE(asks_after(8, 1));
}

TEST_F(automatic_leases, are_not_tried_over_a_long_line_and_not_lost_to_a_slow_moment) {
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(asks_after(1, 50, 100, 80ms));
  EXPECT_TRUE(asks_after(2, 50, 100));
}

TEST(Leases, PayNearTheLeaderSoonerThanFarFromIt) {
  EXPECT_TRUE(is_lease_worth({300, 1000}, 200us, 150us));
  EXPECT_FALSE(is_lease_worth({100, 1000}, 200us, 150us));
  EXPECT_FALSE(is_lease_worth({300, 1000}, 80ms, 200us));
  EXPECT_TRUE(is_lease_worth({10, 0}, 80ms, 200us));
}

TEST(Leases, PayLessWhileEntriesAreAlwaysOnTheirWay) {
  EXPECT_TRUE(is_lease_worth({50, 30, 0.1}, 60ms, 30ms));
  EXPECT_FALSE(is_lease_worth({50, 30, 0.8}, 60ms, 30ms));
  EXPECT_TRUE(is_lease_worth({5000, 1000, 1}, 200us, 150us));
}

}  // namespace
}  // namespace hauberk::replica::parts
