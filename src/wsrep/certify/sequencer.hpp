// Turns the group's events into the sequence that a server applies: each transaction with its verdict, the
// same at all servers. What cannot be judged yet is held back, with all that follows. No thread, file or
// clock: the simulator runs it.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "hauberk/events.hpp"
#include "wsrep/certify/certifier.hpp"
#include "wsrep/certify/checkpoints.hpp"
#include "wsrep/certify/cut_change.hpp"
#include "wsrep/certify/refusals.hpp"
#include "wsrep/certify/replay.hpp"
#include "wsrep/certify/roll_call.hpp"
#include "wsrep/certify/write_set.hpp"

namespace hauberk::wsrep {

/// A message, but for its content.
struct ordered {
  position_t at = 0;
  std::string_view sender;
  bool is_mine = false;
};

/// Who gets the sequence, in order. Positions that are left out have nothing, and a view follows them.
class sequence_taker {
 public:
  sequence_taker() = default;
  sequence_taker(const sequence_taker&) = delete;
  sequence_taker& operator=(const sequence_taker&) = delete;
  virtual ~sequence_taker() = default;

  /// There is nothing at this position.
  virtual void take_nothing(position_t at) = 0;
  /// A message that is neither a transaction nor a part of one.
  virtual void take_note(const ordered& one, const received_set& got) = 0;
  virtual void take_set(const ordered& one, const received_set& got, const judgement& judged) = 0;
  /// A message of this server that the group has skipped: no server applies it.
  virtual void take_skipped(const received_set& got) = 0;
  /// As the group gives it: one without a quorum, and one that comes back with it, have no new position.
  virtual void take_view(const view& now) = 0;
  /// One that this server was not in.
  virtual void take_past_view(const view& then) = 0;

  /// The stream cannot continue the data, or, behind what was just taken, can again.
  virtual void set_apart(bool is_so) = 0;
  /// Before the view at this position, behind which all other servers take a copy of these data.
  virtual void begin_alone(position_t /*at*/) {}
  /// The sequence has ended: this server has to leave, and to take a copy.
  virtual void need_copy(const std::string& why) = 0;
  /// A skip voids transactions from there on, which may have been acknowledged.
  virtual void save_left_out(position_t /*first*/, position_t /*last*/) {}
  /// What was done since nothing moved.
  virtual void warn(const std::string& what) = 0;
  /// Why nothing moves; empty once that is over.
  virtual void tell_wait(const std::string& why) = 0;
  /// An operator has said that no other server has more.
  [[nodiscard]] virtual bool is_chosen() const { return false; }
  /// The group goes on from the data of this server only if it is chosen.
  [[nodiscard]] virtual bool is_unverified() const { return false; }
  /// False: that choice must not cost another server its data (`pc.overrule=no`).
  [[nodiscard]] virtual bool may_overrule() const { return true; }
  /// The group has only just begun: servers that have waited for it may not be in yet.
  [[nodiscard]] virtual bool expects_joiners() const { return false; }
  /// No member can certify what comes next. True: this server leaves, and comes back with a copy or an index.
  [[nodiscard]] virtual bool tries_again() { return false; }
  /// The history file keeps all that a replay needs. A client may then have been told OK for a transaction
  /// that no server has in its tables.
  [[nodiscard]] virtual bool keeps_history() const { return false; }
};

/// The same at all servers. The simulator has small ones.
struct certify_sizes {
  index_limits index{};
  checkpoint_interval checkpoints{};
};

class sequencer {
 public:
  sequencer(sequence_taker& to, refusals_to_tell& known, const certify_sizes& sizes = {})
      : to_(to), known_(known), certifier_(sizes.index), checkpoints_(sizes.checkpoints) {}

  /// Where the server's data are; 0: the group begins with this server.
  void start(position_t upto, bool is_apart);
  /// Right after `start`, and after that of `known`: it judges by itself from the first event on.
  void resume(rebuilt_index from);
  /// Right after `start`: that is why its data are apart. `is_forced`: an operator has chosen them.
  void resume(const cut_change& cause, bool is_forced = false);

