// wsrep_provider_options at the start, and while a server runs.
#include <gmock/gmock.h>

#include <cstdlib>

#include "cluster.hpp"
#include "library.hpp"

namespace hauberk::test {
namespace {

class ProviderOptions : public ClusterTest {
 protected:
  abi::status set(const std::string& line) {
    return at(0).provider.options_set(&at(0).provider, line.c_str());
  }
  std::string in_force() {
    const std::unique_ptr<char, decltype(&std::free)> text(at(0).provider.options_get(&at(0).provider),
                                                           &std::free);
    return text.get();
  }
  /// What a server without certificates warns of that founds a group with these options.
  std::vector<std::string> warnings_with(const std::string& more, const std::string& in_address = {}) {
    const std::size_t which = all_.size();
    const std::string listens = "gmcast.listen_addr=127.0.0.1:" + std::to_string(ports_.at(which).number);
    take_complaints();
    all_.push_back(std::make_unique<played_server>("n1", folder(which), listens + more));
    EXPECT_TRUE(at(which).start("gcomm://" + in_address, true));
    return take_complaints();
  }
};

TEST_F(ProviderOptions, a_line_with_one_mistake_changes_nothing) {
  start(2);
  const std::string before = in_force(),
                    good = "pc.weight=2;repl.causal_read_timeout=PT5S;gcs.fc_factor=0.5;";
  for (const char* wrong :
       {"evs.suspect_timeout=junk", "gcs.fc_mimit=5", "gcs.read_lease", "repl.causal_read_timeout=junk"}) {
    EXPECT_EQ(set(good + wrong), abi::node_failed) << wrong;
    EXPECT_EQ(in_force(), before) << wrong;
  }
  EXPECT_EQ(set(before + good), abi::ok);
  for (const char* one : {"pc.weight = 2;", "repl.causal_read_timeout = PT5S;", "gcs.fc_factor = 0.5;"})
    EXPECT_THAT(in_force(), testing::HasSubstr(one));
}

TEST_F(ProviderOptions, that_protect_stay_when_the_server_connects_again) {
  start(2);
  ASSERT_EQ(set("gcs.read_lease=never;gmcast.allowed=127.0.0.0/8"), abi::ok);
  at(0).disconnect();
  ASSERT_EQ(at(0).connect(address(), false), abi::ok);
  at(0).start_appliers(1);
  ASSERT_TRUE(at(0).wait_synced());
  for (const char* one : {"gcs.read_lease = never;", "gmcast.allowed = 127.0.0.0/8;"})
    EXPECT_THAT(in_force(), testing::HasSubstr(one));
}

// Alone in its group it tells its address to nobody, and nobody dials it.
TEST_F(ProviderOptions, plaintext_is_a_warning_unless_only_this_machine_can_connect) {
  using testing::AllOf, testing::HasSubstr;
  EXPECT_THAT(warnings_with(";node.address=127.0.0.1;gmcast.listen_addr=0.0.0.0:0"),
              testing::ElementsAre(AllOf(HasSubstr("not encrypted"), HasSubstr("'socket.ssl=yes'"))));
  EXPECT_THAT(warnings_with(";gmcast.listen_addr=0.0.0.0:0;gmcast.allowed=127.0.0.1"), testing::IsEmpty());
  EXPECT_THAT(warnings_with(";node.address=db1.invalid"), testing::IsEmpty());
}

TEST_F(ProviderOptions, certificates_in_the_clusters_address_count) {
  const node_files files = ca_.node("another-name");
  warnings_with(
      "", "?socket.ssl_cert=" + files.cert + "&socket.ssl_key=" + files.key + "&socket.ssl_ca=" + files.ca);
  EXPECT_THAT(in_force(), testing::HasSubstr("socket.ssl = yes;"));
}

// A server logs a warning for each that it does not find.
TEST(ProviderServices, all_are_there_that_servers_look_up) {
  for (const std::string name : {"allowlist", "config", "event"})
    for (const char* step : {"wsrep_init_", "wsrep_deinit_"})
      EXPECT_NE(library::loaded().symbol<void (*)()>((step + name + "_service_v1").c_str()), nullptr) << name;
}

}  // namespace
}  // namespace hauberk::test
