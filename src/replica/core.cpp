// Commands, dispatch and time.
#include "replica/core.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "base/limits.hpp"
#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {

namespace {
constexpr epoch_t epoch_leap_max = 64 * forced_step;
constexpr position_t empty_entries_max = 65536;  ///< that a founder makes up for

template <typename... Each>
struct by_kind : Each... {
  using Each::operator()...;
};
template <typename... Each>
by_kind(Each...) -> by_kind<Each...>;
}  // namespace

core::core(const settings& how, identity who, std::uint64_t seed, base::logger log)
    : my_(how, std::move(who)),
      out_(my_, std::move(log)),
      tickets_(my_, out_),
      recorder_(my_, out_, my_.identity.past),
      joining_(my_, out_, my_.identity.past.seats, seats_, catch_up_, recorder_),
      heartbeats_(my_, out_, primacy_, election_, seats_, flow_, fences_, pledges_),
      primacy_(my_, out_, election_),
      pledges_(my_, election_, heartbeats_),
      fences_(my_, out_, heartbeats_),
      relaying_(my_, out_, heartbeats_, matching_, commits_, spread_, fetching_, reforming_),
      election_(my_, out_, seed, matching_, recorder_, spread_, fetching_, leaving_, changes_, rollout_,
                fences_, pledges_),
      matching_(my_, out_, election_, commits_, recorder_, spread_, fetching_, membership_, joining_, seats_,
                catch_up_, reforming_, heartbeats_, flow_),
      spread_(my_, out_, election_, matching_, commits_, relaying_, flow_),
      ordering_(my_, out_, matching_, commits_, trimming_, spread_, leaving_, reforming_),
      batching_(my_),
      commits_(my_, out_, recorder_, membership_, matching_, flow_),
      trimming_(my_, commits_, history_feed_),
      fetching_(my_, out_, catch_up_, flow_),
      delivery_(my_, out_, tickets_, reforming_, flow_, batching_),
      history_feed_(my_, ordering_),
      catch_up_(my_, out_, joining_, seats_, ordering_, flow_, recorder_),
      flow_(my_, out_, heartbeats_),
      membership_(my_, out_, admission_, leaving_, changes_, rollout_, placement_, flow_, trimming_,
                  ordering_, recorder_, matching_, heartbeats_, primacy_, reforming_),
      admission_(my_, out_, heartbeats_, primacy_, election_, matching_, reforming_),
      changes_(my_, out_, evictions_, rollout_, flow_),
      evictions_(my_, out_, changes_, membership_, primacy_, seats_, tickets_),
      rollout_(my_, out_, changes_),
      placement_(my_, out_, evictions_, flow_),
      leaving_(my_, out_, seats_, tickets_, primacy_, evictions_, placement_, reforming_),
      seats_(my_, out_, tickets_, joining_, admission_, leaving_, election_, matching_, heartbeats_, primacy_,
             spread_, reforming_, flow_),
      reforming_(my_, out_, recorder_, joining_, catch_up_, election_, matching_, ordering_, commits_,
                 fetching_, rollout_, heartbeats_, seats_) {}

// Continues the history in the state file if `from` lies on it: the same one if it is named, else a new one
// that follows it.
result<void> core::force_half() {
  if (const std::string why = obstacle_to_half(my_); !why.empty()) return hauberk::error(errc::refused, why);
  return reforming_.force(base::level::info);  // no operator is behind it: the program says what it does
}

