// What tools read of a server, apart from any group.
#include <gmock/gmock.h>

#include "wsrep/commit/counters.hpp"
#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {
namespace {

TEST(ShownMembers, HaveArbitratorsLastOnceAllServersCountThatWay) {
  view now;
  now.members.resize(3);
  now.members[0].card = server_card{.server = {}, .name = "younger", .incoming = "", .started = 9}.text();
  now.members[1].name = "arbitrator";
  now.members[1].arbitrator = true;
  now.members[2].card = server_card{.server = {}, .name = "older", .incoming = "", .started = 5}.text();
  std::string names;
  for (const server_card& one : sorted_cards(now)) names += one.name + " ";
  EXPECT_EQ(names, "older younger arbitrator ");
}

TEST(RoundTrips, AreThoseOfThePresentMinute) {
  const os::instant start = os::instant() + std::chrono::hours(1);
  const minute_tally trips;
  trips.at(start).add(900);
  trips.at(start + std::chrono::seconds(59)).add(100);
  EXPECT_EQ(trips.at(start + std::chrono::seconds(59)).mean(), 500);
  EXPECT_EQ(trips.at(start + std::chrono::seconds(61)).count(), 0U);
}

}  // namespace
}  // namespace hauberk::wsrep
