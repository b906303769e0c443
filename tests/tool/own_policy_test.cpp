// Commands go by the policy that a node has of its group, not by an option file that says something older.
#include <gmock/gmock.h>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using nlohmann::json;
using testing::HasSubstr;

class OwnPolicy : public RunningGroup {
 protected:
  OwnPolicy() { more_ = "socket.ssl=no\n"; }

  /// What `hauberk doctor` finds for this node, and its exit code.
  std::vector<json> examine(std::size_t i, int code) {
    const said answer = tool({"doctor", "--json", "--config", config(i)});
    EXPECT_EQ(answer.code, code) << answer.out << answer.err;
    std::vector<json> made;
    std::istringstream lines(answer.out);
    for (std::string line; std::getline(lines, line);) made.push_back(json::parse(line));
    return made;
  }
  static std::string got(const std::vector<json>& all, const std::string& where, const std::string& check) {
    std::string made;
    for (const json& one : all)
      if (one["event"] == "check" && one["where"] == where && one["check"] == check)
        made += one["grade"].get<std::string>() + ": " + one["got"].get<std::string>();
    return made;
  }
};

TEST_F(OwnPolicy, TheDoctorJudgesANodeAsItWillStart) {
  start_all();
  ASSERT_EQ(rotate(0, {"socket.ssl=yes"}).code, 0);
  ASSERT_EQ(rotate(1, {"socket.ssl_compression=lz4"}).code, 0);
  EXPECT_EQ(tool({"links", "--config", config(1)}).code, 0);
  nodes_[2]->send_signal(SIGTERM);
  ASSERT_EQ(nodes_[2]->wait_exit(), 0) << nodes_[2]->err();

  // Its options say plaintext, without compression.
  const auto seen = examine(2, 0);
  EXPECT_THAT(got(seen, "here", "policy"), HasSubstr("good: the group's, number 3"));
  EXPECT_EQ(got(seen, "here", "encryption") + got(seen, "here", "options"), "");
  EXPECT_EQ(got(seen, address(2), "reach"), "good: this node's own address");
  for (const std::size_t other : {0U, 1U})
    EXPECT_THAT(got(seen, address(other), "acceptance"), HasSubstr("good: the peer accepts this node"));
  start(2);
  expect_all_count();
  EXPECT_EQ(got(examine(0, 0), address(0), "reach"), "good: this node's own address") << "it is up, too";

  // What was edited since counts.
  nodes_[2]->send_signal(SIGTERM);
  ASSERT_EQ(nodes_[2]->wait_exit(), 0) << nodes_[2]->err();
  more_ += "gcs.fc_policy=evict\n";
  write_config(2);
  EXPECT_THAT(got(examine(2, 5), address(0), "acceptance"),
              HasSubstr("gcs.fc_policy is throttle at n1 and evict at n3"));
}

}  // namespace
}  // namespace hauberk::test
