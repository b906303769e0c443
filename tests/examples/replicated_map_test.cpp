// The replicated map under load, while each of its nodes is killed and started again: what a client was told
// has to be there in the end, once, and from the moment on at which it was told.
#include <gmock/gmock.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <boost/asio/ip/tcp.hpp>
#include <filesystem>
#include <memory>
#include <mutex>
#include <numeric>
#include <optional>
#include <thread>

#include "tool/process.hpp"

namespace hauberk::test {
namespace {

using namespace std::chrono_literals;
using boost::asio::ip::tcp;
using testing::HasSubstr;
using testing::StartsWith;

using ports = std::array<unsigned, 3>;

/// Asks one node after the other until it has an answer, as a client should.
class client {
 public:
  client(const ports& nodes, std::size_t first) : nodes_(nodes), at_(first % nodes.size()) {}

  std::string ask(const std::string& line) {
    std::string answer;
    const bool is_answered = eventually([&] {
      if (!link_ && !connect()) return false;
      link_->expires_after(5s);
      *link_ << line << std::endl;
      if (std::getline(*link_, answer) && !link_->eof() && !answer.starts_with("RETRY")) return true;
      turn_away();
      return false;
    });
    EXPECT_TRUE(is_answered) << "nobody answers '" << line.substr(0, 60) << "': " << answer;
    return answer;
  }
  /// Sends it and does not wait for what becomes of it.
  void send_and_go(const std::string& line) {
    if (link_ || connect()) *link_ << line << std::endl;
    turn_away();
  }
  /// Lines up to the last, which is "OK".
  std::vector<std::string> dump() {
    std::vector<std::string> all = {ask("DUMP")};
    while (all.back() != "OK" && std::getline(*link_, all.emplace_back())) continue;
    return all;
  }

 private:
  bool connect() {
    link_.emplace();
    link_->connect(
        tcp::endpoint(boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(nodes_[at_])));
    if (*link_)
      link_->socket().set_option(tcp::no_delay(true));
    else
      turn_away();
    return link_.has_value();
  }
  void turn_away() {
    link_.reset();
    at_ = (at_ + 1) % nodes_.size();
  }

  const ports nodes_;
  std::size_t at_;
  std::optional<tcp::iostream> link_;
};

class ReplicatedMap : public testing::Test {
 protected:
  static constexpr std::size_t clients = 4;

  ~ReplicatedMap() override { end_load(); }

  void start(std::size_t i, const std::string& more = "") {
    const std::string name = "n" + std::to_string(i + 1);
    const node_files& files = files_[i];
    std::string peers;
    for (const unsigned port : group_) peers += "127.0.0.1:" + std::to_string(port) + ',';
    nodes_[i] = std::make_unique<process>(std::vector<std::string>{
        std::to_string(clients_[i]),
        "group.name=map; node.name=" + name + "; gmcast.listen_addr=127.0.0.1:" + std::to_string(group_[i]) +
            "; gmcast.peers=" + peers + "; socket.ssl_cert=" + files.cert + "; socket.ssl_key=" + files.key +
            "; socket.ssl_ca=" + files.ca + "; gcache.size=1M; " + more +
            (more.find("node.state_dir") == more.npos ? "; pc.durable=no" : "")});
  }
  /// Every node says that all three count.
  void expect_whole() {
    for (std::size_t i = 0; i < 3; ++i) {
      const ports alone = {clients_[i], clients_[i], clients_[i]};
      std::string last;
      EXPECT_TRUE(eventually([&] {
        return (last = client(alone, 0).ask("STATUS")) == "OK members n1 n2 n3";
      })) << last
          << '\n'
          << nodes_[i]->err();
    }
  }

  /// One client: a key of its own and one more for everybody's sum, again and again. Each request is repeated
  /// until it is answered, some though the first one arrived.
  void work(std::size_t id) {
    client writer(clients_, id), reader(clients_, id + 1);
    const std::string session = writer.ask("OPEN").substr(3) + '/';
    std::uint64_t number = 0;
    const auto write = [&](const std::string& what) {
      const std::string line = session + std::to_string(++number) + ' ' + what;
      if (number % 16 == id) writer.send_and_go(line);
      return writer.ask(line);
    };
    for (auto next = std::chrono::steady_clock::now(); !is_over_; next += 4ms) {
      std::this_thread::sleep_until(next);
      const std::string key = "c" + std::to_string(id) + '-' + std::to_string(number);
      const std::string value = std::string(100, 'v') + key;
      ASSERT_EQ(write("SET " + key + ' ' + value), "OK");
      EXPECT_EQ(reader.ask("GET " + key), "OK " + value)
          << "a read that began after the write was acknowledged";

      const std::string sum = write("ADD sum 1");
      ASSERT_THAT(sum, StartsWith("OK "));
      std::uint64_t told = 0;
      {
        const std::lock_guard hold(mutex_);
        written_.push_back("value " + key + ' ' + value);
        sums_.push_back(std::stoull(sum.substr(3)));
        told = newest_sum_ = std::max(newest_sum_, sums_.back());
      }
      EXPECT_GE(std::stoull(reader.ask("GET sum").substr(3)), told) << "somebody was told of more before";
    }
  }
  void begin_load() {
    for (std::size_t id = 0; id < clients; ++id) workers_.emplace_back([this, id] { work(id); });
  }
  void end_load() {
    is_over_ = true;
    for (auto& one : workers_) one.join();
    workers_.clear();
  }
  std::size_t written() {
    const std::lock_guard hold(mutex_);
    return written_.size();
  }
  void expect_more(std::size_t count) {
    const std::size_t now = written();
    EXPECT_TRUE(eventually([&] { return written() >= now + count; })) << written() - now << " of " << count;
  }
  /// With more than they hold: who comes from now on needs a copy.
  void fill_windows() {
    client one(clients_, 0);
    for (int i = 0; i < 400; ++i)
      ASSERT_EQ(one.ask("SET large" + std::to_string(i) + ' ' + std::string(4000, 'x')), "OK");
  }

