// Options as Galera's users and their cluster managers write and change them.
#include <gmock/gmock.h>
#include <sys/stat.h>

#include <cstdlib>
#include <future>

#include "cluster.hpp"

namespace hauberk::test {
namespace {

class ProviderHabits : public ClusterTest {
 protected:
  void SetUp() override { take_complaints(); }
  abi::status set(const std::string& line, std::size_t which = 0) {
    return at(which).provider.options_set(&at(which).provider, line.c_str());
  }
  std::string shown(std::size_t which = 0) {
    const std::unique_ptr<char, decltype(&std::free)> text(
        at(which).provider.options_get(&at(which).provider), &std::free);
    return text.get();
  }
  bool all_come_to_show(const std::string& option) {
    return eventually([&] {
      for (std::size_t i = 0; i < all_.size(); ++i)
        if (shown(i).find(option) == std::string::npos) return false;
      return true;
    });
  }
};

using testing::HasSubstr;
using testing::Not;

TEST_F(ProviderHabits, what_managers_write_starts_with_a_warning_and_links_have_tls) {
  const node_files secret = ca_.node("any");
  ASSERT_EQ(::chmod(secret.key.c_str(), 0644), 0);
  all_.push_back(make(0, ";socket.dynamic=true;socket.ssl_cipher=AES128-SHA256;socket.ssl_cert=" +
                             secret.cert + ";socket.ssl_key=" + secret.key));
  ASSERT_TRUE(at(0).start(address(), true));
  EXPECT_THAT(take_complaints(),
              testing::UnorderedElementsAre(HasSubstr("socket.dynamic=true is ignored"),
                                            HasSubstr("AES128-SHA256 is ignored"), HasSubstr("mode 0644")));
  EXPECT_THAT(shown(), testing::AllOf(HasSubstr("socket.dynamic = no;"), HasSubstr("socket.ssl = yes;")));
  EXPECT_EQ(set("socket.ssl_reload=1"), abi::ok);
}

TEST_F(ProviderHabits, protection_that_is_not_given_is_never_shown) {
  all_.push_back(make(0, ";gcache.encryption=ON"));
  at(0).load();
  EXPECT_THAT(shown(), testing::AllOf(HasSubstr("socket.ssl_key="), Not(HasSubstr("encryption"))));
  at(0).unload();
  ASSERT_TRUE(at(0).start(address(), true));
  EXPECT_THAT(take_complaints(), testing::ElementsAre(HasSubstr("gives no protection")));
  for (const char* line : {"gcache.encryption=ON", "allocator.disk_pages_encryption=1", "ist.encryption=ON",
                           "gcache.freeze_purge_at_seqno=now"})
    EXPECT_EQ(set(line), abi::node_failed) << line;
  EXPECT_EQ(set("gcache.encryption=OFF;gcache.freeze_purge_at_seqno=-1"), abi::ok);
  EXPECT_THAT(shown(), Not(HasSubstr("encryption")));
}

TEST_F(ProviderHabits, encryption_with_a_key_is_shown) {
  all_.push_back(make(0, ";gcache.encryption=ON;gcache.encryption_key_file=/etc/mysql/history.key"));
  at(0).load();
  EXPECT_THAT(shown(), HasSubstr("gcache.encryption=ON"));
  at(0).unload();
}

TEST_F(ProviderHabits, a_bootstrap_where_the_quorum_is_changes_nothing) {
  start(2);
  const std::string history = at(0).stats()["local_state_uuid"];
  EXPECT_EQ(set("pc.bootstrap=YES"), abi::ok);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  EXPECT_EQ(at(0).stats()["local_state_uuid"], history);
  EXPECT_THAT(take_complaints(), testing::IsEmpty());
}

TEST_F(ProviderHabits, harmless_values_are_brought_within_the_limits_while_it_runs) {
  start(1);
  EXPECT_EQ(set("gcs.max_packet_size=64;evs.inactive_timeout=PT100M;repl.causal_read_timeout=P2D"), abi::ok);
  EXPECT_EQ(set("evs.keepalive_period=PT3S"), abi::ok);
  for (const char* one :
       {"gcs.max_packet_size = 1K;", "evs.inactive_timeout = PT1H;", "evs.suspect_timeout = PT15S;"})
    EXPECT_THAT(shown(), HasSubstr(one));
}

TEST_F(ProviderHabits, the_limit_of_write_sets_is_for_those_that_a_server_sends) {
  start(1);
  all_.push_back(make(1, ";repl.max_ws_size=2000"));
  ASSERT_TRUE(at(1).start(address(), false));
  const std::string large(3000, 'x');
  ASSERT_EQ(at(0).run_alone("create a" + large), abi::ok);
  expect_equal();
  EXPECT_NE(at(1).run_alone("create b" + large), abi::ok);
  ASSERT_EQ(set("repl.max_ws_size=1M", 1), abi::ok);
  EXPECT_EQ(at(1).run_alone("create b" + large), abi::ok);
}

TEST_F(ProviderHabits, an_edited_timeout_comes_into_force_at_all_servers) {
  start(3);
  const auto restart = [&](std::size_t which, const std::string& more) {
    all_.at(which).reset();
    all_.at(which) = make(which, more);
    ASSERT_TRUE(at(which).start(address(), false));
  };
  restart(2, ";evs.suspect_timeout=PT7S");
  EXPECT_TRUE(all_come_to_show("evs.suspect_timeout = PT7S;"));
  restart(1, "");  // not edited yet
  expect_equal();
  EXPECT_TRUE(all_come_to_show("evs.suspect_timeout = PT7S;"));
}

TEST_F(ProviderHabits, a_new_server_takes_the_timeouts_of_the_cluster_and_nothing_else) {
  start(1);
  all_.push_back(make(1, ";evs.suspect_timeout=PT9S"));
  ASSERT_TRUE(at(1).start(address(), false));
  EXPECT_TRUE(all_come_to_show("evs.suspect_timeout = PT5S;"));
  EXPECT_THAT(take_complaints(), testing::IsEmpty());
  const auto stricter =
      make(2, ";evs.suspect_timeout=PT9S;socket.ssl_identity=name;pc.wait_prim_timeout=PT0.5S");
  stricter->load();
  EXPECT_NE(stricter->connect(address(), false), abi::ok);
  EXPECT_THAT(take_complaints(), testing::Contains(testing::AllOf(HasSubstr("socket.ssl_identity is name "),
                                                                  HasSubstr("SET GLOBAL"))));
}

TEST_F(ProviderHabits, two_new_servers_with_different_timeouts_do_not_warn_of_each_other) {
  all_.push_back(make(1, ";pc.wait_prim_timeout=PT2S"));
  all_.push_back(make(2, ";evs.suspect_timeout=PT9S;pc.wait_prim_timeout=PT2S"));
  for (const auto& one : all_) one->load();
  auto other = std::async(std::launch::async, [&] { return at(1).connect(address(), false); });
  EXPECT_NE(at(0).connect(address(), false), abi::ok);
  EXPECT_NE(other.get(), abi::ok);
  EXPECT_THAT(take_complaints(), testing::Not(testing::Contains(HasSubstr("refused a"))));
}

}  // namespace
}  // namespace hauberk::test
