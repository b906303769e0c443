#include "tool/garb_file.hpp"

#include <gmock/gmock.h>

#include <fstream>

#include "base/random.hpp"
#include "support/certificates.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

/// Of a file with this text: the values of four options, or why it is refused.
std::string garb_settings(const std::string& text) {
  const test::temp_dir folder;
  std::ofstream(folder / "garb") << text;
  const auto read = read_options(folder / "garb", {});
  if (!read) return read.error().text;
  return *read->get("group.name") + "|" + *read->get("gmcast.peers") + "|" + *read->get("pc.weight") + "|" +
         *read->get("node.state_dir");
}

TEST(GarbFile, MeansTheSameHoweverItIsTyped) {
  for (const char* text :
       {"GALERA_NODES=\"a:1 b\"\nGALERA_GROUP=\"my shop\"\nGALERA_OPTIONS=\"pc.weight=2;base_dir=/tmp\"\n",
        "\xef\xbb\xbfGALERA_NODES='a:1, b'\r\nGALERA_GROUP='my shop' # ours\r\nGALERA_OPTIONS=pc.weight=2",
        "# GALERA_GROUP=\"x\"\n  export GALERA_NODES=a:1,b;\nGALERA_GROUP=old\nGALERA_GROUP='my shop'\n"
        "GALERA_OPTIONS=\"gcs.fc_single_primary=yes; \\\n pc.weight=2\"\nLOG_FILE=/var/log/garb.log\n",
        "GALERA_NODES=\"a:1\r\n  b\"\r\n\r\nGALERA_GROUP=\"my \\\r\nshop\"  \r\n"
        "GALERA_OPTIONS='pc.weight=2'\nWORK_DIR=\n"})
    EXPECT_THAT(garb_settings(text), testing::MatchesRegex(R"(my shop\|a:1,+b\|2\|/var/lib/hauberk)"))
        << text;
}

TEST(GarbFile, MayNameTheStateFolder) {
  EXPECT_EQ(garb_settings("GALERA_NODES=a\nGALERA_GROUP=g\nGALERA_OPTIONS='node.state_dir=/srv/own'"),
            "g|a|1|/srv/own");
}

TEST(GarbFile, IsRefusedWithItsTrueCause) {
  for (const auto& [text, cause] : std::initializer_list<std::pair<std::string, const char*>>{
           {"GALERA_NODES=a", "GALERA_GROUP is not set"},
           {"GALERA_NODES=\"\"\nGALERA_GROUP=g", "GALERA_NODES is not set"},
           {"GALERA_GROUP=g\nGALERA_NODES = a", "line 2: expected NAME="},
           {"GALERA_GROUP=g\nGALERA_NODES=a b", "line 2: expected NAME="},
           {"GALERA_GROUP=\"g\n\n", "line 1: the quote in the value of GALERA_GROUP is not closed"},
           {"GALERA_GROUP=$(hostname)", "no shell reads this file"},
           {"GALERA_GROUP=\"`hostname`\"", "no shell reads this file"},
           {"GALERA_GROUP=g\nGALERA_NODES=a\nGALERA_OPTIONS='gcs.fc_mimit=1'", "line 3: unknown option"},
           {"A=a\nGALERA_NODES=\"${A}\"", "line 2: no shell reads this file"},
           {"GALERA_GROUP=my\\ shop", "no shell reads this file"},
           {"GALERA_GROUP='my 'shop", "line 1: expected NAME="},
           {"GALERA_NODES=a; GALERA_GROUP=g", "line 1: expected NAME="}})
    EXPECT_THAT(garb_settings(text), testing::HasSubstr(cause)) << text;
}

TEST(GarbFile, AnyTextIsReadOrRefusedInOneLine) {
  const std::vector<std::string> pieces{"GALERA_NODES=",
                                        "GALERA_GROUP=",
                                        "a",
                                        " ",
                                        "\n",
                                        "\r",
                                        "\"",
                                        "'",
                                        "\\",
                                        "$",
                                        "${",
                                        "}",
                                        "`",
                                        "#",
                                        ";",
                                        "=",
                                        "export ",
                                        std::string(1, '\0')};
  base::random chance(34);
  int read = 0;
  for (int round = 0; round < 20000; ++round) {
    std::string text = "GALERA_NODES=a\nGALERA_GROUP=";
    for (auto count = chance.next() % 8; count > 0; --count) text += pieces[chance.next() % pieces.size()];
    const auto lines = read_garb(text, "garb");
    if (lines)
      ++read;
    else
      ASSERT_EQ(lines.error().text.find('\n'), std::string::npos) << text;
  }
  EXPECT_GT(read, 1000);
}

}  // namespace
}  // namespace hauberk::tool
