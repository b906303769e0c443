#include "wsrep/core/votes.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

namespace hauberk::wsrep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

view three() {
  view made;
  made.start = 1;
  for (const char* name : {"a", "b", "c"}) {
    member one;
    one.name = name;
    made.members.push_back(one);
  }
  return made;
}

class Votes : public testing::Test {
 protected:
  /// It has failed here, and the others have decided already.
  votes::tally ask(position_t at, const ballot& own) {
    one.cast(at, own);
    return one.conclude(at);
  }
  template <typename Effect>
  std::vector<Effect> take() {
    std::vector<Effect> found;
    for (const effect::any& each : shared.take_effects())
      if (const auto* what = std::get_if<Effect>(&each)) found.push_back(*what);
    return found;
  }
  bool is_outvoted() {
    return std::ranges::count(take<effect::order>(), effect::order::say_inconsistent) != 0;
  }
  std::vector<std::string> said() {
    std::vector<std::string> lines;
    for (const effect::say& each : take<effect::say>()) lines.push_back(each.text);
    return lines;
  }

  common shared;
  failures failed{shared};
  votes one{shared, failed};
};

TEST_F(Votes, MostOfThoseWhoApplyAChangeDecide) {
  one.begin(three(), true);
  one.count("a", 5, {1050}, 5);
  EXPECT_FALSE(shared.life().has_failed());
  one.count("b", 5, {1050}, 5);
  EXPECT_TRUE(shared.life().has_failed()) << "two have failed, and this one has not";
  EXPECT_THAT(said(), ElementsAre(HasSubstr(":5 is inconsistent with group")));
  one.count("a", 6, {1050}, 6);
  one.count("b", 6, {0}, 6);
  one.count("c", 6, {0}, 6);
  EXPECT_THAT(said(), ElementsAre(testing::ContainsRegex("^a leaves .* 6 failed there with error 1050")));
  one.count("c", 5, {0}, 6);
  EXPECT_THAT(said(), ElementsAre(testing::ContainsRegex("^c leaves .* 5 succeeded there")))
      << "it has told of it after the others had decided";
}

TEST_F(Votes, FullDisksOutvoteNobody) {
  const ballot full = ballot::of_failure("Error_code: 1114; Error_code: 1005;");
  one.begin(three(), true);
  one.count("a", 5, full.unlike_all(1), 5);
  one.count("b", 5, full.unlike_all(2), 5);
  one.count("c", 5, {0}, 5);
  EXPECT_FALSE(shared.life().has_failed());
  EXPECT_THAT(said(), testing::Each(HasSubstr("failed there with error 1005")));
  for (const auto& [name, random] : {std::pair{"a", 1U}, {"b", 2U}, {"c", 3U}})
    one.count(name, 6, full.unlike_all(random), 5);
  EXPECT_EQ(ask(6, full.unlike_all(3)), votes::tally::failed) << "it has failed at all";
}

TEST_F(Votes, AFailureWithoutEffectStaysBesideOtherFailuresButNotBesideASuccess) {
  one.begin(three(), true);
  ballot killed = ballot{1317}.unlike_all(1);
  killed.accepts_any_error = true;
  for (const char* name : {"a", "b"}) one.count(name, 5, {1060}, 4);
  one.count("c", 5, killed, 4);
  EXPECT_EQ(ask(5, killed), votes::tally::failed);
  EXPECT_THAT(said(), ElementsAre(HasSubstr("error 1317, and at most servers with error 1060")));
  for (const char* name : {"a", "b"}) one.count(name, 6, {0}, 5);
  EXPECT_EQ(ask(6, killed), votes::tally::succeeded);
}

