// How long this node's broadcasts are in flight.
#include <gtest/gtest.h>

#include "engine/broadcasts/own_broadcasts.hpp"

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

TEST(FlightTimes, EachTicketHasTheTimeOfItsBatch) {
  flight_times flights;
  const base::time_point start{};
  flights.note(3, start + 1s);
  flights.note(4, start + 2s);
  EXPECT_EQ(flights.land(1), start + 1s);
  EXPECT_EQ(flights.land(3), start + 1s);
  EXPECT_EQ(flights.land(4), start + 2s);
  flights.note(9, start + 3s);
  EXPECT_EQ(flights.land(9), start + 3s) << "those between ended otherwise";
  EXPECT_FALSE(flights.land(10)) << "never taken up";
}

}  // namespace
}  // namespace hauberk::engine
