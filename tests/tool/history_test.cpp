// `hauberk log`: what a history file has, said of one in use, of one at rest, and of damaged ones.
#include <sys/wait.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>

#include "machine/snapshot_file.hpp"
#include "tool/running_group.hpp"
#include "wsrep/folder/checkpoint_file.hpp"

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
  EXPECT_EQ(found["tail_from"], 0);
  EXPECT_THAT(log_of(file, "").out, HasSubstr("messages  " + std::to_string(sent_)));

  {  // where messages stand, and more behind them
    std::fstream damaged(file, std::ios::in | std::ios::out | std::ios::binary);
    damaged.seekp(20000);
    damaged.put('\xff');
    damaged.put('\x00');
  }
  const auto torn = log_of(file, "");
  EXPECT_EQ(torn.code, 3) << torn.out;
  EXPECT_THAT(torn.out, HasSubstr("damage    after position "));

  const auto other = log_of(config(0));
  EXPECT_EQ(other.code, 3) << other.out;
  EXPECT_THAT(other.err, HasSubstr("is no history file of Hauberk"));
}

TEST_F(HistoryLog, NamesWhatALeaderHasWrittenAhead) {
  more_ += "pc.durable=yes\nevs.suspect_timeout=PT20S\n";
  for (std::size_t i = 0; i < 3; ++i) write_config(i);
  start(0, true);  // alone, or it would ask the others for two timeouts
  nodes_[0]->write("committed\n");
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 1; })) << nodes_[0]->err();
  for (const std::size_t follower : {1U, 2U}) start(follower, false);
  ASSERT_TRUE(eventually([&] {
    const said status = tool({"status", "--config", config(0), "--members", "3"});
    const testing::Matcher<std::string> names_all = testing::ContainsRegex("store them, are n., n., n.");
    return status.code == 0 && names_all.Matches(status.out);
  }));
  // Nothing is written ahead while the keepers change. The view that ends the change is ordered once the
  // first of these is stored, and so before the second.
  for (const std::size_t count : {2U, 3U}) {
    nodes_[0]->write("committed\n");
    ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == count; })) << nodes_[0]->err();
  }
  const std::string file = dir_ / "n1/hauberk.history";
  const auto summary = [&] { return nlohmann::json::parse(log_of(file).out); };
  for (const std::size_t follower : {1U, 2U}) {
    nodes_[follower]->send_signal(SIGSTOP);
    ::waitpid(nodes_[follower]->id(), nullptr, WUNTRACED);
  }
  nodes_[0]->write("never committed\n");
  ASSERT_TRUE(eventually([&] { return summary()["messages"] == 4; })) << nodes_[0]->err();
  EXPECT_THAT(summary()["tail_from"].get<position_t>(),
              testing::AllOf(testing::Gt(1U), testing::Le(summary()["last"].get<position_t>())));
  EXPECT_THAT(log_of(file, "--messages").err, HasSubstr("may never have been committed"));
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

TEST_F(HistoryLog, AFileInClearIsTakenOnlyWithANewKey) {
  write_config(0);
  start(0, true);
  nodes_[0]->write("a secret\n");
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 1; })) << nodes_[0]->err();
  nodes_[0]->send_signal(SIGTERM);
  ASSERT_EQ(nodes_[0]->wait_exit(), 0);
  const std::string key = dir_ / "history.key";
  std::ofstream(key) << std::string(64, '1') << "\n";
  more_ += "gcache.encryption_key_file=" + key + "\n";
  write_config(0);
  EXPECT_THAT(tool({"doctor", "--config", config(0)}).out, HasSubstr("history: encrypted with the key"));

  std::filesystem::last_write_time(key, std::filesystem::last_write_time(key) - std::chrono::hours(25));
  for (const char* command : {"doctor", "node"}) {
    const said refused = tool({command, "--config", config(0)});
    EXPECT_EQ(refused.code, 3);
    EXPECT_THAT(refused.out + refused.err, HasSubstr("is not encrypted, and its key is older than a day"));
  }
}

