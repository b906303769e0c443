// Whom a joiner asks for a copy of the state.
#include "engine/streams/donors.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

using testing::ElementsAre;

TEST(Donors, OfEqualOnesJoinersBeginWithDifferentOnes) {
  const std::vector<donor> all{{"db3"}, {"db1"}, {"db2"}};
  EXPECT_THAT(in_order(all, "db0", {}, {}), ElementsAre("db1", "db2", "db3"));
  EXPECT_THAT(in_order(all, "db1b", {}, {}), ElementsAre("db2", "db3", "db1"));
  EXPECT_THAT(in_order(all, "db4", {}, {}), ElementsAre("db1", "db2", "db3"));
}

TEST(Donors, TheMostAdvancedComesAfterThePreferredAndBeforeWhoHasFailed) {
  const std::vector<donor> all{{"db1", 9000}, {"db2", 20}, {"db3"}, {"db4", 500}};
  EXPECT_THAT(in_order(all, "db0", {}, {}), ElementsAre("db3", "db2", "db4", "db1"));
  EXPECT_THAT(in_order(all, "db0", {"db1", "db9"}, {"db3"}), ElementsAre("db1", "db2", "db4", "db3"));
  EXPECT_THAT(in_order(all, "db0", {"db1"}, {"db1", "db3"}), ElementsAre("db2", "db4", "db1", "db3"));
}

TEST(Donors, TheOwnSegmentComesAfterThePreferredAndBeforeTheMostAdvanced) {
  const std::vector<donor> all{{"db1", 0, true}, {"db2", 9000}, {"db3", 20, true}};
  EXPECT_THAT(in_order(all, "db0", {}, {}), ElementsAre("db2", "db1", "db3"));
  EXPECT_THAT(in_order(all, "db0", {"db3"}, {}), ElementsAre("db3", "db2", "db1"));
  EXPECT_THAT(in_order(all, "db0", {}, {"db2"}), ElementsAre("db1", "db3", "db2"));
}

TEST(Donors, TheLeaderIsTheLastOfItsSegment) {
  const std::vector<donor> all{{.name = "db1", .is_leader = true}, {.name = "db2", .is_far = true}, {"db3"}};
  EXPECT_THAT(in_order(all, "db0", {}, {}), ElementsAre("db3", "db1", "db2"));
}

}  // namespace
}  // namespace hauberk::engine
