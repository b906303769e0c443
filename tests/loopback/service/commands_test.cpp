// What `submit` and `read` promise, and what a program's mistakes lead to.
#include <sys/wait.h>
#include <unistd.h>

#include <future>
#include <numeric>

#include "loopback/service/services.hpp"
#include "support/sanitized_fork.hpp"

namespace hauberk::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST_F(Services, AnswerEachCommandAndReadItAtEveryMember) {
  begin_three();
  EXPECT_THAT(metrics_of("c"), HasSubstr("\nhauberk_durable 1\n"));
  EXPECT_EQ(submit("a", "one"), "1");
  EXPECT_EQ(submit("c", "two"), "2");
  for (const char* name : {"b", "a", "c"}) EXPECT_THAT(read(name), ElementsAre("one", "two"));
}

TEST_F(Services, ACommandWithAnIdHappensOnceWhereverItIsRepeated) {
  begin_three();
  const std::uint64_t session = *at("a").open_session();
  EXPECT_EQ(*at("a").submit({session, 1}, "one"), "1");
  EXPECT_EQ(submit("b", "between"), "2");
  begin("c");  // from its snapshot
  EXPECT_EQ(*at("c").submit({session, 1}, "one"), "1");
  EXPECT_EQ(*at("b").submit({session, 5}, "two"), "3");
  EXPECT_EQ(at("a").submit({session, 1}, "one").error().code, errc::superseded);
  EXPECT_EQ(at("a").submit({session ^ 1U, 1}, "other").error().code, errc::bad_option);
  EXPECT_EQ(at("a").submit({session, 0}, "other").error().code, errc::bad_option);
  EXPECT_THAT(read("c"), ElementsAre("one", "between", "two"));
}

// The others commit some of what is on its way, and not the rest. The sender cannot know which.
TEST_F(Services, CommandsOfAMemberThatIsCutOffHappenOnceAndInOrder) {
  begin_three_at_c();
  std::vector<std::string> sent;
  std::atomic<std::size_t> answered = 0;
  for (int round = 0; round < 2; ++round) {
    for (int i = 0; i < 3000; ++i) {
      const std::string& word = sent.emplace_back("w" + std::to_string(sent.size()));
      ASSERT_TRUE(at("c").submit_async(word, [&](const result<std::string>& told) {
        EXPECT_TRUE(told) << told.error().text;
        ++answered;
      }));
      if (i == 1500) {
        ASSERT_TRUE(at("c").set_options("gmcast.isolate=1"));
      }
    }
    ASSERT_TRUE(eventually([&] { return at("a").current_view().value_or(view{}).members.size() == 2; }));
    if (round == 1) flood("a");
    ASSERT_TRUE(at("c").set_options("gmcast.isolate=0"));
    ASSERT_TRUE(eventually([&] { return answered == sent.size(); })) << answered;
  }
  EXPECT_EQ(state("c").restores, 2) << "its snapshot, and the copy with which it has joined again";
  EXPECT_THAT(words_.said(), testing::Not(HasSubstr("bring a full copy")));
  std::vector<std::string> got = read("c");
  EXPECT_TRUE(got == read("a"));
  std::erase(got, "flood");
  EXPECT_TRUE(got == sent) << got.size();
}

TEST_F(Services, AMemberWhoseSessionWasForgottenOpensAnother) {
  common_ += "pc.durable=no; ";
  begin("a");
  EXPECT_EQ(submit("a", "one"), "1");
  std::vector<std::jthread> clients(16);
  for (auto& one : clients)
    one = std::jthread([&] {
      for (int i = 0; i < 1024; ++i) EXPECT_TRUE(at("a").open_session(patience));
    });
  clients.clear();
  EXPECT_EQ(submit("a", "two"), "2");
}

TEST_F(Services, WithoutAQuorumNothingIsReadAndACommandThatWasRefusedNeverHappens) {
  begin_three();
  EXPECT_EQ(submit("c", "one"), "1");
  ASSERT_TRUE(at("c").set_options("gmcast.isolate=1"));
  ASSERT_TRUE(eventually([&] { return !at("c").current_view().value_or(view{}).primary; }));
  EXPECT_EQ(at("c").submit("never", 100ms).error().code, errc::not_primary);
  EXPECT_EQ(at("c").read([] { ADD_FAILURE(); }, 100ms).error().code, errc::not_primary);
  ASSERT_TRUE(at("c").set_options("gmcast.isolate=0"));
  EXPECT_EQ(submit("c", "two"), "2");
}