void core::bootstrap(uuid history, recovered_position from, bool is_forced, position_t last_message) {
  HAUBERK_ASSERT(my_.role == role::idle, "a replica starts once");
  // Members that left earlier lack only views: no-ops in their place let them join without a copy.
  const position_t most = std::min(from.position, empty_entries_max);
  my_.log.reset(std::clamp(last_message, from.position - most, from.position) + 1, 0);
  while (my_.log.end() < from.position) my_.log.append_noop(recorder_.known().epoch + 1, {});
  my_.progress = progress(from.position);
  view first;
  HAUBERK_ASSERT(!my_.identity.arbitrator, "an arbitrator cannot begin a history: it would not keep it");
  first.history = from.history;
  first.joined = {my_.self};
  const record& past = recorder_.known();
  const view* last = past.newest().get();
  if (last != nullptr && last->continues(from)) {
    first.history = last->history;
    first.root = last->root;
    first.forks = last->forks;
    first.bans = last->bans;
  }
  first.number = (last == nullptr ? 0 : last->number) + 1 + (is_forced ? forced_step : 0);
  first.policy = rollout_.founding_policy({past.decided, past.pending});
  if (first.history != history) first.fork(history, from.position);
  first.launches = past.line.launches;
  if (past.given_up && from.position > *past.given_up)
    first.launches.clear();  // its state is of another line
  first.add_launch({my_.identity.process, from.position});
  reforming_.found(std::move(first), past.epoch + 1);
}

void core::join_group(recovered_position from) {
  HAUBERK_ASSERT(my_.role == role::idle, "a replica starts once");
  if (my_.identity.arbitrator) from = {};  // it needs no state, and begins with the view that admits it
  my_.role = role::joiner;
  my_.log.reset(from.position + 1, 0);
  my_.progress = progress(from.position);
  joining_.begin(from);
  heartbeats_.have_turn_within({});
}

