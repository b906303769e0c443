// The leader answers with all that anybody may have had when the question came, never with what was committed
// then. It waits until that position is committed, and until a quorum has echoed, in the leader's epoch, a
// beat that was sent after the question. With a lease it need not wait for the echoes.
#include "replica/leadership/fences.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

namespace hauberk::replica {

void fences::handle(const peer& from, const fence_request& m) {
  if (!my_.is_leader() || rounds_.size() >= 65536) return;
  if (my_.is_in_newest({from.process, from.seat})) open_round(from.process, m.id);
}

void fences::handle(const peer& from, const fence_answer& m) {
  if (m.epoch != my_.epoch() || from.process != my_.leader()) return;
  if (open_.erase(m.id) != 0) out_.tell(fence_event{m.id, m.position});
}

void fences::ask_again() {
  for (auto& [id, asked_at] : open_) asked_at = due_ = time_point{};
}

void fences::ask_leader() {
  if (my_.now < due_) return;
  const bool is_led = !my_.leader().is_nil() && my_.find_peer(my_.leader()) != nullptr &&
                      my_.is_reachable(*my_.find_peer(my_.leader()));
  const bool is_leased = my_.now < read_lease_.until();
  if (!my_.is_leader() && !is_led && !is_leased) return;
  due_ = base::never;
  for (auto& [id, asked_at] : open_) {
    const bool is_late = asked_at == time_point{} || my_.now >= asked_at + my_.settings.ask_again_after();
    if (is_late) {
      asked_at = my_.now;
      if (my_.is_leader())
        open_round(my_.self.process, id);
      else if (is_leased)
        rounds_.push_back({my_.self.process, id, read_lease_.position(), 0, true});
      else
        out_.send_to(my_.leader(), fence_request{id});
    }
    due_ = std::min(due_, asked_at + my_.settings.ask_again_after());
  }
}

fence_lease fences::lease() const {
  const time_point until = read_lease_.until();
  if (until == time_point{}) return pledges_.lease();
  const position_t at = read_lease_.position();
  return {until, base::never, at <= my_.progress.released() ? at : 0, at};
}

void fences::renew_lease() {
  if (pledges_.ask()) heartbeats_.beat_soon();
}

void fences::open_round(const uuid& requester, std::uint64_t id) {
  fence_round round;
  round.requester = requester;
  round.id = id;
  round.at = pledges_.fence_position();
  round.beat = heartbeats_.newest() + 1;
  const fence_lease now = pledges_.lease();
  round.is_sure = my_.now < now.until;
  rounds_.push_back(round);
  if (my_.now >= now.renew_from) renew_lease();
  if (my_.now >= now.until) heartbeats_.beat_soon();
}

// Answers are given in the order of the questions: a later one covers no less, and its beat is no older.
void fences::answer_rounds() {
  if (rounds_.empty()) return;
  const std::uint64_t echoed = my_.is_leader() ? echoed_by_quorum() : 0;
  while (!rounds_.empty()) {
    const fence_round& round = rounds_.front();
    // What is not committed by then may be cut with this leader, and nobody would ever get that far. The
    // reader has to wait for it anyway.
    if (round.at > my_.committed()) return;
    if (my_.progress.is_durable() && (round.at > my_.progress.released() || !my_.primary.is_backed)) return;
    if (!round.is_sure && echoed < round.beat) return;
    if (round.requester != my_.self.process) {
      out_.send_to(round.requester, fence_answer{round.id, my_.epoch(), round.at});
    } else if (open_.erase(round.id) != 0) {
      out_.tell(fence_event{round.id, round.at});
    }
    rounds_.pop_front();
  }
}

/// The newest beat that a quorum has echoed in this epoch; 0 = none.
std::uint64_t fences::echoed_by_quorum() const {
  std::vector<std::pair<std::uint64_t, seat_id>> echoes;
  for (const auto& [process, p] : my_.peers) {
    if (p.echo_epoch == my_.epoch()) echoes.push_back({p.echo, {process, p.seat}});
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
