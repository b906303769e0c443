// When a link asks whether its peer is admitted, and what a peer that is not learns.
#include "harness.hpp"

namespace hauberk::link::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

/// It admits nobody.
settings closed_member(const std::string& name) {
  settings member = node(name);
  member.mine.is_member = true;
  member.mine.secret = std::string(64, 'a');
  member.mine.secret_digest = std::string(64, 'b');
  member.roster = [](const mesh::hello&, const std::string&, const tls::certificate*) {
    return "not admitted";
  };
  return member;
}

TEST(admission, a_refused_node_learns_that_a_group_runs_and_how_to_know_its_member) {
  pair both(node("db4"), closed_member("db1"));
  both.settle();
  ASSERT_EQ(both.at_dialler.downs.size(), 1U);
  EXPECT_THAT(both.at_dialler.text(), HasSubstr("not admitted"));
  EXPECT_TRUE(both.at_dialler.downs[0].told.is_member);
  EXPECT_EQ(both.at_dialler.downs[0].secret_digest, std::string(64, 'b'));
  EXPECT_EQ(both.at_listener.downs.at(0).failed, tls::check::not_allowed);
}

TEST(admission, the_policy_of_a_refused_node_is_not_heard) {
  settings outsider = node("db4");
  outsider.mine.policy_text += "evs.suspect_timeout=PT1H\n";
  outsider.mine.policy_digest = tls::sha256_hex(outsider.mine.policy_text);
  outsider.mine.is_member = true;
  pair both(outsider, closed_member("db1"));
  both.settle();
  EXPECT_EQ(both.at_listener.downs.at(0).told, mesh::told_policy());
  EXPECT_THAT(both.at_dialler.downs.at(0).told.text, IsEmpty());
}

TEST(admission, a_node_that_was_dialled_needs_none_and_gets_the_secret) {
  pair both(closed_member("db1"), node("db2"));
  both.settle();
  EXPECT_TRUE(both.dialler.is_up());
  EXPECT_EQ(both.at_listener.ups.at(0).peer.secret, std::string(64, 'a'));
}

TEST(admission, a_visitor_needs_none_and_gets_no_secret) {
  settings visitor = node("monitor");
  visitor.mine.is_visitor = true;
  pair both(visitor, closed_member("db1"));
  both.settle();
  EXPECT_THAT(both.at_dialler.ups.at(0).peer.secret, IsEmpty());
}

TEST(admission, a_stream_needs_it_even_if_it_is_called_a_visitor) {
  settings stream = node("db4");
  stream.mine.is_visitor = stream.mine.is_stream = true;
  pair both(stream, closed_member("db1"));
  both.settle();
  EXPECT_THAT(both.at_listener.text(), HasSubstr("not admitted"));
}

TEST(admission, the_greeting_waits_until_the_listed_hosts_are_resolved) {
  settings member = closed_member("db1");
  member.listed_hosts = {"db2", "db3"};
  for (const bool is_listed : {true, false}) {
    pair both(node("db2"), member);
    both.settle();
    EXPECT_FALSE(both.dialler.is_up() || both.dialler.is_down());
    EXPECT_THAT(both.listener.take_lookups(), ElementsAre("db2", "db3"));
    EXPECT_THAT(both.listener.take_lookups(), IsEmpty());
    both.listener.handle_lookup(is_listed);
    both.settle();
    EXPECT_EQ(both.listener.is_up(), is_listed);
    EXPECT_EQ(both.dialler.is_down(), !is_listed);
  }
}

}  // namespace
}  // namespace hauberk::link::testing
