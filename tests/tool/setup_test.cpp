// `hauberk setup`, and what `hauberk doctor` says about a server's own settings.
#include <gmock/gmock.h>
#include <pwd.h>
#include <unistd.h>

#include <cstdlib>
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

  void SetUp() override {
    for (const char* program :
         {"wsrep_sst_rsync", "wsrep_sst_mariabackup", "wsrep_sst_mysqldump", "rsync", "galera_new_cluster"})
      add_program(program, "");
    std::ofstream(folder_ / "libhauberk_wsrep.so") << "only its name counts, and that it knows pc.durable";
  }
  /// Doctor finds only these programs, and install.sh finds them first.
  void add_program(const std::string& name, const std::string& script) {
    std::filesystem::create_directories(folder_ / "bin");
    std::ofstream(folder_ / ("bin/" + name)) << "#!/bin/sh\n" << script << '\n';
    std::filesystem::permissions(folder_ / ("bin/" + name), std::filesystem::perms::owner_all);
  }
  std::string doctor(std::vector<std::string> arguments, int code) {
    arguments.insert(arguments.begin(), {"doctor", "--config", folder_ / "my.cnf"});
    const std::string usual = std::getenv("PATH");
    ::setenv("PATH", (folder_ / "bin").c_str(), 1);
    std::string said = tool(std::move(arguments), code);
    ::setenv("PATH", usual.c_str(), 1);
    return said;
  }
  /// The text for people about the file of the last `doctor_says`.
  std::string doctor_text(int code = 0) { return doctor({}, code); }

  /// Runs install.sh at a machine with this name and address, whose files are in our folder.
  outcome install(const std::string& server, const std::string& host, const std::string& address,
                  const std::string& flag = "") {
    add_program("id", "echo 0");
    add_program("hostname",
                "if [ $# = 0 ]; then echo " + host + "; else echo '" + address + " fd00::9 '; fi");
    add_program("getent", "case $2 in db?) echo \"10.0.0.${2#db} STREAM\";; 10.*) echo \"$2 STREAM\";; esac");
    std::filesystem::create_directories(folder_ / "mariadb.conf.d");
    for (const char* file : {"/install.sh", "/90-hauberk.cnf"}) {
      std::string text = content_of(path(server + file));
      text = std::regex_replace(text, std::regex("/etc/mysql|/usr/lib/hauberk"), folder_.path());
      text = std::regex_replace(text, std::regex("/etc/my\\.cnf"), folder_ / "absent");
      std::ofstream(path(server + file)) << std::regex_replace(text, std::regex("-o mysql -g mysql"), "");
    }
    return run("PATH=" + (folder_ / "bin") + ":$PATH sh '" + path(server + "/install.sh") + "' " + flag);
  }

  /// A made-up root, for systems other than Debian.
  [[nodiscard]] std::string in_root(const std::string& name) const { return folder_ / ("root" + name); }
  void add_to_root(const std::string& name, const std::string& text = "") const {
    std::filesystem::create_directories(std::filesystem::path(in_root(name)).parent_path());
    std::ofstream(in_root(name)) << text;
  }
  /// Runs install.sh in that root, with the few programs of a small image: it has neither hostname nor cmp.
  outcome install_in_root(const std::string& member, const std::string& host = "vm7") {
    add_program("id", "[ \"$1\" = -u ] && echo 0 || grep -qsx \"$1\" " + in_root("/users"));
    add_program("uname", "echo " + host);
    add_program("getent", "");
    const outcome linked =
        run("for one in sh dirname grep install cat mv tr cut timeout; do ln -sf $(command -v $one) " +
            (folder_ / "bin") + "; done");
    EXPECT_EQ(linked.status, 0) << linked.text;
    const std::string script = std::regex_replace(content_of(path(member + "/install.sh")),
                                                  std::regex("/etc/|/usr/lib/"), in_root("$&"));
    std::ofstream(path(member + "/moved.sh"))
        << std::regex_replace(script, std::regex(R"(-o \w+ -g \w+)"), "");
    return run("PATH=" + (folder_ / "bin") + " sh '" + path(member + "/moved.sh") + "'");
  }

  /// Each check that is not good, as GRADE:CHECK, for the file of db1 with these lines behind it.
  std::string doctor_says(const std::string& lines, int code = 0) {
    const std::string installed = std::regex_replace(content_of(path("db1/90-hauberk.cnf")),
                                                     std::regex("/etc/mysql/hauberk"), path("db1"));
    std::ofstream(folder_ / "my.cnf")
        << installed << "[mysqld]\ndatadir=" << folder_.path() << "\nwsrep_cluster_address=gcomm://" << own_
        << "\nwsrep_node_address=" << own_ << "\nwsrep_provider=" << folder_ / "libhauberk_wsrep.so" << '\n'
        << lines;
    std::istringstream said(doctor({"--json"}, code));
    std::string found;
    for (std::string line; std::getline(said, line);) {
      const auto one = nlohmann::json::parse(line);
      if (one["event"] != "check" || one["grade"] == "good") continue;
      if (one["check"] == "clock" || one["check"] == "disk") continue;  // they depend on the machine
      found += one["grade"].get<std::string>() + ":" + one["check"].get<std::string>() + " ";
    }
    return found;
  }

  temp_dir folder_;
  const std::string own_ = "127.0.0.1:" + std::to_string(free_port());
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

