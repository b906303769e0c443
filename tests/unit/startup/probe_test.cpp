#include "startup/probe.hpp"

#include <gtest/gtest.h>

namespace hauberk::startup {
namespace {

using namespace std::chrono_literals;
using verdict = probe::verdict;

constexpr base::time_point asked_at{100s}, until{102s};

uuid peer(std::uint8_t n) {
  uuid made;
  made.bytes[0] = n;
  return made;
}

TEST(Probe, WithoutPeersThereIsNobodyToAsk) {
  EXPECT_EQ(probe(until, {}).decide(asked_at), verdict::bootstrap);
}

TEST(Probe, BootstrapsOnceEverybodyRefused) {
  probe asking(until, {"a:1", "b:1"});
  asking.handle_dial(1, "a:1");
  asking.handle_dial(2, "b:1");
  EXPECT_EQ(asking.decide(asked_at), verdict::wait);
  asking.handle_dial_end(1);
  asking.handle_dial_end(1);
  EXPECT_EQ(asking.decide(asked_at), verdict::wait);
  asking.handle_dial_end(2);
  EXPECT_EQ(asking.decide(asked_at), verdict::bootstrap);
}

TEST(Probe, JoinsAPeerInAHistory) {
  probe asking(until, {"a:1", "b:1"});
  asking.handle_dial(1, "a:1");
  asking.handle_dial_end(1);
  asking.handle_link(peer(1), "a", asked_at);
  EXPECT_EQ(asking.decide(asked_at), verdict::wait);
  EXPECT_TRUE(asking.history().is_nil());
  asking.handle_answer(peer(1), peer(9), asked_at);
  EXPECT_EQ(asking.decide(asked_at), verdict::join);
  EXPECT_EQ(asking.history(), peer(9));
}

TEST(Probe, WaitsForWhatAJoinerKnows) {
  probe asking(until, {"a:1", "b:1"}, peer(5));
  asking.handle_dial(1, "a:1");
  asking.handle_dial(2, "b:1");
  asking.handle_dial_end(2);
  asking.handle_dial_end(1);
  asking.handle_link(peer(1), "a", asked_at);
  asking.handle_answer(peer(1), uuid{}, asked_at);
  EXPECT_EQ(asking.decide(until - 1ns), verdict::wait);
  EXPECT_EQ(asking.decide(until), verdict::bootstrap);
}

TEST(Probe, ALinkWithItselfIsNobody) {
  probe asking(until, {"a:1"}, peer(5));
  asking.handle_dial(1, "a:1");
  asking.handle_dial_end(1);
  asking.handle_link(peer(5), "me", asked_at);
  EXPECT_EQ(asking.decide(asked_at), verdict::bootstrap);
}

TEST(Probe, DoesNotWaitForeverForASilentMachine) {
  probe asking(until, {"a:1"});
  asking.handle_dial(1, "a:1");
  EXPECT_EQ(asking.decide(until - 1ns), verdict::wait);
  EXPECT_EQ(asking.decide(until), verdict::bootstrap);
}

TEST(Probe, OfTwoThatAreToldSoAtOnceTheLowerOneStarts) {
  probe lower(until, {}, peer(1)), higher(until, {}, peer(2));
  lower.handle_link(peer(2), "b", asked_at);
  higher.handle_link(peer(1), "a", asked_at);
  EXPECT_EQ(lower.decide(asked_at), verdict::wait) << "the other one may be in a history";
  EXPECT_EQ(lower.decide(lower.deadline(asked_at)), verdict::bootstrap);
  EXPECT_EQ(higher.decide(higher.deadline(asked_at)), verdict::wait);
  EXPECT_EQ(higher.decide(until), verdict::wait) << "the lower one may have waited as long";
  EXPECT_EQ(higher.decide(higher.deadline(until)), verdict::bootstrap) << "but not for ever";
  higher.handle_answer(peer(1), peer(9), asked_at);
  EXPECT_EQ(higher.decide(asked_at), verdict::join);
}

TEST(Probe, WaitsForAKeeperThatHasBegunToFound) {
  probe higher(until, {}, peer(2));
  higher.handle_link(peer(1), "a", asked_at);
  higher.handle_answer(peer(1), uuid{}, asked_at + 300ms);
  EXPECT_EQ(higher.decide(until, true), verdict::wait);
  EXPECT_EQ(higher.decide(higher.deadline(until), true), verdict::bootstrap);
}

TEST(Probe, ANewerStateFileElsewhereRefusesByName) {
  const auto claim_of = [](std::uint64_t view, position_t recovered) {
    replica::view last;
    last.history = peer(9);
    last.number = view;
    replica::claim made;
    made.is_open = true;
    made.known.decided = std::make_shared<const replica::view>(last);
    made.recovered = {peer(9), recovered};
    return made;
  };
  const replica::record mine = claim_of(5, 0).known;
  struct {
    std::uint64_t view;
    position_t recovered;
    verdict expected;
  } const cases[] = {{4, 200, verdict::bootstrap},
                     {5, 100, verdict::bootstrap},
                     {5, 101, verdict::refuse},
                     {6, 0, verdict::refuse}};
  for (const auto& each : cases) {
    probe asking(until, {}, peer(1), mine, {peer(9), 100});
    asking.handle_link(peer(2), "db2", asked_at);
    asking.handle_answer(peer(2), uuid{}, asked_at);
    EXPECT_EQ(asking.decide(asked_at), verdict::wait) << "it has not said what its file knows";
    asking.handle_claim(peer(2), claim_of(each.view, each.recovered));
    EXPECT_EQ(asking.decide(asked_at), each.expected) << each.view << " " << each.recovered;
    EXPECT_EQ(!asking.better(), each.expected == verdict::bootstrap);
    if (asking.better()) {
      EXPECT_EQ(asking.better()->names, "db2");
    }
  }
}

// History 8 was begun from a backup of history 9 at position 100, without a state file.
TEST(Probe, AGroupFromABackupIsNewerAlthoughItsViewNumbersAreLower) {
  const auto claim_of = [](const replica::view& last, position_t recovered) {
    replica::claim made;
    made.is_open = true;
    made.known.decided = std::make_shared<const replica::view>(last);
    made.known.line.launches = last.launches;
    made.recovered = {last.history, recovered};
    return made;
  };
  const auto verdict_at = [](const replica::claim& mine, const replica::claim& other) {
    probe asking(until, {}, peer(1), mine.known, mine.recovered);
    asking.handle_link(peer(2), "db2", asked_at);
    asking.handle_answer(peer(2), uuid{}, asked_at);
    asking.handle_claim(peer(2), other);
    return asking.decide(asked_at);
  };
  replica::view earlier, later;
  earlier.history = peer(9);
  earlier.number = 18;
  earlier.launches = {{peer(3), 0}};
  later.history = peer(9);
  later.fork(peer(8), 100);
  later.number = 7;
  later.launches = {{peer(4), 100}};
  EXPECT_EQ(verdict_at(claim_of(later, 200), claim_of(earlier, 100)), verdict::bootstrap);
  EXPECT_EQ(verdict_at(claim_of(earlier, 100), claim_of(later, 200)), verdict::refuse);
  EXPECT_EQ(verdict_at(claim_of(later, 200), claim_of(earlier, 101)), verdict::refuse)
      << "the backup lacks that";
}

}  // namespace
}  // namespace hauberk::startup
