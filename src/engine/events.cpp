// Passes the replica's events to the application and to calls that wait for an answer.
#include <utility>

#include "base/format.hpp"
#include "engine/core.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

std::string names_of(const std::vector<replica::member>& members) {
  return base::join(members, ", ", &replica::member::name);
}

// Who left, why as far as it can be known here, and what to do.
std::string describe(const replica::view_event& event, const links& linked) {
  const replica::view& what = *event.what;
  std::string text = "view " + std::to_string(what.number) + " of " + to_string(what.history) + ", epoch " +
                     std::to_string(event.epoch) + ", from position " + std::to_string(event.position) +
                     ": " + names_of(what.members);
  if (event.resumed) return text + "; back in the primary component";
  if (!event.primary)
    return text + "; NOT PRIMARY: no quorum in reach; it goes on by itself once it sees enough of the others";
  if (!what.left.empty())
    text += "; left: " + names_of(what.left) +
            " (it was stopped, or its own log says why; start it to bring it back)";
  for (const replica::member& one : what.lost)
    text +=
        "; lost: " + one.name +
        (linked.connection_of(one.seat.process)
             ? " (connected, but silent for too long: frozen or overloaded, or the network fails; it comes "
               "back by itself if it still runs)"
             : " (its connection ended: it crashed, was killed, cut off or refused; start it if it does not "
               "run, else see its own log)");
  for (const replica::member& one : what.evicted) {
    const replica::ban* why = what.find_ban(one.name);
    text += "; evicted: " + one.name + " (" +
            (why == nullptr ? "" : "by " + why->by + ": " + why->text + "; ") +
            "it may come back once that name is allowed again)";
  }
  return text;
}

}  // namespace

std::size_t core::pull_events() {
  std::size_t count = 0;
  const auto pull = [&](std::optional<replica::event> one) {
    if (!one) return false;
    ++count;
    if (!std::holds_alternative<replica::message_event>(*one) &&
        !std::holds_alternative<replica::fence_event>(*one))
      housekeeping_.note_news();
    std::visit([this](auto& what) { deliver(what); }, *one);
    return true;
  };
  // The answer to a fence comes before the entries of the log: a slow application, perhaps the very one that
  // waits for it, must not keep it back.
  while (!is_ended_ && pull(strand_.replica->next_answer())) continue;
  replica::message_run run;
  while (true) {
    const delivery::room left = spool_.room_left();
    lacks_room_ = !is_ended_ && !left.is_any();
    if (is_ended_ || lacks_room_) break;
    strand_.replica->next_messages(strand_.now, left.entries, left.bytes, run);
    count += run.messages.size();
    if (!run.messages.empty()) {
      deliver(run);
    } else if (!pull(strand_.replica->next_event(strand_.now))) {
      break;
    }
  }
  if (settings_.stands_in) (void)delivery_.take_staged();  // nobody would receive them
  const bool is_filed = past_.own.has_all(strand_.replica->held_upto()) && is_calm();
  if (!is_filed && !past_.to_replica.is_under_way()) past_.own.feed();  // before the log is trimmed
  return count;
}

// A copy is of all that was delivered before the request, and what follows it is kept for the joiner.
void core::offer(item one) {
  if (is_ended_) return;
  if (const auto* request = std::get_if<state_item>(&one)) {
    if (spool_.is_in_use())
      return strand_.transport->close(
          request->what->id(),
          error(errc::refused, settings_.name + " can give no copy of its state now: it is far behind"));
    past_.guests.keep_for_copy(request->what);
  }
  delivery_.stage(std::move(one));
}

void core::deliver(replica::view_event& one) {
  kept_.note_view(one.position);
  delivery_.learn(*one.what);
  connections_.look_soon();              // the quorum rests on other certificates now
  const replica::view& now = *one.what;  // one that changes only weights or keepers reads like the last
  const bool is_news =
      one.resumed || now.joined.size() + now.left.size() + now.lost.size() + now.evicted.size() != 0;
  const base::level of_primary = is_news ? base::level::info : base::level::debug;
  settings_.log(one.primary ? of_primary : base::level::warning, describe(one, links_),
                {{"view", std::to_string(one.what->number)},
                 {"members", names_of(one.what->members)},
                 {"primary", one.primary ? "yes" : "no"},
                 {"position", std::to_string(one.position)}});
  report_.note(one);
  if (now.find_process(settings_.meshing.self) != nullptr) durability_.note_members(now);
  if (one.primary && one.what->find_process(settings_.meshing.self) != nullptr) evict_flapping(*one.what);
  delivery_.stage(std::move(one));
}

