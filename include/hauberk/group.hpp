// A group: join it, broadcast messages, receive one ordered stream of messages and views, leave. The calls
// use only standard library types. They may come from any thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/config.hpp"
#include "hauberk/events.hpp"
#include "hauberk/export.hpp"
#include "hauberk/host.hpp"
#include "hauberk/metrics.hpp"
#include "hauberk/result.hpp"
#include "hauberk/stream.hpp"
#include "hauberk/types.hpp"

namespace hauberk {

/// Writes the next bytes of a payload to the beginning of `into`, and returns how many. 0 ends the payload.
using payload_source = std::function<result<std::size_t>(std::span<std::byte> into)>;

/// Calls `take` for each position that this node's history file has from `first` on, in order. The file may
/// begin later than that. A `message` has the `member::id` of its sender in the place of the name, and is
/// valid during the call. All other positions are a `filler`, which has the view if there is one. Errors:
/// bad_file, refused (the file is damaged).
using history_reader =
    std::function<result<void>(position_t first, const std::function<void(const event&)>& take)>;
/// For a program that needs earlier events to continue from its recovered position: see `group::join`.
using history_replay = std::function<bool(const history_reader& read)>;

/// Membership handle. Movable, not copyable. Every function may be called from any thread, `receive` from one
/// thread at a time.
///
/// Destroying it without `leave` looks like a crash to the other members. The destructor waits for the
/// library's threads. It does not wait for a thread that still looks up a host name: that thread ends by
/// itself within seconds. With `host::thread_begins`, `thread_ends` or `execute` it waits for that one, too.
///
/// After `fork` the group stays with the parent process. In the child the handle is closed, and destroying it
/// does nothing. The child keeps no lock, port or link. A group that is still open when the process ends
/// (`exit`, a return from `main`) is closed before any object is destroyed that existed when the group was
/// joined.
class HAUBERK_API group {
 public:
  /// Opens the listening port and joins the group. `receive` then returns first the events that this node
  /// missed, then the view that admits it.
  ///
  /// With `pc.wait_prim=yes` (default) `join` blocks until that view, at most `pc.wait_prim_timeout`, and
  /// returns an error if this node cannot join. It returns earlier if the missed events fill the queue of
  /// `receive`. With `pc.wait_prim=no` it returns at once, and joining goes on in the background. If joining
  /// fails after `join` has returned, `receive` returns a farewell.
  ///
  /// `recovered` is what `applied` returned for the stored state; leave it out if there is no state. A
  /// program that has never passed one, nor called `applied` or `saved`, begins after a restart where its own
  /// history file begins. Errors: bad_file, bad_certificate, bad_option, address_in_use, bad_address,
  /// name_in_use, refused, state_transfer_needed, evicted (the name is banned: see `allow`), interrupted
  /// (`host::stop`), timed_out (the text says what each peer answered).
  static result<group> join(const config& options, std::optional<recovered_position> recovered = std::nullopt,
                            host hooks = {});
  /// The same, but first calls `replay` on this thread, which may read this node's history file. It is called
  /// only if that file has the position `recovered` of the same history, and not after a copy of the state.
  ///
  /// Return true if the program can apply the events behind `recovered` without help from other members. A
  /// group that died then goes on from the end of this file, also with `host::needs_copy`, and so does a new
  /// history that `pc.bootstrap` begins here. `receive` returns the events behind `recovered` as usual. They
  /// are not always those that `read` gave, since a running group may have gone on without them. In a
  /// durable group the file keeps what was read until `saved` says otherwise.
  static result<group> join(const config& options, std::optional<recovered_position> recovered, host hooks,
                            const history_replay& replay);

  /// For long work before `join`, such as loading a large state. Calls `work` on this thread. If that takes
  /// more than a second, the node opens its port meanwhile, so that `hauberk status` and the monitor show
  /// `host::activity` and do not call the node missing. Errors: internal (`work` has thrown).
  static result<void> prepare(const config& options, host hooks, const std::function<void()>& work);

  /// The moved-from handle is closed.
  group(group&&) noexcept;
  group& operator=(group&&) noexcept;
  ~group();

