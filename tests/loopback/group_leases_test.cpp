// Read leases with real threads: a holder's callers answer fences themselves, and miss nothing.
#include "loopback/durable_cluster.hpp"

namespace hauberk::test {
namespace {

class GroupLeases : public GroupDurable {
 protected:
  void form_three(const std::string& more) {
    common_ = more;
    form({"db1", "db2", "db3"});
  }
  [[nodiscard]] bool has_holders(std::uint64_t count) {
    return eventually([&] { return metric("db1", "hauberk_read_lease_holders") == count; });
  }
  /// Each member sends in turn. As soon as it has its message back, a fence at both others has to cover that.
  void write_and_read(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      node& writer = at("db" + std::to_string(1 + i % 3));
      writer.send("x");
      ASSERT_TRUE(writer.log().wait_messages(i + 1));
      const position_t written = writer.log().messages().back().position;
      for (const auto& [name, reader] : nodes_) {
        const auto fenced = (*reader)->fence(patience);
        ASSERT_TRUE(fenced) << fenced.error().text;
        ASSERT_GE(*fenced, written) << name;
      }
    }
  }
  /// Asks for fences until a lease answers one.
  [[nodiscard]] bool reads_at_once(const std::string& name) {
    const std::uint64_t before = metric(name, "hauberk_fences_at_once_total");
    return eventually(
        [&] { return at(name)->fence(patience) && metric(name, "hauberk_fences_at_once_total") > before; });
  }
};

TEST_F(GroupLeases, CoverWhatAnotherMemberHasGot) {
  form_three("gcs.read_lease=yes");
  ASSERT_TRUE(has_holders(2));
  write_and_read(600);
  EXPECT_GT(metric("db2", "hauberk_fences_at_once_total"), 0U);
  EXPECT_GT(metric("db3", "hauberk_fences_at_once_total"), 0U);
}

TEST_F(GroupLeases, CoverWhatIsStored) {
  form_three("gcs.read_lease=yes; pc.durable=yes");
  ASSERT_TRUE(has_keepers(3) && has_holders(2));
  write_and_read(150);
  EXPECT_TRUE(reads_at_once("db3"));
}

TEST_F(GroupLeases, AreNotTakenUnlessAProgramAsks) {
  form_three("");
  write_and_read(100);
  EXPECT_EQ(metric("db3", "hauberk_fences_at_once_total"), 0U);
  EXPECT_EQ(metric("db1", "hauberk_read_lease_holders"), 0U);
}

TEST_F(GroupLeases, AreTakenByWhoReadsAndGivenUpAfterwards) {
  form_three("gcs.read_lease=auto");
  ASSERT_TRUE(reads_at_once("db3"));
  EXPECT_EQ(metric("db2", "hauberk_read_lease"), 0U);
  EXPECT_TRUE(has_holders(0));
}

TEST_F(GroupLeases, FollowTheOptionWhileTheNodeRuns) {
  form_three("");
  ASSERT_TRUE(at("db2")->set_option("gcs.read_lease", "yes"));
  EXPECT_TRUE(has_holders(1) && reads_at_once("db2"));
  ASSERT_TRUE(at("db2")->set_option("gcs.read_lease", "no"));
  EXPECT_TRUE(has_holders(0));
}

TEST_F(GroupLeases, AreNotReliedOnWithNever) {
  form_three("gcs.read_lease=never; pc.durable=yes");
  ASSERT_TRUE(has_keepers(3));
  write_and_read(100);
  for (const char* name : {"db1", "db2", "db3"})
    EXPECT_EQ(metric(name, "hauberk_fences_at_once_total"), 0U) << name;
}

TEST_F(GroupLeases, EndAsSoonAsNeverIsSet) {
  form_three("gcs.read_lease=yes");
  for (const char* name : {"db2", "db1"}) {
    ASSERT_TRUE(reads_at_once(name));
    const std::uint64_t before = metric(name, "hauberk_fences_at_once_total");
    ASSERT_TRUE(at(name)->set_option("gcs.read_lease", "never"));
    EXPECT_TRUE(at(name)->fence(patience));
    EXPECT_EQ(metric(name, "hauberk_fences_at_once_total"), before) << name;
  }
  EXPECT_TRUE(has_holders(1) && reads_at_once("db3"));
}

TEST_F(GroupLeases, EndBeforeTheOthersCommitWithoutTheHolder) {
  form_three("gcs.read_lease=yes");
  ASSERT_TRUE(has_holders(2) && reads_at_once("db3"));
  at("db3")->isolate();
  write("db2", 1);
  EXPECT_FALSE(at("db3")->fence(100ms));
}

TEST_F(GroupLeases, ComeBackAfterAViewAndAfterAHandover) {
  form_three("gcs.read_lease=yes");
  ASSERT_TRUE(has_holders(2));
  nodes_["db4"] = start("db4", options_of("db4"));
  EXPECT_TRUE(has_holders(3));
  ASSERT_TRUE(at("db1")->leave());
  for (const char* name : {"db2", "db3", "db4"}) EXPECT_TRUE(reads_at_once(name)) << name;
}

}  // namespace
}  // namespace hauberk::test
