// A replicated service from three functions. The program says how a command changes its state, and how that
// state is written and read. The library orders the commands, keeps snapshots, restarts and joins again.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <istream>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/config.hpp"
#include "hauberk/events.hpp"
#include "hauberk/export.hpp"
#include "hauberk/host.hpp"
#include "hauberk/result.hpp"

namespace hauberk {

class disk_state_machine;

/// The state of a `service`. A group begins with the state that this object has at its first node, and the
/// others `restore` that. The service calls these functions from one thread of its own.
class state_machine {
 public:
  virtual ~state_machine() = default;

  /// Carries out `command`, and returns its result. Both may depend on nothing but the state, the command,
  /// `service::position` and `service::time`: no other clock, no random numbers, no files. Answer a bad
  /// command with a result. An exception ends the service, at all members and at each restart, since they all
  /// apply that command.
  virtual std::string apply(std::string_view command) = 0;
  /// Writes the whole state, in any format. No command is applied meanwhile, but a `service::read` may run.
  /// `to` throws if the disk fails. After an exception, or if `to` is left with `failbit`, the snapshot is
  /// not used: the service logs that, and tries again later. `<< rdbuf()` of something empty sets `failbit`.
  virtual void snapshot(std::ostream& to) const = 0;
  /// Replaces the whole state by one that `snapshot` wrote, here or at another member. The checksum has been
  /// verified. The service ends after an exception, or if `from` has failed before its end.
  virtual void restore(std::istream& from) = 0;

  using frozen_state = std::function<void(std::ostream& to)>;  ///< see `freeze`
  /// For a state that can be copied or versioned cheaply: return a function that writes the state as it is
  /// now, in the format of `snapshot`. It runs on another thread, while commands are applied.
  virtual frozen_state freeze() { return {}; }

  /// For a program that uses `service::time`: how often each member tells its clock, from 10 ms to 1 s. While
  /// commands or reads come, the time moves in such steps, and each one is a write to the log.
  /// `service::start` asks for it.
  [[nodiscard]] virtual std::chrono::milliseconds group_time_step() const { return {}; }
  /// Members compare this, beside the results of `apply`. Equal states need equal hashes on every machine, so
  /// do not use `std::hash`. It is called up to once a second, and less often if it is slow.
  [[nodiscard]] virtual std::optional<std::uint64_t> hash_of_state() const { return std::nullopt; }

  /// The members have changed, or this one has lost or regained its quorum. Members are not told alike, so
  /// neither this function nor the next may change the state. Both may be called before `service::start`
  /// returns.
  virtual void view_changed(const view& /*now*/) {}
  /// This member has gained or lost the lead. It may learn that late, so two can believe in it at once.
  virtual void leadership_changed(bool /*leads*/) {}

  /// How the service recognises a `disk_state_machine`.
  virtual disk_state_machine* state_on_disk() noexcept { return nullptr; }
};

/// A state that the program keeps on disk itself, in a store with transactions. The service goes on from it
/// without `restore`, and calls `snapshot` only for a backup or another member. `apply` works within a
/// transaction that only `commit` ends: roll back what is open when the service has ended. After a crash
/// during `restore`, that is called again. An exception from `commit`, `sync` or `records` ends the service.
class disk_state_machine : public state_machine {
 public:
  /// Adds `record`, which has any bytes, to a list in the store, and commits that together with all that
  /// `apply` or `restore` has changed since the last call. With `replaces_all`, empty the list first. It need
  /// not wait for the disk: a power cut may take back the newest commits, but only whole ones.
  virtual void commit(std::string_view record, bool replaces_all) = 0;
  /// Returns once all commits are on the disk, also those of an earlier process. It is called about once a
  /// second.
  virtual void sync() = 0;
  /// That list, the oldest first. It is empty at the first start.
  virtual std::vector<std::string> records() = 0;
  /// Return true if `sync` may run on another thread, while commands are applied and committed. Commands and
  /// reads then do not wait for it. It has to cover only the commits that had returned before it was called.
  [[nodiscard]] virtual bool syncs_beside_commands() const { return false; }

