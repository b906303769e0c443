// The record for the state file. What it says is on disk before anybody hears what follows from it (PROTOCOL
// 8).
#pragma once

#include <cstdint>
#include <deque>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "replica/basic_part.hpp"

namespace hauberk::replica {

class recorder : private basic_part {
 public:
  /// `past` is what the file kept of the processes before this one.
  recorder(const member_state& my, output& out, disk_state& disk, record past)
      : basic_part(my, out), disk_(disk), past_seats_(past.seats), known_(std::move(past)) {}

  /// That process has a link with this one. If the file names it as a predecessor, the file is a copy of its
  /// own, and must not go on to prove it dead.
  void note_alive(const uuid& process) {
    std::erase_if(past_seats_, [&](const seat_id& seat) { return seat.process == process; });
  }

  /// What the file says.
  [[nodiscard]] const record& known() const { return known_; }

  /// The view at `at` is about to be held.
  void hold_view(position_t at);
  /// The view at `at` is in the log, with or without this member: notes whom it removes, and its line.
  void note_view(position_t at);
  /// See `record::given_up`.
  void give_up(position_t upto, position_t shared);
  /// For the next record: a node that is no member of `history` so far may have all that the log has.
  void note_departure(const std::string& name, std::uint64_t view_number, const uuid& history);
  /// Puts on file that the group is not re-formed from `base` without that node. True once the disk has it.
  [[nodiscard]] bool keep_founder(const std::string& name, const view& base);
  /// See `record::rivals`.
  void keep_rival(const uuid& history);
  /// The record with this number is on the disk.
  void handle_recorded(std::uint64_t number);
  /// The disk has been busy with one write for longer than that.
  [[nodiscard]] bool is_slow(duration patience) const {
    return is_writing() && my_.now >= my_.disk.busy_since + patience;
  }
  /// How long its last write took.
  [[nodiscard]] duration took() const { return took_; }
  [[nodiscard]] bool is_writing() const { return !writes_.empty(); }
  void keep_decided(position_t at, const view_ptr& v);
  void forget_pending(const epoch_start& m);
  /// The log was cut before this member vouched for the view that the file names as pending.
  void forget_cut();
  /// An entry of the epoch, at `at`, is about to be held.
  void keep_epoch(position_t at);

 private:
  /// What no other member hears before a record is on the disk.
  struct secrets {
    position_t held = never;       ///< that this member holds what stands from there on
    position_t committed = never;  ///< that this is committed, or anything behind it
  };
  static constexpr position_t never = std::numeric_limits<position_t>::max();
  void save(const secrets& until_then, bool is_awaited = false);
  /// Writes the record with its seats and its epoch as they are.
  void amend(bool is_awaited = false);
  void drop_pending();
  void note_departures(position_t at);
  void keep(departure what);
  [[nodiscard]] view_ptr view_before(position_t at) const;
  [[nodiscard]] position_t messages_before(position_t at) const;
  void note_secrets(const secrets& more);

  disk_state& disk_;
  std::vector<seat_id> past_seats_;
  record known_;
  position_t newest_at_ = 0;  ///< of the newest view in it; 0 = it is from an earlier life
  struct write {
    std::uint64_t number;
    seat_id by;
    secrets until_then;
  };
  std::deque<write> writes_;  ///< under way
  std::uint64_t newest_ = 0;  ///< number of the last
  duration took_{};
};

}  // namespace hauberk::replica
