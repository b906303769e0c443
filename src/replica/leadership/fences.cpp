// The leader answers with all that anybody may have had when the question came, never with what was committed
// then. It waits until that position is committed, and until a quorum has echoed, in the leader's epoch, a
// beat that was sent after the question. With a lease it need not wait for the echoes. A member that trusts
// no clock cannot tell whether it did, and so has each answer confirmed (LEASE 6).
#include "replica/leadership/fences.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace hauberk::replica {

void fences::handle(const peer& from, const fence_request& m) {
  if (!my_.is_leader() || rounds_.size() >= 65536) return;
  if (my_.is_in_newest({from.process, from.seat})) open_round(from.process, m.id);
}

void fences::handle(const peer& from, const fence_answer& m) {
  if (m.epoch != my_.epoch() || from.process != my_.leader()) return;
  take_answer({m.id, m.position});
}

void fences::ask(std::uint64_t id) {
  open_[id] = {.round = trusts_clocks() ? 0 : confirmation_.begin_round()};
  due_ = time_point{};
}

void fences::take_answer(const fence_event& answer) {
  const auto asked = open_.extract(answer.id);
  if (!asked) return;
  if (asked.mapped().round == 0) return out_.tell(answer);
  unconfirmed_.push_back({answer, asked.mapped().round});
}

void fences::answer_confirmed() {
  while (!unconfirmed_.empty() && confirmation_.is_confirmed(unconfirmed_.front().round)) {
    out_.tell(unconfirmed_.front().answer);
    unconfirmed_.pop_front();
  }
}

// Echoes from the next epoch say nothing about an answer from this one.
void fences::forget_epoch() {
  rounds_.clear();
  for (const unconfirmed& one : std::exchange(unconfirmed_, {})) {
    open_[one.answer.id] = {.round = one.round};
    due_ = time_point{};
  }
}

void fences::ask_again() {
  for (auto& [id, one] : open_) one.asked_at = due_ = time_point{};
}

void fences::ask_leader() {
  if (my_.now < due_) return;
  const bool is_leased = my_.now < read_lease_.until();
  if (!my_.is_leader() && !my_.is_leader_in_reach() && !is_leased) return;
  due_ = base::never;
  for (auto& [id, one] : open_) {
    time_point& asked_at = one.asked_at;
    const bool is_late = asked_at == time_point{} || my_.now >= asked_at + my_.settings.ask_again_after();
    if (is_late) {
      asked_at = my_.now;
      if (my_.is_leader())
        open_round(my_.self.process, id);
      else if (is_leased && one.round == 0)
        rounds_.push_back({my_.self.process, id, read_lease_.position(), 0, true});
      else
        out_.send_to(my_.leader(), fence_request{id});
    }
    due_ = std::min(due_, asked_at + my_.settings.ask_again_after());
  }
}

fence_lease fences::lease() const {
  if (!trusts_clocks()) return {};
  const time_point until = read_lease_.until();
  if (until == time_point{}) return pledges_.lease();
  const position_t at = read_lease_.position();
  return {until, base::never, at <= my_.progress.released() ? at : 0, at};
}

void fences::renew_lease() {
  if (pledges_.ask()) heartbeats_.beat_soon();
}

void fences::open_round(const uuid& requester, std::uint64_t id) {
  const fence_lease now = pledges_.lease();
  const bool is_sure = my_.now < now.until;
  rounds_.push_back({requester, id, pledges_.fence_position(), heartbeats_.newest() + 1, is_sure});
  if (my_.now >= now.renew_from) renew_lease();
  if (!is_sure) (void)heartbeats_.ask_for_echoes();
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
    } else {
      take_answer({round.id, round.at});
    }
    rounds_.pop_front();
  }
}

/// The newest beat that a quorum has echoed in this epoch; 0 = none.
std::uint64_t fences::echoed_by_quorum() const {
  const auto echo_of = [&](const member& m) -> std::uint64_t {
    if (m.seat == my_.self) return std::numeric_limits<std::uint64_t>::max();
    const peer* p = my_.find_seated(m.seat);
    return p != nullptr && p->echo_epoch == my_.epoch() ? p->echo : 0;
  };
  const view_ptr in_force = my_.committed_view(), pending = my_.pending_view();
  const std::uint64_t echoed = in_force ? reached_by_quorum(*in_force, my_.epoch_dead, echo_of) : 0;
  return pending ? std::min(echoed, reached_by_quorum(*pending, my_.epoch_dead, echo_of)) : echoed;
}

}  // namespace hauberk::replica
