// Who is alive (PROTOCOL 4). Beats are numbered and echoed. What counts is when I *sent* the newest beat that
// was echoed, never when the echo arrived.
#include "replica/liveness/heartbeats.hpp"

#include <algorithm>
#include <utility>

#include "replica/delivery/flow.hpp"
#include "replica/leadership/election.hpp"
#include "replica/leadership/fences.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/membership/seats.hpp"

namespace hauberk::replica {

void heartbeats::handle(peer& from, const beat& m) {
  if (!my_.is_relayed) {
    from.direct_received = std::max(from.direct_received, m.number);
    const bool was_direct = my_.is_direct(from);
    if (const auto sent_at = come_back(from.direct_out, m.direct))
      from.direct_at = std::max(from.direct_at, *sent_at);
    if (!was_direct && my_.is_direct(from)) my_.is_route_due = is_due_ = true;  // the others may wait for it
  }
  if (m.number <= from.beat_received) return;  // overtaken by a later one, on another way
  from.history = m.history;
  from.view_number = m.view_number;
  from.backlog = m.backlog;
  flow_.note_behind(from, m.is_behind);
  if (from.links != m.links) my_.is_route_due = true;
  from.links = m.links;
  from.is_disk_slow = m.is_disk_slow;
  // Followers beat right after their leader, since a node that hears all beats at once wakes up less often. A
  // beat out of turn is a question (a fence), and is echoed at once.
  if (from.process == my_.leader && my_.role == role::follower) {
    if (my_.now - from.last_beat_at < my_.settings.keepalive_period / 2)
      echo_soon();
    else if (beats_together() && next_turn_ - my_.now < my_.settings.keepalive_period * 5 / 8)
      next_turn_ = my_.now;
  }
  from.beat_received = m.number;
  if (m.asks_pledge != 0 && from.process == my_.leader && my_.role == role::follower && m.epoch == my_.epoch)
    pledges_.give(from, m.asks_pledge);
  if (m.epoch == my_.epoch)
    from.pledged = std::max(from.pledged, std::min(m.pledged, fences_.pledges_asked()));
  from.last_beat_at = my_.now;
  if (may_echo(from)) from.last_counted_beat_at = my_.now;
  // An echo from a later view than mine shows that the link works, but extends no lease. That view may have
  // moved the weights, and the next one may remove me without asking those that echo. The same holds for
  // another view with the same number, if mine was never committed and the others have gone on.
  const bool is_rival_view = my_.views.newest && m.view_number == my_.views.newest->number &&
                             my_.views.newest_at > my_.committed() && m.epoch > my_.matched;
  const bool is_ahead = is_rival_view || (my_.views.newest && m.view_number > my_.views.newest->number);
  if (m.echo > from.echo && m.echo <= newest_) {
    from.echo = m.echo;
    from.echo_epoch = m.epoch;
  }
  if (const auto sent_at = come_back(from.beats_out, m.echo)) {
    from.alive_at = std::max(from.alive_at, *sent_at);
    if (is_rival_view) from.rival_view_echo_at = std::max(from.rival_view_echo_at, *sent_at);
    if (!is_ahead) from.echoed_at = std::max(from.echoed_at, *sent_at);
    if (my_.is_relayed) from.relayed_at = std::max(from.relayed_at, *sent_at);
    if (*sent_at > from.refused_at) from.is_refused = false;  // no dial proves dead who answers since
  }
  if (my_.now - from.alive_at < my_.settings.suspect_timeout) from.is_condemned = false;
  primacy_.judge();
  if (!my_.in_history() || my_.role == role::joiner) return;
  if (m.history == my_.history && my_.role == role::leader && m.epoch > my_.epoch &&
      my_.is_in_current_views({from.process, from.seat})) {
    election_.step_down("a member has joined a later epoch");
    election_.enter_epoch(m.epoch);
  }
  seats_.notice(from);
}

void heartbeats::beat_all() {
  if (my_.role == role::idle) return;  // whether it joins or founds is not known yet
  for (auto& [process, p] : my_.peers) {
    if (my_.is_reachable(p)) beat_to(p);
  }
  is_due_ = false;
}

void heartbeats::beat_to(peer& p) {
  beat m;
  m.number = ++newest_;
  m.echo = may_echo(p) ? p.beat_received : 0;
  // The beat may have come while a view without its sender was in my log. That view is cut, so the beat is
  // echoed now.
  if (m.echo != 0) p.last_counted_beat_at = std::max(p.last_counted_beat_at, p.last_beat_at);
  m.epoch = my_.epoch;
  m.history = my_.spoken_history();
  m.view_number = my_.views.newest ? my_.views.newest->number : 0;
  for (const auto& [process, other] : my_.peers) {
    if (my_.is_direct(other)) m.links.push_back(process);
  }
  m.direct = p.direct_received;
  m.backlog = flow_.backlog();
  m.is_behind = flow_.is_behind();
  m.is_disk_slow =
      my_.recording_since != time_point{} && my_.now >= my_.recording_since + my_.settings.keepalive_period;
  m.asks_pledge = fences_.pledge_to_ask_for();
  m.pledged = pledges_.given_to(p.process);
  // Many fences cause many beats. So many are noted that their echoes are recognised, however long the way.
  const auto note = [&](auto& sent) {
    const bool is_soon = !sent.empty() && my_.now - sent.back().second < my_.settings.suspect_timeout / 512;
    if (is_soon) return;
    sent.emplace_back(m.number, my_.now);
    if (sent.size() > 1024) sent.pop_front();
  };
  note(p.beats_out);
  if (!p.via.is_nil()) out_.send_relayed(p, m, 0);
  if (!p.is_up) return;
  note(p.direct_out);  // also while a third member has to help: that shows when it is needed no more
  out_.send_direct(p.process, std::move(m));
}

void heartbeats::beat_what_is_due() {
  if (is_due_) beat_all();
  peer* leader = std::exchange(is_echo_due_, false) ? my_.find_peer(my_.leader) : nullptr;
  if (leader != nullptr && my_.is_reachable(*leader)) beat_to(*leader);
}

// A follower that beats with its leader waits a little longer for it.
void heartbeats::begin_turn() {
  next_turn_ = my_.now + my_.settings.keepalive_period * (beats_together() ? 9 : 8) / 8;
}

// Between two followers that beat together an echo takes two periods. That is avoided if it makes links look
// broken: with a short suspect timeout, or over a long way.
bool heartbeats::beats_together() const {
  const duration period = my_.settings.keepalive_period;
  return my_.role == role::follower && my_.stale_after() >= 4 * period &&
         std::none_of(my_.peers.begin(), my_.peers.end(), [&](const auto& one) {
           return my_.is_direct(one.second) && my_.now - one.second.direct_at > period * 5 / 2;
         });
}

// When I sent the newest of these beats that has the number `upto` or less. These are removed.
std::optional<time_point> heartbeats::come_back(std::deque<std::pair<std::uint64_t, time_point>>& sent,
                                                std::uint64_t upto) {
  std::optional<time_point> newest;
  for (; !sent.empty() && sent.front().first <= upto; sent.pop_front()) newest = sent.front().second;
  return newest;
}

// A seat that a view in my log removes is never counted again: its beats are not echoed.
bool heartbeats::may_echo(const peer& p) const {
  if (p.is_condemned && my_.role == role::leader) return false;
  return !my_.views.newest || my_.views.newest->find_removal({p.process, p.seat}) == nullptr;
}

}  // namespace hauberk::replica
