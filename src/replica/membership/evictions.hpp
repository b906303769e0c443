// As leader: removing a member because another asked for it (PROTOCOL 4, 17), and allowing its name again.
// The evicted member's side is in `leaving`.
#pragma once

#include <optional>

#include "replica/delivery/flow.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/liveness/roll_call.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/requests.hpp"
#include "replica/output.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class evictions {
 public:
  evictions(const member_state& my, output& out, requests& requests, roll_call& roll_call,
            heartbeats& heartbeats, const flow& flow, const leaving& leaving)
      : my_(my),
        out_(out),
        requests_(requests),
        roll_call_(roll_call),
        heartbeats_(heartbeats),
        flow_(flow),
        leaving_(leaving) {}

  void handle(const peer& from, const evict_consent& m);

  void evict_laggards();
  /// Tells the member that is to be evicted next, until it consents.
  void consider();
  [[nodiscard]] std::optional<error> objection(const eviction& c) const;
  [[nodiscard]] std::optional<error> objection(const permission&) const { return std::nullopt; }
  [[nodiscard]] bool is_done(const eviction& c, const view& in) const;
  [[nodiscard]] bool is_done(const permission& c, const view& in) const;
  void apply(const eviction& c, view& next);
  void apply(const permission& c, view& next) const;
  void forget_epoch() { notice_ = {}; }

 private:
  const member_state& my_;
  output& out_;
  requests& requests_;
  roll_call& roll_call_;
  heartbeats& heartbeats_;
  const flow& flow_;
  const leaving& leaving_;

  struct notice {
    seat_id to;  ///< was told that it is about to be removed; nil = nobody
    time_point since{}, repeated_at{};
    bool has_consent = false;
  } notice_;
};

}  // namespace hauberk::replica
