// Played servers with real certificates that find one another on loopback.
#pragma once

#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "played_server.hpp"
#include "support/certificates.hpp"
#include "support/poll.hpp"

namespace hauberk::test {

/// On a machine that is busy with other things nobody is to be lost for being slow.
inline constexpr const char* played_timing = "evs.suspect_timeout=PT5S;evs.inactive_timeout=PT15S";

/// A port that nobody else is given as long as this lives: bound, but not listened on.
class own_port {
 public:
  own_port() : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const int yes = 1;
    ::setsockopt(socket_, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof at;
    if (::bind(socket_, reinterpret_cast<sockaddr*>(&at), size) != 0 ||
        ::getsockname(socket_, reinterpret_cast<sockaddr*>(&at), &size) != 0)
      ADD_FAILURE() << "no port";
    number = ntohs(at.sin_port);
  }
  own_port(const own_port&) = delete;
  own_port& operator=(const own_port&) = delete;
  ~own_port() { ::close(socket_); }

  unsigned number = 0;

 private:
  int socket_;
};

class ClusterTest : public testing::Test {
 protected:
  static constexpr std::size_t servers_max = 3;

  std::string folder(std::size_t which) {
    std::string made = folder_ / ("n" + std::to_string(which + 1));
    std::filesystem::create_directories(made);
    return made;
  }
  std::string address() const {
    std::string made = "gcomm://";
    for (const own_port& one : ports_) made += "127.0.0.1:" + std::to_string(one.number) + ",";
    made.pop_back();
    return made;
  }
  std::unique_ptr<played_server> make(std::size_t which, const std::string& more = {}) {
    const std::string name = "n" + std::to_string(which + 1);
    const node_files files = ca_.node(name);
    return std::make_unique<played_server>(
        name, folder(which),
        "gmcast.listen_addr=tcp://127.0.0.1:" + std::to_string(ports_.at(which).number) +
            ";socket.ssl_cert=" + files.cert + ";socket.ssl_key=" + files.key + ";socket.ssl_ca=" + files.ca +
            ";" + played_timing + more);
  }
  /// The first one founds the group, the others copy the state.
  void start(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      all_.push_back(make(i, options_));
      ASSERT_TRUE(all_.back()->start(address(), i == 0)) << all_.back()->name << " did not get synced";
    }
    // Who has joined counts in a quorum from its second view on.
    if (count > 1) {
      ASSERT_TRUE(
          eventually([&] { return at(0).stat("cluster_weight") == static_cast<std::int64_t>(count); }));
    }
    ASSERT_TRUE(eventually([&] {
      auto now = at(0).stats();
      const bool have_all_files = now["hauberk_keepers_present"] == std::to_string(count);
      return now["hauberk_durable"] == "OFF" || (now["hauberk_durable"] == "ON" && have_all_files);
    }));
    for (auto& one : all_) ASSERT_TRUE(one->wait_view(abi::primary, static_cast<int>(count))) << one->name;
  }
  played_server& at(std::size_t which) { return *all_.at(which); }

  /// Once all have committed what was acknowledged anywhere.
  void expect_equal() {
    for (auto& one : all_) ASSERT_EQ(one->provider.sync_wait(&one->provider, nullptr, -1, nullptr), abi::ok);
    const contents first = all_.front()->state();
    const auto journal = all_.front()->journal();
    for (auto& one : all_) {
      EXPECT_EQ(one->state().rows, first.rows) << one->name;
      EXPECT_EQ(one->state().tables, first.tables) << one->name;
      // Who joined later has the end of the same journal.
      const auto other = one->journal();
      if (other.empty() || journal.empty()) continue;
      const abi::seqno since = std::max(other.begin()->first, journal.begin()->first);
      EXPECT_TRUE(
          std::equal(journal.lower_bound(since), journal.end(), other.lower_bound(since), other.end()))
          << one->name << " has committed other transactions";
    }
  }

  std::string options_;  ///< more of them, for `start`
  test_ca ca_;
  temp_dir folder_;
  std::array<own_port, servers_max> ports_;
  std::vector<std::unique_ptr<played_server>> all_;
};

}  // namespace hauberk::test