  void expect_each_sum_once() {
    std::vector<std::uint64_t> every_one(sums_.size());
    std::iota(every_one.begin(), every_one.end(), 1);
    std::ranges::sort(sums_);
    EXPECT_TRUE(sums_ == every_one) << sums_.size() << " were added, the last sum is " << newest_sum_;
  }
  void expect_all_written() {
    std::ranges::sort(written_);
    std::vector<std::string> first;
    for (const unsigned port : clients_) {
      std::vector<std::string> all = client({port, port, port}, 0).dump();
      if (first.empty()) first = all;
      EXPECT_TRUE(all == first) << "the nodes differ";
      std::ranges::sort(all);
      std::vector<std::string> lost;
      std::ranges::set_difference(written_, all, std::back_inserter(lost));
      EXPECT_TRUE(lost.empty()) << lost.size() << " of " << written_.size()
                                << " acknowledged writes are lost";
    }
  }

  test_ca ca_;
  const std::array<node_files, 3> files_ = {ca_.node("n1"), ca_.node("n2"), ca_.node("n3")};
  const ports group_ = {free_port(), free_port(), free_port()};
  const ports clients_ = {free_port(), free_port(), free_port()};
  std::array<std::unique_ptr<process>, 3> nodes_;
  std::vector<std::thread> workers_;
  std::atomic<bool> is_over_{false};
  std::mutex mutex_;                  // for all below
  std::vector<std::string> written_;  // what was acknowledged, as a dump has it
  std::vector<std::uint64_t> sums_;
  std::uint64_t newest_sum_ = 0;
};

TEST_F(ReplicatedMap, KeepsWhatItAcknowledgedWhoeverIsKilled) {
  start(0, "pc.bootstrap=yes");
  start(1);
  start(2);
  expect_whole();
  fill_windows();
  begin_load();
  for (std::size_t i = 0; i < 3; ++i) {
    expect_more(100);
    nodes_[i]->send_signal(SIGKILL);
    EXPECT_EQ(nodes_[i]->wait_exit(), 128 + SIGKILL);
    expect_more(100);
    start(i);
    expect_whole();
    EXPECT_THAT(nodes_[i]->out(), HasSubstr("copied "));
  }
  expect_more(100);
  end_load();
  expect_each_sum_once();
  expect_all_written();
}

TEST_F(ReplicatedMap, KeepsWhatItAcknowledgedWhenAllAreKilled) {
  const auto start_durable = [&](std::size_t i, const std::string& more = "") {
    const auto folder = std::filesystem::path(files_[i].cert).parent_path() / ("state" + std::to_string(i));
    std::filesystem::create_directory(folder);
    start(i, "node.state_dir=" + folder.string() + "; " + more);
  };
  start_durable(0, "pc.bootstrap=yes");
  start_durable(1);
  start_durable(2);
  expect_whole();
  fill_windows();
  begin_load();
  for (std::size_t last = 0; last < 3; ++last) {
    expect_more(200);
    for (const auto& node : nodes_) node->send_signal(SIGKILL);
    for (const auto& node : nodes_) EXPECT_EQ(node->wait_exit(), 128 + SIGKILL);
    start_durable((last + 1) % 3);
    start_durable((last + 2) % 3);
    expect_more(100);
    start_durable(last);
    expect_whole();
  }
  end_load();
  expect_each_sum_once();
  expect_all_written();
}

TEST_F(ReplicatedMap, AnswersBadInputInWords) {
  start(0, "pc.bootstrap=yes");
  client one({clients_[0], clients_[0], clients_[0]}, 0);
  EXPECT_EQ(one.ask("SET key value"), "OK");
  EXPECT_THAT(one.ask("SET key " + std::string(1'000'000, 'x')), StartsWith("ERROR a line has at most 4096"));
  EXPECT_THAT(one.ask("GIVE key"), StartsWith("ERROR no such request"));
  EXPECT_THAT(one.ask("SET"), StartsWith("ERROR no such request"));
  EXPECT_THAT(one.ask("1/x SET key other"), StartsWith("ERROR no such request"));
  EXPECT_THAT(one.ask("999/1 SET key other"), StartsWith("ERROR there is no session 999"));
  EXPECT_THAT(one.ask("ADD key 1"), StartsWith("ERROR only whole numbers"));

  tcp::iostream cut;  // in the middle of a line
  cut.connect(
      tcp::endpoint(boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(clients_[0])));
  cut << "SET key val" << std::flush;
  cut.socket().shutdown(tcp::socket::shutdown_send);
  std::string answer;
  EXPECT_FALSE(std::getline(cut, answer)) << answer;
  EXPECT_EQ(one.ask("GET key"), "OK value");
}

}  // namespace
}  // namespace hauberk::test
