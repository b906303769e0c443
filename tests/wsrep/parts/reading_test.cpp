// Who reads the group's events: always one, and nothing that comes is left lying.
#include <gtest/gtest.h>

#include <atomic>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "wsrep/sync/reading_duty.hpp"

namespace hauberk::wsrep {
namespace {

/// Events that somebody waits for, as the group keeps them.
class events {
 public:
  void add(int one) {
    std::function<void()> then;
    {
      const std::lock_guard hold(mutex_);
      waiting_.push_back(one);
      then.swap(then_);
    }
    if (then) then();
  }
  std::optional<int> take() {
    const std::lock_guard hold(mutex_);
    if (waiting_.empty()) return std::nullopt;
    const int one = waiting_.front();
    waiting_.pop_front();
    return one;
  }
  void call_when_filled(std::function<void()> then) {
    {
      const std::lock_guard hold(mutex_);
      if (waiting_.empty()) return then.swap(then_);
    }
    then();
  }

 private:
  std::mutex mutex_;
  std::deque<int> waiting_;
  std::function<void()> then_;
};

class ReadingDuty : public testing::Test {
 protected:
  static constexpr int clients = 6, rounds = 3000, last = -1;

  struct client {
    std::atomic<int> got{0};
    std::atomic<os::wake_word*> sleeper{nullptr};
  };

  reading_duty::found read_one() {
    EXPECT_FALSE(is_read_.exchange(true)) << "two read at once";
    const auto one = from_.take();
    if (one == last) is_over_ = true;
    if (one && *one >= 0) {
      ++all_[static_cast<std::size_t>(*one)].got;
      if (os::wake_word* const sleeper = all_[static_cast<std::size_t>(*one)].sleeper) sleeper->wake();
    }
    is_read_ = false;
    if (is_over_ || (one && *one % 5 == 4)) return reading_duty::found::obstacle;
    return one ? reading_duty::found::event : reading_duty::found::nothing;
  }
  void run_own() {
    duty_.begin([this] { return read_one(); }, [this] { from_.call_when_filled([this] { duty_.call(); }); });
    begun_ = true;
    for (;; duty_.give_away()) {
      while (!is_over_ && read_one() != reading_duty::found::nothing) {
      }
      if (is_over_) return;
    }
  }
  void run_client(std::size_t which, reading_duty::kind kind) {
    client& me = all_[which];
    os::wake_word& mine = os::wake_word::mine();
    me.sleeper = &mine;
    for (int round = 1; round <= rounds; ++round) {
      from_.add(static_cast<int>(which));
      const auto is_over = [&] { return me.got >= round; };
      reading_duty::idler idle;
      for (;;) {
        mine.arm();
        duty_.serve(idle, is_over);
        if (is_over()) break;
        duty_.offer(idle, kind);
        const bool is_woken = mine.sleep(os::now() + std::chrono::seconds(20));
        ASSERT_TRUE(is_woken) << "nobody reads";
      }
      duty_.leave(idle);
    }
  }

  events from_;
  reading_duty duty_;
  std::vector<client> all_{clients};
  std::atomic<bool> is_read_{false}, is_over_{false}, begun_{false};
};

TEST_F(ReadingDuty, goes_round_and_leaves_nothing_lying) {
  std::thread own([this] { run_own(); });
  while (!begun_) std::this_thread::yield();
  std::vector<std::thread> others;
  for (std::size_t i = 0; i < clients; ++i)
    others.emplace_back(
        [this, i] { run_client(i, i % 2 == 0 ? reading_duty::kind::client : reading_duty::kind::applier); });
  for (std::thread& one : others) one.join();
  from_.add(last);
  own.join();
  for (const client& one : all_) EXPECT_EQ(one.got, rounds);
}

}  // namespace
}  // namespace hauberk::wsrep