TEST_F(Votes, AnErrorThatIsHarmlessAtSomeServersRemovesNobodyIfAllHaveIt) {
  one.begin(three(), true);
  one.pass_over(5, 1051);
  for (const char* name : {"a", "b"}) one.count(name, 5, {1051}, 5);
  EXPECT_THAT(take<effect::send_ballot>().at(0).own.others, ElementsAre(1051));
  for (const char* name : {"a", "b"}) one.count(name, 6, {0, {1051}}, 5);
  EXPECT_EQ(ask(6, {1051}), votes::tally::failed);
  EXPECT_FALSE(shared.life().has_failed());
  one.count("a", 7, {0, {1051}}, 6);
  one.count("b", 7, {0}, 6);
  EXPECT_EQ(ask(7, {1051}), votes::tally::succeeded) << "b had the table";
}

TEST_F(Votes, FullDisksDoNotWinAgainstAServerThatHasGone) {
  one.begin(three(), true);
  view two = three();
  two.members.erase(two.members.begin());
  two.start = 6;
  one.begin(two, true);
  const ballot full{1114};
  one.count("b", 5, full.unlike_all(1), 4);
  one.count("c", 5, full.unlike_all(2), 4);
  EXPECT_EQ(ask(5, full.unlike_all(2)), votes::tally::unknown);
  EXPECT_FALSE(is_outvoted()) << "its data may be the newest";
}

class VotesWithoutOne : public Votes {
 protected:
  /// The statement has failed at b, where it began, and here at c. Then a leaves without a word.
  void fail_and_lose_a() {
    ballot of_client = ballot{4119}.unlike_all(1);
    of_client.is_of_client = true;
    one.cast(5, own);
    one.count("b", 5, of_client, 4);
    one.note_counted("c", 5);
    one.count("c", 5, own, 4);
    view two = three();
    two.members.erase(two.members.begin());
    two.start = 9;
    one.begin(two, true);
    one.pay(4);
  }

  const ballot own = ballot{4119}.unlike_all(2);
};

TEST_F(VotesWithoutOne, GoOnOnceThatOneCanLearnOfIt) {
  one.begin(three(), true);
  fail_and_lose_a();
  EXPECT_FALSE(one.is_decided(5));
  const ballot last = take<effect::send_ballot>().back().own;
  ASSERT_TRUE(last.is_final);
  one.count("c", 5, last, 4);
  ASSERT_TRUE(one.is_decided(5));
  EXPECT_EQ(one.conclude(5), votes::tally::failed);
  EXPECT_FALSE(shared.life().has_failed());

  one.start({uuid{}, 5});
  one.count("c", 5, last, 5);
  EXPECT_TRUE(is_outvoted()) << "as a, which has that change in its tables";
}

TEST_F(VotesWithoutOne, StopIfATransactionMayRelyOnItsSuccess) {
  one.begin(three(), true);
  one.hear_set("a", 5);
  fail_and_lose_a();
  EXPECT_EQ(one.conclude(5), votes::tally::unknown);
}

/// This server catches up. DDL at position 5 has run out of time at a.
class VotesOfThePast : public Votes {
 protected:
  VotesOfThePast() {
    timed_out.has_no_effect = true;
    one.begin_wait();
  }
  static view a_alone(position_t start) {
    view made = three();
    made.members.resize(1);
    made.start = start;
    return made;
  }

  ballot timed_out = ballot{1969}.unlike_all(1);
};

TEST_F(VotesOfThePast, SkipDdlThatHasFailedAtAllVoters) {
  one.begin(a_alone(1), false);
  one.count("a", 5, timed_out, 4);
  EXPECT_FALSE(one.shows_end(5));
  one.begin(a_alone(9), true);
  ASSERT_TRUE(one.shows_end(5));
  EXPECT_TRUE(one.skips(5));
  one.pay(9);
  EXPECT_FALSE(shared.life().has_failed());
  EXPECT_THAT(take<effect::send_ballot>(), testing::IsEmpty());
}

TEST_F(VotesOfThePast, AreNotKnownAtAServerThatStopsBeforeThem) {
  one.stop();
  EXPECT_TRUE(one.shows_end(5));
  EXPECT_FALSE(one.has_read_ballots(5));
}