TEST_F(ClusterSetup, MakesANewClusterDurableAndLeavesAnOldOneAsItIs) {
  const auto is_durable_after = [&](std::vector<std::string> flags) {
    flags.insert(flags.end(), {"--arbitrator", "arb", "db1", "db2"});
    set_up(std::move(flags));
    const std::string lines = content_of(path("db2/90-hauberk.cnf"));
    const bool is_durable = lines.find(";pc.durable=yes\"\n") != std::string::npos;
    EXPECT_EQ(lines.find("\ninnodb_flush_log_at_trx_commit=2\n") != std::string::npos, is_durable);
    EXPECT_EQ(content_of(path("arb/arbitrator.cnf")).find("\npc.durable = yes\n") != std::string::npos,
              is_durable);
    EXPECT_EQ(lines.find(";pc.durable=no\"\n") == std::string::npos, is_durable);
    return is_durable;
  };
  EXPECT_TRUE(is_durable_after({}));
  EXPECT_TRUE(is_durable_after({}));
  std::filesystem::remove(path("authority/durable.txt"));  // as an earlier version has left the folder
  EXPECT_FALSE(is_durable_after({}));
  EXPECT_THAT(set_up({"--arbitrator", "arb", "db1", "db2"}), HasSubstr("--durable yes"));
  EXPECT_TRUE(is_durable_after({"--durable", "yes"}));
  EXPECT_TRUE(is_durable_after({}));
  EXPECT_FALSE(is_durable_after({"--durable", "no"}));
  EXPECT_FALSE(is_durable_after({}));
  set_up({"--durable", "perhaps", "--arbitrator", "arb", "db1", "db2"}, 2);
}

TEST_F(ClusterSetup, InstallerRefusesAProviderThatWouldIgnoreDurability) {
  std::ofstream(folder_ / "libhauberk_wsrep.so") << "an older one";
  set_up({"db1"});
  EXPECT_THAT(install("db1", "vm7", "192.0.2.1").text, HasSubstr("upgrade the package hauberk-wsrep"));
  EXPECT_FALSE(std::filesystem::exists(folder_ / "mariadb.conf.d/90-hauberk.cnf"));
  set_up({"--durable", "no", "db1"});
  EXPECT_EQ(install("db1", "vm7", "192.0.2.1").status, 0);
}

