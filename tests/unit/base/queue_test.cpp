// The queue does what `std::deque` does, at both ends and across its chunks.
#include "base/queue.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <memory>

#include "base/random.hpp"

namespace hauberk::base {
namespace {

TEST(Queue, AgreesWithTheStandardOne) {
  random chance(1);
  queue<std::size_t> ours;
  std::deque<std::size_t> theirs;
  for (int round = 0; round < 4000; ++round) {
    const std::uint64_t step = chance.below(4);
    for (std::uint64_t i = chance.below(chance.percent(50) ? 3 : 700); i > 0; --i) {
      const std::size_t value = chance.next();
      if (step == 0) {
        ours.push_back(std::size_t{value});
        theirs.push_back(value);
      } else if (step == 1) {
        ours.push_front(std::size_t{value});
        theirs.push_front(value);
      } else if (step == 2 && !theirs.empty()) {
        ASSERT_EQ(ours.pop_back(), theirs.back());
        theirs.pop_back();
      } else if (!theirs.empty()) {
        ASSERT_EQ(ours.pop_front(), theirs.front());
        theirs.pop_front();
      }
    }
    ASSERT_EQ(ours.size(), theirs.size());
    for (std::size_t i = 0; i < theirs.size(); i += 97) ASSERT_EQ(ours[i], theirs[i]);
  }
}

TEST(Queue, KeepsAddressesAndOwnsOnlyWhatIsInIt) {
  const auto counted = std::make_shared<int>();
  queue<std::shared_ptr<int>> all;
  all.push_back(std::shared_ptr(counted));
  const auto* first = &all.front();
  for (int i = 0; i < 5000; ++i) all.push_back(std::shared_ptr(counted));
  EXPECT_EQ(&all.front(), first);
  all.pop_front();
  all.pop_back();
  EXPECT_EQ(counted.use_count(), 5000);
  all = {};
  EXPECT_EQ(counted.use_count(), 1);
}

}  // namespace
}  // namespace hauberk::base
