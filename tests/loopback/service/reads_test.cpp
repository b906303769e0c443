// Reads side by side, without a quorum and without waiting; and the timeouts of calls.
#include <sys/mman.h>

#include <future>
#include <latch>

#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

TEST_F(Services, ReadSideBySideAndKeepTheirTimeouts) {
  begin("a");
  submit("a", "one");
  await_keepers("a", 1);
  std::latch has_begun(1), may_end(1);
  const std::jthread slow([&] {
    EXPECT_TRUE(at("a").read_with({.is_shared = true}, [&] {
      has_begun.count_down();
      may_end.wait();
    }));
  });
  has_begun.wait();
  EXPECT_TRUE(at("a").read_with(
      {.is_shared = true}, [] {}, patience));
  EXPECT_THAT(at("a")
                  .read_with(
                      {.is_local = true}, [] {}, 50ms)
                  .error()
                  .text,
              HasSubstr("another read"));
  EXPECT_EQ(at("a").submit("two", 50ms).error().code, errc::timed_out);
  EXPECT_EQ(at("a").read([] {}, 50ms).error().code, errc::timed_out);
  may_end.count_down();
}

TEST_F(Services, StarveNeitherCommandsNorReads) {
  begin("a");
  std::atomic<int> inside{0}, alone{0};
  const auto read_all_the_time = [&](const std::stop_token& stop, bool is_shared) {
    const auto look = [&] {
      const std::size_t before = state("a").words.size();
      ++inside;
      std::this_thread::sleep_for(1ms);
      EXPECT_TRUE(--inside == 0 || is_shared);
      EXPECT_EQ(state("a").words.size(), before);
      alone += is_shared ? 0 : 1;
    };
    while (!stop.stop_requested()) EXPECT_TRUE(at("a").read_with({is_shared, true}, look, patience));
  };
  const std::jthread one(read_all_the_time, true), two(read_all_the_time, true),
      three(read_all_the_time, false);
  for (int i = 1; i <= 100; ++i) ASSERT_EQ(submit("a", "x"), std::to_string(i));
  EXPECT_GT(alone, 0);
}

TEST_F(Services, ReadLocallyWithoutAQuorum) {
  begin_three();
  submit("c", "one");
  ASSERT_TRUE(at("c").set_options("gmcast.isolate=1"));
  submit("a", "two");
  EXPECT_FALSE(at("c").read([] {}, 100ms));
  EXPECT_TRUE(at("c").read_with({.is_local = true}, [&] { EXPECT_EQ(state("c").words.size(), 1U); }));
  std::promise<result<void>> end;
  ASSERT_TRUE(
      at("c").read_async([] { ADD_FAILURE(); }, [&](const result<void>& how) { end.set_value(how); }));
  (void)at("c").stop(0ms);
  EXPECT_EQ(end.get_future().get().error().code, errc::closed);
}

TEST_F(Services, RefuseACommandBeyondTheLimitWithoutTouchingIt) {
  begin("a", "repl.max_ws_size=1M");
  constexpr std::size_t bytes = 1U << 20U;
  void* const unreadable = ::mmap(nullptr, bytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  const auto told = at("a").submit(std::string_view(static_cast<const char*>(unreadable), bytes));
  EXPECT_EQ(told.error().code, errc::payload_too_large);
  EXPECT_THAT(told.error().text, HasSubstr("repl.max_ws_size"));
  ::munmap(unreadable, bytes);
}

}  // namespace
}  // namespace hauberk::test
