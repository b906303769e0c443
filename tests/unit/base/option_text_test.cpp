// Options as people type them: what editors, web pages and database servers leave in a text, and option
// files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/options.hpp"

namespace hauberk::base::options {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

using pairs = std::vector<std::pair<std::string, std::string>>;

pairs pairs_of(const result<std::vector<assignment>>& read) {
  if (!read) return {{"refused", read.error().text}};
  pairs found;
  for (const auto& one : *read) found.emplace_back(one.key, one.value);
  return found;
}
pairs of_string(std::string_view text) { return pairs_of(parse(text)); }
pairs of_file(std::string text) {
  return pairs_of(parse_file(std::move(text), [](const std::string& line) {
    return std::vector<assignment>{{"included", line.substr(line.find(' ') + 1)}};
  }));
}

TEST(OptionText, WhatEditorsAndWebPagesLeave) {
  const pairs expected = {{"a", "1"}, {"b", "x y"}};
  for (const char* text : {
           "\ufeffa=1\nb=x y",                             // a byte-order mark
           "a\u00a0=\u00a01\u00a0\n\u00a0b=x y\u00a0# z",  // no-break spaces
           "\u200ba=1;\u3000b =\u2009x y\u202f",           // and others that nobody sees
           "a='1'; b='x y' # z",                           // single quotes
           "a=1;\\\nb=x \\\r\ny",                          // joined lines
           "a=1; \\\n  \\\n  b=x y \\\n",
       }) {
    EXPECT_EQ(of_string(text), expected) << text;
    EXPECT_EQ(of_file(text), expected) << text;
  }
  EXPECT_EQ(of_string("n=d\u00a0b"), (pairs{{"n", "d\u00a0b"}})) << "inside it is the person's";
  EXPECT_EQ(of_string("n=O'Brien; m='tis; k='a' 'b'"),
            (pairs{{"n", "O'Brien"}, {"m", "'tis"}, {"k", "'a' 'b'"}}));
  EXPECT_EQ(of_string(R"(n='a;b#c "d" \'e\''; m='')"), (pairs{{"n", R"(a;b#c "d" 'e')"}, {"m", ""}}));
  EXPECT_EQ(of_file("a=1\rb=x y\r"), expected) << "line ends of old";
}

TEST(OptionText, ACharacterThatIsCutOffSwallowsNoSeparator) {
  const pairs expected = {{"a", "x\xe2\x80"}, {"b", "2"}};
  EXPECT_EQ(of_string("a=x\xe2\x80;b=2"), expected);
  EXPECT_EQ(of_file("a=x\xe2\x80\nb=2"), expected);
}

TEST(OptionText, Utf16IsCalledByItsName) {
  for (const std::string_view text : {std::string_view("\xff\xfe"
                                                       "a\0=\0",
                                                       6),
                                      std::string_view("\xfe\xff\0a\0=", 6), std::string_view("a\0=\0", 4),
                                      std::string_view("\0a\0=", 4)}) {
    ASSERT_FALSE(parse(text));
    EXPECT_THAT(parse(text).error().text, HasSubstr("UTF-16"));
    EXPECT_THAT(of_file(std::string(text)).front().second, HasSubstr("UTF-16"));
  }
}

TEST(OptionText, SemicolonsBeginCommentsInFiles) {
  const char* text = "a=1\n;b=2\n \t; c=3\nd=4; e=5 ; and so on\nf=6;\\\n;g=7\n";
  EXPECT_EQ(of_file(text), (pairs{{"a", "1"}, {"d", "4"}, {"e", "5"}, {"f", "6"}}));
  EXPECT_EQ(of_string(";b=2\n;c=3"), (pairs{{"b", "2"}, {"c", "3"}})) << "and separate in strings";
  EXPECT_THAT(of_file("a=1;b").front().second, HasSubstr("'b' has no value"));
}

TEST(OptionText, OnlyAFileIncludesOthers) {
  EXPECT_EQ(of_file("!includedir conf.d\na=1"), (pairs{{"included", "conf.d"}, {"a", "1"}}));
  EXPECT_THAT(of_string("!includedir conf.d").front().first, HasSubstr("only an option file can include"));
}

TEST(OptionText, SectionsOfOurOwnAreHeadings) {
  EXPECT_EQ(of_file("[ledger]\ngroup.name = x\n[ tls ] # y\nsocket.ssl = no"),
            (pairs{{"group.name", "x"}, {"socket.ssl", "no"}}));
  EXPECT_THAT(of_file("[ledger]\nquick").front().second, HasSubstr("line 2: 'quick' has no value"));
  EXPECT_THAT(of_file("a=1\n[ledger\nb=1").front().second, HasSubstr("line 2: '[ledger' begins a section"));
  EXPECT_THAT(of_file("!define x").front().second, HasSubstr("expected !include FILE"));
}

pairs nested(const std::string& text) {
  const auto read = parse_file(text, {});
  if (!read || read->size() != 1 || read->front().key != provider_options) return pairs_of(read);
  return pairs_of(parse_provider_options(read->front()));
}

TEST(OptionText, OptionsOfTheProvider) {
  const pairs expected = {{"gcache.size", "1G"}, {"pc.weight", "2"}};
  for (const char* text : {
           R"(wsrep_provider_options="gcache.size=1G; pc.weight=2;")",
           R"(wsrep-provider-options = 'gcache.size=1G;pc.weight="2"' # ours)",
           R"(loose_wsrep_provider_options=gcache.size=1G; pc.weight=2 # ours)",
           "wsrep_provider_options=\"gcache.size=1G;\n  pc.weight=2\"",
           "wsrep_provider_options=\"gcache.size=1G; \\\n # evs.version=1; \\\n  pc.weight=2 \\\n\"",
           "wsrep_provider_options=gcache.size=1G; \\\n  pc.weight=2",
           R"(wsrep_provider_options="gcache.size=1G; pc.weight=\"2\"")",
       })
    EXPECT_EQ(nested(text), expected) << text;
  EXPECT_EQ(of_string("wsrep_provider_options=a=1; b=2"),
            (pairs{{"wsrep_provider_options", "a=1"}, {"b", "2"}}));
  EXPECT_THAT(nested("\nwsrep_provider_options=\"a=1\n ;socket.ssl=no\"").front().second,
              HasSubstr("line 3: a ';' begins a line"));
  EXPECT_THAT(nested("wsrep_provider_options=\"a=1; b\"").front().second, HasSubstr("'b' has no value"));
  EXPECT_THAT(nested("wsrep_provider_options=\"a=1; b=2\nc=3").front().second, HasSubstr("is not closed"));
}

}  // namespace
}  // namespace hauberk::base::options