TEST_F(HistoryLog, PositionLeavesOutAFileThatBeginsBehindTheSnapshot) {
  more_ += "pc.durable=yes\n";
  write_config(0);
  start(0, true);
  const std::string file = dir_ / "n1/hauberk.history", line = std::string(50000, 'x') + "\n";
  for (int i = 0; i < 300; ++i) nodes_[0]->write(line);
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 300; })) << nodes_[0]->err();
  nodes_[0]->send_signal(SIGTERM);
  (void)nodes_[0]->wait_exit();
  const auto ask = [&] {
    return nlohmann::json::parse(tool({"position", "--json", "--config", config(0)}).out);
  };
  const auto with_snapshot_at = [&](position_t at) {
    const uuid history = parse_uuid(ask()["history"].get<std::string>()).value();
    machine::snapshot_file made(dir_ / "n1/hauberk.snapshot", machine::snapshot_file::use::draft);
    made.write({{history, at}, "", "annex"}, [](std::ostream& to) { to << "state"; });
    made.replace();
    return ask();
  };
  const auto kept = nlohmann::json::parse(log_of(file).out);
  const position_t first = kept["first"];
  ASSERT_GT(first, 2U);
  const nlohmann::json whole = with_snapshot_at(first - 1), short_of_file = with_snapshot_at(first - 2);
  EXPECT_EQ(whole["position"], kept["last"]);
  EXPECT_GT(whole["era"], 0);
  EXPECT_EQ(short_of_file["position"], first - 2);
  EXPECT_EQ(short_of_file["era"], 0) << "the era of the file's end would rank it above a node that has more";

  const auto of_later_history =
      nlohmann::json::parse(tool({"position", "--json", "--config", config(0), "--recovered",
                                  "7372739b-35e8-4e5d-8de3-30a3626db3f7:900"})
                                .out);
  EXPECT_EQ(of_later_history["position"], 900);
  EXPECT_EQ(of_later_history["era"], 0)
      << "the era of an older file would rank it below a node that has less";

  // This file has lost the view that admitted its node, so a server needs a checkpoint to certify.
  std::filesystem::rename(file, dir_ / "n1/hauberk.galera.cache");
  const auto of_server = [&] {
    const std::string tables = whole["history"].get<std::string>() + ":" + std::to_string(first + 1);
    return nlohmann::json::parse(tool({"position", "--json", "--config", config(0), "--options",
                                       "node.profile=mariadb", "--recovered", tables})
                                     .out);
  };
  EXPECT_EQ(of_server()["position"], first + 1);
  EXPECT_EQ(of_server()["era"], 0);
  wsrep::wire::Checkpoint checkpoint;
  checkpoint.set_position(first);
  ASSERT_TRUE(wsrep::checkpoint_file(dir_ / "n1").save(checkpoint));
  EXPECT_EQ(of_server()["position"], kept["last"]);
}

TEST_F(HistoryLog, PositionDoesNotCountAFileThatForceWouldSetAside) {
  std::filesystem::create_directory(dir_ / "apart");
  more_ += "gcache.dir=" + (dir_ / "apart") + "\n";
  write_config(0);
  const auto run_once = [&] {
    start(0, true);
    nodes_[0]->write("one\n");
    EXPECT_TRUE(eventually([&] { return !stories_[0]->messages().empty(); })) << nodes_[0]->err();
    nodes_[0]->send_signal(SIGTERM);
    EXPECT_EQ(nodes_[0]->wait_exit(), 0);
    return nlohmann::json::parse(log_of(dir_ / "apart/hauberk.history").out);
  };
  const auto first = run_once();
  const auto position = [&] {
    const std::string state = first["history"].get<std::string>() + ":1";
    return nlohmann::json::parse(
        tool({"position", "--json", "--config", config(0), "--recovered", state}).out)["position"];
  };
  std::filesystem::copy(dir_ / "n1/hauberk.state", dir_ / "older");
  const auto second = run_once();
  EXPECT_EQ(position(), second["last"]);
  std::filesystem::rename(dir_ / "older", dir_ / "n1/hauberk.state");
  EXPECT_EQ(position(), 1);
}

TEST_F(HistoryLog, PositionDoesNotCountHalfACopy) {
  write_config(0);
  std::ofstream(dir_ / "n1/TABLES_ARE_INCOMPLETE.sst") << "";
  const said half = tool({"position", "--config", config(0), "--options", "node.profile=mariadb",
                          "--recovered", "7372739b-35e8-4e5d-8de3-30a3626db3f7:900"});
  EXPECT_EQ(half.code, 3);
  EXPECT_EQ(half.out, "");
  EXPECT_THAT(half.err, HasSubstr("an SST to this server was interrupted"));
}

