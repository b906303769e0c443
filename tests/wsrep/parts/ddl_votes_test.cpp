// The simulator runs these rules under faults, and tests/mariadb/faults/random_ddl.py with real servers.
#include "wsrep/core/ddl_votes.hpp"

#include <gmock/gmock.h>

#include <string>

#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {
namespace {

using decision = ddl_status::decision;
using Vote = wire::DdlVote;

constexpr position_t statement_at = 10;

uuid id_of(char server) {
  uuid id;
  id.bytes.fill(static_cast<std::uint8_t>(server));
  return id;
}
std::string bytes_of(char server) { return std::string(sizeof(uuid), server); }  // NOLINT(*-braced-init-list)

/// This server is `c`, and `a` is the origin. A capital letter is a server of release 0.3.
class DdlVotes : public testing::Test {
 protected:
  DdlVotes() { votes.start(0, ddl_votes::data::sound); }

  void show(const std::string& servers, const std::string& joined = "") {
    view now;
    now.start = ++position;
    now.policy = policy;
    for (const char server : servers) {
      server_card card{id_of(server), {static_cast<char>(std::tolower(server))}, ""};
      card.votes_on_ddl = std::islower(server) != 0;
      now.members.push_back({.name = card.name, .id = "", .address = "", .card = card.text()});
    }
    for (const char server : joined) now.joined.push_back({server});
    votes.take_view(now, servers.find('c') != std::string::npos);
  }
  void send_statement(bool runs_if_orphaned = false) {
    wire::Message message;
    message.set_server(bytes_of('a'));
    message.mutable_ddl()->set_runs_if_orphaned(runs_if_orphaned);
    votes.take_message(position = statement_at, "a", message);
  }
  void vote(char server, Vote::Kind kind, const ddl_outcome& result = {}, const std::string& voters = "abc") {
    wire::Message message;
    Vote& cast = *message.mutable_vote();
    cast.set_change(statement_at);
    cast.set_kind(kind);
    cast.set_server(bytes_of(server));
    cast.set_has_failed(result.has_failed);
    cast.set_error(result.error);
    cast.set_is_partial(result.is_partial);
    for (const char voter : voters) cast.add_voters(bytes_of(voter));
    votes.take_message(++position, std::string(1, server), message);
  }
  void answer(char server, position_t seen, wire::Stand stand = wire::SOUND) {
    wire::Message message;
    message.set_answers(1);
    message.set_seen(seen);
    message.set_stand(stand);
    votes.take_message(++position, std::string(1, server), message);
  }
  [[nodiscard]] ddl_status status() const { return votes.status_of(statement_at); }