TEST_F(ClusterSetup, DoctorAcceptsCommitsWithoutASyncOnlyIfTheyAreDurable) {
  set_up({"db1"});
  EXPECT_EQ(doctor_says("innodb_flush_log_at_trx_commit=0"), "");
  EXPECT_EQ(doctor_says("log_bin\nsync_binlog=1"), "warning:innodb_flush_log_at_trx_commit ");
  EXPECT_THAT(doctor_text(), HasSubstr("the binary log can lack"));
  const std::string file = path("db1/90-hauberk.cnf"), text = content_of(file);
  std::ofstream(file) << std::regex_replace(text, std::regex("pc.durable=yes"), "pc.durable=no");
  EXPECT_EQ(doctor_says(""), "warning:innodb_flush_log_at_trx_commit ");
}

TEST_F(ClusterSetup, InstallerMakesAKeyForTheHistoryOnce) {
  set_up({"--encrypt-history", "--arbitrator", "arb", "db1", "db2"});
  set_up({"--arbitrator", "arb", "db1", "db2"});
  EXPECT_THAT(content_of(path("arb/arbitrator.cnf")),
              HasSubstr("\ngcache.encryption_key_file = /etc/hauberk/certificates/history.key\n"));
  EXPECT_THAT(content_of(path("db1/90-hauberk.cnf")),
              HasSubstr(";gcache.encryption_key_file=/etc/mysql/hauberk/history.key"));
  ASSERT_EQ(install("db1", "vm7", "192.0.2.1").status, 0);
  const std::string file = folder_ / "hauberk/history.key", key = content_of(file);
  EXPECT_THAT(key, testing::MatchesRegex("[0-9a-f]{64}"));
  EXPECT_EQ(static_cast<unsigned>(std::filesystem::status(file).permissions()), 0600U);
  ASSERT_EQ(install("db1", "vm7", "192.0.2.1").status, 0);
  EXPECT_EQ(content_of(file), key);
}

TEST_F(ClusterSetup, NamesEachWayToInstall) {
  EXPECT_THAT(set_up({"--arbitrator", "arb", "db1", "db2"}),
              testing::AllOf(HasSubstr("Debian: the packages"), HasSubstr("the RPM hauberk"),
                             HasSubstr("portable archive"),
                             HasSubstr("hauberk-arbitrator, or the RPM, or the archive")));
}

TEST_F(ClusterSetup, CountsOnlyTheMembersThatItHasMade) {
  EXPECT_THAT(set_up({"db1", "db2"}), HasSubstr("mariadb-server, hauberk and hauberk-wsrep"));
  tool({"certs", "--node", "watcher", "--dir", path("authority")});
  set_up({"db1", "db2", "db3"});
  std::filesystem::remove_all(path("db3"));
  EXPECT_THAT(set_up({"db1", "db2"}, 2), HasSubstr("db3 is missing"));
  std::filesystem::remove(path("authority/members.txt"));
  EXPECT_THAT(set_up({"db1", "db3"}, 2), HasSubstr("db2 is missing"));
}

TEST_F(ClusterSetup, MarksTheCertificatesOfItsServersAndNoOthers) {
  const auto is_marked = [&](const std::string& file) {
    return tool({"certs", "show", path(file)}).find("its owner may join") != std::string::npos;
  };
  set_up({"db1"});
  tool({"certs", "--node", "watcher", "db2", "--dir", path("authority")});
  tool({"certs", "renew", "--all", "--dir", path("authority")});
  EXPECT_TRUE(is_marked("authority/db1.pem"));
  EXPECT_FALSE(is_marked("authority/db2.pem"));

  const std::string key = content_of(path("authority/db2-key.pem"));
  set_up({"db1", "db2"});
  EXPECT_TRUE(is_marked("db2/db2.pem"));
  EXPECT_EQ(content_of(path("db2/db2-key.pem")), key);
  EXPECT_FALSE(is_marked("authority/watcher.pem"));
}

