// What a cluster does together: changes that run alone, errors that are put to the vote, servers that join or
// are cut off while others write, and reads that are never stale.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <iterator>
#include "library.hpp"

#include "cluster.hpp"
#include "support/slow_disk.hpp"

namespace hauberk::test {
namespace {

class ProviderGroup : public ClusterTest {
 protected:
  abi::status set(std::size_t which, const char* option) {
    return at(which).provider.options_set(&at(which).provider, option);
  }
  std::string saved(std::size_t which) {
    std::ifstream from(folder(which) + "/grastate.dat");
    return {std::istreambuf_iterator<char>(from), {}};
  }
};

TEST_F(ProviderGroup, a_change_that_fails_everywhere_is_nobodys_fault) {
  start(3);
  EXPECT_EQ(at(0).run_alone("create a"), abi::ok);
  EXPECT_EQ(at(1).run_alone("create a"), abi::ok);
  EXPECT_EQ(at(2).run_alone("create a"), abi::ok);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
}

TEST_F(ProviderGroup, a_change_that_fails_at_one_server_ends_that_one) {
  start(3);
  at(2).add_table("a");
  std::atomic<bool> is_over{false};
  std::vector<std::thread> clients;  // who commit at that server meanwhile
  for (std::uint32_t row = 1; row <= 4; ++row)
    clients.emplace_back([&, row] {
      while (!is_over && add_surely(at(2), row, 1) >= 0) continue;
    });
  EXPECT_EQ(at(0).run_alone("create a"), abi::ok);
  EXPECT_TRUE(at(2).wait_view(abi::disconnected, 0));
  at(2).join_appliers();
  is_over = true;
  for (auto& one : clients) one.join();
  at(2).unload();
  EXPECT_NE(saved(2).find("uuid:    00000000-0000"), std::string::npos) << saved(2);
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  ASSERT_TRUE(at(2).start(address(), false));
  EXPECT_EQ(at(2).copies_taken, 2);
  expect_equal();
}

// The other one needs the vote of the one that has failed to let it go.
TEST_F(ProviderGroup, one_of_two_that_is_stopped_as_soon_as_it_has_failed_leaves_the_other_its_quorum) {
  start(2);
  at(1).add_table("a");
  const slow_disk holds_up_the_view(folder(0) + "/hauberk.gvwstate.dat", std::chrono::milliseconds(500));
  EXPECT_EQ(at(0).run_alone("create a"), abi::ok);
  EXPECT_TRUE(at(1).wait_view(abi::disconnected, 0));
  at(1).unload();
  ASSERT_TRUE(eventually([&] { return at(0).stat("cluster_weight") == 1; }));
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
}

// What it has not applied is dropped, and its clients' transactions are behind that.
TEST_F(ProviderGroup, clients_end_when_their_server_fails) {
  start(3);
  at(2).add_table("a");
  std::promise<void> goes_on;
  std::atomic<bool> is_held{false};
  at(2).before_apply = [&, wait = goes_on.get_future().share()](abi::seqno) {
    is_held = true;
    wait.wait_for(patience);
  };
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  EXPECT_TRUE(eventually([&] { return is_held.load(); }));
  EXPECT_EQ(at(0).run_alone("create a"), abi::ok);
  for (int i = 0; i < 10; ++i) EXPECT_GE(add_surely(at(0), 1, 1), 0);
  auto client = std::async(std::launch::async, [&] {
    session one(at(2));
    return one.add(2, 1) ? one.commit() : ending::unknown;
  });
  EXPECT_TRUE(at(1).wait_row(2, 1));
  goes_on.set_value();
  EXPECT_TRUE(at(2).wait_view(abi::disconnected, 0));
  EXPECT_EQ(client.wait_for(patience / 3), std::future_status::ready) << "its server cannot stop";
}

TEST_F(ProviderGroup, a_change_that_succeeds_at_one_server_alone_ends_that_one) {
  start(3);
  at(0).add_table("a");
  at(1).add_table("a");
  EXPECT_EQ(at(2).run_alone("create a"), abi::ok);
  EXPECT_TRUE(at(2).wait_view(abi::disconnected, 0));
  at(2).join_appliers();
  at(2).unload();
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  all_.pop_back();
  expect_equal();
}

TEST_F(ProviderGroup, changes_that_run_alone_beside_transactions) {
  start(3);
  std::atomic<bool> is_over{false};
  std::atomic<int> added{0};
  std::vector<std::thread> clients;
  for (std::size_t i = 0; i < 6; ++i)
    clients.emplace_back([&, i] {
      while (!is_over) {
        EXPECT_GE(add_surely(at(i % 3), static_cast<std::uint32_t>(i / 2), 1), 0);
        ++added;
      }
    });
  for (std::size_t i = 0; i < 12; ++i) {
    const int before = added;
    EXPECT_EQ(at(i % 3).run_alone("add 1000000"), abi::ok);
    EXPECT_TRUE(eventually([&] { return added > before + 5; }));
  }
  is_over = true;
  for (auto& one : clients) one.join();
  expect_equal();
  EXPECT_EQ(at(0).row(0) + at(0).row(1) + at(0).row(2), 36'000'000 + added);
}

TEST_F(ProviderGroup, while_one_holds_still_the_others_go_on) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  EXPECT_TRUE(at(1).wait_row(1, 1));
  const abi::seqno last = at(1).provider.pause(&at(1).provider);
  EXPECT_GE(last, at(1).state().last);
  for (int i = 0; i < 50; ++i) EXPECT_GE(add_surely(at(0), 1, 1), 0);
  EXPECT_EQ(at(1).row(1), 1);
  EXPECT_EQ(at(1).provider.resume(&at(1).provider), abi::ok);
  expect_equal();
}

TEST_F(ProviderGroup, a_read_that_waits_sees_what_was_committed_anywhere) {
  start(2);
  at(1).before_apply = [](abi::seqno) { std::this_thread::sleep_for(std::chrono::milliseconds(2)); };
  for (int i = 1; i <= 200; ++i) {
    ASSERT_GE(add_surely(at(0), 1, 1), 0);
    abi::gtid where{};
    ASSERT_EQ(at(1).provider.sync_wait(&at(1).provider, nullptr, -1, &where), abi::ok);
    ASSERT_EQ(at(1).row(1), i);
    ASSERT_EQ(at(1).provider.sync_wait(&at(1).provider, &where, 0, nullptr), abi::ok);
  }
}

// Nobody knows any more what the transaction did not see before somebody joined.
TEST_F(ProviderGroup, a_transaction_from_before_a_view_is_sent_again) {
  start(2);
  at(0).provider.pause(&at(0).provider);
  session one(at(0));
  ASSERT_TRUE(one.add(1, 1));
  all_.push_back(make(2));
  auto joined = std::async(std::launch::async, [&] { return at(2).start(address(), false, nullptr, "n2"); });
  ASSERT_TRUE(at(1).wait_view(abi::primary, 3));
  const std::int64_t before = at(1).stat("last_committed");
  auto end = std::async(std::launch::async, [&] { return one.commit(); });
  EXPECT_TRUE(eventually([&] { return at(1).stat("last_committed") > before; }));
  at(0).provider.resume(&at(0).provider);
  EXPECT_EQ(end.get(), ending::committed);
  ASSERT_TRUE(joined.get());
  expect_equal();
  EXPECT_EQ(at(2).row(1), 1);
}

TEST_F(ProviderGroup, without_a_quorum_clients_are_told_so_and_all_is_well_later) {
  start(3);
  std::atomic<int> known{0}, unknown{0};
  std::vector<std::thread> clients;
  EXPECT_EQ(set(0, "gmcast.isolate=1"), abi::ok);
  for (std::uint32_t row = 1; row <= 4; ++row)
    clients.emplace_back([&, row] { (add_surely(at(0), row, 1) >= 0 ? known : unknown) += 1; });
  for (auto& one : clients) one.join();
  EXPECT_EQ(known, 0);
  EXPECT_TRUE(at(0).wait_view(abi::non_primary, 1));
  EXPECT_GE(add_surely(at(1), 1, 100), 0);
  EXPECT_EQ(set(0, "gmcast.isolate=0"), abi::ok);
  EXPECT_TRUE(at(0).wait_view(abi::primary, 3));
  EXPECT_TRUE(at(0).wait_synced());
  EXPECT_GE(add_surely(at(0), 2, 100), 0);
  expect_equal();
}

TEST_F(ProviderGroup, a_locked_list_of_who_may_connect_holds_nobody_up) {
  start(2);
  library::loaded().is_list_locked = true;
  all_.push_back(make(2));
  auto joined = std::async(std::launch::async, [&] { return at(2).start(address(), false); });
  auto longest = std::chrono::steady_clock::duration::zero();
  while (joined.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    const auto begun = std::chrono::steady_clock::now();
    EXPECT_GE(add_surely(at(0), 1, 1), 0);
    longest = std::max(longest, std::chrono::steady_clock::now() - begun);
  }
  library::loaded().is_list_locked = false;
  EXPECT_TRUE(joined.get()) << "its address was allowed before";
  EXPECT_LT(longest, std::chrono::seconds(3));
  expect_equal();
}

TEST_F(ProviderGroup, an_option_may_have_a_semicolon_in_quotes) {
  start(1);
  const std::string file = folder_ / "with; and 'quotes'.pem";
  std::filesystem::copy_file(ca_.node("n1").cert, file);
  EXPECT_EQ(set(0, ("socket.ssl_cert=\"" + file + "\"; repl.causal_read_timeout='PT7S'").c_str()), abi::ok);
  char* const told = at(0).provider.options_get(&at(0).provider);
  const std::string options = told;
  std::free(told);
  EXPECT_NE(options.find(file), std::string::npos) << options;
  EXPECT_NE(options.find("repl.causal_read_timeout = PT7S;"), std::string::npos) << options;
}

// Who is told "deadlock" runs the transaction again: then it must not be committed after all.
TEST_F(ProviderGroup, aborted_without_a_quorum_is_not_committed_behind_the_clients_back) {
  start(3);
  EXPECT_EQ(set(1, "gmcast.isolate=1"), abi::ok);
  EXPECT_EQ(set(2, "gmcast.isolate=1"), abi::ok);
  const std::int64_t before = at(0).stat("replicated");
  session one(at(0));
  ASSERT_TRUE(one.add(1, 1));
  auto end = std::async(std::launch::async, [&] { return one.commit(); });
  EXPECT_TRUE(eventually([&] { return at(0).stat("replicated") > before; }));
  at(0).kill(one.inside());
  EXPECT_TRUE(at(0).wait_view(abi::non_primary, 1));
  EXPECT_EQ(set(1, "gmcast.isolate=0"), abi::ok);
  EXPECT_EQ(set(2, "gmcast.isolate=0"), abi::ok);
  for (auto& each : all_) EXPECT_TRUE(each->wait_view(abi::primary, 3)) << each->name;
  const ending how = end.get();
  EXPECT_GE(add_surely(at(0), 2, 1), 0);  // ordered after whatever was under way
  expect_equal();
  if (how != ending::unknown) {
    EXPECT_EQ(at(1).row(1), how == ending::committed ? 1 : 0);
  }
}

}  // namespace
}  // namespace hauberk::test
