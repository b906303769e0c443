// Whose threads a group runs on: the host hears of each of ours, or gives its own, and then there is no
// other.
#include "loopback/asio/members.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "support/localhost.hpp"

namespace hauberk::test {
namespace {

using ThreadsAsio = AsioTest;

TEST_F(ThreadsAsio, ThreeMembersOnThreadsOfTheHostAlone) {
  if (knows_localhost()) host_ = "localhost";  // names are looked up, too
  asio::thread_pool pool(3 * (1 + 4) + 1);
  std::promise<void> is_up;
  asio::post(pool, [&] { is_up.set_value(); });
  is_up.get_future().wait();
  const auto before = threads();
  host hooks;
  hooks.execute = [&](std::function<void()> work) { asio::post(pool, std::move(work)); };
  hooks.thread_begins = [] { ADD_FAILURE() << "a thread of ours"; };
  {
    std::vector<async_group> seats;
    for (const char* name : {"db1", "db2", "db3"})
      seats.push_back(enter(pool.get_executor(), name, hooks, "io.threads=1; socket.ssl_watch=yes"));
    const auto end = in_time(seats[2].async_broadcast(bytes_of("x"), asio::use_future));
    ASSERT_TRUE(end && *end) << words_.said();
    EXPECT_EQ((*end)->result, outcome_kind::committed);
    const auto loaded = seats[1]->set_option("socket.ssl_reload", "1");
    EXPECT_TRUE(loaded) << loaded.error().text;
    EXPECT_EQ(threads(), before);
  }
  EXPECT_EQ(threads(), before);
}

TEST_F(ThreadsAsio, TheHostHearsOfEachOfOurs) {
  std::mutex mutex;
  std::set<std::thread::id> alive, all;
  host hooks;
  hooks.thread_begins = [&] {
    const std::lock_guard hold(mutex);
    EXPECT_TRUE(alive.insert(std::this_thread::get_id()).second);
    all.insert(std::this_thread::get_id());
  };
  hooks.thread_ends = [&] {
    const std::lock_guard hold(mutex);
    EXPECT_EQ(alive.erase(std::this_thread::get_id()), 1U);
  };
  const auto before = threads().size();
  running_context context;
  {
    async_group one = enter(context.on(), "db1", hooks, "io.threads=2; socket.ssl_watch=yes");
    // Each of the process but the context's own.
    EXPECT_TRUE(eventually([&] {
      const std::lock_guard hold(mutex);
      return alive.size() >= 4 && alive.size() == threads().size() - before - 1;
    }));
  }
  EXPECT_TRUE(alive.empty());
  EXPECT_GE(all.size(), 4U);
}

}  // namespace
}  // namespace hauberk::test