  /// Copies `payload` and queues it for total order. Never blocks. Another thread may receive the message
  /// before this call returns its ticket. Errors: not_primary, window_full, payload_too_large, refused (this
  /// node is an arbitrator), closed.
  result<ticket_t> broadcast(std::span<const std::byte> payload);
  /// The same for text. The receiver reads it with `message::text`.
  result<ticket_t> broadcast(std::string_view text) { return broadcast(std::as_bytes(std::span(text))); }
  /// The same for many payloads: all are accepted, or none. The first has the returned ticket, the second
  /// that number plus 1, and so on.
  result<ticket_t> broadcast(std::span<const std::span<const std::byte>> payloads);
  /// Like `broadcast` of one payload, and `cookie` comes back in its `message` or `outcome`. So the receiving
  /// thread can tell whose it is, also before this call has returned.
  result<ticket_t> broadcast(std::span<const std::byte> payload, cookie_t cookie) {
    return broadcast_gathered({&payload, 1}, cookie);
  }
  /// The same for one payload that consists of `parts`, one behind the other. Each byte is copied once.
  result<ticket_t> broadcast_gathered(std::span<const std::span<const std::byte>> parts, cookie_t cookie = 0);
  /// Like `broadcast`, but it does not wait for slow applications. For the few messages that
  /// an application itself may be waiting for, such as votes.
  result<ticket_t> broadcast_urgent(std::span<const std::byte> payload, cookie_t cookie = 0);
  /// Broadcasts a payload of any size. No member has to hold all of it in memory: the group reads `source`
  /// piece by piece, and members receive fragments (see `fragment`), with other messages between them.
  ///
  /// Blocks until all fragments are committed, and returns the position of the last one. Another thread has
  /// to call `receive` meanwhile. `timeout` limits the wait for each fragment, not for the whole payload. A
  /// second call waits until the first has ended. All members need a version that has this call. Errors:
  /// those of `source` and `broadcast`, timed_out, interrupted. After an error the payload is void, unless
  /// the text says that it may still come.
  result<position_t> broadcast_from(const payload_source& source,
                                    std::chrono::milliseconds timeout = std::chrono::seconds(30));
  /// Blocks until a broadcast of `bytes` fits the send window, at most `timeout`. Errors: not_primary,
  /// timed_out, payload_too_large (it will never fit), closed.
  result<void> wait_writable(std::size_t bytes, std::chrono::milliseconds timeout);
  /// Blocks until this node has a quorum, at most `timeout`. Call it before you retry after not_primary.
  /// Errors: timed_out, closed.
  result<void> wait_primary(std::chrono::milliseconds timeout);

  /// Blocks until there is an event, and returns it. Calling `receive` again invalidates the previous event's
  /// payload. After a farewell it returns nothing.
  std::optional<event> receive();
  /// The same, for at most `timeout`. Returns nothing when the time is over, and after a farewell (`closed`
  /// tells the two apart).
  std::optional<event> receive(std::chrono::milliseconds timeout);
  /// Keeps the payload of the message that `receive` returned last valid as long as the result lives, also
  /// after the group is destroyed. Nothing is copied. Call it on the receiving thread; any thread may drop
  /// the result. It is null after any other event. A payload shares its memory with its neighbours, usually
  /// 272 KiB, and all of that is kept: copy small ones instead.
  [[nodiscard]] std::shared_ptr<const void> hold() const;
  /// The position to store with the application's state, once the last event from `receive` is applied.
  /// `join(options, position)` then continues with the next event. The next `receive` moves the position on,
  /// so call `applied` before it, on the same thread. Before the first event it is where `join` started:
  /// `recovered`, or the position of the copy that `host::take_state` took.
  [[nodiscard]] recovered_position applied() const;

  /// Waits until every accepted broadcast is ordered, then leaves. After `timeout` it gives up, and this node
  /// is out as if it had crashed. The farewell comes through `receive`. Errors: timed_out, closed.
  result<void> leave(std::chrono::milliseconds timeout = std::chrono::seconds(10));
  /// Returns a position that covers everything committed anywhere before this call. A quorum confirms it, or
  /// a lease (`gcs.read_lease`). Apply all events up to it, then read: the read is linearizable. Errors:
  /// not_primary, timed_out, closed.
  result<position_t> fence(std::chrono::milliseconds timeout = std::chrono::seconds(10));

