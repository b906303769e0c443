// A process asks again in every keepalive period until it is admitted.
#include "replica/membership/joining.hpp"

#include <algorithm>

#include "replica/recovery/last_message.hpp"
#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {

next_step joining::handle(const peer& from, const join_refused& m) {
  if (m.seat != my_.self) {  // about a joiner that I have no link with
    if (my_.is_member() && my_.is_in_newest({from.process, from.seat}))
      out_.say(level_of(static_cast<errc>(m.reason)), from.name + " cannot admit a joiner: " + m.text);
    return {};
  }
  if (!my_.is_joiner()) return {};
  if (m.final) refused_by_ = {from.history, static_cast<errc>(m.reason)};
  if (m.final && prefers_another_group_to(from)) {
    out_.say(base::level::info, from.name +
                                    " is in another history, and refuses this node's data. This node first "
                                    "checks whether its own group still runs at other peers");
    return {};
  }
  if (m.final && !m.shared && static_cast<errc>(m.reason) == errc::state_transfer_needed) {
    out_.say(base::level::debug, "this node cannot catch up from the memory of " + from.name +
                                     ": it looks for a history file with the missing entries");
    return step::catch_up{from.name + " refused: " + m.text, from.process};
  }
  out_.say(level_of(static_cast<errc>(m.reason)), from.name + " refuses to admit this node: " + m.text);
  if (m.final && m.shared && !m.keeps_files) return leave_line(*m.shared, from.name + " refused: " + m.text);
  if (m.final) return step::say_farewell{static_cast<errc>(m.reason), from.name + " refused: " + m.text};
  return {};
}

// Of two groups the wrong one may answer first, and its answer would end this process or replace its state.
bool joining::prefers_another_group_to(const peer& p) const {
  const view_ptr& own = recorder_.known().newest();
  if (!own || p.history == own->history) return false;
  if (rivals_.is_beside_own_group(p)) return true;
  if (p.history != refused_by_.history) return false;
  const auto is_in_third_group = [&](const auto& one) {
    return one.second.is_up && !one.second.history.is_nil() && one.second.history != p.history;
  };
  const bool wants_no_copy = refused_by_.reason == errc::refused;
  return awaits_former_members() || (wants_no_copy && std::ranges::any_of(my_.peers, is_in_third_group));
}

// Links come one after the other.
bool joining::awaits_former_members() const {
  const auto is_heard = [this](const member& m) {
    const auto is_it = [&](const auto& one) {
      return one.second.is_up && one.second.name == m.name && one.second.seat != 0;
    };
    return m.name == my_.identity.name || std::ranges::any_of(my_.peers, is_it);
  };
  return my_.now < began_at_ + my_.settings.suspect_timeout &&
         !std::ranges::all_of(recorder_.known().newest()->members, is_heard);
}

// No history file can mend a state of another line. One from before the lines parted needs no mending.
next_step joining::leave_line(position_t shared, std::string why) {
  const bool is_shared = recovered_.position <= shared;
  recorder_.give_up(is_shared ? 0 : recovered_.position, shared);
  forget_file();
  if (!is_shared) return step::say_farewell{errc::state_transfer_needed, std::move(why)};
  out_.say(base::level::info, "its application has none of the differing commits: it asks again");
  return step::take_new_seat{};
}

bool joining::is_given_up() const {
  return recovered_.position != 0 && recovered_.position <= recorder_.known().given_up.value_or(0);
}

// The file of another group, or one from before a copy, says nothing about the application's state.
bool joining::is_line_known() const {
  const record& file = recorder_.known();
  if (my_.identity.arbitrator) return false;
  return file.is_empty() ? is_given_up() : file.newest()->goes_on_from(recovered_.history);
}

void joining::begin(recovered_position recovered) {
  recovered_ = recovered;
  next_ = began_at_ = my_.now;
}

void joining::begin_again(recovered_position recovered) {
  recovered_ = recovered;
  forget_file();
  succeeds_.clear();
}

next_step joining::handle_time() {
  if (my_.now < next_) return {};
  if (!my_.is_joiner()) return await_admission();
  ask();
  return {};
}

