// The thread of a service: it joins the group, applies its commands, and joins again when it has lost its
// place. Other threads submit and read through it.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <stop_token>
#include <utility>
#include <vector>

#include "hauberk/group.hpp"
#include "hauberk/service.hpp"
#include "machine/alarm_thread.hpp"
#include "machine/async_reads.hpp"
#include "machine/backups.hpp"
#include "machine/bookkeeping.hpp"
#include "machine/colleagues.hpp"
#include "machine/reports.hpp"
#include "machine/snapshots.hpp"
#include "machine/submissions.hpp"
#include "machine/surroundings.hpp"
#include "machine/waiters.hpp"

namespace hauberk::machine {

/// What `service::position` and `service::time` answer on a thread that is in `apply` or in a read.
class moment {
 public:
  explicit moment(const bookkeeping& of) : outer_(std::exchange(innermost, &of)) {}
  moment(const moment&) = delete;
  moment& operator=(const moment&) = delete;
  ~moment() { innermost = outer_; }

  /// Null elsewhere.
  [[nodiscard]] static const bookkeeping* current() { return innermost; }

 private:
  static inline thread_local const bookkeeping* innermost = nullptr;
  const bookkeeping* const outer_;
};

class runner {
 public:
  using clock = std::chrono::steady_clock;
  using milliseconds = std::chrono::milliseconds;

  runner(const config& options, state_machine& state, host hooks);

  /// The whole life of the service. It calls `has_joined` after each join.
  void run(const std::function<void()>& has_joined);

  // For any thread:

  const surroundings around;
  submissions commands;
  async_reads reads;
  waiters waits;
  alarm_thread alarm;
  reports shown;

  /// Returns once it has joined, or why it could not.
  result<void> await_start();
  [[nodiscard]] std::optional<error> refusal() const { return others_.refusal(); }
  /// Before a command or a read.
  void use_time();
  result<void> read(read_mode how, const std::function<void()>& look, clock::time_point deadline);
  result<recovered_position> back_up(const std::string& path, clock::time_point deadline);
  /// Encrypts the snapshot with the key that these options name.
  result<void> change_key(const config& options, clock::time_point deadline);
  [[nodiscard]] std::string prometheus();
  /// Without a time to leave it drops out at once, and writes no snapshot.
  void request_stop(std::optional<milliseconds> leaves_within);
  /// How it has ended; nothing if it still runs at `deadline`.
  std::optional<result<void>> await_end(clock::time_point deadline);

  /// Returns `use(group)`, or `otherwise` while there is none.
  template <typename Value, typename Use>
  Value with_group(Value otherwise, Use use) {
    const std::shared_lock hold(group_mutex_);
    if (!group_) return otherwise;
    return use(*group_);
  }

 private:
  result<void> live(const std::function<void()>& has_joined);
  result<void> load();
  /// The program's, with what the service does in their place or on top.
  host own_hooks();
  /// Where the state comes from that the next commands are applied to.
  enum class origin : std::uint8_t { snapshot, copy, history };
  result<void> join(const history_replay& replay = {});
  result<void> join_from(origin start, const history_replay& replay);
  /// False if it is told to stop first.
  bool join_again();
  farewell follow(group& in);
  /// Any event but a message.
  void take(event& one, group& in);
  /// Applies the message in `next`, and may go on with later ones. Leaves there what it has received and not
  /// taken.
  void take_messages(std::optional<event>& next, group& in);
  void publish_position();
  void save_first(group& in);
  void save_if_due(group& in, clock::time_point now);
  /// What has time for some milliseconds.
  void tend(group& in, clock::time_point now);
  void tell_clock_until_stop();
  /// Returns the stay in which the state has all that was answered before this call.
  result<unsigned> await_newest(clock::time_point deadline);
  /// False if this member has not started by then.
  bool await_local_state(clock::time_point deadline);
  void apply(const message& one);
  void reply_to(std::vector<submissions::reply>& due) const;
  /// See `waiters::judge`.
  std::optional<result<void>> answer_to_wait(service::until what);
  /// See `alarm_thread::expirer`.
  clock::time_point expire(clock::time_point now);
  /// Under `mutex_`, once there is an `end_`.
  [[nodiscard]] result<void> reason_for_end() const;
  void set_group(std::optional<group> to);
  /// False if it is told to stop first.
  bool pause(milliseconds time);

  config options_;
  state_machine& state_;
  state_lock lock_;  ///< for `state_` and `books_`
  bookkeeping books_;
  const std::unique_ptr<disk_state> disk_;  ///< null unless the program keeps its state there
  snapshots snapshots_;
  backups backups_;
  colleagues others_;
  clock::time_point looks_at_files_{};
  std::jthread telling_clock_;
  std::vector<submissions::reply> due_;
  bool has_seen_stranger_ = false, has_met_unsaved_donor_ = false;

  std::stop_source stop_;
  std::atomic<milliseconds> leaves_within_{std::chrono::seconds(10)};
  std::atomic<bool> saves_at_stop_{true};

  std::shared_mutex group_mutex_;
  std::optional<group> group_;

  std::mutex mutex_;  ///< for all below
  std::condition_variable moved_;
  position_t applied_ = 0;
  std::atomic<unsigned> stay_ = 0;  ///< rises at each join and each farewell, so it is odd in a group
  std::optional<result<void>> end_;
};

}  // namespace hauberk::machine
