// The decision whether a node that is told to bootstrap starts a history, joins one or refuses.
#include "engine/founding.hpp"

#include <algorithm>
#include <set>

#include "base/format.hpp"
#include "engine/draw_uuid.hpp"
#include "engine/reminders.hpp"

namespace hauberk::engine {
namespace {

constexpr base::duration hint_after = std::chrono::seconds(5);

}  // namespace

void founding::begin(const uuid& self, base::duration suspect_timeout, const replica::file_state& file,
                     bool has_only_views) {
  const saved_state& saved = kept_.saved();
  // An arbitrator has no newer data, but its file may be needed for a quorum of keepers.
  const replica::view_ptr last = saved.known.newest();
  const bool needs_arbitrator =
      last && last->keepers.is_binding() && std::ranges::any_of(last->members, &replica::member::arbitrator);
  const bool is_keeper =
      settings_.needs_copy && last && file.can_claim() && file.newest().keepers.is_binding();
  const recovered_position recovered = state_ = settings_.recovered.value_or(recovered_position{});
  // The history began with this database's data, and nothing has changed them since (DURABLE 9).
  if (is_keeper && recovered.history.is_nil() && has_only_views && kept_.was_always_alone())
    state_ = file.end;
  // One that crashed alone would wait for a state from which its file leads on.
  const bool lacks_state =
      is_keeper && !saved.is_safe &&
      (state_.history.is_nil() || !file.newest().continues(state_) || state_.position + 1 < file.first);
  may_found_ = settings_.may_found && (needs_arbitrator || lacks_state || !obstacle().empty());
  if (!settings_.bootstrap) {
    const std::vector<std::string>& names = settings_.expected_members;
    const bool has_data =
        !recovered.history.is_nil() || settings_.has_unplaced_state || file.knows_its_past();
    if (has_data) with_history_ = "this node";
    if (saved.known.is_empty() && (recovered.history.is_nil() || !names.empty()))
      hint_at_ = strand_.now + hint_after;
    const bool is_first = !names.empty() && names.front() == settings_.name && !settings_.is_guest;
    if (is_first && !has_data && saved.known.is_empty() && !saved.known.given_up) {
      expected_.emplace(settings_, strand_);
      founds_from_ = strand_.now + 2 * suspect_timeout;
      return;
    }
    return strand_.replica->join_group(strand_.now, state_);
  }
  // Who waits for its group says so after a suspect timeout. Where the state file has no say, the others have
  // longer to be reached.
  base::duration patience = std::max<base::duration>(std::chrono::seconds(2), suspect_timeout * 2);
  if (may_found_) patience = std::max<base::duration>(patience, std::chrono::seconds(15));
  probe_.emplace(
      strand_.now + patience, settings_.meshing.seeds, self, saved.known,
      settings_.recovered && !kept_.has_all(recovered) ? on_file_.value_or(recovered) : saved.left_at,
      settings_.needs_copy && may_found_);
}

void founding::note_refused(std::uint64_t dial, const error& why) {
  const bool may_have_group = may_found_ && why.code == errc::bad_certificate;  // that of another CA
  if (probe_ && !may_have_group) probe_->handle_dial_failed(dial);
}

void founding::note_failed(std::uint64_t dial, net::dial_failure why) {
  const bool is_nobody = why == net::dial_failure::refused || !may_found_;
  if (probe_ && is_nobody) probe_->handle_dial_failed(dial);
}

void founding::hear(const uuid& process, const replica::envelope& said) {
  if (hint_at_ !=
      base::never) {  // there is a group, or one that re-forms: it says itself why it keeps us out
    const auto* beat = std::get_if<replica::beat>(&said.what);
    const auto* claim = std::get_if<replica::claim>(&said.what);
    if ((beat != nullptr && !beat->history.is_nil()) || (claim != nullptr && !claim->known.is_empty())) {
      hint_at_ = base::never;
      trouble_.clear();
    }
  }
  if (expected_) expected_->hear(process, said);
  if (!probe_) return;
  if (const auto* beat = std::get_if<replica::beat>(&said.what)) {
    probe_->handle_answer(process, beat->history);
  } else if (const auto* claim = std::get_if<replica::claim>(&said.what)) {
    probe_->handle_claim(process, *claim);
  }
}

// All who are new and were told nothing else wait for one another for ever.
void founding::tell_waiting() {
  hint_at_ = base::never;
  if (strand_.replica->newest_view()) return;
  if (!settings_.expected_members.empty()) {
    hint_at_ = strand_.now + reminders::period;
    trouble_ = why_no_new_group();
    if (!trouble_.empty()) settings_.log(base::level::warning, trouble_);
    return;
  }
  const std::string peers = base::join(settings_.meshing.seeds, ", ");
  settings_.log(base::level::warning,
                "this node has found no running member of group " + settings_.group + " and waits for one" +
                    (peers.empty() ? "; no gmcast.peers are configured" : ", at one of " + peers) +
                    ". If the group is new, start its first node with pc.bootstrap=yes (hauberk node "
                    "--bootstrap, galera_new_cluster)");
}

std::string founding::why_no_new_group() const {
  if (!with_history_.empty())
    return "no running member was found, and pc.bootstrap_expect begins no new group, since " +
           with_history_ +
           " has data of an earlier one. If that is a restored backup, start it with pc.bootstrap=yes "
           "(MariaDB: galera_new_cluster)";
  if (expected_) {
    const std::string names = expected_->missing();
    return names.empty()
               ? names
               : "pc.bootstrap_expect: a new group begins here once all its members are there. This "
                 "node waits for " +
                     names;
  }
  const std::string& first = settings_.expected_members.front();
  return "no running member was found. A new group begins at " + first + " (pc.bootstrap_expect)" +
         (strand_.mesh->find(first)
              ? ": its log says what it waits for"
              : ", and no node of that name has a link with this one, " + settings_.name);
}

void founding::await_expected() {
  if (const auto& name = expected_->with_history()) {
    with_history_ = *name;
    settings_.log(base::level::info, "pc.bootstrap_expect begins no new group: " + *name + " has a history");
    strand_.replica->join_group(strand_.now, {});
  } else if (strand_.now >= founds_from_ && expected_->missing().empty()) {
    start_history();
  } else {
    return;
  }
  expected_.reset();
  trouble_.clear();
}

// Told to bootstrap, but not into a second history beside a living one (PROTOCOL 17).
void founding::decide() {
  if (expected_) await_expected();
  if (strand_.now >= hint_at_) tell_waiting();
  if (!probe_) return;
  switch (probe_->decide(strand_.now)) {
    case probe::verdict::wait:
      return;
    case probe::verdict::refuse:
      if (!settings_.bootstrap_forced) {
        give_up_(errc::refused,
                 "pc.bootstrap=yes is refused: this node's state is older than that of " + probe_->better() +
                     ". Set pc.bootstrap=yes there instead, or start this node without it: after a crash the "
                     "group re-forms by itself once all nodes are back. pc.bootstrap=force begins with this "
                     "node's state anyway, and loses what only the others have");
        break;
      }
      [[fallthrough]];
    case probe::verdict::bootstrap:
      start_history();
      break;
    case probe::verdict::join:
      if (may_found_ && state_.history.is_nil() && kept_.was_always_alone() &&
          probe_->history() == kept_.saved().known.newest()->history) {
        start_history();  // only its arbitrator is there, which has no state to give
        break;
      }
      settings_.log(base::level::info,
                    "pc.bootstrap=yes begins no new group: a configured peer is in one already, and this "
                    "node joins it");
      strand_.replica->join_group(strand_.now, departure_in(probe_->history()));
      break;
  }
  probe_.reset();
}

// What to join that history with. After a clean stop as the last one with data, nobody in it has more: there
// may be arbitrators left, which keep none of it. So it goes on where it left, as in a start without them.
recovered_position founding::departure_in(const uuid& history) const {
  const saved_state& saved = kept_.saved();
  if (settings_.recovered && !kept_.has_all(*settings_.recovered)) return *settings_.recovered;
  return saved.is_safe && saved.left_at.history == history
             ? saved.left_at
             : settings_.recovered.value_or(state_.history == history ? state_ : recovered_position{});
}

// Why other nodes may have more than this one, by its state file, for people; empty if none can. To have left
// last is not enough: only now it shows what the application has kept.
std::string founding::obstacle() const {
  const saved_state& saved = kept_.saved();
  if (saved.known.is_empty()) return {};
  const recovered_position from = settings_.recovered.value_or(recovered_position{});
  const replica::view& last = *saved.known.newest();
  if (const std::set<std::string> others = kept_.others_known(); !saved.is_safe && !others.empty()) {
    return "this node was not the last to leave its group. Its state file " + kept_.path() + " has view " +
           std::to_string(last.number) + " of history " + to_string(last.history) + " with " +
           base::join(others, ", ") +
           ", and their state may be newer. After a crash start all nodes without pc.bootstrap: the group "
           "re-forms by itself. After an orderly stop set pc.bootstrap=yes at the node that left last.";
  }
  const std::vector<std::string> ahead = saved.known.ahead_of(from);
  if (settings_.needs_copy && !settings_.has_unplaced_state && !ahead.empty()) {
    return "this node's application has recovered " +
           (from.history.is_nil() ? "no position" : "only position " + std::to_string(from.position)) +
           ", and nodes that left before may have more: " + base::join(ahead, ", ") +
           ". Start all nodes without pc.bootstrap: the one with the newest data then re-forms the group.";
  }
  if (saved.is_safe && from.history == saved.left_at.history && from.position < saved.last_message) {
    return "when this node left its group, the last message was at position " +
           std::to_string(saved.last_message) + " of history " + to_string(saved.left_at.history) +
           ", but its application has recovered only position " + std::to_string(from.position) +
           ", and nodes that left before may have more. Copy the full state of such a node to this one.";
  }
  return {};
}

// Where a group may be started anew is for the state file to say (PROTOCOL 8, 17): not where somebody else
// may have more. After a clean stop of all, the last one to leave goes on with the same history.
void founding::start_history() {
  recovered_position from = state_;
  uuid history = draw_uuid();
  std::optional<position_t> last_message;
  const saved_state& saved = kept_.saved();
  const replica::record& known = saved.known;
  const bool is_forced = settings_.bootstrap_forced || may_found_;
  if (known.is_empty() && settings_.last_message && !from.history.is_nil()) {
    history = from.history;
    last_message = settings_.last_message;
  }
  if (!known.is_empty() && !is_forced) {
    if (const std::string why = obstacle(); !why.empty()) {
      return give_up_(errc::refused,
                      "pc.bootstrap=yes is refused: " + why +
                          " pc.bootstrap=force begins with this node's state anyway, and loses what only the "
                          "others have");
    }
    if (saved.is_safe && (from.history.is_nil() || kept_.has_all(from))) {
      from = saved.left_at;
      history = known.newest()->history;
      if (saved.last_message != 0) last_message = saved.last_message;
    }
  }
  if (on_file_ && history != from.history && from == settings_.recovered)
    from = {on_file_->history, deliver_file_()};
  settings_.log(settings_.bootstrap_forced ? base::level::warning : base::level::info,
                (history == from.history ? "going on with history " : "starting a new history ") +
                    to_string(history) + " from position " + std::to_string(from.position) +
                    (is_forced ? ", by force: nodes that have more must discard it and copy the state from "
                                 "here, and members that still run are no longer the group"
                               : ""));
  strand_.replica->bootstrap(strand_.now, history, from, is_forced, last_message);
}

}  // namespace hauberk::engine
