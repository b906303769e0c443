// Going with one's own consent (PROTOCOL 6, 10, 17): a member asks to leave or is evicted, and stays until
// the others can do without it.
#pragma once

#include <map>

#include "replica/basic_part.hpp"
#include "replica/delivery/tickets.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/next_step.hpp"
#include "replica/ordering/outbox.hpp"
#include "replica/recovery/founding.hpp"

namespace hauberk::replica {

class leaving : private basic_part {
 public:
  leaving(const member_state& my, output& out, primacy& primacy, tickets& tickets, const outbox& outbox,
          const founding& founding)
      : basic_part(my, out), primacy_(primacy), tickets_(tickets), outbox_(outbox), founding_(founding) {}

  // This member.
  void handle(const peer& from, const evict_notice& m);
  /// Does the next step if it is time, also for a member that was removed or evicted.
  [[nodiscard]] next_step consider();
  /// There is a new leader: it has to be asked, too.
  void ask_again() { asked_at_ = time_point{}; }
  /// The others no longer need the votes of the members that the committed view has removed.
  [[nodiscard]] bool is_released() const;
  [[nodiscard]] bool is_last_with_data() const;

  // Others.
  void handle(const peer& from, const leave& m);
  [[nodiscard]] bool has_leavers() const { return !leavers_.empty(); }
  [[nodiscard]] bool is_leaver(const seat_id& seat) const { return leavers_.contains(seat); }
  /// It wants to leave, and all its broadcasts are ordered.
  [[nodiscard]] bool is_ready(const seat_id& seat) const;
  /// A live member of `next` that stays would still have weight and data.
  [[nodiscard]] bool is_survivable(view next) const;
  /// As leader: a member that has just left does not know it yet.
  [[nodiscard]] bool is_awaited_by_leaver() const;
  void forget(const seat_id& seat) { leavers_.erase(seat); }
  /// Who still wishes to go says so to the next leader: it may have been primary since.
  void forget_epoch() { leavers_.clear(); }

 private:
  void take_back_consent();
  [[nodiscard]] next_step part();
  /// Of this member, once its broadcasts above `last` can never come back; else null.
  [[nodiscard]] const removal* final_removal() const;

  primacy& primacy_;
  tickets& tickets_;
  const outbox& outbox_;
  const founding& founding_;

  time_point asked_at_{};                  ///< last
  std::map<seat_id, sequence_t> leavers_;  ///< members that want to leave, each after this broadcast
};

}  // namespace hauberk::replica
