// `hauberk to-galera`. tests/mariadb/machines/way_back.py gives its output to Galera itself.
#include <gmock/gmock.h>

#include "tool/commands.hpp"
#include "tool/files_test.hpp"
#include "tool/setup/servers.hpp"

namespace hauberk::tool {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class ToGalera : public test::files_test {
 protected:
  /// The output, or why there is none.
  std::string of(const std::string& file, const std::string& address = "192.0.2.1") {
    const to_galera_request what{write("my.cnf", file), address, "/opt/libgalera_smm.so"};
    testing::internal::CaptureStdout();
    testing::internal::CaptureStderr();
    const int code = run_to_galera(what);
    const std::string why = testing::internal::GetCapturedStderr();
    const std::string text = testing::internal::GetCapturedStdout();
    const std::string lead = "hauberk: to-galera: ";
    return code == 0 ? text : "error: " + why.substr(lead.size(), why.size() - lead.size() - 1);
  }
  static std::string with(const std::string& options, const std::string& more = "") {
    return "[galera]\nwsrep_provider=/opt/libhauberk_wsrep.so\nwsrep_cluster_address=gcomm://127.0.0.1\n"
           "wsrep_provider_options=\"" +
           options + "\"\n" + more;
  }
  /// Of the options' line, without the two that it always has.
  std::string kept(const std::string& options) {
    std::string text = of(with(options));
    const std::string start = "0.0.0.0:4567";
    if (text.find(start) == text.npos) return text;
    const std::size_t begin = text.find(start) + start.size();
    return text.substr(begin, text.find("\"\n", begin) - begin);
  }

