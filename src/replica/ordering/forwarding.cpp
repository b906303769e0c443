// No invariant rests on this: the leader takes all payloads from their senders, and a follower fetches what
// its forwarder did not bring. Members that choose differently only cost bytes.
#include "replica/ordering/forwarding.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "replica/lookup.hpp"

namespace hauberk::replica {

void forwarding::handle(const peer& from, const subscription& m) {
  if (heard_[from] == m) return;
  heard_[from] = m;
  is_due_ = true;
}

subscription forwarding::subscription_to(const peer& p) const {
  subscription made{forwarder_of(p), {}, is_resting()};
  for (const auto& [process, sender] : my_.peers) {
    if (forwarder_of(sender) == p.process) made.wants.push_back(process);
  }
  return made;
}

forwarding::changes forwarding::choose() {
  is_due_ = false;
  leader_ = my_.leader();
  changes made;
  if (std::ranges::none_of(my_.peers, [&](const auto& one) { return my_.is_far(one.second); })) return made;
  const std::vector<neighbour> all = neighbours();
  std::size_t turn = 0;
  for (const auto& [process, p] : my_.peers) {
    if (!my_.is_far(p)) continue;
    choice& its = choices_[p];
    uuid best = is_fellow(p) ? best_for(p, turn++, all) : uuid{};
    // Nothing is passed on twice, so two members that choose each other both turn to the sender.
    if (is_wanted(process) || my_.now < its.direct_until) best = {};
    if (std::exchange(its.forwarder, best) == best) continue;
    made.is_any = true;
    if (!best.is_nil()) continue;
    its.direct_until = my_.now + 2 * my_.settings.keepalive_period;
    if (p.is_up) made.direct.push_back(&p);
  }
  return made;
}

// In the order of the view. None, if this member takes no forwarder.
std::vector<forwarding::neighbour> forwarding::neighbours() const {
  std::vector<neighbour> all;
  if (!my_.is_member() || my_.is_leader()) return all;
  for (const member& m : my_.views.newest->members) {
    const peer* p = my_.find_peer(m.seat.process);
    if (m.seat == my_.self || (p != nullptr && p->segment == my_.settings.segment)) all.push_back({&m, p});
  }
  return all;
}

// The leader has to have each payload first anyway. Among equals the senders take turns.
uuid forwarding::best_for(const peer& sender, std::size_t turn, const std::vector<neighbour>& all) const {
  const auto merit = [&](const neighbour& one) {
    const bool rests = one.at == nullptr ? is_resting() : heard_[*one.at].is_resting;
    return std::tuple(one.as->seat.process == my_.leader(), !one.as->catching_up, !rests,
                      !one.as->arbitrator);
  };
  const neighbour* best = nullptr;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const neighbour& one = all[(turn + i) % all.size()];
    if (reaches(one, sender) && (best == nullptr || merit(one) > merit(*best))) best = &one;
  }
  return best == nullptr || best->at == nullptr ? uuid{} : best->at->process;
}

// A full link delays its beats. So the way that is in use also counts as long as payloads arrive.
bool forwarding::reaches(const neighbour& one, const peer& sender) const {
  const auto* s = my_.senders.find({sender.process, sender.seat});
  const bool is_flowing = s != nullptr && my_.now - s->brought_at < my_.stale_after();
  if (one.at == nullptr) return my_.is_direct(sender) || (is_flowing && forwarder_of(sender).is_nil());
  if (!my_.is_direct(*one.at) || !is_fellow(*one.at)) return false;
  return contains(one.at->links, sender.process) || (is_flowing && forwarder_of(sender) == one.at->process);
}

bool forwarding::is_fellow(const peer& p) const {
  return p.history == my_.history.id && my_.is_in_newest({p.process, p.seat});
}

bool forwarding::wants(const peer& p, const uuid& sender) const {
  return contains(heard_[p].wants, sender) && my_.is_direct(p) && is_fellow(p);
}

bool forwarding::is_wanted(const uuid& sender) const {
  return std::ranges::any_of(my_.peers, [&](const auto& one) { return wants(one.second, sender); });
}

// Nothing is kept: what a link does not take at once, its member fetches.
void forwarding::pass_on(const peer& sender, const data& m) {
  if (!my_.is_far(sender)) return;
  const std::uint64_t bytes = m.bytes();
  const std::uint64_t credit = frame_overhead_bytes + bytes + m.payloads.size();
  std::vector<uuid> to;
  for (const auto& [process, p] : my_.peers) {
    if (!wants(p, sender.process) || !out_.may_lend(p)) continue;
    out_.lend_credit(p, credit);
    forwarded_bytes_ += bytes;
    to.push_back(process);
  }
  if (to.empty()) return;
  data onward = m;
  onward.origin = {sender.process, sender.seat};
  out_.send_many(std::move(to), std::move(onward), credit);
}

duration forwarding::lag_behind(mark& last, position_t newest) const {
  if (my_.progress.held() >= std::min(last.upto, my_.log.end())) last = {newest, my_.now};
  return my_.now - last.since;
}

// The order runs ahead by a whole send window on a full line, so that alone says little.
void forwarding::consider_resting() {
  const bool lacks_ordered = lag_behind(ordered_, my_.log.end()) >= my_.settings.inactive_timeout;
  const bool lacks_committed =
      lag_behind(committed_, my_.progress.commit_known()) >= my_.settings.suspect_timeout;
  if ((!lacks_ordered && !lacks_committed) || is_resting()) return;
  const entry& lacked = my_.log.at(my_.progress.held() + 1);
  const bool is_late = lacked.what == kind::message && is_wanted(my_.senders[lacked.sender].seat.process);
  const bool is_full = my_.progress.backlog_bytes() > my_.settings.window_bytes / 2;
  const auto is_served = [&](const auto& one) { return !heard_[one.second].wants.empty(); };
  if (!is_late && !(is_full && std::ranges::any_of(my_.peers, is_served))) return;
  const auto rests = [&](const neighbour& one) {
    return one.at != nullptr && my_.is_direct(*one.at) && heard_[*one.at].is_resting;
  };
  if (std::ranges::any_of(neighbours(), rests)) return;
  // In suspect timeouts. The line itself may be full, and then each change only repeats what is on its way.
  constexpr int rest_timeouts = 60;
  rests_until_ = my_.now + rest_timeouts * my_.settings.suspect_timeout;
  out_.say(base::level::info, "has fallen behind, and leaves forwarding to the others of its segment");
}

}  // namespace hauberk::replica
