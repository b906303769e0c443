// What the thread of the history file owns: the disk, the ring on it, and its spool. Trouble with the disk is
// logged, and closes it until `reopen`.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/delivery/spool_file.hpp"
#include "engine/history_file/history_disk.hpp"
#include "engine/settings.hpp"
#include "history/keeper.hpp"
#include "history/ring.hpp"

namespace hauberk::engine {

/// For people.
[[nodiscard]] std::string range_text(position_t first, position_t last);

/// Entries are written once they have so many bytes.
[[nodiscard]] std::uint64_t history_batch_bytes(const settings& node);

struct history_batch {
  replica::view_ptr by;  ///< in force when it was taken
  std::vector<replica::past> records{};
  std::uint64_t bytes = 0;
  // For a keeper.
  position_t by_at = 0, stored = 0;
  position_t agreed = 0;         ///< see `replica::file_comparison`
  bool is_end_kept = false;      ///< see `replica::file_comparison`
  bool may_have_tail = false;    ///< so has the file of which this one is to become a copy
  bool is_primary = false;       ///< so the application gets what is stored
  bool is_brought = false;       ///< from another file: `by` says too little to cut by it
  bool is_followed = false;      ///< by another one that was brought, whose sync and report it shares
  std::optional<uuid> before{};  ///< see `history_file::take_brought`
};

class history_writer {
 public:
  history_writer(const settings& settings, spool_space& space)
      : settings_(settings), keys_(settings.encryption), spool_(space) {}

  /// Before its thread begins. `end`: where this node has left its group, by its state file. What a file
  /// without an id has behind it is dropped, unless `is_from_later_run`. `decided`: the view in that state
  /// file. False: there is no file.
  [[nodiscard]] bool open(std::optional<position_t> end, const replica::view_ptr& decided = nullptr);
  /// The file shows that this node has been a member again behind that end.
  [[nodiscard]] bool is_from_later_run() const { return is_from_later_run_; }

  // Any thread.

  /// Once the thread runs.
  void begin() { is_open_ = true; }
  /// False: it was closed already.
  bool close() { return is_open_.exchange(false); }
  [[nodiscard]] bool is_open() const { return is_open_; }
  /// A reader or `scrub` has met damage.
  [[nodiscard]] bool is_damaged() const { return is_damaged_; }
  /// 0 = nothing may be read.
  [[nodiscard]] position_t first() const { return first_; }
  [[nodiscard]] position_t last() const { return last_; }
  /// Nothing may be read until more is written.
  void hide() { first_ = last_ = 0; }
  /// A durable group's file retains what follows this; without it, what follows `note_delivered`.
  void note_saved(position_t position) { saved_ = position; }
  void note_delivered(position_t position) { delivered_ = position; }
  /// Before this the application has had no turn to say what it has saved, and deliveries do not count.
  void note_receiving() { is_received_.store(true, std::memory_order_relaxed); }
  [[nodiscard]] position_t first_unsaved() const;
  /// Batches that wait for the disk go by it, too. True: it is another one, and `keep_wanted` is due.
  [[nodiscard]] bool want_from(position_t first) { return wanted_from_.exchange(first) != first; }

  // Its thread.

  void write(history_batch what);
  void keep_wanted();
  void relabel(const replica::label_file& what, const uuid& fresh);
  /// Drops its id and its entries. Those behind `shared` are saved, see `save_lost`.
  void forget(position_t shared, const std::string& why);
  void save_left_out(position_t first, position_t last);
  /// See `history::ring`. `delivered`: in the history of its last entry; 0 = not known.
  void sync_the_proof(position_t delivered);
  void scrub();
  /// After a reader was at it.
  void note_damage() { is_damaged_ = ring_ && ring_->is_damaged(); }
  /// After a failure, or without what is damaged. False: not yet.
  [[nodiscard]] bool reopen();
  result<void> change_key(const std::string& key_file);
  /// Null = the file cannot be used.
  [[nodiscard]] const history::ring* ring() const { return ring_ ? &*ring_ : nullptr; }
  [[nodiscard]] replica::file_state state() const {
    return keeper_ ? keeper_->state() : replica::file_state{};
  }
  [[nodiscard]] history::state_entry entry_of(const recovered_position& applied, base::epoch_t newest) const {
    return keeper_ ? keeper_->entry_of(applied, newest) : history::state_entry{};
  }
  /// Its last entry, or if it has lost its id the last one that is no tail.
  [[nodiscard]] position_t readable_upto() const;
  [[nodiscard]] recovered_position end() const {
    return ring_ ? recovered_position{ring_->history(), ring_->last()} : recovered_position{};
  }

 private:
  static constexpr position_t never_saved = ~position_t{0};

  [[nodiscard]] result<void> keep(history_batch what);
  [[nodiscard]] result<void> keep_as_keeper(history_batch what);
  [[nodiscard]] result<void> open_ring();
  /// In a group that is not durable: a message that only this file has may have been acknowledged.
  [[nodiscard]] bool counts_in_memory(const replica::view& by, position_t shared) const;
  [[nodiscard]] result<void> save_what_is_cut(const replica::view& by, position_t shared);
  /// See `history::keeper::match`.
  [[nodiscard]] result<bool> match(const replica::past& what);
  [[nodiscard]] result<void> save_behind(position_t shared);
  void check_after_state();
  void give_up_damaged();
  /// Logs a line that begins with the name of the file.
  void tell(base::level level, const std::string& words) const;
  void tell_gap(position_t next);
  void fail(const error& why);

  const settings& settings_;
  bool is_from_later_run_ = false;
  std::atomic<bool> is_open_{false}, is_damaged_{false}, is_received_{false};
  std::atomic<position_t> first_{0}, last_{0};
  std::atomic<position_t> wanted_from_{0}, saved_{never_saved}, delivered_{0};

  encryption_options keys_;
  std::unique_ptr<history_disk> disk_;
  spool_file spool_;
  std::optional<history::ring> ring_;
  std::optional<history::keeper> keeper_;  ///< there is one as long as there is `ring_`
  replica::view_ptr settled_by_;
  std::string told_failure_;
  struct voided {
    position_t shared;
    std::string why;
  };
  std::optional<voided> to_forget_;  ///< as soon as it is open
  bool is_gap_told_ = false, is_loss_told_ = false;
};

}  // namespace hauberk::engine