// All members count, the leader asks: when it has changed by then, the next loss will do.
void core::evict_flapping(const replica::view& now) {
  for (const replica::member& lost : flapping_.hear(strand_.now, now)) {
    if (strand_.replica->current().as != replica::role::leader) continue;
    const std::string why =
        fmt::format("lost {} times within an hour (evs.auto_evict)", flapping_.losses_max);
    const replica::member* back = strand_.replica->newest_view()->find_name(lost.name);
    changes_.ask(replica::eviction{back == nullptr ? lost.seat : back->seat, lost.name, why}, {});
  }
}

void core::deliver(replica::message_event& one) {
  replica::message_run alone{one.position, one.sender, {{&one.payload, one.ticket}}};
  deliver(alone);
}

void core::deliver(replica::message_run& run) {
  numbers_.count.delivered_messages += run.messages.size();
  kept_.note_message(run.first + run.messages.size() - 1);
  if (!delivery_.knows(run.sender)) learn_names(run.sender);
  for (replica::message_run::one& each : run.messages) {
    if (each.ticket == 0) continue;
    const own_broadcasts::landing mine = broadcasts_.land(each.ticket);
    each.ticket = mine.ticket;
    if (mine.took) numbers_.count.commit_time.add(*mine.took);
  }
  const std::size_t bytes = delivery_.stage_messages(run);
  numbers_.count.delivered_bytes += bytes;
  broadcasts_.note_delivered(bytes, run.sender.process == settings_.meshing.self);
}

// What comes out of a history file may be older than all views that this node has seen.
void core::learn_names(const replica::seat_id& sender) {
  const replica::record& past = kept_.begun_with();
  for (const auto& view :
       {strand_.replica->newest_view(), strand_.replica->current_view(), past.decided, past.pending})
    if (view) delivery_.learn(*view);
  for (const std::string& name : strand_.mesh->names())
    if (const auto at = strand_.mesh->find(name); at && at->process == sender.process)
      delivery_.learn(sender, name);
}

void core::deliver(replica::filler_event& one) {
  if (one.what) delivery_.learn(*one.what);
  delivery_.stage(filler_item{one.position, std::move(one.what)});
}

void core::deliver(replica::outcome_event& one) {
  delivery_.stage(outcome_item{broadcasts_.land(one.ticket).ticket, one.result, one.position});
}

void core::deliver(replica::policy_event& one) {
  const replica::group_policy& what = one.what->policy;
  std::string text = "policy: ";
  switch (what.step) {
    case replica::policy_step::prepare:
      text += what.by + (what.is_trial ? " tries" : " proposes") +
              " a new one: " + link::policy_difference(what.text, what.prepared, "now", "in the new one");
      break;
    case replica::policy_step::activate:
      text += "number " + std::to_string(what.number) + ", proposed by " + what.by +
              ", is in force from position " + std::to_string(one.position);
      break;
    case replica::policy_step::abort:
    case replica::policy_step::none:
      text += "the proposal of " + what.by + " is aborted" +
              (what.culprit.empty() ? "" : " because of " + what.culprit) + ": " + what.words;
      break;
  }
  settings_.log(
      what.step == replica::policy_step::abort && !what.is_trial ? base::level::warning : base::level::info,
      text, {{"policy", std::to_string(what.number)}, {"position", std::to_string(one.position)}});
  delivery_.stage(std::move(one));
}

void core::deliver(replica::change_event& one) {
  numbers_.count.group.leader = strand_.replica->current().leader;
  numbers_.publish_weight();
  changes_.deliver(one);
}

void core::deliver(replica::farewell_event& one) {
  numbers_.count.group = strand_.replica->current();
  // The last of three keepers may leave without all that is stored. Its next start is one after a crash.
  if (one.reason == errc::ok && numbers_.count.group.delivered >= numbers_.count.group.released) {
    const recovered_position delivered{numbers_.count.group.history, numbers_.count.group.delivered};
    const position_t applied = ask_progress_ ? ask_progress_().applied : delivered.position;
    if (const auto done = kept_.save_departure(settings_.meshing.self, delivered, applied); !done)
      settings_.log(base::level::error, done.error().text);
  }
  broadcasts_.end();
  // Who was never in hears why from `join`, which may go on with a copy of the state.
  const bool has_left = one.reason == errc::ok;
  const std::string why = has_left ? "left as it was told; start this node to bring it back" : one.text;
  settings_.log(has_left || !waits_.was_primary() ? base::level::info : base::level::error,
                "out of the group: " + why, {{"farewell", has_left ? "left" : "out"}});
  is_ended_ = true;
  delivery_.stage(std::move(one));
}

}  // namespace hauberk::engine
