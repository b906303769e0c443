// The evicted member may be alive and believe that it is primary. So the leader tells it first. The member
// gives up being primary for as long as the epoch lasts, and says so. Then the leader proposes the view
// without it, and the others hold that view at once. A member that does not answer is removed like a dead
// one, when its lease has run out.
#include "replica/membership/evictions.hpp"

#include <algorithm>

#include "base/limits.hpp"
#include "replica/delivery/tickets.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/membership/changes.hpp"
#include "replica/membership/membership.hpp"
#include "replica/membership/seats.hpp"

namespace hauberk::replica {

void evictions::handle(peer& from, const evict_notice& m) {
  if (my_.role != role::follower || from.process != my_.leader || m.epoch != my_.epoch ||
      my_.matched != my_.epoch)
    return;
  if (!my_.seat.is_admitted || !my_.is_member()) return;
  my_.seat.consented_in = my_.epoch;
  if (!my_.seat.has_consented)
    my_.seat.consented_without_quorum =
        !my_.is_primary;  // its application waits until that view is committed
  my_.seat.has_consented = true;
  primacy_.judge();
  out_.send_to(from.process, evict_consent{my_.epoch});
}

void evictions::handle(peer& from, const evict_consent& m) {
  if (my_.role == role::leader && m.epoch == my_.epoch &&
      my_.lead->noticed == seat_id{from.process, from.seat})
    my_.lead->has_consent = true;
}

void evictions::consider() {
  if (my_.role != role::leader) return;
  const eviction* c = wanted();
  if (c == nullptr || c->seat == my_.self || !my_.is_in_newest(c->seat)) {
    my_.lead->noticed = seat_id{};
    return;
  }
  if (my_.lead->noticed != c->seat) {
    view without = *my_.views.newest;
    const auto gone = std::ranges::find(without.members, c->seat, &member::seat);
    without.evicted = {*gone};
    without.members.erase(gone);
    if (!membership_.is_answered(without)) return;  // it goes on until it can be let go
    my_.lead->noticed = c->seat;
    my_.lead->noticed_since = my_.now;
    my_.lead->noticed_at = time_point{};
    my_.lead->has_consent = false;
  }
  if (my_.lead->has_consent ||
      (my_.lead->noticed_at != time_point{} && my_.now < my_.lead->noticed_at + my_.settings.repeat_after()))
    return;
  my_.lead->noticed_at = my_.now;
  out_.send_to(my_.lead->noticed.process, evict_notice{my_.epoch});
}

const eviction* evictions::wanted() const {
  return my_.lead->wanted.empty() ? nullptr : std::get_if<eviction>(&my_.lead->wanted.front().what);
}

std::optional<error> evictions::objection(const eviction& c) const {
  const member* m = my_.views.newest->find(c.seat);
  if (m != nullptr && m->name != c.name) {
    return error(errc::refused, "member " + to_string(c.seat) + " is called " + m->name + ", not " + c.name);
  }
  if (m == nullptr && my_.views.newest->find_name(c.name) != nullptr) {
    return error(errc::refused, c.name + " has come back with a new seat since: ask again if it is to go");
  }
  view without = *my_.views.newest;
  std::erase_if(without.members, [&](const member& one) { return one.seat == c.seat; });
  if (!changes_.is_survivable(without)) {
    return error(errc::refused, "without " + c.name + " no member that has data and a vote would be left");
  }
  if (my_.views.newest->find_ban(c.name) == nullptr &&
      my_.views.newest->bans.size() >= base::limits::bans_max) {
    return error(errc::refused,
                 std::to_string(base::limits::bans_max) +
                     " names are banned, and a group can have no more: allow one of them first");
  }
  return std::nullopt;
}

bool evictions::is_done(const eviction& c, const view& in) const {
  return in.find(c.seat) == nullptr && in.find_ban(c.name) != nullptr;
}

bool evictions::is_done(const permission& c, const view& in) const { return in.find_ban(c.name) == nullptr; }

void evictions::apply(const eviction& c, view& next) {
  const auto at = std::find_if(next.members.begin(), next.members.end(),
                               [&](const member& m) { return m.seat == c.seat; });
  if (at != next.members.end()) {
    if (c.seat == my_.self) return;  // another leads first
    peer* p = my_.find_peer(c.seat.process);
    const bool is_mute =
        my_.is_suspected(c.seat) || my_.now >= my_.lead->noticed_since + my_.settings.inactive_timeout;
    if (my_.lead->noticed == c.seat && my_.lead->has_consent) {
      next.evicted.push_back(*at);
    } else if (my_.lead->noticed == c.seat && is_mute) {
      if (p != nullptr && p->seat == c.seat.number) p->is_condemned = true;
      if (std::max(my_.removal_gate(c.seat), my_.views.committed_since + my_.settings.lease_max()) > my_.now)
        return;
      next.lost.push_back(*at);
    } else {
      return;
    }
    next.members.erase(at);
  }
  if (next.find_ban(c.name) == nullptr) next.bans.push_back({c.name, my_.lead->wanted.front().by, c.text});
}

void evictions::apply(const permission& c, view& next) const {
  std::erase_if(next.bans, [&](const ban& b) { return b.name == c.name; });
}

// Takes the consent back once an entry of a later epoch is committed and I am in the newest view up to it.
// Then the leader that I told is gone, and what it had appended is cut. Not earlier, even if I lead the later
// epoch: the old leader may come back with the view that removes me, and members that hold that view do not
// wait for my lease. A member that leaves asks the next leader again, unless it leads itself.
void evictions::take_back_consent() {
  if (my_.seat.consented_in == 0 || my_.seat.has_left || !my_.is_member() ||
      my_.log.epoch_at(my_.committed()) <= my_.seat.consented_in)
    return;
  if (my_.is_leaving && my_.role != role::leader) return;
  my_.seat.consented_in = 0;
  my_.seat.has_consented = false;
  primacy_.judge();
}

// Everything that was ordered has been delivered. The rest never will be.
void evictions::part() {
  const removal* gone = my_.views.committed->find_removal(my_.self);
  const ban* why = my_.views.committed->find_ban(my_.identity.name);
  if (gone != nullptr) tickets_.end_above(gone->last);
  seats_.farewell(errc::evicted, why == nullptr ? std::string("evicted")
                                                : "evicted by " + why->by + ": " + why->text +
                                                      "; it may come back once that name is allowed again");
}

}  // namespace hauberk::replica
