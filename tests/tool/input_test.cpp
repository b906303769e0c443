// What a node was given to broadcast is in the stream once and in order, or its exit code and its last words
// say that it is not.
#include <gmock/gmock.h>
#include <signal.h>
#include <sys/resource.h>

#include <fstream>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

class Input : public RunningGroup {
 protected:
  /// The first node reads lines and leaves at their end.
  void start_with_writer() {
    for (std::size_t i = 0; i < 3; ++i) write_config(i);
    start(1, true);
    start(2);
    nodes_[0] = std::make_unique<process>(std::vector<std::string>{"node", "--json", "--config", config(0)});
    stories_[0] = std::make_unique<story>(*nodes_[0]);
    expect_all_count();
  }
  /// In one piece, so that the node reads them together.
  void write_lines(std::size_t count) {
    std::string all;
    for (std::size_t i = 0; i < count; ++i) all += "line " + std::to_string(++written_) + "\n";
    nodes_[0]->write(all);
  }
  /// What another member got: position and sender stand before.
  void expect_all_lines_in_order() {
    const auto& got = stories_[1]->messages();
    ASSERT_TRUE(eventually([&] { return stories_[1]->messages().size() >= written_; })) << got.size();
    ASSERT_EQ(got.size(), written_);
    for (std::size_t i = 0; i < got.size(); ++i)
      EXPECT_THAT(got[i], HasSubstr("\"line " + std::to_string(i + 1) + "\""));
  }
  void lose_quorum() {
    for (const std::size_t i : {1U, 2U}) nodes_[i]->send_signal(SIGSTOP);
    ASSERT_TRUE(eventually([&] { return !stories_[0]->events("view").back()["primary"]; }))
        << nodes_[0]->err();
  }
  void regain_quorum() {
    for (const std::size_t i : {1U, 2U}) nodes_[i]->send_signal(SIGCONT);
  }

  std::size_t written_ = 0;
};

TEST_F(Input, ThatIsTooLargeForTheMemoryEndsWithAMessage) {
#if defined(HAUBERK_SANITIZED)
  GTEST_SKIP() << "a sanitizer needs more addresses than the limit allows";
#endif
  process node({"node", "--options",
                "group.name=g; pc.durable=no; node.name=a; socket.ssl=no; gmcast.listen_addr=127.0.0.1:0; "
                "pc.bootstrap=yes"});
  ASSERT_TRUE(eventually([&] { return !node.lines().empty(); })) << node.err();
  const rlimit nothing_more{1U << 20U, 1U << 20U};
  ASSERT_EQ(::prlimit(node.id(), RLIMIT_AS, &nothing_more, nullptr), 0);
  const std::string piece(1U << 20U, 'x');
  std::ofstream input("/proc/" + std::to_string(node.id()) + "/fd/0");
  for (int i = 0; i < 500 && input; ++i) input << piece;
  EXPECT_EQ(node.wait_exit(), 7);
  EXPECT_THAT(node.err(), HasSubstr("hauberk: out of memory"));
}

/// The others go on without it, and it comes back with lines of its former stay that were never ordered.
TEST_F(Input, OutlivesBeingLost) {
  start_with_writer();
  for (int round = 0; round < 3; ++round) {
    write_lines(500);
    nodes_[0]->send_signal(SIGSTOP);
    ASSERT_TRUE(eventually([&] { return stories_[1]->events("view").back()["members"].size() == 2; }))
        << nodes_[1]->err();
    write_lines(500);
    nodes_[0]->send_signal(SIGCONT);
    write_lines(500);
    ASSERT_TRUE(eventually([&] { return is_whole(1); })) << nodes_[1]->err();
  }
  nodes_[0]->end_input();
  EXPECT_EQ(nodes_[0]->wait_exit(), 0) << nodes_[0]->err();
  expect_all_lines_in_order();
}

TEST_F(Input, ThatEndsWithoutAQuorumWaitsForOne) {
  start_with_writer();
  write_lines(10);
  lose_quorum();
  write_lines(10);
  nodes_[0]->end_input();
  EXPECT_EQ(nodes_[0]->wait_exit(2s), -1) << nodes_[0]->err();
  regain_quorum();
  EXPECT_EQ(nodes_[0]->wait_exit(), 0) << nodes_[0]->err();
  expect_all_lines_in_order();
}

TEST_F(Input, ThatASignalCutsShortIsCounted) {
  start_with_writer();
  lose_quorum();
  write_lines(3);
  ASSERT_TRUE(eventually([&] { return nodes_[0]->err().find("sending waits") != std::string::npos; }));
  nodes_[0]->send_signal(SIGTERM);
  EXPECT_NE(nodes_[0]->wait_exit(), 0);
  EXPECT_THAT(nodes_[0]->err(), HasSubstr("3 messages of the input are not in the stream"));
}

TEST_F(Input, BeforeTheGroupIsThereIsNotForgotten) {
  write_config(0);
  process node({"node", "--config", config(0)});
  ASSERT_TRUE(
      eventually([&] { return node.err().find("gmcast") != std::string::npos || !node.err().empty(); }));
  node.write("a line\n");
  node.send_signal(SIGTERM);
  EXPECT_EQ(node.wait_exit(), 8);
  EXPECT_THAT(node.err(), HasSubstr("nothing of the input was sent"));
}

}  // namespace
}  // namespace hauberk::test
