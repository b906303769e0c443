// The lease on being primary (PROTOCOL 4). It ends 0.8 suspect timeouts after I sent the newest beats that a
// quorum has echoed. A member holds a view without me only when it has counted no beat of mine for a whole
// suspect timeout. So the old primary has stopped before the new one starts.
#include "replica/liveness/primacy.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/limits.hpp"
#include "replica/leadership/election.hpp"

namespace hauberk::replica {

void primacy::judge() {
  renew();
  const bool can = my_.seat.is_admitted && !my_.seat.has_left && !my_.seat.has_consented && my_.is_member() &&
                   lease_until_ > my_.now;
  if (my_.seat.has_consented && !my_.seat.has_left && !my_.is_leaving && !my_.seat.consented_without_quorum &&
      my_.told_primary && lease_until_ <= my_.now) {
    my_.seat.consented_without_quorum =
        true;  // the view that lets it go does not come: its application has to know
    out_.tell(view_event{my_.views.delivered, my_.epoch, my_.views.delivered_at, false, false});
  }
  if (can == my_.is_primary) return;
  my_.is_primary = can;
  if (!can) {
    if (my_.told_primary && !my_.seat.has_consented) {
      out_.tell(view_event{my_.views.delivered, my_.epoch, my_.views.delivered_at, false, false});
      out_.say(base::level::info, "no quorum in reach: not primary");
    }
    if (my_.role == role::leader) election_.step_down("no quorum in reach");
  } else if (my_.told_primary) {
    out_.tell(view_event{my_.views.delivered, my_.epoch, my_.views.delivered_at, true, true});
    out_.say(base::level::info, "the quorum is back: primary again");
  }
}

// Until when the members of `v` that echoed last make a quorum with me.
time_point primacy::lease_of(const view& v) const {
  const duration whole = my_.settings.suspect_timeout;
  const duration span = whole * 4 / 5;
  std::array<std::pair<time_point, const member*>, base::limits::members_max> echoes;
  std::size_t count = 0;
  tally weights(v, my_.dead);
  for (const member& m : v.members) {
    if (m.seat == my_.self) {
      weights.count(m);
      continue;
    }
    const auto at = my_.peers.find(m.seat.process);
    if (at != my_.peers.end() && at->second.seat == m.seat.number && at->second.echo != 0)
      echoes[count++] = {at->second.echoed_at, &m};
  }
  if (weights.is_quorum()) return base::never;
  std::sort(echoes.begin(), echoes.begin() + count,
            [](const auto& a, const auto& b) { return a.first > b.first; });
  for (std::size_t i = 0; i < count; ++i) {
    weights.count(*echoes[i].second);
    if (weights.is_quorum()) return echoes[i].first + span;
  }
  return time_point{};
}

time_point primacy::next_deadline() const {
  return my_.is_primary && lease_until_ > my_.now ? lease_until_ : base::never;
}

void primacy::renew() {
  if (!my_.views.newest) return;
  lease_until_ = lease_of(*my_.views.newest);
  if (my_.views.newest_at <= my_.progress.commit_known) return;
  // The newest view is pending: the one before it must agree, too (PROTOCOL 1).
  view_ptr before = my_.views.committed;
  const auto& views = my_.log.views();
  const auto at = views.find(my_.views.newest_at);
  if (at != views.end() && at != views.begin()) before = std::prev(at)->second;
  if (before) lease_until_ = std::min(lease_until_, lease_of(*before));
}

}  // namespace hauberk::replica