  /// Opens a stream of bytes to the member called `member`. Its application gets the other end as an event,
  /// with `purpose` (at most 255 bytes). Blocks until that application has begun to use it, at most
  /// `timeout`. Errors: bad_option (no link with a member of that name), refused (by that node, or by its
  /// application: the text says which), timed_out, closed.
  result<stream> open_stream(std::string_view member, std::string_view purpose,
                             std::chrono::milliseconds timeout = std::chrono::seconds(10));

  /// Declares this member and those that it reaches to be the group, although they have no quorum
  /// (`pc.bootstrap=yes` while running). The view number rises by 2^32.
  ///
  /// Use it only if the others are gone for good. If they still run there are two primaries, and what the
  /// others commit from then on is discarded. Once the two sides see each other, those of the others that
  /// have committed something since then get a farewell with state_transfer_needed. The rest join this side.
  ///
  /// Errors: refused (this member is primary, or in no group, or another member in reach has more: the text
  /// says which), timed_out, closed.
  result<void> force_primary(std::chrono::milliseconds timeout = std::chrono::seconds(10));
  /// `force_primary` for a group that has split in two. It is refused unless this member and those that it
  /// reaches have exactly half of the weight, and this is the one of them that the others follow. So all
  /// members may call it. If the other half does the same, there are two groups for good.
  result<void> force_half(std::chrono::milliseconds timeout = std::chrono::seconds(10));
  /// Changes the weight of the member called `name` (this one or another) to 0 to 255. A new view puts it in
  /// force. 0 makes the member an observer: it gets all messages and has no vote. If the weight was 0, the
  /// member first has to catch up, and a second view gives it the new weight. Blocks until the first view is
  /// committed, at most `timeout`. Errors: bad_option (no such member), refused (no member with a weight
  /// would be left), not_primary, timed_out (the change may still happen), closed.
  result<void> set_weight(std::string_view name, unsigned weight,
                          std::chrono::milliseconds timeout = std::chrono::seconds(10));

  /// Makes the member called `name` the leader, as before maintenance of the one that leads now. Commits
  /// pause for the election, and no broadcast is lost. For ten minutes no member takes over because it sends
  /// more. Blocks until that member leads, at most `timeout`. Errors: bad_option (no such member), refused
  /// (it cannot lead, or a member has an older version: the text says which), not_primary, timed_out (it may
  /// still happen), closed.
  result<void> transfer_leadership(std::string_view name,
                                   std::chrono::milliseconds timeout = std::chrono::seconds(10));

  /// Removes the member called `name` at once. No node with that name can join until `allow`. A member that
  /// still answers is told first. Its application gets a farewell with errc::evicted, this node's name and
  /// `why` (at most 255 bytes). A member that does not answer is removed as soon as it can no longer be
  /// primary. `name` may also be a former member, or a keeper that is away. Blocks until the view without it
  /// is committed, at most `timeout`. Errors: bad_option (no such member), refused (no voting member with
  /// data would be left, or too many names are banned), not_primary, timed_out (it may still happen), closed.
  result<void> evict(std::string_view name, std::string_view why,
                     std::chrono::milliseconds timeout = std::chrono::seconds(10));
  /// Lifts the ban on `name`, and admits the next node that connects with that name within an hour. Errors:
  /// not_primary, timed_out (both concern only the ban), closed.
  result<void> allow(std::string_view name, std::chrono::milliseconds timeout = std::chrono::seconds(10));

