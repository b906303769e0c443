// As leader: requested changes of weights, members and bans (PROTOCOL 4, 17). It makes a view of each, one
// after the other. The side of a member that is evicted is in `leaving`.
#pragma once

#include <optional>

#include "replica/basic_part.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/leadership/placement.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/liveness/roll_call.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/requests.hpp"

namespace hauberk::replica {

class changes : private basic_part {
 public:
  changes(const member_state& my, output& out, requests& requests, roll_call& roll_call,
          heartbeats& heartbeats, const flow& flow, const leaving& leaving, placement& placement)
      : basic_part(my, out),
        requests_(requests),
        roll_call_(roll_call),
        heartbeats_(heartbeats),
        flow_(flow),
        leaving_(leaving),
        placement_(placement) {}

  void handle(const peer& from, const evict_consent& m);

  void evict_laggards();
  /// Answers the requests that are done, or impossible.
  void conclude_settled();
  /// Tells the member that is to be evicted next, until it consents.
  void ask_for_consent();
  /// Applies the oldest request to `next`, as far as that is possible now.
  void apply_first(view& next);
  void forget_epoch() { notice_ = {}; }

 private:
  /// The end of a request that is done or impossible; nothing while a view may still carry it out.
  [[nodiscard]] std::optional<error> work_on(const change& what);
  [[nodiscard]] std::optional<error> end_of(const weight_change& c) const;
  [[nodiscard]] std::optional<error> end_of(const eviction& c) const;
  void apply(const weight_change& c, view& next) const;
  void apply(const eviction& c, view& next);

  requests& requests_;
  roll_call& roll_call_;
  heartbeats& heartbeats_;
  const flow& flow_;
  const leaving& leaving_;
  placement& placement_;

  struct notice {
    seat_id to;  ///< was told that it is about to be removed; nil = nobody
    time_point since{}, repeated_at{};
    bool has_consent = false;
  } notice_;
};

}  // namespace hauberk::replica