TEST_F(ClusterSetup, InstallerRefusesTheMachineOfAnotherServer) {
  set_up({"db1", "db2", "db3,10.0.1.3"});
  for (const auto& [host, address, meant] : {std::tuple{"DB2.example.org", "192.0.2.1", "db2"},
                                             {"vm7", "10.0.0.2", "db2"},
                                             {"db1", "10.0.1.3", "db3"}}) {
    const outcome said = install("db1", host, address);
    EXPECT_EQ(said.status, 1) << host;
    EXPECT_THAT(said.text, HasSubstr(std::string("this machine seems to be ") + meant + "."));
    EXPECT_FALSE(std::filesystem::exists(folder_ / "hauberk"));
  }
  for (const auto& [host, address, flag] : {std::tuple{"vm7", "10.0.0.22", ""},
                                            {"db1", "192.0.2.1", ""},
                                            {"db2", "10.0.0.1", ""},
                                            {"db2", "10.0.0.2", "--here"}}) {
    const outcome said = install("db1", host, address, flag);
    EXPECT_EQ(said.status, 0) << host << ": " << said.text;
  }
}

TEST_F(ClusterSetup, InstallerKeepsAnEditedFileButNotThatOfAnotherServer) {
  set_up({"db1", "db2"});
  const std::string config = folder_ / "mariadb.conf.d/90-hauberk.cnf";
  ASSERT_EQ(install("db1", "vm7", "192.0.2.1").status, 0);
  std::ofstream(config, std::ios::app) << "# edited\n";
  EXPECT_THAT(install("db1", "vm7", "192.0.2.1").text, HasSubstr("kept " + config));
  EXPECT_THAT(install("db2", "vm7", "192.0.2.1").text, HasSubstr("To rename the server"));
  std::filesystem::remove_all(folder_ / "hauberk");
  EXPECT_EQ(install("db2", "vm7", "192.0.2.1").status, 0);
  EXPECT_EQ(content_of(config), content_of(path("db2/90-hauberk.cnf")));
  EXPECT_THAT(content_of(config + ".old"), HasSubstr("# edited"));
}

TEST_F(ClusterSetup, InstallerOverridesTheGaleraFileOfRedHat) {
  set_up({"db1", "db2"});
  EXPECT_THAT(install_in_root("db1").text, HasSubstr("install the package mariadb-server first"));
  add_to_root("/users", "mysql\n");
  add_to_root("/etc/my.cnf.d/galera.cnf",
              "[mysqld]\nwsrep_on=0\nwsrep_provider=/usr/lib64/galera/libgalera_smm.so\n");
  add_to_root("/etc/my.cnf", "[mysqld]\n");
  EXPECT_THAT(install_in_root("db1").text, HasSubstr("add the line '!includedir"));
  const std::string include = "!includedir " + in_root("/etc/my.cnf.d") + "\n";
  add_to_root("/etc/my.cnf", include);
  EXPECT_THAT(install_in_root("db1").text, HasSubstr("install the package hauberk first"));
  add_to_root("/usr/lib/hauberk/libhauberk_wsrep.so", "pc.durable");
  EXPECT_THAT(install_in_root("db1", "db2").text, HasSubstr("this machine seems to be db2."));
  EXPECT_FALSE(std::filesystem::exists(in_root("/etc/mysql")));

  const std::string installed = "installed " + in_root("/etc/my.cnf.d/zz-hauberk.cnf");
  const outcome said = install_in_root("db1");
  EXPECT_EQ(said.status, 0);
  EXPECT_THAT(said.text, testing::AllOf(HasSubstr(installed), testing::Not(HasSubstr("not found"))));
  EXPECT_TRUE(std::filesystem::exists(in_root("/etc/mysql/hauberk/db1-key.pem")));
  add_program("systemctl", "echo ExecStart=/usr/libexec/mariadbd");
  EXPECT_THAT(install_in_root("db1").text, HasSubstr("does not run galera_recovery"));
  add_program("systemctl", "echo ExecStartPre=/usr/bin/galera_recovery");
  EXPECT_THAT(install_in_root("db1").text, testing::Not(HasSubstr("warning")));
  std::ofstream(folder_ / "my.cnf") << include;
  EXPECT_THAT(doctor_text(3),
              testing::AllOf(HasSubstr("libhauberk_wsrep.so"), testing::Not(HasSubstr("Galera's"))));

  add_to_root("/etc/mysql/mariadb.conf.d/empty.cnf");  // as in MariaDB's images on Red Hat's base
  EXPECT_THAT(install_in_root("db1").text, HasSubstr(installed));
  add_to_root("/etc/mysql/my.cnf");  // Debian, where someone has also made Red Hat's folder
  EXPECT_THAT(install_in_root("db1").text,
              HasSubstr("installed " + in_root("/etc/mysql/mariadb.conf.d/90-hauberk.cnf")));
}

