#include "tool/server_file.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "api/options/values.hpp"
#include "tool/files_test.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class ServerFile : public test::files_test {
 protected:
  result<config> read(const std::string& lines, const std::string& more = {}, purpose use = purpose::look) {
    return read_options(
        write("my.cnf", "[galera]\nwsrep_provider=/usr/lib/hauberk/libhauberk_wsrep.so\n" + lines), {more},
        {}, use);
  }
  /// The value, or why there is none.
  static std::string value_of(const result<config>& options, std::string_view key) {
    return options ? *options->get(key) : options.error().text;
  }
  result<config> with(const std::string& line) { return read("wsrep_provider_options=\"" + line + "\"\n"); }
};

TEST_F(ServerFile, HasTheDefaultsOfTheProvider) {
  const auto options = read("wsrep_on=ON\nwsrep_cluster_address=gcomm://\nwsrep_node_name=\n");
  for (const auto& [key, value] : {std::pair{"group.name", "my_wsrep_cluster"},
                                   {"socket.ssl", "no"},
                                   {"socket.ssl_identity", "ca"},
                                   {"gcs.fc_policy", "demote"},
                                   {"node.state_dir", "/var/lib/mysql"},
                                   {"node.state_file", "hauberk.gvwstate.dat"}})
    EXPECT_EQ(value_of(options, key), value);
  ASSERT_TRUE(options);
  EXPECT_THAT(options->notes(), IsEmpty());
  EXPECT_EQ(
      value_of(with("socket.ssl_cert=a;socket.ssl_key=b;socket.ssl_identity=name"), "socket.ssl_identity"),
      "name");
  EXPECT_THAT(value_of(with("socket.ssl_ca=ca.pem"), "socket.ssl"), HasSubstr("socket.ssl is missing"));
}

TEST_F(ServerFile, OfAProgramKeepsTheStricterDefaults) {
  for (const std::string provider : {"none", "/nowhere/libgalera_smm.so"}) {
    const std::string lines = "wsrep_provider=" + provider + "\nwsrep_cluster_name=shop\n";
    EXPECT_THAT(value_of(read(lines), "socket.ssl"), HasSubstr("socket.ssl is missing"));
    EXPECT_EQ(value_of(read(lines, "socket.ssl_cert=a;socket.ssl_key=b"), "socket.ssl_identity"), "");
    EXPECT_FALSE(read(lines, "socket.ssl=no;gcs.max_packet_size=64"));
    EXPECT_FALSE(read(lines, "socket.ssl=no;socket.dynamic=yes"));
  }
}

TEST_F(ServerFile, WithGalerasProviderIsAServersOnlyForAnArbitrator) {
  const std::string lines =
      "wsrep_provider=/nowhere/libgalera_smm.so\nwsrep_cluster_address=gcomm://a\n"
      "wsrep_provider_options='base_dir=/var/lib/mysql'\n";
  EXPECT_THAT(value_of(read(lines), "group.name"),
              testing::AllOf(testing::StartsWith(folder_ / "my.cnf loads Galera's provider"),
                             HasSubstr("add --options node.profile=mariadb")));
  EXPECT_THAT(value_of(read_options(write("plain.cnf", "[mysqld]\nport=3306\n"), {}), "group.name"),
              testing::StartsWith(folder_ / "plain.cnf makes this server load no provider"));
  EXPECT_THAT(value_of(read_options(write("node.cnf", "node.name=a\n"), {}), "group.name"),
              testing::StartsWith("option group.name is missing"));
  EXPECT_EQ(value_of(read(lines, {}, purpose::arbitrate), "group.name"), "my_wsrep_cluster");
  EXPECT_EQ(value_of(read(lines, {}, purpose::arbitrate), "node.state_dir"), "/var/lib/hauberk");
  EXPECT_EQ(value_of(read(lines, "node.state_dir=/srv", purpose::arbitrate), "node.state_dir"), "/srv");
}

TEST_F(ServerFile, IsReadAsTheServerReadsIt) {
  write("conf.d/50-server.cnf", "[mysqld]\r\ndatadir = '/srv/my data'  # moved\r\nskip-name-resolve\r\n");
  write("conf.d/60-galera.cnf",
        "[MariaDB]\nwsrep_on\nloose-wsrep-log-conflicts # why\nwsrep_sst_auth=sst:a;b\"c\\\n"
        "wsrep-provider-options = 'gmcast.group=inner;\\n\\tpc.weight=2'\n"
        "wsrep-cluster-name = outer\nwsrep_provider_pc_weight=9\n[sst]\nencrypt=3\n");
  const auto options = read("!includedir conf.d/\n");
  EXPECT_EQ(value_of(options, "node.state_dir"), "/srv/my data");
  EXPECT_EQ(value_of(options, "group.name"), "inner");
  EXPECT_EQ(value_of(options, "pc.weight"), "2");
  EXPECT_EQ(value_of(read("datadir=/a\nwsrep_data_home_dir=/b"), "node.state_dir"), "/b");
}

