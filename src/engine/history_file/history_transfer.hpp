// Gets what this node lacks from the history files of the members, one after the other, until it has what the
// group has; or from its own. All but the reading is for the strand.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "engine/history_file/past_source.hpp"
#include "engine/state_file/kept_state.hpp"
#include "engine/strand.hpp"
#include "engine/streams/stream_links.hpp"

namespace hauberk::engine {

class history_transfer : engine_part {
 public:
  history_transfer(strand& strand, const kept_state& kept, stream_links& streams, past_sink to)
      : engine_part(strand), kept_(kept), streams_(streams), to_(std::move(to)) {}

  /// What follows `behind`. Asks first for what follows `rather`. If that is further, `own` has what lies
  /// between; if it is earlier, this node's file lacks it. The `leader` is asked last in its segment.
  void begin(const recovered_position& behind, const recovered_position& rather, past_source_ptr own,
             const uuid& leader);
  /// All that follows `behind` in the file of that node, stored or not (`replica::copy_file`). With
  /// `end`, nothing unless the file ends there.
  void begin_copy(const recovered_position& behind, const std::string& from,
                  std::optional<recovered_position> end = {});
  /// What `own` has, alone.
  void begin_with(const recovered_position& behind, past_source_ptr own);
  /// As if it had not begun: nobody is told.
  void stop();
  [[nodiscard]] bool is_under_way() const { return is_under_way_; }
  /// See `activity::words`.
  [[nodiscard]] std::string progress() const;
  /// Hands over what has come, as far as it is taken.
  void advance();
  void handle_time();
  [[nodiscard]] base::time_point next_deadline() const;

 private:
  void begin_round();
  [[nodiscard]] base::duration patience_for_others() const;
  /// The history of the group that this node is in, or has asked to join; nil if that is not known.
  [[nodiscard]] uuid group_in_reach() const;
  void ask_all(const recovered_position& behind);
  [[nodiscard]] bool waits_for_others();
  void ask_next();
  void hear(past_source_ptr answer);
  void use(past_source_ptr source);
  /// The source has not said that its history goes on from `at_`, so it brings only what lies before.
  [[nodiscard]] bool is_for_file_only() const;
  void ask_behind_state();
  void read_more();
  void finish_source();
  void end();

  const kept_state& kept_;
  stream_links& streams_;
  const past_sink to_;

  bool is_under_way_ = false;
  recovered_position begun_at_;  ///< has to be passed
  recovered_position at_;        ///< up to there it has come, in the history of who brought it …
  recovered_position filed_;     ///< … and as a history file names that
  recovered_position rather_;
  uuid leader_;
  std::string copied_from_;  ///< nobody else is asked; empty = all are
  std::optional<recovered_position> copy_ends_;
  past_source_ptr own_;
  base::time_point gives_up_at_{}, asks_again_at_ = base::never;

  // One after the other is asked.
  std::vector<std::string> left_;  ///< the next one last
  recovered_position asked_;       ///< for what follows that
  bool may_change_ = false;        ///< somebody who was asked may bring it later
  bool has_lost_source_ = false;   ///< since `begin`
  std::uint64_t turn_ = 0;         ///< rises with each

  // One brings it.
  past_source_ptr source_, next_;  ///< `next_`: once `source_`, which is `own_`, has brought all
  replica::view_ptr line_;         ///< what is known of the history that it is in; null = it is `own_`
  uuid history_;                   ///< the same
  std::deque<replica::past> came_;
  uuid before_;  ///< the history of the entry before these
  bool is_reading_ = false, is_last_ = false;
  std::optional<error> why_;                  ///< it cannot go on
  base::time_point heard_at_{}, moved_at_{};  ///< `moved_at_`: since when no record has come
  base::time_point used_since_{};
  std::uint64_t payload_bytes_ = 0;  ///< that it has brought since then
};

}  // namespace hauberk::engine
