// The lease on being primary (PROTOCOL 4). It ends 0.8 suspect timeouts after I sent the newest beats that a
// quorum has echoed. A member holds a view without me only when it has counted no beat of mine for a whole
// suspect timeout. So the old primary has stopped before the new one starts.
#include "replica/liveness/primacy.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::replica {

bool primacy::judge() {
  renew();
  const bool can = my_.seat.is_admitted && !my_.seat.has_left() && !my_.primary.is_given_up() &&
                   my_.is_member() && lease_until_ > my_.now;
  if (my_.primary.is_given_up() && !my_.seat.has_left() && !my_.is_leaving &&
      !my_.primary.consent.is_without_quorum && my_.primary.is_told && lease_until_ <= my_.now) {
    // The view that lets it go does not come: its application has to know.
    own_.consent.is_without_quorum = true;
    tell(false);
  }
  const bool was_primary = own_.is_primary(), was_held = std::exchange(own_.is_held, can);
  own_.backed_until = storing_.lease();
  own_.is_backed = own_.backed_until > my_.now;
  const bool is_primary = own_.is_primary();
  if (is_primary != was_primary && my_.primary.is_told && (can || !my_.primary.is_given_up())) {
    tell(is_primary);
    out_.say(base::level::info, is_primary ? "the quorum is back: primary again"
                                : can      ? "no quorum of the keepers in reach: not primary"
                                           : "no quorum in reach: not primary");
  }
  return was_held && !can;
}

void primacy::tell(bool is_primary) {
  out_.tell(view_event{own_.told_view, my_.epoch(), own_.told_at, is_primary, is_primary});
}

void primacy::consent_to_leave() {
  own_.consent.epoch = my_.epoch();
  judge();
}

// Without a quorum its application waits until the view that evicts it is committed.
void primacy::consent_to_eviction() {
  if (!own_.is_given_up()) own_.consent.is_without_quorum = !own_.is_primary();
  consent_to_leave();
}

void primacy::note_told(view_ptr v, position_t at) {
  own_.is_told = true;
  own_.told_view = std::move(v);
  own_.told_at = at;
}

// Until when the members of `v` that echoed last make a quorum with me.
time_point primacy::lease_of(const view& v) const {
  const duration span = my_.settings.suspect_timeout * 4 / 5;
  return reached_by_quorum(v, my_.dead, [&](const member& m) {
    if (m.seat == my_.self) return base::never;
    const peer* p = my_.find_seated(m.seat);
    return p == nullptr || p->echo == 0 ? time_point{} : p->echoed_at + span;
  });
}

time_point primacy::next_deadline() const {
  if (!my_.primary.is_held || lease_until_ <= my_.now) return base::never;
  return own_.backed_until > my_.now ? std::min(lease_until_, own_.backed_until) : lease_until_;
}

void primacy::renew() {
  if (!my_.views.newest) return;
  lease_until_ = lease_of(*my_.views.newest);
  if (my_.views.newest_at <= my_.progress.commit_known()) return;
  // The newest view is pending: the one before it must agree, too (PROTOCOL 1).
  const view_ptr before = my_.decided_view();
  if (before) lease_until_ = std::min(lease_until_, lease_of(*before));
}

}  // namespace hauberk::replica
