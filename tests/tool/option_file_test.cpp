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
  write("conf.d/10.cnf", "[mysqld]\nwsrep_node_name=db1\n!include " + (folder_ / "last"));
  write("conf.d/30.txt", "wsrep_node_name=db3\n");
  write("last", "[hauberk]\npc.weight=2");
  const std::string path = write(
      "my.cnf", "!includedir conf.d\n!include " + (folder_ / "conf.d/30.txt") + "\n!include 'gone.cnf'\na=1");
  EXPECT_THAT(
      pairs_of(path),
      ElementsAre("wsrep_node_name=db1", "pc.weight=2", "wsrep_node_name=db2", "wsrep_node_name=db3",
                  AllOf(HasSubstr("'!include 'gone.cnf'' is ignored"), HasSubstr("No such file")), "a=1"));
  const auto options =
      read_options(write("it.cnf", "!includedir nowhere/\nsocket.ssl=no"), {"group.name=g; node.name=n"});
  ASSERT_TRUE(options) << options.error().text;
  EXPECT_THAT(options->notes(),
              ElementsAre(AllOf(HasSubstr("nowhere/' is ignored"), HasSubstr("No such file"))));
}

constexpr const char* server_file = R"(
# The server's
[client]
port = 3306
group.name = not-this

[mysqld]
skip-name-resolve
init_connect='SET NAMES utf8; SET a = "b'
datadir=/var/lib/mysql   # its data
basedir = /usr
wsrep-cluster-name="ledger"  # dashes, and a comment
loose-wsrep_node_name = db1
hot_cache.key_buffer_size = 1M
pc.weight = 2
?includedir /no/such/folder
[mysqld_safe]
log-error=/var/log/mysql.err
[MariaDB-10.11]
wsrep_sst_method=rsync
[somebodys-backup]
node.name = x
[hauberk]
socket.ssl = no
)";

TEST_F(OptionFile, OfAServersFileWhatIsOurs) {
  const std::string path = write("my.cnf", server_file);
  EXPECT_THAT(pairs_of(path),
              ElementsAre("datadir=/var/lib/mysql", "wsrep_cluster_name=ledger", "wsrep_node_name=db1",
                          "hot_cache.key_buffer_size=1M", "pc.weight=2", "wsrep_sst_method=rsync",
                          "socket.ssl=no", HasSubstr("the server does not start because of 'pc.weight")));
  const auto read = options::read_option_file(path).value();
  EXPECT_TRUE(read[3].is_shared) << "it may be the server's";
  EXPECT_FALSE(read[6].is_shared);
  EXPECT_EQ(read[6].line, 24U);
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
