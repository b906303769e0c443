// What a program on an event loop needs: no call blocks, and each has a deadline.
#include <future>
#include <latch>

#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using until = service::until;

/// Calls `begin(then)`, and returns the code that `then` gets.
template <typename Begin>
std::future<errc> code_told_to(Begin begin) {
  const auto told = std::make_shared<std::promise<errc>>();
  const result<void> begun = begin([told](const auto& end) {
    told->set_value(end ? errc::ok : static_cast<errc>(end.error().code.value()));
  });
  EXPECT_TRUE(begun) << begun.error().text;
  return told->get_future();
}

TEST_F(Services, AnswerInTimeWhileTheyRestoreAndGoOnAfterwards) {
  begin_three();
  submit("a", "one");
  std::latch may_restore(1);
  ASSERT_TRUE(try_start(
      "c", {}, [&](word_list& made) { made.before_restore = [&] { may_restore.wait(); }; }, service::launch));
  service& c = at("c");
  const auto must_not_look = [] { ADD_FAILURE() << "it has no state yet"; };
  auto patient_read = code_told_to([&](auto then) { return c.read_async([] {}, then, patience); });
  auto patient_command = code_told_to([&](auto then) { return c.submit_async("two", then); });
  auto started = code_told_to([&](auto then) { return c.wait_async(until::started, then); });

  EXPECT_EQ(code_told_to([&](auto then) { return c.submit_async("never", then, 30ms); }).get(),
            errc::not_primary);
  EXPECT_EQ(code_told_to([&](auto then) { return c.read_async(must_not_look, then, 30ms); }).get(),
            errc::not_primary);
  EXPECT_EQ(code_told_to([&](auto then) { return c.open_session_async(then, 30ms); }).get(),
            errc::not_primary);
  EXPECT_EQ(c.wait(until::started, 30ms).error().code, errc::timed_out);
  EXPECT_EQ(c.read_with({.is_local = true}, must_not_look, 30ms).error().code, errc::not_primary);
  EXPECT_TRUE(
      eventually([&] { return words_.said().find("c 2 restores a snapshot of ") != std::string::npos; }));

  may_restore.count_down();
  for (auto* one : {&started, &patient_read, &patient_command}) EXPECT_EQ(one->get(), errc::ok);
  EXPECT_THAT(read("c"), ElementsAre("one", "two"));
}

TEST_F(Services, ComeBackWhenAllRestoreForLong) {
  begin_three_at_c();
  submit("a", "one");
  for (const char* name : {"a", "b", "c"}) ASSERT_TRUE(at(name).begin_stopping());
  for (const char* name : {"a", "b", "c"}) EXPECT_TRUE(at(name).wait(until::ended, patience));
  std::latch may_restore(1);
  const auto restores_long = [&](word_list& made) { made.before_restore = [&] { may_restore.wait(); }; };
  for (const char* name : {"a", "b", "c"}) ASSERT_TRUE(try_start(name, {}, restores_long, service::launch));
  EXPECT_TRUE(eventually([&] { return words_.times_of("restores a snapshot of ").size() >= 3; }));
  may_restore.count_down();
  for (const char* name : {"a", "b", "c"}) EXPECT_THAT(read(name), ElementsAre("one"));
}

TEST_F(Services, TellHowALaunchHasEnded) {
  word_list lonely;
  const std::string without_peers = "gmcast.peers=127.0.0.1:1; node.state_dir=" + folder_of("") + "; ";
  const auto launch = [&](const std::string& more) {
    return service::launch(config::parse(options("z", without_peers + more)).value(), lonely,
                           words_.hooks("z"))
        .value();
  };
  EXPECT_EQ(launch("pc.wait_prim_timeout=PT0.1S").wait(until::started, patience).error().code,
            errc::not_primary);

  service stopped = launch("");
  auto command = code_told_to([&](auto then) { return stopped.submit_async("x", then); });
  EXPECT_EQ(stopped.wait(until::ended, 0ms).error().code, errc::timed_out);
  EXPECT_TRUE(stopped.stop());
  EXPECT_EQ(command.get(), errc::closed);
  EXPECT_EQ(stopped.wait(until::started, patience).error().code, errc::closed);
}