TEST_F(ServerFile, GivesANodeNoFolderOfTheServer) {
  const std::string data = std::filesystem::path(write("data/ibdata1", "")).parent_path();
  const std::string lines =
      "datadir=" + data + "\nwsrep_provider_options='base_dir=" + data + ";gcache.dir=" + data + "'\n";
  const auto refusal = [&](const std::string& more) {
    const auto allowed = check_beside_server(*read(lines, more, purpose::run));
    return allowed ? "" : allowed.error().text;
  };
  for (const char* key : {"node.state_dir", "gcache.dir"})
    EXPECT_EQ(value_of(read(lines, "pc.arbitrator=yes", purpose::run), key), "");
  const std::string own = "pc.arbitrator=yes;node.state_dir=" + (folder_ / "own");
  EXPECT_EQ(refusal(own), "");
  EXPECT_EQ(value_of(read(lines, own, purpose::run), "gcache.dir"), folder_ / "own") << "for a durable group";
  EXPECT_THAT(refusal("pc.arbitrator=yes;node.state_dir=" + data), HasSubstr("data folder of a database"));
  EXPECT_THAT(refusal("pc.arbitrator=yes;gcache.dir=" + data), HasSubstr("data folder of a database"));
  EXPECT_THAT(refusal(""), HasSubstr("pc.arbitrator=yes"));
}

TEST_F(ServerFile, HarmlessValuesOfGaleraBecomeTheNearestOfOurs) {
  for (const auto& [line, key, used] :
       std::initializer_list<std::tuple<std::string, std::string, std::string>>{
           {"gcs.max_packet_size=64", "gcs.max_packet_size", "1K"},
           {"gcs.max_packet_size=64M", "gcs.max_packet_size", "4M"},
           {"gcache.size=0", "gcache.size", "256K"},
           {"gcs.fc_limit=0", "gcs.fc_limit", "1"},
           {"repl.max_ws_size=4G", "repl.max_ws_size", "2147483647"},
           {"evs.inactive_timeout=PT100M", "evs.inactive_timeout", "PT1H"},
           {"pc.wait_prim_timeout=P1Y", "pc.wait_prim_timeout", "PT24H"},
           {"pc.recovery=N", "pc.recovery", "no"},
           {"evs.keepalive_period=PT1S;evs.suspect_timeout=PT1.5S", "evs.keepalive_period", "PT0.5S"},
           {"evs.keepalive_period=PT1.5S;evs.inactive_timeout=PT6S", "evs.inactive_timeout", "PT7.5S"},
           {"gcache.size=1M;evs.send_window=2M", "evs.send_window", "1048576"}}) {
    const auto options = with(line);
    ASSERT_EQ(value_of(options, key), used);
    EXPECT_THAT(options->notes(), ElementsAre(HasSubstr(used + " is used"))) << line;
    EXPECT_EQ(options->inside().warnings, 0U) << line;
  }
  for (const char* wrong :
       {"gcache.size=plenty", "pc.weight=256", "evs.suspect_timeout=PT0.01S", "repl.max_ws_size=0"})
    EXPECT_FALSE(with(wrong)) << wrong;
}

TEST_F(ServerFile, AServerListensAtThePortThatItAnnounces) {
  const std::string line = "wsrep_node_address=db1:5000\n";
  EXPECT_EQ(value_of(read(line), "gmcast.listen_addr"), "0.0.0.0:5000");
  EXPECT_EQ(value_of(read(line, "base_port=4567"), "gmcast.listen_addr"), "0.0.0.0:4567");
}

TEST_F(ServerFile, APlaintextClusterOnOneMachineIsClosedToOthers) {
  const auto server = [&](const std::string& own, const std::string& peers, const std::string& more = {}) {
    const auto options = read("wsrep_node_address=" + own + "\nwsrep_cluster_address=gcomm://" + peers, more);
    return value_of(options, "gmcast.listen_addr") + " " + value_of(options, "gmcast.allowed");
  };
  EXPECT_EQ(server("127.0.0.1:4567", ""), "127.0.0.1:4567 ");
  EXPECT_EQ(server("localhost", "127.0.0.1:5000", "base_port=5001"), "127.0.0.1:5001 ");
  EXPECT_EQ(server("[::1]", "[::1]:5000", "gmcast.listen_addr=[::]"), "[::] 127.0.0.0/8,::1");
  EXPECT_EQ(server("127.0.0.1", ""), "0.0.0.0:4567 ") << "a server guesses that from Debian's bind-address";
  EXPECT_EQ(server("127.0.0.1", "127.0.0.1,db2"), "0.0.0.0:4567 ");
  EXPECT_EQ(server("127.0.0.1:4567", "", "socket.ssl_cert=a;socket.ssl_key=b"), "0.0.0.0:4567 ");
}

}  // namespace
}  // namespace hauberk::tool
