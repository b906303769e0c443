// What a client is told is true: OK only for what is committed, a deadlock only for what never will be.
#include <future>

#include "cluster.hpp"

namespace hauberk::test {
namespace {

class ProviderAnswers : public ClusterTest {
 protected:
  template <typename Call>
  static auto in_background(Call call) {
    return std::async(std::launch::async, call);
  }
  void isolate(std::size_t which, bool is_so) {
    abi::provider& one = at(which).provider;
    EXPECT_EQ(one.options_set(&one, is_so ? "gmcast.isolate=1" : "gmcast.isolate=0"), abi::ok);
  }
  /// Cuts the first of two servers off; returns once what `call` sends there is on its way to nobody.
  template <typename Call>
  auto send_into_the_void(Call call) {
    isolate(1, true);
    auto end = in_background(call);
    EXPECT_EQ(end.wait_for(std::chrono::milliseconds(300)), std::future_status::timeout);
    return end;
  }
};

TEST_F(ProviderAnswers, a_replay_that_fails_at_all_servers_is_a_deadlock) {
  start(3);
  session first(at(0)), failing(at(0)), next(at(0));
  ASSERT_TRUE(first.add(1, 1) && failing.add(2, 1) && next.add(3, 1));
  ASSERT_EQ(first.certify(), abi::ok);
  for (std::size_t i = 1; i < 3; ++i) ASSERT_TRUE(at(i).wait_row(1, 1));
  for (auto& one : all_) one->refuses_rows = true;
  ASSERT_EQ(failing.certify(), abi::ok);
  for (std::size_t i = 1; i < 3; ++i) {
    ASSERT_TRUE(eventually([&] { return at(i).state().last == failing.about().at.position; }));
    at(i).refuses_rows = false;
  }
  ASSERT_TRUE(at(0).kill(failing.inside()));
  ASSERT_EQ(failing.enter(), abi::aborted);
  ASSERT_EQ(next.certify(), abi::ok);
  auto end = in_background([&] { return failing.replay(); });
  ASSERT_EQ(first.enter(), abi::ok);
  first.finish();
  ASSERT_EQ(next.enter(), abi::ok);
  next.finish();
  EXPECT_EQ(end.get(), ending::deadlock);
  expect_equal();
  EXPECT_EQ(at(0).row(2), 0);
  EXPECT_EQ(at(0).row(3), 1);
}

// The server would turn the error into a deadlock, and run an autocommit statement again.
TEST_F(ProviderAnswers, one_whose_end_is_unknown_cannot_be_aborted_any_more) {
  start(2);
  session one(at(0));
  ASSERT_TRUE(one.add(1, 1));
  EXPECT_EQ(send_into_the_void([&] { return one.certify(); }).get(), abi::connection_failed);
  EXPECT_FALSE(at(0).kill(one.inside()));
}

TEST_F(ProviderAnswers, one_that_is_aborted_between_two_parts_is_not_sent) {
  start(2);
  session one(at(0));
  ASSERT_TRUE(one.add(1, 1) && one.send_part() && one.add(2, 1));
  abi::seqno victim_at = 0;  // after the server's own last look, before it names a key
  ASSERT_EQ(at(0).provider.abort_certification(&at(0).provider, abi::no_seqno, one.inside().id, &victim_at),
            abi::ok);
  EXPECT_EQ(one.commit(abi::ends | abi::runs_alone), ending::deadlock);
  EXPECT_GE(add_surely(at(1), 1, 10), 0);
  expect_equal();
  EXPECT_EQ(at(0).row(1), 10);
}

TEST_F(ProviderAnswers, aborted_on_its_way_when_its_server_stops_it_is_no_deadlock) {
  start(2);
  session one(at(0));
  ASSERT_TRUE(one.add(1, 1));
  auto end = send_into_the_void([&] { return one.commit(); });
  EXPECT_TRUE(at(0).kill(one.inside()));
  EXPECT_TRUE(at(0).wait_view(abi::non_primary, 1));
  at(0).disconnect();
  EXPECT_EQ(end.get(), ending::unknown);
}

TEST_F(ProviderAnswers, committed_elsewhere_when_its_server_fails_it_is_no_deadlock) {
  start(3);
  at(2).add_table("a");
  std::promise<void> goes_on;
  at(2).before_apply = [wait = goes_on.get_future().share()](abi::seqno) { wait.wait_for(patience); };
  EXPECT_EQ(at(0).run_alone("create a"), abi::ok);
  session one(at(2));
  ASSERT_TRUE(one.add(2, 1));
  auto end = in_background([&] { return one.commit(); });
  EXPECT_TRUE(at(1).wait_row(2, 1));
  goes_on.set_value();
  EXPECT_EQ(end.get(), ending::unknown);
}

// Every error here becomes "lock wait timeout; try restarting transaction".
TEST_F(ProviderAnswers, a_change_that_runs_alone_outlasts_the_loss_of_the_quorum) {
  start(2);
  auto end = send_into_the_void([&] { return at(0).run_alone("add 5"); });
  EXPECT_TRUE(at(0).wait_view(abi::non_primary, 1));
  isolate(1, false);
  const bool is_done = end.get() == abi::ok;
  for (auto& one : all_) ASSERT_TRUE(one->wait_view(abi::primary, 2) && one->wait_synced()) << one->name;
  EXPECT_GE(add_surely(at(0), 2, 1), 0);  // ordered after whatever was under way
  expect_equal();
  EXPECT_EQ(at(1).row(1), is_done ? 5 : 0);
}

// The others have gone on without its server, and without it.
TEST_F(ProviderAnswers, what_was_never_ordered_is_refused_when_its_server_is_back) {
  start(3);
  session one(at(2));
  ASSERT_TRUE(one.add(1, 1));
  isolate(2, true);
  auto end = in_background([&] { return one.commit(); });
  auto alone = in_background([&] { return at(2).run_alone("create a"); });
  EXPECT_EQ(end.wait_for(std::chrono::milliseconds(300)), std::future_status::timeout);
  EXPECT_TRUE(at(2).kill(one.inside()));
  EXPECT_TRUE(at(0).wait_view(abi::primary, 2));
  isolate(2, false);
  EXPECT_EQ(end.get(), ending::deadlock);
  EXPECT_EQ(alone.get(), abi::connection_failed);
  ASSERT_TRUE(at(2).wait_view(abi::primary, 3) && at(2).wait_synced());
  expect_equal();
  EXPECT_EQ(at(0).row(1), 0);
  EXPECT_TRUE(at(0).state().tables.empty());
}

}  // namespace
}  // namespace hauberk::test
