#include "wsrep/core/views.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {

// A server that has opened its tables cannot take a copy. So it is shown nothing until it is sure to need
// none.
void views::start(const std::optional<recovered_position>& here, bool is_copy, bool may_have_parts,
                  std::vector<std::string> members) {
  const recovered_position at = here.value_or(recovered_position());
  stay_ = {.last = at.position, .named = std::move(members), .founds = !here};
  stay_.has_donors_view = is_copy;
  stay_.may_have_earlier_parts = is_copy || may_have_parts;
  history_ = at.history;
  if (is_copy || last_message_ == 0 || last_message_ > at.position) last_message_ = at.position;
  votes_.start(at);
  common_.add(effect::start_at{at.position});
  if (!here || is_copy) return;
  common_.change(&server_life::begin_holding);
  common_.add(effect::introduce{at});
}

effect::show_last views::end(position_t last_message) {
  last_message_ = std::max(last_message_, last_message);
  common_.change(&server_life::end_stay);
  return {stay_.last, last_message_, cluster_.members.size() == 1};
}

// ---- messages ----

// The last server to stop goes on behind the views that it left with. Its arbitrator's no-op may come first.
void views::take_nothing(position_t at) {
  if (const position_t before = std::exchange(stay_.last, at); before + 1 < at)
    common_.add(effect::pass{before + 1, at - 1});
}

bool views::take_set(const ordered& one, bool has_passed, bool is_part, position_t seen) {
  stay_.last = one.at;
  votes_.hear_set(one.sender, seen);
  has_had_parts_ = has_had_parts_ || is_part;
  if (!has_passed) return false;
  if (!std::exchange(stay_.has_set, true)) queue_change(&folder_state::run);
  if (!std::exchange(stay_.is_unmarked, false)) return false;
  common_.add(effect::keep{[](folder_state& data) { return !data.is_half() || data.commit_in_half(); }});
  return true;
}

bool views::take_note(const ordered& one, const wire::Message& said, position_t applied) {
  stay_.last = one.at;
  // Its sender had sent no fragment before the view with that number.
  if (stay_.doubted && said.no_parts_before() >= stay_.first_view_number) {
    stay_.doubted->erase(std::string(one.sender));
    settle_earlier_parts();
  }
  if (said.answers() != 0) votes_.hear_answer(one.sender, said.seen());
  if (said.has_ballot() && !said.has_vote()) {
    const wire::Ballot& cast = said.ballot();
    if (one.is_mine) votes_.note_counted(one.sender, cast.position());
    const auto others = cast.others().begin();
    const int count = std::min(cast.others_size(), static_cast<int>(ballot::others_max));
    votes_.count(one.sender, cast.position(),
                 {cast.code(),
                  {others, others + count},
                  cast.accepts_any_error(),
                  cast.is_of_client(),
                  cast.is_final(),
                  cast.has_no_effect()},
                 applied);
  }
  if (!one.is_mine || stay_.returned == 0 || said.returned() != stay_.returned) return false;
  stay_.returned = 0;
  show({{history_, one.at}, configuration_, abi::primary, cluster_.members}, true);
  catching_up_.begin();
  return true;
}

views::news views::end_event(bool is_sound, position_t applied) {
  votes_.pay(applied);
  catching_up_.note_read(stay_.last, is_sound && !stay_.awaits_vote);
  return {stay_.view_number, stay_.returned, stay_.owes_returned && life().counts_on_quorum()};
}

// ---- without a quorum ----

bool views::note_missed(bool is_taken_back, instant now) {
  common_.change(&server_life::fall_behind);
  return stay_.pause.note_progress(is_taken_back, now);
}

void views::lose_quorum(const surroundings& around, bool is_awaited) {
  stay_.pause.end();
  common_.change(&server_life::lose_quorum, is_awaited);
  stay_.returned = 0;
  common_.add(effect::order::tell_no_quorum);
  cluster_.weight = 0;
  stay_.reached.emplace();
  show_reach(around);
}

void views::handle_time(const surroundings& around) {
  if (!life().awaits_quorum() || life().is_leaving()) return;
  const hiccup::step next = stay_.pause.next_step(around.rules, around.now);
  if (next == hiccup::step::force_half) common_.add(effect::order::force_half);
  if (next == hiccup::step::tell && life().is(quorum::hiccup)) lose_quorum(around, true);
  if (stay_.reached && around.now >= stay_.reach_due) show_reach(around);
}

void views::end_forcing(bool is_forced, const surroundings& around) {
  if (is_forced) {
    stay_.pause.note_force(around.now);
    note_split();  // what it held comes before the view that says who is left
  } else if (life().is(quorum::hiccup)) {
    lose_quorum(around, true);
  }
}

