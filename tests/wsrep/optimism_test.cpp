// cert.optimistic_pa: whether a transaction may be applied beside one that its server had committed before.
#include <future>

#include "cluster.hpp"

namespace hauberk::test {
namespace {

class ProviderOptimism : public ClusterTest {
 protected:
  /// How many of two transactions with different rows the second server begins while the first one hangs.
  int begun_side_by_side(std::chrono::milliseconds within) {
    std::promise<void> goes_on;
    std::atomic<int> begun{0};
    at(1).before_apply = [&, wait = goes_on.get_future().share()](abi::seqno) {
      ++begun;
      wait.wait_for(2 * patience);
    };
    EXPECT_EQ(add_surely(at(0), 1, 1), 0);
    EXPECT_EQ(add_surely(at(0), 2, 1), 0);
    EXPECT_TRUE(eventually([&] { return begun > 0; }));
    const auto until = std::chrono::steady_clock::now() + within;
    while (begun < 2 && std::chrono::steady_clock::now() < until)
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    const int found = begun;
    goes_on.set_value();
    expect_equal();
    at(1).before_apply = nullptr;
    return found;
  }
  abi::status set(const char* option) { return at(1).provider.options_set(&at(1).provider, option); }
};

TEST_F(ProviderOptimism, is_set_at_the_start_and_while_running) {
  constexpr std::chrono::milliseconds a_while(500);
  start(1);
  all_.push_back(make(1, ";cert.optimistic_pa=NO"));
  ASSERT_TRUE(at(1).start(address(), false));
  EXPECT_EQ(begun_side_by_side(a_while), 1);
  EXPECT_EQ(set("cert.optimistic_pa=yes"), abi::ok);
  EXPECT_EQ(begun_side_by_side(patience), 2);
  EXPECT_EQ(set("cert.optimistic_pa=0"), abi::ok);
  EXPECT_NE(set("cert.optimistic_pa=junk"), abi::ok);
  EXPECT_EQ(begun_side_by_side(a_while), 1);
}

}  // namespace
}  // namespace hauberk::test
