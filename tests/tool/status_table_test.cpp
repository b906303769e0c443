// What `hauberk status` makes of answers that no healthy group of this version gives.
#include "tool/admin/status_table.hpp"

#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "tool/answers.hpp"
#include "tool/monitor/model/one_look.hpp"

namespace hauberk::tool {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::Pair;

constexpr std::int64_t now = time_of_answers;

answer an_answer() {
  answer made;
  made.name = "db1";
  made.last.group = {true, {}, 7};
  for (const char* name : {"db2", "db1", "dé3"}) {
    mesh::member_report& one = made.members.emplace_back();
    one.name = name;
    one.process.bytes[0] = static_cast<std::uint8_t>(made.members.size());
    one.fingerprint = std::string(64, 'a');
    one.not_after = now + 86400;
    one.state = {1000, 1, 1};
  }
  for (mesh::member_report& one : made.members)
    for (const mesh::member_report& peer : made.members)
      if (&peer != &one) one.links.mine.emplace_back().process = peer.process;
  made.members[1].state->is_leader = true;
  return made;
}

TEST(StatusTable, IsAlignedAndSaysWhoIsBehind) {
  answer said = an_answer();
  EXPECT_TRUE(status_for({said}, 3).is_well);
  said.members[0].state->position = 400;
  said.members[0].state->weight = 0;
  said.members[0].state->is_catching_up = true;
  said.members[2].state->is_behind = true;
  said.members[2].state->backlog_bytes = 70U << 20U;
  const status_table made = status_for({said});
  EXPECT_FALSE(made.is_well);
  EXPECT_THAT(
      made.text,
      HasSubstr("member  position  behind  weight  certificate ends  state\n"
                "db1         1000       0       1  2027-01-16        leads\n"
                "db2          400     600  0 of 1  2027-01-16        is catching up\n"
                "dé3         1000       0       1  2027-01-16        its application is 70 MiB behind\n"));
  EXPECT_THAT(made.text, EndsWith("\ndb2 is catching up; dé3 applies too slowly\n"));
}

TEST(StatusTable, NamesTheKeepersOfADurableGroup) {
  answer said = an_answer();
  said.report.emplace();
  EXPECT_THAT(status_for({said}).text, HasSubstr("commits are in memory only"));
  said.report->is_durable = true;
  said.report->keepers = {{"db1", true}, {"db2", true}, {"db4", false}};
  const status_table made = status_for({said}, 4);
  EXPECT_FALSE(status_for({said}).is_well);
  EXPECT_THAT(
      made.text,
      AllOf(HasSubstr("commits are durable; the keepers, whose disks store them, are db1, db2, db4\n"),
            testing::ContainsRegex("\ndb4 .* missing\n"), EndsWith("\ndb4 is missing\n")));
  EXPECT_THAT(status_for({said}, 0, true).text,
              AllOf(HasSubstr(R"("durable":true)"), HasSubstr(R"({"name":"db4","present":false})")));
}

TEST(StatusTable, NamesAbsentPeersOnlyAsFarAsItIsCertain) {
  answer said = an_answer();
  said.members[2].address = "[::1]:5003";
  const auto absent = [&](std::vector<std::string> peers) {
    config::values node;
    node.peers = std::move(peers);
    const absent_peers found = find_absent_peers(node, "", said);
    return std::pair(found.count, found.addresses);
  };
  EXPECT_THAT(absent({"DB1:4567", "db2:4567", "127.0.0.1:5003"}), Pair(0, IsEmpty()))
      << "dé3 may have two addresses";
  EXPECT_THAT(absent({"db1:4567", "db2:4567", "[0::1]:5003", "[::1]:5004"}),
              Pair(1, ElementsAre("[::1]:5004")));
  EXPECT_THAT(absent({"db1:4567", "db2:4567", "127.0.0.1:5003", "127.0.0.1:5004"}),
              Pair(1, ElementsAre("127.0.0.1:5003", "127.0.0.1:5004")));
  said.members[2].state->is_arbitrator = true;
  EXPECT_THAT(absent({"db1:4567", "db2:4567", "[0::1]:5003"}), Pair(0, IsEmpty()));
  EXPECT_THAT(absent({"db1:4567", "db2:4567", "127.0.0.1:5004"}), Pair(1, ElementsAre("127.0.0.1:5004")));
}

/// Of three MariaDB servers that are Synced.
std::vector<answer> answers_of_servers() {
  std::vector<answer> all(3, an_answer());
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].name = all[i].members[i].name;
    all[i].process = all[i].members[i].process;
    all[i].report.emplace().takes_clients = true;
    all[i].report->is_mariadb = true;
  }
  return all;
}

