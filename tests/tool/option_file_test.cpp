// Option files on disk: what they include, and what is not read.
#include "api/options/option_file.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "tool/files_test.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

class OptionFile : public test::files_test {
 protected:
  static std::vector<std::string> pairs_of(const std::string& path) {
    const auto read = options::read_option_file(path);
    if (!read) return {read.error().text};
    std::vector<std::string> pairs;
    for (const auto& one : *read) pairs.push_back(one.key + "=" + one.value);
    return pairs;
  }
};

TEST_F(OptionFile, IncludesOthersAsAServerDoes) {
  write("conf.d/20.cnf", "[mysqld]\nwsrep_node_name=db2\n");
  write("conf.d/10.cnf", "[mysqld]\nwsrep_node_name=db1\n!include ../last\n");
  write("conf.d/30.txt", "wsrep_node_name=db3\n");
  write("last", "pc.weight=2");
  const std::string path = write(
      "my.cnf", "!includedir conf.d\n!include " + (folder_ / "conf.d/30.txt") + "\n!include 'gone.cnf'\na=1");
  EXPECT_THAT(pairs_of(path),
              ElementsAre("wsrep_node_name=db1", "pc.weight=2", "wsrep_node_name=db2", "wsrep_node_name=db3",
                          AllOf(HasSubstr("!include 'gone.cnf'="), HasSubstr("No such file")), "a=1"));
  const auto options =
      read_options(write("it.cnf", "!includedir nowhere/\nsocket.ssl=no"), {"group.name=g; node.name=n"});
  ASSERT_TRUE(options) << options.error().text;
  EXPECT_THAT(options->notes(),
              ElementsAre(AllOf(HasSubstr("nowhere/' is ignored"), HasSubstr("No such file"))));
}

TEST_F(OptionFile, WhatIsWrongIsNamedWithItsFile) {
  write("bad.cnf", "a=1\nb\n");
  EXPECT_THAT(
      pairs_of(write("my.cnf", "!include bad.cnf")),
      ElementsAre(AllOf(HasSubstr("my.cnf: "), HasSubstr("bad.cnf: options, line 2: 'b' has no value"))));
  EXPECT_THAT(pairs_of(write("loop.cnf", "!include loop.cnf")), ElementsAre(HasSubstr("without an end")));
}

TEST_F(OptionFile, NothingIsReadBeyondTheLimit) {
  const std::string path = write("image", "a=1\n");
  std::filesystem::resize_file(path, std::uintmax_t{5} << 30U);  // takes no room on the disk
  EXPECT_THAT(pairs_of(path), ElementsAre(HasSubstr("more than 1 MiB")));
  EXPECT_THAT(pairs_of("/dev/zero"), ElementsAre(HasSubstr("more than 1 MiB")));
  EXPECT_THAT(pairs_of(write("my.cnf", "!include image")), ElementsAre(HasSubstr("more than 1 MiB")));
}

}  // namespace
}  // namespace hauberk::tool