TEST_F(Services, TellWhenThereIsRoomAgainAndWhatALateCommandMayDo) {
  std::latch may_apply(1);
  begin("a", {}, [&](word_list& made) {
    made.before_apply = [&](std::string_view command) {
      if (command == "slow") may_apply.wait();
    };
  });
  submit("a", "first");
  EXPECT_EQ(code_told_to([&](auto then) { return at("a").submit_async("slow", then, 30ms); }).get(),
            errc::timed_out);
  while (at("a").submit_async("x", [](const auto&) {})) continue;
  EXPECT_EQ(at("a").wait(until::writable, 30ms).error().code, errc::timed_out);
  auto room = code_told_to([&](auto then) { return at("a").wait_async(until::writable, then); });
  may_apply.count_down();
  EXPECT_EQ(room.get(), errc::ok);
  EXPECT_EQ(read("a").at(1), "slow");
}

TEST_F(Services, HandOverTheLeadAndEvict) {
  begin_three();
  ASSERT_TRUE(at("a").transfer_leadership("b", patience));
  EXPECT_TRUE(eventually([&] { return state("b").leads == 1; }));
  ASSERT_TRUE(at("a").evict("c", "its disk is failing", patience));
  const result<void> end = at("c").wait(until::ended, patience);
  EXPECT_EQ(end.error().code, errc::evicted);
  EXPECT_THAT(end.error().text, HasSubstr("its disk is failing"));
  ASSERT_TRUE(at("a").allow("c", patience));
  EXPECT_TRUE(try_start("c"));
}

TEST_F(Services, ApplyCommandsDuringASyncThatAllowsItAndEndIfThatFails) {
  const auto store = std::make_shared<word_store>();
  std::atomic<bool> is_slow{false};
  std::latch has_begun(1), may_end(1);
  begin("a", {}, [&](word_list& made) {
    made.store = store;
    made.while_syncing = [&] {
      if (!is_slow.exchange(false)) return;
      has_begun.count_down();
      may_end.wait();
      throw std::runtime_error("I/O error, once");
    };
  });
  is_slow = true;
  submit("a", "before");
  has_begun.wait();
  EXPECT_EQ(submit("a", "during"), "2");
  EXPECT_THAT(read("a"), ElementsAre("before", "during"));
  may_end.count_down();
  EXPECT_THAT(at("a").wait(until::ended, patience).error().text,
              HasSubstr("`sync` has failed: I/O error, once"));
}

TEST_F(Services, WriteNothingWhileNobodyUsesTheTimeAndHaveItWhenSomebodyDoes) {
  const auto notes_times = [](word_list& made) {
    made.time_step = 20ms;
    made.before_apply = [&made](auto) {
      made.words.push_back(std::to_string(service::time().time_since_epoch().count()));
    };
  };
  for (const char* name : {"a", "b", "c"}) begin(name, {}, notes_times);
  const auto delivered = [&] {
    const std::string all = metrics_of("a"), key = "\nhauberk_delivered_position ";
    return std::stoull(all.substr(all.find(key) + key.size()));
  };
  const auto await_rest = [&] {
    auto last = delivered();
    auto since = std::chrono::steady_clock::now();
    return eventually([&] {
      if (const auto now = delivered(); std::exchange(last, now) != now)
        since = std::chrono::steady_clock::now();
      return std::chrono::steady_clock::now() - since > 1s;
    });
  };
  const auto now = [] { return std::chrono::system_clock::now().time_since_epoch() / 1ms; };

  ASSERT_TRUE(await_rest());
  const auto before_read = now();
  EXPECT_TRUE(at("b").read([&] { EXPECT_GE(service::time().time_since_epoch().count(), before_read); }));
  ASSERT_TRUE(await_rest());
  const auto before_command = now();
  submit("c", "x");
  EXPECT_GE(std::stoll(read("a").at(0)), before_command);
}

TEST_F(Services, GiveALocalReadNoTimeFromBeforeARest) {
  for (const char* name : {"a", "b"}) begin(name, {}, [](word_list& made) { made.time_step = 1s; });
  std::chrono::system_clock::time_point last;
  ASSERT_TRUE(at("a").read([&] { last = service::time(); }));
  std::this_thread::sleep_until(last + 6s);  // it has to be idle: any call would use the time
  const auto before = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
  EXPECT_TRUE(at("b").read_with({.is_local = true}, [&] { EXPECT_GE(service::time(), before); }));
}

}  // namespace
}  // namespace hauberk::test
