// A claim is also the promise: it shows the era that its file has promised, and the end that the file had by
// then. The founder promises first, and the others follow the highest era that they see.
#include "replica/durable/refounding.hpp"

#include <algorithm>
#include <vector>

#include "base/format.hpp"
#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {
namespace {

/// A new era begins so far above all views that its founder has heard of. So it is also above those that a
/// member has committed while it was cut off.
constexpr std::uint64_t era_step = std::uint64_t{1} << 16U;

/// A link stays up for a while when the machine behind it has frozen or lost power. Nobody waits for that
/// one.
bool is_in_reach(const member_state& my, const peer& p) {
  return p.is_up && my.now - p.last_beat_at < 2 * my.settings.suspect_timeout;
}

std::vector<assembly::one> those_in_reach(const member_state& my, std::vector<assembly::one> all) {
  std::erase_if(all, [&](const assembly::one& c) {
    const peer* p = my.find_peer(c.process);
    return p != nullptr && !is_in_reach(my, *p);
  });
  return all;
}

/// A node of the own segment whose file is as good as that of `found`; or else that one.
assembly::one nearest_source(const member_state& my, const file_assembly& those, const assembly::one& found) {
  std::vector<assembly::one> near = those.all();
  std::erase_if(near, [&](const assembly::one& c) {
    const peer* p = my.find_peer(c.process);
    return p != nullptr && my.is_far(*p);
  });
  const file_assembly here(std::move(near));
  const assembly::one* other = here.source_for(my.file);
  const bool is_as_good = other != nullptr && other->said->file.rank() == found.said->file.rank();
  return is_as_good ? *other : found;
}

/// The nodes of another line that keep one with this record from going on (DURABLE 18); mostly none.
std::vector<assembly::one> rivals_of(const record& mine, std::vector<assembly::one> theirs) {
  std::erase_if(theirs, [&](const assembly::one& c) { return !mine.is_rival_of(c.said->known); });
  const auto is_later = [&](const assembly::one& c) { return c.said->known.is_launched_from(mine); };
  const file_assembly those(theirs);
  if (!those.is_durable() || !(those.has_quorum() || std::ranges::any_of(theirs, is_later))) return {};
  return theirs;
}

std::string words_for_rivals(const std::vector<assembly::one>& theirs,
                             const std::vector<assembly::one>& all) {
  return "waits, since the group could continue from two versions of the data: a folder was restored or has "
         "lost files, or two nodes were forced. One version is at " +
         base::join(theirs, ", ", &assembly::one::name) + compare_lines(theirs, all) +
         ". Stop the nodes of the wrong version, and start them again once the group runs: they give up "
         "their data, or their error names the option for that. If the remaining nodes wait for the stopped "
         "ones, treat those as gone for good";
}

std::vector<assembly::one> launched_with(const record& mine, std::vector<assembly::one> all) {
  std::erase_if(all, [&](const assembly::one& c) { return mine.is_launched_apart(c.said->known); });
  return all;
}

/// A state file may still have a view as pending that is stored (DURABLE 1). This is the newest such view
/// above that number and up to that position; null if there is none.
view_ptr pending_within(const file_assembly& those, std::uint64_t above, position_t upto) {
  const auto age = [](const record& of) { return std::pair(of.pending->number, of.pending_epoch); };
  const record* found = nullptr;
  for (const file_assembly::one& c : those.all()) {
    const record& known = c.said->known;
    const bool is_within = known.pending && known.pending->number > above && known.pending_at <= upto;
    if (is_within && (found == nullptr || age(known) > age(*found))) found = &known;
  }
  return found == nullptr ? nullptr : found->pending;
}

}  // namespace

