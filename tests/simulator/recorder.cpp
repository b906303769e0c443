#include "simulator/recorder.hpp"

#include <algorithm>
#include <cstring>

#include "simulator/describe.hpp"

namespace hauberk::simulator {

recorder::recorder(world& time, sometimes& seen, const replica::settings& limits)
    : time_(time),
      sometimes_(seen),
      oracles_(make_oracles(chronicle_, limits)),
      inactive_timeout_(limits.inactive_timeout) {}

witness& recorder::start(const uuid& id, const std::string& name, std::size_t machine,
                         recovered_position recovered, const std::vector<seat_id>& succeeds,
                         bool is_arbitrator) {
  chronicle_.succeeded.insert(succeeds.begin(), succeeds.end());
  witness& who = chronicle_.processes.emplace_back();
  who.id = id;
  who.name = name;
  who.machine = machine;
  who.is_arbitrator = is_arbitrator;
  who.started = time_.now();
  who.recovered = recovered;
  who.next = recovered.position + 1;
  chronicle_.by_id[id] = &who;
  return who;
}

void recorder::handle_crash(witness& who, const replica::status& last) {
  who.is_alive = false;
  chronicle_.now = time_.now();
  const auto links = who.links;
  for (const auto& [other, is_up] : links) {
    if (is_up) handle_link(who, other, false);
  }
  for (const auto& each : oracles_) {
    if (!who.is_rival) each->handle_crash(who, last);
  }
  who.status = last;
  who.status.primary = false;
}

// Also in the step in which a process dies: its state file may have a view that nobody has seen.
void recorder::handle_views(const witness& who, const replica::replica& core, const replica::status& now) {
  if (who.is_rival || is_lenient_) return;
  chronicle_.now = time_.now();
  if (const replica::view_ptr newest = core.newest_view(); newest && now.as == replica::role::leader) {
    led_.insert(newest);
    const bool is_new = now.history != who.status.history && !chronicle_.histories.contains(now.history);
    if (is_new && !is_of_void(*newest)) handle_founded(who, *newest);
  }
  if (const replica::view_ptr decided = core.current_view())
    chronicle_.committed_views[decided->history].try_emplace(now.view_at, decided);
}

void recorder::handle_accepted(witness& who, std::uint64_t first_ticket,
                               const std::vector<base::buffer>& payloads) {
  if (who.broadcasts.empty()) who.first_ticket = first_ticket;
  if (first_ticket == 0 || first_ticket != who.first_ticket + who.broadcasts.size()) {
    throw violation("outcome", who.name + " gets ticket " + std::to_string(first_ticket) + ", expected " +
                                   std::to_string(who.first_ticket + who.broadcasts.size()));
  }
  for (const auto& each : payloads) {
    who.broadcasts.push_back({each, who.status.self, fate::open, who.delivered(), time_.now()});
    who.broadcasts.back().is_durable = who.status.durable == replica::durability::on;
  }
  who.open += payloads.size();
}

void recorder::handle_asked(witness& who, std::uint64_t id, const replica::change& what) {
  who.changes.emplace(id, what);
  if (const auto* policy = std::get_if<replica::policy_change>(&what))
    chronicle_.proposals.emplace(policy->text, policy->base);
}

void recorder::handle_fence_asked(witness& who, std::uint64_t id, bool trusts_clocks) {
  who.fences[id] = trusts_clocks && chronicle_.has_clock_stood_still ? 0 : chronicle_.newest();
}

void recorder::handle_link(witness& who, const uuid& other, bool is_up) {
  chronicle_.now = time_.now();
  const bool was_both = chronicle_.linked_until(who.id, other) == chronicle_.now;
  who.links[other] = is_up;
  // Who was frozen may hear of a link when the other end has died since.
  const witness* there = chronicle_.find(other);
  const bool was_there = is_up && there != nullptr && there->links.contains(who.id);
  if ((was_both && !is_up) || was_there) chronicle_.parted[std::minmax(who.id, other)] = chronicle_.now;
}

void recorder::handle_event(witness& who, const replica::event& what) {
  chronicle_.now = time_.now();
  time_.mix(what.index() + 100 * who.machine);
  if (time_.is_traced()) time_.say(who.name, describe(what));
  if (is_lenient_ || who.is_rival) return note(who, what);
  if (is_void(who, what)) return note(who, what);
  std::visit([&](const auto& each) { handle(who, each); }, what);
}

void recorder::judge_bounds_only(const replica::settings& limits) {
  is_lenient_ = true;
  oracles_.clear();
  oracles_.push_back(make_bounds(chronicle_, limits));
}

position_t recorder::position_of(const replica::event& what) {
  if (const auto* view = std::get_if<replica::view_event>(&what))
    return view->primary && !view->resumed ? view->position : 0;
  if (const auto* policy = std::get_if<replica::policy_event>(&what)) return policy->position;
  if (const auto* message = std::get_if<replica::message_event>(&what)) return message->position;
  if (const auto* filler = std::get_if<replica::filler_event>(&what)) return filler->position;
  return 0;
}

// In a history that is over, beyond what the newest one shares with it: nothing is promised there any more.
bool recorder::is_void(const witness& who, const replica::event& what) const {
  const position_t where = position_of(what);
  if (is_filed(who, where)) return chronicle_.is_void(who.filed.history, where);
  return chronicle_.is_void(who.history, where == 0 ? who.next : where) || is_past_end(who, where) ||
         (std::holds_alternative<replica::message_event>(what) &&
          chronicle_.forced.contains(history_of(who, where)) &&
          chronicle_.is_void(history_of(who, where), where));
}

// A history file has what a forced founder held beyond the fork, and no view there says so.
bool recorder::is_filed(const witness& who, position_t where) const {
  const uuid& named = who.history.is_nil() ? who.recovered.history : who.history;
  return where != 0 && where <= who.filed.position && chronicle_.forced.contains(named) &&
         chronicle_.is_void(named, where);
}

// Who catches up before it has joined is in the history of its state.
const uuid& recorder::history_of(const witness& who, position_t where) const {
  if (is_filed(who, where)) return who.filed.history;
  if (!who.history.is_nil()) return who.history;
  const bool was_overruled = who.view && chronicle_.forced.contains(who.view->history);
  if (who.view && !was_overruled) return who.view->history;
  return was_overruled && chronicle_.is_void(who.view->history, where - 1) ? who.view->history
                                                                           : who.recovered.history;
}

bool recorder::is_past_end(const witness& who, position_t where) const {
  const auto end = ended_.find(who.history);
  if (end == ended_.end() || where <= end->second.shared) return false;
  if (end->second.promised.contains(who.id) && !chronicle_.forced.contains(who.history)) {
    throw violation("reform", who.name + " delivers position " + std::to_string(where) + " of history " +
                                  to_string(who.history) + ", which it had promised to leave at " +
                                  std::to_string(end->second.shared));
  }
  return true;
}

void recorder::note(witness& who, const replica::event& what) {
  const auto passed = [&](position_t where) { who.next = where + 1; };
  const auto ended = [&](std::uint64_t ticket, fate how) {
    if (ticket < who.first_ticket || ticket - who.first_ticket >= who.broadcasts.size()) return;
    fate& end = who.broadcasts[ticket - who.first_ticket].end;
    if (end == fate::open) --who.open;
    end = how;
  };
  if (const auto* view = std::get_if<replica::view_event>(&what)) {
    if (view->primary && !view->resumed) passed(view->position), who.view = view->what;
  } else if (const auto* policy = std::get_if<replica::policy_event>(&what)) {
    passed(policy->position);
  } else if (const auto* message = std::get_if<replica::message_event>(&what)) {
    passed(message->position);
    if (message->ticket != 0) ended(message->ticket, fate::delivered);
  } else if (const auto* filler = std::get_if<replica::filler_event>(&what)) {
    passed(filler->position);
  } else if (const auto* told = std::get_if<replica::outcome_event>(&what)) {
    ended(told->ticket, fate::unknown);
  } else if (const auto* fence = std::get_if<replica::fence_event>(&what)) {
    who.fences.erase(fence->id);
  } else if (const auto* change = std::get_if<replica::change_event>(&what)) {
    who.changes.erase(change->id);
  } else {
    who.has_parted = true;
  }
}

void recorder::handle_step(witness& who, const replica::status& now, const replica::view_ptr& newest) {
  chronicle_.now = time_.now();
  if (who.is_rival) return;
  const bool is_leader = now.as == replica::role::leader && newest;
  const bool led_before = who.status.as == replica::role::leader && who.status.epoch == now.epoch;
  if (is_leader && !led_before) {
    who.proposed = newest->number;  // what a new leader finds in its log, another one proposed
  } else if (is_leader && newest->number > who.proposed) {
    for (const auto& each : oracles_) each->handle_proposed(who, *newest);
    count_step(who, *newest);
    who.proposed = newest->number;
  }
  // Of two views with one number, the one that is committed counts.
  const bool is_decided = now.committed == now.log_end;
  if (is_leader && (!proposed_ || newest->number + (is_decided ? 1 : 0) > proposed_->number))
    proposed_ = newest;
  if (now.as == replica::role::leader &&
      (who.status.as != replica::role::leader || now.epoch != who.status.epoch)) {
    sometimes_.reach(state::election_won);
    if (who.is_arbitrator) sometimes_.reach(state::arbitrator_leads);
  }
  if (!now.waits_for.is_nil()) sometimes_.reach(state::application_awaited);
  if (now.is_batching && !who.status.is_batching)
    sometimes_.reach(now.as == replica::role::leader ? state::sent_in_batches : state::delivered_in_batches);
  if (now.fetches > who.status.fetches) sometimes_.reach(state::fetched_payload);
  if (now.log_end < who.status.log_end) sometimes_.reach(state::tail_cut);
  if (!who.status.self.is_nil() && now.self.number > who.status.self.number) {
    chronicle_.succeeded.insert(who.status.self);
    if (who.view) sometimes_.reach(state::same_process_rejoined);
  }
  for (const auto& each : oracles_) each->handle_step(who, now);
  who.status = now;
}

void recorder::handle_calm(duration patience) {
  chronicle_.now = time_.now();
  for (const auto& each : oracles_) each->handle_calm(patience);
}

void recorder::handle_end() {
  for (const auto& each : oracles_) each->handle_end();
}

void recorder::identify(entry& message, position_t where) {
  witness* sender = chronicle_.find(message.sender.process);
  const std::string at = "the message at " + std::to_string(where);
  if (sender == nullptr) throw violation("integrity", at + " has a sender that never lived");
  auto& made = sender->broadcasts;
  const base::buffer& payload = message.payload;
  std::uint32_t index = 0;
  std::memcpy(&index, payload.data(), std::min(payload.size(), sizeof index));
  if (index >= made.size() || !(made[index].payload == payload)) {
    throw violation("integrity", at + " was never broadcast by " + sender->name);
  }
  if (made[index].position != 0) {
    throw violation("integrity", at + " stands at " + std::to_string(made[index].position) + " already");
  }
  made[index].position = where;
  message.index = index;
}

void recorder::deliver(witness& who, position_t where, entry what) {
  // An arbitrator may begin at a later view than the first of a history.
  const bool is_forked = what.view && !what.view->forks.empty();
  const position_t shared = is_forked ? what.view->forks.back().position : where - 1;
  if (what.view && where > 0 && !chronicle_.histories.contains(what.view->history) &&
      !is_of_void(*what.view)) {
    if (goes_back(who, *what.view))
      fork_back(who, *what.view);
    else if (shared <= chronicle_.newest() || who.is_arbitrator)
      fork(who, shared, *what.view);
  }
  // In a durable group it may also begin between two views.
  if (const auto first = founded_.find(who.history);
      who.is_arbitrator && first != founded_.end() && !chronicle_.histories.contains(who.history) &&
      first->second.keepers.is_on() && where > first->second.forks.back().position)
    fork(who, first->second.shares({chronicle_.history, where}), first->second);
  const uuid& lives_in = history_of(who, where);
  if (chronicle_.is_void(lives_in, where)) {  // as has only become known
    who.next = where + 1;
    return;
  }
  // An arbitrator may begin at any view; in a durable group before that, behind any stored position.
  const bool is_outside = !who.view || who.view->find(who.status.self) == nullptr;
  const bool may_begin = what.view || (is_outside && proposed_ && proposed_->keepers.is_on());
  while (who.is_arbitrator && may_begin && where > chronicle_.log.size() + 1) {
    chronicle_.log.emplace_back().what = kind::unseen;
  }
  const bool is_new = where == chronicle_.log.size() + 1;
  if (where > chronicle_.log.size() + 1 || where == 0) {
    throw violation("prefix", who.name + " delivers position " + std::to_string(where) +
                                  ", but nobody delivered the one before");
  }
  if (is_new) chronicle_.log.emplace_back().what = kind::unseen;
  entry& known = chronicle_.log[where - 1];
  const bool is_first = known.what == kind::unseen && (is_new || what.what != kind::unseen);
  if (is_first) {
    if (what.what == kind::message) identify(what, where);
    known = what;
  }
  for (const auto& each : oracles_) each->handle_delivered(who, where, what, known, is_first);
  if (known.what == kind::filler && what.what == kind::view) known = what;
  who.next = where + 1;
  time_.mix(where);
}

void recorder::handle(witness& who, const replica::view_event& what) {
  if (!what.primary || what.resumed) {
    sometimes_.reach(what.primary ? state::primary_resumed : state::primary_lost);
    for (const auto& each : oracles_) each->handle_news(who, what);
    return;
  }
  const bool is_news =
      chronicle_.newest() < what.position || chronicle_.at(what.position)->what != kind::view;
  if (is_news) count_view(*what.what);
  if (is_news && who.view && who.view->protocol != what.what->protocol)
    sometimes_.reach(who.view->protocol < what.what->protocol ? state::protocol_raised
                                                              : state::protocol_lowered);
  if (is_news && who.view) {
    const auto had_weight = [&](const replica::member& one) {
      const auto* before = who.view->find(one.seat);
      return one.catching_up && before != nullptr && before->weight > 0;
    };
    if (std::any_of(what.what->members.begin(), what.what->members.end(), had_weight))
      sometimes_.reach(state::weight_taken);
  }
  entry made;
  made.what = kind::view;
  made.view = what.what;
  deliver(who, what.position, std::move(made));
  who.view = what.what;
}

void recorder::count_step(const witness& by, const replica::view& now) {
  const replica::group_policy& p = now.policy;
  if (p.step == replica::policy_step::none) return;
  if (p.step == replica::policy_step::prepare) {
    prepared_by_ = by.id;
  } else if (prepared_by_ != by.id) {
    sometimes_.reach(state::policy_decided_by_another);
  }
  if (p.step == replica::policy_step::activate) sometimes_.reach(state::policy_activated);
  if (p.step != replica::policy_step::abort) return;
  sometimes_.reach(p.culprit.empty()                                         ? state::policy_tried
                   : p.words.find(" cannot: ") != std::string::npos          ? state::policy_refused
                   : p.words.find(" not confirmed it ") != std::string::npos ? state::policy_late
                                                                             : state::policy_lost_member);
}

void recorder::handle(witness& who, const replica::policy_event& what) {
  entry made;
  made.view = what.what;
  deliver(who, what.position, std::move(made));
}

void recorder::handle(witness& who, const replica::message_event& what) {
  entry made;
  made.what = kind::message;
  made.sender = what.sender;
  made.payload = what.payload;
  deliver(who, what.position, std::move(made));
  const bool is_own = what.sender.process == who.id;
  // How this very broadcast ended was the word of a history beside which an operator forced another: void,
  // and noted as unknown.
  const auto was_ended = [&](const broadcast& one) {
    return one.end == fate::unknown && one.by == what.sender && one.payload == what.payload;
  };
  if (is_own && what.ticket == 0 && !chronicle_.forced.empty() &&
      std::ranges::any_of(who.broadcasts, was_ended))
    return;
  if (is_own != (what.ticket != 0)) {
    throw violation("outcome", who.name + " gets ticket " + std::to_string(what.ticket) +
                                   " with a message of " + base::to_string(what.sender));
  }
  if (!is_own) return;
  for (const auto& each : oracles_) each->handle_own(who, what.ticket, what.position);
  who.broadcasts[what.ticket - who.first_ticket].end = fate::delivered;
  --who.open;
  sometimes_.reach(state::own_delivery);
}

void recorder::handle(witness& who, const replica::filler_event& what) {
  entry made;
  made.view = what.what;
  if (who.is_arbitrator && !what.what) made.what = kind::unseen;
  deliver(who, what.position, std::move(made));
}

void recorder::handle(witness& who, const replica::outcome_event& what) {
  for (const auto& each : oracles_) each->handle_outcome(who, what);
  broadcast& mine = who.broadcasts[what.ticket - who.first_ticket];
  switch (what.result) {
    case replica::outcome::committed:
      mine.end = fate::committed;
      mine.promised = what.position;
      sometimes_.reach(state::ticket_committed);
      break;
    case replica::outcome::never:
      mine.end = fate::never;
      sometimes_.reach(state::ticket_never);
      break;
    case replica::outcome::unknown:
      mine.end = fate::unknown;
      sometimes_.reach(state::ticket_unknown);
      break;
  }
  --who.open;
}

void recorder::handle(witness& who, const replica::fence_event& what) {
  for (const auto& each : oracles_) each->handle_fence(who, what);
  who.fences.erase(what.id);
  sometimes_.reach(state::fence_answered);
}

void recorder::handle(witness& who, const replica::change_event& what) {
  const auto asked = who.changes.find(what.id);
  if (asked == who.changes.end()) {
    throw violation("changes", who.name + " gets an answer to a change that it did not ask for");
  }
  if (what.reason == errc::ok && who.history == chronicle_.history)
    chronicle_.changes.push_back(asked->second);
  for (const auto& each : oracles_) {
    if (what.reason == errc::ok) each->handle_changed(who, asked->second);
  }
  const auto* permission = std::get_if<replica::permission>(&asked->second);
  if (what.reason == errc::ok && permission != nullptr) {
    lifted_[permission->name] = chronicle_.now;
    sometimes_.reach(state::ban_lifted);
  }
  sometimes_.reach(what.reason == errc::ok ? state::change_made : state::change_refused);
  if (what.reason == errc::superseded) sometimes_.reach(state::policy_superseded);
  who.changes.erase(asked);
}

void recorder::handle(witness& who, const replica::farewell_event& what) {
  if (what.reason == errc::ok) sometimes_.reach(state::left_alone);
  if (what.reason == errc::evicted && !who.view) sometimes_.reach(state::banned_refused);
  if (what.reason == errc::state_transfer_needed) sometimes_.reach(state::state_transfer_needed);
  for (const auto& each : oracles_) each->handle_farewell(who, what);
  who.has_parted = true;
}

void recorder::count_view(const replica::view& now) {
  const auto founder = now.members.size() == 1 && now.number == 1;
  if (!now.joined.empty() && !founder) sometimes_.reach(state::view_by_join);
  if (!now.left.empty()) sometimes_.reach(state::view_by_leave);
  if (!now.lost.empty()) sometimes_.reach(state::view_by_death);
  for (const auto& each : now.lost) {
    if (each.catching_up) sometimes_.reach(state::joiner_lost);
  }
  if (now.joined.empty() && now.left.empty() && now.lost.empty()) sometimes_.reach(state::weight_given);
  for (const auto& each : now.members) {
    if (each.weight_wanted == 0 && !each.catching_up) sometimes_.reach(state::observer);
    if (each.weight > 1) sometimes_.reach(state::heavy_member);
  }
  if (!now.evicted.empty()) sometimes_.reach(state::evicted);
  for (const auto& each : now.lost) {
    if (now.find_ban(each.name) != nullptr) sometimes_.reach(state::evicted_unheard);
  }
  if (now.members.size() == 1 && !founder) sometimes_.reach(state::group_of_one);
}

}  // namespace hauberk::simulator
