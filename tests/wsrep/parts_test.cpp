// Transactions that are sent in parts, while servers come and go: who has the parts that were sent needs them
// to the end.
#include <thread>

#include "cluster.hpp"

namespace hauberk::test {
namespace {

class ProviderParts : public ClusterTest {
 protected:
  static constexpr std::uint32_t last_part = abi::ends | abi::runs_alone;

  /// The next row gets 5, and that is sent.
  static void send_next(session& by) {
    ASSERT_TRUE(by.add(++next_row, 5));
    ASSERT_TRUE(by.send_part());
  }
  void SetUp() override { next_row = 0; }
  void isolate(bool is_so) {
    ASSERT_EQ(at(0).provider.options_set(&at(0).provider, is_so ? "gmcast.isolate=1" : "gmcast.isolate=0"),
              abi::ok);
  }
  void expect_whole(session& one) {
    EXPECT_EQ(one.commit(last_part), ending::committed);
    expect_equal();
    for (std::uint32_t row = 1; row <= next_row; ++row) EXPECT_EQ(at(1).row(row), 5) << row;
  }

  static inline std::uint32_t next_row = 0;
};

TEST_F(ProviderParts, a_read_that_waits_comes_after_their_rollback) {
  start(3);
  for (std::size_t i = 0; i < 60; ++i) {
    played_server& server = at(i % 3);
    session one(server);
    ASSERT_TRUE(one.add(1 + static_cast<std::uint32_t>(i % 3), 5) && one.send_part());
    const abi::seqno last_sent = server.stat("last_committed");
    one.roll_back();
    abi::gtid read{};
    ASSERT_EQ(server.provider.sync_wait(&server.provider, nullptr, -1, &read), abi::ok);
    ASSERT_GT(read.position, last_sent) << server.name << " in round " << i;
  }
}

// A server that reads no events cannot know whether the rollback was lost with the quorum.
TEST_F(ProviderParts, their_rows_are_sent_again_only_after_the_rollback_has_come_back) {
  start(2);
  session aborted(at(0)), next(at(0));
  send_next(aborted);
  ASSERT_GE(at(0).provider.pause(&at(0).provider), 0);
  aborted.roll_back();
  EXPECT_TRUE(next.add(next_row, 7));
  std::thread commits([&] { EXPECT_EQ(next.commit(), ending::committed); });
  std::this_thread::sleep_for(std::chrono::milliseconds(300));
  EXPECT_NE(at(1).row(next_row), 7);
  EXPECT_EQ(at(0).provider.resume(&at(0).provider), abi::ok);
  commits.join();
  EXPECT_TRUE(at(1).wait_row(next_row, 7));
}

TEST_F(ProviderParts, outlive_a_server_that_joins) {
  start(2);
  session one(at(0));
  send_next(one);
  all_.push_back(make(2));
  ASSERT_TRUE(at(2).start(address(), false));
  ASSERT_TRUE(eventually([&] { return at(0).stat("cluster_weight") == 3; }));
  send_next(one);
  ASSERT_EQ(at(0).provider.sync_wait(&at(0).provider, nullptr, -1, nullptr), abi::ok);
  at(2).stop();  // it took a copy, and played copies have no parts
  all_.pop_back();
  expect_whole(one);
}

TEST_F(ProviderParts, outlive_a_server_that_leaves_and_comes_back) {
  start(2);
  session one(at(0));
  send_next(one);
  at(1).disconnect();
  send_next(one);
  ASSERT_EQ(at(1).connect(address(), false), abi::ok);
  at(1).start_appliers(3);
  ASSERT_TRUE(at(1).wait_synced());
  send_next(one);
  expect_whole(one);
}

TEST_F(ProviderParts, outlive_a_server_that_is_started_again) {
  start(2);
  session one(at(0));
  send_next(one);
  at(1).stop();
  send_next(one);
  ASSERT_TRUE(at(1).start(address(), false));
  ASSERT_EQ(at(1).copies_taken, 1) << "a whole copy, though all it missed was there";
  send_next(one);
  expect_whole(one);
}

TEST_F(ProviderParts, outlive_a_lost_quorum) {
  start(3);
  session own(at(0)), other(at(1));
  send_next(own);
  send_next(other);
  isolate(true);
  ASSERT_TRUE(at(0).wait_view(abi::non_primary, 1));
  isolate(false);
  ASSERT_TRUE(at(0).wait_synced());
  send_next(own);
  send_next(other);
  EXPECT_EQ(own.commit(last_part), ending::committed);
  expect_whole(other);
}

TEST_F(ProviderParts, are_whole_or_void_where_the_quorum_goes_while_they_are_sent) {
  start(3);
  session first(at(0)), last(at(0));
  send_next(last);
  ASSERT_TRUE(first.add(9, 1));
  isolate(true);
  std::thread begins([&] { EXPECT_FALSE(first.send_part()); });
  std::thread ends([&] { EXPECT_EQ(last.commit(last_part), ending::committed); });
  EXPECT_TRUE(at(0).wait_view(abi::non_primary, 1));
  begins.join();
  first.roll_back();
  isolate(false);
  ends.join();
  ASSERT_TRUE(at(0).wait_synced());
  for (auto& one : all_) EXPECT_GE(add_surely(*one, 9, 1), 0) << "its row is free everywhere";
  expect_equal();
  EXPECT_EQ(at(1).row(1), 5);
  EXPECT_EQ(at(1).row(9), 3);
}

TEST_F(ProviderParts, end_where_their_server_was_removed_and_go_on_elsewhere) {
  start(3);
  session own(at(0)), other(at(1));
  send_next(other);
  ASSERT_TRUE(own.add(9, 1));
  ASSERT_TRUE(own.send_part());
  isolate(true);
  ASSERT_TRUE(at(1).wait_view(abi::primary, 2));
  isolate(false);
  ASSERT_TRUE(at(0).wait_view(abi::primary, 3));
  EXPECT_FALSE(own.add(10, 1)) << "it goes on, and the others have ended it";
  own.roll_back();
  EXPECT_GE(add_surely(at(2), 9, 1), 0) << "its row is free everywhere";
  send_next(other);
  expect_whole(other);
}

TEST_F(ProviderParts, of_a_server_that_left_are_void_also_for_who_was_away) {
  start(3);
  {
    session one(at(0));
    send_next(one);
    ASSERT_TRUE(at(2).wait_view(abi::primary, 3));
    for (auto& each : all_)
      ASSERT_EQ(each->provider.sync_wait(&each->provider, nullptr, -1, nullptr), abi::ok);
    at(2).stop();
    at(0).disconnect();
  }
  EXPECT_GE(add_surely(at(1), 1, 1), 0) << "the row is free again";
  ASSERT_TRUE(at(2).start(address(), false));
  ASSERT_TRUE(at(2).wait_row(1, 1));
}

}  // namespace
}  // namespace hauberk::test
