// How servers come and go.
#include <gmock/gmock.h>

#include <chrono>
#include <fstream>
#include <future>
#include <sstream>

#include "cluster.hpp"
#include "library.hpp"

namespace hauberk::test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::StartsWith;

class ProviderLife : public ClusterTest {
 protected:
  std::string saved(std::size_t which) {
    std::ostringstream all;
    all << std::ifstream(folder(which) + "/grastate.dat").rdbuf();
    return all.str();
  }
  void save(std::size_t which, const std::string& text) {
    std::ofstream(folder(which) + "/grastate.dat") << text;
  }
  /// Where its tables are, as a server finds it after a crash.
  static abi::gtid position(const played_server& of) {
    const auto views = of.views();
    for (auto one = views.rbegin(); one != views.rend(); ++one)
      if (one->status == abi::primary) return {one->at.history, of.state().last};
    return {};
  }
};

TEST_F(ProviderLife, three_servers_have_the_same_rows) {
  start(3);
  for (std::size_t i = 0; i < 30; ++i) EXPECT_GE(add_surely(at(i % 3), 1, 1), 0);
  expect_equal();
  EXPECT_EQ(at(0).row(1), 30);
  EXPECT_GT(library::loaded().asked, 0) << "the servers' list of who may connect";
}

TEST_F(ProviderLife, starts_with_any_cache_that_galera_takes) {
  all_.push_back(make(0, ";gcache.size=100M;gcache.page_size=10M;gcache.size=0;gcache.size = 1K"));
  ASSERT_TRUE(at(0).start(address(), true));
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
}

// Nobody can let it go: that must not hold the server up.
TEST_F(ProviderLife, stops_at_once_without_a_quorum) {
  start(2);
  EXPECT_EQ(at(1).provider.options_set(&at(1).provider, "gmcast.isolate=1"), abi::ok);
  ASSERT_TRUE(at(0).wait_view(abi::non_primary, 1));
  const auto begun = std::chrono::steady_clock::now();
  at(0).stop();
  EXPECT_LT(std::chrono::steady_clock::now() - begun, std::chrono::seconds(5));
}

// Tools that watch the logs of such servers, as MariaDB's own tests do, know the one warning by its words.
TEST_F(ProviderLife, warns_of_a_lost_quorum_in_words_that_tools_know) {
  start(2);
  take_complaints();
  const auto isolate = [&](const char* how) {
    EXPECT_EQ(at(1).provider.options_set(&at(1).provider, how), abi::ok);
  };
  isolate("gmcast.isolate=1");
  for (auto& one : all_) ASSERT_TRUE(one->wait_view(abi::non_primary, 1)) << one->name;
  isolate("gmcast.isolate=0");
  for (auto& one : all_) ASSERT_TRUE(one->wait_view(abi::primary, 2)) << one->name;
  EXPECT_THAT(take_complaints(),
              ElementsAre(StartsWith("no nodes coming from prim view, prim not possible: "),
                          StartsWith("no nodes coming from prim view, prim not possible: ")));
}

TEST_F(ProviderLife, a_lost_quorum_ends_a_desync) {
  start(2);
  auto& provider = at(1).provider;
  ASSERT_EQ(provider.desync(&provider), abi::ok);
  EXPECT_EQ(at(1).stat("desync_count"), 1);
  EXPECT_EQ(provider.options_set(&provider, "gmcast.isolate=1"), abi::ok);
  ASSERT_TRUE(at(1).wait_view(abi::non_primary, 1));
  EXPECT_EQ(provider.options_set(&provider, "gmcast.isolate=0"), abi::ok);
  ASSERT_TRUE(at(1).wait_synced());
  EXPECT_EQ(at(1).stat("desync_count"), 0);
  EXPECT_EQ(provider.resync(&provider), abi::ok) << "the server has not heard of that";
  EXPECT_EQ(at(1).stat("desync_count"), 0);
}

// The other one has no quorum before it is back, and so nothing to give until then.
TEST_F(ProviderLife, takes_a_copy_after_a_crash_without_a_warning) {
  options_ = ";pc.durable=no";  // or the other one warns that it waits for a keeper
  start(2);
  const std::string as_it_runs = folder(1) + "/as_it_runs";
  std::filesystem::create_directory(as_it_runs);
  const std::vector<std::string> files{"/grastate.dat", "/hauberk.record.gvwstate.dat",
                                       "/hauberk.gvwstate.dat"};
  for (const std::string& file : files) std::filesystem::copy_file(folder(1) + file, as_it_runs + file);
  // Both are cut off, so that neither takes it for a hiccup.
  for (auto& one : all_) EXPECT_EQ(one->provider.options_set(&one->provider, "gmcast.isolate=1"), abi::ok);
  ASSERT_TRUE(at(0).wait_view(abi::non_primary, 1));
  EXPECT_EQ(at(0).provider.options_set(&at(0).provider, "gmcast.isolate=0"), abi::ok);
  at(1).stop();
  for (const std::string& file : files)
    std::filesystem::copy_file(as_it_runs + file, folder(1) + file,
                               std::filesystem::copy_options::overwrite_existing);
  take_complaints();
  ASSERT_TRUE(at(1).start(address(), false));
  EXPECT_EQ(at(1).copies_taken, 2);
  EXPECT_THAT(take_complaints(), IsEmpty());
}