TEST_F(HistoryLog, PositionOfAServerInDoubtCountsItsHistoryFile) {
  more_ += "pc.durable=yes\n";
  write_config(0);
  start(0, true);
  nodes_[0]->write("one\ntwo\n");
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 2; })) << nodes_[0]->err();
  nodes_[0]->send_signal(SIGKILL);
  (void)nodes_[0]->wait_exit();
  const auto whole = nlohmann::json::parse(tool({"position", "--json", "--config", config(0)}).out);
  std::filesystem::rename(dir_ / "n1/hauberk.history", dir_ / "n1/hauberk.galera.cache");
  const auto position_with = [&](const std::string& lines) {
    std::ofstream(dir_ / "n1/grastate.dat") << lines;
    const said found = tool({"position", "--json", "--config", config(0), "--options", "node.profile=mariadb",
                             "--recovered", whole["history"].get<std::string>() + ":1"});
    EXPECT_EQ(found.code, 0) << found.err;
    return nlohmann::json::parse(found.out)["position"];
  };
  EXPECT_EQ(position_with("seqno:   -1\n"), whole["position"]);
  EXPECT_EQ(position_with("# in doubt: of these data\n"), whole["position"]) << "there is no DDL";
  EXPECT_THAT(tool({"position", "--config", config(0), "--options", "node.profile=mariadb", "--recovered",
                    whole["history"].get<std::string>() + ":2"})
                  .out,
              HasSubstr("the tables are unverified: grastate.dat is missing, or names no cluster"));
}

TEST_F(HistoryLog, PositionEndsBeforeDamageInTheMiddleOfTheFile) {
  more_ += "pc.durable=yes\n";
  write_config(0);
  start(0, true);
  for (int i = 0; i < 40; ++i) nodes_[0]->write("line" + std::to_string(i) + std::string(50000, 'x') + "\n");
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 40; })) << nodes_[0]->err();
  nodes_[0]->send_signal(SIGTERM);
  (void)nodes_[0]->wait_exit();
  const auto whole = nlohmann::json::parse(tool({"position", "--json", "--config", config(0)}).out);
  std::fstream file(dir_ / "n1/hauberk.history");
  const std::size_t at = std::string(std::istreambuf_iterator<char>(file), {}).find("line2x");
  file.seekp(static_cast<std::streamoff>(at)).put('L').flush();
  const auto found = nlohmann::json::parse(tool({"position", "--json", "--config", config(0), "--recovered",
                                                 whole["history"].get<std::string>() + ":1"})
                                               .out);
  EXPECT_LE(found["position"], whole["position"].get<position_t>() - 38);
  EXPECT_EQ(found["era"], 0);
}

TEST_F(HistoryLog, PositionTellsHowFarAStoppedNodeGoes) {
  more_ += "pc.durable=yes\n";
  write_config(0);
  start(0, true);
  nodes_[0]->write("one\ntwo\n");
  ASSERT_TRUE(eventually([&] { return stories_[0]->messages().size() == 2; })) << nodes_[0]->err();
  EXPECT_THAT(tool({"position", "--config", config(0)}).err, HasSubstr("is in use"));
  nodes_[0]->send_signal(SIGKILL);
  (void)nodes_[0]->wait_exit();

  const std::string file = dir_ / "n1/hauberk.history";
  EXPECT_THAT(log_of(file, "--messages").out, testing::ContainsRegex("one\n.*two\n"));
  const auto found = nlohmann::json::parse(tool({"position", "--json", "--config", config(0)}).out);
  EXPECT_GT(found["era"], 0);
  EXPECT_EQ(found["position"], nlohmann::json::parse(log_of(file).out)["last"]);

  const std::string further = found["history"].get<std::string>() + ":1000";
  EXPECT_THAT(tool({"position", "--config", config(0), "--recovered", further}).out, HasSubstr(further));
  // Who has forgotten a folder must not be told that the tables are all.
  const said missing = tool({"position", "--config", config(0), "--recovered", further, "--options",
                             "gcache.dir=" + std::string(dir_ / "n2")});
  EXPECT_EQ(missing.code, 3) << missing.out;
  EXPECT_THAT(missing.err, HasSubstr("n2/hauberk.history"));

  // With era 0 it would rank below a node that has much less.
  std::filesystem::resize_file(file, 20'000);
  const said cut = tool({"position", "--config", config(0), "--recovered", further});
  EXPECT_EQ(cut.code, 3);
  EXPECT_THAT(cut.out, testing::AllOf(HasSubstr("era       not known"), HasSubstr(further)));
  EXPECT_THAT(cut.err, HasSubstr("Choose this node all the same if its position is higher"));
}

}  // namespace
}  // namespace hauberk::test
