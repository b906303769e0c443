// Which of the played servers gives a copy.
#include <gmock/gmock.h>

#include <future>

#include "cluster.hpp"

namespace hauberk::test {
namespace {

using namespace std::chrono_literals;

/// n1 has given n2 its copy. Left to itself, n3 would ask n1 first.
class ProviderDonors : public ClusterTest {
 protected:
  void start_two(const std::string& options_of_second = {}) {
    start(1);
    all_.push_back(make(1, options_of_second));
    ASSERT_TRUE(at(1).start(address(), false));
    for (const std::size_t i : {0U, 1U})
      ASSERT_TRUE(eventually([&] { return at(i).stat("local_state") == 4; }));
    ASSERT_TRUE(eventually([&] { return at(0).stat("cluster_weight") == 2; }));
  }
};

TEST_F(ProviderDonors, a_desynced_server_gives_no_copy) {
  start_two();
  ASSERT_EQ(at(0).provider.desync(&at(0).provider), abi::ok);
  all_.push_back(make(2));
  ASSERT_TRUE(at(2).start(address(), false, nullptr, "n1,"));
  EXPECT_EQ(at(1).copies_given, 1);
}

TEST_F(ProviderDonors, the_copy_comes_from_the_own_segment) {
  start_two(";gmcast.segment=7");
  all_.push_back(make(2, ";gmcast.segment=7"));
  ASSERT_TRUE(at(2).start(address(), false));
  EXPECT_EQ(at(1).copies_given, 1);
}

TEST_F(ProviderDonors, a_joiner_waits_for_the_only_server_that_it_names) {
  start_two();
  ASSERT_EQ(at(1).provider.desync(&at(1).provider), abi::ok);
  all_.push_back(make(2));
  auto joined = std::async(std::launch::async, [&] { return at(2).start(address(), false, nullptr, "n2"); });
  EXPECT_EQ(joined.wait_for(1500ms), std::future_status::timeout);
  ASSERT_EQ(at(1).provider.resync(&at(1).provider), abi::ok);
  ASSERT_TRUE(joined.get());
  EXPECT_EQ(at(0).copies_given, 1);
  EXPECT_EQ(at(1).copies_given, 1);
}

// The change waits for the backup, the backup for the reader, and the reader for room behind the change.
TEST_F(ProviderDonors, a_backup_can_pause_a_donor_whose_queue_is_full_behind_a_schema_change) {
  start_two();
  at(1).before_pause = [&] {
    EXPECT_EQ(at(0).run_alone("create t"), abi::ok);
    for (int i = 0; i < 1500; ++i) EXPECT_EQ(add_surely(at(0), 1, 1), 0);
  };
  all_.push_back(make(2));
  at(2).sst_method = "mariabackup";
  ASSERT_TRUE(at(2).start(address(), false, nullptr, "n2"));
  expect_equal();
}

}  // namespace
}  // namespace hauberk::test