TEST_F(ProviderLife, who_stopped_in_order_gets_what_it_missed) {
  start(2);
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  at(1).stop();
  EXPECT_NE(saved(1).find("safe_to_bootstrap: 0"), std::string::npos) << saved(1);
  for (int i = 0; i < 20; ++i) EXPECT_GE(add_surely(at(0), 1, 1), 0);
  ASSERT_TRUE(at(1).start(address(), false));
  EXPECT_EQ(at(1).copies_taken, 1) << "a whole copy, though all it missed was there";
  expect_equal();
  EXPECT_EQ(at(1).row(1), 21);
}

TEST_F(ProviderLife, all_stop_in_order_and_the_last_one_founds_the_group_again) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  at(0).stop();
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  at(1).stop();
  EXPECT_NE(saved(1).find("safe_to_bootstrap: 1"), std::string::npos) << saved(1);
  ASSERT_TRUE(at(1).start(address(), true));
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  ASSERT_TRUE(at(0).start(address(), false));
  expect_equal();
  EXPECT_EQ(at(0).row(1), 3);
}

// Its folder may be a backup, and the other one far ahead.
TEST_F(ProviderLife, the_last_one_to_stop_goes_on_only_with_the_others_unless_it_is_told_to) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  at(0).stop();
  at(1).stop();
  auto last = std::async(std::launch::async, [&] { return at(1).start(address(), false); });
  std::vector<std::string> said;
  EXPECT_TRUE(eventually([&] {
    said = take_complaints();
    return std::ranges::any_of(
        said, [](const std::string& line) { return line.find("waits for one of n1") != line.npos; });
  }));
  EXPECT_TRUE(at(0).start(address(), false));
  EXPECT_TRUE(last.get());
  expect_equal();
}

// Without what it had judged last, the founder cannot tell the other one of it. The history files have
// lost the view from which either could certify again, and the checkpoints are gone.
TEST_F(ProviderLife, who_nobody_can_tell_what_was_refused_takes_a_copy) {
  options_ = ";pc.durable=no;gcache.size=8M";
  start(2);
  for (char letter = 'a'; letter < 'j'; ++letter)
    ASSERT_EQ(at(0).run_alone("create " + std::string(1U << 20U, letter)), abi::ok);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  at(0).stop();
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  at(1).stop();
  for (const std::size_t one : {0U, 1U})
    for (const char* name : {"/hauberk.judged.gvwstate.dat", "/hauberk.checkpoint.gvwstate.dat"})
      EXPECT_TRUE(std::filesystem::remove(folder(one) + name));
  ASSERT_TRUE(at(1).start(address(), true));
  take_complaints();
  const int copies = at(0).copies_taken;
  ASSERT_TRUE(at(0).start(address(), false));
  EXPECT_EQ(at(0).copies_taken, copies + 1);
  EXPECT_THAT(take_complaints(), IsEmpty());
  expect_equal();
  EXPECT_EQ(at(0).row(1), 2);
}

// The founder's word on what it refused begins with its own first view, which the other one has still to get.
TEST_F(ProviderLife, all_stop_in_order_and_the_first_one_back_goes_on_at_once) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  const int copies = at(1).copies_taken;
  at(1).stop();
  at(0).stop();
  ASSERT_TRUE(at(0).start(address(), true));
  for (int i = 0; i < 3; ++i) EXPECT_GE(add_surely(at(0), 1, 1), 0);
  ASSERT_TRUE(at(1).start(address(), false));
  expect_equal();
  EXPECT_EQ(at(1).row(1), 4);
  EXPECT_EQ(at(1).copies_taken, copies);
}

TEST_F(ProviderLife, a_refusal_names_a_bootstrap_option_that_was_left_in) {
  start(2);
  at(1).stop();
  at(0).stop();
  all_.at(1) = make(1, ";pc.bootstrap=yes");
  take_complaints();
  EXPECT_FALSE(at(1).start(address(), false));
  EXPECT_THAT(take_complaints(), Contains(testing::HasSubstr("'pc.bootstrap' in wsrep_provider_options")));
}

