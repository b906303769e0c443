// A node, as the application's threads use it: every call is for any thread, `take` for one at a time. The
// strand does the work (core.hpp). Calls reach it through its inbox, and through parts that are safe for
// all threads.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>

#include "engine/core.hpp"
#include "engine/streams/donors.hpp"

namespace hauberk::engine {

class engine final : core {
 public:
  /// Reads the files, binds the port and starts to bootstrap or join in the background. Errors: bad_file,
  /// bad_certificate, bad_option, address_in_use, bad_address, internal.
  static result<std::unique_ptr<engine>> start(settings of);
  /// Ends at once: to the other members this is a crash, unless `leave` succeeded before.
  ~engine() override;
  /// The same, but for this object, in which other threads may still be: for the end of the process.
  void halt();

  /// Blocks until this node is in a primary view, or has more to deliver before that than the queue takes, or
  /// has failed for good. Errors: what the group answered; timed_out with what every address answered.
  result<void> wait_primary(std::chrono::milliseconds timeout) { return waits_.wait_primary(timeout); }
  /// See `submissions::add`.
  result<std::uint64_t> broadcast(std::span<const std::span<const std::byte>> payloads,
                                  const std::function<void(std::uint64_t ticket)>& note = {});
  /// See `submissions::add_gathered`.
  result<std::uint64_t> broadcast_gathered(std::span<const std::span<const std::byte>> parts,
                                           const std::function<void(std::uint64_t ticket)>& note = {},
                                           bool is_urgent = false);
  result<void> wait_writable(std::uint64_t bytes, std::chrono::milliseconds timeout) {
    return submissions_.wait_writable(bytes, timeout);
  }
  /// Until this node has a quorum, again and again: broadcasts are taken then. Errors: closed, timed_out.
  result<void> wait_quorum(std::chrono::milliseconds timeout) { return submissions_.wait_quorum(timeout); }
  [[nodiscard]] std::uint64_t payload_bytes_max() const { return submissions_.payload_bytes_max(); }
  /// Nothing is accepted any more: it leaves, or has left.
  [[nodiscard]] bool is_closed() const { return submissions_.is_closed(); }
  /// The host wants no more waiting.
  [[nodiscard]] bool is_interrupted() const { return submissions_.is_interrupted(); }
  /// Fills `into`, which must be done with, with what was delivered since; false when `timeout` passed first.
  bool take(batch& into, std::chrono::milliseconds timeout);
  result<void> leave(std::chrono::milliseconds timeout);
  result<position_t> fence(std::chrono::milliseconds timeout);
  result<void> force_primary(std::chrono::milliseconds timeout, bool only_half = false);
  /// Asks the group for the change that `make` (called on the strand) makes of the view in force; waits until
  /// a view has it. Errors: what `make` or the group answered; not_primary, timed_out, closed.
  result<std::string> change(changes::maker_t make, std::chrono::milliseconds timeout);
  /// Asks the group for the policy in force with these options changed, after a look whether this node could
  /// carry it out. Waits until it is in force or has come to nothing. Errors: as `change`, bad_option,
  /// bad_file, bad_certificate.
  result<std::string> change_policy(const wish& wanted, bool is_trial, std::chrono::milliseconds timeout);

  /// Loads the files again and, when all of it is good, judges every peer by them and makes every link anew.
  /// Errors: as for `start`, and refused in a plaintext group; then nothing has changed. Other trust anchors
  /// are proposed to the group, then: errors as `change_policy`.
  result<void> reload(std::chrono::milliseconds timeout);
  /// From the next time on that the files are loaded.
  void set_file(std::string tls::settings::*which, std::string path) {
    files_.set_file(which, std::move(path));
  }
  /// `reload` by itself whenever one of the files changes, or no longer.
  result<void> watch(bool wanted) { return files_.watch(wanted); }

  /// A stream with the member called `member`, once its application has taken it. Errors: bad_option (no
  /// link with it), refused, timed_out, closed.
  result<std::shared_ptr<byte_stream>> open_stream(const std::string& member, const std::string& purpose,
                                                   std::chrono::milliseconds timeout) {
    return streams_.open(member, purpose, timeout, false);
  }
  /// A stream with a member that brings a copy of its application's state (`byte_stream::brings`). Busy
  /// members are asked again and again: for `timeout`, and for `patience` where a live group has answered.
  /// Errors: timed_out, with what each one answered; closed.
  result<std::shared_ptr<byte_stream>> ask_for_state(const donor_wishes& wishes,
                                                     std::chrono::milliseconds timeout,
                                                     std::chrono::milliseconds patience) {
    return copies_.ask(wishes, timeout, patience);
  }
  /// By its state file at the start, or else by the history file of one that is no guest, a durable group
  /// counts on this node's history file.
  [[nodiscard]] bool was_keeper() const;
  /// Of the state that it has started with: see `replica::last_message_in`.
  [[nodiscard]] recovered_position last_message_of_state() const { return last_message_of_state_; }
  /// By its state file it was a member, and has not left.
  [[nodiscard]] bool has_crashed() const { return kept_.has_crashed(); }
  /// What the state file said at the start.
  [[nodiscard]] const replica::record& begun_with() const { return kept_.begun_with(); }

