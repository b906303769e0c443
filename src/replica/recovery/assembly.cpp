#include "replica/recovery/assembly.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "replica/lookup.hpp"

namespace hauberk::replica {

namespace {

bool is_same_pending(const record& a, const record& b) {
  return a.pending && b.pending && a.pending_at == b.pending_at && a.pending_epoch == b.pending_epoch &&
         a.pending->number == b.pending->number;
}

bool is_newer(const view_ptr& a, const view_ptr& b) {
  return !b || std::pair(a->number, a->history) > std::pair(b->number, b->history);
}

/// Both are of one group, however often that went on anew.
bool is_kin(const view& a, const view& b) {
  return a.origin() == b.origin() || a.goes_on_from(b.history) || b.goes_on_from(a.history);
}

}  // namespace

// A node without a state file uses the newest view that has its name.
assembly::assembly(std::vector<one> all, view_ptr mine, std::string_view name)
    : all_(std::move(all)), mine_(std::move(mine)) {
  std::ranges::sort(all_, {}, &one::process);
  view_ptr group = mine_;
  for (const bool is_named : {true, false}) {
    for (const one& c : mine_ || (!is_named && group) ? std::vector<one>() : all_) {
      const view_ptr& v = c.said->known.newest();
      const bool is_fit = v && (!is_named || v->find_name(std::string(name)) != nullptr);
      if (is_fit && is_newer(v, group)) group = v;
    }
  }
  set_rivals_aside(group);
  const auto stray = std::stable_partition(all_.begin(), all_.end(), [&](const one& c) {
    const view_ptr& v = c.said->known.newest();
    return !v || !group || is_kin(*v, *group);
  });
  strays_.assign(stray, all_.end());
  all_.erase(stray, all_.end());
}

// Their view numbers and positions mean something else.
void assembly::set_rivals_aside(const view_ptr& group) {
  const one* teller = find_where(all_, [&](const one& c) { return c.said->known.newest() == group; });
  if (teller == nullptr) return;
  const record& line = teller->said->known;
  const auto rival = std::stable_partition(all_.begin(), all_.end(), [&](const one& c) {
    const record& other = c.said->known;
    const bool is_rival =
        line.is_rival_of(other) && (is_kin(*other.newest(), *group) || line.is_launched_apart(other));
    return !is_rival;
  });
  rivals_.assign(rival, all_.end());
  all_.erase(rival, all_.end());
}

// A seat is in the file before it has weight. So an older file without it was restored, and proves as little
// as none.
void assembly::void_restored_files() {
  for (one& c : all_) {
    const member* m = base_->find_name(std::string(c.name));
    const view_ptr& last = c.said->known.newest();
    if (m == nullptr || m->weight == 0 || find(m->seat) != nullptr) continue;
    if (c.said->is_alive || !last || last->number >= base_->number) continue;
    claim& without = voided_.emplace_back(*c.said);
    without.known = {};
    c.said = &without;
  }
}

std::string compare_lines(const std::vector<assembly::one>& theirs, std::vector<assembly::one> all) {
  const auto end_of = [](const assembly::one& c) {
    return std::max({c.said->recovered.position, c.said->file.end.position, c.said->committed});
  };
  const auto describe = [&](const std::vector<assembly::one>& line) -> std::string {
    if (line.empty()) return {};
    const assembly::one& furthest = *std::ranges::max_element(line, {}, end_of);
    const std::vector<launch>& launches = furthest.said->known.line.launches;
    return fmt::format(". The version at {} reaches position {}", furthest.name, end_of(furthest)) +
           (launches.empty()
                ? ""
                : fmt::format(", and was last bootstrapped at position {}", launches.back().behind));
  };
  std::erase_if(all,
                [&](const assembly::one& c) { return contains(theirs, c.process, &assembly::one::process); });
  return describe(theirs) + describe(all) + ". Keep the version that clients have used last";
}

std::string assembly::rivalry(const record& mine) const {
  const auto words_for = [this](const one& rival) {
    return std::string(rival.name) +
           " has another version of the data, after a restore or force. The group could use either" +
           compare_lines({rival}, all_) +
           ". Stop the nodes of the wrong version, and start them again once the group runs";
  };
  for (const one& c : rivals_) {
    assembly theirs(rivals_, c.said->known.newest(), c.name);
    const bool could_go_on = theirs.find_base() && theirs.missing().empty() && theirs.is_dead();
    if (could_go_on || c.said->known.is_launched_from(mine)) return words_for(c);
  }
  for (const one& c : all_)
    if (is_launched_beyond_fork(c)) return words_for(c);
  return {};
}

// The group was re-formed from the very state that this node has later bootstrapped from. Launches are
// compared only up to that fork, so it takes the node's data to show the second line.
bool assembly::is_launched_beyond_fork(const one& c) const {
  const record& its = c.said->known;
  const std::vector<launch> known = launches();
  const bool can_tell =
      !its.line.launches.empty() && !known.empty() && known.size() < base::limits::launches_max;
  if (its.is_empty() || !can_tell) return false;
  const launch& last = its.line.launches.back();
  const bool has_own_data = c.said->recovered.position > last.behind && !base_->continues(c.said->recovered);
  const bool is_overruled = base_->number >= its.newest()->number + forced_step / 2;
  return has_own_data && !is_overruled && !contains(known, last);
}

const assembly::one* assembly::find_teller() const {
  return find_where(
      all_, [&](const one& c) { return c.said->known.decided == base_ || c.said->known.pending == base_; });
}

std::vector<launch> assembly::launches() const {
  const one* teller = find_teller();
  return teller == nullptr ? std::vector<launch>() : teller->said->known.line.launches;
}

bool assembly::find_base() {
  for (const one& c : all_) {
    const view_ptr& v = c.said->known.decided;
    if (v && is_newer(v, base_)) base_ = v;
  }
  if (!base_) return false;
  void_restored_files();
  const view_ptr decided = base_;
  dead_ = outweighs_dead(*decided) || is_unknown_to_the_living(*decided) || is_barred_by_the_living(*decided);
  need(*decided);
  // A view that was held beyond the base may have committed if members with half of the weight have it on
  // file. With more than half no other view can follow, so only its own members are needed.
  for (const one& c : all_) {
    const view_ptr& v = c.said->known.pending;
    if (!v || v->number <= decided->number) continue;
    std::uint32_t weight = 0, forgotten = 0;
    for (const member& m : decided->members) {
      const one* there = find(m.seat);
      if (there != nullptr && is_same_pending(there->said->known, c.said->known)) weight += m.weight;
      if (there == nullptr && find_bereft(m, *decided) != nullptr) forgotten += m.weight;
    }
    if (2 * (weight + forgotten) < decided->total_weight()) continue;
    dead_ = dead_ || outweighs_dead(*v);
    // No later leader would have proposed a rival of a view that had committed.
    if (undecided_ == nullptr || c.said->known.pending_epoch > undecided_->pending_epoch)
      undecided_ = &c.said->known;
    if (2 * weight > decided->total_weight()) {
      base_ = v;
      needed_.clear();
      weightless_.clear();
      need(*v);
      break;
    }
    need(*v);
  }
  need_data();
  find_newest_data();
  candidates_ = {base_};
  for (const one& c : all_) {
    const view_ptr& v = c.said->known.pending;
    if (v && v->number > base_->number) candidates_.push_back(v);
  }
  return true;
}

bool assembly::needs(std::string_view name) const {
  return std::ranges::any_of(needed_, [&](const needed& each) { return each.who.name == name; });
}

std::string assembly::missing(reader of) const {
  std::vector<std::string_view> away, bereft, strays, rivals, elsewhere;
  for (const needed& each : needed_) {
    if (find(each.who.seat) != nullptr || !each.bereft.is_nil()) continue;
    const bool is_here = find_bereft(each.who, *base_) != nullptr;
    const bool is_rival = contains(rivals_, each.who.name, &one::name);
    const auto has_unknown_data = [&](const one& c) {
      return c.name == each.who.name && !base_->goes_on_from(c.said->recovered.history);
    };
    auto& absent = std::ranges::any_of(all_, has_unknown_data) ? elsewhere : away;
    auto& other = is_rival ? rivals : contains(strays_, each.who.name, &one::name) ? strays : absent;
    auto& names = is_here ? bereft : other;  // each once, though two views need it
    if (!contains(names, std::string_view(each.who.name))) names.push_back(each.who.name);
  }
  std::vector<std::string> reasons;
  const auto say = [&](const char* what, const std::vector<std::string_view>& names,
                       const std::string& then) {
    if (!names.empty()) reasons.push_back(what + base::join(names, ", ") + then);
  };
  say("not back yet: ", away, "");
  say("back with the state of another group: ", strays, " (" + words_for(advice::forget_here, of) + ")");
  say("back with another version of the data, after a restore or force: ", rivals, "");
  say("back with data of an unknown history, which may be newer: ", elsewhere, "");
  say("back with a missing or outdated state file: ", bereft,
      away.empty() ? ", which may have had newer commits" : "");
  return base::join(reasons, "; ");
}

std::string_view assembly::told_by() const {
  const one* teller = mine_ && !is_newer(base_, mine_) ? nullptr : find_teller();
  return teller == nullptr ? std::string_view() : teller->name;
}

std::vector<assembly::one> assembly::present() const {
  std::vector<one> made = all_;
  std::erase_if(made, [this](const one& c) { return !is_needed(c); });
  return made;
}

std::pair<uuid, position_t> assembly::beyond(position_t position) const {
  std::pair<uuid, position_t> best{uuid{}, position};
  for (const auto* some : {&all_, &strays_}) {
    for (const one& c : *some) {
      const bool founds = is_needed(c) && !is_bereft(*c.said);
      if (!founds && !c.said->is_alive && has(c) > best.second) best = {c.process, has(c)};
    }
  }
  return best;
}

std::vector<assembly::one> assembly::left_out() const {
  std::vector<one> found;
  const auto founder = std::ranges::find(all_, founder_, &one::process);
  if (founder == all_.end() || founder->said->is_alive) return found;
  for (const one& c : all_) {
    const view_ptr& last = c.said->known.decided;
    if (!c.said->is_alive || !last || is_needed(c) || base_->find_process(c.process) != nullptr) continue;
    const bool has_more = base_->shares({last->history, c.said->committed}) > has(*founder);
    if (has_more && last->number < base_->number) found.push_back(c);
  }
  return found;
}

bool assembly::is_of(const one& c, const seat_id& seat) {
  return c.process == seat.process || contains(c.said->known.seats, seat.process, &seat_id::process);
}

bool assembly::is_needed(const one& c) const {
  const auto is_it = [&](const needed& each) { return is_of(c, each.who.seat) || c.process == each.bereft; };
  return contains(outsiders_, c.process) || std::ranges::any_of(needed_, is_it);
}

position_t assembly::brings(const one& c) const {
  return c.said->is_alive || !base_->continues(c.said->recovered) ? 0 : c.said->recovered.position;
}

const assembly::one* assembly::find(const seat_id& seat) const {
  return find_where(all_, [&](const one& c) { return is_of(c, seat); });
}

// A process that came back under the name of this member, is in no group and has no state file. Its
// application has no state of a history that went on elsewhere either.
const assembly::one* assembly::find_bereft(const member& m, const view& v) const {
  return find_where(all_, [&](const one& c) {
    return c.name == m.name && is_bereft(*c.said) && v.goes_on_from(c.said->recovered.history);
  });
}

// A member without weight is not needed. Nothing rests on it, and a newcomer may have died before it had a
// file. A member that has lost its file knows nothing about the group any more. If the files of the others
// prove most of the weight dead, they know every view that was ever committed, and no old seat can lead
// again, even if its process is still alive. Then the member only has to promise, like all others.
void assembly::need(const view& v) {
  const bool is_known_to_most = outweighs_dead(v);
  for (const member& m : v.members) {
    if (m.weight == 0 && !m.arbitrator) weightless_.push_back(m.name);
    if (m.weight == 0) continue;
    const bool is_unheard = is_known_to_most && find(m.seat) == nullptr;
    const one* bereft = is_unheard ? find_bereft(m, v) : nullptr;
    const bool is_stray = bereft == nullptr && contains(strays_, m.name, &one::name);
    if (is_unheard && is_stray) continue;  // it founds nothing here
    needed_.push_back({m, bereft == nullptr ? uuid{} : bereft->process});
  }
}

// Arbitrators have nothing to go on with, nor has a member that has lost its file. Members that were still to
// get their weight have. Where none of those with data has its file, all are needed with theirs.
void assembly::need_data() {
  const auto has_data = [](const needed& each) { return !each.who.arbitrator && each.bereft.is_nil(); };
  if (std::ranges::any_of(needed_, has_data)) return;
  const auto keeps_data = [](const member& m) { return !m.arbitrator && m.weight_wanted > 0; };
  const auto is_here = [&](const member& m) { return keeps_data(m) && find(m.seat) != nullptr; };
  if (std::ranges::none_of(base_->members, is_here))
    std::erase_if(needed_, [](const needed& each) { return !each.who.arbitrator; });
  // A newcomer may have died before its file named that seat. A database is waited for by name anyway.
  const bool is_by_name = std::ranges::any_of(all_, [](const one& c) { return c.said->needs_copy; });
  for (const member& m : base_->members) {
    const auto is_it = [&](const needed& each) { return each.who.seat == m.seat; };
    if (is_by_name && m.weight == 0 && find(m.seat) == nullptr) continue;
    if (keeps_data(m) && std::ranges::none_of(needed_, is_it)) needed_.push_back({m, {}});
  }
}

// A committed view can elect by itself. But live members that hold it may not know that it is committed. For
// them the view before it has a vote as well, and of that one too many may be dead.
bool assembly::is_unknown_to_the_living(const view& v) const {
  bool is_barred = false;
  for (const one& c : all_) {
    if (!c.said->is_alive || !c.said->known.decided) continue;
    if (c.said->known.decided->number == v.number) return false;
    const view& before = *c.said->known.decided;
    const bool holds_it = v.find_process(c.process) != nullptr;
    is_barred = is_barred || outweighs_dead(before) || (holds_it && needs_removed_voters(before, v));
  }
  return is_barred;
}

// A seat that `v` has removed may never come back, and no file need name it any more. Without that proof of
// its death, half of the weight elects nobody.
bool assembly::needs_removed_voters(const view& before, const view& v) const {
  std::uint32_t dead = 0;
  std::uint32_t removed = 0;
  for (const member& m : before.members) {
    const bool is_claimed = find(m.seat) != nullptr;
    if (is_claimed && !lives(m)) dead += m.weight;
    if (!is_claimed && v.find(m.seat) == nullptr) removed += m.weight;
  }
  return removed != 0 && 2 * (dead + removed) >= before.total_weight();
}

bool assembly::lives(const member& m) const {
  const one* there = find(m.seat);
  return there != nullptr && there->process == m.seat.process && there->said->is_alive &&
         there->said->known.seat() == m.seat;
}

bool assembly::outweighs_dead(const view& v) const {
  std::uint32_t dead = 0;
  for (const member& m : v.members) {
    const bool is_proven = find(m.seat) != nullptr && !lives(m);
    if (is_proven) dead += m.weight;
  }
  return 2 * dead > v.total_weight();
}

// A live member that holds a later view votes for no one without a quorum of that view, and there is none if
// most of its members are dead. So the other live members have to be enough.
bool assembly::is_barred_by_the_living(const view& v) const {
  std::uint32_t free = 0;
  bool is_barred = false;
  for (const member& m : v.members) {
    if (!lives(m)) continue;
    const view_ptr& next = find(m.seat)->said->known.pending;
    const bool is_stuck = next && next->number > v.number && outweighs_dead(*next);
    is_barred = is_barred || is_stuck;
    free += is_stuck ? 0 : m.weight;
  }
  return is_barred && 2 * free <= v.total_weight();
}

reform_plan assembly::plan() const {
  reform_plan made;
  made.base = base_;
  made.launches = launches();
  made.policies = candidates_;
  if (undecided_ != nullptr && undecided_->pending->number > base_->number)
    made.perhaps_committed = undecided_->pending;
  made.leader = founder_;
  made.is_outsider = is_founder_outsider_;
  for (const auto& [process, name, said] : present()) {
    made.upon.push_back({process, said->version});
    made.number = std::max(made.number, said->number_max);
    made.epoch = std::max(made.epoch, said->epoch_max);
  }
  return made;
}

}  // namespace hauberk::replica
