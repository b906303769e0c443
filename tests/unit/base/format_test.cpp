#include "base/format.hpp"

#include <gtest/gtest.h>

#include <array>
#include <limits>
#include <set>

namespace hauberk::base {
namespace {

TEST(format, numbers_and_texts) {
  EXPECT_EQ(fmt::format("{} has {:04o}, {:.3g} s, {}", std::string("a{}"), 420, 1.2345, 0.1),
            "a{} has 0644, 1.23 s, 0.1");
}

TEST(format, join_puts_the_separator_between_all_items) {
  using texts = std::vector<std::string>;
  EXPECT_EQ(join(texts{}, ", "), "");
  EXPECT_EQ(join(texts{"a"}, ", "), "a");
  EXPECT_EQ(join(texts{"", "{}", std::string(1, '\0')}, ","), std::string(",{},") + '\0');
  EXPECT_EQ(join(std::set<std::string_view>{"b", "a"}, "; "), "a; b");
}

TEST(format, join_takes_a_member_or_a_function) {
  using item = std::pair<std::string, int>;
  const std::array items{item{"a", 1}, item{"b", 2}};
  EXPECT_EQ(join(items, ", ", &item::first), "a, b");
  EXPECT_EQ(join(items, "+", [](const item& each) { return std::to_string(each.second); }), "1+2");
}

TEST(format, hex_has_two_digits_for_each_byte) {
  const std::array bytes{std::byte{0}, std::byte{0x0a}, std::byte{0xff}};
  EXPECT_EQ(hex({}), "");
  EXPECT_EQ(hex(bytes), "000aff");
  EXPECT_EQ(upper_hex(bytes, ":"), "00:0A:FF");
}

TEST(format, dates_are_in_utc) {
  EXPECT_EQ(utc_text(0, "%Y-%m-%d %H:%M:%S UTC"), "1970-01-01 00:00:00 UTC");
  EXPECT_EQ(utc_text(-1, "%Y%m%d%H%M%SZ"), "19691231235959Z");
  EXPECT_EQ(utc_text(253402300799, "%Y-%m-%dT%H:%M:%S"), "9999-12-31T23:59:59");
  EXPECT_EQ(utc_text(std::numeric_limits<std::int64_t>::max(), "%Y"), "");
}

}  // namespace
}  // namespace hauberk::base