// As after a crash of all, where operators and their tools choose the one with the most.
TEST_F(ProviderLife, who_was_not_the_last_founds_a_group_if_the_operator_says_so) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  at(1).stop();
  at(0).stop();
  EXPECT_FALSE(at(1).start(address(), true));
  at(1).stop();
  std::string text = saved(1);
  save(1, text.replace(text.find("strap: 0"), 8, "strap: 1"));
  ASSERT_TRUE(at(1).start(address(), true));
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  ASSERT_TRUE(at(0).start(address(), false));
  expect_equal();
  EXPECT_EQ(at(0).row(1), 2);

  at(1).stop();
  at(0).stop();
  const abi::gtid here = position(at(1));
  std::filesystem::remove(folder(1) + "/grastate.dat");
  ASSERT_TRUE(at(1).start(address(), true, &here));
  ASSERT_TRUE(at(0).start(address(), false));
  expect_equal();
}

TEST_F(ProviderLife, all_stop_in_order_and_nobody_needs_a_copy) {
  start(3);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  const int copies = at(0).copies_taken + at(1).copies_taken + at(2).copies_taken;
  for (const std::size_t one : {1U, 0U, 2U}) at(one).stop();
  EXPECT_NE(saved(1), saved(0)) << "as with Galera, the seqno counts the views that a server has seen";
  ASSERT_TRUE(at(2).start(address(), true));
  for (const std::size_t one : {0U, 1U}) ASSERT_TRUE(at(one).start(address(), false));
  EXPECT_EQ(at(0).copies_taken + at(1).copies_taken + at(2).copies_taken, copies);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
}

// After a crash grastate.dat has no position, and the server's tables do.
TEST_F(ProviderLife, the_founder_goes_on_from_its_tables_after_a_crash) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  const std::string as_it_runs = saved(0);
  at(0).stop();
  const abi::gtid here = position(at(0));
  save(0, as_it_runs);
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  ASSERT_TRUE(at(0).start(address(), false, &here)) << as_it_runs;
  EXPECT_EQ(at(0).copies_taken, 0) << "a whole copy, though its tables are good: " << as_it_runs;
  expect_equal();
}

TEST_F(ProviderLife, a_member_goes_on_from_its_tables_after_a_crash) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  EXPECT_GE(add_surely(at(1), 1, 1), 0);
  const std::string as_it_runs = saved(1);
  at(1).stop();
  const abi::gtid here = position(at(1));
  save(1, as_it_runs);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  ASSERT_TRUE(at(1).start(address(), false, &here)) << as_it_runs;
  EXPECT_EQ(at(1).copies_taken, 1);
  expect_equal();
}

TEST_F(ProviderLife, a_stale_position_in_the_file_applies_nothing_twice) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  at(1).stop();
  const std::string stale = saved(1);
  ASSERT_TRUE(at(1).start(address(), false));
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  at(1).stop();
  save(1, stale);
  const abi::gtid here = position(at(1));
  ASSERT_TRUE(at(1).start(address(), false, &here));
  expect_equal();
  EXPECT_EQ(at(1).row(1), 2);
  EXPECT_EQ(at(1).copies_taken, 1) << "the record has the position";
}

TEST_F(ProviderLife, does_not_join_if_its_position_cannot_be_kept) {
  std::filesystem::create_directory(folder(0) + "/grastate.dat");  // root may write any file
  take_complaints();
  EXPECT_FALSE(make(0)->start(address(), true));
  EXPECT_THAT(take_complaints(), Contains(StartsWith(folder(0) + "/grastate.dat cannot be written")));
}

TEST_F(ProviderLife, an_evicted_server_comes_back_from_where_it_was) {
  start(3);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  abi::provider& first = at(0).provider;
  ASSERT_EQ(first.options_set(&first, "evs.evict=n3"), abi::ok);
  ASSERT_TRUE(at(2).wait_view(abi::disconnected, 0));
  at(2).disconnect();
  ASSERT_EQ(first.options_set(&first, "evs.evict="), abi::ok);
  ASSERT_EQ(at(2).connect(address(), false), abi::ok);
  at(2).start_appliers(1);
  ASSERT_TRUE(at(2).wait_synced());
  expect_equal();
  EXPECT_EQ(at(2).row(1), 1);
}

TEST_F(ProviderLife, a_server_that_leaves_comes_back_without_being_loaded_again) {
  start(2);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  for (const abi::status end : at(1).disconnect()) EXPECT_EQ(end, abi::ok);
  EXPECT_EQ(at(1).views().back().status, abi::disconnected);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  ASSERT_EQ(at(1).connect(address(), false), abi::ok);
  at(1).start_appliers(2);
  ASSERT_TRUE(at(1).wait_synced());
  expect_equal();
}

TEST_F(ProviderLife, freed_without_having_left) {
  start(2);
  at(1).unload();
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
}