TEST_F(ClusterSetup, InstallerServesAnArbitratorFromTheArchive) {
  set_up({"--arbitrator", "arb", "db1", "db2"});
  EXPECT_THAT(install_in_root("arb").text, HasSubstr("install the package hauberk-arbitrator first"));
  add_to_root("/usr/lib/systemd/system/hauberk-arbitrator.service");
  EXPECT_THAT(install_in_root("arb").text, HasSubstr("run systemd-sysusers"));
  add_to_root("/users", "hauberk\n");
  EXPECT_EQ(install_in_root("arb").status, 0);
  EXPECT_EQ(content_of(in_root("/etc/hauberk/arbitrator.cnf")), content_of(path("arb/arbitrator.cnf")));
}

TEST_F(ClusterSetup, NamesThePackageWithTheScriptsForClusters) {
  EXPECT_THAT(set_up({"db1"}), HasSubstr("12.3 on, also install mariadb-server-galera"));
  add_to_root("/users", "mysql\n");
  add_to_root("/etc/mysql/mariadb.conf.d/50-server.cnf");
  add_to_root("/usr/lib/hauberk/libhauberk_wsrep.so", "pc.durable");
  add_program("mariadb-install-db", "");
  EXPECT_EQ(doctor_says(""), "");
  EXPECT_EQ(install_in_root("db1").status, 0);
  std::filesystem::remove(folder_ / "bin/galera_new_cluster");  // Red Hat
  EXPECT_EQ(doctor_says(""), "warning:packages ");
  EXPECT_THAT(install_in_root("db1").text, HasSubstr("install the package mariadb-server-galera"));
  std::filesystem::remove(folder_ / "bin/wsrep_sst_rsync");  // MariaDB 12.3
  EXPECT_EQ(doctor_says("", 3), "bad:packages ");
  EXPECT_THAT(doctor_text(3), HasSubstr("Install the package mariadb-server-galera"));
  std::filesystem::remove(folder_ / "bin/mariadb-install-db");  // a server outside the PATH
  EXPECT_EQ(doctor_says(""), "");
  EXPECT_EQ(install_in_root("db1").status, 0);
}

TEST_F(ClusterSetup, InstallerAddsTheRulesForAppArmorOnceAndWarnsOfSelinux) {
  set_up({"db1"});
  add_to_root("/users", "mysql\n");
  add_to_root("/etc/mysql/mariadb.conf.d/50-server.cnf");
  add_to_root("/usr/lib/hauberk/libhauberk_wsrep.so", "pc.durable");
  add_to_root("/usr/lib/hauberk/apparmor-rules");
  add_to_root("/etc/apparmor.d/local/mariadbd", "/srv/** r,");
  EXPECT_THAT(install_in_root("db1").text, testing::Not(HasSubstr("SELinux")));
  add_program("getenforce", "echo Enforcing");
  add_program("getsebool", "echo mysql_connect_any '-->' off");
  EXPECT_THAT(install_in_root("db1").text, HasSubstr("setsebool -P mysql_connect_any on"));
  EXPECT_EQ(content_of(in_root("/etc/apparmor.d/local/mariadbd")),
            "/srv/** r,\ninclude if exists \"" + in_root("/usr/lib/hauberk/apparmor-rules") + "\"\n");
}

