// The gate that keeps commits in order, and the queue of what appliers have to do.
#include <gtest/gtest.h>

#include <future>
#include <thread>

#include "support/poll.hpp"
#include "wsrep/sync/apply_queue.hpp"
#include "wsrep/sync/gate.hpp"

namespace hauberk::wsrep {
namespace {

TEST(Gate, opens_once_everything_before_has_passed) {
  gate one;
  one.start(10);
  auto waiting = std::async(std::launch::async, [&] { return one.wait(13); });
  one.pass(13);
  one.pass(12);
  EXPECT_EQ(one.passed(), 10U);
  one.pass(11);
  EXPECT_EQ(one.passed(), 13U);
  EXPECT_EQ(waiting.get(), gate::end::passed);
  one.pass(12);  // again: nothing
  EXPECT_EQ(one.passed(), 13U);
}

TEST(Gate, who_waits_can_be_stopped) {
  gate one;
  std::atomic<bool> stop{false};
  auto waiting = std::async(std::launch::async, [&] { return one.wait(1, &stop); });
  stop = true;
  one.look_again(&stop);
  EXPECT_EQ(waiting.get(), gate::end::stopped);
  EXPECT_EQ(one.wait(1, nullptr, os::now()), gate::end::timed_out);
}

TEST(Gate, a_start_further_on_wakes_who_waits) {
  gate one;
  auto waiting = std::async(std::launch::async, [&] { return one.wait(5); });
  one.start(5);
  EXPECT_EQ(waiting.get(), gate::end::passed);
}

// Whoever has woken a thread too late may mean one that has ended: another one has its word by then.
TEST(Gate, a_wake_that_comes_too_late_opens_nothing) {
  os::wake_word* word = nullptr;
  std::thread([&] { word = &os::wake_word::mine(); }).join();
  word->wake();
  gate one;
  one.start(10);
  std::promise<os::wake_word*> next;
  auto waiting = std::async(std::launch::async, [&] {
    next.set_value(&os::wake_word::mine());
    return one.wait(11);
  });
  EXPECT_EQ(next.get_future().get(), word);
  for (int i = 0; i < 1000; ++i) word->wake();
  EXPECT_EQ(waiting.wait_for(std::chrono::milliseconds(20)), std::future_status::timeout);
  one.pass(11);
  EXPECT_EQ(waiting.get(), gate::end::passed);
}

TEST(ApplyQueue, what_runs_alone_has_nothing_beside_it) {
  apply_queue queue;
  reading_duty duty;
  std::atomic<int> running{0}, done{0};
  for (int i = 0; i < 300; ++i) {
    task one;
    one.is_alone = i % 7 == 0;
    one.run = [&, is_alone = one.is_alone](void*, bool&) {
      const int beside = running++;
      EXPECT_TRUE(!is_alone || beside == 0);
      std::this_thread::yield();
      EXPECT_TRUE(!is_alone || running == 1);
      --running;
      ++done;
    };
    queue.push(std::move(one));
  }
  queue.close();
  std::vector<std::thread> appliers;
  for (int i = 0; i < 4; ++i)
    appliers.emplace_back([&] {
      while (auto one = queue.take(duty)) {
        bool is_last = false;
        one->run(nullptr, is_last);
        queue.done(*one);
      }
    });
  for (auto& one : appliers) one.join();
  EXPECT_EQ(done, 300);
}

/// Four appliers at a queue.
class appliers {
 public:
  explicit appliers(unsigned cores = 8) : queue(cores) {
    for (int i = 0; i < 4; ++i) threads_.emplace_back([this] { work(); });
  }
  ~appliers() { queue.close(); }

