// A service's snapshots: when they are taken, and what happens when they are missing, damaged or slow.
#include <fstream>
#include <future>
#include <latch>

#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

void damage(const std::string& path) { std::fstream(path).seekp(30) << "damage"; }

TEST_F(Services, KeepTheirHistoryFileSmallAndRestartFromTheirSnapshot) {
  begin("a");
  flood("a");
  EXPECT_THAT(state("a").snapshots, testing::AllOf(testing::Ge(9), testing::Le(14))) << "one for 2 MiB";
  EXPECT_LE(std::filesystem::file_size(folder_of("a") + "/hauberk.history"), 9U << 20U);
  int applied = 0;
  begin("a", {}, [&](word_list& made) { made.before_apply = [&](std::string_view) { ++applied; }; });
  EXPECT_EQ(read("a").size(), 400U);
  EXPECT_EQ(applied, 0);
}

TEST_F(Services, LoseNothingWhileNoSnapshotCanBeWritten) {
  begin("a", {},
        [](word_list& made) { made.before_snapshot = [] { throw std::runtime_error("no space"); }; });
  flood("a");
  EXPECT_THAT(words_.said(), HasSubstr("no snapshot was written at position"));
  EXPECT_EQ(at("a").stop().error().code, errc::bad_file);
  begin("a");
  EXPECT_EQ(state("a").restores, 0);
  EXPECT_EQ(read("a").size(), 400U);
}

TEST_F(Services, BeginOnlyOnceTheDiskHasTheFoundersState) {
  const auto with_data = [](word_list& made) { made.words = {"older"}; };
  const std::string draft = snapshot_of("a") + ".new";
  std::filesystem::create_directories(draft);
  static_cast<void>(try_start("a", {}, with_data));
  ASSERT_TRUE(eventually([&] { return words_.said().find("the service ends") != std::string::npos; }));
  EXPECT_THAT(words_.said(), HasSubstr("cannot create " + draft));
  EXPECT_FALSE(std::filesystem::exists(snapshot_of("a") + ".none"));
  std::filesystem::remove(draft);
  begin("a", "pc.bootstrap=yes", with_data);
  begin("b");
  EXPECT_THAT(read("b"), testing::ElementsAre("older"));
}

TEST_F(Services, GoOnWhileAFrozenStateIsWritten) {
  std::latch may_write(1);
  begin("a", {}, [&](word_list& made) { made.while_frozen = [&] { may_write.wait(); }; });
  flood("a");
  EXPECT_EQ(state("a").snapshots, 1) << "the first, which is not frozen";
  may_write.count_down();
  begin("b");
  EXPECT_EQ(read("b").size(), 400U);
  begin("a");
  EXPECT_EQ(read("a").size(), 400U);
  members_.clear();
}

TEST_F(Services, ASlowSnapshotHoldsUpNoOtherMember) {
  std::latch may_write(1);
  begin("a");
  begin("b", {}, [&](word_list& made) {
    made.before_snapshot = [&] {
      if (!made.words.empty()) may_write.wait();
    };
  });
  await_keepers("a", 2);
  flood("a");
  may_write.count_down();
  EXPECT_EQ(read("b").size(), 400U);
  EXPECT_EQ(state("b").restores, 1) << "the founder's state";
  members_.clear();
}

TEST_F(Services, ADamagedSnapshotOrAWipedFolderIsReplacedByACopy) {
  begin_three();
  flood("a");
  EXPECT_TRUE(at("b").stop());
  damage(snapshot_of("b"));
  begin("b");
  EXPECT_EQ(read("b").size(), 400U);
  EXPECT_TRUE(std::filesystem::exists(snapshot_of("b") + ".damaged"));
  EXPECT_TRUE(at("c").stop());
  std::filesystem::remove_all(folder_of("c"));
  begin("c");
  EXPECT_EQ(read("c").size(), 400U);
}

TEST_F(Services, TheOnlyMemberNeverGoesOnWithoutItsState) {
  begin("a");
  flood("a");
  EXPECT_TRUE(at("a").stop());
  std::filesystem::copy_file(snapshot_of("a"), folder_ / "backup");
  const std::string soon = "pc.wait_prim_timeout=1s; ";
  damage(snapshot_of("a"));
  EXPECT_FALSE(try_start("a", soon));
  EXPECT_EQ(try_start("a", soon + "pc.bootstrap=on").error().code, errc::bad_file);
  std::filesystem::remove(snapshot_of("a"));
  EXPECT_FALSE(try_start("a", soon));
  EXPECT_FALSE(try_start("a", soon + "pc.bootstrap=yes"));
  std::filesystem::rename(folder_ / "backup", snapshot_of("a"));
  begin("a");
  EXPECT_EQ(read("a").size(), 400U);
}

TEST_F(Services, GoBackToASnapshotThatWasKeptAsABackup) {
  begin_three();
  EXPECT_EQ(submit("a", "kept"), "1");
  EXPECT_TRUE(at("a").stop());
  std::filesystem::copy_file(snapshot_of("a"), folder_ / "backup");
  begin("a");
  EXPECT_EQ(submit("b", "accident"), "2");
  for (const char* name : {"c", "b", "a"}) EXPECT_TRUE(at(name).stop());
  std::filesystem::rename(folder_ / "backup", snapshot_of("a"));
  begin("a", "pc.bootstrap=force; pc.restored=yes");
  begin("b");
  EXPECT_THAT(read("b"), testing::ElementsAre("kept"));
}

TEST_F(Services, AFailedRestoreIsAnErrorOfTheStart) {
  begin("a");
  flood("a");
  const auto fails = [](word_list& made) {
    made.before_restore = [] { throw std::runtime_error("old format"); };
  };
  EXPECT_THAT(try_start("b", {}, fails).error().text, HasSubstr("`restore` has failed"));
  EXPECT_THAT(try_start("a", {}, fails).error().text, HasSubstr("old format"));
}

TEST_F(Services, ACopyComesFromAnotherMemberIfOneCannotWriteIt) {
  constexpr const char* refusal = "the donor cannot write a snapshot";
  std::atomic<bool> is_full = false;
  for (const char* name : {"a", "b"})
    begin(name, {}, [&](word_list& made) {
      made.before_snapshot = [&] {  // a regular snapshot may come before the one for the copy
        if (is_full && words_.said().find(refusal) == std::string::npos) throw std::runtime_error("no space");
      };
    });
  flood("a");
  EXPECT_EQ(read("b").size(), 400U);
  is_full = true;
  begin("c");
  EXPECT_EQ(read("c").size(), 400U);
  EXPECT_THAT(words_.said(), HasSubstr(refusal));
  members_.clear();
}

}  // namespace
}  // namespace hauberk::test