TEST_F(ClusterSetup, KeepsTheSstScriptsOfANewClusterFromUsingTls) {
  const std::string for_clients = "ssl-cert=/server.pem\nssl-key=/server-key.pem\n";
  set_up({"db1"});
  set_up({"db1"});
  EXPECT_EQ(doctor_says(for_clients), "");
  std::filesystem::remove(path("authority/no-script-tls.txt"));  // as an earlier version has left the folder
  set_up({"db1"});
  for (const std::string& lines : {for_clients, {"ssl_ca=/ca.pem"}, {"[sst]\nssl-mode=REQUIRED"}})
    EXPECT_EQ(doctor_says(lines), "warning:ssl-mode ") << lines;
  add_program("stunnel", "");
  EXPECT_EQ(doctor_says(for_clients), "");
  for (const char* program : {"mariadb-backup", "socat"}) add_program(program, "");
  const std::string backup = "wsrep_sst_method=mariabackup\n[sst]\nssl-mode=REQUIRED\n";
  EXPECT_EQ(doctor_says(backup), "warning:ssl-mode ");
  EXPECT_EQ(doctor_says(for_clients + backup), "");
}

TEST_F(ClusterSetup, DoctorDoesNotSayThatAServerCanJoinIfItCannot) {
  set_up({"db1"});
  // The empty label makes the resolver fail without a query.
  for (const auto& [lines, checks] : std::initializer_list<std::pair<const char*, const char*>>{
           {"wsrep-on = OFF", "bad:wsrep_on "},
           {"WSREP_ON=yes", "bad:wsrep_on "},
           {"wsrep_on=", "bad:wsrep_on "},
           {"wsrep_provider=/nowhere/libhauberk_wsrep.so", "bad:wsrep_provider "},
           {"wsrep_sst_method=mariabackup", "bad:wsrep_sst_method "},
           {"wsrep_sst_method=xtrabackup-v2", "bad:wsrep_sst_method "},
           {"wsrep_cluster_address=gcomm://a..b,c..d", "warning:reach warning:reach bad:peers "}}) {
    EXPECT_EQ(doctor_says(lines, 3), checks) << lines;
    EXPECT_THAT(doctor_text(3), HasSubstr("this node cannot join until you correct")) << lines;
  }
  EXPECT_THAT(doctor_text(3), testing::Not(HasSubstr("not started yet")));
  EXPECT_EQ(doctor_says("wsrep_cluster_address=" + own_, 3), "bad:wsrep_cluster_address ");
  EXPECT_EQ(doctor_says("wsrep_cluster_address=gcomm://a..b,127.0.0.1:" + std::to_string(free_port())),
            "warning:reach warning:reach ");
  add_program("mariadb-backup", "");
  EXPECT_EQ(doctor_says("wsrep_sst_method=mariabackup"), "warning:wsrep_sst_method ");
  add_program("socat", "");
  EXPECT_EQ(doctor_says("wsrep_sst_method=mariabackup"), "");
  const std::string filter = "\n[mariabackup]\ntables-exclude=shop.logs";
  EXPECT_EQ(doctor_says("wsrep_sst_method=mariabackup" + filter), "warning:tables_exclude ");
  EXPECT_EQ(doctor_says("wsrep_sst_method=rsync" + filter), "");

  for (const std::string& lines :
       std::vector<std::string>{"wsrep_cluster_address=gcomm://", "wsrep-new-cluster",
                                "wsrep_cluster_address=gcomm://" + own_ + "?pc.bootstrap=yes"}) {
    EXPECT_EQ(doctor_says(lines), "warning:wsrep_cluster_address ") << lines;
    EXPECT_THAT(doctor_text(), HasSubstr("bootstrap a cluster instead of joining one"));
  }
  const std::string file = path("db1/90-hauberk.cnf"), text = content_of(file);
  std::ofstream(file) << std::regex_replace(text, std::regex("wsrep_on=ON"), "");
  EXPECT_EQ(doctor_says(""), "warning:wsrep_on ");
  EXPECT_THAT(doctor_text(), HasSubstr("cannot join, unless its command line sets wsrep_on\n"));
}

