// Who is alive (PROTOCOL 4). Beats are numbered and echoed. What counts is when I *sent* the newest beat that
// was echoed, never when the echo arrived.
#include "replica/liveness/heartbeats.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::replica {

heartbeats::news heartbeats::handle(peer& from, const beat& m, bool is_relayed) {
  news heard;
  if (!is_relayed) {
    processes_[from].direct_received = std::max(processes_[from].direct_received, m.number);
    const bool was_direct = my_.is_direct(from);
    if (const auto sent_at = come_back(links_[from].direct_out, m.direct))
      from.direct_at = std::max(from.direct_at, *sent_at);
    if (!was_direct && my_.is_direct(from))
      heard.have_links_changed = is_due_ = true;  // the others may wait for it
  }
  if (m.number <= processes_[from].beat_received) return heard;
  heard.is_newest = true;
  peer_table::note_history(from, m.history);
  from.view_number = m.view_number;
  if (from.links != m.links) heard.have_links_changed = true;
  from.links = m.links;
  from.is_disk_slow = m.is_disk_slow;
  // Followers beat right after their leader, since a node that hears all beats at once wakes up less often. A
  // beat out of turn is a question, and is echoed at once, unless it answers one of mine.
  const bool is_answer = m.echo > from.echo && from.echo < asks_echo_;
  if (from.process == my_.leader() && my_.is_follower() && !is_answer) {
    if (my_.now - from.last_beat_at < my_.settings.keepalive_period / 2)
      echo_soon();
    else if (beats_together() && next_turn_ - my_.now < my_.settings.keepalive_period * 5 / 8)
      next_turn_ = my_.now;
  }
  if (m.asks_echo > processes_[from].beat_received) processes_[from].awaits_echo = is_echo_awaited_ = true;
  processes_[from].beat_received = m.number;
  from.last_beat_at = my_.now;
  if (may_echo(from)) from.last_counted_beat_at = my_.now;
  take_echo(from, m, is_relayed);
  if (my_.now - from.alive_at < my_.settings.suspect_timeout) condemn(from, false);
  return heard;
}

void heartbeats::take_echo(peer& from, const beat& m, bool is_relayed) {
  // An echo from a later view than mine shows that the link works, but extends no lease. That view may have
  // moved the weights, and the next one may remove me without asking those that echo. The same holds for
  // another view with the same number, if mine was never committed and the others have gone on.
  const bool is_rival_view = my_.views.newest && m.view_number == my_.views.newest->number &&
                             my_.views.newest_at > my_.committed() && m.epoch > my_.matched();
  const bool is_ahead = is_rival_view || (my_.views.newest && m.view_number > my_.views.newest->number);
  if (m.echo > from.echo && m.echo <= newest_) {
    from.echo = m.echo;
    from.echo_epoch = m.epoch;
    from.echo_view_number = m.view_number;
  }
  if (const auto sent_at = come_back(processes_[from].beats_out, m.echo)) {
    from.alive_at = std::max(from.alive_at, *sent_at);
    if (is_rival_view) links_[from].rival_view_echo_at = std::max(links_[from].rival_view_echo_at, *sent_at);
    if (!is_ahead) from.echoed_at = std::max(from.echoed_at, *sent_at);
    if (is_relayed) processes_[from].relayed_at = std::max(processes_[from].relayed_at, *sent_at);
    if (*sent_at > links_[from].refused_at) from.is_refused = false;  // no dial proves dead who answers since
  }
}

void heartbeats::note_link_up(peer& p) { p.direct_at = p.alive_at = p.last_beat_at = my_.now; }

bool heartbeats::note_refused(peer& p) {
  if (p.is_up || p.is_refused) return false;
  if (my_.now - processes_[p].relayed_at < my_.stale_after())
    return false;  // its address refuses us, but it lives
  p.is_refused = true;
  links_[p].refused_at = my_.now;
  return true;
}

void heartbeats::count_rival_echoes() {
  for (auto& [process, p] : peers_) p.echoed_at = std::max(p.echoed_at, links_[p].rival_view_echo_at);
}

std::uint64_t heartbeats::ask_for_echoes() {
  beat_soon();
  return asks_echo_ = newest_ + 1;
}

std::uint64_t heartbeats::ask_leader_for_echo() {
  echo_soon();
  return asks_echo_ = newest_ + 1;
}

