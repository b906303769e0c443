// The gate on the standard library's threads. tests/wsrep/parts/order_test.cpp has it on those of the
// provider.
#include "hauberk/gate.hpp"

#include <gtest/gtest.h>

#include <future>
#include <numeric>
#include <thread>

namespace hauberk {
namespace {

TEST(OrderGate, lets_many_threads_commit_in_order) {
  order_gate committed;
  std::atomic<position_t> taken{0};
  std::vector<position_t> order, expected(2000);
  std::iota(expected.begin(), expected.end(), 1);
  {
    std::vector<std::jthread> appliers(4);
    for (auto& applier : appliers)
      applier = std::jthread([&] {
        for (position_t position = ++taken; position <= expected.size(); position = ++taken) {
          std::this_thread::yield();
          committed.wait(position - 1);
          order.push_back(position);
          committed.pass(position);
        }
      });
  }
  EXPECT_EQ(order, expected);
}

TEST(OrderGate, a_wait_ends_at_its_deadline_by_a_stop_or_by_a_lost_position) {
  order_gate committed;
  committed.start(10);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(5);
  EXPECT_EQ(committed.wait(11, nullptr, deadline), order_gate::end::timed_out);
  EXPECT_GE(std::chrono::steady_clock::now(), deadline);

  std::atomic<bool> stop{false};
  auto stopped = std::async(std::launch::async, [&] { return committed.wait(11, &stop); });
  auto before = std::async(std::launch::async, [&] { return committed.wait(11); });
  auto lost = std::async(std::launch::async, [&] { return committed.wait(12); });
  stop = true;
  committed.look_again(&stop);
  EXPECT_EQ(stopped.get(), order_gate::end::stopped);
  committed.lose(12);
  EXPECT_EQ(lost.get(), order_gate::end::lost);
  committed.pass(12);
  committed.pass(11);
  EXPECT_EQ(before.get(), order_gate::end::passed);
  EXPECT_EQ(committed.passed(), 11U);
}

TEST(OrderGate, positions_that_pass_a_shut_gate_count_when_it_opens) {
  order_gate committed;
  committed.shut();
  committed.pass(1);
  EXPECT_EQ(committed.passed(), 0U);
  committed.open();
  EXPECT_EQ(committed.passed(), 1U);
}

}  // namespace
}  // namespace hauberk
