// Scenarios of catching up: what a joiner lacks comes from a donor's window, and either of them may die; who
// stays away for longer than the windows reach back is told what to do.
#include <gtest/gtest.h>

#include <algorithm>

#include "scenario/script.hpp"

namespace hauberk::scenario {
namespace {

/// `count` broadcasts of `size` bytes, one every 10 ms.
void load(script& s, machine_index from, const std::string& text, int count, std::size_t size = 20000) {
  for (int n = 1; n <= count; ++n) {
    EXPECT_TRUE(s.broadcast(from, text + " " + std::to_string(n) + " " + std::string(size, '.')));
    s.run(10ms);
  }
}

/// One broadcast, from which on pauses count.
void begin_to_count(script& s, machine_index from) {
  EXPECT_TRUE(s.broadcast(from, "now"));
  s.run(4ms);
  (void)s.longest_gap(from);
}

/// Runs until the joiner has asked for what it lacks.
bool asks(script& s, machine_index joiner) {
  return s.run_until([&] { return s.status(joiner).fetches > 0; });
}

/// The rule for donors: the first after the joiner in the order of processes, the leader last.
machine_index donor_of(script& s, machine_index joiner, std::vector<machine_index> followers) {
  const auto id = [&](machine_index which) { return s.status(which).self.process; };
  std::sort(followers.begin(), followers.end(), [&](auto a, auto b) { return id(a) < id(b); });
  const auto after = std::find_if(followers.begin(), followers.end(),
                                  [&](machine_index one) { return id(joiner) < id(one); });
  return after == followers.end() ? followers.front() : *after;
}

TEST(scenario, donor_dies) {
  script s("donor_dies", 4);
  s.found(3);
  load(s, 1, "old", 30);
  s.note("n4 joins with nothing and asks a donor, not the leader n1, for what it lacks");
  s.start({4});
  ASSERT_TRUE(asks(s, 4));
  const machine_index donor = donor_of(s, 4, {2, 3});
  const machine_index other = 5 - donor;
  begin_to_count(s, other);
  s.note("the donor crashes: another one goes on");
  s.crash(donor);
  s.broadcast_for(other, "meanwhile", 2s);
  EXPECT_EQ(s.texts(4).size(), 231U);
  EXPECT_EQ(s.texts(4), s.texts(1));
  EXPECT_LE(s.longest_gap(other), 30ms);
  EXPECT_TRUE(all_weigh(s, 1, 3));
  s.check();
}

TEST(scenario, donor_freezes) {
  script s("donor_freezes", 4);
  s.found(3);
  load(s, 1, "old", 30);
  s.start({4});
  ASSERT_TRUE(asks(s, 4));
  const machine_index donor = donor_of(s, 4, {2, 3});
  s.note("the donor freezes for half a second: the joiner does not wait for it");
  s.freeze(donor);
  s.broadcast_for(5 - donor, "meanwhile", 400ms);
  EXPECT_EQ(s.texts(4).size(), 70U);
  s.thaw(donor);
  s.run(500ms);
  EXPECT_EQ(s.texts(donor), s.texts(4));
  EXPECT_TRUE(all_weigh(s, 1, 4));
  s.check();
}

TEST(scenario, joiner_dies) {
  script s("joiner_dies", 4);
  s.found(3);
  load(s, 1, "old", 30);
  s.note("n4 joins with nothing, and crashes while it catches up");
  s.start({4});
  ASSERT_TRUE(asks(s, 4));
  s.crash(4);
  begin_to_count(s, 2);
  s.broadcast_for(2, "meanwhile", 100ms);
  EXPECT_LE(s.longest_gap(2), 30ms) << "it had no weight: nobody waits";
  s.note("n4 comes back; it had not held its view yet, so only silence tells that its old seat is dead");
  s.start({4}, true);
  s.run(2s);
  EXPECT_EQ(s.texts(4).size(), 41U);
  EXPECT_TRUE(all_weigh(s, 1, 4));
  s.check();
}

TEST(scenario, a_large_payload_comes_once) {
  script s("a_large_payload_comes_once", 3);
  s.found(3);
  s.note("n3 broadcasts more than its window keeps for others; n2 freezes in the middle of it");
  std::string large;
  large.resize(30000000, '.');
  ASSERT_TRUE(s.broadcast(3, large));
  s.run(3ms);
  s.freeze(2);
  ASSERT_TRUE(s.run_until([&] { return !s.texts(1).empty(); }));
  s.note("the others have committed it; n2 gets the rest of it from n3");
  s.thaw(2);
  s.run(200ms);
  EXPECT_TRUE(s.texts(2) == s.texts(1));
  EXPECT_EQ(s.status(2).fetches, 0U);
  s.check();
}

TEST(scenario, a_large_payload_comes_from_two) {
  script s("a_large_payload_comes_from_two", 3);
  s.found(3);
  s.note("n2 has no link with n3, which broadcasts something large: n2 fetches it from n1");
  s.cut({2}, {3});
  s.run(2s);
  std::string large;
  large.resize(33000000, '.');
  ASSERT_TRUE(s.broadcast(3, large));
  ASSERT_TRUE(s.run_until([&] { return !s.texts(1).empty(); }));
  ASSERT_TRUE(s.run_until([&] { return s.status(2).fetches != 0; }));
  s.run(15ms);
  s.note("n1 freezes in the middle of that; the link comes back, n3 begins to bring it too, and dies");
  s.freeze(1);
  s.heal();
  s.run(150ms);
  EXPECT_TRUE(s.texts(2).empty());
  s.crash(3);
  s.thaw(1);
  EXPECT_TRUE(s.run_until([&] { return !s.texts(2).empty(); }));
  EXPECT_TRUE(s.texts(2) == s.texts(1));
  s.check();
}

TEST(scenario, away_for_longer_than_the_window) {
  script s("away_for_longer_than_the_window", 3);
  s.keep_history();
  s.found(3);
  s.note("n3 is away while the group writes more than its window (1 MiB) holds");
  s.crash(3);
  load(s, 2, "load", 40, 100000);
  s.note("it comes back with what it had: the rest is in the others' files");
  s.restart({3});
  s.run(2s);
  EXPECT_TRUE(s.texts(3) == s.texts(1));
  EXPECT_TRUE(all_weigh(s, 1, 3));
  s.check();
}

TEST(scenario, frozen_for_longer_than_the_window) {
  script s("frozen_for_longer_than_the_window", 3);
  s.found(3);
  s.broadcast(1, "before");
  s.run(10ms);
  s.note("n3 freezes under load: half of the window (1 MiB) later it has no weight");
  s.freeze(3);
  load(s, 2, "load", 40);
  s.note("what was on the way to n3 (8 MiB) and the window fill up without it");
  load(s, 2, "more", 60, 200000);
  EXPECT_LE(s.longest_gap(2), 30ms) << "and nobody has waited";
  s.note("n3 thaws: what it lacks has left the window");
  s.thaw(3);
  s.run(500ms);
  s.check();
}

TEST(scenario, committed_though_it_never_comes_back) {
  script s("committed_though_it_never_comes_back", 3);
  s.found(3);
  s.note("n3 hears nothing more, and broadcasts: the others commit that, and remove n3");
  s.cut_one_way(1, 3);
  s.cut_one_way(2, 3);
  EXPECT_TRUE(s.broadcast(3, "last words"));
  ASSERT_TRUE(s.run_until([&] { return s.core(1).current_view()->members.size() == 2; }));
  EXPECT_EQ(s.texts(1), std::vector<std::string>{"last words"});
  load(s, 2, "load", 40, 100000);
  s.note("what n3 lacks has left the window: it ends, and is told the fate of its broadcast first");
  s.heal();
  ASSERT_TRUE(s.run_until([&] { return s.end_of(3).has_value(); }));
  EXPECT_EQ(s.end_of(3), errc::state_transfer_needed);
  s.check();
}

// At full load the window is full a tenth of a second after a member has fallen silent. A live one speaks at
// least as often; so it is not taken for dead, and nobody waits for it either.
TEST(scenario, frozen_under_full_load) {
  script s("frozen_under_full_load", 3);
  s.found(3);
  s.run(50ms);
  begin_to_count(s, 1);
  s.note("n3 freezes while n1 broadcasts 8 MB/s, the window (1 MiB) in 130 ms");
  s.freeze(3);
  int refused = 0;
  for (int n = 1; n <= 60; ++n) {
    refused += s.broadcast(1, std::to_string(n) + " " + std::string(40000, '.')) ? 0 : 1;
    s.run(5ms);
  }
  EXPECT_EQ(refused, 0) << "n1 had to wait for n3";
  EXPECT_LE(s.longest_gap(2), 15ms);
  s.thaw(3);
  s.run(500ms);
  s.check();
}

TEST(scenario, frozen_for_less_than_the_window) {
  script s("frozen_for_less_than_the_window", 3);
  s.found(3);
  s.note("n3 freezes under load and thaws before the window (1 MiB) is full: it comes back by itself");
  s.freeze(3);
  load(s, 2, "load", 40);
  s.thaw(3);
  s.run(500ms);
  EXPECT_EQ(s.texts(3).size(), 40U);
  EXPECT_TRUE(all_weigh(s, 1, 3));
  s.check();
}

}  // namespace
}  // namespace hauberk::scenario
