// What `hauberk doctor` compares with a node whose version sends no settings.
#include <gmock/gmock.h>

#include "api/options/values.hpp"
#include "tool/doctor/in_force.hpp"
#include "tool/own_policy.hpp"
#include "unit/tls/authority.hpp"

namespace hauberk::test {
namespace {

TEST(OlderNode, IsComparedAsFarAsItsGreetingTells) {
  test_ca ca;
  const node_files files = ca.node("n1");
  const std::string at_start = "group.name=g; pc.durable=no; node.name=n1; socket.ssl_cert=" + files.cert +
                               "; socket.ssl_key=" + files.key + "; socket.ssl_ca=" + files.ca;
  const tool::own_policy by = tool::own_policy_of(config::parse(at_start).value(), "");
  tool::running_node older{tool::running_node::state::answered, ""};
  older.greeting.policy_text = by.text;
  older.facts[engine::fact::certificate] = engine::certificate_fact(by.security.value().own());

  const auto same = tool::compare_with_node(config::parse(at_start).value(), older);
  EXPECT_FALSE(same.is_complete);
  ASSERT_EQ(same.all.size(), 1U);
  EXPECT_EQ(same.all[0].how, tls::grade::warning);
  EXPECT_THAT(same.all[0].got, testing::ContainsRegex("not compared: .*gmcast.allowed"));
  EXPECT_THAT(same.all[0].change, testing::HasSubstr("older version"));

  revoker authority(ca);
  const auto edited =
      config::parse(at_start + "; socket.ssl_identity=ca; socket.ssl_crl=" + authority.list());
  std::vector<std::string> checks;
  for (const tls::finding& one : tool::compare_with_node(edited.value(), older).all)
    checks.push_back(one.check);
  EXPECT_THAT(checks, testing::ElementsAre("crl", "socket.ssl_identity", "in force"));
}

}  // namespace
}  // namespace hauberk::test