  common shared;
  uuid own = id_of('c');
  ddl_votes votes{shared, own};
  position_t position = 0;
  std::string policy = "pc.durable=yes\n";
};

TEST_F(DdlVotes, OnlyTheOriginsFirstVoteDecides) {
  show("abc");
  send_statement();
  show("abcd", "d");
  EXPECT_FALSE(votes.is_ready(statement_at)) << "a view with the origin decides nothing";
  vote('a', Vote::SKIP, {true, 1227});
  vote('a', Vote::RUN);
  EXPECT_EQ(status().decided, decision::skip);
  EXPECT_TRUE(status().is_final);
}

TEST_F(DdlVotes, AnOrphanRunsOnlyIfItsOriginHasSaidSo) {
  for (const bool runs : {false, true}) {
    send_statement(runs);
    position += runs ? 5 : 0;
    show("bc");
    EXPECT_EQ(status().decided, runs ? decision::run : decision::skip);
    EXPECT_EQ(status().is_final, !runs);
  }
}

TEST_F(DdlVotes, MostServersOutvoteTheOriginWithAnyErrors) {
  send_statement();  // it catches up, and has seen no view
  vote('a', Vote::RESULT);
  vote('b', Vote::RESULT, {true, 1114});
  EXPECT_FALSE(status().is_final);
  vote('c', Vote::RESULT, {true, 1709});
  EXPECT_TRUE(status().is_final && status().verdict.has_failed && status().is_past);
}

TEST_F(DdlVotes, ASuccessWinsATieAlsoWhenAViewMakesOne) {
  show("abc");
  send_statement();
  vote('a', Vote::RESULT);
  vote('c', Vote::RESULT, {true, 1114});
  EXPECT_THAT(votes.awaited_for(statement_at), testing::ElementsAre("b"));
  show("ac");
  EXPECT_TRUE(status().is_final && !status().verdict.has_failed);
}

TEST_F(DdlVotes, PartialEffectsAgreeOnlyByTheirErrors) {
  send_statement();
  vote('a', Vote::RESULT, {true, 1396, true});
  vote('b', Vote::RESULT, {true, 1114, true});
  EXPECT_FALSE(status().is_final);
  vote('c', Vote::RESULT, {true, 1396, true});
  EXPECT_EQ(status().verdict, (ddl_outcome{true, 1396, true}));
}

TEST_F(DdlVotes, AResultIsSentAgainAtEachViewUntilItIsInTheLog) {
  show("abcde");
  send_statement();
  vote('a', Vote::RUN, {}, "abcde");
  Vote result;
  result.set_kind(Vote::RESULT);
  votes.say(statement_at, result);
  EXPECT_TRUE(votes.take_owed());
  EXPECT_FALSE(votes.take_owed());
  show("abcde");
  EXPECT_TRUE(votes.take_owed());
  vote('c', Vote::RESULT);
  show("abcde");
  EXPECT_FALSE(votes.take_owed());
}

TEST_F(DdlVotes, AfterAReformingAServerThatHasPassedTheStatementLosesItsVerdict) {
  send_statement();
  show("bc", "bc");
  answer('c', statement_at - 1);
  EXPECT_FALSE(status().is_final) << "b may have it";
  answer('b', statement_at);
  EXPECT_TRUE(status().is_final && status().is_lost);
}

TEST_F(DdlVotes, DataThatAreApartRunAStatementWhoseVerdictIsLost) {
  votes.start(0, ddl_votes::data::apart);
  send_statement(true);
  show("b", "b");
  answer('b', statement_at);
  show("c", "c");
  EXPECT_TRUE(votes.is_ready(statement_at) && !status().is_lost);
}

TEST_F(DdlVotes, TheOriginOfNonblockingDdlMayDecideAfterCommitsHavePassedIt) {
  own = id_of('a');
  show("abc");
  send_statement(true);
  votes.leave_to_end(statement_at);
  votes.forget(statement_at);
  votes.say(statement_at, Vote());
  EXPECT_TRUE(votes.take_owed());
}

TEST_F(DdlVotes, InMemoryAnOrphanIsNotSkippedBeforeTablesThatHaveItCanCome) {
  policy.clear();
  send_statement();
  show("c", "c");
  answer('c', statement_at - 1);
  EXPECT_TRUE(!status().is_final && votes.awaits_joiners() && !votes.take_owed());
  show("bc", "b");
  answer('b', statement_at, wire::APART);
  EXPECT_TRUE(status().is_lost);
}

TEST_F(DdlVotes, AVerdictAfterAReformingRefutesDataThatCameLater) {
  send_statement();
  show("bc", "bc");
  const position_t reformed_at = position;
  answer('c', statement_at - 1);
  answer('b', statement_at, wire::APART);
  ASSERT_TRUE(status().is_final && !status().is_lost);
  votes.end(statement_at);
  EXPECT_FALSE(votes.take_owed()) << "it would refute its own tables";
  votes.forget(reformed_at);
  wire::Message settled;
  *settled.mutable_vote() = votes.take_owed().value_or(Vote());
  for (const position_t here : {statement_at - 1, statement_at, reformed_at}) {
    votes.start(here, ddl_votes::data::sound);
    votes.take_message(99, "b", settled);
    EXPECT_EQ(votes.is_refuted(), here == statement_at) << here;
  }
}

TEST_F(DdlVotes, AnEffectFromBeforeACrashWaitsForItsVerdict) {
  votes.start(position = statement_at, ddl_votes::data::unconfirmed);
  vote('a', Vote::RUN);
  EXPECT_TRUE(votes.is_unconfirmed());
  vote('a', Vote::RESULT, {true, 1878});
  vote('b', Vote::RESULT, {true, 1878});
  EXPECT_TRUE(votes.is_refuted());
}

TEST_F(DdlVotes, AServerOfTheOlderReleaseCountsAlsoWhileItIsAway) {
  show("aBc");
  show("ac");
  EXPECT_FALSE(votes.is_known_to_all());
  show("abc", "b");
  EXPECT_TRUE(votes.is_known_to_all());
}

}  // namespace
}  // namespace hauberk::wsrep