void heartbeats::beat_all() {
  if (my_.is_idle()) return;  // whether it joins or founds is not known yet
  for (auto& [process, p] : peers_) {
    if (my_.is_reachable(p)) beat_to(p);
  }
  is_due_ = false;
}

void heartbeats::beat_to(peer& p) {
  beat m;
  m.number = ++newest_;
  m.echo = may_echo(p) ? processes_[p].beat_received : 0;
  // The beat may have come while a view without its sender was in my log. That view is cut, so the beat is
  // echoed now.
  if (m.echo != 0) p.last_counted_beat_at = std::max(p.last_counted_beat_at, p.last_beat_at);
  processes_[p].awaits_echo = false;
  m.asks_echo = asks_echo_;
  m.epoch = my_.epoch();
  m.history = my_.spoken_history();
  // The number of a former history's view would make this history look like a rival of that one.
  const bool has_view = my_.views.newest && (m.history.is_nil() || my_.views.newest->history == m.history);
  m.view_number = has_view ? my_.views.newest->number : 0;
  for (const auto& [process, other] : my_.peers) {
    if (my_.is_direct(other)) m.links.push_back(process);
  }
  m.direct = processes_[p].direct_received;
  m.backlog = flow_.backlog();
  m.is_behind = flow_.is_behind();
  m.delays = lag_.own();
  if (my_.settings.payload_bytes_max < base::limits::payload_bytes_max)
    m.takes_bytes = my_.settings.payload_bytes_max;
  m.is_disk_slow =
      my_.disk.busy_since != time_point{} && my_.now >= my_.disk.busy_since + my_.settings.keepalive_period;
  m.asks_pledge = pledges_.to_ask_for();
  m.pledge_us = pledges_.length_to_ask_for();
  m.pledged = pledges_.given_to(p.process);
  m.subscribes = forwarding_.subscription_to(p);
  // Many fences cause many beats. So many are noted that their echoes are recognised, however long the way.
  const auto note = [&](auto& sent) {
    const bool is_soon = !sent.empty() && my_.now - sent.back().second < my_.settings.suspect_timeout / 512;
    if (is_soon) return;
    sent.emplace_back(m.number, my_.now);
    if (sent.size() > 1024) sent.pop_front();
  };
  note(processes_[p].beats_out);
  if (!p.via.is_nil()) out_.send_relayed(p, m, 0);
  if (!p.is_up) return;
  note(links_[p].direct_out);  // also while a third member has to help: that shows when it is needed no more
  out_.send_direct(p.process, std::move(m));
}

void heartbeats::beat_what_is_due() {
  if (is_due_) beat_all();
  peer* leader = std::exchange(is_echo_due_, false) ? peers_.edit(my_.leader()) : nullptr;
  if (leader != nullptr && my_.is_reachable(*leader)) beat_to(*leader);
  if (!std::exchange(is_echo_awaited_, false) || my_.is_idle()) return;
  for (auto& [process, p] : peers_) {
    if (processes_[p].awaits_echo && my_.is_reachable(p)) beat_to(p);
  }
}

// A follower that beats with its leader waits a little longer for it.
void heartbeats::begin_turn() {
  next_turn_ = my_.now + my_.settings.keepalive_period * (beats_together() ? 9 : 8) / 8;
}

// Between two followers that beat together an echo takes two periods. That is avoided if it makes links look
// broken: with a short suspect timeout, or over a long way.
bool heartbeats::beats_together() const {
  const duration period = my_.settings.keepalive_period;
  return my_.is_follower() && my_.stale_after() >= 4 * period &&
         std::none_of(my_.peers.begin(), my_.peers.end(), [&](const auto& one) {
           return my_.is_direct(one.second) && my_.now - one.second.direct_at > period * 5 / 2;
         });
}

// When I sent the newest of these beats that has the number `upto` or less. These are removed.
std::optional<time_point> heartbeats::come_back(sent_beats& sent, std::uint64_t upto) {
  std::optional<time_point> newest;
  for (; !sent.empty() && sent.front().first <= upto; sent.pop_front()) newest = sent.front().second;
  return newest;
}

// A seat that a view in my log removes is never counted again: its beats are not echoed.
bool heartbeats::may_echo(const peer& p) const {
  if (links_[p].is_condemned && my_.is_leader()) return false;
  return !my_.views.newest || my_.views.newest->find_removal({p.process, p.seat}) == nullptr;
}

}  // namespace hauberk::replica
