// The sequence as the server gets to know it: how far it has come, whether there is a quorum, and which views
// the server is shown for that. Inputs come in the order of the sequence.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "wsrep/certify/sequencer.hpp"
#include "wsrep/core/catching_up.hpp"
#include "wsrep/core/hiccup.hpp"
#include "wsrep/core/votes.hpp"

namespace hauberk::wsrep {

/// What the shell has looked up for a decision on the quorum.
struct surroundings {
  instant now{};
  group_rules rules{};
  std::optional<view> minority{};  ///< see `minority_of`
};

class views {
 public:
  views(common& shared, catching_up& progress, votes& errors, server_card own)
      : common_(shared), catching_up_(progress), votes_(errors), own_(std::move(own)) {}

  /// A stay begins. No position: the group begins with this server. `is_copy`: the data have just come as
  /// one, and the server has opened them. `members`: those that the record names.
  void start(const std::optional<recovered_position>& here, bool is_copy, bool may_have_parts,
             std::vector<std::string> members);
  /// The stay is over. Returns where, for the last view. `last_message`: of this stay; 0 = none.
  effect::show_last end(position_t last_message);

  // The sequence.
  void take_nothing(position_t at);
  /// True: grastate.dat is changed for it, which may fail.
  bool take_set(const ordered& one, bool has_passed, bool is_part, position_t seen);
  void note_open_stream() { has_had_parts_ = true; }
  /// True: a view is shown at its position.
  bool take_note(const ordered& one, const wire::Message& said, position_t applied);
  void take_view(const view& now, const surroundings& around);
  /// One that this server was not in.
  void take_past_view(const view& then, const surroundings& around);

  /// The server has no data, and has had no view with a quorum: as with `pc.wait_prim=no`.
  [[nodiscard]] bool has_shown_none() const noexcept { return stay_.founds; }
  /// See `sequence_taker`.
  void set_apart(bool is_so) {
    common_.add(effect::keep{[is_so](folder_state& data) { return data.set_apart(is_so); }, !is_so});
  }

  /// What the next note of this server has to say.
  struct news {
    std::uint64_t view = 0;      ///< the number of the newest that this server is in
    std::uint64_t returned = 0;  ///< that of one that has come back with the quorum; 0 = none
    bool is_owed = false;        ///< there has to be a note: that view needs a position to be shown at
  };
  /// After each event.
  news end_event(bool is_sound, position_t applied);
  void note_sent() { stay_.owes_returned = false; }

  // Without a quorum.
  /// A message comes in a hiccup. False: the way back takes too long, so call `lose_quorum`.
  [[nodiscard]] bool note_missed(bool is_taken_back, instant now);
  void lose_quorum(const surroundings& around, bool is_awaited);
  /// Called often.
  void handle_time(const surroundings& around);
  void end_forcing(bool is_forced, const surroundings& around);
  /// By an operator. False: it would not become ready with the quorum.
  [[nodiscard]] bool desync();

  /// The last position that was handled.
  [[nodiscard]] position_t last() const { return stay_.last; }
  [[nodiscard]] uuid history() const { return history_; }
  struct cluster {
    std::vector<server_card> members;
    std::vector<server_card> in_reach;  ///< what the server is shown without a quorum; empty with one
    unsigned weight = 0;                ///< of all members; 0 without a quorum
  };
  [[nodiscard]] cluster shown() const { return cluster_; }

 private:
  [[nodiscard]] const server_life& life() const { return common_.life(); }
  /// In the tables. Only then is the server shown views that it was not in, and views with a made-up member.
  [[nodiscard]] bool may_have_parts() const { return stay_.may_have_earlier_parts || has_had_parts_; }
  [[nodiscard]] bool is_seamless(const view& now) const;
  [[nodiscard]] bool is_told(const view& now) const;
  void enter(const view& now, bool is_owed, const surroundings& around);
  void begin_view(const view& now, bool is_own, const surroundings& around);
  void show(view_image image, bool has_quorum);
  void show_reach(const surroundings& around);
  void keep_doubted(const view& now);
  void settle_earlier_parts();
  void watch_for_split(const view& now, bool is_allowed);
  void note_split();
  void queue_change(std::function<bool(folder_state&)> change);

  struct stay {
    position_t last = 0;
    position_t before_view = 0;  // the last position before the newest view
    std::uint64_t view_number = 0;
    hiccup pause{};
    std::vector<std::string> named{};  // the members that grastate.dat is to name
    std::uint64_t returned = 0;        // see `news`
    std::set<uuid> shown{};            // the servers of the last primary view
    bool has_donors_view = false;
    bool awaits_vote = false;                 // people stop the next server once this one is Synced
    std::optional<std::set<uuid>> reached{};  // of the last view without a quorum, while that is the newest
    instant reach_due{};
    bool founds = false, has_set = false, owes_returned = false;

    bool may_have_earlier_parts = true;  // from before this stay; `folder_state` knows who has sent others
    std::optional<std::set<std::string>> doubted{};  // members that may have sent them
    std::uint64_t first_view_number = 0;

    weights last_weights{};
    bool is_unmarked = false;  // the next transaction may be the first that another half lacks
  };

  common& common_;
  catching_up& catching_up_;
  votes& votes_;
  const server_card own_;
  stay stay_;
  uuid history_;
  std::uint64_t configuration_ =
      0;  // `wsrep_cluster_conf_id`: the number of the last view with other members
  cluster cluster_;
  std::uint32_t protocol_ = 0;   // see `view_image`
  position_t last_message_ = 0;  // before this stay; or a later view that counts as one
  bool has_had_parts_ = false;   // since this process began
};

}  // namespace hauberk::wsrep
