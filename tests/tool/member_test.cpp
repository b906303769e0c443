// What an operator does to members of a running group, by the tool alone: evict, allow, weight, and force.
#include <gmock/gmock.h>

#include <map>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using testing::AnyOf;
using testing::HasSubstr;

class Member : public RunningGroup {
 protected:
  Member() { more_ = "evs.suspect_timeout=PT3S\nevs.inactive_timeout=PT8S\n"; }  // machines may be busy

  [[nodiscard]] said member(std::size_t i, const std::vector<std::string>& more) const {
    std::vector<std::string> arguments = {"member", "--config", config(i)};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return tool(arguments);
  }
  /// The newest view of this node: whether it is primary, and each member with its weight, by name.
  std::string newest(std::size_t i) {
    const auto& seen = stories_[i]->events("view");
    if (seen.empty()) return "";
    std::map<std::string, std::string> weights;
    for (const auto& one : seen.back()["members"]) weights[one["name"]] = one["weight"].dump();
    std::string text = seen.back()["primary"] ? "primary" : "not primary";
    for (const auto& [who, weight] : weights) text += ' ' + who + ':' + weight;
    return text;
  }
  void expect_newest(std::size_t i, const std::string& view) {
    EXPECT_TRUE(eventually([&] { return newest(i) == view; })) << newest(i) << '\n' << nodes_[i]->err();
  }
};

TEST_F(Member, IsMadeTheLeader) {
  start_all();
  const auto done = member(1, {"lead", "n3"});
  EXPECT_EQ(done.code, 0) << done.err;
  EXPECT_EQ(done.out, "done: n3 leads\n");
  EXPECT_THAT(nodes_[0]->err(), HasSubstr("hands over to n3, which is asked to lead"));

  EXPECT_EQ(member(1, {"weight", "n1", "0"}).code, 0);
  const auto refused = member(1, {"lead", "n1"});
  EXPECT_EQ(refused.code, 5);
  EXPECT_THAT(refused.err, HasSubstr("n1 cannot lead: it has the weight 0"));
}

TEST_F(Member, IsEvictedAndComesBackOnceItIsAllowed) {
  start_all();
  const auto evicted = member(0, {"evict", "n3", "its \"disk\" fails"});
  EXPECT_EQ(evicted.code, 0) << evicted.err;
  EXPECT_THAT(evicted.out, HasSubstr("done: n3 is out"));
  EXPECT_EQ(nodes_[2]->wait_exit(), 6);
  EXPECT_THAT(nodes_[2]->err(), HasSubstr("evicted by n1: its \"disk\" fails"));
  expect_newest(1, "primary n1:1 n2:1");

  start(2);
  EXPECT_EQ(nodes_[2]->wait_exit(), 6);
  EXPECT_THAT(nodes_[2]->err(), HasSubstr("its \"disk\" fails"));

  // What it was done for: a rule without it, which could not be while it was a member.
  const auto narrowed = rotate(1, {"socket.ssl_identity=list:n1,n2"});
  EXPECT_EQ(narrowed.code, 0) << narrowed.out << narrowed.err;
  EXPECT_EQ(rotate(1, {"socket.ssl_identity=name"}).code, 0);

  EXPECT_EQ(member(1, {"allow", "n3"}).code, 0);
  start(2);
  expect_all_count();
}

TEST_F(Member, IsWeighed) {
  start_all();
  EXPECT_EQ(member(0, {"weight", "n2", "3"}).code, 0);
  expect_newest(2, "primary n1:1 n2:3 n3:1");
  for (const std::vector<std::string>& wrong : {std::vector<std::string>{"weight", "n2", "256"},
                                                {"weight", "n2"},
                                                {"weight", "n9", "1"},
                                                {"evict", "n9", "x"}}) {
    const auto answer = member(0, wrong);
    EXPECT_EQ(answer.code, 2) << wrong[0] << answer.out;
    EXPECT_THAT(answer.err,
                AnyOf(HasSubstr("weight=0 to 255"), HasSubstr("no member of the group is called 'n9'")));
  }
  const auto itself = member(0, {"evict", "n1", "x"});
  EXPECT_EQ(itself.code, 5) << itself.out;
  EXPECT_THAT(itself.err, HasSubstr("ask another member"));
  const auto trial = rotate(0, {"--dry-run", "member=n2", "evict=only a trial"});
  EXPECT_EQ(trial.code, 2) << trial.out;
  expect_newest(0, "primary n1:1 n2:3 n3:1");
}

TEST_F(Member, IsMadeTheGroupWhenTheOthersAreGoneForGood) {
  start_all();
  nodes_[0]->send_signal(SIGUSR2);
  EXPECT_TRUE(eventually([&] {
    return nodes_[0]->err().find("cannot be made the group") != std::string::npos;
  })) << nodes_[0]->err();
  for (const std::size_t i : {1U, 2U}) {
    nodes_[i]->send_signal(SIGKILL);
    EXPECT_EQ(nodes_[i]->wait_exit(), 128 + SIGKILL);
  }
  ASSERT_TRUE(eventually([&] { return newest(0).starts_with("not primary"); })) << nodes_[0]->err();
  nodes_[0]->send_signal(SIGUSR2);
  expect_newest(0, "primary n1:1");
  nodes_[0]->write("alone\n");
  EXPECT_TRUE(eventually([&] { return !stories_[0]->messages().empty(); })) << nodes_[0]->err();
}

}  // namespace
}  // namespace hauberk::test
