#include "wsrep/core/server_life.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <vector>

#include "wsrep/core/common.hpp"

namespace hauberk::wsrep {
namespace {

server_life synced_server() {
  server_life made;
  made.gain_quorum();
  made.show_view(true);
  made.sync();
  return made;
}

/// A state, with the copies that it gives.
using reached_life = std::pair<server_life, unsigned>;

/// What each input that may come now makes of it.
std::vector<reached_life> successors_of(const server_life& from, unsigned givers) {
  std::vector<reached_life> all;
  const auto add = [&](auto input, auto... arguments) {
    all.emplace_back(from, givers);
    std::invoke(input, all.back().first, arguments...);
  };
  for (const auto input : {&server_life::connect, &server_life::leave, &server_life::catch_up,
                           &server_life::fall_behind, &server_life::end_stay, &server_life::show_last_view,
                           &server_life::end_taking, &server_life::need_restart})
    add(input);
  add(&server_life::gain_quorum);
  if (from.may_sync()) add(&server_life::sync);
  if (from.is(quorum::held)) add(&server_life::part);
  for (const bool flag : {false, true}) {
    add(&server_life::resync, flag);
    add(&server_life::lose_quorum, flag);
    add(&server_life::show_view, flag);
    add(&server_life::fail, flag);
  }
  if (from.is(quorum::held)) add(&server_life::begin_hiccup);
  if (!from.is_primary()) add(&server_life::begin_taking);
  if (from.holders() - givers < 2) add(&server_life::desync);
  if (givers < 2) {
    add(&server_life::begin_giving);
    ++all.back().second;
  }
  if (givers > 0) {
    add(&server_life::end_giving);
    --all.back().second;
  }
  return all;
}

// Threads give their inputs in any order, and a broken assertion would end a server.
TEST(ServerLife, NoOrderOfInputsBreaksARule) {
  std::vector<reached_life> all(1);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto [from, givers] = all[i];
    for (const reached_life& next : successors_of(from, givers)) {
      const server_life& to = next.first;
      to.check();
      if (to.state() == local_state::synced && from.state() != local_state::synced && from.holders() == 0) {
        ASSERT_TRUE(to.is(quorum::held) && to.is_primary() && !to.has_failed());
      }
      if (std::ranges::find(all, next) == all.end()) all.push_back(next);
    }
  }
  for (const auto state : {local_state::joiner, local_state::donor, local_state::joined, local_state::synced})
    EXPECT_TRUE(std::ranges::any_of(all, [&](const auto& one) { return one.first.state() == state; }));
}

TEST(ServerLife, AChangeThatIsNotInTheTableEndsTheProcess) {
  server_life one = synced_server();
  EXPECT_DEATH(one.begin_taking(), "state cannot change so");
}

TEST(ServerLife, StaysSyncedInAHiccupUntilItHasMissedSomething) {
  server_life one = synced_server();
  one.begin_hiccup();
  EXPECT_EQ(one.state(), local_state::synced);
  EXPECT_TRUE(one.counts_on_quorum());
  one.fall_behind();
  EXPECT_FALSE(one.may_sync());
  EXPECT_FALSE(one.gain_quorum()) << "the server was not told";
  EXPECT_EQ(one.state(), local_state::joined);
  EXPECT_TRUE(one.may_sync());
}

TEST(ServerLife, IsNotSyncedByAViewThatTheReaderKnowsToBeOver) {
  server_life one = synced_server();
  one.lose_quorum(true);
  one.catch_up();
  ASSERT_TRUE(one.is_primary());
  EXPECT_FALSE(one.may_sync());
}

TEST(ServerLife, ALostQuorumEndsADesyncAndNotACopy) {
  server_life one = synced_server();
  one.desync();
  one.begin_giving();
  one.lose_quorum(true);
  EXPECT_EQ(one.holders(), 1U);
  EXPECT_FALSE(one.resync(false));
  EXPECT_TRUE(one.gain_quorum());
  EXPECT_EQ(one.state(), local_state::donor);
  one.end_giving();
  EXPECT_EQ(one.state(), local_state::joined);
}

TEST(ServerLife, OnlyTheFirstFailureIsNewsAndInconsistencyLasts) {
  server_life one;
  EXPECT_TRUE(one.fail(false));
  EXPECT_FALSE(one.fail(true));
  EXPECT_FALSE(one.fail(false));
  EXPECT_TRUE(one.is_inconsistent());
  one.connect();
  EXPECT_FALSE(one.has_failed());
}

TEST(ServerLife, AServerThatIsStoppedDoesNotEndForARestart) {
  server_life one;
  one.need_restart();
  EXPECT_TRUE(one.must_restart());
  one.leave();
  one.need_restart();
  EXPECT_FALSE(one.must_restart());
}

TEST(ServerLife, EachShiftIsAnEffect) {
  common one;
  EXPECT_TRUE(one.change(&server_life::gain_quorum));
  one.change(&server_life::desync);
  one.change(&server_life::desync);
  one.change(&server_life::leave);
  std::vector<local_state> told;
  for (const effect::any& each : one.take_effects())
    if (const auto* shift = std::get_if<effect::shift>(&each)) told.push_back(shift->to);
  EXPECT_EQ(told, (std::vector{local_state::joined, local_state::donor, local_state::undefined}));
}

}  // namespace
}  // namespace hauberk::wsrep
