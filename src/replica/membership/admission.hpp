// Processes that ask to join, and whether the leader may admit them (PROTOCOL 5, 7a, 12).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/membership/requests.hpp"
#include "replica/recovery/founding.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class admission : private basic_part {
 public:
  admission(const member_state& my, output& out, founding& founding, const heartbeats& heartbeats,
            const requests& requests)
      : basic_part(my, out), founding_(founding), heartbeats_(heartbeats), requests_(requests) {}

  /// Returns the seats that the request proves dead; nothing if it was refused or passed over.
  [[nodiscard]] std::optional<std::vector<seat_id>> handle(const peer& from, const join& m);

  /// Adds to `next` every process that may join now.
  void admit(view& next);

  /// What the application of that seat had before this stay; nothing if its request was not heard here.
  [[nodiscard]] std::optional<position_t> brought_by(const seat_id& seat) const;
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
  bool take_in(candidate& c, view& next);
  [[nodiscard]] predecessor fate_of(const seat_id& seat, const candidate& successor) const;
  [[nodiscard]] std::vector<seat_id> proven_dead(const candidate& c) const;
  [[nodiscard]] std::string donor_for(const seat_id& joiner, const view& from) const;
  [[nodiscard]] const member* missing_link(const uuid& joiner, const view& next);
  void name_missing_link(candidate& c, const member& m);
  /// Returns false, as each check does that keeps a joiner out.
  bool refuse_join(candidate& c, errc reason, bool is_final, std::string text,
                   std::optional<position_t> shared = {}, bool keeps_files = false);

  founding& founding_;
  const heartbeats& heartbeats_;
  const requests& requests_;

  std::map<uuid, candidate> joiners_;
  per_process<std::optional<std::pair<seat_id, position_t>>> brought_;  ///< by its newest seat that has asked
};

}  // namespace hauberk::replica
