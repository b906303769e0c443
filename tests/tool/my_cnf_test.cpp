// A server's option files: the tool reads them as MariaDB's own `my_print_defaults` does.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "base/random.hpp"
#include "tool/files_test.hpp"
#include "tool/options.hpp"
#include "tool/server_file.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::tool {
namespace {

using testing::HasSubstr;

class MyCnf : public test::files_test {
 protected:
  static my_cnf read(const std::string& path) {
    return read_my_cnf(path, [](std::string_view group) { return group == "mysqld"; }).value_or(my_cnf());
  }
  /// An option of a server with our provider, whose file ends with these lines.
  std::string option(const std::string& lines, std::string_view key = "group.name") {
    const auto read =
        read_options(write("my.cnf",
                           "[mysqld]\nwsrep_provider=/x/libhauberk_wsrep.so\nwsrep_cluster_address=gcomm://"
                           "a\nwsrep_cluster_name=first\n" +
                               lines),
                     {});
    return read ? *read->get(key) : read.error().text;
  }

  std::string_view pick(std::initializer_list<std::string_view> from) {
    return *std::next(from.begin(), static_cast<std::ptrdiff_t>(dice_.below(from.size())));
  }
  std::string random_line(bool includes) {
    std::string line(pick({"", "", "", " ", "\t"}));
    const std::uint64_t kind = dice_.below(20);
    if (kind < 3)
      return line += pick({"[mysqld]", "[MySQLd ] # x", "[ mysqld]", "[mysqld2]", "[client]", "[mysqld]x=1",
                           "[mysqld.a]"});
    if (kind == 3) return line += pick({"# a=1", "; a=1", "", "!other", "!includes x"});
    if (kind == 4 && dice_.percent(10)) return line += pick({"[mysqld", "!includedir /no/such/folder"});
    if (kind == 5 && includes)
      return line += std::string(pick({"!include ", "! include\t", "!includedir "})) + (folder_ / "more") +
                     std::string(pick({"", "/", "/a.cnf", "/c.txt ", "/none"}));
    line += pick({"name", "a-b_c", "loose-x.y", "N"});
    if (dice_.percent(90)) line += pick({"=", " = ", "=\t"});
    for (std::uint64_t left = dice_.below(7); left > 0; --left)
      line += pick({"x",  "y z",  " ",    "\"",  "\"",  "'",   "'",   "#",   " #",  ";",        "=",
                    "\\", "\\\\", "\\\"", "\\'", "\\s", "\\n", "\\t", "\\b", "\\p", "\xc3\xa0", "\xc2\xa0"});
    return dice_.below(300) == 0 ? line + std::string(4080 + dice_.below(20), 'w') : line;
  }
  std::string random_file(bool includes) {
    std::string text(dice_.percent(90) ? "[mysqld]\n" : pick({"", "\xef\xbb\xbf[mysqld]\n"}));
    const std::string_view end = pick({"\n", "\n", "\r\n"});
    for (std::uint64_t left = dice_.below(12); left > 0; --left) (text += random_line(includes)) += end;
    if (dice_.percent(30)) text += random_line(includes);
    return text;
  }

