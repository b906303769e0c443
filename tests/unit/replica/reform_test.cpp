// A group that died goes on upon what its processes say of themselves, in whatever order that comes.
#include <optional>

#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class Reform : public trio {
 protected:
  using trio::trio;

  /// `those` die, and come back as new processes with what their files and applications kept: all but the
  /// last `lost` positions, or everything. `last` is the view on file, where that is not the one they are in.
  void restart(const std::vector<std::size_t>& those, position_t lost = 0, view_ptr last = nullptr,
               bool is_all_lost = false) {
    const status is = members_[those[0]].current();
    const recovered_position kept =
        is_all_lost ? recovered_position{} : recovered_position{is.history, is.delivered - lost};
    if (!last) last = outline_of(*members_[those[0]].current_view());
    for (const std::size_t i : those) {
      for (const std::size_t other : {a, b, c}) members_[other].handle_link_down(now_, ids_[i]);
      identity who;
      who.process = chance_.id();
      who.name = std::string(1, static_cast<char>('a' + i));
      who.address = who.name + ":4567";
      who.arbitrator = i == arbitrator_;
      if (i != bereft_) {
        who.past.seats = {members_[i].current().self};
        who.past.decided = last;
      }
      ids_[i] = who.process;
      members_[i] = replica(settings(), who, chance_.next(), base::logger());
      members_[i].join_group(now_, i == bereft_ ? recovered_position{} : kept);
    }
    for (const auto& [i, j] : {std::pair(a, b), std::pair(a, c), std::pair(b, c)}) {
      members_[i].handle_link_up(now_, ids_[j], std::string(1, static_cast<char>('a' + j)));
      members_[j].handle_link_up(now_, ids_[i], std::string(1, static_cast<char>('a' + i)));
    }
  }
  base::random chance_{2};
  std::optional<std::size_t> bereft_;  ///< comes back without its file and its application's state

  /// Newer than all that this group knows, and of another one that has a member called c, too.
  [[nodiscard]] view_ptr foreign_view() const {
    base::random chance(3);
    view made = *outline_of(*members_[c].current_view());
    made.history = made.root = chance.id();
    made.forks.clear();
    made.number += 1000;
    for (member& m : made.members)
      if (m.name != "c") m.seat.process = chance.id();
    return std::make_shared<const view>(std::move(made));
  }
  void expect_whole() {
    for (const auto& each : members_) {
      ASSERT_TRUE(each.current().primary);
      EXPECT_EQ(each.current_view()->total_weight(), 3U);
    }
  }
};

TEST_F(Reform, what_was_claimed_before_may_come_after) {
  restart({b, c});
  std::optional<claim> said;  // by `a`, who is to found, to `b`
  is_lost_ = [&](std::size_t to, const envelope& what) {
    const auto* m = std::get_if<claim>(&what.what);
    const bool is_it = to == b && m != nullptr && m->is_alive;
    if (is_it) said = *m;
    return is_it;
  };
  run(3s);
  ASSERT_TRUE(said);
  ASSERT_FALSE(members_[a].current().primary) << "without the promise of all";
  is_lost_ = nullptr;
  claim older = *said;
  --older.version;
  members_[b].handle_message(now_, ids_[a], envelope{1, *said});
  members_[b].handle_message(now_, ids_[a], envelope{1, older});
  run(5s);
  expect_whole();
}

// As by a founder that still followed another node when it came.
TEST_F(Reform, a_promise_that_was_forgotten_is_repeated) {
  restart({b, c});
  is_lost_ = [](std::size_t /*to*/, const envelope& what) {
    return std::holds_alternative<promise>(what.what);
  };
  run(3s);
  ASSERT_FALSE(members_[a].current().primary);
  is_lost_ = nullptr;
  run(5s);
  expect_whole();
}

// Its folder was mixed up. By what its application has it is of this group all the same.
TEST_F(Reform, a_view_of_another_group_keeps_nobody_waiting) {
  restart({c}, 0, foreign_view());
  restart({a, b});
  run(10s);
  expect_whole();
}

TEST_F(Reform, who_has_nothing_but_a_view_of_another_group_keeps_nobody_waiting) {
  restart({c}, 0, foreign_view(), true);
  restart({a, b});
  run(10s);
  for (const std::size_t i : {a, b}) {
    ASSERT_TRUE(members_[i].current().primary);
    EXPECT_EQ(members_[i].current_view()->total_weight(), 2U);
  }
}

class ReformAroundArbitrator : public Reform {
 protected:
  ReformAroundArbitrator() : Reform(c) {}
};

// It had ordered more than the others kept, and nothing of that is left: nobody could follow it from there.
TEST_F(ReformAroundArbitrator, what_it_had_ordered_in_an_earlier_seat_is_no_state) {
  for (int i = 0; i < 5; ++i) ASSERT_TRUE(members_[a].broadcast(now_, {base::buffer::copy("x")}));
  run(200ms);
  const status is = members_[c].current();
  ASSERT_GT(is.log_start, is.log_end - 3) << "an arbitrator keeps nothing";
  members_[c].handle_message(
      now_, ids_[a], envelope{1, removed{is.history, {is.self, 0, is.view_number + 1}, true, is.committed}});
  ASSERT_EQ(members_[c].current().as, role::joiner);
  restart({a, b}, 3);
  run(10s);
  expect_whole();
}

// Only the arbitrator counted when both died: it has nothing to found the group upon.
TEST_F(ReformAroundArbitrator, who_has_the_data_founds_though_it_was_still_to_get_its_weight) {
  view last = *outline_of(*members_[a].current_view());
  std::erase_if(last.members, [&](const member& m) { return m.seat == members_[a].current().self; });
  for (member& m : last.members) {
    m.catching_up = !m.arbitrator;
    m.weight = m.arbitrator ? 1 : 0;
  }
  is_lost_ = [this](std::size_t to, const envelope&) { return to == a || speaker_ == a; };
  restart({b, c}, 0, std::make_shared<const view>(last));
  run(10s);
  for (const std::size_t i : {b, c}) {
    ASSERT_TRUE(members_[i].current().primary);
    EXPECT_EQ(members_[i].current_view()->total_weight(), 2U);
  }
}

TEST_F(ReformAroundArbitrator, does_not_go_on_from_nothing_where_the_only_one_with_data_has_lost_it) {
  view last = *outline_of(*members_[a].current_view());
  std::erase_if(last.members, [&](const member& m) { return m.seat == members_[a].current().self; });
  for (member& m : last.members) m.weight = m.weight_wanted = m.arbitrator ? 3 : 1;
  is_lost_ = [this](std::size_t to, const envelope&) { return to == a || speaker_ == a; };
  bereft_ = b;
  restart({b, c}, 0, std::make_shared<const view>(last));
  run(20s);
  for (const std::size_t i : {b, c}) EXPECT_FALSE(members_[i].current().primary);
  EXPECT_FALSE(members_[c].force(now_)) << "an arbitrator";
}

TEST_F(ReformAroundArbitrator, goes_on_where_another_one_has_the_data_and_its_file) {
  view last = *outline_of(*members_[a].current_view());
  for (member& m : last.members) {
    m.catching_up = m.seat == members_[a].current().self;
    m.weight = m.catching_up ? 0 : m.arbitrator ? 3 : 1;
  }
  bereft_ = b;
  restart({a, b, c}, 0, std::make_shared<const view>(last));
  run(20s);
  for (const std::size_t i : {a, c}) EXPECT_TRUE(members_[i].current().primary) << i;
  EXPECT_EQ(members_[b].current().as, role::gone) << "it needs a copy of the state first";
}

}  // namespace
}  // namespace hauberk::replica