TEST_F(ClusterSetup, DoctorReadsWithTheRightsOfTheServer) {
  const passwd* const nobody = ::getpwnam("nobody");
  if (::geteuid() != 0 || nobody == nullptr) GTEST_SKIP() << "it needs root, and the user nobody";
  set_up({"db1"});
  const std::string key = path("db1/db1-key.pem");
  ASSERT_EQ(run("chmod -R go+rX " + folder_.path() + " && chmod 600 '" + key + "'").status, 0);
  EXPECT_EQ(doctor_says("user=nobody", 3), "bad:account ");
  EXPECT_THAT(doctor_text(3), HasSubstr(key + " with owner root and mode 0600"));
  ASSERT_EQ(::chown(folder_.path().c_str(), nobody->pw_uid, nobody->pw_gid), 0);
  EXPECT_EQ(doctor_says("", 3), "bad:account ") << "the owner of the data folder runs the server";
  ASSERT_EQ(::chown(key.c_str(), nobody->pw_uid, nobody->pw_gid), 0);
  EXPECT_EQ(doctor_says(""), "");
  std::filesystem::permissions(path("db1"), std::filesystem::perms::owner_all);
  EXPECT_EQ(doctor_says("", 3), "bad:account bad:account bad:account ");
}

TEST_F(ClusterSetup, DoctorReadsOnlyTheGroupsOfTheInstalledVersion) {
  set_up({"db1"});
  const std::string lines =
      "[mariadb-10.11]\nbinlog_format=mixed\nwsrep_provider_options='gcache.size=plenty'\n"
      "[mysqld-11.8]\ninnodb_autoinc_lock_mode=1\n[mariadb-11.80]\nwsrep_on=OFF\n[mariadb]\nlog_bin\n";
  add_program("mariadbd", "echo 'mariadbd  Ver 11.8.3-MariaDB-0+deb13u1 for debian-linux-gnu'");
  EXPECT_EQ(doctor_says(lines), "warning:innodb_autoinc_lock_mode warning:innodb_flush_log_at_trx_commit ");
  add_program("mariadbd", "echo 'mariadbd  Ver 10.11.19-MariaDB-0+deb12u1 for debian-linux-gnu'");
  EXPECT_THAT(doctor_text(2), HasSubstr("plenty"));
}

TEST_F(ClusterSetup, DoctorReadsTheGroupOfAMajorVersion) {
  set_up({"db1"});
  add_program("mariadbd", "echo 'mariadbd  Ver 12.3.2-MariaDB for debian-linux-gnu'");
  EXPECT_EQ(doctor_says("[mariadb-11]\ninnodb_autoinc_lock_mode=1\n"), "");
  EXPECT_EQ(doctor_says("[mariadb-12]\ninnodb_autoinc_lock_mode=1\n"), "warning:innodb_autoinc_lock_mode ");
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
  EXPECT_EQ(doctor_says("socket.compression=no", 3), "bad:my.cnf ");
  EXPECT_THAT(doctor_text(3), HasSubstr("the server does not start"));
}

