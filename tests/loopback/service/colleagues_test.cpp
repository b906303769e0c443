// What a member learns from the others: whether they agree, the time, and who leads.
#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

TEST_F(Services, StopAMemberThatDiffersUntilItHasTakenACopy) {
  common_ += "service.on_difference=stop; ";
  begin_three();
  begin("c", {},
        [](word_list& made) { made.before_apply = [&made](auto) { made.words.emplace_back("more"); }; });
  submit("a", "one");
  const auto has_metric = [&](const char* name, const std::string& line) {
    return eventually(
        [&] { return metrics_of(name).find("\nhauberk_service_" + line) != std::string::npos; });
  };
  ASSERT_TRUE(has_metric("a", "members_differing 1") && has_metric("c", "outvoted 1")) << words_.said();
  EXPECT_EQ(at("c").submit("two").error().code, errc::refused);
  begin("c");
  EXPECT_EQ(at("c").read_with({.is_local = true}, [] {}).error().code, errc::refused);
  EXPECT_EQ(at("c").back_up(folder_ / "backup").error().code, errc::refused);
  EXPECT_EQ(submit("a", "two"), "2");
  EXPECT_THAT(words_.said(), HasSubstr("c differs from a in its results, since a position from "));

  ASSERT_TRUE(at("c").stop());
  std::filesystem::remove(snapshot_of("c"));
  begin("c");
  EXPECT_EQ(submit("c", "three"), "3");
  EXPECT_TRUE(has_metric("a", "members_differing 0"));
}

TEST_F(Services, GiveNoBackupInATieAndDoNotReportARepairedDifferenceAgain) {
  begin_three();
  begin("c", {},
        [](word_list& made) { made.before_apply = [&made](auto) { made.words.emplace_back("more"); }; });
  std::filesystem::copy_file(snapshot_of("b"), folder_ / "first");
  ASSERT_TRUE(at("a").stop());
  submit("b", "one");
  const auto differs_from = [&](const char* name, const std::string& count) {
    const std::string line = "\nhauberk_service_members_differing " + count;
    return eventually([&] { return metrics_of(name).find(line) != std::string::npos; });
  };
  ASSERT_TRUE(differs_from("b", "1") && differs_from("c", "1")) << words_.said();
  for (const char* name : {"b", "c"})
    EXPECT_EQ(at(name).back_up(folder_ / "backup").error().code, errc::refused);

  begin("a");
  ASSERT_TRUE(at("c").stop());
  std::filesystem::remove(snapshot_of("c"));
  begin("c");
  submit("c", "two");
  for (const char* name : {"a", "b"}) ASSERT_TRUE(differs_from(name, "0"));
  const std::size_t last_report = words_.said().rfind(" differs from ");
  ASSERT_TRUE(at("b").stop());
  std::filesystem::rename(folder_ / "first",
                          snapshot_of("b"));  // as after a crash, it applies the reports again
  begin("b");
  EXPECT_EQ(read("b"), (std::vector<std::string>{"one", "two"}));
  EXPECT_EQ(words_.said().rfind(" differs from "), last_report) << words_.said();
}

TEST_F(Services, GiveEachCommandOnePositionAndOneTime) {
  const auto notes_moments = [](word_list& made) {
    made.time_step = 20ms;
    made.before_apply = [&made](auto) {
      made.words.push_back(std::to_string(service::position()));
      made.words.push_back(std::to_string(service::time().time_since_epoch().count()));
    };
  };
  const auto now = [] { return std::chrono::system_clock::now().time_since_epoch() / 1ms; };
  const auto began = now();
  for (const char* name : {"a", "b", "c"}) {
    begin(name, {}, notes_moments);
    EXPECT_TRUE(at(name).read([&] { EXPECT_GE(service::time().time_since_epoch().count(), began); }));
    submit(name, "x");
  }
  const std::vector<std::string> all = read("a");
  ASSERT_EQ(all.size(), 9U);
  EXPECT_EQ(read("c"), all);
  EXPECT_LT(std::stoll(all[0]), std::stoll(all[3]));
  EXPECT_THAT(std::stoll(all[1]), testing::AllOf(testing::Ge(began), testing::Le(now())));
  const auto soon = std::chrono::system_clock::now() + 100ms;
  bool has_passed = false;
  EXPECT_TRUE(
      eventually([&] { return at("b").read([&] { has_passed = service::time() > soon; }) && has_passed; }));
  EXPECT_EQ(service::position(), 0U);
}

TEST_F(Services, TellOfViewsAndOfTheLead) {
  begin_three();
  const auto leaders = [&] { return state("a").leads + state("b").leads + state("c").leads; };
  EXPECT_TRUE(eventually([&] { return leaders() == 1 && state("b").members == 3; }));
  ASSERT_TRUE(at("a").stop());
  EXPECT_EQ(state("a").leads, 0);
  EXPECT_TRUE(eventually([&] { return leaders() == 1 && state("b").members == 2; }));
  ASSERT_TRUE(at("b").set_options("gmcast.isolate=1"));
  EXPECT_TRUE(eventually([&] { return leaders() == 0 && state("b").members == 0; }));
  for (const char* name : {"b", "c"}) (void)at(name).stop(0ms);
}

}  // namespace
}  // namespace hauberk::test
