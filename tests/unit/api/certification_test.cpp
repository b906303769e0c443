#include "hauberk/certification.hpp"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <random>
#include <vector>

namespace hauberk {
namespace {

/// Keys of the four types, in the order of `certification_keys`.
struct owned_keys {
  std::array<std::vector<std::uint64_t>, 4> by_type;

  [[nodiscard]] certification_keys spans() const { return {by_type[0], by_type[1], by_type[2], by_type[3]}; }
};

owned_keys single_key(std::size_t type, std::uint64_t hash = 7) {
  owned_keys keys;
  keys.by_type.at(type).push_back(hash);
  return keys;
}
constexpr std::size_t reference_type = 1, exclusive_type = 3;

// Stored keys and those of other releases have to meet them.
TEST(Certification, hashes_never_change) {
  EXPECT_EQ(hash_key(""), 0xe220a8397b1dcdafU);
  EXPECT_EQ(hash_key("a row with a long name", hash_key("table")), 0x8e1116570a118699U);
}

TEST(Certification, key_types_meet_as_the_header_says) {
  const std::array<std::string, 4> expected{"--ww", "--wc", "wwcc", "cccc"};
  for (std::size_t earlier = 0; earlier < 4; ++earlier) {
    std::string found;
    for (std::size_t now = 0; now < 4; ++now) {
      certification_index index;
      index.add(1, single_key(earlier).spans());
      const certification second = index.certify(2, single_key(now).spans(), 0);
      found += second.result == certification_result::conflict ? 'c' : second.depends_on == 1 ? 'w' : '-';
    }
    EXPECT_EQ(found, expected.at(earlier));
  }
}

TEST(Certification, transactions_of_one_node_conflict_unless_they_have_held_locks) {
  const owned_keys row = single_key(exclusive_type);
  for (const std::uint32_t sender : {certification_index::without_locks, 5U}) {
    certification_index index;
    EXPECT_EQ(index.certify(1, row.spans(), 0, sender).result, certification_result::passed);
    const certification second = index.certify(2, row.spans(), 0, sender);
    EXPECT_EQ(second.result, sender == 5 ? certification_result::passed : certification_result::conflict);
    EXPECT_EQ(second.depends_on, 1U);
  }
}

TEST(Certification, an_own_reference_does_not_hide_that_of_another_node) {
  certification_index index;
  index.add(1, single_key(reference_type).spans(), 1);
  index.add(2, single_key(reference_type).spans(), 2);
  EXPECT_EQ(index.certify(3, single_key(exclusive_type).spans(), 0, 2).result,
            certification_result::conflict);
}

TEST(Certification, either_limit_ends_a_generation) {
  for (const certification_limits limits : {certification_limits{3, 100}, certification_limits{100, 3}}) {
    certification_index index(0, limits);
    for (position_t position = 1; position <= 6; ++position) {
      EXPECT_EQ(index.horizon(), 0U);
      index.add(position, single_key(exclusive_type, position).spans());
    }
    EXPECT_EQ(index.horizon(), 3U);
    EXPECT_EQ(index.size(), 3U);
    EXPECT_EQ(index.certify(7, single_key(exclusive_type, 3).spans(), 2).result,
              certification_result::too_old);
    EXPECT_EQ(index.certify(8, single_key(exclusive_type, 4).spans(), 3).result,
              certification_result::conflict);
    EXPECT_EQ(index.certify(9, single_key(exclusive_type, 3).spans(), 3).depends_on, 3U);
  }
}

TEST(Certification, an_index_that_is_rebuilt_at_any_position_decides_alike) {
  std::minstd_rand random(1);
  for (const certification_limits limits : {certification_limits{12, 1000}, certification_limits{1000, 9}}) {
    certification_index running(0, limits);
    std::map<position_t, std::pair<owned_keys, std::uint32_t>> stored;
    std::map<certification_result, int> results;
    for (position_t position = 30; position < 3000; position += 1 + random() % 2) {
      certification_index rebuilt(running.horizon(), limits);
      for (const auto& [earlier, passed] : stored) rebuilt.add(earlier, passed.first.spans(), passed.second);

      owned_keys keys;
      for (int i = 0; i < 2; ++i) keys.by_type.at(random() % 4).push_back(random() % 20);
      const position_t seen = position - 1 - random() % 25;
      const auto sender = static_cast<std::uint32_t>(random() % 3);
      const certification expected = running.certify(position, keys.spans(), seen, sender);
      const certification found = rebuilt.certify(position, keys.spans(), seen, sender);
      ASSERT_EQ(found.result, expected.result) << position;
      ASSERT_EQ(found.depends_on, expected.depends_on) << position;
      ASSERT_EQ(rebuilt.horizon(), running.horizon()) << position;

      ++results[expected.result];
      if (expected.result == certification_result::passed) stored[position] = {keys, sender};
      stored.erase(stored.begin(), stored.upper_bound(running.horizon()));
    }
    EXPECT_EQ(results.size(), 3U) << "each result has occurred";
  }
}

}  // namespace
}  // namespace hauberk
