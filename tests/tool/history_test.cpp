// `hauberk log`: what a history file has, said of one in use, of one at rest, and of damaged ones.
#include <cstdint>
#include <filesystem>
#include <fstream>

#include "tool/running_group.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class HistoryLog : public RunningGroup {
 protected:
  HistoryLog() { more_ = "gcache.size=5M\n"; }  // in many small segments
  [[nodiscard]] said log_of(const std::string& file, const std::string& more = "--json") const {
    return more.empty() ? tool({"log", file}) : tool({"log", file, more});
  }
  void stop_all() {
    for (auto& one : nodes_) {
      one->send_signal(SIGTERM);
      EXPECT_EQ(one->wait_exit(), 0) << one->err();
    }
  }
};

TEST_F(HistoryLog, SaysWhatAFileHas) {
  start_all();
  begin_load({0, 1}, 10000);
  ASSERT_TRUE(eventually([&] { return stories_[2]->messages().size() >= 6000; })) << nodes_[2]->err();
  expect_same_stream();
  const std::string file = dir_ / "n3/hauberk.history";
  const auto busy = log_of(file);
  ASSERT_EQ(busy.code, 0) << busy.err;
  EXPECT_TRUE(nlohmann::json::parse(busy.out)["in_use"]) << busy.out;
  stop_all();

  const auto rest = log_of(file);
  ASSERT_EQ(rest.code, 0) << rest.err;
  const auto found = nlohmann::json::parse(rest.out);
  EXPECT_FALSE(found["in_use"]);
  EXPECT_EQ(found["first"], 1);
  EXPECT_EQ(found["messages"], sent_.load()) << rest.out;
  EXPECT_EQ(found["damage"], "");
  EXPECT_THAT(log_of(file, "").out, HasSubstr("messages  " + std::to_string(sent_)));

  {  // where messages stand, and more behind them
    std::fstream damaged(file, std::ios::in | std::ios::out | std::ios::binary);
    damaged.seekp(20000);
    damaged.put('\xff');
    damaged.put('\x00');
  }
  const auto torn = log_of(file, "");
  EXPECT_EQ(torn.code, 3) << torn.out;
  EXPECT_THAT(torn.out, HasSubstr("damage    behind position "));

  const auto other = log_of(config(0));
  EXPECT_EQ(other.code, 3) << other.out;
  EXPECT_THAT(other.err, HasSubstr("is no history file of Hauberk"));
}

TEST_F(HistoryLog, AndTheDoctorNeedTheKeyOfAnEncryptedFile) {
  const std::string key = dir_ / "history.key", file = dir_ / "n1/hauberk.history";
  std::ofstream(key) << std::string(64, '1') << "\n";
  more_ += "gcache.encryption_key_file=" + key + "\n";
  write_config(0);
  start(0, true);
  nodes_[0]->write("a secret\n");
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 1; })) << nodes_[0]->err();
  nodes_[0]->send_signal(SIGTERM);
  ASSERT_EQ(nodes_[0]->wait_exit(), 0);
  const auto doctor = [&] { return tool({"doctor", "--config", config(0)}); };
  const auto found = nlohmann::json::parse(tool({"log", file, "--json", "--key-file", key}).out);
  EXPECT_EQ(found["messages"], 1);
  EXPECT_EQ(found["version"], 2);
  EXPECT_TRUE(found["encrypted"]);
  EXPECT_THAT(log_of(file).err, HasSubstr("--key-file"));
  EXPECT_THAT(doctor().out, HasSubstr("history: encrypted with the key in " + key));

  std::ofstream(key) << std::string(64, '2') << "\n";
  for (const said& refused :
       {tool({"log", file, "--key-file", key}), doctor(), tool({"node", "--config", config(0)})}) {
    EXPECT_EQ(refused.code, 3);
    EXPECT_THAT(refused.out + refused.err, HasSubstr("is encrypted with another key"));
  }
}

}  // namespace
}  // namespace hauberk::test
