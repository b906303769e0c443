// Processes that ask to join, and whether the leader may admit them (PROTOCOL 5, 7a, 12).
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "replica/output.hpp"

namespace hauberk::replica {

class election;
class heartbeats;
class matching;
class primacy;
class reforming;

class admission {
 public:
  admission(member_state& my, output& out, heartbeats& heartbeats, primacy& primacy, election& election,
            matching& matching, reforming& reforming)
      : my_(my),
        out_(out),
        heartbeats_(heartbeats),
        primacy_(primacy),
        election_(election),
        matching_(matching),
        reforming_(reforming) {}

  void handle(peer& from, const join& m);

  /// Adds to `next` every process that may join now.
  void admit(view& next);

  void forget(const uuid& process) { joiners_.erase(process); }
  void forget_all() { joiners_.clear(); }
  [[nodiscard]] std::size_t waiting() const { return joiners_.size(); }
  /// How many joiners a missing link has kept out for longer than `peer_timeout`.
  [[nodiscard]] std::size_t kept_out() const;

 private:
  /// A process that asks for admission.
  struct candidate {
    join asked;
    time_point since{}, asked_at{};
    bool is_refused = false;  ///< for good: it was told
    bool is_named = false;    ///< people were told what keeps it out
    bool is_put_off = false;  ///< it was told that a change of policy comes first
    uuid missing{};           ///< the member that it has no link with
    std::uint64_t beats = 0;  ///< that I had sent when it asked first; an answer to a later one shows life
  };
  /// The state of a seat that a joiner's state file proves dead. The file may have been copied from a machine
  /// that still runs; then it proves nothing.
  enum class predecessor {
    dead,
    unheard,  ///< its link is still up: it answers soon, or stays silent
    alive,    ///< it has answered a beat that was sent after the joiner had asked
  };

  [[nodiscard]] bool admissible(candidate& c, view& next);
  bool takes_its_name(candidate& c, view& next);
  bool has_state(candidate& c, const view& next);
  bool is_of_other_line(candidate& c, const view& next);
  bool is_banned(candidate& c);
  bool is_put_off(candidate& c);
  bool refuse_copy(candidate& c, const member& original);
  bool take_in(candidate& c, view& next);
  [[nodiscard]] static predecessor fate_of(const peer* before, const seat_id& seat,
                                           const candidate& successor, bool is_silent);
  void note_dead(const seat_id& seat, const std::string& name);
  void note_given_up(const join& m);
  [[nodiscard]] std::string donor_for(const seat_id& joiner, const view& from) const;
  [[nodiscard]] const member* missing_link(const uuid& joiner, const view& next);
  void name_missing_link(candidate& c, const member& m);
  void refuse_join(const seat_id& seat, errc reason, bool is_final, std::string text,
                   std::optional<position_t> shared = {});

  member_state& my_;
  output& out_;
  heartbeats& heartbeats_;
  primacy& primacy_;
  election& election_;
  matching& matching_;
  reforming& reforming_;

  std::map<uuid, candidate> joiners_;
};

/// A joiner that lacks the state gets a copy next, so that refusal is no warning.
[[nodiscard]] base::level level_of(errc refusal);

}  // namespace hauberk::replica