// The history file may have more than the application, and at an arbitrator it is all that there is. Its
// label notes a stored position only now and then, so what it had delivered by the start counts, too.
void joining::add_history_file(own_view& own) const {
  const record& known = recorder_.known();
  if (!known.is_empty() && known.newest()->continues(my_.identity.message_on_file))
    own.filed = my_.identity.message_on_file;
  if (!my_.file.can_claim()) return;
  // The views with which it has left are no data.
  const bool is_as_opened = my_.file.end == my_.identity.file.end;
  const position_t last_message = std::max(my_.identity.message_on_file.position, known.messages_upto);
  const position_t noted = is_as_opened ? std::min(my_.file.stored, last_message) : my_.file.stored;
  const recovered_position in_label{my_.file.newest().history_at(noted), noted};
  for (const recovered_position& filed : {in_label, my_.identity.delivered_on_file})
    if (filed.position > own.stored.position && known.is_stored(filed)) own.stored = filed;
}

void joining::ask() {
  next_ = my_.now + my_.settings.keepalive_period;
  join ask;
  ask.seat = my_.self;
  ask.name = my_.identity.name;
  ask.address = my_.identity.address;
  ask.weight = my_.identity.weight;
  if (!my_.identity.arbitrator) ask.recovered = recovered_;
  // A state that did not begin with the group's messages is reported as that of another history, which
  // members of any version understand.
  if (my_.identity.needs_copy && ask.recovered.history.is_nil()) ask.recovered = {my_.identity.process, 0};
  if (is_line_known()) ask.line = recorder_.known().line;
  const bool is_state_known =
      !recorder_.known().is_empty() && is_line_known() && !my_.identity.has_other_state;
  ask.is_unproven = my_.identity.has_to_prove_line && !is_state_known &&
                    my_.identity.accepted_history != recovered_.history;
  const recovered_position at_stake{recovered_.history, my_.identity.guards_state ? recovered_.position : 0};
  ask.terms = recorder_.known().terms({.applied = at_stake,
                                       .accepted = my_.identity.accepted_history,
                                       .wants_durability = wants_durability(my_.identity.policy.text),
                                       .is_foreign = my_.identity.has_foreign_state,
                                       .ignores_split_brain = my_.identity.ignores_split_brain,
                                       .last_message = last_message_in(recovered_, my_.identity)});
  // Without a state file, the history file speaks for this node if it has more than the application.
  const recovered_position& filed = my_.identity.delivered_on_file;
  if (recorder_.known().is_empty() && filed.position > at_stake.position)
    ask.terms.own = recorder_.known().terms({filed, my_.identity.accepted_history}).own;
  if (my_.identity.arbitrator) ask.terms.acceptable.clear();
  // Another program is told that it needs a copy, and decides about its state itself.
  if (!my_.identity.takes_copies && !my_.identity.arbitrator) {
    ask.terms.rivals.clear();
    ask.terms.own.reset();
  }
  if (ask.terms.own) add_history_file(*ask.terms.own);
  ask.succeeds = succeeds_;
  ask.arbitrator = my_.identity.arbitrator;
  ask.speaks = my_.identity.speaks;
  ask.card = my_.identity.card;
  ask.promised = my_.file.promised;
  ask.needs_copy = my_.identity.needs_copy;
  for (const auto& [process, p] : my_.peers) {
    if (p.is_up && !p.history.is_nil() && !prefers_another_group_to(p)) out_.send_to(process, ask);
  }
}

// The admission was lost with its leader. My seat is in no view of the log; or it is in one that I do not
// hold, and no leader can bring me there. Then ask again, with a new seat. But not while payloads are
// arriving: that view may stand behind them.
next_step joining::await_admission() {
  const bool is_served = std::ranges::any_of(my_.peers, [&](const auto& one) {
    const time_point at = fetching_.served_at(one.second);
    return at != time_point{} && my_.now < at + my_.settings.inactive_timeout;
  });
  const bool is_awaited =
      is_served || (my_.is_member() && (my_.progress.held() >= my_.views.newest_at || my_.is_led_by_live()));
  if (is_awaited) matched_since_ = my_.now;
  if (!my_.seat.is_admitted && !is_awaited && my_.now > matched_since_ + my_.settings.inactive_timeout)
    return step::end_seat{0, true};
  next_ = my_.seat.is_admitted ? base::never : my_.now + my_.settings.keepalive_period;
  return {};
}

}  // namespace hauberk::replica