  const std::vector<server> all{{"db1", ""}, {"db2", ""}, {"judge", "", true}};
  const std::string tls = "socket.ssl_cert=/c.pem;socket.ssl_key=/k.pem";
};

TEST_F(ToGalera, OverridesAllThatSetupWritesForHauberkAlone) {
  const std::string text = of(config_for(all[0], all, {true, false, true}));
  EXPECT_THAT(text, AllOf(HasSubstr("#   pc.durable: "), HasSubstr("#   socket.ssl_identity: "),
                          HasSubstr("stunnel4"), HasSubstr("revoked")));
  EXPECT_THAT(text, testing::EndsWith(R"([galera]
wsrep_provider=/opt/libgalera_smm.so
wsrep_provider_options="socket.ssl=yes;gmcast.listen_addr=tcp://0.0.0.0:4567;socket.ssl_ca=/etc/mysql/hauberk/ca.pem;socket.ssl_cert=/etc/mysql/hauberk/db1.pem;socket.ssl_key=/etc/mysql/hauberk/db1-key.pem"
wsrep_cluster_name=my_wsrep_cluster
wsrep_cluster_address=gcomm://db1:4567,db2:4567,judge:4567
wsrep_node_address=192.0.2.1:4567
wsrep_sst_receive_address=192.0.2.1:4444
# In the place of pc.durable.
innodb_flush_log_at_trx_commit=1
[sst]
sockopt=
ssl-mode=VERIFY_CA
tca=/etc/mysql/hauberk/ca.pem
tcert=/etc/mysql/hauberk/db1.pem
tkey=/etc/mysql/hauberk/db1-key.pem
)"));
}

TEST_F(ToGalera, GivesAnArbitratorTheSettingsOfGarbd) {
  EXPECT_THAT(
      of(config_for(all[2], all, {true, false, true})),
      AllOf(HasSubstr("\nGALERA_NODES='db1:4567,db2:4567,judge:4567'\nGALERA_GROUP='my_wsrep_cluster'\n"),
            HasSubstr("\nGALERA_OPTIONS='socket.ssl=yes;"), HasSubstr("/judge-key.pem'\n"),
            Not(HasSubstr("pc.durable"))));
}

TEST_F(ToGalera, WritesValuesAsGaleraReadsThem) {
  EXPECT_EQ(kept("gcache.size=1g;pc.wait_prim_timeout=2m;pc.recovery=off;socket.recv_buf_size=auto"),
            ";gcache.size=1073741824;pc.recovery=false;pc.wait_prim_timeout=PT120S");
  EXPECT_EQ(kept("evs.send_window=512;gcs.fc_limit=100;gcs.fc_factor=0.8;gcache.name=mine"),
            ";evs.send_window=512;gcache.name=mine;gcs.fc_factor=0.8;gcs.fc_limit=100");
  EXPECT_EQ(kept("evs.suspect_timeout=30s"),
            ";evs.keepalive_period=PT1S;evs.suspect_timeout=PT30S;evs.inactive_timeout=PT90S");
  EXPECT_EQ(kept("evs.suspect_timeout=500ms"),
            ";evs.keepalive_period=PT1S;evs.suspect_timeout=PT5S;evs.inactive_timeout=PT15S");
  EXPECT_EQ(kept("gcache.dir=/a=b"), R"(;gcache.dir=/a\\=b)");
  EXPECT_THAT(kept(tls + ";socket.ssl_cipher=TLS_AES_128_GCM_SHA256:ECDHE-ECDSA-AES128-GCM-SHA256"),
              HasSubstr(";socket.ssl_cipher=ECDHE-ECDSA-AES128-GCM-SHA256;"));
}

TEST_F(ToGalera, NamesWhatGaleraRefusesOrReadsDifferently) {
  for (const std::string option :
       {"node.health_addr=*:9200", "evs.send_window=8M", "gcs.fc_limit=64M", "gcache.mem_size=32M",
        "gcache.name=hauberk.galera.cache", "gcache.keep_pages_count=1", "socket.ssl_compression=zstd",
        "socket.dynamic=yes", "pc.bootstrap=yes", "gcs.read_lease=yes", "pc.nobody_knows_this=1"}) {
    EXPECT_EQ(kept(option), "");
    EXPECT_THAT(of(with(option)), HasSubstr("#   " + option.substr(0, option.find('=')) + ": "));
  }
  EXPECT_EQ(kept("base_dir=/elsewhere"), "");
}

TEST_F(ToGalera, TakesOptionsOutOfTheClustersAddress) {
  EXPECT_THAT(of(with("", "wsrep_cluster_address=gcomm://127.0.0.1:5?pc.durable=yes&pc.weight=2\n")),
              AllOf(HasSubstr("=gcomm://127.0.0.1:5\n"), HasSubstr(";pc.weight=2\""),
                    HasSubstr("innodb_flush_log_at_trx_commit=1")));
}

TEST_F(ToGalera, LeavesAloneWhatNeedsNoChange) {
  EXPECT_THAT(of(with("pc.durable=no", "wsrep_sst_receive_address=192.0.2.7\n")),
              AllOf(Not(HasSubstr("[sst]")), Not(HasSubstr("innodb")), Not(HasSubstr("receive_address"))));
  EXPECT_THAT(of(with(tls, "[sst]\nssl-mode=VERIFY_IDENTITY\nsockopt=bind=127.0.0.1,keepalive\n")),
              testing::EndsWith("[sst]\nsockopt=keepalive\n"));
}

TEST_F(ToGalera, FindsTheAddress) {
  EXPECT_THAT(of(with("", "wsrep_node_address=192.0.2.9:5000\n"), ""),
              AllOf(HasSubstr("wsrep_node_address=192.0.2.9:5000\n"), HasSubstr("tcp://0.0.0.0:5000")));
  EXPECT_THAT(of(with("", "wsrep_node_address=127.0.0.1\n"), ""), HasSubstr("tcp://127.0.0.1:4567"))
      << "a cluster in clear on one machine stays closed to others";
  EXPECT_THAT(of(with(""), "2001:db8::1"),
              AllOf(HasSubstr("wsrep_node_address=[2001:db8::1]:4567\n"), HasSubstr("tcp://[::]:4567")));
  EXPECT_THAT(of(with("", "wsrep_cluster_address=gcomm://\n"), ""), HasSubstr("name it with --address"));
  EXPECT_THAT(of(with(""), "db1:4567"), HasSubstr("error: --address"));
}

TEST_F(ToGalera, RefusesWhatWouldLoseTls) {
  EXPECT_THAT(of(with("socket.ssl_cert=/c.pem;socket.ssl_key=pkcs11:object=a")),
              HasSubstr("error: Galera cannot use a key in a token"));
  EXPECT_THAT(of(with(tls + ";socket.ssl_password_file=/p")), HasSubstr("error: with Galera the SST script"));
  EXPECT_THAT(of(with(tls + ";socket.ssl_password_file=/p", "[sst]\ntca=/a\ntcert=/b\ntkey=/c\n")),
              testing::EndsWith("[sst]\nssl-mode=VERIFY_CA\n"));
}

TEST_F(ToGalera, RefusesOtherFiles) {
  EXPECT_THAT(of(with("") + of(with(""))), HasSubstr("for Galera already"));
  EXPECT_THAT(of("group.name=a\nsocket.ssl=no\n"), HasSubstr("is not the configuration of a MariaDB server"));
  EXPECT_THAT(of(with("pc.weight=many")), HasSubstr("error: "));
}

}  // namespace
}  // namespace hauberk::tool