TEST_F(Services, ACommandWithoutTimeDoesNotBlameAWindowThatHasRoom) {
  begin("a");
  std::promise<void> is_applying, may_go_on;
  const auto session = at("a").open_session(patience);
  ASSERT_TRUE(session);
  state("a").before_apply = [&](std::string_view command) {
    if (command != "slow") return;
    is_applying.set_value();
    may_go_on.get_future().wait();
  };
  std::jthread other([&] { EXPECT_TRUE(at("a").submit({*session, 1}, "slow", patience)); });
  is_applying.get_future().wait();
  const auto told = at("a").submit("never", 0ms);  // the member's own session cannot open meanwhile
  may_go_on.set_value();
  other.join();
  ASSERT_FALSE(told);
  EXPECT_EQ(told.error().code, errc::timed_out);
  EXPECT_THAT(told.error().text, HasSubstr("not sent in time: this member is still opening its session"));
  EXPECT_THAT(read("a"), testing::ElementsAre("slow"));
}

TEST_F(Services, WaitingCommandsHaveABoundAndAllEndAtAStop) {
  begin_three();
  ASSERT_TRUE(at("c").set_options("gmcast.isolate=1"));
  ASSERT_TRUE(eventually([&] { return !at("c").current_view().value_or(view{}).primary; }));
  std::size_t accepted = 0, closed = 0;
  const auto count = [&](const result<std::string>& told) {
    closed += !told && told.error().code == errc::closed;
  };
  while (at("c").submit_async("word", count)) ++accepted;
  EXPECT_EQ(accepted, 16'384U);
  EXPECT_EQ(at("c").submit("word").error().code, errc::window_full);
  EXPECT_TRUE(at("c").stop(10ms));
  EXPECT_EQ(closed, accepted);
  EXPECT_EQ(at("c").submit("word").error().code, errc::closed);
}

TEST_F(Services, ACommandThatIsTooLargeHoldsUpNoOther) {
  begin("a", "repl.max_ws_size=64K");
  EXPECT_EQ(at("a").submit(std::string(70'000, 'x')).error().code, errc::payload_too_large);
  EXPECT_EQ(submit("a", "one"), "1");
}

TEST_F(Services, AnExceptionFromApplyEndsTheServiceAndSavesNothing) {
  begin("a", {}, [](word_list& made) {
    made.before_apply = [&made](std::string_view command) {
      if (command != "poison") return;
      made.words.emplace_back("half");
      throw 7;
    };
  });
  EXPECT_EQ(submit("a", "one"), "1");
  EXPECT_EQ(at("a").submit("poison").error().code, errc::timed_out);
  EXPECT_THAT(at("a").wait().error().text, HasSubstr("`apply` has failed for the command at position"));
  EXPECT_EQ(at("a").read([] { ADD_FAILURE(); }).error().code, errc::closed);
  begin("a");
  EXPECT_THAT(read("a"), ElementsAre("one", "poison"));
}

TEST_F(Services, CallsThatWouldWaitForThemselvesAreRefused) {
  std::vector<std::error_code> codes;
  const auto try_all = [&] {
    codes = {at("a").submit("inner").error().code, at("a").read([] {}).error().code,
             at("a").stop().error().code, at("a").wait().error().code, at("a").open_session().error().code};
    EXPECT_THAT(codes, testing::Each(make_error_code(errc::refused)));
  };
  begin("a", {}, [&](word_list& made) { made.before_apply = [&](std::string_view) { try_all(); }; });
  EXPECT_EQ(submit("a", "one"), "1");
  EXPECT_TRUE(at("a").read(try_all));
  EXPECT_EQ(at("a").read([] { throw std::runtime_error("mine"); }).error().text,
            "the function for a read has thrown: mine");
  ASSERT_TRUE(at("a").submit_async("two", [&](const auto&) {
    try_all();
    throw std::runtime_error("from the answer");
  }));
  EXPECT_EQ(submit("a", "three"), "3");
  EXPECT_THAT(words_.said(), HasSubstr("has thrown: from the answer"));
}

TEST_F(Services, AreClosedInAForkedChild) {
  begin("a");
  const pid_t child = ::fork();
  if (child == 0) {
    const bool is_closed = at("a").submit("child").error().code == errc::closed && !at("a").current_view();
    members_.at("a").handle.reset();
    std::_Exit(is_closed ? 0 : 1);
  }
  int status = -1;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(status, 0);
  EXPECT_EQ(submit("a", "one"), "1");
}

TEST_F(Services, IgnoreMessagesOfOtherProgramsAndEndWhenEvicted) {
  common_ += "pc.durable=no; ";
  begin("a");
  const auto other = start("other", "pc.durable=no");
  other->send("hello");
  ASSERT_TRUE(other->log().wait_messages(1) && other->log().wait_settled());
  EXPECT_EQ(submit("a", "one"), "1");
  EXPECT_THAT(words_.said(), HasSubstr("no commands, such as one from other"));
  ASSERT_TRUE((*other)->evict("a", "its time has come"));
  EXPECT_EQ(at("a").wait().error().code, errc::evicted);
}

}  // namespace
}  // namespace hauberk::test
