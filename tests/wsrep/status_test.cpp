// What people and their tools read of a server: `SHOW STATUS LIKE 'wsrep%'`.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>
#include <string>

#include "cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class ProviderStatus : public ClusterTest {
 protected:
  static double number(const std::string& text) { return std::stod(text); }
};

TEST_F(ProviderStatus, tells_of_traffic_queues_and_links) {
  start(3);
  for (std::uint32_t i = 0; i < 30; ++i) ASSERT_GE(add_surely(at(0), i % 5, 1), 0);
  expect_equal();
  auto own = at(0).stats(), other = at(1).stats();
  EXPECT_EQ(own["local_state_comment"], "Synced");
  EXPECT_GE(number(own["replicated"]), 30);
  EXPECT_GE(number(own["repl_keys"]), 30);
  EXPECT_GE(number(own["repl_data_bytes"]), 30);
  EXPECT_GE(number(own["repl_other_bytes"]), 30);
  EXPECT_EQ(number(own["repl_keys_bytes"]) + number(own["repl_data_bytes"]) + number(own["repl_other_bytes"]),
            number(own["replicated_bytes"]));
  EXPECT_EQ(own["open_transactions"], "0");
  EXPECT_EQ(own["gmcast_segment"], "0");
  EXPECT_GE(number(own["protocol_gcs"]), 1);
  EXPECT_TRUE(eventually([&] {
    const std::array leads{at(0).stats()["hauberk_leader"], at(1).stats()["hauberk_leader"],
                           at(2).stats()["hauberk_leader"]};
    return std::ranges::count(leads, "ON") == 1;
  }));
  EXPECT_GE(number(other["received"]), 30);
  EXPECT_GE(number(other["cert_deps_distance"]), 1) << "the same rows, again and again";
  EXPECT_GE(number(other["apply_window"]), 1);
  EXPECT_EQ(own["local_cached_downto"], "1");
  EXPECT_EQ(own["evs_state"], "OPERATIONAL");
  EXPECT_EQ(own["evs_delayed"], "");
  EXPECT_THAT(own["evs_repl_latency"],
              testing::MatchesRegex("[0-9.e-]+/[0-9.e-]+/[0-9.e-]+/[0-9.e-]+/[0-9]+"));
  EXPECT_EQ(number(own["flow_control_paused"]), 0);
  for (const char* const pair : {"n1 - n2: TLSv1.3 ", "n1 - n3: TLSv1.3 ", "n2 - n3: TLSv1.3 "})
    EXPECT_TRUE(eventually([&] { return at(2).stats()["hauberk_links"].find(pair) != std::string::npos; }))
        << at(2).stats()["hauberk_links"];
  EXPECT_THAT(own["hauberk_certificate_ends"], testing::MatchesRegex("20..-..-.. ..:..:.."));
  // Tools take it apart, and want to see a release of Galera's library from 26.4 on.
  EXPECT_THAT(at(0).provider.provider_version,
              testing::MatchesRegex("26\\.4\\.[0-9]+\\([0-9.]+(\\+[0-9a-f]{7})?\\)"));
  const std::string version = at(0).provider.provider_version;
  const std::size_t bracket = version.find('(');
  std::ostringstream file;
  file << std::ifstream(PROVIDER_FILE).rdbuf();
  EXPECT_EQ(file.str().find(version.substr(bracket + 1, version.size() - bracket - 2) + '+'),
            std::string::npos)
      << "its file has a commit that " << version << " lacks";
}

TEST_F(ProviderStatus, without_a_quorum_has_the_servers_in_reach_and_no_weight) {
  const auto set = [&](std::size_t which, const char* line) {
    return at(which).provider.options_set(&at(which).provider, line);
  };
  start(3);
  ASSERT_EQ(set(0, "evs.suspect_timeout=PT1S;evs.inactive_timeout=PT2S"), abi::ok);
  ASSERT_EQ(set(0, "pc.weight=3"), abi::ok);
  ASSERT_TRUE(eventually([&] { return at(1).stat("cluster_weight") == 5; }));
  ASSERT_EQ(set(0, "gmcast.isolate=1"), abi::ok);
  EXPECT_TRUE(at(1).wait_view(abi::non_primary, 2));
  EXPECT_EQ(at(1).stat("cluster_weight"), 0);
  EXPECT_EQ(std::ranges::count(at(1).stats()["incoming_addresses"], ','), 1);
  EXPECT_EQ(at(1).provider.desync(&at(1).provider), abi::connection_failed);
  ASSERT_EQ(set(2, "gmcast.isolate=1"), abi::ok);
  EXPECT_TRUE(at(1).wait_view(abi::non_primary, 1));
  for (const std::size_t which : {0U, 2U}) ASSERT_EQ(set(which, "gmcast.isolate=0"), abi::ok);
  EXPECT_TRUE(eventually([&] { return at(1).stat("cluster_weight") == 5; }));
}

TEST_F(ProviderStatus, begins_anew_with_flush_status) {
  start(1);
  for (std::uint32_t i = 0; i < 3; ++i) ASSERT_GE(add_surely(at(0), i, 1), 0);
  ASSERT_EQ(at(0).stat("local_commits"), 3);
  at(0).provider.stats_reset(&at(0).provider);
  auto now = at(0).stats();
  EXPECT_EQ(now["local_commits"], "0");
  EXPECT_EQ(number(now["commit_window"]), 0);
  EXPECT_THAT(now["evs_repl_latency"], HasSubstr("/0"));
  EXPECT_GE(number(now["last_committed"]), 3) << "what it has stays";
}

}  // namespace
}  // namespace hauberk::test
