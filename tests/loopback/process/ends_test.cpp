// A process that forks, or ends, while it has groups: as a child of the test, so that it can end as programs
// do.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <future>

#include "loopback/group_cluster.hpp"
#include "loopback/net/raw_socket.hpp"
#include "support/sanitized_fork.hpp"

namespace {

bool is_child = false;

/// Made before anything of a group's, so its end comes after theirs. As with a server that is a global
/// object.
struct slow_end {
  std::thread waits;
  std::uint16_t port = 0;
  ~slow_end() {
    if (!is_child) return;
    if (waits.joinable()) waits.join();
    for (int i = 0; i < 10; ++i) {  // a peer dials all the while
      hauberk::net::test::raw_socket peer;
      // The beginning of a handshake.
      if (peer.connect(port))
        peer.send(std::string("\x16\x03\x01\x01\x04\x01\x00\x01\x00\x03\x03", 11) + std::string(249, 'r'));
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
  }
} last_to_end;

}  // namespace

#if defined(HAUBERK_SANITIZED)
/// A child does not know where the other threads of its parent kept things.
extern "C" int __lsan_is_turned_off() { return is_child ? 1 : 0; }  // NOLINT(bugprone-reserved-identifier)
/// A process that ends from one of a group's threads joins none of them.
// NOLINTNEXTLINE(bugprone-reserved-identifier, readability-identifier-naming)
extern "C" const char* __tsan_default_options() { return "report_thread_leaks=0"; }
#endif

namespace hauberk::test {
namespace {

/// The exit code of a child that does this and then ends normally; 128 + the signal that ended it.
int code_of_child(const std::function<void()>& body) {
  std::fflush(nullptr);
  const pid_t child = ::fork();
  if (child == 0) {
    is_child = true;
    ::alarm(60);
    body();
    std::exit(testing::Test::HasFailure() ? 1 : 0);
  }
  int status = 0;
  EXPECT_EQ(::waitpid(child, &status, 0), child);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/// What the kernel calls the TCP socket with that descriptor, or 0.
std::uint64_t socket_at(std::size_t descriptor) {
  int domain = 0;
  socklen_t size = sizeof domain;
  ::getsockopt(static_cast<int>(descriptor), SOL_SOCKET, SO_DOMAIN, &domain, &size);
  // Not `fstat`, which ThreadSanitizer reports if another thread has just opened the socket.
  std::uint64_t cookie = 0;
  size = sizeof cookie;
  if (domain == AF_INET) ::getsockopt(static_cast<int>(descriptor), SOL_SOCKET, SO_COOKIE, &cookie, &size);
  return cookie;
}

class Process : public GroupTest {
 protected:
  std::optional<group> join_next(const std::string& name) {
    auto made = join(options(name, peers_.empty() ? "pc.bootstrap=yes" : ""));
    EXPECT_TRUE(made) << made.error().text;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    return std::move(*made);
  }
  /// Receives up to the message `text`.
  static bool gets(group& here, const std::string& text) {
    while (auto one = here.receive(30s))
      if (const auto* got = std::get_if<message>(&*one))
        return std::string(reinterpret_cast<const char*>(got->payload.data()), got->payload.size()) == text;
    return false;
  }
};

TEST_F(Process, AChildKeepsNoLockPortOrLinkOfAParentThatCrashes) {
  const temp_dir folder;
  const std::string own = options("db1", "node.state_dir=" + (folder / ""));
  std::array<int, 2> port_pipe{}, stays{};
  ASSERT_TRUE(::pipe(port_pipe.data()) == 0 && ::pipe(stays.data()) == 0);
  const int code = code_of_child([&] {
    auto first = join(own + "; pc.bootstrap=yes");
    const std::uint16_t port = first->port();
    peers_ = "127.0.0.1:" + std::to_string(port);
    auto second = join(options("db2", "pc.weight=0"));
    std::array<std::uint64_t, 256> sockets{};
    for (std::size_t i = 0; i < sockets.size(); ++i) sockets[i] = socket_at(i);
    (void)second->fence();  // those that were being connected are links by now
    if (::fork() == 0) {    // it allocates nothing, since a sanitizer's locks may be held
      ::close(stays[1]);
      std::uint16_t told = port;
      for (std::size_t i = 0; i < sockets.size(); ++i)
        if (sockets[i] != 0 && sockets[i] == socket_at(i)) told = 0;
      if (::write(port_pipe[1], &told, sizeof told) > 0)
        ::_exit(static_cast<int>(::read(stays[0], &told, 1)));
    }
    ::raise(SIGKILL);
  });
  EXPECT_EQ(code, 128 + SIGKILL);
  std::uint16_t port = 0;
  ASSERT_EQ(::read(port_pipe[0], &port, sizeof port), 2);
  EXPECT_NE(port, 0) << "the child has a socket";
  const auto again = join(own + "; pc.wait_prim=no; gmcast.listen_addr=127.0.0.1:" + std::to_string(port));
  EXPECT_TRUE(again) << again.error().text;
  EXPECT_EQ(words_.said().find("another process"), std::string::npos);
  for (const int end : {port_pipe[0], port_pipe[1], stays[0], stays[1]}) ::close(end);
}

TEST_F(Process, AChildKeepsNoSocketThatIsBeingDialled) {
  const hauberk::net::test::dead_end nobody;
  std::array<std::uint64_t, 256> of_test{};
  for (std::size_t i = 0; i < of_test.size(); ++i) of_test[i] = socket_at(i);
  const auto is_dialling = [&](std::size_t descriptor) {
    tcp_info state{};
    socklen_t size = sizeof state;
    return socket_at(descriptor) != of_test[descriptor] &&
           ::getsockopt(static_cast<int>(descriptor), IPPROTO_TCP, TCP_INFO, &state, &size) == 0 &&
           state.tcpi_state == TCP_SYN_SENT;
  };
  const auto has_dial = [&] {
    for (std::size_t i = 0; i < of_test.size(); ++i)
      if (is_dialling(i)) return true;
    return false;
  };
  peers_ = "127.0.0.1:" + std::to_string(nobody.port());
  const auto waiting = join(options("db1", "pc.wait_prim=no"));
  ASSERT_TRUE(waiting && eventually(has_dial));
  EXPECT_EQ(code_of_child([&] { ::_exit(has_dial() ? 1 : 0); }), 0);
}

TEST_F(Process, AChildThatEndsNormallyLeavesTheGroupAlone) {
  std::optional<group> first = join_next("db1");
  const auto second = start("db2");
  ASSERT_TRUE(second->log().wait_members({"db1", "db2"}) && second->log().wait_settled());
  auto read = std::async(std::launch::async, [&] {
    std::byte one{};
    auto from = second->log().take_stream();
    return from && from->read({&one, 1});
  });
  auto to = first->open_stream("db2", "copy");
  ASSERT_TRUE(to) << to.error().text;
  const std::size_t views = second->log().views().size();

  const int code = code_of_child([&] {
    EXPECT_TRUE(first->closed());
    EXPECT_FALSE(first->receive());
    EXPECT_FALSE(first->current_view());
    const auto refused = first->broadcast(bytes_of("from the child"));
    EXPECT_EQ(refused.error().code, errc::closed);
    EXPECT_NE(refused.error().text.find("forked"), std::string::npos) << refused.error().text;
    EXPECT_EQ(to->write(bytes_of("x")).error().code, errc::closed);
    const auto its_stream = std::move(to);  // destroyed here, as by a return from main
    const auto its_group = std::move(first);
  });
  EXPECT_EQ(code, 0);

  ASSERT_TRUE(first->broadcast(bytes_of("after it")));
  EXPECT_TRUE(gets(*first, "after it"));
  ASSERT_TRUE(second->log().wait_messages(1));
  EXPECT_EQ(second->log().messages().front().text, "after it");
  EXPECT_EQ(second->log().views().size(), views) << "no link was lost";
  EXPECT_TRUE(to->write(bytes_of("x")));
  EXPECT_TRUE(read.get());
}

#if !defined(HAUBERK_SANITIZED_THREAD)  // it allows no threads in such a child
TEST_F(Process, AChildMayJoinByItself) {
  std::optional<group> first = join_next("db1");
  const int code = code_of_child([&] {
    std::optional<group> mine = join_next("db2");
    EXPECT_TRUE(mine->broadcast(bytes_of("from the child")));
    EXPECT_TRUE(gets(*mine, "from the child"));
    EXPECT_TRUE(mine->leave());
  });
  EXPECT_EQ(code, 0);
  EXPECT_TRUE(gets(*first, "from the child"));
}
#endif

TEST_F(Process, EndsInOrderWithGroupsOpen) {
  const int code = code_of_child([&] {
    auto* const first = new std::optional<group>(join_next("db1"));  // never destroyed
    auto* const second = new std::optional<group>(join_next("db2"));
    static const std::optional<group> third = join_next("db3");  // before the end of OpenSSL
    last_to_end.port = (*second)->port();
    last_to_end.waits = std::thread([second] {
      while ((*second)->receive()) continue;
      EXPECT_TRUE((*second)->closed());
    });
    ASSERT_TRUE((*first)->broadcast(bytes_of("still open")));
    ASSERT_TRUE(gets(**first, "still open"));
  });
  EXPECT_EQ(code, 0) << words_.said();
}

TEST_F(Process, EndsFromAFunctionThatTheGroupCalls) {
  const int code = code_of_child([&] {
    host hooks;
    hooks.log = [](log_level, std::string_view line) {
      if (line.find("out of the group") != std::string_view::npos) std::exit(7);
    };
    auto made = group::join(*config::parse(options("db1", "pc.bootstrap=yes")), std::nullopt, hooks);
    ASSERT_TRUE(made) << made.error().text;
    EXPECT_TRUE(made->leave());
    ::pause();
  });
  EXPECT_EQ(code, 7);
}

}  // namespace
}  // namespace hauberk::test
