// Which member should lead instead of this leader, and the handover to it (PROTOCOL 17).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "replica/basic_part.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/requests.hpp"

namespace hauberk::replica {

class placement : private basic_part {
 public:
  placement(const member_state& my, output& out, pledges& pledges, const flow& flow, const leaving& leaving,
            const requests& requests)
      : basic_part(my, out), pledges_(pledges), flow_(flow), leaving_(leaving), requests_(requests) {}

  /// This member has become leader.
  void begin_leading();
  /// With each of this member's beats: looks for a member that would do better.
  void consider();
  /// Works on a request that `seat` shall lead. Returns its end, or nothing while it is under way.
  [[nodiscard]] std::optional<error> transfer_to(const seat_id& seat);
  /// Asks the chosen member to stand for election, once it holds the whole log.
  void ask_heir();
  /// The same for a leader that leaves, which takes any member that is ready.
  void ask_heir_to_leave();

  [[nodiscard]] bool has_heir() const { return my_.is_leader() && !epoch_.heir.is_nil(); }
  /// Another member is about to lead, so nothing is ordered.
  [[nodiscard]] bool is_handing_over() const;
  /// This leader has no weight, or no data, and another could lead.
  [[nodiscard]] bool is_only_standing_in() const;

 private:
  struct choice {
    const member* heir;  ///< null = nobody would do better
    const char* why;
    bool is_required;  ///< this leader should not lead at all
  };
  [[nodiscard]] choice choose_heir(const member& me);
  [[nodiscard]] const member* best_heir(const std::function<std::uint64_t(const member&)>& merit) const;
  [[nodiscard]] const member* rightful_heir(const member& me) const;
  [[nodiscard]] const member* busiest_heir();
  [[nodiscard]] bool is_fit_to_lead(const member& m) const;
  [[nodiscard]] bool is_eligible(const member& m) const;
  [[nodiscard]] bool can_take_over(const seat_id& seat) const;
  /// Why that member cannot be asked to lead, for people; empty if it can.
  [[nodiscard]] std::string objection_to(const member* heir) const;
  void begin_handover(const member& heir, const std::string& why);
  void offer_to(const seat_id& heir);
  void begin_measuring();

  pledges& pledges_;
  const flow& flow_;
  const leaving& leaving_;
  const requests& requests_;

  time_point next_{}, next_required_{};  ///< not before
  struct epoch_state {
    seat_id heir;  ///< nil = nobody
    time_point heir_until{}, handed_over_at{};
    time_point badly_linked_since{}, measured_since{};
    time_point stays_until{};  ///< it was asked to lead, so no busier sender takes over
    unsigned transfer_tries = 0;
    std::map<seat_id, std::uint64_t> ordered_before;  ///< `sender::ordered_bytes` at `measured_since`
  } epoch_;
};

}  // namespace hauberk::replica
