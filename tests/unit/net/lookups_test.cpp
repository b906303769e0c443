// Names of which no server says anything hold up neither other names nor the end of a group.
#include "net/lookups.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <condition_variable>
#include <map>
#include <mutex>

#include "support/localhost.hpp"
#include "support/poll.hpp"

namespace hauberk::net {
namespace {

/// A resolver that is slow with names that begin with "dead": until the test ends. Outlives `lookups`.
struct servers {
  std::mutex mutex;
  std::condition_variable changed;
  std::map<std::string, int> asked;
  int under_way = 0;
  bool is_open = false;

  lookups::found find(const std::string& host, std::uint16_t port) {
    std::unique_lock hold(mutex);
    ++asked[host];
    ++under_way;
    changed.wait(hold, [&] { return is_open || !host.starts_with("dead"); });
    --under_way;
    changed.notify_all();
    if (host.starts_with("dead")) return {{}, "no server answers"};
    return {{{boost::asio::ip::address_v4::loopback(), port}}, {}};
  }
  int count(const std::string& host) {
    const std::lock_guard hold(mutex);
    return asked[host];
  }
  void open() {
    std::unique_lock hold(mutex);
    is_open = true;
    changed.notify_all();
    changed.wait(hold, [&] { return under_way == 0; });
  }
};

class Lookups : public testing::Test {
 protected:
  ~Lookups() override { servers_->open(); }

  lookups::finder finder() const {
    return [servers = servers_](const auto& host, auto port) { return servers->find(host, port); };
  }
  const std::shared_ptr<servers> servers_ = std::make_shared<servers>();
};

TEST_F(Lookups, DeadNamesHoldNobodyUp) {
  lookups names({}, finder());
  std::atomic<int> dead{0}, found{0};
  for (std::size_t i = 1; i < lookups::threads_max; ++i)
    names.find("dead" + std::to_string(i), 4567, [&](const auto&) { ++dead; });
  for (int i = 0; i < 100; ++i) {
    names.find("db" + std::to_string(i), 4567, [&](const lookups::found& got) {
      found += got.endpoints.size() == 1 && got.endpoints.front().port() == 4567 ? 1 : 0;
    });
  }
  EXPECT_TRUE(test::eventually([&] { return found == 100; }));
  EXPECT_EQ(dead, 0);
  servers_->open();
  EXPECT_TRUE(test::eventually([&] { return dead == lookups::threads_max - 1; }));
}

TEST_F(Lookups, WhoAsksForTheSameNameSharesTheAnswer) {
  lookups names({}, finder());
  std::atomic<int> answers{0};
  for (int i = 0; i < 100; ++i)
    names.find("dead", 4567, [&](const lookups::found& got) { answers += got.trouble.empty() ? 0 : 1; });
  EXPECT_TRUE(test::eventually([&] { return servers_->count("dead") == 1; }));
  servers_->open();
  EXPECT_TRUE(test::eventually([&] { return answers == 100; }));
  EXPECT_EQ(servers_->count("dead"), 1);
}

TEST_F(Lookups, TheEndDoesNotWait) {
  const auto owned = std::make_shared<int>(0);
  {
    lookups names({}, finder());
    names.find("dead", 4567, [owned](const auto&) { FAIL() << "nobody is left to hear it"; });
    EXPECT_TRUE(test::eventually([&] { return servers_->count("dead") == 1; }));
  }
  EXPECT_EQ(owned.use_count(), 1) << "nothing of who asked is kept";
}

TEST_F(Lookups, TheHostsThreadsAreGivenBackFirst) {
  std::atomic<int> begun{0}, ended{0};
  {
    lookups names({[&] { ++begun; }, [&] { ++ended; }, {}}, finder());
    names.find("dead", 4567, [](const auto&) {});
    EXPECT_TRUE(test::eventually([&] { return servers_->count("dead") == 1; }));
    std::thread late([&] { servers_->open(); });
    names.stop();
    late.join();
    EXPECT_EQ(ended, begun);
  }
}

TEST(SystemsResolver, KnowsThisHost) {
  if (!hauberk::test::knows_localhost()) GTEST_SKIP() << "localhost has no address here";
  const auto found = lookups::ask_system("localhost", 4567);
  ASSERT_FALSE(found.endpoints.empty()) << found.trouble;
  EXPECT_TRUE(found.endpoints.front().address().is_loopback());
  EXPECT_EQ(found.endpoints.front().port(), 4567);
  const auto none = lookups::ask_system(std::string(70, 'x') + ".invalid", 4567);
  EXPECT_TRUE(none.endpoints.empty());
  EXPECT_FALSE(none.trouble.empty());
}

}  // namespace
}  // namespace hauberk::net