  disk_state_machine* state_on_disk() noexcept override { return this; }  ///< see `state_machine`
};

/// See `service::read_with`.
struct read_mode {
  bool is_shared = false;  ///< other such reads may run at the same time
  bool is_local = false;   ///< it needs no quorum, and may see an old state
};

/// Names a command that a client may repeat, at any member. It takes effect once.
struct command_id {
  std::uint64_t session = 0;  ///< from `service::open_session`
  std::uint64_t number = 0;   ///< from 1, and higher for each new command. Send one command at a time
};

/// One member of a replicated service. Movable, not copyable. Every function may be called from any thread.
/// Those that block return errc::refused in a function that this service has called. In a forked child the
/// handle is closed. Like any thread, a service that still runs at `exit` may find static objects destroyed,
/// unless they are older than it. Commands and reads also return errc::refused at a member that differs from
/// most others (`service.on_difference`).
class HAUBERK_API service {
 public:
  using milliseconds = std::chrono::milliseconds;           ///< type of `timeout`
  using answer = std::function<void(result<std::string>)>;  ///< gets what `submit` would return
  using completion = std::function<void(result<void>)>;     ///< gets what the call that blocks would return
  static constexpr milliseconds no_limit = milliseconds::max();  ///< as a `timeout`

  /// What `wait` waits for.
  enum class until : std::uint8_t {
    started,   ///< this member has restored its state, and has joined its group
    writable,  ///< there is room for a command, as after window_full
    ended,     ///< the service has ended
  };

  /// Restores `state` from its snapshot in `node.state_dir`, and joins the group. `state` must outlive the
  /// service. Errors: those of `group::join`, bad_file
  /// (the snapshot cannot be read), bad_option (`hooks` has `take_state`, `needs_copy` or `activity`),
  /// internal
  /// (`restore` has failed).
  static result<service> start(const config& options, state_machine& state, host hooks = {});
  /// Like `start`, but returns at once, so that a server can answer its clients while its node takes a copy.
  /// `wait(until::started, …)` tells how the start ends. Commands and reads wait for it within their
  /// timeouts.
  static result<service> launch(const config& options, state_machine& state, host hooks = {});

  /// The moved-from handle is closed.
  service(service&&) noexcept;
  service& operator=(service&&) noexcept;
  /// Like `stop`.
  ~service();

  /// Has all members apply `command` once, and returns its result. It waits through a loss of the quorum, at
  /// most `timeout`. After errc::timed_out the command may have taken effect, or may still. After any other
  /// error it has not: not_primary (no quorum in time), window_full (16,384 commands or 64 MiB wait at this
  /// member), payload_too_large, closed.
  result<std::string> submit(std::string_view command, milliseconds timeout = std::chrono::seconds(10));
  /// The same for a command that may have been submitted before. If it has taken effect, this returns the
  /// result that it had. More errors: bad_option (the session does not exist, or no longer), superseded (the
  /// session has a later command, or the result is no longer kept).
  result<std::string> submit(const command_id& id, std::string_view command,
                             milliseconds timeout = std::chrono::seconds(10));
  /// Like `submit`, but returns at once. Unless it returns an error, it calls `then` once: on the service's
  /// thread, or on another one when `timeout` is over. The commands of one member take effect in the order of
  /// these calls.
  result<void> submit_async(std::string_view command, answer then, milliseconds timeout = no_limit);
  /// The same with an id.
  result<void> submit_async(const command_id& id, std::string_view command, answer then,
                            milliseconds timeout = no_limit);
  /// Returns the `command_id::session` for a new client. The group keeps the 16,384 sessions that were used
  /// last, and of their results 64 MiB, each up to 4 MiB. Errors: as `submit`.
  result<std::uint64_t> open_session(milliseconds timeout = std::chrono::seconds(10));
  /// The same in the manner of `submit_async`.
  result<void> open_session_async(std::function<void(result<std::uint64_t>)> then,
                                  milliseconds timeout = std::chrono::seconds(10));

