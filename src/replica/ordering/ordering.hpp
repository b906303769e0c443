// The leader appends broadcasts to the log and announces it; followers copy what is announced.
#pragma once

#include <optional>

#include "replica/basic_part.hpp"
#include "replica/leadership/followers.hpp"
#include "replica/liveness/deaths.hpp"
#include "replica/ordering/batching.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/state/log_writer.hpp"

namespace hauberk::replica {

class ordering : private basic_part {
 public:
  ordering(const member_state& my, output& out, log_writer& log, deaths& deaths, followers& followers,
           spread& spread, const batching& batching)
      : basic_part(my, out),
        log_(log),
        deaths_(deaths),
        followers_(followers),
        spread_(spread),
        batching_(batching) {}

  /// As follower. Returns up to where the leader holds its log, by this order; nothing if that was not taken.
  [[nodiscard]] std::optional<position_t> handle(const peer& from, const order& m);
  /// With this member's beats: asks again if the leader holds more than it has announced here.
  void notice_missed_order();

  /// As leader: appends all that is here and may be ordered.
  void order_all();
  /// As leader: announces what is new.
  void pump();

 private:
  [[nodiscard]] bool is_in_place(const peer& from, const order& m);
  [[nodiscard]] bool accept(const order& m, const order_item& item, position_t& next, position_t last);
  [[nodiscard]] bool accept_run(const order& m, const order_run& run, position_t& next);
  [[nodiscard]] position_t order_limit(const peer& p) const;
  [[nodiscard]] position_t announced_max() const;

  log_writer& log_;
  deaths& deaths_;
  followers& followers_;
  spread& spread_;
  const batching& batching_;

  time_point asked_again_at_{};  ///< for an order that was lost
  position_t end_seen_ = 0;      ///< of my log, at my last beats
};

}  // namespace hauberk::replica
