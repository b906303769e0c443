// `hauberk setup`, and what `hauberk doctor` says about a server's own settings.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <regex>

#include "tool/process.hpp"
#include "unit/tls/shell.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class ClusterSetup : public testing::Test {
 protected:
  /// What it has printed, which must come with `code`.
  static std::string tool(std::vector<std::string> arguments, int code = 0) {
    process one(std::move(arguments));
    one.end_input();
    EXPECT_EQ(one.wait_exit(), code) << one.out() << one.err();
    return one.out() + one.err();
  }
  std::string set_up(std::vector<std::string> servers, int code = 0) {
    servers.insert(servers.begin(), {"setup", "--dir", path("")});
    return tool(std::move(servers), code);
  }
  [[nodiscard]] std::string path(const std::string& name) const { return folder_ / ("my cluster/" + name); }

  /// Each check that is not good, as GRADE:CHECK, for the file of db1 with these lines behind it.
  std::string doctor_says(const std::string& lines, int code = 0) {
    const std::string installed = std::regex_replace(content_of(path("db1/90-hauberk.cnf")),
                                                     std::regex("/etc/mysql/hauberk"), path("db1"));
    std::ofstream(folder_ / "my.cnf")
        << installed << "[mysqld]\ndatadir=" << folder_.path() << "\nwsrep_cluster_address=gcomm://\n"
        << lines;
    std::istringstream said(tool({"doctor", "--json", "--config", folder_ / "my.cnf"}, code));
    std::string found;
    for (std::string line; std::getline(said, line);) {
      const auto one = nlohmann::json::parse(line);
      if (one["event"] != "check" || one["grade"] == "good" || one["check"] == "clock") continue;
      found += one["grade"].get<std::string>() + ":" + one["check"].get<std::string>() + " ";
    }
    return found;
  }

  temp_dir folder_;
};

TEST_F(ClusterSetup, GivesEachServerItsOwnKeyAndNoOther) {
  EXPECT_THAT(set_up({"db1", "db2,10.0.0.2", "db3,fd00::3"}), HasSubstr("At db1 only"));
  std::vector<std::string> names;
  for (const auto& one : std::filesystem::directory_iterator(path("db3")))
    names.push_back(one.path().filename());
  EXPECT_THAT(names, testing::UnorderedElementsAre("ca.pem", "db3.pem", "db3-key.pem", "90-hauberk.cnf",
                                                   "install.sh"));
  for (const char* closed : {"authority", "db3", "db3/db3-key.pem"})
    EXPECT_EQ(static_cast<unsigned>(std::filesystem::status(path(closed)).permissions()) & 077U, 0U)
        << closed;
  EXPECT_EQ(run("openssl verify -verify_hostname db3 -CAfile '" + path("db1/ca.pem") + "' '" +
                path("db3/db3.pem") + "'")
                .status,
            0);
  const std::string lines = content_of(path("db3/90-hauberk.cnf"));
  EXPECT_THAT(lines, HasSubstr("\nwsrep_cluster_address=gcomm://db1,10.0.0.2,[fd00::3]\n"));
  EXPECT_THAT(lines, HasSubstr("\nwsrep_node_address=[fd00::3]\n"));
  EXPECT_EQ(doctor_says(""), "");
}

TEST_F(ClusterSetup, CanBeRepeatedForMoreServersAndAfterARenewal) {
  EXPECT_THAT(set_up({"db1", "db2"}), HasSubstr("needs three members"));
  const std::string key = content_of(path("db1/db1-key.pem")), renewed = content_of(path("db2/db2-key.pem"));
  tool({"certs", "renew", "db2", "--dir", path("authority")});
  EXPECT_THAT(set_up({"db1", "db2", "db3"}), HasSubstr("A new server joins a running cluster"));
  EXPECT_EQ(content_of(path("db1/db1-key.pem")), key);
  EXPECT_NE(content_of(path("db2/db2-key.pem")), renewed);
  EXPECT_THAT(content_of(path("db1/90-hauberk.cnf")), HasSubstr("gcomm://db1,db2,db3\n"));

  EXPECT_THAT(set_up({"db1", "db2"}, 2), HasSubstr("db3 is missing"));
  tool({"certs", "revoke", "db3", "--dir", path("authority")});
  EXPECT_THAT(set_up({"db1", "db2"}), HasSubstr("socket.ssl_crl"));
  EXPECT_THAT(set_up({"db1", "db2", "db3"}, 3), HasSubstr("db3 is revoked"));
  std::filesystem::remove(path("authority/ca.pem"));
  EXPECT_THAT(set_up({"db1", "db2"}, 3), HasSubstr("put the folder of that CA back"));
  std::filesystem::remove_all(path("authority"));
  EXPECT_THAT(set_up({"db1", "db2"}, 3), HasSubstr("put the folder of that CA back"));
  EXPECT_EQ(content_of(path("db1/db1-key.pem")), key);
}