TEST(StatusTable, ShowsEachServersOwnStateAndNoServerForClientsIsTheWorst) {
  std::vector<answer> all = answers_of_servers();
  EXPECT_THAT(status_for(all).text, AllOf(HasSubstr("  Synced, leads\n"), EndsWith("\nall well\n")));
  all[0].report->is_desynced = true;
  EXPECT_TRUE(status_for(all).is_well) << "as during a backup";
  all[1].report->takes_clients = false;
  EXPECT_THAT(status_for(all).text, AllOf(HasSubstr("  Donor/Desynced\n"), HasSubstr("  Joined, leads\n"),
                                          EndsWith("\ndb1 takes no clients\n")));
  all[2].report->is_desynced = true;
  EXPECT_FALSE(status_for(all).is_well);
  EXPECT_THAT(status_for(all).text, AllOf(HasSubstr("wsrep_desync=OFF"),
                                          EndsWith("\nno server takes clients; db1 takes no clients\n")));
  EXPECT_THAT(status_for(all, 0, true).text,
              AllOf(HasSubstr(R"("server_state":"Joined")"), HasSubstr(R"("kind":"no_clients")")));
}

TEST(StatusTable, ShowsEachTaskOnceWithThoseThatRunItAndThoseThatHaveFinished) {
  std::vector<answer> all = answers_of_servers();
  for (answer& one : all) one.report->task.text = "ALTER TABLE t FORCE";
  all[2].report->task.is_finished = true;
  EXPECT_TRUE(status_for(all).is_well);
  EXPECT_THAT(status_for(all).text,
              EndsWith("\n\nALTER TABLE t FORCE: running at db1, db2; finished at dé3\n\nall well\n"));
  EXPECT_THAT(
      status_for(all, 0, true).text,
      AllOf(HasSubstr(R"("task":"ALTER TABLE t FORCE","task_finished":false)"),
            HasSubstr(R"("task":"ALTER TABLE t FORCE","task_finished":true)"),
            HasSubstr(
                R"("tasks":[{"text":"ALTER TABLE t FORCE","running":["db1","db2"],"finished":["dé3"]}])")));

  all[0].report->task = {};  // as from an older version
  all[1].report->task.text = "OPTIMIZE TABLE u";
  EXPECT_THAT(
      status_for(all).text,
      EndsWith("\n\nOPTIMIZE TABLE u: running at db1\nALTER TABLE t FORCE: finished at dé3\n\nall well\n"));
  EXPECT_THAT(status_for(all, 0, true).text, HasSubstr(R"("task":null,"task_finished":null)"));
}

TEST(StatusTable, AServerThatIsNotAskedDoesNotCountAsSynced) {
  std::vector<answer> all = answers_of_servers();
  all.resize(1);
  EXPECT_TRUE(status_for(all).is_well);
  EXPECT_THAT(status_for(all).text, HasSubstr("  not known, leads\n"));
  all[0].report->is_desynced = true;
  EXPECT_FALSE(status_for(all).is_well);
  EXPECT_THAT(status_for(all).text, EndsWith("\nno server that answers takes clients\n"));
}

TEST(StatusTable, WhatAMemberSaysSteersNoTerminalAndNoNumberOverflows) {
  answer said = an_answer();
  said.members[0].name = "db\x1b[2J\n2";
  said.members[0].state->position = ~std::uint64_t{0};
  said.members[0].state->is_behind = true;
  said.members[0].state->backlog_bytes = ~std::uint64_t{0};
  said.members[2].not_after = 1;
  said.members[1].fingerprint.clear();  // plaintext, or its link is gone
  said.name = "\x1b]0;x\x07";
  const std::string text = status_of(said, monitor::look_once({}, {}, said, 0, 0), false).text;
  EXPECT_THAT(text, AllOf(Not(HasSubstr("\x1b")), Not(HasSubstr("\x07")), HasSubstr("17592186044416 MiB"),
                          HasSubstr("  1  -                 leads"),
                          HasSubstr("the certificate of dé3 has expired")));
}

}  // namespace
}  // namespace hauberk::tool
