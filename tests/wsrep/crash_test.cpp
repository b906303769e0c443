// All servers are killed, and none had everything in its tables: they get it out of their history files, and
// certify it again.
#include <gmock/gmock.h>

#include <fstream>
#include <latch>
#include <thread>
#include <utility>

#include "cluster.hpp"
#include "engine/history_file/history_disk.hpp"
#include "history/ring.hpp"

namespace hauberk::test {
namespace {

class ProviderCrash : public ClusterTest {
 protected:
  using copying = std::filesystem::copy_options;

  /// What the disks have once the history files reach that far.
  void keep_files(abi::seqno upto) {
    for (std::size_t i = 0; i < all_.size(); ++i) {
      EXPECT_TRUE(eventually([&] {
        const auto file = engine::history_disk::open_to_read(folder(i) + "/hauberk.galera.cache");
        return file && std::cmp_greater_equal(history::ring(**file).last(), upto);
      })) << at(i).name;
    }
    std::filesystem::remove_all(kept());
    std::filesystem::copy(folder_.path(), kept(), copying::recursive);
  }
  /// All are back there, and their tables have only this.
  void crash(const std::vector<contents>& tables) {
    for (auto& one : all_) one->stop();
    for (std::size_t i = 0; i < all_.size(); ++i) {
      std::filesystem::copy(kept() / std::filesystem::path(folder(i)).filename(), folder(i),
                            copying::recursive | copying::overwrite_existing);
      at(i).go_back_to(tables.at(i));
    }
  }
  bool start_again() {
    std::atomic<std::size_t> synced{0};
    std::vector<std::thread> starting;
    for (auto& one : all_)
      starting.emplace_back([&] {
        const abi::gtid here{history_, one->state().last};
        if (one->start(address(), false, &here)) ++synced;
      });
    for (auto& one : starting) one.join();
    return synced == all_.size();
  }
  /// On rows that all want, so that some are refused.
  void add_everywhere(int times) {
    std::vector<std::thread> clients;
    for (auto& one : all_)
      clients.emplace_back([&] {
        for (int i = 0; i < times; ++i) EXPECT_GE(add_surely(*one, 1, 1), 0);
      });
    for (auto& one : clients) one.join();
    expect_equal();
  }
  int copies() const {
    int made = 0;
    for (const auto& one : all_) made += one->copies_taken;
    return made;
  }
  void begin(std::size_t count) {
    start(count);
    history_ = at(0).views().back().at.history;
  }

  abi::id history_{};