TEST_F(ClusterSetup, ChangesTheIsolationOnlyIfAskedAndRemembersThat) {
  const auto is_strict_after = [&](std::vector<std::string> flags) {
    flags.insert(flags.end(), {"db1", "db2"});
    set_up(flags);
    const std::string lines = content_of(path("db1/90-hauberk.cnf"));
    const bool waits = lines.find("\nwsrep_sync_wait=1\n") != std::string::npos;
    EXPECT_EQ(lines.find("innodb_snapshot_isolation=ON\n") != std::string::npos, waits);
    EXPECT_EQ(doctor_says(""), "");
    EXPECT_THAT(doctor_text(), HasSubstr(waits ? "reads see all" : "a read can miss"));
    return waits;
  };
  EXPECT_FALSE(is_strict_after({}));
  EXPECT_FALSE(is_strict_after({}));
  EXPECT_TRUE(is_strict_after({"--strict"}));
  EXPECT_TRUE(is_strict_after({}));
  EXPECT_FALSE(is_strict_after({"--strict=no"}));
  std::filesystem::remove(path("authority/not-strict.txt"));  // as an earlier version has left the folder
  EXPECT_TRUE(is_strict_after({}));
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

TEST_F(ClusterSetup, DoctorSaysWhatIsWrongAndThenWhatToDo) {
  set_up({"db1"});
  doctor_says("wsrep_on=OFF\nwsrep_OSU_method=RSU", 3);
  EXPECT_THAT(
      doctor_text(3),
      testing::AllOf(
          testing::StartsWith(
              "bad      wsrep_on: it is set to off. The server does not replicate. Set wsrep_on=ON.\n"),
          HasSubstr("warning  wsrep_OSU_method: it is set to RSU, so DDL is not replicated, and the servers "
                    "differ. Remove that line.\n")));
}

TEST_F(ClusterSetup, DoctorNamesEachSettingOfTheServerThatDoesHarm) {
  set_up({"--durable", "no", "db1"});
  for (const auto& [lines, check] : std::initializer_list<std::pair<const char*, std::string>>{
           {"innodb_flush_log_at_trx=0", "innodb_flush_log_at_trx_commit"},
           {"innodb-autoinc-lock-mode=1 # old", "innodb_autoinc_lock_mode"},
           {"wsrep_sst_method=mysqldump\nwsrep_sst_receive_address=127.0.0.1", "wsrep_sst_receive_address"},
           {"innodb_flush_log_at_trx_commit='2'\r", "innodb_flush_log_at_trx_commit"},
           {"binlog-ignore-db=shop", "binlog_ignore_db"},
           {"binlog_do_db=shop", "binlog_do_db"},
           {"wsrep_OSU_method=RSU", "wsrep_OSU_method"},
           {"wsrep_forced_binlog_format=STATEMENT", "wsrep_forced_binlog_format"},
           {"replicate-rewrite-db=shop->old", "replicate_rewrite_db"},
           {"log-bin\nsync_binlog=0", "sync_binlog"}})
    EXPECT_EQ(doctor_says(lines), "warning:" + check + " ") << lines;
  EXPECT_EQ(doctor_says("wsrep_sst_receive_address=AUTO"), "");
  add_program("mariadb-backup", "");
  add_program("socat", "");
  EXPECT_EQ(doctor_says("wsrep_sst_method=mariabackup"), "");
  EXPECT_EQ(doctor_says("wsrep_sst_method=mariabackup\n[sst]\nsockopt=keepalive"), "warning:sockopt ");
  EXPECT_EQ(doctor_says("plugin_load_add=file_key_management", 3), "bad:history ");
  EXPECT_EQ(doctor_says("binlog-format=mixed", 3), "bad:binlog_format ");
  EXPECT_EQ(
      doctor_says("bind-address=127.0.0.1\nlog_bin=/var/log/bin\nsync_binlog=1\ninnodb_snapshot_isolation\n"
                  "binlog_format=mixed\nbinlog_format=Row\n[client]\nwsrep_sync_wait=0\n"),
      "");
}

}  // namespace
}  // namespace hauberk::test