  /// Calls `look` on this thread, once the state has every command that was answered anywhere before this
  /// call. So the read is linearizable. No command is applied and no other `look` runs meanwhile. Errors:
  /// not_primary, timed_out, closed, internal (`look` has thrown).
  result<void> read(const std::function<void()>& look, milliseconds timeout = std::chrono::seconds(10));
  /// The same in another mode.
  result<void> read_with(read_mode how, const std::function<void()>& look,
                         milliseconds timeout = std::chrono::seconds(10));
  /// Like `read`, but returns at once. Unless it returns an error, a thread of the service calls `look` if it
  /// can, and then `then` once. Errors: window_full (16,384 reads wait), closed.
  result<void> read_async(std::function<void()> look, completion then,
                          milliseconds timeout = std::chrono::seconds(10));

  /// In `apply`: the position of the command in the group's log. In `look`: that of the state. Elsewhere 0.
  [[nodiscard]] static position_t position() noexcept;
  /// Likewise the group's time, which is the same at all members and never goes back. It stays at 0 unless
  /// the program has a `state_machine::group_time_step`.
  [[nodiscard]] static std::chrono::sys_time<milliseconds> time() noexcept;

  /// Writes a snapshot to the file `path`, and returns its position. It has every command that was answered
  /// before this call. An earlier backup of that name is replaced when the new one is complete. Errors:
  /// bad_option (the path), bad_file, not_primary, timed_out, refused (this member differs from most),
  /// closed.
  result<recovered_position> back_up(const std::string& path, milliseconds timeout = std::chrono::hours(1));

  /// Blocks until the service has ended, and returns why, unless that was `stop` or `host::stop`. It ends by
  /// itself if this member is evicted or overruled (see `farewell`), or if `apply` or `restore` fails. After
  /// any other loss of its place it joins again.
  result<void> wait();
  /// Leaves the group within `timeout`, writes a snapshot, and returns like `wait`. Errors: also bad_file (no
  /// snapshot was written).
  result<void> stop(milliseconds timeout = std::chrono::seconds(10));
  /// Like `stop`, but returns at once. Once the service has ended, its destructor does not block.
  result<void> begin_stopping(milliseconds timeout = std::chrono::seconds(10));
  /// Blocks until `what` is so, at most `timeout`. Only errc::timed_out means that it may still come. Other
  /// errors say why the service has ended: those of `start` and `stop`, not_primary (it found no group within
  /// `pc.wait_prim_timeout`), closed.
  result<void> wait(until what, milliseconds timeout);
  /// The same, but it returns at once. Unless it returns an error, it calls `then` once: before it returns if
  /// there is nothing to wait for, and otherwise on a thread of the service.
  result<void> wait_async(until what, completion then, milliseconds timeout = no_limit);

  /// See `group::current_view`. Nothing while this member joins again.
  [[nodiscard]] std::optional<view> current_view() const;
  /// See `group::prometheus`; it adds the metrics `hauberk_service_…`. Empty while this member joins again.
  [[nodiscard]] std::string prometheus() const;
  /// See `group::set_options`. The options stay in force when this member joins again.
  result<void> set_options(std::string_view options, milliseconds timeout = std::chrono::seconds(30));
  /// See `group::evict`.
  result<void> evict(std::string_view name, std::string_view why,
                     milliseconds timeout = std::chrono::seconds(10));
  /// See `group::allow`.
  result<void> allow(std::string_view name, milliseconds timeout = std::chrono::seconds(10));
  /// See `group::transfer_leadership`.
  result<void> transfer_leadership(std::string_view name, milliseconds timeout = std::chrono::seconds(10));
  /// See `group::report_problem`. The text stays when this member joins again. Never waits.
  result<void> report_problem(std::string_view text);
  /// Likewise `group::report_task`.
  result<void> report_task(std::string_view text, bool is_finished = false);

 private:
  class impl;
  explicit service(std::shared_ptr<impl> inside) noexcept;
  std::shared_ptr<impl> impl_;
};

}  // namespace hauberk
