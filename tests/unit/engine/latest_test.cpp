#include "engine/status/latest.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <string>
#include <thread>
#include <vector>

namespace hauberk::engine {
namespace {

TEST(Latest, GivesWhatWasSetLast) {
  latest<std::string> text("first");
  EXPECT_EQ(text.get(), "first");
  text.set("second");
  EXPECT_EQ(text.get(), "second");
  text.set("third");
  EXPECT_EQ(text.get(), "third");
}

// As if the system had taken a reader off its core while it copies.
TEST(Latest, AReaderThatIsHeldUpHoldsUpNobody) {
  static std::atomic<bool> is_inside, may_go_on;
  is_inside = may_go_on = false;
  struct value {
    value(int of) : number(of) {}  // NOLINT(google-explicit-constructor)
    value() = default;
    value(const value& from) : number(from.number) {
      if (number != 1) return;
      is_inside = true;
      is_inside.notify_all();
      may_go_on.wait(false);
    }
    value& operator=(const value&) = default;
    value(value&&) = default;
    value& operator=(value&&) = default;
    ~value() = default;
    int number = 0;
  };
  latest<value> shared;
  shared.set(1);
  int seen = 0;
  std::thread held([&] { seen = shared.get().number; });
  is_inside.wait(false);
  for (const int next : {2, 3, 4, 5}) {
    shared.set(next);
    EXPECT_EQ(shared.get().number, next);
  }
  may_go_on = true;
  may_go_on.notify_all();
  held.join();
  EXPECT_EQ(seen, 1) << "nobody has written what it was reading";
}

// Each reader sees whole values only, and never an older one after a newer one.
TEST(Latest, ReadersSeeWholeValuesInTheirOrder) {
  constexpr std::size_t last = 50000;
  struct value {
    std::vector<std::size_t> numbers = std::vector<std::size_t>(50, 0);
  };
  latest<value> shared;
  std::atomic<bool> is_good{true};
  std::vector<std::thread> readers;
  for (int i = 0; i < 3; ++i)
    readers.emplace_back([&] {
      for (std::size_t before = 0; before != last;) {
        const value seen = shared.get();
        const std::size_t now = seen.numbers.front();
        if (seen.numbers != std::vector<std::size_t>(50, now) || now < before) is_good = false;
        before = now;
      }
    });
  for (std::size_t i = 1; i <= last; ++i) shared.set({std::vector<std::size_t>(50, i)});
  for (std::thread& one : readers) one.join();
  EXPECT_TRUE(is_good);
}

}  // namespace
}  // namespace hauberk::engine
