// A program that keeps its state itself. The simulator of the whole node cuts its power.
#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

auto kept_in(const std::shared_ptr<word_store>& store) {
  return [store](word_list& made) {
    made.store = store;
    made.words = store->words;
  };
}

TEST_F(Services, GoOnFromAStateOnDiskWithoutSnapshots) {
  const auto store = std::make_shared<word_store>();
  begin("a", {}, kept_in(store));
  const command_id id{at("a").open_session(patience).value(), 1};
  EXPECT_EQ(at("a").submit(id, "first", patience).value(), "1");
  flood("a");
  EXPECT_EQ(state("a").snapshots, 0);
  begin("a", {}, kept_in(store));
  EXPECT_EQ(at("a").submit(id, "first", patience).value(), "1");
  EXPECT_EQ(read("a").size(), 401U);
  EXPECT_EQ(state("a").restores, 0);
  begin("b", {}, kept_in(std::make_shared<word_store>()));
  EXPECT_EQ(at("b").submit(id, "first", patience).value(), "1");
  for (const char* name : {"a", "b"})
    for (const auto& file : std::filesystem::directory_iterator(folder_of(name)))
      EXPECT_THAT(file.path().filename().string(), testing::Not(HasSubstr("snapshot")));
}

TEST_F(Services, MoveTheirSnapshotToDiskAndLetNoOlderOneReplaceThat) {
  begin("a");
  submit("a", "one");
  ASSERT_TRUE(at("a").back_up(folder_ / "older"));
  const auto store = std::make_shared<word_store>();
  const auto fails_halfway = [&](word_list& made) {
    made.store = store;
    made.before_restore = [store] {
      store->records = {"half of it"};
      throw std::runtime_error("no space");
    };
  };
  ASSERT_FALSE(try_start("a", {}, fails_halfway));
  begin("a", {}, kept_in(store));
  submit("a", "two");
  ASSERT_TRUE(at("a").stop());
  std::filesystem::copy(folder_ / "older", snapshot_of("a"));
  EXPECT_THAT(try_start("a", {}, kept_in(store)).error().text,
              HasSubstr("would replace the program's state"));
  EXPECT_THAT(store->words, ElementsAre("one", "two"));
}

TEST_F(Services, EndAfterAFailedSyncAndRefuseRecordsThatAreCut) {
  const auto store = std::make_shared<word_store>();
  begin("a", {}, kept_in(store));
  store->fails_to_sync = true;
  submit("a", "one");
  EXPECT_THAT(at("a").wait().error().text, HasSubstr("`sync` has failed"));
  store->fails_to_sync = false;
  store->records.front().pop_back();
  EXPECT_THAT(try_start("a", {}, kept_in(store)).error().text, HasSubstr("record 1 of"));
}

}  // namespace
}  // namespace hauberk::test
