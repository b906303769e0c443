// What `group::applied` says is what an application has to keep with its state: whenever it dies, it goes on
// with the next event, and the messages of all its lives are those of a member that never died.
#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

/// The position of what stands in the stream; nothing for what is told to this node alone.
std::optional<position_t> place_of(const event& one) {
  if (const auto* what = std::get_if<message>(&one)) return what->position;
  if (const auto* what = std::get_if<filler>(&one)) return what->position;
  if (const auto* what = std::get_if<policy>(&one)) return what->position;
  if (const auto* what = std::get_if<view>(&one)) return what->start;
  return std::nullopt;
}

/// What is on the disk of an application: the two change together.
struct state {
  std::vector<seen_message> messages;
  std::optional<recovered_position> at;
};

class GroupApplied : public GroupTest {
 protected:
  /// Applies so many events, and crashes behind the last one.
  void live(state& kept, std::size_t events) {
    auto here = join(options("db3", "node.state_dir=" + folder_.path()), kept.at);
    ASSERT_TRUE(here) << here.error().text;
    EXPECT_EQ(here->applied(), kept.at.value_or(recovered_position{}));
    for (std::size_t i = 0; i < events; ++i) {
      const position_t before = here->applied().position;
      const auto one = here->receive(patience);
      ASSERT_TRUE(one) << words_.said();
      const position_t at = place_of(*one).value_or(before);
      EXPECT_EQ(here->applied().position, std::max(before, at));
      EXPECT_LE(at, before + 1) << "nothing is left out";
      if (const auto* said = std::get_if<message>(&*one))
        kept.messages.push_back({at, std::string(said->sender), std::string(said->text()), said->ticket});
      kept.at = here->applied();
    }
  }

  temp_dir folder_;
};

TEST_F(GroupApplied, WhoeverDiesAtAnyEventGoesOnWithTheNext) {
  const auto db1 = start("db1"), db2 = start("db2");
  std::atomic<bool> done{false};
  std::size_t sent = 0;
  std::thread load([&] {
    while (!done) {
      db2->send("message " + std::to_string(sent++));
      std::this_thread::sleep_for(1ms);  // paces the load: nothing is waited for
    }
  });
  state kept;
  const std::vector<std::size_t> lives{1, 1, 1, 2, 3, 5, 8, 13, 144, 1, 377, 21};
  for (std::size_t i = 0; i < lives.size(); ++i) {
    live(kept, lives[i]);
    // Two entries that are neither a message nor a view, whatever comes of it without db3.
    if (i % 4 == 3) (void)(*db1)->set_option("gcs.fc_policy", i % 8 == 3 ? "demote" : "throttle");
  }
  done = true;
  load.join();
  ASSERT_TRUE(db1->log().wait_messages(sent));  // a fence does not cover what is still on its way
  const auto last = (*db1)->fence();
  ASSERT_TRUE(last);
  while (kept.at->position < *last) live(kept, *last - kept.at->position);
  EXPECT_TRUE(eventually([&] { return (*db1)->applied().position >= *last; }));
  EXPECT_TRUE(kept.messages == db1->log().messages())
      << kept.messages.size() << " of " << db1->log().messages().size() << words_.said();
}

// It is told that the quorum is lost, and that it is back, with a view from before.
TEST_F(GroupApplied, StaysWhereItIsWhileNothingIsApplied) {
  auto nodes = start_three();
  nodes[0]->send("before");
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(1));
  const recovered_position at = (*nodes[2])->applied();
  EXPECT_EQ(at.history, (*nodes[2])->current_view()->history);
  EXPECT_GE(at.position, nodes[2]->log().messages().back().position);
  (*nodes[0])->isolate();
  (*nodes[1])->isolate();
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_not_primary());
  EXPECT_EQ((*nodes[2])->applied(), at);
  ASSERT_TRUE((*nodes[0])->reconnect());
  ASSERT_TRUE((*nodes[1])->reconnect());
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_members({"db1", "db2", "db3"})) << words_.said();
  nodes[0]->send("after");
  ASSERT_TRUE(nodes[2]->log().wait_messages(2));
  EXPECT_GT((*nodes[2])->applied().position, at.position);
  ASSERT_TRUE((*nodes[2])->leave());
  ASSERT_TRUE(nodes[2]->log().wait_farewell());
  EXPECT_GE((*nodes[2])->applied().position, nodes[2]->log().messages().back().position);
}

}  // namespace
}  // namespace hauberk::test
