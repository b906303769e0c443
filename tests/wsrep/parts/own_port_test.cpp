// The test has one account: it is a stranger to a port that expects another one.
#include "wsrep/sst/own_port.hpp"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <future>
#include <vector>

namespace hauberk::wsrep {
namespace {

class OwnPort : public testing::Test {
 protected:
  void TearDown() override {
    for (const int one : sockets_) ::close(one);
  }

  void listen_for(uid_t account) {
    port.emplace(account, [this](const std::string& who) { refused.push_back(who); });
    const auto made = port->listen();
    ASSERT_TRUE(made);
    number_ = *made;
  }
  void begin_accepting() {
    accepted_ = std::async(std::launch::async, [this] { return port->accept(); });
  }
  /// What the accepted connection has sent; nothing if there is none within that time.
  std::optional<std::string> accepted(std::chrono::milliseconds patience) {
    accepted_.wait_for(patience);
    port->stop();
    const auto socket = accepted_.get();
    if (!socket) return std::nullopt;
    sockets_.push_back(*socket);
    return received(*socket);
  }

  /// -1 if it is not let in within that time.
  [[nodiscard]] int call(int family = AF_INET, timeval patience = {20, 0}) const {
    const int socket = ::socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    sockaddr_in four{AF_INET, htons(number_), {htonl(INADDR_LOOPBACK)}, {}};
    sockaddr_in6 six{AF_INET6, htons(number_), 0, {}, 0};
    ::inet_pton(AF_INET6, "::ffff:127.0.0.1", &six.sin6_addr);
    if ((family == AF_INET ? ::connect(socket, reinterpret_cast<sockaddr*>(&four), sizeof four)
                           : ::connect(socket, reinterpret_cast<sockaddr*>(&six), sizeof six)) == 0)
      return socket;
    ::close(socket);
    return -1;
  }
  int kept(int socket) { return sockets_.emplace_back(socket); }
  static void say(int socket) { EXPECT_EQ(::send(socket, "word", 4, MSG_NOSIGNAL), 4); }
  static std::string received(int socket) {
    std::array<char, 4> bytes{};
    return ::recv(socket, bytes.data(), bytes.size(), MSG_WAITALL) == 4 ? std::string(bytes.data(), 4) : "";
  }

  static constexpr std::chrono::seconds long_enough{20};
  const std::vector<std::string> this_account{"user id " + std::to_string(::geteuid())};
  std::vector<std::string> refused;
  std::optional<own_port> port;
  [[nodiscard]] std::uint16_t number() const { return number_; }

 private:
  std::uint16_t number_ = 0;
  std::vector<int> sockets_;
  std::future<std::optional<int>> accepted_;
};

TEST_F(OwnPort, both_ways_to_ask_the_kernel_know_its_callers) {
  listen_for(::geteuid());
  port->expect_dialogues();
  const std::size_t callers = (kept(call()) >= 0 ? 1U : 0U) + (kept(call(AF_INET6)) >= 0 ? 1U : 0U);
  const auto callers_in = [&](std::vector<tcp_socket> all) {
    const tcp_endpoint listening = tcp_endpoint::of_ip4(htonl(INADDR_LOOPBACK), number());
    std::erase_if(all, [&](const tcp_socket& one) { return one.remote != listening || !one.is_open; });
    std::ranges::sort(all, {}, &tcp_socket::local);
    return all;
  };
  const auto by_netlink = tcp_sockets_by_netlink();
  if (!by_netlink) GTEST_SKIP() << "this kernel has no tcp_diag";
  const std::vector<tcp_socket> known = callers_in(*by_netlink);
  ASSERT_EQ(known.size(), callers);
  EXPECT_EQ(known.at(0).owner, ::geteuid());
  EXPECT_EQ(known, callers_in(tcp_sockets_by_proc().value_or(std::vector<tcp_socket>())));
}

TEST_F(OwnPort, TakesADialogueOfItsAccountAtOnce) {
  listen_for(::geteuid());
  port->expect_dialogues();
  say(kept(call()));
  begin_accepting();
  EXPECT_EQ(accepted(long_enough), "word");
  EXPECT_TRUE(refused.empty());
}

TEST_F(OwnPort, KnowsASocketOfIpv6ThatComesByIpv4) {
  if (kept(::socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0)) < 0) GTEST_SKIP() << "no IPv6 here";
  listen_for(::geteuid());
  port->expect_dialogues();
  say(kept(call(AF_INET6)));
  begin_accepting();
  EXPECT_EQ(accepted(long_enough), "word");
}

TEST_F(OwnPort, TakesACallerOfItsAccountThatSendsAndIsGone) {
  listen_for(::geteuid());
  begin_accepting();
  const int socket = call();
  say(socket);
  ::close(socket);
  EXPECT_EQ(accepted(long_enough), "word");
  EXPECT_TRUE(refused.empty());
}

TEST_F(OwnPort, EndsTheDialoguesOfAnotherAccountAndTellsOnce) {
  listen_for(::geteuid() + 1);
  port->expect_dialogues();
  const int first = kept(call()), second = kept(call());
  say(first);
  begin_accepting();
  EXPECT_EQ(received(first), "");
  EXPECT_EQ(received(second), "");
  EXPECT_EQ(accepted({}), std::nullopt);
  EXPECT_EQ(refused, this_account);
}

TEST_F(OwnPort, HoldsAnotherAccountBackForGood) {
  listen_for(::geteuid() + 1);
  begin_accepting();
  EXPECT_EQ(call(AF_INET, {1, 500'000}), -1);
  EXPECT_EQ(accepted({}), std::nullopt);
  EXPECT_EQ(refused, this_account);
}

// The kernel lists such a socket as root's.
TEST_F(OwnPort, RefusesACallerThatIsGoneBeforeItWasSeen) {
  listen_for(0);
  port->expect_dialogues();
  const int socket = call();
  say(socket);
  ::close(socket);
  begin_accepting();
  EXPECT_EQ(accepted(std::chrono::seconds(1)), std::nullopt);
  EXPECT_EQ(refused, std::vector<std::string>{"an account that is not known"});
}

}  // namespace
}  // namespace hauberk::wsrep
