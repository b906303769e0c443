#include "api/held_engine.hpp"

#include <pthread.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdlib>
#include <exception>
#include <future>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "net/signals.hpp"

namespace hauberk {
namespace {

constexpr std::chrono::seconds patience{2};  // a function of the host may be at work, and never return

std::atomic<unsigned> forks{0};

}  // namespace

/// What `exit` does for one engine, unless its owner has ended it before.
struct held_engine::last_act {
  explicit last_act(engine::engine& of) : node(of) {}

  /// All of the process. Never destroyed: it is asked while the process ends.
  struct theatre {
    theatre() { pthread_atfork(&before_fork, &after_fork_in_parent, &after_fork_in_child); }
    std::mutex mutex;
    std::condition_variable ended;
    std::vector<std::shared_ptr<last_act>> to_come;  // one for each call by `exit`, the next one last
    std::vector<const void*> forgotten;
  };
  static theatre& here() {
    static theatre& one = *new theatre;
    return one;
  }
  static void before_fork() { here().mutex.lock(); }
  static void after_fork_in_parent() { here().mutex.unlock(); }
  static void after_fork_in_child() {
    forks.fetch_add(1);
    here().mutex.unlock();
  }
  static void play_next() noexcept;
  void play();

  engine::engine& node;
  const origin born;
  enum { open, ending, gone } state = open;  // by its owner
  std::atomic<bool> is_over{false};
};

origin::origin() noexcept : born_(forks.load(std::memory_order_relaxed)) {}
bool origin::is_here() const noexcept { return born_ == forks.load(std::memory_order_relaxed); }

void held_engine::last_act::play_next() noexcept {
  theatre& all = here();
  std::unique_lock hold(all.mutex);
  if (all.to_come.empty()) return;
  const auto one = std::move(all.to_come.back());
  all.to_come.pop_back();
  hold.unlock();
  if (one->born.is_here()) one->play();
}

void held_engine::last_act::play() {
  theatre& all = here();
  std::unique_lock hold(all.mutex);
  if (state != open) {  // another thread destroys it just now, perhaps
    all.ended.wait_for(hold, patience, [this] { return state == gone; });
    return;
  }
  is_over = true;
  hold.unlock();
  // On a thread of its own: this one may be the engine's, or one that a function of the host waits for.
  const auto done = std::make_shared<std::promise<void>>();
  auto end = done->get_future();
  try {
    const net::signals_left_to_host while_it_starts;
    std::thread([done, this] {
      node.halt();
      done->set_value();
    }).detach();
    (void)end.wait_for(patience);
  } catch (const std::exception&) {  // no thread to be had
    node.isolate();
  }
}

held_engine::held_engine(std::unique_ptr<engine::engine> one)
    : one_(std::move(one)), end_(std::make_shared<last_act>(*one_)) {
  last_act::theatre& all = last_act::here();
  const std::lock_guard hold(all.mutex);
  all.to_come.push_back(end_);
  if (std::atexit(&last_act::play_next) != 0) all.to_come.pop_back();
}

held_engine::~held_engine() {
  last_act::theatre& all = last_act::here();
  std::unique_lock hold(all.mutex);
  if (!is_here()) {  // it is not the owner's to end any more
    hold.unlock();
    forget(one_.release());
    return;
  }
  end_->state = last_act::ending;
  hold.unlock();
  one_.reset();
  hold.lock();
  end_->state = last_act::gone;
  all.ended.notify_all();
}

bool held_engine::is_here() const noexcept {
  return end_->born.is_here() && !end_->is_over.load(std::memory_order_relaxed);
}

void held_engine::forget(const void* what) noexcept {
  try {
    const std::lock_guard hold(last_act::here().mutex);
    last_act::here().forgotten.push_back(what);
  } catch (const std::exception&) {  // NOLINT(bugprone-empty-catch): then it looks like a leak
  }
}

}  // namespace hauberk
