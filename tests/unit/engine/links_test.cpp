#include "engine/links/links.hpp"

#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

uuid linked(std::uint8_t n) {
  uuid made;
  made.bytes[0] = n;
  return made;
}

std::shared_ptr<const wire::encoded> frame(std::size_t bytes, bool is_bulk) {
  auto made = std::make_shared<wire::encoded>();
  made->bytes = bytes;
  made->is_bulk = is_bulk;
  return made;
}

TEST(Links, KnowsBothWays) {
  links all;
  all.add(linked(1), 10);
  all.add(linked(2), 20);
  EXPECT_EQ(all.connection_of(linked(2)), 20U);
  EXPECT_EQ(all.process_of(10), linked(1));
  all.remove(linked(1));
  EXPECT_FALSE(all.connection_of(linked(1)));
  EXPECT_FALSE(all.process_of(10));
  EXPECT_EQ(all.size(), 1U);
}

TEST(Links, GivesBackExactlyTheCreditThatWasGiven) {
  links all;
  all.add(linked(1), 10);
  all.queue(linked(1), frame(700, true), 0, 1000);  // compressed: fewer bytes than credit
  all.queue(linked(1), frame(50, false), 1, 0);     // control is not reported
  all.queue(linked(1), frame(300, true), 0, 290);
  EXPECT_EQ(all.written(10, 699), 0U);
  EXPECT_EQ(all.written(10, 1), 1000U);
  EXPECT_EQ(all.written(10, 300), 290U);
  EXPECT_EQ(all.written(10, 0), 0U);
}

TEST(Links, GivesBackSeveralFramesAtOnceAndEachLinkItsOwn) {
  links all;
  all.add(linked(1), 10);
  all.add(linked(2), 20);
  const auto shared = frame(100, true);
  for (int i = 0; i < 3; ++i) {
    all.queue(linked(1), shared, 0, 90);
    all.queue(linked(2), shared, 0, 90);
  }
  EXPECT_EQ(all.written(10, 250), 180U);
  EXPECT_EQ(all.written(20, 300), 270U);
  EXPECT_EQ(all.written(10, 50), 90U);
}

TEST(Links, ReportsOfAnOldLinkMeanNothing) {
  links all;
  all.add(linked(1), 10);
  all.queue(linked(1), frame(100, true), 0, 90);
  all.remove(linked(1));
  all.add(linked(1), 11);
  EXPECT_EQ(all.written(10, 100), 0U);
  EXPECT_EQ(all.written(11, 100), 0U);
  all.queue(linked(3), frame(100, true), 0, 90);  // no link: dropped
  EXPECT_EQ(all.size(), 1U);
  EXPECT_EQ(all.connection_of(linked(1)), 11U);
}

}  // namespace
}  // namespace hauberk::engine