TEST_F(VotesOfThePast, SkipDdlWithoutWhichAServerHasGoneOn) {
  one.count("a", 5, timed_out, 4);
  one.hear_set("a", 4);
  EXPECT_FALSE(one.shows_end(5));
  one.hear_set("a", 6);
  ASSERT_TRUE(one.shows_end(5));
  EXPECT_TRUE(one.skips(5));
}

TEST_F(VotesOfThePast, RunDdlThatMayHaveSucceededAtAServerThatIsGone) {
  one.count("a", 5, timed_out, 4);
  one.begin(a_alone(9), true);
  EXPECT_FALSE(one.skips(5));
}

TEST_F(VotesOfThePast, RunDdlWhoseLoserHasTakenACopy) {
  one.count("a", 5, timed_out, 4);
  view again = three();
  again.start = 9;
  again.joined = {"a"};
  one.begin(again, false);
  one.hear_set("a", 9);
  EXPECT_FALSE(one.skips(5));
}

TEST_F(VotesOfThePast, RunDdlThatHasFailedByTheData) {
  ballot duplicate{1062};
  duplicate.has_no_effect = true;
  one.count("a", 5, duplicate, 4);
  one.hear_set("a", 6);
  EXPECT_FALSE(one.skips(5)) << "a success here shows that the data differ";
}

TEST_F(VotesOfThePast, RunDdlThatMayHaveTakenEffectInPart) {
  timed_out.has_no_effect = false;
  one.count("a", 5, timed_out, 4);
  one.hear_set("a", 6);
  EXPECT_FALSE(one.skips(5));
}

TEST_F(Votes, DdlThatFailsInARecoveryForLackOfRoomIsRunAgain) {
  one.begin(three(), false);
  view alone = three();
  alone.members.resize(1);
  alone.joined = {"a"};
  alone.start = 9;
  one.begin(alone, true);
  const ballot full = ballot{1114}.unlike_all(1);
  one.count("a", 5, full, 4);
  EXPECT_EQ(ask(5, full), votes::tally::unapplied);
}

TEST_F(Votes, AServerThatLeavesAfterAllHaveFailedCastsNoDoubtOnWhoCatchesUp) {
  one.begin(three(), false);
  const ballot unknown_engine{1286};
  for (const auto& [name, random] : {std::pair{"a", 1U}, {"b", 2U}, {"c", 3U}})
    one.count(name, 5, unknown_engine.unlike_all(random), 4);
  view two = three();
  two.members.pop_back();
  two.start = 9;
  one.begin(two, true);
  EXPECT_EQ(ask(5, unknown_engine.unlike_all(4)), votes::tally::failed);
}

TEST_F(Votes, WhoCatchesUpMayRepeatTheErrorOfTheOnlyVoter) {
  view alone = three();
  alone.members.resize(1);
  one.begin(alone, false);
  const ballot no_plugin{1126};
  one.count("a", 5, no_plugin.unlike_all(1), 4);
  one.count("a", 6, no_plugin.unlike_all(2), 4);
  EXPECT_EQ(ask(5, no_plugin.unlike_all(3)), votes::tally::failed);
  EXPECT_FALSE(shared.life().has_failed());
  EXPECT_EQ(ask(6, ballot{1114}.unlike_all(4)), votes::tally::failed_otherwise);
}

TEST_F(Votes, ServersWithDifferentErrorsOutvoteNobodyTogether) {
  one.begin(three(), true);
  for (const position_t at : {5U, 6U}) {
    one.count("a", at, {1049}, 4);
    one.count("b", at, {1050}, 4);
  }
  one.count("c", 6, {1051}, 4);
  EXPECT_EQ(ask(6, {1049}), votes::tally::failed) << "nothing has changed anywhere";
  EXPECT_FALSE(shared.life().has_failed());
  one.count("c", 5, {0}, 4);
  EXPECT_EQ(ask(5, {1049}), votes::tally::succeeded);
  EXPECT_TRUE(is_outvoted());
}

