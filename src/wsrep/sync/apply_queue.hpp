// What the server's appliers have to do, in the order of the stream. No more of them work side by side than
// it takes to keep up, unless a client of this server waits for them.
#pragma once

#include <atomic>
#include <cstddef>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

#include "hauberk/types.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/sync/reading_duty.hpp"

namespace hauberk::wsrep {

struct task {
  position_t at = 0;      ///< where it is in the stream; 0: nowhere
  position_t after = 0;   ///< it begins once everything up to here was applied
  bool is_alone = false;  ///< nothing else runs beside it
  std::size_t bytes = 0;
  /// `is_last`: this applier is to end.
  std::function<void(void* applier, bool& is_last)> run{};
  os::instant taken_at{};
};

/// Safe from any thread.
class apply_queue {
 public:
  explicit apply_queue(unsigned cores = os::cores()) : has_spare_cores_(cores > 2) {}

  /// False: the queue is closed. `waits`: while more is queued than appliers need.
  bool push(task one, bool waits = true);
  /// The next one; nothing once the queue is closed and empty. Every one that was taken has to be `done`. Who
  /// waits reads the group's events, if need be.
  std::optional<task> take(reading_duty& duty);
  /// `takes_more`: this thread calls `take` next.
  void done(const task& one, bool takes_more = true);
  /// The task of that thread goes on for long, and the others are to go on as if it were done.
  void set_aside(const os::wake_word& thread);
  /// A client waits for what is applied: for a while every task gets an applier at once. Not with one or two
  /// cores, where that only adds sleeps.
  void hurry() noexcept;
  /// `take` gives what is left, and then nothing.
  void close();
  /// The same, but what is left is this alone. Returns the first position of what is dropped; 0: none.
  position_t close_with(task last);
  void open();
  /// Until `release`, `take` gives nothing, and `push` never waits. `discard` drops what has gathered.
  void hold();
  void discard();
  void release();
  [[nodiscard]] bool holds_much() const;
  /// Whether `push` never waits: while appliers wait for what is further on in the stream.
  void set_endless(bool is_so);

  /// Waits for no other thread.
  [[nodiscard]] std::size_t size() const noexcept { return size_; }
  /// Whether `push` waits.
  [[nodiscard]] bool is_full() const;

 private:
  [[nodiscard]] bool has_room() const;
  [[nodiscard]] bool may_begin() const;
  /// Whether the first task should not wait for an applier that runs.
  [[nodiscard]] bool is_urgent(os::instant now) const;
  /// Until this thread is to take the first task, or the queue is closed and empty. Returns when that was.
  os::instant await_task(std::unique_lock<os::mutex>& hold, reading_duty& duty, reading_duty::idler& me);
  /// Who is to be woken once the lock is free, to take a task or to watch. Null: nobody.
  os::wake_word* helper();
  os::wake_word* idle_one();
  void wake_all();

  const bool has_spare_cores_;
  mutable os::mutex mutex_;
  std::vector<os::wake_word*> idle_;  ///< who slept last is woken first: it is still warm
  std::size_t takers_ = 0;            ///< threads in `take`, idle or not
  os::wake_word* watcher_ = nullptr;  ///< one of them, that wakes by itself
  os::instant taken_at_;              ///< of the newest task
  os::instant::duration usual_{};     ///< what a task took lately
  std::atomic<os::instant> hurried_until_{};
  os::condition emptied_;
  std::deque<task> tasks_;
  std::atomic<std::size_t> size_{0};  ///< of `tasks_`, written under the mutex
  std::size_t bytes_ = 0;
  std::size_t running_ = 0;  ///< without those that are set aside
  std::vector<const os::wake_word*> aside_;
  bool one_is_alone_ = false;
  bool is_closed_ = false;
  bool is_held_ = false;
  bool is_endless_ = false;
};

}  // namespace hauberk::wsrep
