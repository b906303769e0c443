#include "net/threads.hpp"

#include <pthread.h>

#include <condition_variable>
#include <mutex>
#include <utility>

#include "base/assert.hpp"
#include "net/signals.hpp"

namespace hauberk::net {

namespace {
thread_local unsigned needs_here = 0;
}  // namespace

needed_thread::needed_thread() noexcept { ++needs_here; }
needed_thread::~needed_thread() { --needs_here; }
bool needed_thread::is_this() noexcept { return needs_here != 0; }

/// Work on a thread of the host, which may begin it late or never. Kept by both sides.
struct thread::lent {
  explicit lent(std::function<void()> what) : work(std::move(what)) {}

  void run() noexcept {
    {
      const std::lock_guard hold(mutex);
      if (state != waits) return;
      state = runs;
      runner = std::this_thread::get_id();
    }
    const needed_thread from_now_on;
    std::exchange(work, nullptr)();
    const std::lock_guard hold(mutex);
    state = is_over;
    changed.notify_all();
  }
  void join() {
    std::unique_lock hold(mutex);
    HAUBERK_ASSERT(state != runs || runner != std::this_thread::get_id(), "no thread waits for itself");
    if (state == waits) state = is_over;
    changed.wait(hold, [this] { return state == is_over; });
  }

  std::mutex mutex;
  std::condition_variable changed;
  enum { waits, runs, is_over } state = waits;
  std::thread::id runner;
  std::function<void()> work;
};

thread::thread(const thread_source& from, const char* name, std::function<void()> work) {
  if (from.execute) {
    lent_ = std::make_shared<lent>(std::move(work));
    from.execute([what = lent_] { what->run(); });
    return;
  }
  const signals_left_to_host while_it_starts;
  own_ = std::thread([name, begins = from.begins, ends = from.ends, work = std::move(work)] {
    (void)::pthread_setname_np(::pthread_self(), name);
    const needed_thread from_now_on;
    if (begins) begins();
    work();
    if (ends) ends();
  });
}

thread& thread::operator=(thread&& other) noexcept {
  join();
  own_ = std::move(other.own_);
  lent_ = std::move(other.lent_);
  return *this;
}

void thread::leave() {
  HAUBERK_ASSERT(!lent_, "the host's threads are given back");
  if (own_.joinable()) own_.detach();
}

void thread::join() {
  if (const auto of_host = std::exchange(lent_, nullptr)) of_host->join();
  if (!own_.joinable()) return;
  HAUBERK_ASSERT(own_.get_id() != std::this_thread::get_id(), "no thread waits for itself");
  own_.join();
}

}  // namespace hauberk::net