 private:
  std::filesystem::path kept() const { return kept_ / "files"; }
  temp_dir kept_;
};

TEST_F(ProviderCrash, all_go_on_through_their_history_files) {
  begin(3);
  const int before = copies();
  std::vector<contents> tables;
  for (int i = 0; i < 3; ++i) {
    add_everywhere(20);
    tables.push_back(at(0).state());
  }
  add_everywhere(20);
  keep_files(at(0).state().last);
  crash({tables[1], tables[2], tables[0]});
  ASSERT_TRUE(start_again());
  expect_equal();
  EXPECT_EQ(at(0).row(1), 240);
  EXPECT_EQ(copies(), before);
  add_everywhere(1);
}

// Whoever founds the group again waits for the word of the one that acknowledged it.
TEST_F(ProviderCrash, what_one_has_judged_holds_for_all) {
  begin(2);
  for (const std::size_t slow : {0U, 1U}) {
    add_everywhere(5);
    const contents before = at(0).state();
    played_server &late = at(slow), &quick = at(1 - slow);
    late.provider.pause(&late.provider);
    EXPECT_GE(add_surely(quick, 1, 1), 0);
    const std::int64_t sum = quick.row(1);
    keep_files(quick.state().last);
    std::vector<contents> tables{before, before};
    tables[1 - slow] = quick.state();
    late.provider.resume(&late.provider);
    crash(tables);
    ASSERT_TRUE(start_again());
    expect_equal();
    EXPECT_EQ(at(0).row(1), sum);
    history_ = at(0).views().back().at.history;
  }
}

// No server had certified them. For the change that fails no ballot is in the log, and all who could vote
// have been restarted.
TEST_F(ProviderCrash, what_is_on_file_alone_is_applied_alike) {
  begin(2);
  ASSERT_EQ(at(0).run_alone("create t"), abi::ok);
  add_everywhere(5);
  const int before = copies();
  const std::vector<contents> tables{at(0).state(), at(1).state()};
  const auto is_ordered = [&](std::int64_t count) {
    return eventually(
        [&] { return at(0).stat("local_recv_queue") >= count && at(1).stat("local_recv_queue") >= count; });
  };
  abi::seqno paused_at = 0;
  for (auto& one : all_) paused_at = std::max(paused_at, one->provider.pause(&one->provider));
  std::thread client([&] { EXPECT_GE(add_surely(at(0), 1, 1), 0); });
  EXPECT_TRUE(is_ordered(1));
  std::thread other([&] { at(1).run_alone("create t"); });
  EXPECT_TRUE(is_ordered(2));
  keep_files(paused_at + 2);
  for (auto& one : all_) one->provider.resume(&one->provider);
  client.join();
  other.join();
  crash(tables);
  ASSERT_TRUE(start_again());
  expect_equal();
  EXPECT_EQ(at(0).row(1), 11);
  EXPECT_EQ(copies(), before);
  add_everywhere(1);
}

// The files are so small that they no longer have the view that admitted the last server.
TEST_F(ProviderCrash, a_server_that_is_made_the_first_goes_on_from_its_checkpoint) {
  options_ = ";gcache.size=8M";
  begin(2);
  const int before = copies();
  for (char letter = 'a'; letter < 'j'; ++letter)
    ASSERT_EQ(at(0).run_alone("create " + std::string(1U << 20U, letter)), abi::ok);
  ASSERT_TRUE(
      eventually([&] { return std::filesystem::exists(folder(0) + "/hauberk.checkpoint.gvwstate.dat"); }));
  add_everywhere(5);
  const std::vector<contents> tables{at(0).state(), at(1).state()};
  add_everywhere(5);
  keep_files(at(0).state().last);
  crash(tables);
  std::ofstream(folder(0) + "/grastate.dat", std::ios::app) << "safe_to_bootstrap: 1\n";
  for (const std::size_t one : {0U, 1U}) {
    const abi::gtid here{history_, tables[one].last};
    ASSERT_TRUE(at(one).start(address(), one == 0, &here));
  }
  expect_equal();
  EXPECT_EQ(at(0).row(1), 20);
  EXPECT_EQ(copies(), before);
}

// It was made at two servers, and no position says so. Adding to all rows twice would show.
TEST_F(ProviderCrash, in_a_change_of_the_schema_all_go_on_from_one_of_them) {
  begin(3);
  add_everywhere(2);
  std::vector<contents> tables{at(0).state(), at(1).state(), at(2).state()};
  std::latch begun(3), kept(1);
  const auto wait = [&] {
    begun.count_down();
    kept.wait();
  };
  for (const std::size_t one : {1U, 2U})
    at(one).before_apply = [&, is_first = true](abi::seqno) mutable {
      if (std::exchange(is_first, false)) wait();
    };
  abi::provider& first = at(0).provider;
  abi::meta about{};
  std::thread client([&] {
    const abi::buffer statement{"add 100", 7};
    EXPECT_EQ(first.to_execute_start(&first, 1, nullptr, 0, &statement, 1, abi::begins | abi::ends, &about),
              abi::ok);
    wait();
    first.to_execute_end(&first, 1, nullptr);
  });
  begun.wait();
  keep_files(about.at.position);
  kept.count_down();
  client.join();
  for (const std::size_t one : {0U, 2U})
    for (auto& [row, value] : tables[one].rows) value += 100;
  const int before = copies();
  crash(tables);
  ASSERT_TRUE(start_again());
  expect_equal();
  EXPECT_THAT(at(0).row(1), testing::AnyOf(6, 106));
  EXPECT_EQ(copies(), before + 2);
  add_everywhere(1);
}

}  // namespace
}  // namespace hauberk::test