// If those in its reach have most of the weight it is shown alone, since it is not with them yet.
void views::show_reach(const surroundings& around) {
  stay_.reach_due = around.now + std::chrono::milliseconds(250);
  const bool is_in_minority = around.minority && find_own(*around.minority, own_) != nullptr;
  const std::vector<server_card> cards = is_in_minority ? sorted_cards(*around.minority) : std::vector{own_};
  if (std::exchange(stay_.reached, servers_in(cards)) == servers_in(cards)) return;
  cluster_.in_reach = cards;
  common_.add(effect::show{.image = {{}, 0, abi::non_primary, cards}, .has_quorum = false});
}

bool views::desync() {
  if (cluster_.in_reach.empty()) common_.change(&server_life::desync);
  return cluster_.in_reach.empty();
}

// ---- views ----

void views::take_view(const view& now, const surroundings& around) {
  if (!now.primary) {
    if (now.members.empty()) return lose_quorum(around, false);  // the sequencer says that it cannot go on
    if (life().is(quorum::held) && stay_.pause.begin(around.rules, around.now))
      common_.change(&server_life::begin_hiccup);
    if (!life().is(quorum::hiccup)) lose_quorum(around, true);
    return;
  }
  common_.change(&server_life::end_holding);
  const bool is_known =
      now.start <= stay_.last;  // the one that it had before: it has no position to be shown at
  if (life().is(quorum::hiccup) && !is_known && !stay_.pause.is_forcing() && !is_seamless(now))
    lose_quorum(around, true);
  const bool was_hiccup = life().is(quorum::hiccup);
  stay_.pause.end();
  stay_.reached.reset();
  cluster_.in_reach.clear();
  cluster_.weight = weight_of(now);
  stay_.awaits_vote = std::ranges::any_of(now.members, [&](const member& one) {
    return one.catching_up && server_card::of(one).server == own_.server;
  });
  const bool is_back = common_.change(&server_life::gain_quorum);
  if (is_known && !was_hiccup) stay_.returned = now.number;
  if (is_back || is_known || was_hiccup) {  // what nobody waits for may have gone with the quorum
    common_.add(effect::order::resend_rollbacks);
    votes_.lose_sent();
    stay_.owes_returned = stay_.returned != 0;
  }
  if (was_hiccup && life().state() == local_state::joined) catching_up_.begin();
  if (!is_known) enter(now, std::exchange(stay_.returned, 0) != 0 || is_back, around);
}

/// `is_owed`: the server has been told that it has no quorum, or has not been shown any view.
void views::enter(const view& now, bool is_owed, const surroundings& around) {
  watch_for_split(now, around.rules.ignores_split_brain);
  stay_.view_number = now.number;
  const bool is_shown = is_owed || is_told(now);
  if (stay_.founds) {
    common_.add(effect::start_at{stay_.last = now.start - 1});
    if (last_message_ == 0) last_message_ = now.start;
  }
  begin_view(now, true, around);
  cluster_.members = sorted_cards(now);
  if (is_shown)
    show({{now.history, now.start}, configuration_, abi::primary, cluster_.members}, true);
  else
    common_.add(effect::pass{now.start, now.start});
  keep_doubted(now);
  if (is_owed) catching_up_.begin();
}

// From before this server came back. It ends what was sent in parts by those who left, itself among them.
//
// With a quorum it is the view that has let this server go. The data end before it: the server is shown it
// when it comes back.
void views::take_past_view(const view& then, const surroundings& around) {
  const bool is_beginning = then.history != history_ || then.joined.size() == then.members.size();
  if (life().is(quorum::held) && !is_beginning) {
    common_.change(&server_life::part);
    return common_.add(effect::lose{then.start});
  }
  if (life().counts_on_quorum() &&
      (stay_.returned != 0 || may_have_parts() || !is_seamless(then) || life().is(quorum::held)))
    lose_quorum(around, true);
  stay_.reached.reset();
  common_.change(&server_life::catch_up);
  const bool is_shown = is_told(then) && (is_beginning || may_have_parts());
  begin_view(then, false, around);
  // What was sent before it was removed is here by now, or was never ordered.
  if (find_own(then, own_) == nullptr) common_.add(effect::order::end_parts);
  if (is_shown)
    show({{then.history, then.start}, configuration_, abi::primary, sorted_cards(then)}, false);
  else
    common_.add(effect::pass{then.start, then.start});
}

