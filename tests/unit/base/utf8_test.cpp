#include "base/utf8.hpp"

#include <gmock/gmock.h>

namespace hauberk::base {
namespace {

const std::string mark = "\xef\xbf\xbd";

TEST(Utf8, WhatIsUtf8Stays) {
  for (const std::string text : {"", "plain", "gr\u00f6\u00dfe", "\xe6\x97\xa5\xe6\x9c\xac",
                                 "\xf0\x9f\xa6\x86", "\xed\x9f\xbf\xee\x80\x80\xf4\x8f\xbf\xbf\x7f"})
    EXPECT_EQ(as_utf8(text), text);
  const std::string zero("a\0b", 3);
  EXPECT_EQ(as_utf8(zero), zero);
}

TEST(Utf8, EachSequenceThatIsNoneGetsAMark) {
  EXPECT_EQ(as_utf8("gr\xf6\xdf"
                    "e"),
            "gr" + mark + mark + "e");          // Latin-1
  EXPECT_EQ(as_utf8("\xe6\x97"), mark);         // cut
  EXPECT_EQ(as_utf8("\xe6\x97 "), mark + " ");  // and followed by something else
  // Longer than it has to be, twice; a surrogate; beyond the last character.
  for (const char* wrong : {"\xc0\xaf", "\xe0\x9f\xbf", "\xed\xa0\x80", "\xf4\x90\x80\x80"})
    EXPECT_THAT(as_utf8(wrong), testing::MatchesRegex("(" + mark + ")+"));
  EXPECT_EQ(as_utf8("\xff\x80"
                    "a"),
            mark + mark + "a");
}

}  // namespace
}  // namespace hauberk::base