result<std::uint64_t> core::broadcast(std::vector<base::buffer> payloads) {
  if (my_.is_gone() || my_.is_leaving)
    return hauberk::error(errc::closed, "this member is leaving or has left the group");
  if (my_.identity.arbitrator) {
    return hauberk::error(errc::refused,
                          "this node is an arbitrator (pc.arbitrator): it votes, but broadcasts nothing");
  }
  if (!my_.is_primary || !my_.told_primary || !my_.is_member()) {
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
  if ((my_.seat.in_flight_bytes > 0 && my_.seat.in_flight_bytes + bytes > 2 * window) ||
      my_.seat.in_flight() >= 2 * base::limits::broadcasts_in(window)) {
    return hauberk::error(errc::window_full, "evs.send_window is full of uncommitted broadcasts");
  }
  batching_.note_active();
  auto [ticket, sequence] = tickets_.take(payloads.size());
  pool& own = my_.senders.of(my_.self).received;
  base::sharer shares;
  for (base::buffer& payload : payloads) {
    my_.seat.sent_bytes += payload.size();
    my_.seat.sent.push_back(shares.copy(payload));
    own.put(sequence++, std::move(payload));
  }
  my_.seat.in_flight_bytes += bytes;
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
  if (my_.is_gone() || my_.role == role::idle) return;
  heartbeats_.have_turn_within(my_.settings.keepalive_period);
  primacy_.judge();
}

void core::handle_link_up(uuid process, std::string name) {
  handle_link_down(process);
  peer& p = my_.peers[process];
  p = peer(known_process(std::move(p)));
  p.process = process;
  p.name = std::move(name);
  p.is_up = true;
  p.direct_at = p.alive_at = p.last_beat_at = p.last_frame_at = my_.now;
  p.way = process;
  my_.is_route_due = true;
  spread_.send_resume(p, asks::payloads);
  if (my_.in_history() && my_.role != role::joiner) out_.send_to(process, commits_.holding_now());
  heartbeats_.beat_all();  // the others learn of the new link at once: a joiner waits for that
  if (my_.role == role::joiner) joining_.ask_now();
}

void core::handle_link_down(uuid process) {
  peer* p = my_.find_peer(process);
  if (p == nullptr || !p->is_up) return;
  p->is_up = false;
  batching_.note_active();  // this member may be the next to stop
  my_.is_route_due = true;
  p->next_data = 0;
  p->next_order = 0;
  p->is_started = false;
  p->serves.next = 0;
  p->credit_used = p->lent_used = p->serves.queued = 0;
  if (p->seat != 0 && !my_.is_in_newest({process, p->seat})) {  // a member goes on where it was
    if (sender* known = my_.senders.find({process, p->seat})) known->received.drop_partial();
    my_.forget_senders();
  }
  fetching_.forget_donor(process);
  admission_.forget(process);
  p->said.reset();
  p->promised.clear();
  // Nothing is stored about processes that are no members, since there may be any number of them.
  const bool is_kept = (my_.views.newest && my_.views.newest->find_process(process) != nullptr) ||
                       (my_.views.committed && my_.views.committed->find_process(process) != nullptr);
  if (!is_kept) {
    my_.holdings.erase({process, p->seat});
    my_.peers.erase(process);
  }
  heartbeats_.beat_all();
}

void core::handle_refused(uuid process) {
  peer* p = my_.find_peer(process);
  if (p == nullptr || p->is_up || p->is_refused) return;
  if (my_.now - p->relayed_at < my_.stale_after()) return;  // its address refuses us, but it lives
  p->is_refused = true;
  p->refused_at = my_.now;
  if (process == my_.leader && my_.role == role::follower)
    election_.schedule(my_.settings.keepalive_period / 4);
}

void core::handle_message(uuid from, const envelope& message) {
  peer* p = my_.find_peer(from);
  if (p == nullptr || !p->is_up || my_.is_gone()) return;
  if (!message.by.is_set()) return take_message(*p, message);
  peer* origin = relaying_.take(*p, message);
  if (origin == nullptr) return;
  my_.is_relayed = true;
  take_message(*origin, message);
  my_.is_relayed = false;
}

void core::handle_written(uuid process, std::uint64_t bytes) {
  peer* p = my_.find_peer(process);
  if (p == nullptr || p->credit_used == 0) return;
  bytes = std::min(bytes, p->credit_used);
  p->lent_used -= p->lent_used * bytes / p->credit_used;  // whose it was is not told: of both in proportion
  p->credit_used -= bytes;
  p->serves.queued -= std::min(bytes, p->serves.queued);
}

void core::advance(time_point now) {
  if (now <= my_.now) return;  // one reading of the clock serves a whole batch of inputs
  my_.now = now;
  pledges_.date();
  flow_.begin_moment();
  if (my_.is_gone() || my_.role == role::idle) return;
  primacy_.judge();
  joining_.handle_time();
  pledges_.answer_late_votes();
  election_.consider();
}

void core::flush() {
  batching_.release();
  if (my_.is_gone()) return;
  if (my_.now >= heartbeats_.next_turn()) take_turn();
  if (my_.is_gone()) return;
  if (my_.is_route_due) relaying_.choose_routes();
  reforming_.consider();
  if (my_.is_frozen) return;
  if (my_.lead && !std::exchange(my_.lead->roll.is_wanted, false) && !my_.lead->is_paused)
    my_.lead->roll = {};  // an old answer says little
  std::pair<position_t, position_t> views;
  do {  // what waits for a view goes on at once: no message may come that would wake it
    views = {my_.views.newest_at, my_.views.committed_at};
    changes_.consider();
    membership_.consider();
    ordering_.order_all();
    commits_.advance_held();
    commits_.advance_commit();
    membership_.consider();
  } while (views != std::pair(my_.views.newest_at, my_.views.committed_at));
  batching_.choose();
  spread_.pump();
  if (my_.role == role::leader &&
      !my_.senders.of(my_.self).received.empty()) {  // a large one may have travelled by now
    ordering_.order_all();
    commits_.advance_commit();
  }
  relaying_.pump();
  if (my_.role == role::leader) relaying_.send_receipts();
  ordering_.pump();
  fetching_.consider();
  fetching_.pump();
  commits_.announce_held();
  flow_.measure();
  fences_.consider();
  placement_.ask_heir();
  leaving_.consider();
  spread_.ask_again();
  trimming_.trim();
}

time_point core::next_deadline() const {
  if (my_.is_gone() || my_.role == role::idle) return base::never;
  time_point next = std::min({heartbeats_.next_turn(), joining_.next_deadline(), election_.next_deadline(),
                              primacy_.next_deadline(), pledges_.next_deadline(), batching_.next_deadline()});
  if (my_.progress.held < my_.log.end()) {
    next = std::min(next, fetching_.next_deadline());
    const time_point gate = commits_.hold_gate(my_.progress.held + 1);
    if (gate > my_.now) next = std::min(next, gate);
  }
  if (my_.role == role::leader &&
      my_.pinned_bytes() > my_.settings.window_bytes / 2)  // who is in the way may fall silent
    next = std::min(next, my_.now + my_.settings.keepalive_period / 8);
  return next;
}

status core::current() const {
  status s;
  s.as = my_.role;
  s.self = my_.self;
  s.history = my_.history;
  s.primary = my_.is_primary && my_.told_primary;
  s.epoch = my_.epoch;
  s.leader = my_.role == role::leader ? my_.self.process : my_.leader;
  s.view_number = my_.views.committed ? my_.views.shown : 0;
  s.log_start = my_.log.start();
  s.log_end = my_.log.end();
  s.held = my_.progress.held;
  s.committed = my_.committed();
  s.delivered = my_.progress.delivered;
  s.stable = my_.progress.stable;
  s.pool_bytes = my_.pooled_bytes();
  s.window_bytes = my_.log.bytes() + s.pool_bytes;
  s.in_flight = my_.seat.in_flight();
  s.in_flight_bytes = my_.seat.in_flight_bytes;
  const member* awaited = flow_.awaited_application();
  s.waits_for = awaited == nullptr ? uuid{} : awaited->seat.process;
  s.is_throttled = awaited != nullptr || my_.pinned_bytes() > trimming_.unstable_max() / 8 * 7;
  s.backlog_bytes = flow_.bytes();
  s.is_batching = batching_.next_deadline() != base::never;
  s.elections = election_.won();
  s.refused_messages = out_.refused();
  s.fetches = fetching_.asked();
  s.peers = my_.peers.size();
  s.senders = my_.senders.count();
  s.holdings = my_.holdings.size();
  s.joiners = admission_.waiting();
  if (my_.role == role::leader) s.mesh_incomplete = admission_.kept_out();
  s.events = out_.events();
  return s;
}

std::vector<member_status> core::member_statuses() const {
  std::vector<member_status> made;
  if (!my_.views.committed) return made;
  for (const member& m : my_.views.committed->members) {
    if (m.seat == my_.self) {
      made.push_back({m.seat, my_.progress.held, false, flow_.is_behind(), flow_.backlog()});
      continue;
    }
    const auto said = my_.holdings.find(m.seat);
    const auto peer = my_.peers.find(m.seat.process);
    made.push_back({m.seat, said == my_.holdings.end() ? 0 : my_.surely_held(said->second),
                    my_.is_suspected(m.seat), flow_.is_behind(m.seat),
                    peer == my_.peers.end() ? 0 : peer->second.backlog});
  }
  return made;
}

void core::check() const {
  HAUBERK_ASSERT(my_.progress.delivered <= my_.progress.applied && my_.progress.applied <= my_.committed(),
                 "what is delivered is committed");
  HAUBERK_ASSERT(my_.progress.held <= my_.log.end() && my_.progress.held + 1 >= my_.log.start(),
                 "what is held lies in the log");
  HAUBERK_ASSERT(my_.log.start() <= my_.progress.delivered + 1, "nothing is trimmed before it is delivered");
  HAUBERK_ASSERT(my_.matched <= my_.epoch, "no one matches an epoch that it has not joined");
  HAUBERK_ASSERT(my_.role != role::leader || my_.progress.held == my_.log.end(),
                 "a leader holds its whole log");
  HAUBERK_ASSERT(my_.role != role::leader || my_.matched == my_.epoch, "a leader leads its own epoch");
}

void core::take_message(peer& from, const envelope& message) {
  if (message.seat < from.seat) return;  // said in an earlier stay: void
  from.last_frame_at = my_.now;
  if (message.seat > from.seat) {
    from.seat = message.seat;
    from.brought.reset();
    from.pledged = 0;
    from.next_data = from.next_order = 0;
    from.next_offset = 0;
    from.is_started = false;
  }
  // What follows is about one history: a peer in another one, or in none, can only greet or ask to join.
  const body& what = message.what;
  const bool is_open = std::holds_alternative<beat>(what) || std::holds_alternative<resume>(what) ||
                       std::holds_alternative<join>(what) || std::holds_alternative<join_refused>(what) ||
                       std::holds_alternative<removed>(what) || std::holds_alternative<epoch_start>(what) ||
                       std::holds_alternative<claim>(what) || std::holds_alternative<promise>(what);
  if (my_.is_frozen && (!is_open || std::holds_alternative<epoch_start>(what))) return;
  if (!is_open && (!my_.in_history() || from.history != my_.history)) return;
  // Epochs rise by one with an election, and by `forced_step` with force. A larger step is refused: it could
  // soon leave no epoch, and would stop the group for good.
  const auto leaps = [&]([[maybe_unused]] const auto& m) {
    if constexpr (requires { m.epoch; }) {
      if constexpr (requires { m.history; })
        return m.history == my_.history && m.epoch > my_.epoch + epoch_leap_max;
      return m.epoch > my_.epoch + epoch_leap_max;
    }
    return false;
  };
  if (my_.in_history() && my_.role != role::joiner && std::visit(leaps, what))
    return out_.refuse(from.process,
                       "an epoch that no election can have led to; here it is " + std::to_string(my_.epoch));
  std::visit(by_kind{
                 [&](const beat& m) { heartbeats_.handle(from, m); },
                 [&](const data& m) { spread_.handle(from, m); },
                 [&](const resume& m) { spread_.handle(from, m); },
                 [&](const order& m) { ordering_.handle(from, m); },
                 [&](const held& m) { commits_.handle(from, m); },
                 [&](const fetch& m) { fetching_.handle(from, m); },
                 [&](const fetched& m) { fetching_.handle(from, m); },
                 [&](const vote_request& m) { election_.handle(from, m); },
                 [&](const vote& m) { election_.handle(from, m); },
                 [&](const handover& m) { election_.handle(from, m); },
                 [&](const epoch_start& m) { matching_.handle(from, m); },
                 [&](const join& m) {
                   admission_.handle(from, m);
                   if (m.needs_copy) seats_.consider_ending_group();
                 },
                 [&](const join_refused& m) { joining_.handle(from, m); },
                 [&](const leave& m) { leaving_.handle(from, m); },
                 [&](const removed& m) { seats_.handle(from, m); },
                 [&](const fence_request& m) { fences_.handle(from, m); },
                 [&](const fence_answer& m) { fences_.handle(from, m); },
                 [&](const claim& m) { reforming_.handle(from, m); },
                 [&](const promise& m) { reforming_.handle(from, m); },
                 [&](const change_request& m) { changes_.handle(from, m); },
                 [&](const change_answer& m) { changes_.handle(from, m); },
                 [&](const evict_notice& m) { evictions_.handle(from, m); },
                 [&](const evict_consent& m) { evictions_.handle(from, m); },
                 [&](const policy_proof& m) { rollout_.handle(from, m); },
             },
             what);
}

// Once in a keepalive period.
void core::take_turn() {
  heartbeats_.begin_turn();
  relaying_.choose_routes();
  heartbeats_.beat_all();
  commits_.announce_in_turn();
  relaying_.repeat_relayed();
  seats_.consider_starting_over();
  placement_.consider();
}

}  // namespace hauberk::replica
