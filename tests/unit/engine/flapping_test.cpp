// Whose name is lost too often.
#include "engine/calls/flapping.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

using testing::ElementsAre;
using testing::Field;
using testing::IsEmpty;
using namespace std::chrono_literals;

replica::view without(const std::string& name) {
  replica::view made;
  replica::member gone;
  gone.name = name;
  made.lost.push_back(gone);
  return made;
}

const base::time_point first_day{24h};

TEST(Flapping, IsALossTooManyWithinAnHour) {
  flapping known(3);
  EXPECT_THAT(known.hear(first_day, without("db3")), IsEmpty());
  EXPECT_THAT(known.hear(first_day + 10min, without("db2")), IsEmpty());
  EXPECT_THAT(known.hear(first_day + 20min, without("db3")), IsEmpty());
  EXPECT_THAT(known.hear(first_day + 59min, without("db3")),
              ElementsAre(Field(&replica::member::name, "db3")));
  EXPECT_THAT(known.hear(first_day + 60min, without("db3")), IsEmpty()) << "allowed again it begins anew";
}

TEST(Flapping, ForgetsWhatWasLongAgo) {
  flapping known(2);
  EXPECT_THAT(known.hear(first_day, without("db3")), IsEmpty());
  EXPECT_THAT(known.hear(first_day + 61min, without("db3")), IsEmpty());
  EXPECT_THAT(known.hear(first_day + 62min, without("db3")), testing::SizeIs(1));
}

TEST(Flapping, IsNobodyUnlessAskedFor) {
  flapping known(0);
  for (int i = 0; i < 100; ++i) EXPECT_THAT(known.hear(first_day, without("db3")), IsEmpty());
}

}  // namespace
}  // namespace hauberk::engine