  base::random dice_{1};
};

TEST_F(MyCnf, GeneratedFilesMeanWhatTheyMeanToMariaDb) {
  if (test::run("my_print_defaults --version").status != 0)
    GTEST_SKIP() << "it needs MariaDB's my_print_defaults";
  for (int round = 0; round < 400; ++round) {
    std::string texts;
    for (const char* name : {"more/b.cnf", "more/a.cnf", "more/c.txt", "my.cnf"}) {
      const std::string text = random_file(name == std::string_view("my.cnf"));
      write(name, text);
      texts += std::string("--- ") + name + "\n" + text + "\n";
    }
    const std::string path = folder_ / "my.cnf";
    const test::outcome said = test::run("my_print_defaults --defaults-file=" + path + " mysqld 2>/dev/null");
    const my_cnf ours = read(path);
    // That program does not know the server's variables.
    const bool is_refused = std::ranges::any_of(ours.flaws, [](const my_cnf::flaw& one) {
      return one.problem.starts_with("the server does not start") &&
             one.change.find("no such variable") == std::string::npos;
    });
    ASSERT_EQ(is_refused, said.status != 0) << texts;
    std::string arguments;
    for (const my_cnf::setting& one : ours.settings)
      arguments += "--" + one.name + (one.value ? "=" + *one.value : "") + "\n";
    if (is_refused) continue;
    ASSERT_EQ(arguments, said.text) << texts;
  }
}

TEST_F(MyCnf, ACommandGetsTheValuesThatTheProviderGets) {
  for (const auto& [lines, name] : std::initializer_list<std::pair<const char*, const char*>>{
           {"wsrep_cluster_name=shop#old", "shop"},
           {"wsrep_cluster_name=shop;", "shop;"},
           {"wsrep_cluster_name=east\\prod", "east\\prod"},
           {"LOOSE-WSREP-CLUSTER-N=shop", "shop"},
           {"[mysqld2]\nwsrep_cluster_name=other", "first"},
           {"!include my.cnf", "first"},
           {"[hauberk]\ngroup.name=own", "own"},
           {"loose-group.name=own", "own"}})
    EXPECT_EQ(option(lines), name) << lines;
  EXPECT_EQ(option("wsrep_provider_options=pc.weight=3#heavy", "pc.weight"), "3");
  EXPECT_THAT(option("[hauberk]\n\nwords"), HasSubstr("line 7"));
}

TEST_F(MyCnf, AFileThatStopsTheServerStillServesACommand) {
  const std::string lines = "wsrep_provider_options=\"pc.weight=3;\n  gmcast.segment=2\"";
  EXPECT_EQ(option(lines, "gmcast.segment"), "2");
  const my_cnf said = read(folder_ / "my.cnf");
  ASSERT_EQ(said.flaws.size(), 1U);
  EXPECT_TRUE(said.flaws.front().problem.starts_with("the server does not start"));
  EXPECT_THAT(said.flaws.front().what, HasSubstr("'gmcast.segment' in " + (folder_ / "my.cnf") + ", line 6"));
}

TEST_F(MyCnf, AFileThatTheServerSkipsIsNamed) {
  const std::string more =
      write("more.cnf", "\xef\xbb\xbf[mysqld]\r\nwsrep_provider=/x/libhauberk_wsrep.so\r\n");
  EXPECT_TRUE(read_options(more, {})) << "named itself, it is read";
  EXPECT_TRUE(read_options(write("mac.cnf", "[mysqld]\rwsrep_provider=/x/libhauberk_wsrep.so\r"), {}));
  const auto refused = read_options(write("my.cnf", "[mysqld]\nport=1\n!include " + more), {});
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().text, HasSubstr("more.cnf, which has a byte-order mark"));
}

TEST_F(MyCnf, GroupsOfOtherVersionsAreLeftOut) {
  const auto of_11_8 = options::server_groups([] { return "11.8"; });
  for (const char* name : {"mysqld", "galera", "mysqld-11.8", "mariadb-11.8", "mariadbd-11"})
    EXPECT_TRUE(of_11_8(name)) << name;
  for (const char* name :
       {"mariadb-10.11", "mariadb-12", "mysqld-11", "mariadb-1", "mariadb-client", "mysqld2"})
    EXPECT_FALSE(of_11_8(name)) << name;
  EXPECT_TRUE(options::server_groups()("mariadb-10.11"));
}

TEST_F(MyCnf, AnOptionalFolderIsReadAndMayBeMissing) {
  write("more/a.cnf", "[mysqld]\nwsrep_cluster_name=included\n");
  EXPECT_EQ(option("?includedir " + (folder_ / "more")), "included");
  EXPECT_EQ(option("?includedir " + (folder_ / "none") + "\nwsrep_cluster_name=later"), "later");
  EXPECT_TRUE(read(folder_ / "my.cnf").flaws.empty());
}

TEST_F(MyCnf, FilesThatIncludeEachOtherEndSoon) {
  std::string lines;
  for (int i = 0; i < 10; ++i) lines += "!include " + (folder_ / "my.cnf") + "\n";
  EXPECT_FALSE(read_my_cnf(write("my.cnf", lines), [](std::string_view /*group*/) { return true; }));
}

}  // namespace
}  // namespace hauberk::tool
