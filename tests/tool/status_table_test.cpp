// What `hauberk status` makes of answers that no healthy group of this version gives.
#include "tool/admin/status_table.hpp"

#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <sstream>

namespace hauberk::tool {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr std::int64_t now = 1'800'000'000;

answer an_answer() {
  answer made;
  made.name = "db1";
  made.last.group = {true, {}, 7};
  for (const char* name : {"db2", "db1", "dé3"}) {
    mesh::member_report& one = made.members.emplace_back();
    one.name = name;
    one.fingerprint = std::string(64, 'a');
    one.not_after = now + 86400;
    one.state = {1000, 1, 1};
  }
  made.members[1].state->is_leader = true;
  return made;
}

TEST(StatusTable, IsAlignedAndSaysWhoIsBehind) {
  answer said = an_answer();
  EXPECT_TRUE(status_of(said, "g", now, 3, false).is_well);
  said.members[0].state->position = 400;
  said.members[0].state->weight = 0;
  said.members[0].state->is_catching_up = true;
  said.members[2].state->is_behind = true;
  said.members[2].state->backlog_bytes = 70U << 20U;
  const status_table made = status_of(said, "g", now, 0, false);
  EXPECT_FALSE(made.is_well);
  EXPECT_THAT(
      made.text,
      HasSubstr("member  position  behind  weight  certificate ends  state\n"
                "db1         1000       0       1  2027-01-16        leads\n"
                "db2          400     600  0 of 1  2027-01-16        is catching up\n"
                "dé3         1000       0       1  2027-01-16        its application is 70 MiB behind\n"
                "\ndb2: is catching up; dé3: its application is 70 MiB behind\n"));
}

TEST(StatusTable, NamesTheKeepersOfADurableGroup) {
  answer said = an_answer();
  said.report.emplace();
  EXPECT_THAT(status_of(said, "g", now, 0, false).text, Not(HasSubstr("durable")));
  said.report->is_durable = true;
  said.report->keepers = {{"db1", true}, {"db2", true}, {"db4", false}};
  const status_table made = status_of(said, "g", now, 0, false);
  EXPECT_FALSE(made.is_well);
  EXPECT_THAT(made.text, AllOf(HasSubstr("commits are durable; the keepers are db1, db2, db4\n"),
                               HasSubstr("\ndb4: is a keeper, and is away")));
  EXPECT_THAT(status_of(said, "g", now, 0, true).text,
              AllOf(HasSubstr(R"("durable":true)"), HasSubstr(R"({"name":"db4","present":false})")));
}

TEST(StatusTable, NamesAbsentPeersOnlyAsFarAsItIsCertain) {
  answer said = an_answer();
  for (std::size_t i = 0; i < said.members.size(); ++i)
    said.members[i].process.bytes[0] = static_cast<std::uint8_t>(i + 1);
  said.members[2].address = "[::1]:5003";
  const auto last_line = [&](std::vector<std::string> peers) {
    config::values node;
    node.peers = std::move(peers);
    const std::string text = status_of(said, "g", now, 0, false, find_absent_peers(node, "", said)).text;
    return text.substr(text.rfind("\n\n") + 2);
  };
  EXPECT_EQ(last_line({"DB1:4567", "db2:4567", "127.0.0.1:5003"}), "all well\n")
      << "dé3 may have two addresses";
  EXPECT_THAT(last_line({"db1:4567", "db2:4567", "[0::1]:5003", "[::1]:5004"}),
              HasSubstr("lacks the configured peer [::1]:5004\n"));
  EXPECT_THAT(last_line({"db1:4567", "db2:4567", "127.0.0.1:5003", "127.0.0.1:5004"}),
              HasSubstr("lacks 1 of the configured peers 127.0.0.1:5003, 127.0.0.1:5004\n"));
  said.members[2].state->is_arbitrator = true;
  EXPECT_EQ(last_line({"db1:4567", "db2:4567", "[0::1]:5003"}), "all well\n");
  EXPECT_THAT(last_line({"db1:4567", "db2:4567", "127.0.0.1:5004"}),
              HasSubstr("lacks the configured peer 127.0.0.1:5004\n"));
}

TEST(StatusTable, AnOlderMemberLeavesFieldsUnknown) {
  answer said = an_answer();
  said.last.group.reset();
  for (auto& one : said.members) one.state.reset();
  const status_table made = status_of(said, "g", now, 0, false);
  EXPECT_FALSE(made.is_well) << "nobody knows";
  EXPECT_THAT(made.text,
              AllOf(HasSubstr("g: primary or not is not known"),
                    HasSubstr("db2     not known  not known  not known  2027-01-16        not known"),
                    HasSubstr("db1 runs an older version")));
  std::istringstream lines(status_of(said, "g", now, 0, true).text);
  std::string line;
  std::getline(lines, line);
  const json one = json::parse(line);
  for (const char* key : {"position", "behind", "weight", "leader", "silent"})
    EXPECT_TRUE(one[key].is_null()) << key;
  EXPECT_EQ(one["not_after"], now + 86400);
}

TEST(StatusTable, WhatAMemberSaysSteersNoTerminalAndNoNumberOverflows) {
  answer said = an_answer();
  said.members[0].name = "db\x1b[2J\n2";
  said.members[0].state->position = ~std::uint64_t{0};
  said.members[0].state->is_behind = true;
  said.members[0].state->backlog_bytes = ~std::uint64_t{0};
  said.members[2].not_after = now;
  said.members[1].fingerprint.clear();  // plaintext, or its link is gone
  said.name = "\x1b]0;x\x07";
  const std::string text = status_of(said, "g", now, 0, false).text;
  EXPECT_THAT(text,
              AllOf(Not(HasSubstr("\x1b")), Not(HasSubstr("\x07")), HasSubstr("17592186044416 MiB"),
                    HasSubstr("  1  -                 leads"), HasSubstr("dé3: its certificate has ended")));
}

}  // namespace
}  // namespace hauberk::tool