  void push(std::function<void(bool& is_last)> what) {
    task one;
    one.run = [what = std::move(what)](void*, bool& is_last) { what(is_last); };
    queue.push(std::move(one));
  }
  /// Short tasks, one after the other: then all appliers sleep, and one of them watches.
  void warm_up() {
    for (const int upto = done + 50; done < upto;) {
      const int next = done + 1;
      push([](bool&) {});
      push([](bool&) {});
      ASSERT_TRUE(test::eventually([&] { return done > next; }));
    }
  }
  /// How often a task began beside one that was pushed just before it and runs for half a millisecond.
  int overlaps_of(int tries) {
    std::atomic<int> overlaps{0};
    for (int i = 0; i < tries; ++i) {
      const int upto = done + 2;
      std::atomic<bool> runs{true};
      push([&](bool&) {
        std::this_thread::sleep_for(std::chrono::microseconds(500));
        runs = false;
      });
      push([&](bool&) { overlaps += runs ? 1 : 0; });
      EXPECT_TRUE(test::eventually([&] { return done == upto; }));
    }
    return overlaps;
  }

  apply_queue queue;
  std::atomic<int> done{0};

 private:
  void work() {
    for (bool is_last = false; !is_last; ++done) {
      const auto one = queue.take(duty_);
      if (!one) return;
      one->run(nullptr, is_last);
      queue.done(*one, !is_last);
    }
  }

  reading_duty duty_;
  std::vector<std::jthread> threads_;
};

// A busy machine makes some tasks long, so only the tendency is certain.
TEST(ApplyQueue, short_tasks_wait_for_each_other_unless_a_client_waits) {
  appliers at;
  EXPECT_TRUE(test::eventually([&] { return at.overlaps_of(10) == 0; }));
  EXPECT_TRUE(test::eventually([&] {
    at.queue.hurry();
    return at.overlaps_of(10) >= 8;
  }));
}

TEST(ApplyQueue, on_two_cores_short_tasks_wait_for_each_other_though_a_client_waits) {
  appliers at(2);
  EXPECT_TRUE(test::eventually([&] {
    at.queue.hurry();
    return at.overlaps_of(10) == 0;
  }));
}

TEST(ApplyQueue, tasks_behind_one_that_is_stuck_begin_though_nothing_else_happens) {
  appliers at;
  at.warm_up();
  std::atomic<int> begun{0};
  std::atomic<bool> may_end{false};
  for (int i = 0; i < 4; ++i)
    at.push([&](bool&) {
      ++begun;
      may_end.wait(false);
    });
  EXPECT_TRUE(test::eventually([&] { return begun == 4; }));
  const int before = at.done;
  may_end = true;
  may_end.notify_all();
  EXPECT_TRUE(test::eventually([&] { return at.done == before + 4; }));
}

TEST(ApplyQueue, appliers_that_end_leave_no_task_behind) {
  appliers at;
  at.warm_up();
  const int before = at.done;
  for (int i = 0; i < 6; ++i) at.push([i](bool& is_last) { is_last = i < 3; });
  EXPECT_TRUE(test::eventually([&] { return at.done == before + 6; }));
}

TEST(ApplyQueue, who_fills_it_waits_for_room_unless_it_must_not) {
  apply_queue queue;
  reading_duty duty;
  std::atomic<int> pushed{0};
  std::thread filling([&] {
    for (; pushed < 3000; ++pushed) queue.push({});
  });
  EXPECT_TRUE(test::eventually([&] { return pushed == 1024; }));
  queue.set_endless(true);
  filling.join();
  EXPECT_EQ(queue.size(), 3000U);
  queue.close_with({});
  EXPECT_EQ(queue.size(), 1U) << "the last one alone";
}

TEST(ApplyQueue, a_full_queue_is_refilled_when_a_sixteenth_is_taken) {
  for (const std::size_t bytes : {0U, 64U << 10U}) {
    apply_queue queue;
    reading_duty duty;
    task one;
    one.bytes = bytes;
    std::thread filling([&] {
      while (queue.push(one)) continue;
    });
    EXPECT_TRUE(test::eventually([&] { return queue.is_full(); }));
    const std::size_t full = queue.size();
    for (std::size_t i = 0; i < full / 16; ++i) queue.done(queue.take(duty).value_or(task()));
    EXPECT_TRUE(test::eventually([&] { return queue.size() > full - full / 16; })) << bytes;
    queue.close();
    filling.join();
  }
}

}  // namespace
}  // namespace hauberk::wsrep