  /// Changes an option while the node runs. `hauberk options` and docs/reference/options.md say what each
  /// option means, and whether it changes "for the group", "at once", "by a reload" or only "at the start".
  ///
  /// For the group: blocks until the change is in force at all members or is aborted (see `policy`), at most
  /// `timeout`. `socket.ssl` changes from no to yes, never back. All members need the files for the new
  /// settings before the call. If several members change options at the same time, all changes take effect;
  /// if they change the same option, one of the values wins. Errors: bad_option, bad_file, bad_certificate
  /// (this node cannot do it), refused (the text names the member that cannot, and why), not_primary,
  /// timed_out (the change may still happen), superseded (other members kept changing the policy), closed.
  /// `pc.weight` is the same as `set_weight` for this member.
  ///
  /// At once: the change affects only this node. `repl.max_ws_size` changes only for its own broadcasts, and
  /// at most to the value that it started with. `gmcast.allowed` and the `handshake` options apply to new
  /// connections; a peer that is no longer allowed also loses its link. `gmcast.isolate=1` is `isolate`, and
  /// 0 is `reconnect`. `pc.bootstrap=yes` is `force_primary`.
  ///
  /// By a reload: the option names a file. The next `reload` or the next change of a group option reads it.
  /// `socket.ssl_reload=1` is `reload`. With `socket.ssl_watch=yes` the node reloads by itself whenever one
  /// of these files changes.
  ///
  /// Errors: bad_option (unknown, or it cannot change while the node runs), bad_file, bad_certificate,
  /// refused (a plaintext group has no certificates), closed.
  result<void> set_option(std::string_view key, std::string_view value,
                          std::chrono::milliseconds timeout = std::chrono::seconds(30));
  /// `set_option` for several options: `key=value; key=value`. It ignores those that are written as `options`
  /// has them, and those that `config::parse` ignores.
  ///
  /// All are checked first, and those of the group change in one step. If a key or a value is wrong, or a
  /// member cannot take the change, nothing changes. Files are checked only if this call loads them, as with
  /// `socket.ssl_reload=1`. Only these can fail after others have changed: the proposal of new CAs by
  /// `socket.ssl_reload`, `pc.weight`, and `pc.bootstrap`. Errors: as `set_option`.
  result<void> set_options(std::string_view options,
                           std::chrono::milliseconds timeout = std::chrono::seconds(30));
  /// Reads certificate, key, CAs and revocation lists from their files again. All files are checked first; if
  /// one is wrong, the old ones stay in force. Then each peer is checked again: one whose certificate is
  /// revoked, or whose CA is no longer trusted, loses its link at once. All other links are replaced one by
  /// one within about 12 s. The view does not change, and no message is lost. New trusted CAs are a change of
  /// the whole group, as above: all members need them on file. Errors: bad_file, bad_certificate, refused (a
  /// plaintext group has no certificates), closed.
  result<void> reload(std::chrono::milliseconds timeout = std::chrono::seconds(30));
  /// `set_option` for several options of the group at once: `key=value; key=value`. With `is_trial` every
  /// member tries the new settings, and nothing changes. `socket.ssl_anchors=file` means the trusted CAs in
  /// this node's file. Returns a sentence for people that says what has changed.
  result<std::string> change_policy(std::string_view options, bool is_trial = false,
                                    std::chrono::milliseconds timeout = std::chrono::seconds(30));

  /// The value in force now, including changes made by other members. Errors: bad_option, closed.
  [[nodiscard]] result<std::string> get_option(std::string_view key) const;
  /// All options in force, as `key = value; key = value; `, which `config::parse` reads. They contain no
  /// passphrase.
  [[nodiscard]] std::string options() const;

  /// Closes all links and the listening port at once. To the other members this node looks dead. `reconnect`
  /// brings it back. Async-signal-safe: call it in the signal handler of a crash, and the others need not
  /// wait until the system has written the process's memory to the disk. Do not call it while the group is
  /// moved or destroyed.
  void isolate() noexcept;
  /// Ends `isolate`: this node opens its port and its links again, and catches up. Errors: closed.
  result<void> reconnect();

  /// Call it with true before the application stops receiving for a long time, as for a backup. This member
  /// keeps its vote and nobody waits for it: its events wait on disk, beside the history file, up to
  /// `gcache.spool_size`. Beyond that, or without a history file, `gcs.fc_policy` acts as usual. After a call
  /// with false the others may be slowed down until this application has caught up. Errors: closed.
  result<void> set_desynced(bool is_desynced);

  /// Tells operators why this application cannot work although it is a member. `hauberk status` at this node
  /// and the monitor show the text as a problem, until a call with an empty one. Errors: closed.
  result<void> report_problem(std::string_view text);

  /// Tells operators of a long piece of work that each member does by itself, until a call with an empty
  /// text. `hauberk status` and the monitor show each text once, with the members that still run it and those
  /// that have finished. It is no problem. They show the first 1024 bytes, with `?` for a control character
  /// such as a line feed. A member has one task, which the next call replaces. Never waits. Errors: closed.
  result<void> report_task(std::string_view text, bool is_finished = false);

