// A service whose `snapshot` copies something empty with `<< rdbuf()`, which makes the stream drop the rest.
#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class FailedStreams : public Services {
 protected:
  static constexpr const char* cause = "`<< rdbuf()` of something empty";
  static void with_empty_part(word_list& made) { made.has_empty_part = true; }
  static void with_a_word(word_list& made) {
    with_empty_part(made);
    made.words = {"one"};
  }

  void stop_all() {
    for (auto& [name, one] : members_) {
      const auto stopped = at(name).stop();
      ASSERT_FALSE(stopped) << name;
      EXPECT_EQ(stopped.error().code, errc::bad_file);
      EXPECT_THAT(stopped.error().text, HasSubstr(cause));
    }
  }
  /// Any two are a quorum, and each start waits for one.
  void start_all() {
    std::jthread first([this] { begin("c", {}, with_empty_part); });
    begin("b", {}, with_empty_part);
    first.join();
    begin("a", {}, with_empty_part);
    await_keepers("a", 3);
  }
};

TEST_F(FailedStreams, ReplaceNoGoodSnapshotAndCostNoCommand) {
  begin_three();
  for (auto& [name, one] : members_) {
    ASSERT_TRUE(std::filesystem::exists(snapshot_of(name)));
    one.state->has_empty_part = true;
  }
  for (int i = 1; i <= 50; ++i) ASSERT_EQ(submit("a", "row"), std::to_string(i));
  stop_all();
  EXPECT_THAT(words_.said(), HasSubstr(cause));
  start_all();
  for (const char* name : {"a", "b", "c"}) EXPECT_EQ(read(name).size(), 50U) << name;
}

TEST_F(FailedStreams, AGroupWithoutAnySnapshotGrowsAndRestartsOnItsHistoryFiles) {
  for (const char* name : {"a", "b"}) begin(name, {}, with_empty_part);
  await_keepers("a", 2);
  flood("a");
  begin("c", {}, with_empty_part);
  await_keepers("a", 3);
  for (int restarts = 0; restarts < 2; ++restarts) {
    stop_all();
    start_all();
    for (const char* name : {"a", "b", "c"}) {
      EXPECT_EQ(read(name).size(), 400U) << name;
      EXPECT_FALSE(std::filesystem::exists(snapshot_of(name)));
    }
  }
}

TEST_F(FailedStreams, ANewMemberDoesNotBeginWithoutTheFoundersData) {
  begin("a", {}, with_a_word);
  EXPECT_EQ(submit("a", "two"), "2");
  const auto refused = try_start("b", {}, with_empty_part);
  ASSERT_FALSE(refused) << "b has " << state("b").words.size() << " words";
  EXPECT_THAT(refused.error().text, HasSubstr("began with another state"));
  begin("b", {}, with_a_word);
  EXPECT_THAT(read("b"), testing::ElementsAre("one", "two"));
}

TEST_F(FailedStreams, AStateThatOutlivesItsProcessGetsNoCommandTwice) {
  begin("a", {}, with_empty_part);
  EXPECT_EQ(submit("a", "one"), "1");
  ASSERT_FALSE(try_start("a", "pc.bootstrap=yes", with_a_word)) << read("a").size() << " words";
  EXPECT_THAT(words_.said(), HasSubstr("begins with another state"));
  std::filesystem::resize_file(snapshot_of("a") + ".none", 0);  // as advised, for a program that was mended
  begin("a");
  EXPECT_THAT(read("a"), testing::ElementsAre("one"));
}

// The group goes on before `join` has returned, and so before the service can say what it has saved.
TEST_F(FailedStreams, ASlowStartGivesUpNothingThatTheNextOneNeeds) {
  begin("a", {}, with_empty_part);
  flood("a");
  const temp_dir its_folder;
  std::unique_ptr<node> other;
  const auto usual = std::exchange(hooks_of_, [&](const std::string& name) {
    host hooks = words_.hooks(name);
    hooks.waits = [&](const auto& /*force*/) {
      other = start("other", "pc.arbitrator=yes; node.state_dir=" + (its_folder / ""));
      EXPECT_TRUE(other->log().wait_settled());
    };
    return hooks;
  });
  begin("a", {}, with_empty_part);
  hooks_of_ = usual;
  await_keepers("a", 2);
  EXPECT_TRUE((*other)->leave(patience));
  // What a file has given up is gone once it needs the room.
  EXPECT_EQ(submit("a", "large " + std::string(1'000'000, 'x')), "401");
  begin("a", {}, with_empty_part);
  EXPECT_EQ(read("a").size(), 401U);
}

TEST_F(FailedStreams, AMemberThatHasMissedTooMuchJoinsAgainWithoutASnapshotOfItsOwn) {
  begin_three_at_c();
  state("c").has_empty_part = true;
  EXPECT_EQ(submit("c", "one"), "1");
  ASSERT_TRUE(at("c").set_options("gmcast.isolate=1"));
  ASSERT_TRUE(eventually([&] { return at("a").current_view().value_or(view{}).members.size() == 2; }));
  flood("a");
  ASSERT_TRUE(at("c").set_options("gmcast.isolate=0"));
  EXPECT_EQ(read("c").size(), 401U);
  EXPECT_EQ(state("c").restores, 2) << "its snapshot, and the copy";
}

TEST_F(FailedStreams, AreNoCopyAndTheJoinerIsToldWhy) {
  begin("a");
  flood("a");
  state("a").has_empty_part = true;
  const auto refused = try_start("b");
  ASSERT_FALSE(refused) << "b has " << state("b").words.size() << " words";
  EXPECT_THAT(refused.error().text, HasSubstr(cause));
  state("a").has_empty_part = false;
  begin("b");
  EXPECT_EQ(read("b").size(), 400U);
}

}  // namespace
}  // namespace hauberk::test
