// Members share what the group may have in flight by what each has sent lately.
#include "engine/broadcasts/send_share.hpp"

#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

TEST(SendShare, BeginsWithAnEqualPartAndNeverHasLess) {
  send_share share(3600);
  EXPECT_EQ(share.bytes(10, 9), 100U);
  share.note_delivered(100000, false);
  EXPECT_EQ(share.bytes(10, 9), 100U);
  EXPECT_EQ(share.bytes(10, 0), 900U) << "before the first view";
  EXPECT_EQ(share.bytes(900, 9), 200U) << "a large send window counts";
}

TEST(SendShare, WhoSendsAloneSoonHasAllAndGivesItUpToOthers) {
  send_share share(3600);
  share.note_delivered(100000, false);
  for (int i = 0; i < 90; ++i) share.note_delivered(100, true);
  EXPECT_GT(share.bytes(10, 9), 850U);
  for (int i = 0; i < 900; ++i) share.note_delivered(10, i % 3 == 0);
  EXPECT_NEAR(static_cast<double>(share.bytes(10, 9)), 300, 15);
}

}  // namespace
}  // namespace hauberk::engine
