// Round trips between two nodes whose clocks differ.
#include "engine/status/round_trips.hpp"

#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

class RoundTrips : public testing::Test {
 protected:
  static mesh::link_report report_of(round_trips& node, base::time_point now, const uuid& peer) {
    mesh::link_report report;
    report.mine.emplace_back().process = peer;
    node.fill(now, report);
    return report;
  }
  /// Returns the round trip that the near node reports afterwards.
  std::uint32_t exchange(base::duration each_way) {
    constexpr base::duration skew = 7h, held = 700ms;
    far_.handle_report(now_ + each_way + skew, far_id_, near_id_, report_of(near_, now_, far_id_));
    const auto answer = report_of(far_, now_ + each_way + held + skew, near_id_);
    now_ += 2 * each_way + held;
    near_.handle_report(now_, near_id_, far_id_, answer);
    return report_of(near_, now_, far_id_).mine[0].round_trip_us;
  }

  const uuid near_id_{{1}}, far_id_{{2}};
  round_trips near_, far_;
  base::time_point now_{1h};
};

TEST_F(RoundTrips, AreTheShortestOfTheLastMeasurements) {
  EXPECT_EQ(exchange(40ms), 80'000U);
  for (std::size_t i = 1; i < round_trips::samples_max; ++i) EXPECT_EQ(exchange(90ms), 80'000U);
  EXPECT_EQ(exchange(90ms), 180'000U);
  EXPECT_FALSE(near_.is_report_due(now_ + 900ms));
  EXPECT_TRUE(near_.is_report_due(now_ + 1s));
}

TEST_F(RoundTrips, IgnoreMissingEchoesAndThoseFromTheFuture) {
  auto report = report_of(far_, now_, near_id_);
  near_.handle_report(now_, near_id_, far_id_, report);
  report.mine[0].echo_us = UINT64_MAX;
  near_.handle_report(now_, near_id_, far_id_, report);
  EXPECT_EQ(report_of(near_, now_, far_id_).mine[0].round_trip_us, 0U);
}

}  // namespace
}  // namespace hauberk::engine