refounding::decision refounding::consider() {
  if (plan_) return {.is_durable = true};
  const std::vector<assembly::one> all = those_in_reach(my_, claims_.all(claims_.mine()));
  const file_assembly those(is_insisting_ ? all : launched_with(claims_.mine().known, all));
  if (!those.is_durable() && !is_insisting_) return {};
  const auto is_in_group = [&](const auto& one) {  // a primary one, or it will claim soon
    return is_in_reach(my_, one.second) && claims_.of(one.second) == nullptr && !one.second.history.is_nil();
  };
  const bool is_possible = those.has_quorum() || is_insisting_;
  if (std::ranges::any_of(my_.peers, is_in_group)) return {.is_durable = true};
  if (claims_.waits_for_unlinked_group()) return {.is_durable = true};
  if (auto shown = those.witness_of_loss()) witness_ = std::move(shown);
  if (!is_possible) {
    // The highest file may be of a line that was given up. The other nodes then lack no keeper.
    if (!waits_for_choice(those.rival_quorum())) say_waiting(those.missing());
    return {.is_durable = true};
  }
  if (!is_insisting_ && waits_for_witness(those)) return {.is_durable = true};
  // A short break does not count: a member takes back its claim whenever it writes its state file.
  if (my_.now > quorum_seen_ + my_.settings.suspect_timeout) quorum_since_ = my_.now;
  quorum_seen_ = my_.now;
  if (!my_.is_joiner()) return {.is_durable = true, .step = consider_seat(those)};
  const time_point leases_end = std::max(joining_.began_at(), seat_ended_at_) + my_.settings.lease_max();
  if (my_.now < std::max(leases_end, plans_at_) || storing_.is_busy()) return {.is_durable = true};
  if (is_insisting_) return {.is_durable = true, .founds = lead(those)};
  if (is_anybody_to_claim() || !are_members_back(those)) return {.is_durable = true};
  if (waits_for_former_member(those)) return {.is_durable = true};
  if (waits_for_choice(rivals_of(claims_.mine().known, all)) || waits_for_choice(those.rival_quorum()))
    return {.is_durable = true};
  const file_assembly::one* founder = those.founder();
  if (founder == nullptr) say_waiting(those.lacking_founder());
  const bool is_mine = founder != nullptr && founder->process == my_.self.process;
  // Up to their end the files lead the others on, and such a founder takes a copy from them.
  if (is_mine && my_.is_unverified() && those.ahead() != nullptr) {
    out_.say_often("does not re-form its durable group: " + needs_choice_of_data(my_.identity.log_reader));
    return {.is_durable = true};
  }
  if (is_mine) return {.is_durable = true, .founds = lead(those)};
  follow(those);
  return {.is_durable = true};
}

// DURABLE 18. The operator chooses by stopping one side, and the other must not miss it then.
bool refounding::waits_for_choice(const std::vector<assembly::one>& rivals) {
  if (rivals.empty()) return false;
  witness_.reset();
  out_.say_often(words_for_rivals(rivals, those_in_reach(my_, claims_.all(claims_.mine()))));
  return true;
}

// DURABLE 22. An operator stops the nodes one by one before forcing. Those that are left would go on from
// older data, and then seem to have the newest.
bool refounding::waits_for_witness(const file_assembly& those) {
  if (!witness_ || std::ranges::count(those.all(), witness_->name, &assembly::one::name) != 0) return false;
  if (those.best() != nullptr && those.best()->said->file.rank() >= witness_->due) return false;
  say_waiting(witness_->name +
              " has shown that it has newer data than the nodes in reach, so start it again");
  return true;
}

// DURABLE 24. Its machine may have been rolled back to that stop, and only another node can show that.
bool refounding::waits_for_former_member(const file_assembly& those) {
  if (!my_.identity.has_left_last || my_.primary.told_view) return false;
  const auto is_former_member = [&](const file_assembly::one& c) {
    return c.process != my_.self.process && (!c.said->known.is_empty() || c.said->file.can_claim());
  };
  const std::vector<std::string> names = claims_.mine().known.departed();
  if (names.empty() || std::ranges::any_of(those.all(), is_former_member)) return false;
  out_.say_often("this node was the last to stop, and waits for one of " + base::join(names, ", ") +
                 way_without_others(my_));
  return true;
}

