// What this node has committed, in a file. The strand decides here what goes into it, behind the delivery,
// and `history_writer` writes that on a thread of its own. After trouble with the disk the group goes on
// without the file. In a durable group the delivery waits for the file (history_keeping.cpp).
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "engine/history_file/history_writer.hpp"
#include "engine/history_file/past_source.hpp"
#include "engine/status/numbers.hpp"
#include "engine/strand.hpp"
#include "history/ring.hpp"
#include "net/worker.hpp"

namespace hauberk::engine {

/// Reads what stands in a file between two positions, a record at a time; on the file's thread.
class history_range {
 public:
  history_range(position_t first, position_t last) : next_(first), last_(last) {}

  [[nodiscard]] bool is_done() const { return next_ > last_; }
  /// Errors: the file cannot be used, or has that no more.
  [[nodiscard]] result<replica::past> next(const history::ring* all);

 private:
  position_t next_;
  const position_t last_;
  std::optional<history::ring::cursor> from_;
};

class history_file : engine_part {
 public:
  history_file(strand& strand, numbers& numbers, spool_space& space)
      : engine_part(strand), numbers_(numbers), writer_(settings_, space) {}

  /// Before the replica begins: whether it can be used. `decided`: the newest view that this node knew to be
  /// committed, if any. For `end` and the next, see `history_writer::open`.
  [[nodiscard]] bool open(replica::view_ptr decided, std::optional<position_t> end = {});
  [[nodiscard]] bool is_from_later_run() const { return writer_.is_from_later_run(); }
  /// Any other thread; it waits for the disk. See `change_history_key`.
  result<void> change_key(const std::string& key_file);
  /// Its thread ends, with a little time for what is still to be written. Whoever calls it has ended all
  /// streams.
  void stop();

  // The strand.

  void use(base::duration batch_delay) { batch_delay_ = batch_delay; }
  /// What it has behind `shared` is of a line that the group has not followed. Also before the replica
  /// begins.
  void forget(position_t shared);
  /// Before the replica begins: it has more than a state that was restored, and the group is to go on
  /// without.
  void forget_behind_backup(position_t backup);
  /// A peer is gone, and this node may be next: for a while entries are written at once.
  void hurry();
  /// Takes what was committed since the last time, once that is worth it.
  void feed();
  /// It is a keeper's, and `feed` would have nothing to write for a log that ends there.
  [[nodiscard]] bool has_all(position_t upto) const {
    return kept_.can_claim() && kept_.end.position == upto && !kept_.lacks_note(upto);
  }
  /// All of it: this node is out of its group.
  void feed_rest();
  /// What somebody else brings, see `past_sink`. What does not go on from the file is brought once more,
  /// later. `before`: as there; nothing if the donor has confirmed the end of this file.
  void take_brought(const replica::past& what, const replica::view_ptr& of, std::optional<uuid> before);
  /// False: the application must not get it yet, since a restart would go by what this file has instead.
  [[nodiscard]] bool has_compared(const replica::past& what, const replica::view_ptr& of, const uuid& before);
  /// Its end, if that lies before `state` in the same history, as after a crash; else `state`.
  [[nodiscard]] recovered_position short_of(const recovered_position& state) const;
  /// The disk is slow: nothing is taken for now.
  [[nodiscard]] bool is_behind() const;
  /// When something waits for `feed`.
  [[nodiscard]] base::time_point next_deadline() const;

  /// Once, when the log does not go on from the file: what lies between has to be brought, from behind that
  /// position on. Nothing is taken before `note_filled`.
  [[nodiscard]] std::optional<recovered_position> take_gap();
  /// False: nobody has it.
  void note_filled(bool is_filled);

  // In a durable group.

  /// It has an id, or is about to get one.
  [[nodiscard]] bool is_keeper() const { return !kept_.id.is_nil() || work_.count != 0; }
  /// As of its last sync.
  [[nodiscard]] const replica::file_state& kept() const { return kept_; }
  /// Up to here it is known to have entries that are stored.
  [[nodiscard]] position_t stored_upto() const;
  /// Before the replica begins. See `history::keeper::entry_of`.
  [[nodiscard]] history::state_entry entry_of(const recovered_position& applied, base::epoch_t newest) const {
    return writer_.entry_of(applied, newest);
  }
  /// Nothing is on its way to the disk, so it is what `kept` says.
  [[nodiscard]] bool is_at_rest() const { return work_.count == 0; }
  void relabel(const replica::label_file& what);
  /// Cuts the file, and then has `take_gap` ask for the rest.
  void begin_copy(const replica::copy_file& what);
  /// The node whose whole file is to fill the gap; empty = any member's stored entries will do.
  [[nodiscard]] const std::string& copied_from() const { return copied_from_; }
  /// Syncs the proof of the last sync, scrubs, repairs, and opens a file again that has failed.
  void handle_time();
  [[nodiscard]] base::time_point next_care() const { return std::min(care_.proves_at, care_.looks_at); }
  void warn_if_slow(base::duration patience);
  /// See `group::save_left_out`.
  void save_left_out(position_t first, position_t last);
  /// Any thread. See `group::saved`.
  void note_saved(position_t position) { writer_.note_saved(position); }
  void note_receiving() { writer_.note_receiving(); }

