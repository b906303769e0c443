// This member's read lease, with which it answers fences without a message, and whether it should have one.
#pragma once

#include <cstdint>

#include "replica/basic_part.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/delivery/lag.hpp"

namespace hauberk::replica {

/// What a member has seen in the last seconds.
struct lease_use {
  double fences = 0, commits = 0;
  double busy = 0;  ///< the share of the time in which it held entries that were not released
};
/// Whether a lease saves a member's fences more time than it costs the group's commits.
[[nodiscard]] bool is_lease_worth(const lease_use& use, duration to_leader, duration leader_to_quorum);

class read_lease : private basic_part {
 public:
  read_lease(const member_state& my, output& out, const flow& flow, const lag& lag)
      : basic_part(my, out), flow_(flow), lag_(lag) {}

  void handle(const peer& from, const lease_grant& m);
  /// So many more were asked for here: by the application, and at the leader also by other members.
  void note_fences(std::uint64_t count) { recent_.fences += count; }
  /// Asks for the lease, renews it, or gives it back.
  void consider();
  void forget_epoch() { epoch_ = {.given_back = stamp_}; }

  /// By its option, or because it pays. A leader then asks for pledges that fit its lines.
  [[nodiscard]] bool is_wanted() const;
  /// Until when it may answer; a time in the past if it has no lease.
  [[nodiscard]] time_point until() const;
  /// No application has anything behind this position, as long as the lease lasts.
  [[nodiscard]] position_t position() const;
  [[nodiscard]] time_point next_deadline() const { return epoch_.is_asking ? epoch_.asks_at : base::never; }

 private:
  [[nodiscard]] bool may_hold() const;
  [[nodiscard]] bool is_probe_due() const;
  void measure();
  void weigh();
  void give_back();
  void send(duration pledge);

  const flow& flow_;
  const lag& lag_;

  std::uint64_t stamp_ = 0;  ///< of the newest request
  struct epoch_state {
    bool is_asking = false;
    time_point asks_at{};
    std::uint64_t given_back = 0;  ///< the grants for requests up to this one are void
    time_point until{};
    position_t floor = 0;
    duration to_leader{}, leader_to_quorum{};  ///< round trips; 0 = not measured
  } epoch_;
  lease_use use_;
  bool pays_ = false;
  /// Not yet in `use_`.
  struct {
    time_point since{}, seen_at{};
    position_t from = 0;  ///< what was released at `since`
    std::uint64_t fences = 0;
    duration busy{};
    bool is_busy = false;  ///< at `seen_at`
  } recent_;
};

}  // namespace hauberk::replica
