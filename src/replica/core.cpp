// The wiring, commands, links, deadlines and status.
#include "replica/core.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "base/limits.hpp"

namespace hauberk::replica {

namespace {

durability durability_of(const view& now, bool is_wanted) {
  if (!is_wanted && !now.keepers.is_on()) return durability::off;
  return is_wanted && now.keepers.is_binding() && !now.keepers.is_ending() ? durability::on
                                                                           : durability::changing;
}

}  // namespace

core::core(const settings& how, identity who, std::uint64_t seed, base::logger log)
    : my_(how, std::move(who)),
      out_(my_, std::move(log)),
      log_(my_, my_, my_.senders),
      recorder_(my_, out_, my_.disk, my_.identity.past),
      tickets_(my_, out_),
      storing_(my_, out_, log_, my_.file),
      deaths_(my_, my_.dead),
      primacy_(my_, out_, my_.primary, storing_),
      pledges_(my_),
      lag_(my_),
      flow_(my_),
      forwarding_(my_, out_),
      heartbeats_(my_, out_, my_.peers, flow_, lag_, pledges_, forwarding_),
      roll_call_(my_, heartbeats_),
      relaying_(my_, out_, my_.peers, outbox_),
      grants_(my_, out_, my_.holders, heartbeats_, pledges_),
      read_lease_(my_, out_, flow_, lag_),
      confirmation_(my_, heartbeats_, storing_),
      fences_(my_, out_, heartbeats_, pledges_, read_lease_, confirmation_),
      election_(my_, out_, recorder_, pledges_, seed),
      matching_(my_, out_, log_),
      followers_(my_, out_),
      batching_(my_, followers_, storing_, forwarding_),
      spread_(my_, out_, my_.senders, outbox_, batching_, forwarding_),
      ordering_(my_, out_, log_, deaths_, followers_, spread_, batching_),
      commits_(my_, out_, my_.history, log_, recorder_, outbox_),
      fetching_(my_, out_, log_, my_.senders, forwarding_),
      serving_(my_, out_),
      history_feed_(my_),
      trimming_(my_, log_, history_feed_),
      seats_(my_, out_, my_.seat, my_.self),
      rivals_(my_, out_, recorder_),
      joining_(my_, out_, recorder_, fetching_, rivals_),
      catch_up_(my_, out_, log_, commits_, recorder_, joining_),
      claims_(my_, out_, recorder_, joining_, catch_up_),
      reforming_(my_, out_, recorder_, catch_up_, joining_, claims_),
      refounding_(my_, out_, storing_, joining_, claims_),
      founding_(my_, out_, recorder_, joining_, claims_),
      delivery_(my_, out_, log_, tickets_, primacy_, batching_, founding_),
      requests_(my_, out_),
      leaving_(my_, out_, primacy_, tickets_, outbox_, founding_),
      outsiders_(my_, out_, leaving_),
      placement_(my_, out_, pledges_, flow_, leaving_, requests_),
      admission_(my_, out_, founding_, heartbeats_, requests_),
      changes_(my_, out_, requests_, roll_call_, heartbeats_, flow_, leaving_, placement_),
      rollout_(my_, out_, requests_),
      keeper_changes_(my_, storing_, leaving_, requests_),
      membership_(my_, heartbeats_, roll_call_, flow_, admission_, changes_, rollout_, requests_, leaving_,
                  placement_, primacy_, trimming_, keeper_changes_) {}

void core::join_group(recovered_position from) {
  HAUBERK_ASSERT(my_.is_idle(), "a replica starts once");
  if (my_.identity.arbitrator) from = {};  // it needs no state, and begins with the view that admits it
  begin_joining(from);
}

void core::leave_group() {
  if (my_.is_leaving || my_.is_gone()) return;
  my_.is_leaving = true;
  if (my_.is_joiner() || my_.is_idle()) farewell(errc::ok, "left before being admitted");
}

result<std::uint64_t> core::broadcast(std::vector<base::buffer> payloads) {
  if (my_.is_gone() || my_.is_leaving)
    return hauberk::error(errc::closed, "this member is leaving or has left the group");
  if (my_.identity.arbitrator) {
    return hauberk::error(errc::refused,
                          "this node is an arbitrator (pc.arbitrator): it votes, but broadcasts nothing");
  }
  if (!my_.primary.is_primary() || !my_.primary.is_told || !my_.is_member()) {
    return hauberk::error(errc::not_primary, "no quorum of the group is in reach of this member");
  }
  std::uint64_t bytes = 0;
  for (const base::buffer& payload : payloads) {
    if (payload.size() > my_.settings.payload_bytes_max) {
      return hauberk::error(errc::payload_too_large, "a payload of " + std::to_string(payload.size()) +
                                                         " bytes is above repl.max_ws_size=" +
                                                         std::to_string(my_.settings.payload_bytes_max));
    }
    bytes += payload.size();
  }
  const std::uint64_t window = my_.settings.send_window_bytes;
  if ((outbox_.in_flight_bytes() > 0 && outbox_.in_flight_bytes() + bytes > 2 * window) ||
      outbox_.in_flight() >= 2 * base::limits::broadcasts_in(window)) {
    return hauberk::error(errc::window_full, "evs.send_window is full of uncommitted broadcasts");
  }
  batching_.note_active();
  const std::uint64_t ticket = tickets_.take(payloads.size());
  spread_.take(std::move(payloads));
  return ticket;
}

// A lease by the longer suspect timeout ends at once, before others hear that this member uses the shorter
// one.
void core::tune(const settings& how) {
  HAUBERK_ASSERT(how.window_bytes == my_.settings.window_bytes &&
                     how.payload_bytes_max == my_.settings.payload_bytes_max &&
                     how.recovers == my_.settings.recovers,
                 "what a stay rests on does not change in it");
  my_.settings = how;
  if (my_.is_gone() || my_.is_idle()) return;
  heartbeats_.have_turn_within(my_.settings.keepalive_period);
  judge_primacy();
}

void core::handle_link_up(uuid process, std::string name, std::uint8_t segment) {
  handle_link_down(process);
  peer& p = my_.peers.link_up(process, std::move(name), my_.now, segment);
  recorder_.note_alive(process);
  heartbeats_.note_link_up(p);
  relaying_.note_link_up(p);
  relaying_.note_links_changed();
  spread_.send_resume(p, asks::payloads);
  if (my_.in_history() && !my_.is_joiner()) out_.send_to(process, commits_.holding_now());
  storing_.announce_again();
  election_.note_link_up(p);
  heartbeats_.beat_all();  // the others learn of the new link at once: a joiner waits for that
  if (my_.is_joiner() && !catch_up_.is_under_way()) joining_.ask_now();
}

void core::handle_link_down(uuid process) {
  peer* p = my_.peers.edit(process);
  if (p == nullptr || !p->is_up) return;
  peer_table::link_down(*p);
  out_.return_credit(*p, out_.credit_used(*p));
  batching_.note_active();  // this member may be the next to stop
  relaying_.note_links_changed();
  spread_.note_link_down(*p);
  followers_.restart(*p);
  serving_.note_link_down(*p);
  if (p->seat != 0 && !my_.is_in_newest({process, p->seat})) log_.forget_senders();
  fetching_.forget_donor(process);
  admission_.forget(process);
  claims_.note_link_down(*p);
  reforming_.note_link_down(*p);
  // Nothing is stored about processes that are no members, since there may be any number of them.
  if (my_.find_member(process) == nullptr) {
    commits_.forget({process, p->seat});
    my_.peers.erase(*p);
  }
  heartbeats_.beat_all();
}

void core::handle_refused(uuid process) {
  peer* p = my_.peers.edit(process);
  if (p == nullptr || !heartbeats_.note_refused(*p)) return;
  if (process == my_.leader() && my_.is_follower()) election_.schedule(my_.settings.keepalive_period / 4);
}

void core::handle_written(uuid process, std::uint64_t bytes) {
  if (const peer* p = my_.find_peer(process)) serving_.note_written(*p, out_.return_credit(*p, bytes));
}

bool core::is_throttled() const {
  return flow_.awaited_application() != nullptr || my_.pinned_bytes() > trimming_.unstable_max() / 8 * 7;
}

time_point core::next_deadline() const {
  if (my_.is_gone() || my_.is_idle()) return base::never;
  time_point next = std::min({heartbeats_.next_turn(), joining_.next_deadline(), election_.next_deadline(),
                              primacy_.next_deadline(), batching_.next_deadline(), grants_.next_deadline(),
                              my_.is_frozen() ? base::never : read_lease_.next_deadline()});
  if (my_.progress.held() < my_.log.end()) {
    next = std::min(next, fetching_.next_deadline());
    const time_point gate = commits_.hold_gate(my_.progress.held() + 1);
    if (gate > my_.now) next = std::min(next, gate);
  }
  if (my_.is_leader() &&
      my_.pinned_bytes() > my_.settings.window_bytes / 2)  // who is in the way may fall silent
    next = std::min(next, my_.now + my_.settings.keepalive_period / 8);
  if (flow_.is_behind() && lag_.paced_by() < my_.progress.delivered())  // no input says that it has caught up
    next = std::min(next, my_.now + std::chrono::milliseconds(10));
  return next;
}

status core::current() const {
  status s;
  s.as = my_.role();
  s.self = my_.self;
  s.history = my_.history.id;
  s.primary = my_.primary.is_primary() && my_.primary.is_told;
  s.is_committing = my_.primary.is_held;
  s.view_at = my_.views.committed_at;
  s.released = my_.progress.released();
  s.are_keepers_changing =
      my_.views.newest && (my_.views.newest->keepers.is_changing ||
                           (my_.progress.is_durable() && my_.progress.released() < my_.views.newest_at));
  if (my_.views.committed)
    s.durable = durability_of(*my_.views.committed, my_.wants_durability(my_.views.committed));
  s.epoch = my_.epoch();
  s.leader = my_.is_leader() ? my_.self.process : my_.leader();
  s.view_number = my_.views.committed ? my_.views.shown : 0;
  s.log_start = my_.log.start();
  s.log_end = my_.log.end();
  s.held = my_.progress.held();
  s.committed = my_.committed();
  s.delivered = my_.progress.delivered();
  s.stable = my_.progress.stable();
  s.pool_bytes = my_.pooled_bytes();
  s.window_bytes = my_.log.memory() + s.pool_bytes;
  s.in_flight = outbox_.in_flight();
  s.in_flight_bytes = outbox_.in_flight_bytes();
  const member* awaited = flow_.awaited_application();
  s.waits_for = awaited == nullptr ? uuid{} : awaited->seat.process;
  s.is_throttled = is_throttled();
  s.delays = lag_.own();
  s.steps_back = lag_.steps_back();
  s.is_failover_slow = lag_.is_failover_slow();
  s.backlog_bytes = my_.progress.backlog_bytes();
  s.is_batching = batching_.next_deadline() != base::never;
  s.has_lease = my_.now < read_lease_.until();
  if (my_.is_leader()) s.lease_holders = my_.holders.seats.size();
  s.elections = elections_won_;
  s.refused_messages = out_.refused();
  s.fetches = fetching_.asked();
  s.forwarded_bytes = forwarding_.forwarded_bytes();
  s.peers = my_.peers.size();
  s.senders = my_.senders.count();
  s.holdings = my_.history.holdings.size();
  s.joiners = admission_.waiting();
  if (my_.is_leader()) s.mesh_incomplete = admission_.kept_out();
  s.events = out_.events();
  return s;
}

std::vector<member_status> core::member_statuses() const {
  std::vector<member_status> made;
  if (!my_.views.committed) return made;
  for (const member& m : my_.views.committed->members) {
    if (m.seat == my_.self) {
      made.push_back(
          {m.seat, my_.progress.held(), false, flow_.is_behind(), flow_.backlog(), {}, lag_.own()});
      continue;
    }
    const holding* said = my_.find_holding(m.seat);
    const peer* p = my_.find_peer(m.seat.process);
    made.push_back({m.seat, said == nullptr ? 0 : my_.surely_held(*said), my_.is_suspected(m.seat),
                    flow_.is_behind(m.seat), p == nullptr ? 0 : flow_.backlog(*p),
                    p == nullptr ? uuid{} : forwarding_.forwarder_of(*p),
                    p == nullptr ? member_delays() : lag_.of(*p)});
  }
  return made;
}

void core::check() const {
  HAUBERK_ASSERT(my_.progress.held() <= my_.log.end() && my_.progress.held() + 1 >= my_.log.start(),
                 "what is held lies in the log");
  HAUBERK_ASSERT(my_.log.start() <= my_.progress.delivered() + 1,
                 "nothing is trimmed before it is delivered");

  HAUBERK_ASSERT(!my_.is_leader() || my_.progress.held() == my_.log.end(), "a leader holds its whole log");
}

// Once in a keepalive period.
void core::take_turn() {
  heartbeats_.begin_turn();
  forwarding_.consider_resting();
  choose_routes();
  heartbeats_.beat_all();
  commits_.announce_in_turn();
  storing_.announce_again();
  relaying_.begin_turn();
  for (const auto& [process, p] : my_.peers) {
    if (!p.via.is_nil()) repeat_to(p);
  }
  ordering_.notice_missed_order();
  carry_out(seats_.consider_starting_over());
  placement_.consider();
}

void core::choose_routes() {
  const relaying::new_routes routes = relaying_.choose_routes();
  for (peer* p : routes.new_middle) {
    fetching_.forget_donor(p->process);  // bulk needs a link of its own
    heartbeats_.beat_to(*p);
  }
  for (const peer* p : routes.new_way) repeat_to(*p);
  choose_forwarders();
}

// A sender hears where to go on before it hears that it shall.
void core::choose_forwarders() {
  const forwarding::changes changed = forwarding_.choose();
  for (const peer* p : changed.direct) spread_.send_resume(*p, asks::payloads);
  if (changed.is_any) heartbeats_.beat_soon();
}

// No relayed frame is certain to arrive. So what the other must know is repeated with every beat.
void core::repeat_to(const peer& p) {
  claims_.repeat_to(p);  // also if its seat has ended meanwhile
  reforming_.repeat_to(p);
  if (p.history != my_.history.id || !my_.in_history()) return;
  spread_.send_resume(p, asks::nothing);
  if (my_.matched() != 0) out_.send_to(p.process, commits_.holding_now());
  if (!my_.is_leader()) return;
  const holding* h = my_.find_holding({p.process, p.seat});
  if (h == nullptr || h->epoch != my_.epoch()) followers_.send_epoch_start(p);
}

}  // namespace hauberk::replica