// A server whose engine does not start gives up while its first applier is inside a callback.
TEST_F(ProviderLife, freed_with_an_applier_at_work) {
  start(2);
  std::atomic<bool> is_at_work{false}, is_free{false};
  at(1).before_apply = [&](abi::seqno) {
    is_at_work = true;
    EXPECT_TRUE(eventually([&] { return is_free.load(); }));
  };
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  EXPECT_TRUE(eventually([&] { return is_at_work.load(); }));
  std::thread later([&] {
    EXPECT_TRUE(at(0).wait_view(abi::primary, 1));
    is_free = true;
  });
  at(1).unload();
  later.join();
}

// An applier would wait for that statement, and a provider with an applier is never destroyed.
TEST_F(ProviderLife, freed_with_ddl_still_open) {
  start(2);
  at(1).disconnect();
  ASSERT_EQ(at(1).connect(address(), false), abi::ok);
  at(1).start_appliers(1);
  ASSERT_TRUE(at(1).wait_synced());
  at(1).appliers_to_end = 1;
  ASSERT_GE(add_surely(at(0), 1, 1), 0);
  at(1).join_appliers();
  abi::provider& second = at(1).provider;
  const abi::buffer statement{"add 100", 7};
  abi::meta about{};
  ASSERT_EQ(second.to_execute_start(&second, 1, nullptr, 0, &statement, 1, abi::begins | abi::ends, &about),
            abi::ok);
  at(1).unload();
  EXPECT_TRUE(at(0).wait_view(abi::primary, 1));
  EXPECT_TRUE(at(0).wait_row(1, 101));
}

TEST_F(ProviderLife, freed_before_anything_was_applied) {
  start(2);
  at(1).stop();
  for (int i = 0; i < 1100; ++i) EXPECT_GE(add_surely(at(0), 1, 1), 0);
  at(1).load();
  ASSERT_EQ(at(1).connect(address(), false), abi::ok);
  at(1).unload();  // as a server does whose engine does not start: no applier has ever called
}

TEST_F(ProviderLife, freed_without_having_connected) {
  const auto one = make(0);
  one->load();
  one->unload();
}

TEST_F(ProviderLife, clients_end_when_their_server_leaves) {
  start(2);
  std::atomic<int> known{0};
  std::vector<std::thread> clients;
  for (std::uint32_t row = 1; row <= 4; ++row)
    clients.emplace_back([&, row] {
      while (add_surely(at(1), row, 1) >= 0) ++known;
    });
  EXPECT_TRUE(eventually([&] { return known > 20; }));
  at(1).disconnect();
  for (auto& one : clients) one.join();
  std::int64_t sum = 0;
  all_.pop_back();
  expect_equal();
  for (std::uint32_t row = 1; row <= 4; ++row) sum += at(0).row(row);
  EXPECT_GE(sum, known);
  EXPECT_LE(sum, known + 4);
}

TEST_F(ProviderLife, leaves_while_it_holds_still) {
  start(2);
  at(1).provider.pause(&at(1).provider);
  EXPECT_GE(add_surely(at(0), 1, 1), 0);
  std::thread leaving([&] { at(1).disconnect(); });
  EXPECT_TRUE(at(0).wait_view(abi::primary, 1));
  at(1).provider.resume(&at(1).provider);
  leaving.join();
}

TEST_F(ProviderLife, an_applier_can_be_dismissed) {
  start(2);
  at(1).appliers_to_end = 2;
  for (int i = 0; i < 50; ++i) EXPECT_GE(add_surely(at(0), 1, 1), 0);
  expect_equal();
  EXPECT_EQ(at(1).appliers_to_end, 0);
}

TEST_F(ProviderLife, comes_back_with_one_applier_to_more_than_a_full_queue) {
  start(3);
  at(0).appliers_to_end = 3;
  for (std::uint32_t row = 1; row <= 3; ++row) {
    ASSERT_GE(add_surely(at(1), row, 1), 0);
    ASSERT_TRUE(at(0).wait_row(row, 1));
  }
  const auto isolate = [&](const char* option) {
    ASSERT_EQ(at(0).provider.options_set(&at(0).provider, option), abi::ok);
  };
  isolate("gmcast.isolate=1");
  ASSERT_TRUE(at(1).wait_view(abi::primary, 2));
  {
    session large(at(1));
    for (int i = 0; i < 720'000; ++i) ASSERT_TRUE(large.add(4, 1));  // of 24 bytes each
    EXPECT_EQ(large.commit(), ending::committed);
  }
  isolate("gmcast.isolate=0");
  ASSERT_TRUE(at(0).wait_view(abi::primary, 3));
  ASSERT_TRUE(eventually([&] { return at(0).stat("local_state") == 4; }));
  expect_equal();
}

}  // namespace
}  // namespace hauberk::test
