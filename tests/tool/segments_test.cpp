// What `status`, `links` and `doctor` say about segments and round trips.
#include <gmock/gmock.h>

#include "tool/admin/link_table.hpp"
#include "tool/answers.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

/// Member number n has sent n MiB on each of its links.
answer group_in(const std::vector<std::optional<std::uint8_t>>& segments,
                std::uint32_t round_trip_us = 80'000) {
  answer said;
  said.name = "db1";
  said.last.group = {true, {}, 7};
  for (const auto& segment : segments) {
    mesh::member_report& member = said.members.emplace_back();
    member.name = "db" + std::to_string(said.members.size());
    member.process.bytes[0] = static_cast<std::uint8_t>(said.members.size());
    member.state = {1000, 1, 1};
    member.links.segment = segment;
  }
  for (mesh::member_report& member : said.members) {
    for (const mesh::member_report& peer : said.members) {
      if (&peer == &member) continue;
      mesh::told_link& told = member.links.mine.emplace_back();
      told.process = peer.process;
      told.round_trip_us = round_trip_us;
      told.sent_bytes = std::uint64_t{member.process.bytes[0]} << 20U;
    }
  }
  return said;
}

std::string distance_warnings(const answer& said, const engine::group_timing& timing = {}) {
  std::string text;
  for (const tls::finding& found : examine_distances(said.members, timing))
    if (found.how != tls::grade::good) text += found.got + "; " + found.change + '\n';
  return text;
}

TEST(Segments, AreNotMentionedIfThereIsOnlyOne) {
  const answer said = group_in({3, 3, std::nullopt});
  EXPECT_THAT(status_for({said}).text + table_of(said.members, false).text,
              Not(testing::ContainsRegex("segment|round trip")));
  EXPECT_TRUE(examine_distances(said.members, {}).empty());
}

TEST(Segments, HaveTheSumOfTheirLinks) {
  const answer said = group_in({2, 1, 1, std::nullopt});
  const std::string status = status_for({said}).text;
  EXPECT_THAT(status, HasSubstr("db4     not known      1000"));
  EXPECT_THAT(status,
              HasSubstr("\n\nsegment 1 - segment 2: round trip 80.0 ms, 5.0 MiB there, 2.0 MiB back\n\n"));
  EXPECT_THAT(table_of(said.members, false).text,
              HasSubstr("; round trip 80.0 ms, 1.0 MiB there, 3.0 MiB back\n"));
}

TEST(Segments, StatusWarnsOfAnArbitratorWithoutItsVote) {
  answer said = group_in({1, 2, 3});
  said.members[2].state = {.weight = 0, .weight_wanted = 1, .is_arbitrator = true};
  const status_table table = status_for({said});
  EXPECT_FALSE(table.is_well);
  EXPECT_THAT(table.text, HasSubstr("the arbitrator db3 has no vote"));
}

TEST(Segments, DoctorNamesThoseThatTheQuorumNeeds) {
  EXPECT_EQ(distance_warnings(group_in({1, 1, 2, 2, 3})), "");
  EXPECT_THAT(distance_warnings(group_in({1, 1, 2, 2})),
              HasSubstr("segment 1 (2 of 4 votes) or segment 2 (2 of 4 votes); add a member"));
  answer weighted = group_in({1, 2, 3});
  weighted.members[1].state = {1000, 2, 2};
  EXPECT_THAT(distance_warnings(weighted), HasSubstr("without segment 2 (2 of 4 votes); set pc.weight"));
  EXPECT_TRUE(examine_distances(group_in({1, 2, std::nullopt}, 0).members, {}).empty()) << "it cannot tell";
}

TEST(Segments, DoctorAdvisesTimeoutsThatFit) {
  EXPECT_EQ(distance_warnings(group_in({0, 0}, 150'000)), "");
  const answer distant = group_in({0, 0}, 250'000);
  EXPECT_THAT(distance_warnings(distant),
              HasSubstr("rotate evs.keepalive_period=PT0.3S evs.suspect_timeout=PT3S"));
  EXPECT_NE(distance_warnings(distant, {100ms, 30s}), "");
  EXPECT_NE(distance_warnings(distant, {300ms, 1s}), "");
  EXPECT_EQ(distance_warnings(distant, {300ms, 3s}), "");
}

}  // namespace
}  // namespace hauberk::tool
