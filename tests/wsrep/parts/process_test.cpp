// What the provider learns about the threads of its process.
#include "wsrep/os/process.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <iostream>
#include <mutex>
#include <thread>

namespace hauberk::wsrep {
namespace {

TEST(MainThread, IsSeenOnlyAtTheConditionThatItWaitsFor) {
  using namespace std::chrono_literals;
  std::mutex mutex;
  std::condition_variable awaited, other;
  bool is_done = false;
  if (!std::filesystem::exists("/proc/self/syscall")) GTEST_SKIP() << "this kernel does not tell";
  EXPECT_FALSE(os::main_thread_waits_for(awaited.native_handle()));
  const std::jthread observer([&] {
    const auto until = std::chrono::steady_clock::now() + 20s;
    bool is_seen = false;
    for (; !is_seen && std::chrono::steady_clock::now() < until; std::this_thread::sleep_for(1ms))
      is_seen = os::main_thread_waits_for(awaited.native_handle());
    EXPECT_TRUE(is_seen);
    EXPECT_FALSE(os::main_thread_waits_for(other.native_handle()));
    const std::lock_guard hold(mutex);
    is_done = true;
    awaited.notify_all();
  });
  std::unique_lock hold(mutex);
  awaited.wait(hold, [&] { return is_done; });
}

// The next test runs this one in a child.
TEST(OwnProgram, DISABLED_Hangs) {
  std::cout << "its last words\n" << std::flush;
  std::this_thread::sleep_for(std::chrono::minutes(10));
  std::cout << "it has woken";
}

TEST(OwnProgram, IsKilledIfItHangsAfterItsLastWords) {
  const auto output =
      os::run_own_program({"--gtest_also_run_disabled_tests", "--gtest_filter=*DISABLED_Hangs"}, "last words",
                          std::chrono::seconds(0));
  EXPECT_TRUE(output.value_or("").ends_with("its last words\n")) << output.value_or("");
}

}  // namespace
}  // namespace hauberk::wsrep