  // The group's events.
  /// `got` is what `read` has made of `payload`.
  void take(const ordered& one, const received_set& got, std::span<const std::byte> payload);
  void take(const view& now);
  void take(const filler& none);
  /// The group's events do not lead on from these data: it takes no more of them.
  void give_up(const std::string& why);
  /// That server asks for a copy. False: this one has none to give. `has_given_up`: see `folder_state`.
  [[nodiscard]] bool take_request(const std::string& name, const std::optional<recovered_position>& has,
                                  bool has_given_up = false);

  /// What this server has to tell the others now; null: nothing. `refusals_to_tell::tell` adds the rest.
  [[nodiscard]] const wire::Message* note() const noexcept {
    return note_ && view_ != 0 && !is_over_ ? &*note_ : nullptr;
  }
  void note_sent() noexcept { note_.reset(); }
  /// The note with its skip will never be ordered. Only that is a reason for another one: two would void what
  /// lies between them.
  void lose_skip();

  /// A checkpoint, once, if one is due. Ask at each note: it may be saved when the tables have that position
  /// on the disk. The sequencer sees to it that a note comes.
  [[nodiscard]] std::optional<wire::Checkpoint> take_checkpoint() {
    return std::exchange(checkpoint_, std::nullopt);
  }

  /// It puts off a skip while joiners are expected. No event ends that, so call `go_on` now and then.
  [[nodiscard]] bool awaits_joiners() const noexcept { return awaits_joiners_; }
  void go_on();

  /// It certifies by itself, and holds nothing back.
  [[nodiscard]] bool is_sound() const { return stand() == wire::SOUND; }

  [[nodiscard]] certifier& index() noexcept { return certifier_; }

 private:
  struct kept_message {
    position_t at = 0;
    std::string sender;
    bool is_mine = false;
    cookie_t number = 0;
    lasting_bytes payload;
  };
  using kept = std::variant<kept_message, view, filler>;

  [[nodiscard]] wire::Stand stand() const;
  void foresee(const view& now, bool is_own);
  void hear_skip(const ordered& one, const wire::Skip& said);
  void answer();
  void find_way_out();
  void send_skip(position_t from, const std::string& lack);
  [[nodiscard]] bool holds_transaction_from(position_t first) const;
  void judge_ahead();
  [[nodiscard]] std::optional<bool> verdict_told(position_t at) const;
  [[nodiscard]] std::optional<position_t> void_from();
  /// A skip of its own lets a server that is apart go on.
  [[nodiscard]] bool is_stuck() const { return is_apart_ && skips_.empty(); }

  // Each false where it cannot be judged until others tell more.
  bool handle(const ordered& one, const received_set& got);
  bool handle(const kept_message& one);
  bool handle(const view& now);
  bool handle(const filler& none);

  [[nodiscard]] bool is_skipped(position_t at) const;
  void skip(const ordered& one, const received_set& got);
  void enter(const view& now);
  void advance(position_t at, bool is_refused);
  void consider_checkpoint(const ordered& one, const received_set& got, std::size_t bytes);

  sequence_taker& to_;
  refusals_to_tell& known_;
  certifier certifier_;
  refusals_heard heard_;
  roll_call others_;
  std::deque<kept> kept_;  // from the first one on that cannot be judged yet
  position_t last_ = 0;    // that was handed on
  position_t newest_ = 0;  // that was received
  /// Before this it certifies nothing by itself: others rely on its answer that it cannot.
  position_t whole_from_ = 0;

  sender_numbers senders_;

  checkpoints checkpoints_;
  std::optional<wire::Checkpoint> checkpoint_;  // until it is taken

  std::map<position_t, position_t> skips_;  // from the first up to the second
  view last_view_;                          // that was handed on, or skipped
  bool is_in_last_view_ = false;
  bool awaits_joiners_ = false;
  std::optional<position_t> cut_at_;  // see `cut_change`
  std::deque<position_t> untold_;     // with `cut_at_`: transactions whose verdicts it may lack
  std::uint64_t skipped_for_ = 0;     // the view for which this server has sent one

  std::uint64_t view_ = 0;  // the newest with a quorum; 0 while there is none
  bool is_alone_ = false;   // in that, but for arbitrators
  wire::Stand answered_ = wire::UNTOLD;
  std::optional<wire::Message> note_;
  way_out awaited_;
  bool is_apart_ = false;
  bool is_behind_unsure_skip_ = false;  // it has not seen the admitting view before that
  bool is_over_ = false;
};

}  // namespace hauberk::wsrep