  /// For an application that leaves out all messages from `first` on. The node copies
  /// them from its history file into a file `lost-…`, and logs an error that names it. Errors: closed.
  result<void> save_left_out(position_t first);
  /// The same for the messages from `first` to `last`.
  result<void> save_left_out(position_t first, position_t last);

  /// For a program that applies events some time after `receive`. The library calls `ask` from its own
  /// thread, very often, until the group is destroyed; it must not block or use the group. By the answers it
  /// measures how long this member is behind (`gcs.max_lag`). Without this call, what was received counts as
  /// applied. Errors: closed.
  result<void> watch_progress(std::function<application_progress()> ask);

  /// In a durable group: says that the application's state up to `position` is on its disk. The history
  /// file keeps all that follows, and grows beyond `gcache.size` for that. Call it before the first `receive`
  /// with the recovered position, and then after each save. Without it, what was delivered counts as saved.
  /// It does not wait, and does nothing in other groups. Errors: closed.
  result<void> saved(position_t position);

  /// Whether `receive` has returned the farewell.
  [[nodiscard]] bool closed() const noexcept;
  /// The newest view that was delivered, with `primary` as it is now. Nothing before the first view.
  [[nodiscard]] std::optional<view> current_view() const;
  /// The link matrix as last reported: one cell for each ordered pair of members of `current_view`, row by
  /// row.
  [[nodiscard]] std::vector<link_row> links() const;
  /// What this node has counted and measured since `join`.
  [[nodiscard]] hauberk::metrics metrics() const;
  /// One metric by its name for Prometheus, such as `hauberk_members`, including those that the struct
  /// `metrics` does not have. Times are in seconds. For a histogram, append `_count` or `_sum` to the name. A
  /// metric with a label is the sum of its samples, and a value that is not known is 0. Errors: bad_option
  /// (unknown name), closed.
  [[nodiscard]] result<double> metric(std::string_view name) const;
  /// All metrics as text for a Prometheus server, in the form of `metrics::prometheus`.
  [[nodiscard]] std::string prometheus() const;
  /// The port that this node listens on (useful if the option says port 0).
  [[nodiscard]] std::uint16_t port() const noexcept;

  // For programs that must not block, such as those on an event loop. (`asio.hpp` is ready-made for
  // Boost.Asio.) Each of these calls returns at once. It calls the given function once, from the same or
  // another thread, at the latest when the group is destroyed. That function must not block or use the group.

  /// Calls `then` when `receive` would not wait. Call it like `receive`, from one thread at a time.
  void call_when_receivable(std::function<void()> then) noexcept;
  /// Calls `then` when `wait_writable` would not wait.
  void call_when_writable(std::size_t bytes, std::function<void()> then) noexcept;
  /// Calls `then` when `wait_primary` would not wait.
  void call_when_primary(std::function<void()> then) noexcept;
  /// Like `broadcast`, and calls `ended` when it is known how the broadcast ended. If this call returns an
  /// error, `ended` is not called. Another part of the program has to call `receive`: while its queue is
  /// full, no broadcast ends.
  result<ticket_t> broadcast(std::span<const std::byte> payload, std::function<void(const outcome&)> ended);
  /// Like `fence`, and calls `answer` with the result.
  void fence(std::function<void(result<position_t>)> answer) noexcept;
  /// Like `open_stream`, and calls `answer` with the result.
  void open_stream(std::string_view member, std::string_view purpose, std::chrono::milliseconds timeout,
                   std::function<void(result<stream>)> answer) noexcept;
  /// Like `leave`, and calls `answer` with the result.
  void leave(std::chrono::milliseconds timeout, std::function<void(result<void>)> answer) noexcept;
  /// Begins to leave, without a time limit. The farewell comes through `receive`. Without a quorum it never
  /// comes, so prefer the call with a `timeout`.
  result<void> begin_leaving();
  /// The same, but after `timeout` this node is out as if it had crashed, and the farewell says so. Call it
  /// again to shorten the time.
  result<void> begin_leaving(std::chrono::milliseconds timeout);

 private:
  class impl;
  explicit group(std::unique_ptr<impl> inside) noexcept;
  std::unique_ptr<impl> impl_;
};

}  // namespace hauberk
