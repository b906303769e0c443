// What is stored: committed, and synced in the history files of a quorum of keepers (DURABLE 1, 2, 4, 10).
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/state/log_writer.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class storing : private basic_part {
 public:
  storing(const member_state& my, output& out, log_writer& log, file_state& file)
      : basic_part(my, out), log_(log), file_(file) {}

  /// True if it may bear on who the keepers are. Otherwise that file has only grown.
  [[nodiscard]] bool handle(const peer& from, const synced& m);
  /// The same for this member's file. See `replica::handle_file`.
  [[nodiscard]] bool handle_file(file_state now, std::uint64_t answers);
  void note_first_unsaved(position_t position) { first_unsaved_ = position; }

  /// The view at `at` is committed.
  void note_committed(const view& v, position_t at);

  /// As leader: the log ends with the no-ops that open this epoch.
  void note_epoch_opened() { opened_upto_ = my_.log.end(); }

  /// Counts what is stored, and asks for the id that this file needs.
  void advance();
  /// Tells those that wait for it what this file has.
  void announce();
  /// To all, and also if nothing has changed.
  void announce_again() { is_due_ = true; }
  /// As leader: more is stored than it was told.
  [[nodiscard]] bool has_news_for(const peer& p) const;
  void tell_stored(const peer& p);
  /// Has the file promise that era to that process.
  void promise(std::uint64_t era, const uuid& to);
  /// A request is on its way to the disk.
  [[nodiscard]] bool is_busy() const { return answered_ < asked_; }

  /// This file lacks entries that are held here, and has synced nothing that `announce` has not told.
  [[nodiscard]] bool awaits_sync() const;
  [[nodiscard]] position_t synced_upto() const { return mine().upto; }
  /// This file has all that is stored.
  [[nodiscard]] bool keeps_up() const { return synced_upto() >= my_.progress.released(); }
  /// How far a quorum of the committed view's keepers has told this member that it has synced.
  [[nodiscard]] position_t counted() const;
  /// See `replica::safe_without_arbitrators`.
  [[nodiscard]] position_t safe_without_arbitrators() const;
  /// Until when no quorum of keepers can have promised a later era.
  [[nodiscard]] time_point lease() const;
  using peer_choice = std::function<bool(const peer&)>;
  /// This member and those peers speak for a quorum of these keepers.
  [[nodiscard]] bool is_quorum_with(const keeper_set& keepers, const peer_choice& counts) const;
  /// See `replica::view_for_file`.
  [[nodiscard]] view_ptr view_for_file() const;
  /// What that member's file has for this group; its id is nil if it does not count.
  [[nodiscard]] synced said_by(const member& m) const;
  [[nodiscard]] bool answers(const member& m) const;
  /// Each keeper of the committed view, and what it has. Also each member that should be one, as not present.
  [[nodiscard]] std::vector<keeper_status> statuses() const;

 private:
  struct word {
    std::uint32_t seat = 0;
    uuid history;
    synced what;
  };

  [[nodiscard]] bool is_in_durable_view() const {
    return my_.views.committed && my_.views.committed->keepers.is_on() && !my_.is_joiner();
  }
  [[nodiscard]] synced mine() const;
  /// Up to here this member may conclude by itself what is stored.
  [[nodiscard]] position_t countable() const;
  /// Of a position that a quorum has synced.
  [[nodiscard]] position_t without_open_padding(position_t synced) const;
  /// They are a quorum of the keepers by themselves.
  [[nodiscard]] bool are_arbitrators_enough() const;
  /// The peer that speaks for this keeper; null if there is none.
  [[nodiscard]] const peer* find(const keeper& one) const;
  [[nodiscard]] position_t synced_by(const keeper& one) const;
  [[nodiscard]] bool is_mine(const keeper& one) const;
  void consider_id();
  void ask(label_file what);

  log_writer& log_;
  file_state& file_;

  per_process<word> words_;
  std::vector<keeper> keepers_;   ///< of the committed view; the old ones during a change
  position_t keepers_since_ = 0;  ///< the view that made them that
  position_t opened_upto_ = 0;
  synced told_;
  position_t first_unsaved_ = 1;
  per_link<position_t> stored_told_;
  bool is_due_ = false;
  bool has_asked_for_id_ = false;  ///< and got none: the file cannot be used
  std::uint64_t asked_ = 0, answered_ = 0;
};

}  // namespace hauberk::replica
