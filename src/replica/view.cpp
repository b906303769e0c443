#include "replica/view.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/limits.hpp"
#include "replica/lookup.hpp"

namespace hauberk::replica {
namespace {

/// The one that made the entry at `at`; null if that is not known.
const launch* launch_of(const std::vector<launch>& all, position_t at) {
  const auto one =
      std::find_if(all.rbegin(), all.rend(), [&](const launch& each) { return each.behind < at; });
  return one == all.rend() ? nullptr : &*one;
}

/// How far that line is to be compared with the one of `in`. What lies beyond a fork is void anyway.
position_t reach(const lineage& of, const view& in) {
  return in.goes_on_from(of.seen.history) ? in.shares(of.seen) : of.seen.position;
}

}  // namespace

std::optional<position_t> parting(const std::vector<launch>& a, const std::vector<launch>& b, position_t at) {
  std::optional<position_t> shared;
  for (;;) {
    const launch *one = launch_of(a, shared.value_or(at)), *other = launch_of(b, shared.value_or(at));
    if (one == nullptr || other == nullptr || *one == *other) return shared;
    shared = std::min(one->behind, other->behind);
  }
}

const member* view::find(const seat_id& seat) const { return find_by(members, seat, &member::seat); }

const member* view::find_process(const uuid& process) const {
  return find_where(members, [&](const member& m) { return m.seat.process == process; });
}

const member* view::find_name(const std::string& name) const { return find_by(members, name, &member::name); }

const removal* view::find_removal(const seat_id& seat) const {
  const auto at = std::ranges::find(removed.rbegin(), removed.rend(), seat, &removal::seat);
  return at == removed.rend() ? nullptr : &*at;
}

const ban* view::find_ban(const std::string& name) const { return find_by(bans, name, &ban::name); }

std::uint32_t view::common_protocol() const {
  protocols all{0, ~std::uint32_t{0}};
  for (const member& m : members) {
    all.min = std::max(all.min, m.speaks.min);
    all.max = std::min(all.max, m.speaks.max);
  }
  return all.min <= all.max ? all.max : 0;
}

std::uint32_t view::total_weight() const {
  std::uint32_t total = 0;
  for (const member& m : members) total += m.weight;
  return total;
}

bool view::continues(const recovered_position& point) const {
  if (point.history.is_nil() || point.history == history) return true;
  return std::any_of(forks.begin(), forks.end(), [&](const recovered_position& fork) {
    return fork.history == point.history && point.position <= fork.position;
  });
}

bool view::goes_on_from(const uuid& older) const {
  if (older.is_nil() || older == history || older == root) return true;
  return contains(forks, older, &recovered_position::history);
}

// A view names only its last histories. The forgotten ones have ended before those.
bool view::lacks(const recovered_position& point) const {
  const bool may_have_forgotten = forks.size() >= base::limits::forks_max && shares(point) == 0 &&
                                  point.position <= forks.front().position;
  return !continues(point) && !may_have_forgotten;
}

// The nodes that were away then may go on by themselves later, since nothing tells them of it.
bool view::has_missed(const own_view& its) const {
  // Without a state file only its data tell. Those of another group are a matter of `acceptable`.
  if (its.number == 0) {
    const bool may_be_acknowledged = keepers.is_on() || may_be_chosen_at(shares(its.applied));
    return is_resumed && may_be_acknowledged && shares(its.applied) != 0 && lacks(its.applied);
  }
  const std::vector<launch>& others = its.line.launches;
  const bool is_numbered_alike = launches.empty()
                                     ? origin() == its.origin
                                     : std::ranges::find_first_of(launches, others) != launches.end();
  const bool was_chosen_since = !is_numbered_alike || number >= its.number + forced_step / 2 ||
                                (!launches.empty() && std::ranges::count(others, launches.back()) == 0);
  // In memory a group may go on without the last views that a node has seen, but not without their history.
  const bool lacks_applied = lacks(its.applied) && (was_chosen_since || shares(its.applied) == 0);
  const bool lacks_file = was_chosen_since && (lacks(its.stored) || lacks(its.filed));
  // An operator's choice overrules newer data only until that group stops. Nothing shows later whether the
  // choice was taken back, and these data were written after it.
  if (is_resumed && (lacks_applied || lacks_file)) return true;
  if (!is_numbered_alike) {  // one of the two was begun without a state file, from a backup of the other
    if (others.empty()) return false;
    return origin() == its.origin ? others.front().behind > launches.front().behind
                                  : goes_on_from(its.origin);
  }
  // A joiner has a launch as soon as it has fetched that. Its view is still an older one, and a founder
  // without a state file has begun the numbers anew.
  const bool has_fetched_launch = !others.empty() && its.line.seen.position == others.back().behind + 1 &&
                                  std::ranges::count(launches, others.back()) != 0;
  if (!has_fetched_launch && its.number >= number + forced_step / 2) return true;
  if (was_chosen_since) return false;
  // A group that was re-formed without any state file knows no launches.
  const bool has_missed_launch =
      !launches.empty() && !others.empty() && std::ranges::count(launches, others.back()) == 0;
  // A durable group keeps all that is stored, unless it has come back from an older copy of its files.
  return has_missed_launch || (keepers.is_on() && lacks(its.stored));
}

std::string view::refusal_for(const joining_terms& terms, position_t end) const {
  const std::string ways =
      ". To keep the data, stop the running group, and start the nodes with these data first: commits that "
      "only the running group has are then lost. If these nodes wait for a node of the stopped group, leave "
      "that node down, and force the newest of them. To give the data up, start it once with "
      "pc.accept_history=";
  for (const recovered_position& rival : terms.rivals)
    if (continues(rival))
      return "it has the data of the other side of a split brain" + ways + to_string(rival.history);
  // This comes first: the option names only one history, and this one answers the next refusal, too.
  const auto is_known = [this](const uuid& one) { return !one.is_nil() && goes_on_from(one); };
  const bool is_related = terms.acceptable.empty() || std::ranges::any_of(terms.acceptable, is_known);
  const bool has_got_further = terms.any_from != 0 && end >= terms.any_from;
  if (!is_related && !has_got_further)
    return std::string("it has the data of a ") + (terms.any_from == 0 ? "durable" : "longer-lived") +
           " group, and the running group has nothing in common with that one: it was bootstrapped at a node "
           "that was empty, or had other data" +
           ways + to_string(origin());
  if (!terms.own || is_known(terms.own->replacement) || !has_missed(*terms.own)) return {};
  return "it has data that the running group lacks: one of the two has gone on without the other, by force, "
         "from a backup or from old files" +
         ways + to_string(terms.own->line.seen.history);
}

// Any other first launch begins at 0, or forks.
const launch* view::take_over() const {
  if (launches.empty() || launches.size() >= base::limits::launches_max) return nullptr;
  const launch& first = launches.front();
  return first.behind != 0 && continues({origin(), first.behind + 1}) ? &first : nullptr;
}

std::optional<position_t> view::take_over_before(const recovered_position& state) const {
  const launch* const first = take_over();
  const bool is_behind =
      first != nullptr && state.history == origin() && state.position > first->behind && continues(state);
  return is_behind ? std::optional(first->behind) : std::nullopt;
}

position_t view::shares(const recovered_position& point) const {
  if (point.history == history) return point.position;
  const auto fork = std::ranges::find(forks, point.history, &recovered_position::history);
  return fork == forks.end() ? 0 : std::min(fork->position, point.position);
}

const uuid& view::history_at(position_t position) const {
  const auto fork =
      std::ranges::find_if(forks, [&](const recovered_position& one) { return position <= one.position; });
  return fork == forks.end() ? history : fork->history;
}

std::optional<position_t> view::parts_from(const lineage& other) const {
  const position_t at = reach(other, *this);
  const bool is_forgotten =
      launches.size() >= base::limits::launches_max && launch_of(launches, at) == nullptr;
  if (is_forgotten && launch_of(other.launches, at) != nullptr) return 0;
  // That node has had this history from Hauberk while the group had it from another system. Nothing shows
  // which of its positions that one has used for something else.
  const launch* const first = take_over();
  const bool has_missed_take_over = first != nullptr && other.seen.history == origin() &&
                                    !other.launches.empty() &&
                                    std::ranges::count(other.launches, *first) == 0;
  if (has_missed_take_over) return std::min(first->behind, other.launches.back().behind);
  return parting(launches, other.launches, at);
}

void view::forget_changes() {
  joined.clear();
  left.clear();
  lost.clear();
  evicted.clear();
  dead.clear();
  policy.step = policy_step::none;
  policy.culprit.clear();
  policy.words.clear();
}

void view::add_launch(const launch& what) {
  std::erase_if(launches, [&](const launch& one) { return one.behind >= what.behind; });
  if (launches.size() >= base::limits::launches_max) launches.erase(launches.begin());
  launches.push_back(what);
}

void view::fork(const uuid& fresh, position_t position) {
  // The group's very first launch stays, or no later line could be told from this one.
  std::erase_if(launches, [&](const launch& one) { return one.behind >= position && one.behind != 0; });
  for (recovered_position& older : forks) older.position = std::min(older.position, position);
  if (!history.is_nil()) forks.push_back({history, position});
  if (forks.size() > base::limits::forks_max)
    forks.erase(forks.begin(), forks.end() - base::limits::forks_max);
  history = fresh;
  if (root.is_nil()) root = forks.empty() ? fresh : forks.front().history;
}

// The others stay known, since an application may fall back to one of them. Those that had come later end
// where `older` begins, so that they name none of its entries.
void view::return_to(const uuid& older) {
  const auto own = std::ranges::find(forks, older, &recovered_position::history);
  if (own == forks.end()) {
    forks.clear();
    history = older;
    return;
  }
  const position_t begun = own == forks.begin() ? 0 : std::prev(own)->position;
  forks.erase(own);
  fork(older, begun);
}

view_ptr outline_of(const view& of) {
  view made = of;
  made.forget_changes();
  made.removed.clear();
  made.launches.clear();
  made.is_resumed = false;
  made.protocol = 1;
  for (member& m : made.members) {
    m.last = 0;
    forget_words(m);
    m.speaks = {};
  }
  return std::make_shared<const view>(std::move(made));
}

position_t departure::may_have(const view& now) const {
  const bool is_forced = now.number > view_number && now.number - view_number >= forced_step / 2;
  return is_forced ? 0 : now.shares(upto);
}

std::vector<std::string> record::departed() const {
  if (departures.empty()) return {};
  const auto left = [this](const uuid& history) {
    std::vector<std::string> names;
    for (const departure& one : departures)
      if (one.upto.history == history) names.push_back(one.name);
    return names;
  };
  const std::vector<std::string> names = is_empty() ? std::vector<std::string>() : left(newest()->history);
  return names.empty() ? left(departures.back().upto.history) : names;
}

std::vector<std::string> record::ahead_of(const recovered_position& has) const {
  std::vector<std::string> names;
  if (is_empty()) return names;
  for (const departure& one : departures) {
    if (one.may_have(*newest()) > newest()->shares(has)) names.push_back(one.name);
  }
  return names;
}

joining_terms record::terms(const stake& brought) const {
  const recovered_position& applied = brought.applied;
  const uuid& accepted = brought.accepted;
  joining_terms made;
  // A rival that has restarted is there under several names.
  const bool accepts_rival = std::ranges::count(rivals, accepted, &recovered_position::history) != 0;
  if (!accepts_rival) made.rivals = rivals;
  const bool was_durable = !is_empty() && newest()->keepers.is_binding();
  const bool has_data = !applied.history.is_nil() && applied.position != 0 && !given_up;
  if (!was_durable && !has_data) return made;
  // The option names one history: that of a rival, or else the one that this node is to give up.
  const bool gives_up_own = accepts_rival || accepted == line.seen.history;
  if (!is_empty() && !gives_up_own && !brought.ignores_split_brain)
    made.own = {line, newest()->number, newest()->origin()};
  // Once this node has been in that group, an option that is left in gives nothing up.
  if (made.own && !newest()->goes_on_from(accepted)) made.own->replacement = accepted;
  const bool has_only_data = is_empty() && !brought.is_foreign && !brought.ignores_split_brain;
  if (has_only_data && accepted != applied.history) {
    made.own = {.line = {{}, applied}, .origin = applied.history, .applied = applied};
  } else if (made.own && !brought.is_foreign) {
    if (is_stored(applied)) made.own->stored = brought.last_message.value_or(applied);
    // A state file that was restored alone does not know that history.
    const bool is_given_up = newest()->goes_on_from(applied.history) && !newest()->continues(applied);
    if (has_data && !is_given_up) made.own->applied = applied;
  }
  // A node that has tried itself out alone joins as usual. One that was empty must not replace a group's
  // data.
  if (!was_durable && !brought.wants_durability) made.any_from = applied.position;
  made.acceptable = {applied.history, accepted};
  if (!is_empty()) {
    made.acceptable.insert(made.acceptable.end(), {newest()->root, newest()->history});
    for (const recovered_position& fork : newest()->forks) made.acceptable.push_back(fork.history);
  }
  std::erase(made.acceptable, uuid{});
  return made;
}

bool record::is_stored(const recovered_position& delivered) const {
  return !is_empty() && newest()->keepers.is_binding() && delivered.position != 0 &&
         newest()->continues(delivered);
}

void record::give_up(position_t upto, position_t shared) {
  record rest;
  rest.shared_upto = shared;
  rest.line = std::move(line);
  rest.given_up = upto;
  *this = std::move(rest);
}

bool record::note_copy(const view* donor) {
  // Nothing refuses a copy to a node without data. Its record must not then guard that copy against its
  // donor.
  const bool is_other = donor != nullptr && !is_empty() &&
                        (donor->parts_from(line) || !donor->goes_on_from(newest()->history) ||
                         donor->has_missed({line, newest()->number, newest()->origin()}));
  if (!is_other && given_up.value_or(0) == 0) return false;
  give_up(0, donor == nullptr ? 0 : donor->parts_from(line).value_or(0));
  return true;
}

bool record::is_rival_of(const record& other) const {
  if (is_empty() || other.is_empty()) return false;
  const position_t at = std::min(reach(line, *other.newest()), reach(other.line, *newest()));
  return parting(line.launches, other.line.launches, at).has_value() || is_launched_apart(other);
}

bool record::is_launched_apart(const record& other) const {
  const std::vector<launch>&its = line.launches, &others = other.line.launches;
  if (is_empty() || other.is_empty()) return false;
  const view &a = *newest(), &b = *other.newest();
  const bool have_common_history = a.goes_on_from(b.origin()) || b.goes_on_from(a.origin());
  const bool may_share_launch =
      its.empty() || others.empty() || std::ranges::find_first_of(its, others) != its.end();
  return have_common_history && (!may_share_launch || a.origin() != b.origin());
}

bool record::is_launched_from(const record& other) const {
  if (!is_launched_apart(other)) return false;
  if (newest()->origin() != other.newest()->origin()) return other.newest()->goes_on_from(newest()->origin());
  return line.launches.front().behind > other.line.launches.front().behind;
}

bool record::has(const seat_id& seat) const { return contains(seats, seat); }

group_policy record::policy() const {
  group_policy made;
  if (decided) made = decided->policy;
  if (pending && made.prepared.empty()) {  // what is pending may have been cut, or committed long ago
    const group_policy& next = pending->policy;
    if (!decided) made = next;
    made.prepared = next.prepared;
    made.prepared_in = next.prepared_in;
    made.is_trial = next.is_trial;
    made.by = next.by;
  }
  return made;
}

bool record::operator==(const record& other) const {
  const auto same = [](const view_ptr& a, const view_ptr& b) { return a == b || (a && b && *a == *b); };
  return seats == other.seats && epoch == other.epoch && same(decided, other.decided) &&
         same(pending, other.pending) && pending_epoch == other.pending_epoch &&
         pending_at == other.pending_at && messages_upto == other.messages_upto &&
         departures == other.departures && line == other.line && given_up == other.given_up &&
         rivals == other.rivals;
}

bool view::has_weighted_data() const { return std::ranges::any_of(members, &member::is_weighted_data); }

tally::tally(const view& of, const std::vector<seat_id>& dead) : dead_(dead) {
  for (const member& m : of.members) {
    total_ += m.weight;
    if (contains(dead, m.seat)) proven_ += m.weight;
  }
}

void tally::count(const member& m) {
  present_ += m.weight;
  if (contains(dead_, m.seat)) proven_ -= m.weight;
}

bool tally::is_quorum() const {
  if (2 * present_ > total_) return true;
  return total_ > 0 && 2 * present_ == total_ && present_ + proven_ == total_;
}

bool is_quorum(const view& of, const std::vector<seat_id>& who, const std::vector<seat_id>& dead) {
  tally weights(of, dead);
  for (const member& m : of.members) {
    if (contains(who, m.seat)) weights.count(m);
  }
  return weights.is_quorum();
}

}  // namespace hauberk::replica