  // The same for who must not wait: each returns at once. `then` and `answer` are called once, from this call
  // or from another thread, at the latest when this ends; they must not wait either.
  result<std::uint64_t> broadcast(std::span<const std::byte> payload, ticket_ends::listener ended);
  void call_when_writable(std::uint64_t bytes, std::function<void()> then) {
    submissions_.call_when_writable(bytes, std::move(then));
  }
  void call_when_quorum(std::function<void()> then) { submissions_.call_when_quorum(std::move(then)); }
  void call_when_filled(std::function<void()> then) { delivery_.call_when_filled(std::move(then)); }
  void fence(fences::answer_t answer);
  void open_stream(const std::string& member, const std::string& purpose, std::chrono::milliseconds timeout,
                   const stream_links::answer_t& answer) {
    streams_.open(member, purpose, timeout, {}, answer);
  }
  result<void> begin_leaving();
  using core::abandon;
  /// After `timeout` as if by a crash; also where leaving has begun before.
  result<void> begin_leaving(std::chrono::milliseconds timeout);
  /// The same, and calls `answer` when this node is out.
  void leave(std::chrono::milliseconds timeout, std::function<void(result<void>)> answer);

  /// The next node of that name is admitted.
  void invite(std::string name);
  [[nodiscard]] bool knows(const std::string& name) const { return roster_.knows(name); }
  /// What strangers may cost and who is allowed, from now on; who has a link and is not allowed any more
  /// loses it.
  void set_entry(entry_rules rules) { greetings_.set_entry(std::move(rules)); }
  /// The rest that a node may change for itself (tuning.cpp): in force when it returns. Errors: bad_option,
  /// closed.
  result<void> tune(settings wanted);
  /// Whether `tune` would take them. Errors: bad_option.
  [[nodiscard]] result<void> may_tune(const settings& wanted) const;
  /// The history file gets the key in that file. Errors: bad_file, refused, closed.
  result<void> change_history_key(const std::string& key_file);
  /// No links from now on; async-signal-safe.
  void isolate() noexcept { strand_.transport->isolate(); }
  using core::set_isolated;
  /// See `group::saved`.
  void note_saved(position_t position) { past_.own.note_saved(position); }
  /// The application has shown that it keeps a position: see `saved_state::keeps_position`.
  void note_keeps_position();
  /// For these five, see the calls of `group` with the same names.
  result<void> watch_progress(std::function<application_progress()> ask);
  result<void> set_desynced(bool is_desynced);
  result<void> save_left_out(position_t first, position_t last);
  result<void> report_problem(std::string text);
  result<void> report_task(std::string_view text, bool is_finished);
  [[nodiscard]] bool is_isolated() const { return strand_.transport->is_isolated(); }
  /// What the group's policy says, with this node's own files.
  [[nodiscard]] common_settings common() const { return guard_.in_force(); }

  [[nodiscard]] bool is_primary() const { return submissions_.is_primary(); }
  /// This and `linked` never wait for another thread: monitors call them, and some give up soon.
  [[nodiscard]] snapshot counted() const;
  /// What is known of the members' certificates and links; never null.
  [[nodiscard]] link_knowledge_ptr linked() const { return numbers_.links(); }
  /// The newest view in the log, committed or not; nothing before the first.
  [[nodiscard]] replica::view_ptr newest_view() const { return numbers_.view(); }
  [[nodiscard]] std::uint16_t port() const { return strand_.transport->port(); }
  [[nodiscard]] const std::string& group() const { return settings_.group; }
  [[nodiscard]] const std::string& name() const { return settings_.name; }

 private:
  explicit engine(settings of) : core(std::move(of)) {}
  void interrupt();
  /// For the strand. Errors: closed.
  result<void> post(task one);
  void give_up_leaving();

  std::atomic<bool> keeps_position_{false};
  std::optional<std::stop_callback<std::function<void()>>> on_stop_;  // ends all waits
};

}  // namespace hauberk::engine
