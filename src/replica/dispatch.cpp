// Messages on their way to the parts.
#include "replica/core.hpp"

#include <string>
#include <utility>
#include <variant>

namespace hauberk::replica {

bool is_step_of_commit(const envelope& message) {
  return !message.by.is_set() &&
         is_one_of<data, order, held, synced, fence_request, fence_answer>(message.what);
}

void core::handle_message(uuid from, const envelope& message) {
  peer* p = my_.peers.edit(from);
  if (p == nullptr || !p->is_up || my_.is_gone()) return;
  if (!is_step_of_commit(message) || message.seat != p->seat) end_calm();
  if (!message.by.is_set()) return take_message(*p, message, false);
  if (peer* origin = relaying_.take(*p, message)) take_message(*origin, message, true);
}

void core::take_message(peer& from, const envelope& message, bool is_relayed) {
  if (message.seat < from.seat) return;  // said in an earlier stay: void
  if (peer_table::note_frame(from, message.seat, my_.now)) {
    pledges_.note_new_seat(from);
    spread_.note_new_seat(from);
    followers_.restart(from);
  }
  // What follows is about one history: a peer in another one, or in none, can only greet or ask to join.
  const body& what = message.what;
  const bool is_open =
      is_one_of<beat, resume, join, join_refused, removed, epoch_start, claim, promise>(what);
  if (my_.is_frozen() && (!is_open || std::holds_alternative<epoch_start>(what))) return;
  if (!is_open && (!my_.in_history() || from.history != my_.history.id)) return;
  // Epochs rise by one with an election, and by `forced_step` with force. A larger step is refused: it could
  // soon leave no epoch, and would stop the group for good.
  constexpr epoch_t epoch_leap_max = 64 * forced_step;
  const auto leaps = [&]([[maybe_unused]] const auto& m) {
    if constexpr (requires { m.epoch; }) {
      if (m.epoch >= numbers_end) return true;
      if constexpr (requires { m.history; }) {
        if (m.history != my_.history.id) return false;
      }
      return my_.in_history() && !my_.is_joiner() && m.epoch > my_.epoch() + epoch_leap_max;
    }
    return false;
  };
  if (std::visit(leaps, what))
    return out_.refuse(
        from.process, "an epoch that no election can have led to; here it is " + std::to_string(my_.epoch()));
  std::visit(by_kind{
                 [&](const beat& m) { take(from, m, is_relayed); },
                 [&](const data& m) { take(from, m, is_relayed); },
                 [&](const resume& m) { take(from, m, is_relayed); },
                 [&](const order& m) { take(from, m); },
                 [&](const held& m) { take(from, m); },
                 [&](const fetch& m) { serving_.handle(from, m); },
                 [&](const fetched& m) { fetching_.handle(from, m); },
                 [&](const vote_request& m) { take(from, m); },
                 [&](const vote& m) { carry_out(election_.handle(from, m)); },
                 [&](const handover& m) { carry_out(election_.handle(from, m)); },
                 [&](const epoch_start& m) { take(from, m); },
                 [&](const join& m) { take(from, m); },
                 [&](const join_refused& m) { carry_out(joining_.handle(from, m)); },
                 [&](const leave& m) { leaving_.handle(from, m); },
                 [&](const removed& m) { carry_out(seats_.handle(from, m)); },
                 [&](const fence_request& m) {
                   if (my_.is_leader()) batching_.note_reader(from);
                   read_lease_.note_fences(1);
                   fences_.handle(from, m);
                 },
                 [&](const fence_answer& m) { fences_.handle(from, m); },
                 [&](const lease_request& m) {
                   if (my_.is_leader()) batching_.note_reader(from);
                   grants_.handle(from, m);
                 },
                 [&](const lease_grant& m) { read_lease_.handle(from, m); },
                 [&](const claim& m) { claims_.handle(from, m); },
                 [&](const promise& m) { reforming_.handle(from, m); },
                 [&](const change_request& m) { requests_.handle(from, m); },
                 [&](const change_answer& m) { requests_.handle(from, m); },
                 [&](const evict_notice& m) { leaving_.handle(from, m); },
                 [&](const evict_consent& m) { changes_.handle(from, m); },
                 [&](const policy_proof& m) { rollout_.handle(from, m); },
                 [&](const synced& m) {
                   if (my_.is_leader() && m.upto > my_.progress.released())
                     batching_.note_helped(from, m.upto);
                   if (storing_.handle(from, m)) end_calm();
                   if (!is_calm()) judge_primacy();
                 },
             },
             what);
}

void core::take(peer& from, const beat& m, bool is_relayed) {
  const bool was_met = from.history == m.history;
  const heartbeats::news heard = heartbeats_.handle(from, m, is_relayed);
  if (heard.have_links_changed) relaying_.note_links_changed();
  if (!heard.is_newest) return;
  flow_.handle(from, m);
  lag_.handle(from, m);
  forwarding_.handle(from, m.subscribes);
  seats_.notice_force(from);
  if (pledges_.handle(from, m)) heartbeats_.echo_soon();
  judge_primacy();
  rivals_.notice(from);
  if (!my_.in_history() || my_.is_joiner()) return;
  // A beat that comes over a middle can overtake the `resume` of a new link.
  if (!was_met && m.history == my_.history.id) tell_progress(from);
  if (m.history == my_.history.id) yields_to(from, m.epoch);
  outsiders_.notice(from);
  carry_out(seats_.notice(from));
}

// What is committed was told to all who were known to be of this history by then. Where nobody speaks and
// stable stands still, a newcomer would never hear that its admission was, nor a leaver that its leaving was.
void core::tell_progress(const peer& met) {
  out_.send_to(met.process, commits_.holding_now());
  storing_.announce_again();
}

void core::take(const peer& from, const data& m, bool is_relayed) {
  if (!m.origin.is_nil()) return spread_.handle_forwarded(from, m);
  const std::uint64_t refused = out_.refused();
  spread_.handle(from, m, is_relayed);
  if (out_.refused() == refused) forwarding_.pass_on(from, m);
}

void core::take(peer& from, const resume& m, bool is_relayed) {
  const bool is_met = peer_table::note_history(from, m.history);
  if (!my_.in_history() || my_.is_joiner() || m.history != my_.history.id) return;
  if (is_met) tell_progress(from);
  if (from.process == my_.leader() && m.of == my_.self) relaying_.take_receipt(m);
  spread_.handle(from, m, is_relayed);
  if (my_.is_leader() && !yields_to(from, m.epoch)) followers_.handle(from, m);
}

void core::take(const peer& from, const order& m) {
  const position_t end = my_.log.end();
  if (const auto upto = ordering_.handle(from, m)) commits_.note_ordered(from, *upto);
  if (!m.is_spare) batching_.note_sync_awaited();
  grants_.handle(m, end);
  carry_out(seats_.consider_earlier_admission());
}

void core::take(const peer& from, const held& m) {
  const bool is_news = m.upto > my_.progress.commit_known();
  if (!commits_.handle(from, m) || !my_.is_leader()) return;
  if (m.epoch == my_.epoch() && is_news && !my_.progress.is_durable()) batching_.note_helped(from, m.upto);
  followers_.handle(from, m);
}

void core::take(const peer& from, const vote_request& m) {
  if (!election_.screen(from, m)) return;
  enter_epoch(m.epoch);
  const vote answer = election_.decide(from, m);
  if (answer.granted) {
    cut(election_.counted());
    recorder_.forget_cut();
  }
  out_.send_to(from.process, answer);
}

void core::take(peer& from, const epoch_start& m) {
  matching::match found = matching_.handle(from, m);
  if (found.prefix) return follow(from, m, *found.prefix);
  if (!found.is_repeated) return carry_out(std::move(found.instead));
  commits_.announce_again();
  spread_.send_resume(from, asks::order);
}

void core::take(const peer& from, const join& m) {
  if (const auto dead = admission_.handle(from, m)) {
    for (const seat_id& seat : *dead) note_dead(seat);
    if (my_.is_leader() && my_.is_in_newest(m.seat)) followers_.send_epoch_start(from);
  }
  if (m.needs_copy) carry_out(seats_.consider_ending_group());
}

}  // namespace hauberk::replica