TEST_F(ClusterSetup, GivesAnArbitratorItsOwnKindOfFile) {
  EXPECT_THAT(set_up({"--arbitrator", "arb,10.0.0.3", "db1", "db2"}),
              testing::AllOf(HasSubstr("one by one: db2."), HasSubstr("enable --now hauberk-arbitrator")));
  EXPECT_THAT(content_of(path("db1/90-hauberk.cnf")), HasSubstr("gcomm://db1,db2,10.0.0.3\n"));
  EXPECT_THAT(content_of(path("arb/arbitrator.cnf")), HasSubstr("\npc.arbitrator = yes\n"));
  EXPECT_THAT(content_of(path("arb/install.sh")), testing::Not(HasSubstr("mysql")));
  EXPECT_THAT(set_up({"db1", "db2"}, 2), HasSubstr("arb is missing"));
  EXPECT_THAT(set_up({"db1", "db2", "--arbitrator", "db2"}, 2), HasSubstr("called db2"));
}

TEST_F(ClusterSetup, DoctorNamesAFileThatTheServerDoesNotRead) {
  set_up({"db1"});
  const std::string more = folder_ / "more.cnf";
  std::ofstream(more) << "\xef\xbb\xbf[mysqld]\nport=3306\n";
  EXPECT_EQ(doctor_says("!include " + more, 3), "bad:my.cnf ");
  std::ofstream(more) << "[mysqld]\nport=3306\n";
  EXPECT_EQ(doctor_says("!include " + more), "");
  std::filesystem::permissions(more, std::filesystem::perms::all);
  EXPECT_EQ(doctor_says("!include " + more, 3), "bad:my.cnf ");
}

TEST_F(ClusterSetup, FinishesWhatWasInterrupted) {
  std::filesystem::create_directories(path("authority"));
  std::ofstream(path("authority/ca-key.pem")) << "without its certificate";
  set_up({"db1"});
  std::ofstream(path("authority/db2-key.pem")) << "without its certificate";
  std::filesystem::remove(path("authority/ca-index.txt"));
  set_up({"db1", "db2"});
  EXPECT_THAT(content_of(path("authority/ca-index.txt")), testing::AllOf(HasSubstr("db1"), HasSubstr("db2")));
}

TEST_F(ClusterSetup, WritesNothingForANameThatCouldBeTakenForMore) {
  for (const std::string& wrong : std::vector<std::string>{
           "db 2", "../db2", "db2;id", "$(id)", "db2\nx=1", "db2,db3,db4", "db2,host:4567", "db2,a#b", "DB1",
           "db2,db1", "db2,", "db2,10.0.0.256", "db2,0.0.0.0", "localhost", "db1-key", "authority", "ca", "",
           std::string(65, 'a')}) {
    const std::string said = set_up({"db1", wrong}, 2);
    EXPECT_EQ(std::ranges::count(said, '\n'), 1) << said;
    EXPECT_FALSE(std::filesystem::exists(path(""))) << wrong;
  }
}

TEST_F(ClusterSetup, DoctorNamesEachSettingOfTheServerThatDoesHarm) {
  set_up({"db1"});
  for (const auto& [lines, check] : std::initializer_list<std::pair<const char*, std::string>>{
           {"wsrep-on = OFF", "wsrep_on"},
           {"WSREP_ON=yes", "wsrep_on"},
           {"wsrep_on=", "wsrep_on"},
           {"innodb_flush_log_at_trx=0", "innodb_flush_log_at_trx_commit"},
           {"innodb-autoinc-lock-mode=1 # old", "innodb_autoinc_lock_mode"},
           {"wsrep_sst_receive_address=AUTO", "wsrep_sst_receive_address"},
           {"wsrep_sst_method=mysqldump\nwsrep_sst_receive_address=127.0.0.1", "wsrep_sst_receive_address"},
           {"innodb_flush_log_at_trx_commit='2'\r", "innodb_flush_log_at_trx_commit"},
           {"loose-skip-innodb-snapshot-isolation", "innodb_snapshot_isolation"},
           {"wsrep_sync_wait=6", "wsrep_sync_wait"},
           {"log-bin", "sync_binlog"}})
    EXPECT_EQ(doctor_says(lines), "warning:" + check + " ") << lines;
  EXPECT_EQ(doctor_says("binlog-format=mixed", 3), "bad:binlog_format ");
  EXPECT_EQ(
      doctor_says("bind-address=127.0.0.1\nlog_bin=/var/log/bin\nsync_binlog=1\ninnodb_snapshot_isolation\n"
                  "binlog_format=mixed\nbinlog_format=Row\n[client]\nwsrep_sync_wait=0\n"),
      "");
}

}  // namespace
}  // namespace hauberk::test
