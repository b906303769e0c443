// What operators get of a service's snapshots.
#include <fstream>

#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

TEST_F(Services, WriteABackupThatHasAllAnsweredCommands) {
  begin_three();
  submit("a", "kept");
  EXPECT_EQ(at("b").back_up(folder_of("b") + "/hauberk.history").error().code, errc::bad_option);
  state("b").has_empty_part = true;
  EXPECT_EQ(at("b").back_up(folder_ / "backup").error().code, errc::bad_file);
  EXPECT_THAT(metrics_of("b"), HasSubstr("\nhauberk_service_snapshot_failures_total 1\n"));
  state("b").has_empty_part = false;
  ASSERT_TRUE(at("b").back_up(folder_ / "backup"));
  const std::string size = std::to_string(std::filesystem::file_size(folder_ / "backup"));
  EXPECT_THAT(metrics_of("b"), HasSubstr("\nhauberk_service_snapshot_bytes " + size + "\n"));
  submit("a", "later");
  members_.clear();
  std::filesystem::rename(folder_ / "backup", snapshot_of("b"));
  begin("b", "pc.restored=yes; pc.bootstrap=force");
  EXPECT_THAT(read("b"), testing::ElementsAre("kept"));
}

TEST_F(Services, EncryptTheirSnapshotAndFollowAChangeOfTheKey) {
  const auto key = [&](char digit) {
    std::ofstream(folder_ / std::string(1, digit)) << std::string(64, digit);
    return "gcache.encryption_key_file=" + (folder_ / std::string(1, digit));
  };
  const auto stored = [&] { return (std::ostringstream() << std::ifstream(snapshot_of("a")).rdbuf()).str(); };
  const std::string encrypts = "service.encrypt_snapshots=yes; ";
  begin("a");
  submit("a", "secret");
  EXPECT_THAT(try_start("a", encrypts).error().text, HasSubstr("needs a key"));
  EXPECT_THAT(stored(), HasSubstr("secret"));
  begin("a", encrypts + key('1'));
  EXPECT_TRUE(eventually([&] { return stored().find("secret") == std::string::npos; }));
  const std::string before = stored();
  ASSERT_TRUE(at("a").set_options(key('2')));
  EXPECT_NE(stored(), before);
  EXPECT_THAT(try_start("a", encrypts + key('1')).error().text, HasSubstr("encrypted with another key"));
  begin("a", encrypts + key('2'));
  begin("b", encrypts + key('3'));
  EXPECT_THAT(read("b"), testing::ElementsAre("secret"));
}

TEST_F(Services, TakeASnapshotOnceAReplayWouldBeLong) {
  begin("a", {},
        [](word_list& made) { made.before_apply = [](auto) { std::this_thread::sleep_for(100ms); }; });
  for (int i = 0; i < 300 && state("a").snapshots < 2; ++i) submit("a", "slow");
  EXPECT_EQ(state("a").snapshots, 2);
}

TEST_F(Services, PauseForSnapshotsOneAfterTheOther) {
  const auto pausing = std::make_shared<std::atomic<int>>(), overlaps = std::make_shared<std::atomic<int>>();
  for (const char* name : {"a", "b", "c"})
    begin(name, {}, [&](word_list& made) {
      made.before_restore = made.before_snapshot = [pausing, overlaps] {
        if (++*pausing > 1) ++*overlaps;
        std::this_thread::sleep_for(700ms);
        --*pausing;
      };
    });
  const auto count = [&] { return state("a").snapshots + state("b").snapshots + state("c").snapshots; };
  const int before = count();
  submit("a", "large " + std::string(3'000'000, 'x'));
  ASSERT_TRUE(eventually([&] { return count() >= before + 3; }));
  EXPECT_EQ(*overlaps, 0);
}

}  // namespace
}  // namespace hauberk::test