  /// Up to here this node has it, or will in a moment.
  [[nodiscard]] const recovered_position& newest() const { return fed_; }
  /// The same, as far as it is of the history of `by`.
  [[nodiscard]] position_t last_of(const replica::view& by) const;
  /// Of that, what is on its disk.
  [[nodiscard]] position_t last_written() const { return writer_.last(); }
  /// 0 = nothing may be read.
  [[nodiscard]] position_t first() const { return writer_.first(); }
  /// Since when it has what it begins with, as far as this process knows.
  [[nodiscard]] base::duration age() const {
    return first() == 0 ? base::duration{} : strand_.now - ages_.front().at;
  }
  /// It ends before the log begins, and asks the files of others for what lies between.
  [[nodiscard]] bool has_gap() const { return gap_ != gap::none; }
  /// False: it may soon have more than it says, since it is being filled, or was not compared with the group
  /// yet.
  [[nodiscard]] bool is_settled() const {
    return !writer_.is_open() || (gap_ == gap::none && (first() != 0 || fed_.position == 0));
  }
  /// Up to its last message, where that is more than `from` and the state file shows that the group went on
  /// from there; nil = no more.
  [[nodiscard]] recovered_position beyond(const recovered_position& from) const;
  /// From here on that includes the views behind the last message.
  void count_last_views() { counts_last_views_ = true; }
  /// Its first and its last position, if it has `point` and the state file shows that the group went on from
  /// there; else zeros.
  [[nodiscard]] std::pair<position_t, position_t> range_around(const recovered_position& point) const;
  [[nodiscard]] bool is_open() const { return writer_.is_open(); }
  /// When it was opened: it had its history from the beginning, and that had no message yet.
  [[nodiscard]] bool had_only_views() const { return opened_.first == 1 && opened_.last_message == 0; }
  /// When it was opened, of the group that the state file knows; 0 if there is none.
  [[nodiscard]] position_t last_message() const {
    return opened_.decided ? std::min(opened_.last_message, last_of(*opened_.decided)) : 0;
  }
  [[nodiscard]] bool had_message() const { return opened_.decided && opened_.last_message != 0; }
  /// Right after `open`, without a state file: the file's own views say whether it leads on from that state.
  /// Null if it does not.
  [[nodiscard]] replica::view_ptr adopt_own_line(const recovered_position& state);
  /// Right after `open`: see `claim::last_filed`.
  [[nodiscard]] std::optional<replica::file_mark> last_filed() const;
  /// When it was opened: the last of its messages that an application had had.
  [[nodiscard]] position_t last_delivered() const {
    return std::min(opened_.delivered, opened_.last_message);
  }
  /// For this node's own application: what follows `from`, up to `upto`, which `beyond` has told.
  [[nodiscard]] past_source_ptr source(const recovered_position& from, const recovered_position& upto);

  /// Any thread: `task` runs on the file's, behind what is to be written now. Null = the file cannot be used.
  void look(std::function<void(const history::ring*)> task);
  /// The strand: the entries from `first` on are kept, in the spool where the file has no room. 0 = none.
  void keep_from(position_t first);

 private:
  class own_source;
  using batch = history_batch;

  [[nodiscard]] bool open_now(replica::view_ptr decided, std::optional<position_t> end);
  [[nodiscard]] base::duration rest() const;
  [[nodiscard]] std::uint64_t delivered_bytes() const;
  /// False: there was nothing.
  bool take(replica::view_ptr by);
  void gather(batch& to, std::optional<position_t> upto = {}, position_t compared_upto = 0);
  void follow(const replica::view& by);
  void add(batch& to, replica::past what);
  void hand_over(batch what);
  void note_age();
  void take_as_keeper();
  void follow_as_keeper(const replica::view& by);
  [[nodiscard]] recovered_position start_of_copy() const;
  void begin_work();
  void forget_now(position_t shared, const std::string& why);
  void reopen();
  void hear_reopened(bool is_open, const replica::file_state& state, const recovered_position& end);
  void hear(const replica::file_state& state, const recovered_position& end, std::uint64_t answers);

  // Its thread.
  void report(std::uint64_t answers, base::duration took);

  numbers& numbers_;

  std::optional<net::worker> thread_;
  history_writer writer_;
  std::atomic<std::uint64_t> waiting_bytes_{0};
  std::atomic<std::size_t> brought_waiting_{0};  ///< batches of a keeper

  // The strand's.
  recovered_position fed_;  ///< up to here
  struct {
    replica::view_ptr decided;
    position_t first = 0, last_message = 0, delivered = 0, readable = 0;
  } opened_;  ///< how it was
  bool counts_last_views_ = false;
  enum class gap { none, found, asked } gap_ = gap::none;
  replica::view_ptr brought_by_;
  bool may_skip_ = false;  ///< nobody has what is missing
  struct mark {
    position_t position;
    base::time_point at;
  };
  std::deque<mark> ages_;  ///< when it had come to some positions, from what it begins with on
  base::duration batch_delay_{};
  replica::boundary compared_{};  ///< the last record that was brought in the place of an own one
  base::time_point hurries_until_{}, fed_at_{};
  std::uint64_t fed_bytes_ = 0;  ///< of all that was delivered by then
  replica::file_state kept_;
  std::string copied_from_;
  position_t copy_source_first_ = 0;
  struct {
    std::size_t count = 0;  ///< tasks of the thread that will report
    base::time_point since{}, warns_at{};
  } work_;
  struct {
    base::time_point proves_at = base::never, looks_at{}, scrubs_at{}, reopens_at{};
    base::duration rest{};  ///< between two failures; it grows while they follow each other
  } care_;
};

}  // namespace hauberk::engine
