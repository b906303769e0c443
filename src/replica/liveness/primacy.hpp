// Whether this member is primary: a lease that a quorum renews by its echoes.
#pragma once

#include "replica/basic_part.hpp"
#include "replica/durable/storing.hpp"

namespace hauberk::replica {

class primacy : private basic_part {
 public:
  primacy(const member_state& my, output& out, primary_state& own, const storing& storing)
      : basic_part(my, out), own_(own), storing_(storing) {}

  /// Computes it again, and tells the application of a change. True if the quorum of members was just lost.
  bool judge();
  /// `judge` would find the same leases. The newest view is committed.
  [[nodiscard]] bool is_current() const {
    return lease_until_ == lease_of(*my_.views.newest) && own_.backed_until == storing_.lease();
  }
  /// Until when the last echoes make me primary in `v`.
  [[nodiscard]] time_point lease_of(const view& v) const;
  [[nodiscard]] time_point next_deadline() const;

  /// A follower gives up being primary, so that the leader of this epoch need not wait for its lease.
  void consent_to_leave();
  void consent_to_eviction();
  /// It is taken back, or it was the old seat's.
  void forget_consent() { own_.consent = {}; }

  /// The application gets this view.
  void note_told(view_ptr v, position_t at);
  /// Only the next view tells it that this member is primary.
  void await_view() { own_.is_told = false; }
  void note_gone() { own_.is_held = false; }

 private:
  void renew();
  void tell(bool is_primary);

  primary_state& own_;
  const storing& storing_;

  time_point lease_until_{};
};

}  // namespace hauberk::replica
