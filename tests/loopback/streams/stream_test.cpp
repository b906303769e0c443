// Streams between the applications of real nodes: all bytes or an error, whatever happens to either side.
#include <gmock/gmock.h>
#include <sys/socket.h>

#include <filesystem>
#include <fstream>
#include <future>
#include <random>
#include <set>
#include <sstream>

#include "loopback/group_load.hpp"
#include "unit/tls/authority.hpp"

namespace hauberk::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;

std::vector<std::byte> draw(std::size_t bytes, unsigned seed) {
  std::mt19937 chance(seed);
  std::vector<std::byte> made(bytes);
  for (std::byte& one : made) one = static_cast<std::byte>(chance());
  return made;
}

/// Reads to the end; the error that came instead of it, if one did.
struct whole {
  std::vector<std::byte> bytes;
  std::optional<error> failed;
};
whole read_all(stream& from) {
  whole made;
  std::vector<std::byte> part(100'000);
  for (;;) {
    const auto got = from.read(part, patience);
    if (!got) {
      made.failed = got.error();
      return made;
    }
    if (*got == 0) return made;
    made.bytes.insert(made.bytes.end(), part.begin(), part.begin() + static_cast<std::ptrdiff_t>(*got));
  }
}

class GroupStream : public GroupTest {
 protected:
  struct both {
    stream here, there;
  };
  /// A stream that `from` opened with the node called `to`, whose application has taken it.
  static std::optional<both> connect(node& from, node& to, const std::string& name,
                                     const std::string& purpose = "copy") {
    auto taken = std::async(std::launch::async, [&] {
      auto one = to.log().take_stream();
      std::array<std::byte, 1> nothing{};
      if (one) (void)one->read(std::span(nothing).first(0));  // a call on it takes it
      return one;
    });
    auto opened = from->open_stream(name, purpose, patience);
    auto there = taken.get();
    EXPECT_TRUE(opened) << opened.error().text;
    EXPECT_TRUE(there);
    if (!opened || !there) return std::nullopt;
    return both{std::move(*opened), std::move(*there)};
  }
  /// So many bytes go each way at once, and all come. `meanwhile` is called every 200 ms until then.
  template <typename Call>
  static void expect_both_ways(both& on, std::size_t forth_bytes, std::size_t back_bytes, Call meanwhile) {
    const auto forth = draw(forth_bytes, 1), back = draw(back_bytes, 2);
    const auto move = [](stream& at, const std::vector<std::byte>& out, const std::vector<std::byte>& in) {
      auto writing =
          std::async(std::launch::async, [&] { return at.write(out, patience) && at.finish(patience); });
      const whole got = read_all(at);
      EXPECT_FALSE(got.failed) << got.failed->text;
      EXPECT_TRUE(got.bytes == in);
      EXPECT_TRUE(writing.get());
    };
    auto here = std::async(std::launch::async, [&] { move(on.here, forth, back); });
    auto there = std::async(std::launch::async, [&] { move(on.there, back, forth); });
    while (here.wait_for(200ms) != std::future_status::ready) meanwhile();
    there.get();
  }
};

TEST_F(GroupStream, BytesGoBothWaysAndEndWell) {
  auto all = start_three();
  auto on = connect(*all[0], *all[2], "db3", "a purpose");
  ASSERT_TRUE(on);
  EXPECT_EQ(on->here.peer(), "db3");
  EXPECT_EQ(on->there.peer(), "db1");
  EXPECT_EQ(on->there.purpose(), "a purpose");
  expect_both_ways(*on, 30'000'000, 7'000'001, [] {});
}

// Nobody listens at the address that db2 announces.
TEST_F(GroupStream, APeerIsReachedWhereItsLinkCameFrom) {
  const auto first = start("db1");
  const auto second = start("db2", "node.address=127.0.0.9:0");
  const auto third = start("db3", "gmcast.peers=127.0.0.1:" + std::to_string((*first)->port()));
  for (node* from : {first.get(), third.get()}) {
    auto on = connect(*from, *second, "db2");
    ASSERT_TRUE(on);
    expect_both_ways(*on, 1000, 1000, [] {});
  }
}

TEST_F(GroupStream, NoStreamGoesToAnotherNodeAtTheAnnouncedAddress) {
  const auto first = start("db1"), second = start("db2");
  const auto third = start("db3", "node.address=127.0.0.1:" + std::to_string((*second)->port()));
  const auto opened = (*first)->open_stream("db3", "copy", 2s);
  ASSERT_FALSE(opened);
  EXPECT_THAT(opened.error().text, HasSubstr("'db2' is another node than the one that was dialled"));
}

/// Of this process's established connections: how many have a kernel that asks for the other end, and how
/// many have none.
std::pair<int, int> watched_connections() {
  std::set<std::string> mine;
  for (const auto& fd : std::filesystem::directory_iterator("/proc/self/fd")) {
    std::error_code is_gone;
    mine.insert(std::filesystem::read_symlink(fd, is_gone).string());
  }
  std::pair<int, int> made;
  std::ifstream table("/proc/net/tcp");
  std::string line;
  while (std::getline(table, line)) {
    std::istringstream fields(line);
    std::string number, local, remote, state, queues, timer, retries, user, timeout, inode;
    fields >> number >> local >> remote >> state >> queues >> timer >> retries >> user >> timeout >> inode;
    if (state != "01" || !mine.contains("socket:[" + inode + "]")) continue;
    ++(timer.starts_with("02") ? made.first : made.second);
  }
  return made;
}

// Who only reads would otherwise wait for ever for a machine that has lost its power.
TEST_F(GroupStream, TheKernelAsksForWhoIsSilent) {
  auto all = start_three();
  const auto on = connect(*all[0], *all[2], "db3");
  ASSERT_TRUE(on);
  constexpr int ends = 2 * (3 + 1);  // of three links and a stream
  EXPECT_TRUE(eventually([&] { return watched_connections() == std::pair(ends, 0); }));
}

/// This process's sockets that are connected to somebody.
std::set<int> connected_sockets() {
  std::set<int> made;
  for (const auto& fd : std::filesystem::directory_iterator("/proc/self/fd")) {
    const int one = std::stoi(fd.path().filename().string());
    sockaddr_storage peer{};
    socklen_t size = sizeof peer;
    if (::getpeername(one, reinterpret_cast<sockaddr*>(&peer), &size) == 0 && peer.ss_family != AF_UNIX)
      made.insert(one);
  }
  return made;
}

TEST_F(GroupStream, GoesOnWhenItsConnectionBreaks) {
  auto all = start_three();
  const std::set<int> links = connected_sockets();
  auto on = connect(*all[0], *all[2], "db3");
  ASSERT_TRUE(on);
  on->here.set_rate(40'000'000);
  int cuts = 0;
  expect_both_ways(*on, 40'000'000, 9'000'001, [&] {
    if (++cuts > 4) return;
    for (const int one : connected_sockets())
      if (!links.contains(one)) ::shutdown(one, SHUT_RDWR);
  });
  EXPECT_GE(cuts, 4) << "it ended before it was cut";
}

TEST_F(GroupStream, WhoDoesNotReadStopsWhoWrites) {
  auto all = start_three();
  auto on = connect(*all[0], *all[1], "db2");
  ASSERT_TRUE(on);
  const auto part = draw(256 * 1024, 3);
  std::size_t written = 0;
  auto done = on->here.write(part, 200ms);
  for (; done; done = on->here.write(part, 200ms)) written += part.size();
  EXPECT_EQ(written, 2U * 1024 * 1024) << "that is the room that a reader has";
  EXPECT_EQ(done.error().code, errc::timed_out);
  const whole got = read_all(on->there);
  EXPECT_TRUE(got.failed) << "it was not finished";
  EXPECT_LE(got.bytes.size(), written);
}

TEST_F(GroupStream, WhatCannotBeOpenedIsRefusedInWords) {
  auto all = start_three();
  const auto nobody = (*all[0])->open_stream("db9", "copy");
  ASSERT_FALSE(nobody);
  EXPECT_EQ(nobody.error().code, errc::bad_option);
  EXPECT_THAT(nobody.error().text, HasSubstr("no link with a member of that name"));

  auto ignored = std::async(std::launch::async, [&] { (void)all[1]->log().take_stream(); });
  const auto unwanted = (*all[0])->open_stream("db2", "copy", patience);
  ignored.get();
  ASSERT_FALSE(unwanted);
  EXPECT_EQ(unwanted.error().code, errc::refused);
  EXPECT_THAT(unwanted.error().text, HasSubstr("the application does not take the stream 'copy'"));

  const auto unheard = (*all[0])->open_stream("db3", "copy", 100ms);  // it waits in the test's transcript
  ASSERT_FALSE(unheard);
  EXPECT_EQ(unheard.error().code, errc::timed_out);
  EXPECT_FALSE((*all[0])->open_stream("db3", std::string(256, 'x')));
}

TEST_F(GroupStream, ManyAtOnceAndNotMoreThanThat) {
  auto all = start_three();
  std::vector<both> open;
  while (open.size() < 64) {
    auto on = connect(*all[0], *all[1], "db2");
    ASSERT_TRUE(on);
    open.push_back(std::move(*on));
  }
  const auto more = (*all[0])->open_stream("db3", "copy");
  ASSERT_FALSE(more);
  EXPECT_THAT(more.error().text, HasSubstr("at most 64 streams"));
  const auto there = (*all[2])->open_stream("db2", "copy");
  ASSERT_FALSE(there);
  EXPECT_THAT(there.error().text, AllOf(HasSubstr("the peer says"), HasSubstr("at most 64 streams")));
  open.clear();
  EXPECT_TRUE(eventually([&] {
    const auto free = (*all[0])->open_stream("db3", "copy", 1ms);  // nobody takes it
    return !free && free.error().code == errc::timed_out;
  }));
}

TEST_F(GroupStream, NeverShortAndSilent) {
  auto all = start_three();
  const auto part = draw(100'000, 4);
  const auto expect_error = [&](both& on, const std::string& words) {
    const whole got = read_all(on.there);
    ASSERT_TRUE(got.failed) << words;
    EXPECT_THAT(got.failed->text, ContainsRegex(words));
  };
  {
    auto on = connect(*all[0], *all[1], "db2");
    ASSERT_TRUE(on);
    ASSERT_TRUE(on->here.write(part));
    on->here.close("enough");
    expect_error(*on, "the application closed the stream: enough");
  }
  {
    auto on = connect(*all[2], *all[1], "db2");
    ASSERT_TRUE(on);
    ASSERT_TRUE(on->here.write(part));
    ASSERT_TRUE((*all[2])->leave());
    expect_error(*on, "has left the group|is no member of the group");  // whoever is first to know
  }
  {
    auto on = connect(*all[0], *all[1], "db2");
    ASSERT_TRUE(on);
    ASSERT_TRUE(on->here.write(part));
    all[0].reset();
    expect_error(*on, "");
    EXPECT_FALSE(on->here.write(part)) << "a stream may outlive its group, and leads nowhere then";
  }
}

TEST_F(GroupStream, ARateIsKept) {
  auto all = start_three();
  auto on = connect(*all[0], *all[1], "db2");
  ASSERT_TRUE(on);
  on->here.set_rate(1'000'000);
  const auto part = draw(500'000, 5);
  auto reading = std::async(std::launch::async, [&] { return read_all(on->there); });
  const auto start = std::chrono::steady_clock::now();
  ASSERT_TRUE(on->here.write(part));
  EXPECT_GE(std::chrono::steady_clock::now() - start, 350ms);
  ASSERT_TRUE(on->here.finish());
  EXPECT_TRUE(reading.get().bytes == part);
}

class LoadedStream : public LoadedGroup {
 protected:
  group& at(std::size_t which) { return **nodes_[which]; }
  /// Sends without end from db1 to db2 until an error comes, which it returns for both ends.
  struct ends {
    error here, there;
  };
  std::future<ends> pour() {
    std::promise<void> begun;
    auto has_begun = begun.get_future();
    auto result = std::async(std::launch::async, [this, begun = std::move(begun)]() mutable {
      auto reading = std::async(std::launch::async, [&] {
        auto from = nodes_[1]->log().take_stream();
        std::vector<std::byte> part(100'000);
        for (;;) {
          const auto got = from->read(part, patience);
          if (!got) return got.error();
          if (*got == 0) return error(errc::ok, "it ended well");
        }
      });
      auto to = at(0).open_stream("db2", "water", patience);
      if (!to) return begun.set_value(), ends{to.error(), to.error()};
      const auto part = draw(50'000, 6);
      auto done = to->write(part);
      begun.set_value();
      while (done) done = to->write(part, patience);
      return ends{done.error(), reading.get()};
    });
    has_begun.wait();
    return result;
  }
  static bool flows(std::future<ends>& still) { return still.wait_for(300ms) == std::future_status::timeout; }
};

TEST_F(LoadedStream, DoesNotDisturbTheGroup) {
  begin([&](const std::string& name) { return ca_.node(name); });
  std::vector<std::future<bool>> all;
  const auto bytes = draw(20'000'000, 7);
  for (int i = 0; i < 4; ++i) {
    all.push_back(std::async(std::launch::async, [&] {
      auto reading = std::async(std::launch::async, [&] {
        auto from = nodes_[2]->log().take_stream();
        const whole got = read_all(*from);
        return !got.failed && got.bytes == bytes;
      });
      auto to = at(0).open_stream("db3", "copy", patience);
      EXPECT_TRUE(to) << to.error().text;
      return to && to->write(bytes, patience) && to->finish(patience) && reading.get();
    }));
  }
  for (auto& one : all) EXPECT_TRUE(one.get());
  expect_undisturbed();
}

TEST_F(LoadedStream, OutlivesAReloadAndEndsWithThePolicy) {
  begin([&](const std::string& name) { return ca_.node(name); });
  auto pouring = pour();
  for (const std::size_t i : {0U, 1U, 2U}) {
    at_[i].install(ca_.node("db" + std::to_string(i + 1)));
    ASSERT_TRUE(reload(i));
  }
  EXPECT_TRUE(flows(pouring)) << "its certificates are still good";
  ASSERT_TRUE(at(0).set_option("socket.ssl_cipher", "TLS_AES_256_GCM_SHA384"));
  const ends said = pouring.get();
  EXPECT_THAT(said.here.text + said.there.text, HasSubstr("the group's policy has changed"));
  auto again = pour();
  EXPECT_TRUE(flows(again));
  ASSERT_TRUE(at(1).set_option("gmcast.allowed", "db1,db3"));
  EXPECT_TRUE(flows(again)) << "db1 is allowed";
  end_load();
  ASSERT_TRUE(at(1).evict("db1", "a test"));
  (void)again.get();
}

TEST_F(LoadedStream, EndsWithTheCertificate) {
  revoker authority(ca_);
  const std::string list = dir_ / "crl.pem";
  files::copy(authority.list(), list);
  begin([&](const std::string& name) { return ca_.node(name); }, "socket.ssl_crl=" + list);
  auto pouring = pour();
  end_load();  // db1 is part of it
  authority.revoke(at_[0].now.cert);
  files::copy(authority.list(), list);
  ASSERT_TRUE(reload(1));
  const ends said = pouring.get();
  EXPECT_THAT(said.there.text, HasSubstr("was revoked"));
}

}  // namespace
}  // namespace hauberk::test
