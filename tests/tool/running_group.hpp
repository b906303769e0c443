// Three processes of the tool with option files, that somebody broadcasts through all the time if wanted, and
// what each of them has told so far. It can be ended, frozen and started again while the group works.
#pragma once

#include <gmock/gmock.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <thread>

#include "tool/process.hpp"

namespace hauberk::test {

/// The output of one node, read on at each look from where the last one ended.
class story {
 public:
  explicit story(const process& of) : of_(of) {}

  /// Events of this kind; of messages there are only texts, below.
  const std::vector<nlohmann::json>& events(const std::string& kind) {
    read_on();
    return events_[kind];
  }
  /// Position, sender and payload of each message: the same at all who have it.
  const std::vector<std::string>& messages() {
    read_on();
    return messages_;
  }

 private:
  void read_on() {
    const std::string more = of_.out_since(read_);
    for (std::size_t begin = 0, end = 0; (end = more.find('\n', begin)) != std::string::npos;
         begin = end + 1) {
      const std::string line = more.substr(begin, end - begin);
      read_ += line.size() + 1;
      if (line.starts_with(R"({"event":"outcome")")) continue;
      if (line.starts_with(R"({"event":"message")")) {
        const auto mine = line.find(R"("mine":)");
        messages_.push_back(line.substr(0, mine) + line.substr(line.find(',', mine) + 1));
        continue;
      }
      nlohmann::json one = nlohmann::json::parse(line);
      const std::string kind = one["event"];
      events_[kind].push_back(std::move(one));
    }
  }

  const process& of_;
  std::size_t read_ = 0;
  std::map<std::string, std::vector<nlohmann::json>> events_;
  std::vector<std::string> messages_;
};

class RunningGroup : public testing::Test {
 protected:
  RunningGroup() {
    for (std::size_t i = 0; i < 3; ++i) {
      files_.push_back(ca_.node(name(i)));
      std::filesystem::create_directory(dir_ / name(i));
    }
  }
  ~RunningGroup() override { end_load(); }

  static std::string name(std::size_t i) { return "n" + std::to_string(i + 1); }
  [[nodiscard]] std::string address(std::size_t i) const { return "127.0.0.1:" + std::to_string(ports_[i]); }
  [[nodiscard]] std::string config(std::size_t i) const { return dir_ / (name(i) + ".cnf"); }
  /// In memory, unless `more_` says otherwise. That has one option a line.
  void write_config(std::size_t i) const {
    std::ofstream(config(i)) << "group.name=g\npc.durable=no\nnode.name=" << name(i)
                             << "\ngmcast.listen_addr=" << address(i) << "\ngmcast.peers=" << address(0)
                             << ',' << address(1) << ',' << address(2)
                             << "\nsocket.ssl_cert=" << files_[i].cert << "\nsocket.ssl_key=" << files_[i].key
                             << "\nsocket.ssl_ca=" << files_[i].ca << "\nnode.state_dir=" << dir_ / name(i)
                             << '\n'
                             << more_;
  }
  void start(std::size_t i, bool is_first = false) {
    std::vector<std::string> arguments = {"node", "--json", "--stay", "--config", config(i)};
    if (is_first) arguments.emplace_back("--bootstrap");
    stories_[i].reset();
    nodes_[i] = std::make_unique<process>(arguments);
    stories_[i] = std::make_unique<story>(*nodes_[i]);
  }
  void start_all() {
    for (std::size_t i = 0; i < 3; ++i) {
      write_config(i);
      start(i, i == 0);
    }
    expect_all_count();
  }
  /// The newest view of each has all three, with weight.
  void expect_all_count() {
    for (std::size_t i = 0; i < 3; ++i)
      ASSERT_TRUE(eventually([&] { return is_whole(i); })) << nodes_[i]->err();
  }
  bool is_whole(std::size_t i) {
    const auto& seen = stories_[i]->events("view");
    return !seen.empty() && seen.back()["primary"] && seen.back()["members"].size() == 3 &&
           std::ranges::none_of(seen.back()["members"], [](const auto& each) { return each["weight"] == 0; });
  }

  /// Lines for the standard input of these nodes, in turns, until `end_load`.
  void begin_load(const std::vector<std::size_t>& at, int each_second = 1000) {
    is_done_ = false;
    loading_ = std::thread([=, this] {
      const auto began = std::chrono::steady_clock::now();
      for (; !is_done_; ++sent_) {
        std::this_thread::sleep_until(began + sent_ / 10 * std::chrono::microseconds(10000000 / each_second));
        nodes_[at[sent_ % at.size()]]->write("line " + std::to_string(sent_) + " of the load\n");
      }
    });
  }
  void end_load() {
    is_done_ = true;
    if (loading_.joinable()) loading_.join();
  }
  /// It has gone on all the time: so many more lines are out than a moment ago.
  void expect_load_goes_on() {
    const std::size_t now = stories_[0]->messages().size();
    EXPECT_TRUE(eventually([&] { return stories_[0]->messages().size() >= now + 100; })) << nodes_[0]->err();
  }
  /// All that was sent is at these nodes, the same by their own digests.
  void expect_same_stream(const std::vector<std::size_t>& at = {0, 1, 2}) {
    end_load();
    nlohmann::json first;
    for (const std::size_t i : at) {
      story& one = *stories_[i];
      ASSERT_TRUE(eventually([&] { return one.messages().size() >= sent_; }))
          << one.messages().size() << " of " << sent_ << '\n'
          << nodes_[i]->err();
      EXPECT_EQ(one.messages().size(), sent_);
      const std::size_t digests = one.events("digest").size();
      nodes_[i]->send_signal(SIGUSR1);
      ASSERT_TRUE(eventually([&] { return one.events("digest").size() > digests; })) << nodes_[i]->err();
      const nlohmann::json& digest = one.events("digest").back();
      if (first.empty()) first = digest;
      EXPECT_EQ(digest, first);
    }
  }

  struct said {
    int code = -1;
    std::string out, err;
  };
  /// Runs the tool to its end.
  static said tool(const std::vector<std::string>& arguments) {
    process one(arguments);
    one.end_input();
    const int code = one.wait_exit(std::chrono::seconds(60));
    return {code, one.out(), one.err()};
  }
  [[nodiscard]] said rotate(std::size_t i, const std::vector<std::string>& more) const {
    std::vector<std::string> arguments = {"rotate", "--config", config(i)};
    arguments.insert(arguments.end(), more.begin(), more.end());
    return tool(arguments);
  }

  temp_dir dir_;
  test_ca ca_;
  std::vector<node_files> files_;
  std::string more_;  // options of all nodes
  std::vector<unsigned> ports_ = {free_port(), free_port(), free_port()};
  std::array<std::unique_ptr<process>, 3> nodes_;
  std::array<std::unique_ptr<story>, 3> stories_;
  std::atomic<bool> is_done_{false};
  std::atomic<std::size_t> sent_{0};
  std::thread loading_;
};

}  // namespace hauberk::test