TEST_F(Votes, AnErrorThatMostDoNotHaveIsOfOtherDataAndWarningsAreNot) {
  const ballot warned = ballot::of_failure(" Error_code: 1286; Error_code: 1050;");
  one.begin(three(), true);
  one.count("a", 5, warned, 4);
  one.count("b", 5, {1050}, 4);
  for (const ballot& own : {warned, ballot{1050}, ballot{1286}, ballot::of_failure("no code")})
    EXPECT_EQ(ask(5, own), votes::tally::failed) << own.code;
  one.count("c", 5, {1146}, 4);
  EXPECT_THAT(said(), ElementsAre(testing::StartsWith("c leaves")));
  EXPECT_EQ(ask(5, {1146}), votes::tally::failed_otherwise);
  EXPECT_TRUE(is_outvoted());
}

TEST_F(Votes, OnWhatAServerHadWhenItStartedProveNothingAgainstIt) {
  one.start({uuid{}, 5});
  one.begin(three(), true);
  for (const position_t at : {5U, 6U})
    for (const char* voter : {"a", "b"}) one.count(voter, at, {1050}, 6);
  EXPECT_THAT(said(), ElementsAre(HasSubstr(":6 is inconsistent with group")));
}

TEST_F(Votes, OfServersThatAreGoneExcuseAFailureAndWithoutAnyNobodyKnows) {
  one.count("a", 5, {1050}, 4);
  view back = three();
  back.start = 9;
  back.joined = {"a", "b", "c"};
  one.begin(back, true);
  EXPECT_EQ(ask(5, {1050}), votes::tally::failed);
  for (const char* voter : {"b", "c", "a"}) one.count(voter, 7, {1050}, 4);
  EXPECT_EQ(ask(7, {1050}), votes::tally::failed) << "no server had come so far, and it fails at all";
  one.hear_answer("a", 6);
  for (const char* voter : {"b", "c"}) one.count(voter, 6, {1050}, 4);
  EXPECT_FALSE(shared.life().has_failed());
  EXPECT_EQ(ask(6, {1050}), votes::tally::unknown) << "the tables of a have it";
  EXPECT_TRUE(shared.life().must_restart() && !is_outvoted());
}

TEST_F(Votes, OneSuccessAfterACrashOfAllLeavesAFailureUnexcused) {
  view back = three();
  back.start = 9;
  back.joined = {"a", "b", "c"};
  one.begin(back, true);
  one.count("b", 8, {1050}, 4);
  one.count("a", 8, {0}, 4);
  EXPECT_EQ(ask(8, {1050}), votes::tally::unknown);
}

TEST_F(Votes, ABallotCountsThatCameUnderTheIdOfItsSender) {
  view first = three();
  first.members.resize(1);
  first.members.front().id = "id-of-a";
  one.count("id-of-a", 5, {1050}, 4);
  one.begin(first, true);
  one.cast(5, {1050});
  EXPECT_TRUE(one.is_decided(5));
}

TEST_F(Votes, ABallotThatWentWithTheQuorumIsCastAgain) {
  one.begin(three(), true);
  for (const position_t at : {5U, 6U}) one.count("a", at, {1050}, 6);
  one.note_counted("b", 5);
  one.lose_sent();
  one.pay(6);
  const auto is_on = [](position_t at) { return testing::Field(&effect::send_ballot::at, at); };
  EXPECT_THAT(take<effect::send_ballot>(), ElementsAre(is_on(5), is_on(6), is_on(6)));
}

TEST_F(Votes, AFailureIsCastAgainThoughAnotherBallotHasComeMeanwhile) {
  one.begin(three(), true);
  one.cast(5, {1050});
  one.count("a", 5, {1050}, 4);
  one.lose_sent();
  one.pay(4);
  const auto cast = take<effect::send_ballot>();
  ASSERT_EQ(cast.size(), 2U);
  EXPECT_EQ(cast.back().own.code, 1050U);
}

TEST_F(Votes, TheLastErrorCodeCounts) {
  EXPECT_EQ(ballot::of_failure("a, Error_code: 1; b, Error_code: 1050;").code, 1050U);
  EXPECT_EQ(ballot::of_failure("no number").code, 1U);
}

}  // namespace
}  // namespace hauberk::wsrep