void views::begin_view(const view& now, bool is_own, const surroundings& around) {
  stay_.before_view = std::exchange(stay_.last, now.start);
  // What was skipped, and the views that a founder left with.
  common_.add(effect::pass{stay_.before_view + 1, now.start - 1});
  if (is_told(now) || configuration_ == 0) configuration_ = now.number;
  history_ = now.history;
  // Where a member joins, all transactions on their way are sent again, and so can follow a new protocol.
  if (!now.joined.empty()) protocol_ = common_protocol(sorted_cards(now));
  // It drops fragments, and so changes the tables. Their server may be forced, and commit them without this
  // view.
  if (may_have_parts() && !(now.lost.empty() && now.evicted.empty())) last_message_ = now.start;
  votes_.begin(now, is_own);
  const auto names = around.rules.is_durable ? servers_of(now) : std::vector<std::string>();
  if (std::exchange(stay_.named, names) != names)
    queue_change([names](folder_state& data) { return data.set_members(names); });
}

// A server takes a primary view with the same members as the one before for a group that had died, and ends
// all transactions that are sent in parts. So it is shown another one in between. After a copy the one before
// is the donor's, of which only this is known: it lacks this server.
void views::show(view_image image, bool has_quorum) {
  image.protocol = protocol_;
  const std::set<uuid> servers = servers_in(image.members);
  const bool may_be_donors = std::exchange(stay_.has_donors_view, false) && !servers.contains(own_.server);
  if ((std::exchange(stay_.shown, servers) == servers || may_be_donors) &&
      (life().is_primary() || may_have_parts())) {
    view_image between = image;
    between.members.push_back(server_card::unknown());
    common_.add(effect::show{.image = std::move(between), .behind = stay_.before_view});
  }
  const position_t at = image.at.position;
  common_.add(effect::show{std::move(image), at, stay_.before_view,
                           has_quorum ? std::optional(true) : std::nullopt,
                           has_quorum && std::exchange(stay_.founds, false)});
}

// Whether the server can go on behind this view as if it had never been away. If the others have removed it
// meanwhile, they have ended what it had sent in parts.
bool views::is_seamless(const view& now) const {
  if (now.history != history_) return false;
  const member* const own = find_own(now, own_);
  const bool has_kept_seat = own != nullptr && std::ranges::find(now.joined, own->name) == now.joined.end();
  return has_kept_seat || (!may_have_parts() && now.joined.size() != now.members.size());
}

// A view in which only weights are others is none for servers.
bool views::is_told(const view& now) const {
  return !now.joined.empty() || !now.left.empty() || !now.lost.empty() || !now.evicted.empty() ||
         now.history != history_;
}

void views::keep_doubted(const view& now) {
  if (stay_.first_view_number == 0) stay_.first_view_number = now.number;
  std::set<std::string> still;
  for (const member& one : now.members) {
    const bool is_doubted = !stay_.doubted || stay_.doubted->contains(one.name);
    if (is_doubted && !one.arbitrator && one.card != own_.text()) still.insert(one.name);
  }
  stay_.doubted = std::move(still);
  settle_earlier_parts();
}

void views::settle_earlier_parts() {
  if (stay_.doubted->empty() && std::exchange(stay_.may_have_earlier_parts, false))
    queue_change(&folder_state::forget_earlier_parts);
}

// With `pc.ignore_sb` the other half of a cluster may go on, too. So the record notes when the own half does,
// and its first commit, until most of the former members have met again.
void views::watch_for_split(const view& now, bool is_allowed) {
  constexpr std::uint64_t forced_step = std::uint64_t{1} << 31U;
  // It begins with the words that watchers of Galera's logs look for.
  const auto warn = [&](const char* what) {
    common_.say(log_level::warning, "Ignoring possible split-brain (allowed by configuration) from view: " +
                                        std::to_string(now.number) + " on. With pc.ignore_sb " + what);
  };
  weights members;
  for (const member& one : now.members) members[one.name] = one.weight;
  if (stay_.view_number == 0 && is_allowed)
    warn(
        "half of the cluster will go on by itself. After a cut of the network both halves do, and the "
        "commits of one are lost. The safe way is a third server, or an arbitrator");
  const bool is_forced = stay_.view_number != 0 && now.number >= stay_.view_number + forced_step;
  if (is_allowed && is_forced && !has_most(members, stay_.last_weights)) {
    warn(
        "half of the cluster goes on without the other half. If that one runs, too, there are two clusters "
        "now");
    note_split();
  }
  common_.add(effect::keep{[members](folder_state& data) { return data.meet(members); }});
  stay_.is_unmarked = true;
  stay_.last_weights = members;
}

void views::note_split() {
  common_.add(effect::keep{[whole = stay_.last_weights](folder_state& data) { return data.split(whole); }});
  stay_.is_unmarked = true;
}

void views::queue_change(std::function<bool(folder_state&)> change) {
  common_.add(effect::keep{std::move(change), true});
}

}  // namespace hauberk::wsrep
