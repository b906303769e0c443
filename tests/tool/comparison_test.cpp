#include "tool/bench/comparison.hpp"

#include <gtest/gtest.h>

namespace hauberk::tool {
namespace {

/// The machine's speed varies threefold between the rounds.
candidate costing(const std::string& name, double factor, bool is_advisable = true) {
  candidate made{name, is_advisable};
  for (const double base : {1.0, 3.0, 1.5, 1.0, 2.0, 1.1, 2.5, 1.0, 1.2})
    made.cpu_seconds_per_gib.push_back(base * factor);
  return made;
}

TEST(Comparison, ADifferenceCountsIfNearlyEveryRoundShowsIt) {
  const candidate cheap = costing("cheap", 1);
  candidate dear = costing("dear", 1.1);
  EXPECT_FALSE(is_dearer(costing("alike", 1.02), cheap));
  EXPECT_FALSE(is_dearer(cheap, dear));
  dear.cpu_seconds_per_gib[0] = 0.5;
  EXPECT_TRUE(is_dearer(dear, cheap));
  dear.cpu_seconds_per_gib[1] = 0.5;
  EXPECT_FALSE(is_dearer(dear, cheap));
}

TEST(Comparison, TheDefaultCipherStaysUnlessAnAdvisableOneIsCheaper) {
  std::vector all{costing("default", 1), costing("alike", 0.99), costing("plain", 0.3, false)};
  EXPECT_EQ(best_cipher(all).name, "default");
  all.push_back(costing("cheaper", 0.7));
  EXPECT_EQ(best_cipher(all).name, "cheaper");
}

TEST(Comparison, CompressionIsChosenByTheLine) {
  std::vector<candidate> all{
      {"none", true, {2000}}, {"fast", true, {400}, {}, 2}, {"tight", true, {40}, {}, 4}};
  EXPECT_EQ(best_compression(all, 0).name, "none");
  EXPECT_EQ(best_compression(all, 10'000).name, "none");
  EXPECT_EQ(best_compression(all, 1000).name, "fast");
  EXPECT_EQ(best_compression(all, 50).name, "tight");
  all[1].ratio = all[2].ratio = 1.05;
  EXPECT_EQ(best_compression(all, 50).name, "none");
}

}  // namespace
}  // namespace hauberk::tool
