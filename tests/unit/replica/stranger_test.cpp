// A process that has a link with members, as one that may join has, and is none itself: what it says of the
// group is not believed.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class stranger : public trio {
 protected:
  stranger() {
    who_.bytes.fill(9);
    for (const std::size_t i : {a, b, c}) members_[i].handle_link_up(now_, who_, "x");
    settle();
    history_ = members_[a].current().history;
  }
  /// As one of this history, or nobody would listen.
  void say(std::size_t to, body what) {
    members_[to].handle_message(now_, who_, envelope{1, beat{++beats_, 0, 1, history_, 2, {}, 0, 0, false}});
    members_[to].handle_message(now_, who_, envelope{1, std::move(what)});
    members_[to].flush(now_);
  }

  uuid who_, history_;
  std::uint64_t beats_ = 0;
};

TEST_F(stranger, does_not_say_what_is_committed) {
  const position_t before = members_[a].current().committed;
  ASSERT_TRUE(members_[a].broadcast(now_, {base::buffer::copy("alone")}));
  members_[a].flush(now_);  // nobody else has heard of it
  ASSERT_GT(members_[a].current().held, before);
  say(a, held{1, 1, 1U << 30U, 1U << 30U});
  say(a, held{0, 1U << 30U, 1U << 30U, 1U << 30U});
  EXPECT_EQ(members_[a].current().committed, before);
}

TEST_F(stranger, ends_no_epoch) {
  const epoch_t before = members_[b].current().epoch;
  const auto end = now_ + 3s;
  for (; now_ < end; now_ += 10ms) {  // the leader is not heard any more, and the others find another
    for (const std::size_t i : {b, c}) {
      members_[i].handle_time(now_);
      say(i, vote{~epoch_t{0} - 1, false, false});
      say(i, vote{before + 1, true, true});
      say(i, vote{before + 1, false, true});
    }
    settle({b, c});
  }
  EXPECT_LT(members_[b].current().epoch, before + 10);
  EXPECT_EQ(members_[b].current().leader, members_[c].current().leader);
  EXPECT_NE(members_[b].current().leader, ids_[a]);
  EXPECT_TRUE(members_[b].current().primary);
  EXPECT_TRUE(members_[c].current().primary);
}

// It may become a member, so what it brings is kept, but it cannot fill this one's memory.
TEST_F(stranger, brings_only_so_much) {
  const auto part = base::buffer::copy(std::string(1U << 20U, 'x'));
  for (const std::size_t to : {a, b}) {
    for (sequence_t i = 1; i <= 64; ++i) say(to, data{i, 0, 0, {part}});
    for (std::uint32_t seat = 2; seat <= 64; ++seat)  // or as somebody new each time
      members_[to].handle_message(now_, who_, envelope{seat, data{1, 0, 0, {part}}});
    EXPECT_GT(members_[to].current().pool_bytes, 0U);
    EXPECT_LE(members_[to].current().pool_bytes, settings().window_bytes / 8);
    members_[to].handle_link_down(now_, who_);
    EXPECT_EQ(members_[to].current().pool_bytes, 0U);
    EXPECT_EQ(members_[to].current().senders, 3U);
  }
}

class liar : public trio {};

TEST_F(liar, cannot_use_up_the_epochs) {
  const status before = members_[b].current();
  const epoch_t last = ~epoch_t{0};
  const uuid history = before.history;
  EXPECT_TRUE(is_drop(effects_of(b, c, beat{1U << 30U, 0, last, history, 2, {}, 0, 0, false}, {})));
  EXPECT_TRUE(is_drop(effects_of(b, c, vote_request{last, false, true, last, last}, {})));
  EXPECT_TRUE(is_drop(effects_of(b, c, resume{history, last, {}, 0, 0, 0, false}, {})));
  claim big;
  big.epoch_max = last;
  EXPECT_TRUE(is_drop(effects_of(b, c, big, {})));
  EXPECT_EQ(members_[b].current().epoch, before.epoch);
}

// Who comes and goes leaves nothing behind: work does not grow with the group's past.
TEST_F(trio, forgets_those_who_are_gone) {
  base::random chance(7);
  for (int i = 0; i < 20; ++i) {
    members_[c].leave_group(now_);
    run(500ms);
    for (const std::size_t other : {a, b}) members_[other].handle_link_down(now_, ids_[c]);
    identity who;
    who.process = ids_[c] = chance.id();
    who.name = "c";
    who.address = "c:4567";
    members_.pop_back();
    members_.emplace_back(settings(), who, chance.next(), base::logger());
    members_[c].join_group(now_, from_);
    for (const std::size_t other : {a, b}) {
      members_[other].handle_link_up(now_, ids_[c], "c");
      members_[c].handle_link_up(now_, ids_[other], other == a ? "a" : "b");
    }
    run(1s);
    ASSERT_EQ(members_[a].current_view()->members.size(), 3U) << i;
  }
  for (const std::size_t i : {a, b}) {
    EXPECT_LE(members_[i].current().senders, 4U);
    EXPECT_LE(members_[i].current().holdings, 4U);
  }
}

/// A process with a link to the stranger alone.
replica newcomer(time_point now, const uuid& stranger) {
  identity who;
  who.process.bytes.fill(7);
  who.name = "new";
  replica made(settings{}, who, 1, base::logger());
  made.handle_link_up(now, stranger, "x");
  return made;
}

TEST_F(stranger, gives_a_joiner_no_epoch_or_position_that_could_wrap_around) {
  replica joiner = newcomer(now_, who_);
  joiner.join_group(now_, {});
  epoch_start start;
  start.history = history_;
  start.epoch = ~epoch_t{0};
  start.seat_number = 1;
  start.window_start = 1;
  joiner.handle_message(now_, who_, envelope{1, start});
  start.epoch = 1;
  start.window_start = start.log_end = ~position_t{0};
  joiner.handle_message(now_, who_, envelope{1, start});
  EXPECT_EQ(joiner.current().as, role::joiner);
  EXPECT_EQ(joiner.current().refused_messages, 2U);
}

TEST_F(stranger, starts_no_process_that_has_yet_to_decide_how) {
  replica idle = newcomer(now_, who_);
  epoch_start start;
  start.epoch = start.seat_number = 1;
  start.window_start = 1;
  idle.handle_message(now_, who_, envelope{1, start});
  idle.handle_message(now_, who_, envelope{1, removed{history_, {idle.current().self, 0, 5}, true, 9}});
  EXPECT_EQ(idle.current().as, role::idle);
}

}  // namespace
}  // namespace hauberk::replica
