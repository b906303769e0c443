// The leader answers with the end of its log when the question came, never with what was committed then. It
// waits until that position is committed, and until a quorum has echoed, in the leader's epoch, a beat that
// was sent after the question. With a lease it need not wait for the echoes.
#include "replica/leadership/fences.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include "replica/leadership/pledges.hpp"
#include "replica/liveness/heartbeats.hpp"

namespace hauberk::replica {

namespace {
constexpr std::size_t asks_kept = 4;

duration lease_span(const settings& how) {
  const duration whole = pledges::span(how.suspect_timeout);
  return whole * 4 / 5;
}
}  // namespace

void fences::handle(peer& from, const fence_request& m) {
  if (my_.role != role::leader || my_.lead->rounds.size() >= 65536) return;
  from.active_at = my_.now;
  if (my_.is_in_newest({from.process, from.seat})) open_round(from.process, m.id);
}

void fences::handle(peer& from, const fence_answer& m) {
  if (m.epoch != my_.epoch || from.process != my_.leader) return;
  if (open_.erase(m.id) != 0) out_.tell(fence_event{m.id, m.position});
}

void fences::ask_again() {
  for (auto& [id, asked_at] : open_) asked_at = due_ = time_point{};
}

void fences::consider() {
  ask_leader();
  heartbeats_.beat_what_is_due();
  answer_rounds();
}

// ---- the leader ----

fence_lease fences::lease() const {
  const duration span = lease_span(my_.settings);
  if (my_.role != role::leader || my_.lead->asks.empty() || my_.now >= my_.lead->asks.back().at + span)
    return {};
  if (!my_.is_primary || my_.lead->has_offered) return {};
  for (auto ask = my_.lead->asks.rbegin(); ask != my_.lead->asks.rend(); ++ask) {
    std::vector<seat_id> who{my_.self};
    for (const auto& [process, p] : my_.peers) {
      if (p.pledged >= ask->number) who.push_back({process, p.seat});
    }
    if (!my_.wins(who, my_.epoch_dead)) continue;
    const bool is_all_committed = my_.log.end() <= my_.committed();
    return {ask->at + span, ask->at + span / 2, is_all_committed ? my_.log.end() : 0};
  }
  return {};
}

void fences::renew_lease() {
  const duration span = lease_span(my_.settings);
  if (my_.role != role::leader || (!my_.lead->asks.empty() && my_.now < my_.lead->asks.back().at + span / 4))
    return;
  my_.lead->asks.push_back({++pledges_asked_, my_.now});
  if (my_.lead->asks.size() > asks_kept) my_.lead->asks.pop_front();
  heartbeats_.beat_soon();
}

/// The number is in every beat as long as the pledge may be useful, since of several beats that wait on a
/// link only the newest is sent.
std::uint64_t fences::pledge_to_ask_for() const {
  const bool is_open = my_.role == role::leader && !my_.lead->asks.empty() &&
                       my_.now < my_.lead->asks.back().at + lease_span(my_.settings);
  return is_open ? my_.lead->asks.back().number : 0;
}

void fences::ask_leader() {
  if (my_.now < due_) return;
  const bool is_led = !my_.leader.is_nil() && my_.find_peer(my_.leader) != nullptr &&
                      my_.is_reachable(*my_.find_peer(my_.leader));
  if (my_.role != role::leader && !is_led) return;
  due_ = base::never;
  for (auto& [id, asked_at] : open_) {
    const bool is_late = asked_at == time_point{} || my_.now >= asked_at + my_.settings.ask_again_after();
    if (is_late) {
      asked_at = my_.now;
      if (my_.role == role::leader)
        open_round(my_.self.process, id);
      else
        out_.send_to(my_.leader, fence_request{id});
    }
    due_ = std::min(due_, asked_at + my_.settings.ask_again_after());
  }
}

void fences::open_round(const uuid& requester, std::uint64_t id) {
  fence_round round;
  round.requester = requester;
  round.id = id;
  round.at = my_.log.end();
  round.beat = heartbeats_.newest() + 1;
  const fence_lease now = lease();
  round.is_sure = my_.now < now.until;
  my_.lead->rounds.push_back(round);
  if (my_.now >= now.renew_from) renew_lease();
  if (my_.now >= now.until) heartbeats_.beat_soon();
}

// Answers are given in the order of the questions: a later one covers no less, and its beat is no older.
void fences::answer_rounds() {
  if (!my_.lead || my_.lead->rounds.empty()) return;
  const std::uint64_t echoed = echoed_by_quorum();
  while (!my_.lead->rounds.empty()) {
    const fence_round& round = my_.lead->rounds.front();
    // What is not committed by then may be cut with this leader, and nobody would ever get that far. The
    // reader has to wait for it anyway.
    if (round.at > my_.committed()) return;
    if (!round.is_sure && echoed < round.beat) return;
    if (round.requester != my_.self.process) {
      out_.send_to(round.requester, fence_answer{round.id, my_.epoch, round.at});
    } else if (open_.erase(round.id) != 0) {
      out_.tell(fence_event{round.id, round.at});
    }
    my_.lead->rounds.pop_front();
  }
}

/// The newest beat that a quorum has echoed in this epoch; 0 = none.
std::uint64_t fences::echoed_by_quorum() const {
  std::vector<std::pair<std::uint64_t, seat_id>> echoes;
  for (const auto& [process, p] : my_.peers) {
    if (p.echo_epoch == my_.epoch) echoes.push_back({p.echo, {process, p.seat}});
  }
  std::ranges::sort(echoes, std::greater());
  std::vector<seat_id> who{my_.self};
  if (my_.wins(who, my_.epoch_dead)) return std::numeric_limits<std::uint64_t>::max();
  for (const auto& [echo, seat] : echoes) {
    who.push_back(seat);
    if (my_.wins(who, my_.epoch_dead)) return echo;
  }
  return 0;
}

}  // namespace hauberk::replica