// Giving up the seat is always safe. The patience only spares a group that can go on as it is.
next_step refounding::consider_seat(const file_assembly& those) {
  const bool has_joiner =
      std::ranges::any_of(those.all(), [](const file_assembly::one& c) { return !c.said->is_alive; });
  duration patience = has_joiner ? my_.settings.keepalive_period * 3 : my_.settings.inactive_timeout;
  const auto commits = [](const file_assembly::one& c) { return c.said->is_committing; };
  const std::uint64_t era = my_.views.committed ? my_.views.committed->keepers.era : 0;
  const auto is_beyond = [&](const file_assembly::one& c) { return c.said->file.promised > era; };
  if (std::ranges::any_of(those.all(), commits) && std::ranges::none_of(those.all(), is_beyond))
    patience = 2 * my_.settings.inactive_timeout;
  if (my_.now < quorum_since_ + patience) return {};
  out_.say(base::level::warning, "the group cannot commit any more: this member helps to re-form it");
  return step::end_seat{};
}

// One that has a seat, or has only just started. Not for ever: such a node may not see the quorum that is
// seen here, or be a guest.
bool refounding::is_anybody_to_claim() const {
  return std::ranges::any_of(my_.peers, [&](const auto& one) {
    const peer& p = one.second;
    if (!p.history.is_nil())
      return is_in_reach(my_, p) && my_.now < quorum_since_ + 3 * my_.settings.inactive_timeout;
    return p.is_up && claims_.of(p) == nullptr && my_.now < quorum_since_ + 2 * my_.settings.suspect_timeout;
  });
}

// A member may have gone on without durability, and without the keepers.
bool refounding::are_members_back(const file_assembly& those) {
  if (!those.keepers().is_ending()) return true;
  assembly members = claims_.gather(claims_.mine());
  const bool has_base = members.find_base();
  if (has_base && members.missing().empty())
    return std::ranges::none_of(members.present(), [](const assembly::one& c) { return c.said->is_alive; });
  say_waiting("pc.durable was being switched off, so all members are needed" +
              (has_base ? "; " + members.missing(my_.identity.log_reader) : ""));
  return false;
}

void refounding::follow(const file_assembly& those) {
  if (my_.file.id.is_nil()) return;
  const file_assembly::one* highest = nullptr;
  for (const file_assembly::one& c : those.all()) {
    const file_state& file = c.said->file;
    if (file.promised_to == c.process &&
        file.promised > (highest == nullptr ? my_.file : highest->said->file).promised)
      highest = &c;
  }
  if (highest != nullptr) storing_.promise(highest->said->file.promised, highest->process);
}

// True once this node can found.
bool refounding::lead(const file_assembly& those) {
  if (is_copying(those)) return false;
  std::uint64_t above = those.number_max();
  if (is_insisting_) {
    plan_ = plan_for(those, above + forced_step);
    // No file has these any more, so no other line would report them.
    if (const position_t had = my_.file.lost.second; had > plan_->end.position)
      out_.say(base::level::error,
               fmt::format("the group goes on without positions {} to {}, which may have been acknowledged: "
                           "damage has taken them from this node's history file",
                           plan_->end.position + 1, had));
    return true;
  }
  const std::uint64_t era = my_.file.promised;
  const bool is_fresh = my_.file.promised_to == my_.self.process && era > above;
  if (is_fresh && those.has_promised(era, my_.self.process)) {
    plan_ = plan_for(those, era);
    return true;
  }
  const auto is_rival = [&](const file_assembly::one& c) {
    return c.said->file.promised >= era && c.said->file.promised_to != my_.self.process;
  };
  if ((is_fresh && std::ranges::none_of(those.all(), is_rival)) || my_.now < asks_at_) return false;
  asks_at_ = my_.now + my_.settings.suspect_timeout;
  // An era that was promised may have begun, and have views that nobody here has seen.
  for (const file_assembly::one& c : those.all()) above = std::max(above, c.said->file.promised);
  storing_.promise(above + era_step, my_.self.process);
  return false;
}

