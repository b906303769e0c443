// pc.bootstrap_expect: one line of options for every start of every node.
#include "loopback/durable_cluster.hpp"

namespace hauberk::test {
namespace {

class GroupExpect : public GroupDurable {
 protected:
  GroupExpect() { common_ += "; pc.bootstrap_expect=a,b,c"; }

  void start_all(const std::vector<std::string>& names) {
    for (const std::string& name : names) restart(name);
  }
  void expect_whole() {
    for (const char* name : {"a", "b", "c"})
      ASSERT_TRUE(at(name).log().wait_members({"a", "b", "c"}) && at(name).log().wait_settled()) << name;
    ASSERT_TRUE(has_keepers(3));
  }
  void wipe(const std::string& name) { std::filesystem::remove_all(folder_ + "/" + name); }
  std::size_t foundings() { return words_.times_of("starting a new history").size(); }
};

TEST_F(GroupExpect, TheFirstNameFoundsOnceAllAreThere) {
  start_all({"b", "a"});
  ASSERT_TRUE(has_said("This node waits for c (no link)"));
  EXPECT_TRUE(has_said("A new group begins at a (pc.bootstrap_expect)"));
  EXPECT_EQ(foundings(), 0U);
  restart("c");
  expect_whole();
  EXPECT_EQ(at("a").log().views().front().members.size(), 1U);
  EXPECT_EQ(foundings(), 1U);
}

TEST_F(GroupExpect, AFirstNodeWithAReplacedDiskJoinsAndNeverFounds) {
  start_all({"a", "b", "c"});
  expect_whole();
  const auto all = write("b", 20);

  nodes_.erase("a");
  wipe("a");
  restart("a");
  expect_messages("a", all);
  expect_whole();

  crash_all();
  wipe("a");
  restart("a");
  ASSERT_TRUE(has_said("This node waits for b (no link), c (no link)"));
  start_all({"b", "c"});
  for (const char* name : {"a", "b", "c"}) expect_messages(name, all);
  EXPECT_EQ(foundings(), 1U);
}

TEST_F(GroupExpect, OneNodeWithAHistoryPreventsANewGroup) {
  start_all({"a", "b"});
  restart("d", {}, recovered_position{*parse_uuid("88ebb913-1be8-4fba-ac52-4f3da1e151d3"), 5});
  restart("c");
  EXPECT_TRUE(has_said("pc.bootstrap_expect begins no new group, since d has data of an earlier group"));
  EXPECT_TRUE(has_said("since this node has data of an earlier group"));
  // That node would refuse pc.bootstrap=yes.
  EXPECT_TRUE(has_said("If that is a restored backup, start that node once with pc.bootstrap=force"));
  EXPECT_THAT(words_.said(), testing::Not(testing::HasSubstr("pc.bootstrap=yes")));
  EXPECT_EQ(foundings(), 0U);
}

TEST_F(GroupExpect, TheErrorOfAJoinNamesWhoIsMissing) {
  const auto failed = join(options("a", "pc.durable=no; pc.bootstrap_expect=A,b; pc.wait_prim_timeout=PT9S"));
  EXPECT_THAT(failed.error().text,
              testing::HasSubstr("begins at A (pc.bootstrap_expect), and no node of that name"));
}

TEST_F(GroupExpect, ListsThatDifferFoundNoTwoGroups) {
  restart("a");
  restart("b", "pc.bootstrap_expect=b,a,c");
  restart("c");
  EXPECT_TRUE(has_said("waits for b (linked, but it has not asked to join yet)"));
  EXPECT_TRUE(has_said("waits for a (linked, but it has not asked to join yet)"));
  EXPECT_EQ(foundings(), 0U);
}

TEST_F(GroupExpect, WrongValuesAreNamed) {
  const auto refusal = [&](const std::string& more) {
    return config::parse(options("a", more)).error().text;
  };
  EXPECT_THAT(refusal("pc.bootstrap_expect=3"), testing::HasSubstr("the names of the members"));
  EXPECT_THAT(refusal("pc.bootstrap_expect=a,b,a"), testing::HasSubstr("each once"));
  EXPECT_THAT(refusal("pc.bootstrap_expect=a,b; pc.arbitrator=yes"), testing::HasSubstr("arbitrator first"));
  EXPECT_THAT(refusal("pc.bootstrap_expect=a,b; pc.recovery=no"), testing::HasSubstr("pc.recovery=no"));
}

using GroupLead = GroupDurable;

TEST_F(GroupLead, GoesToTheNamedMemberAndNoBroadcastIsLost) {
  form({"a", "b", "c"});
  ASSERT_TRUE(has_keepers(3));
  std::size_t sent = 0;
  for (const char* heir : {"c", "a", "a", "b"}) {
    for (const auto& [name, one] : nodes_)
      for (int i = 0; i < 50; ++i, ++sent) {
        ASSERT_TRUE((*one)->wait_primary(patience));
        one->send(name);
      }
    const auto done = at("b")->transfer_leadership(heir);
    ASSERT_TRUE(done) << done.error().text;
    EXPECT_EQ(at("b")->current_view()->leader, heir);
  }
  ASSERT_TRUE(at("a").log().wait_messages(sent));
  expect_messages("c", at("a").log().messages());
  EXPECT_EQ(at("a")->transfer_leadership("d").error().code, errc::bad_option);
}

}  // namespace
}  // namespace hauberk::test
