#include "startup/rules.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "base/format.hpp"

namespace hauberk::startup {
namespace {

/// The application must have a position to have a state. Others keep none, or have said nothing about it.
bool has_no_state(const facts& of) { return of.needs_copy && !of.has_position() && !of.has_unplaced_state; }

/// A first start that was interrupted: the history began with this node's data, and nothing has changed them
/// since (DURABLE 9). Its file may end before the view with which durability began.
bool is_at_beginning(const facts& of) {
  const bool is_unchanged = of.file.can_claim() && of.has_only_views && of.was_always_alone();
  return of.needs_copy && !of.has_position() && is_unchanged;
}

/// START 16. An application that keeps no position has had all that its keeper's file has dropped (DURABLE
/// 11). A damaged file may have lost more.
bool resumes_in_file(const facts& of) {
  const bool has_wrapped = of.is_keeper() && of.file.first > 1 && !of.file.is_damaged();
  return has_wrapped && !of.recovered && !of.keeps_position && !of.before.known.is_empty();
}

bool has_had_messages(const facts& of) {
  constexpr position_t first_view = 1;
  const bool has_filed_one = of.file.can_claim() ? !of.has_only_views : of.has_filed_message;
  return has_filed_one || of.before.known.messages_upto != 0 || of.before.last_message > first_view;
}

bool has_whole_history(const facts& of) { return of.file.can_claim() && of.file.first == 1; }

bool was_renamed(const facts& of) { return !of.file.newest().keepers.names(of.name); }

/// This node's history file is a quorum of the keepers by itself, under whichever name. The id alone does not
/// tell, since a machine that was made from another one's image has the same.
bool is_only_keeper(const facts& of) {
  return of.file.newest().keepers.agreed([&](const replica::keeper& one) {
    return one.id == of.file.id && (one.name == of.name || was_renamed(of));
  });
}

/// A keeper that does not force only joins, and the keepers decide. Would it wait for ever if it were alone?
bool cannot_go_on_alone(const facts& of) {
  if (!of.is_keeper()) return false;
  if (!is_only_keeper(of) || was_renamed(of) || of.file.is_damaged()) return true;
  // DURABLE 22. Its state file knows an era that this file has never promised, so the file is an older copy.
  const replica::view_ptr& decided = of.before.known.decided;
  if (decided && decided->keepers.era > std::max(of.file.promised, of.file.era())) return true;
  const recovered_position state = state_of(of);
  const bool leads_on = of.file.newest().continues(state) && state.position + 1 >= of.file.first;
  return of.needs_copy && !of.before.has_left_last && (state.history.is_nil() || !leads_on);
}

decision checked(const facts& of, decision made) {
  const bool may_lose_data = made.what != decision::step::refuse && obstacle_to_bootstrap(of).has_value();
  HAUBERK_ASSERT(!may_lose_data || of.wants >= intent::chosen,
                 "only an operator gives up what others may have");
  HAUBERK_ASSERT(made.what != decision::step::go_on || (of.last_foreign_message && of.has_position()),
                 "only a take-over keeps the name of a history");
  HAUBERK_ASSERT(made.what != decision::step::refuse || made.why, "a refusal has a reason");
  return made;
}

}  // namespace

file_verdict judge_history_file(const file_facts& of) {
  if (of.state.history.is_nil()) return file_verdict::keep;
  // START 1. An option that was left in the configuration would discard new commits at the next bootstrap.
  if (of.is_restored && of.wants != intent::join) {
    // The state may have been changed, so nobody may reach its position by the earlier messages. MariaDB
    // servers, which are `chosen`, make all others take a copy.
    const bool may_be_changed = of.wants == intent::force && !of.was_restored;
    if (of.end <= of.state.position) return may_be_changed ? file_verdict::set_aside : file_verdict::keep;
    return of.was_restored ? file_verdict::refuse : file_verdict::set_aside;
  }
  // START 2. A history file in another folder misses a restore. The state file does not: it is gone then, or
  // says that this node left before those messages. A folder that was saved while the node ran looks like a
  // power cut. A node that only joins may have lost a file instead, and then the group needs those messages.
  // In the same folder only a mere bootstrap goes back. Force is what a node advises whose state file was
  // restored alone.
  const bool has_gone_back = of.is_from_later_run && of.state.position <= of.before.left_at.position;
  if (has_gone_back && (of.wants == intent::bootstrap || (of.is_apart && of.wants != intent::join)))
    return file_verdict::set_aside;
  const bool has_left = !of.before.left_at.history.is_nil();
  const bool can_tell = of.wants != intent::join && of.is_apart && (has_left || of.before.known.is_empty());
  const bool is_file_newer = of.last_delivered > std::max(of.state.position, of.before.left_at.position);
  return can_tell && is_file_newer ? file_verdict::set_aside : file_verdict::keep;
}

// START 15. A file in another folder has rather missed a restore.
bool trusts_file_alone(const file_facts& of) {
  const bool has_lost_state_file = of.before.known.is_empty() && !of.before.known.given_up;
  return has_lost_state_file && of.wants != intent::join && !of.is_apart;
}

// In memory the file counts only as the continuation of a state, and not if that is meant to be older.
bool may_have_more(const file_facts& of) {
  if (of.is_durable) return true;
  const bool is_backup = of.is_restored && of.wants != intent::join;
  return !of.state.history.is_nil() && !is_backup && !of.before.is_all_in(of.state);
}

recovered_position state_of(const facts& of) {
  if (resumes_in_file(of)) return {of.file.newest().history_at(of.file.first - 1), of.file.first - 1};
  return is_at_beginning(of) ? of.file.end : of.position();
}

bool has_lost_state(const facts& of) { return has_no_state(of) && has_had_messages(of); }

// To have left last is not enough: only now it shows what the application has kept.
std::optional<reason> obstacle_to_bootstrap(const facts& of) {
  const past& before = of.before;
  const recovered_position state = of.position();
  // START 7. It would serve an empty state as that of the group.
  if (has_lost_state(of))
    return reason{has_whole_history(of) ? cause::state_only_in_history : cause::state_lost};
  // START 8. The others may have gone on without it. Those of a durable group would give that up for its
  // data, which an option that is left from the first day must not bring about.
  // A database that checks its state knows when it is the newest, and is `chosen` then.
  const bool may_be_backup = of.has_position() && !of.last_foreign_message && !of.is_keeper();
  const bool may_have_others = (of.is_durable && !of.peers.empty()) || (of.checks_state && !of.is_restored);
  if (before.known.is_empty() && may_be_backup && of.wants == intent::bootstrap && may_have_others)
    return reason{.is = cause::past_unknown, .at = state};
  if (before.known.is_empty()) return std::nullopt;
  const replica::view& last = *before.known.newest();
  if (const auto others = former_peers(before.known, of.name); !before.has_left_last && !others.empty())
    return reason{cause::not_last_to_leave, base::join(others, ", "), last.number, {last.history, 0}};

  // A database has `on_file` only if it has agreed to go through that file, which it does first: START 15.
  const recovered_position reach = of.needs_copy ? of.on_file.value_or(state) : state;

  // START 9. A database acknowledges what only its own tables have, so one that left earlier may have more.
  const std::vector<std::string> ahead = before.known.ahead_of(reach);
  if (of.needs_copy && !of.has_unplaced_state && !ahead.empty())
    return reason{cause::former_member_ahead, base::join(ahead, ", "), 0, state};

  // START 10. After a crash only its history file had the commits that its application had not saved.
  const bool has_crashed_as_keeper = before.left_at.history.is_nil() && before.known.decided &&
                                     before.known.decided->keepers.is_binding() && last.keepers.is_binding();
  const bool has_lost_file = !of.is_keeper() && (!of.file.can_claim() || of.file.is_damaged());
  if (has_crashed_as_keeper && has_lost_file && of.has_position() && !of.is_restored)
    return reason{.is = cause::history_lost, .at = state};

  // START 10. The same in memory, as far as the state file shows it: those who have left had these messages.
  const bool has_crashed_in_memory =
      before.left_at.history.is_nil() && !last.keepers.is_on() && !of.is_restored;
  const bool lacks_messages =
      of.has_position() && of.on_file.value_or(state).position < before.known.messages_upto;
  if (has_crashed_in_memory && lacks_messages && !of.needs_copy && !of.peers.empty())
    return reason{
        cause::application_behind, {}, 0, {last.history, state.position}, before.known.messages_upto};

  // START 10. The application has lost messages that those who left earlier had. A keeper's file brings them
  // to an application that begins with nothing.
  const bool begins_empty = of.recovered && !of.has_position() && !of.is_keeper() && has_had_messages(of);
  const bool is_of_this_history = reach.history == before.left_at.history;
  const bool is_from_before_fork = !is_of_this_history && last.shares(reach) != 0;
  const bool is_behind = (is_of_this_history && reach.position < before.last_message) ||
                         (is_from_before_fork && last.shares(reach) < before.last_message);
  if (before.has_left_last && (is_behind || begins_empty))
    return reason{
        cause::application_behind, {}, 0, {before.left_at.history, state.position}, before.last_message};
  return std::nullopt;
}

// START 1. A bootstrap that is refused must leave the history file as it was.
std::optional<reason> obstacle_to_restore(facts of) {
  of.file = {};
  return of.is_restored && of.wants == intent::bootstrap ? obstacle_to_bootstrap(of) : std::nullopt;
}

bool overrides_files(const facts& of) {
  // START 11. The provider counts the last server to stop as chosen, too. That one overrules nobody, so the
  // choice counts only where the node could not begin without it.
  if (of.wants == intent::chosen) return cannot_go_on_alone(of) || obstacle_to_bootstrap(of).has_value();
  // START 12. Keepers are found by name, so it would wait for itself. Nobody else can have more.
  const bool is_renamed_last =
      of.is_keeper() && of.before.has_left_last && is_only_keeper(of) && was_renamed(of);
  return of.wants == intent::bootstrap && is_renamed_last && !obstacle_to_bootstrap(of);
}

decision found_group(const facts& of) {
  // START 6. That file may have commits beyond the state, and the operator has counted them.
  if (of.has_unread_file)
    return checked(of, {.what = decision::step::refuse, .why = reason{cause::history_unread}});

  decision made{.what = decision::step::begin_anew, .from = state_of(of)};
  made.is_forced = of.wants == intent::force || overrides_files(of);
  if (auto why = obstacle_to_bootstrap(of); why && !made.is_forced) {
    why->has_no_state = has_no_state(of);
    return checked(of, {.what = decision::step::refuse, .why = why});
  }

  // START 1. The files of a backup say nothing about the group as it is now. As force, the restore also
  // outranks a later bootstrap at a node that has missed it.
  made.is_forced = made.is_forced || (of.is_restored && of.wants == intent::chosen);
  if (of.is_restored) return checked(of, made);

  // START 13. The first node after another replication system continues that history.
  const past& before = of.before;
  if (before.known.is_empty() && of.last_foreign_message && of.has_position()) {
    made.what = decision::step::go_on;
    made.last_message = of.last_foreign_message;
    return checked(of, made);
  }
  // START 14. The last to leave goes on after the views that it left with, so the others join without a copy.
  // It forks there. Its volume may have been rolled back, which no file shows, and under the old name nothing
  // could tell a backup of what was given up from data of this history.
  const bool has_all = !of.recovered || before.is_all_in(made.from);
  if (!before.known.is_empty() && before.has_left_last && has_all && !made.is_forced) {
    made.from = before.left_at;
    if (before.last_message != 0) made.last_message = before.last_message;
    return checked(of, made);
  }
  // START 15. A new history forks where this node's data end, and these include its history file.
  made.takes_own_file = of.on_file.has_value() && made.from == of.recovered;
  return checked(of, made);
}

decision join_instead(const facts& of, const uuid& history) {
  if (of.is_restored)
    return checked(of, {.what = decision::step::refuse, .why = reason{cause::restored_beside_group}});

  // START 4. Arbitrators and observers that it left behind keep no more than it had. So it goes on where it
  // left, as it would without them.
  const recovered_position state = state_of(of);
  decision made{.from = of.position(), .why = reason{cause::peer_in_group}};
  const bool has_all = of.recovered ? of.before.is_all_in(*of.recovered) : !has_lost_state(of);
  if (has_all && of.before.has_left_last && of.before.left_at.history == history)
    made.from = of.before.left_at;
  else if (resumes_in_file(of) || (!of.recovered && state.history == history))
    made.from = state;
  return made;
}

}  // namespace hauberk::startup