// A higher file has all that was stored of this one. So this one may become a copy of it at any time.
bool refounding::is_copying(const file_assembly& those) {
  if (const file_assembly::one* further = those.ahead();
      further != nullptr && further->process == my_.self.process)
    return false;
  if (!my_.file.can_claim()) return false;  // without marks it cannot be compared: a lender's is read
  const file_assembly::one* source = those.source_for(my_.file);
  if (source == nullptr) return !is_insisting_ && my_.file.rank() < those.best()->said->file.rank();
  if (my_.now >= copies_at_) {
    copies_at_ = my_.now + my_.settings.suspect_timeout;
    const assembly::one from = nearest_source(my_, those, *source);
    const file_state& its = from.said->file;
    out_.emit(copy_file{std::string(from.name), its.marks.back().what, its.first, its.may_have_tail});
    if (my_.now > quorum_since_ + my_.settings.inactive_timeout)
      out_.say_often(
          fmt::format("waits until it has copied the history file of {0}. For that it has to connect "
                      "to the port of {0}, also through a firewall or NAT",
                      from.name));
  }
  return true;
}

refounding::plan refounding::plan_for(const file_assembly& those, std::uint64_t number) const {
  plan made;
  reform_plan& history = made.history;
  const recovered_position& has = joining_.recovered();
  const file_state& file = is_insisting_ ? my_.file : those.file_to_found_from(my_.file);
  const bool has_more = (claims_.mine().can_replay || !is_insisting_) && file.can_claim() &&
                        file.newest().continues(has) && has.position < file.end.position;
  made.end = has_more ? file.end : has;
  if (const auto* lender = has_more ? those.lender_for(claims_.mine()) : nullptr) made.lender = lender->name;
  made.stored = those.stored_of(file);
  view base = file.can_claim() ? file.newest() : view{};
  if (!is_insisting_) {
    // DURABLE 16: its state may have come by a copy, from a later history than its file has.
    if (those.ahead() != nullptr && !base.continues(has)) base = those.best()->said->file.newest();
    made.keepers = those.keepers();
    made.keepers.era = number;
  }
  // Policy, bans and lines take effect when they are committed, so the state files know them best.
  std::uint64_t newest = 0;
  for (const file_assembly::one& c : those.all()) {
    const record& known = c.said->known;
    history.policies.insert(history.policies.end(), {known.decided, known.pending});
    history.epoch = std::max(history.epoch, c.said->epoch_max);
    if (!known.decided || known.decided->number <= newest) continue;
    newest = known.decided->number;
    base.bans = known.decided->bans;
    history.launches = known.line.launches;
  }
  history.perhaps_committed = pending_within(those, newest, made.end.position);
  history.base = std::make_shared<const view>(std::move(base));
  history.leader = my_.self.process;
  history.is_forced = is_insisting_;
  history.number = number - 1;
  history.epoch = std::max(history.epoch, number);  // also above the epochs in the files
  return made;
}

bool refounding::may_try_again() {
  constexpr int tries_max = 10;
  plans_at_ = my_.now + my_.settings.suspect_timeout;
  return ++failed_plans_ < tries_max;
}

void refounding::note_in_group() {
  failed_plans_ = 0;
  witness_.reset();
  is_insisting_ = false;
  quorum_seen_ = {};
}

void refounding::say_waiting(const std::string& why) {
  if (my_.is_joiner() && my_.now < joining_.began_at() + 2 * my_.settings.suspect_timeout) return;
  out_.say_often("waits for a quorum of the keepers of its durable group: " + why + last_resort_at(my_));
}

}  // namespace hauberk::replica
