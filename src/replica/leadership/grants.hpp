// Who holds a read lease. The leader grants the leases, and tells the others with its orders.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/liveness/heartbeats.hpp"

namespace hauberk::replica {

class grants : private basic_part {
 public:
  grants(const member_state& my, output& out, holder_state& holders, heartbeats& heartbeats, pledges& pledges)
      : basic_part(my, out), holders_(holders), heartbeats_(heartbeats), pledges_(pledges) {}

  /// After the log has taken it.
  void handle(const order& m, position_t end_before);

  // As leader.
  void begin_leading() { take_holders({}); }
  void handle(const peer& from, const lease_request& m);
  /// Grants what was asked for, or asks for all leases back. Call it before the orders leave.
  void consider(bool is_recalling);
  /// The clock was read.
  void expire();
  [[nodiscard]] time_point next_deadline() const { return first_end_; }

 private:
  struct grant {
    std::uint64_t stamp = 0;  ///< of its newest request
    bool is_asked = false;    ///< and that has no answer yet
    bool is_recalled = false;
    time_point until{};
    time_point rests_until{};  ///< it has held up the commits
    position_t owes = 0;       ///< was ordered at `owed_since`; it has to hold that
    time_point owed_since{};
  };

  [[nodiscard]] bool keeps_up(const seat_id& seat, grant& its);
  void answer(const seat_id& seat, grant& its, const fence_lease& mine);
  void take_holders(const std::vector<seat_id>& named);
  void list_holders();

  holder_state& holders_;
  heartbeats& heartbeats_;
  pledges& pledges_;

  /// They outlast the epoch, since a leader that has stepped down still counts what was held in it.
  std::map<seat_id, grant> all_;
  time_point first_end_ = base::never;
};

}  // namespace hauberk::replica
