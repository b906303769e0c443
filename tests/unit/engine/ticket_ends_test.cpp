#include "engine/broadcasts/ticket_ends.hpp"

#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

TEST(TicketEnds, TellsEachOfItsOwn) {
  std::vector<std::pair<std::uint64_t, replica::outcome>> told;
  const auto listener = [&](const outcome_item& how) { told.emplace_back(how.ticket, how.result); };
  {
    ticket_ends all;
    for (std::uint64_t ticket = 1; ticket <= 3; ++ticket) all.add(ticket, listener);

    std::vector<item> events;
    events.emplace_back(filler_item{7});
    events.emplace_back(message_item{8, 2, nullptr, {}});
    events.emplace_back(message_item{9, 0, nullptr, {}});  // of another member
    events.emplace_back(outcome_item{1, replica::outcome::never, 0});
    events.emplace_back(outcome_item{4, replica::outcome::never, 0});  // nobody asked
    for (const auto& one : all.take(events)) one.told(one.how);
    EXPECT_TRUE(all.take(events).empty());
    EXPECT_EQ(told.size(), 2U);
    EXPECT_EQ(told[0], std::pair(std::uint64_t{2}, replica::outcome::committed));
    EXPECT_EQ(told[1], std::pair(std::uint64_t{1}, replica::outcome::never));
  }
  ASSERT_EQ(told.size(), 3U);
  EXPECT_EQ(told[2], std::pair(std::uint64_t{3}, replica::outcome::unknown));
}

}  // namespace
}  // namespace hauberk::engine
