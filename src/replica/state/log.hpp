// The group's log as one member has it: a window of entries from `start` to `end`. Positions before the
// window were delivered, stable and trimmed; positions after it do not exist yet.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "base/bytes.hpp"
#include "base/ids.hpp"
#include "base/queue.hpp"
#include "replica/messages.hpp"
#include "replica/view.hpp"

namespace hauberk::replica {

enum class kind : std::uint8_t { message, view, noop };

struct entry {
  epoch_t epoch = 0;
  sequence_t sequence = 0;   ///< messages: the sender's number
  base::buffer payload;      ///< messages: once `has_payload`
  std::uint32_t sender = 0;  ///< messages: index into the replica's senders
  kind what = kind::noop;
  bool has_payload = false;
};

class log {
 public:
  /// What an entry costs beside its payload, in the accounting of the window.
  static constexpr std::uint64_t entry_bytes = sizeof(entry);

  /// Payloads above `large_bytes` are kept account of: `large_from`.
  explicit log(std::uint64_t large_bytes = ~std::uint64_t{0}) : large_bytes_(large_bytes) {}

  /// Empty, the next position being `start`.
  void reset(position_t start);
  /// Says in which epoch the entry before an empty log was made; 0 = not known. It does nothing if the log
  /// has entries.
  void set_base(epoch_t epoch) {
    if (entries_.empty()) base_epoch_ = epoch;
  }

  [[nodiscard]] position_t start() const { return start_; }
  [[nodiscard]] position_t end() const { return start_ + entries_.size() - 1; }
  [[nodiscard]] bool holds(position_t at) const { return at >= start_ && at <= end(); }
  /// Epoch of the entry at `at`, which lies in [start - 1, end]; 0 when not known.
  [[nodiscard]] epoch_t epoch_at(position_t at) const;
  [[nodiscard]] const entry& at(position_t at) const { return entries_[at - start_]; }

  // What every message passes through is inline: a call that moves a buffer costs more than the work.

  [[gnu::always_inline]] void append_message(epoch_t epoch, std::uint32_t sender, sequence_t sequence) {
    append({epoch, sequence, {}, sender, kind::message, false});
  }
  [[gnu::always_inline]] void append_message(epoch_t epoch, std::uint32_t sender, sequence_t sequence,
                                             base::buffer payload) {
    append_message(epoch, sender, sequence);
    fill(end(), std::move(payload));
  }
  void append_view(epoch_t epoch, view_ptr what);
  void append_noop(epoch_t epoch, std::vector<seat_id> dead);
  /// Gives a message its payload.
  [[gnu::always_inline]] void fill(position_t at, base::buffer payload) {
    entry& e = entries_[at - start_];
    bytes_ += payload.size();
    if (payload.size() > large_bytes_) note_large(at, payload.size());
    e.payload = std::move(payload);
    e.has_payload = true;
  }
  /// Takes the last entry off.
  entry pop_back();
  /// Forgets the first entry, and returns its payload.
  [[gnu::always_inline]] base::buffer trim_front() {
    entry first = entries_.pop_front();
    bytes_ -= entry_bytes + first.payload.size();
    if (first.what != kind::message || first.epoch != base_epoch_ || first.payload.size() > large_bytes_)
      forget_notes_of_first();
    base_epoch_ = first.epoch;
    ++start_;
    return std::move(first.payload);
  }

  [[nodiscard]] view_ptr view_at(position_t at) const;
  /// The last message before `at`; 0 = none in the window.
  [[nodiscard]] position_t message_before(position_t at) const;
  [[nodiscard]] const std::vector<seat_id>& dead_at(position_t at) const;
  /// Views in the window by position.
  [[nodiscard]] const std::map<position_t, view_ptr>& views() const { return views_; }
  /// Where epochs begin: the first covers start - 1 (when that is not 0) or start.
  [[nodiscard]] std::vector<boundary> boundaries() const;
  /// The first position that a leader can announce. A group that is begun without a state file counts its
  /// epochs anew, so entries out of a history file may have higher ones than any leader. Followers refuse
  /// those.
  [[nodiscard]] position_t announceable_from() const;
  /// Payloads and entries in the window.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  [[nodiscard]] std::uint64_t bytes_at(position_t at) const {
    return entry_bytes + this->at(at).payload.size();
  }
  /// The same with the views. Only the window for history counts those, so they never hold up an entry.
  [[nodiscard]] std::uint64_t memory() const { return bytes_ + view_bytes_; }
  [[nodiscard]] std::uint64_t memory_at(position_t at) const;
  /// The largest of the large payloads from `first` on; 0 = there is none.
  [[nodiscard]] std::uint64_t large_from(position_t first) const;

 private:
  /// `made` has no payload yet.
  [[gnu::always_inline]] void append(entry&& made) {
    if (made.epoch != (entries_.empty() ? base_epoch_ : entries_.back().epoch)) note_epoch(made.epoch);
    bytes_ += entry_bytes;
    entries_.push_back(std::move(made));
  }
  void note_epoch(epoch_t epoch);
  void note_large(position_t at, std::uint64_t bytes);
  void forget_notes_of_first();
  void forget_view(position_t at);

  std::uint64_t large_bytes_;
  position_t start_ = 1;
  epoch_t base_epoch_ = 0;
  base::queue<entry> entries_;
  std::deque<boundary> boundaries_;  ///< of the entries in the window
  std::map<position_t, view_ptr> views_;
  std::map<position_t, std::vector<seat_id>> noops_;
  std::map<position_t, std::uint64_t> large_;
  std::uint64_t bytes_ = 0, view_bytes_ = 0;
};

}  // namespace hauberk::replica
