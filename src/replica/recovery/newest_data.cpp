// Which node has the newest data, and so founds a group that is re-formed in memory. "The newest data" in
// recovery.md has the rules for databases (`identity::needs_copy`).
#include "replica/recovery/assembly.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "replica/lookup.hpp"

namespace hauberk::replica {
namespace {

/// It is known which position its data have.
bool is_placed(const claim& c) { return c.is_alive || !c.recovered.history.is_nil(); }

const assembly::one* find_process(const std::vector<assembly::one>& among, const uuid& process) {
  return find_by(among, process, &assembly::one::process);
}

/// The node that has most, among those with weight, or with `weighted` false among those without.
struct best {
  uuid process;
  const claim* said = nullptr;
  position_t sure = 0;  ///< whatever comes, it has what was committed up to here
};

/// The newest epoch in any file, or of any held entry.
epoch_t newest_epoch(const std::vector<assembly::one>& present) {
  epoch_t newest = 0;
  for (const assembly::one& c : present) newest = std::max({newest, c.said->known.epoch, c.said->held_epoch});
  return newest;
}

/// There was a later epoch than that of this live member's last entry. Its leader may have committed other
/// entries at the same positions, also older ones. So only what the member knows to be committed is certain.
bool is_overtaken(const claim& living, epoch_t newest) { return living.held_epoch < newest; }

/// Up to here this live member certainly holds what was committed anywhere: what live members know to be
/// committed, and what applications have recovered.
position_t surely_shared(const std::vector<assembly::one>& present, const view& base, const claim& by) {
  if (is_overtaken(by, newest_epoch(present))) return by.committed;
  position_t sure = 0;
  for (const auto& [process, name, said] : present) {
    if (said->is_alive) {
      sure = std::max(sure, std::min(said->committed, by.held));
    } else if (said->recovered.position <= by.held && base.continues(said->recovered)) {
      sure = std::max(sure, said->recovered.position);
    }
  }
  return sure;
}

/// A live member's log is ranked by (epoch of the last held entry, position), as in an election; or by what
/// the member knows to be committed, if there was a later epoch. What an application recovered is ranked by
/// its position. It comes first only if the live members cannot be certain to have it, since what was durable
/// is kept rather than what was only held.
best most_advanced(const std::vector<assembly::one>& present, const view& base, bool weighted) {
  const epoch_t newest = newest_epoch(present);
  const auto rank = [&](const claim& c) {
    return is_overtaken(c, newest) ? std::tuple(false, c.committed, c.held)
                                   : std::tuple(true, c.held_epoch, c.held);
  };
  best live, cold, any;
  for (const auto& [process, name, said] : present) {
    if ((said->weight > 0) != weighted || is_bereft(*said)) continue;  // its successor would prove nothing
    if (any.said == nullptr) any = {process, said, 0};
    if (said->is_alive) {
      if (live.said == nullptr || rank(*said) > rank(*live.said)) live = {process, said, said->committed};
    } else if (!said->recovered.history.is_nil() && base.continues(said->recovered) &&
               (cold.said == nullptr || said->recovered.position > cold.sure)) {
      cold = {process, said, said->recovered.position};
    }
  }
  if (live.said == nullptr) return cold.said == nullptr ? any : cold;
  const bool is_live = cold.said == nullptr || cold.sure <= surely_shared(present, base, *live.said);
  return is_live ? live : cold;
}

/// Those who count found; others, who are leaving or only look on, when there is nobody else, or when they
/// have what would be lost.
uuid choose_founder(const std::vector<assembly::one>& present, const view& base) {
  const best first = most_advanced(present, base, true), rather_not = most_advanced(present, base, false);
  if (first.said == nullptr) return rather_not.process;
  const position_t has = first.said->is_alive ? surely_shared(present, base, *first.said) : first.sure;
  return rather_not.said != nullptr && rather_not.sure > has ? rather_not.process : first.process;
}

}  // namespace

// A live founder continues with all that it holds, unless there was a later epoch. Then it gives up its last
// entries. Others may have delivered something else at those positions, and must not pass for nodes that have
// these entries.
position_t fork_of(const std::vector<assembly::one>& present, const claim& founder) {
  const bool is_tail_over = is_overtaken(founder, newest_epoch(present));
  return is_tail_over ? founder.committed : founder.held;
}

void assembly::find_newest_data() {
  const std::vector<one> insiders = present();
  founder_ = choose_founder(insiders, *base_);
  const one* first = find_process(insiders, founder_);
  if (first == nullptr || std::ranges::none_of(all_, [](const one& c) { return c.said->needs_copy; })) return;
  const position_t from = first->said->is_alive ? fork_of(insiders, *first->said) : has(*first);
  missing_data_ = find_missing_data(insiders, choose_by_data(insiders, from));
}

// Returns the position that the founder has. An outsider that somebody has promised to follow may have
// founded the group, so it has to promise in turn.
position_t assembly::choose_by_data(const std::vector<one>& insiders, position_t from) {
  const auto is_without = [](const claim& c) { return !c.needs_copy || !is_placed(c); };
  bool has_none = is_without(*find_process(insiders, founder_)->said);
  for (const one& c : all_) {
    if (is_without(*c.said)) continue;
    const bool is_outsider = find_process(insiders, c.process) == nullptr || is_bereft(*c.said);
    const bool is_beyond_fork = !c.said->is_alive && has(c) > brings(c);
    const bool has_more =
        is_outsider ? has(c) > from : (has_none && !c.said->is_alive) || (is_beyond_fork && has(c) > from);
    if (!has_more) continue;
    founder_ = c.process;
    is_founder_outsider_ = is_outsider;
    from = has(c);
    has_none = false;
  }
  if (is_founder_outsider_) outsiders_.push_back(founder_);
  for (const one& c : insiders) {
    for (const departure& gone : c.said->known.departures) {
      const one* back = gone.may_have(*base_) == departure::unbounded ? find_named(gone.name) : nullptr;
      const bool has_room = insiders.size() + outsiders_.size() < base::limits::claims_max;
      if (back != nullptr && has_room && !is_needed(*back)) outsiders_.push_back(back->process);
    }
  }
  return from;
}

std::string assembly::find_missing_data(const std::vector<one>& insiders, position_t from) const {
  const one& first = *find_process(all_, founder_);
  const bool is_alone = std::ranges::all_of(
      base_->members, [&](const member& m) { return m.arbitrator || m.name == first.name; });
  const bool has_position = is_placed(*first.said);
  // Only a service is a database while it has no state, and none while it has one. It gives no copy while it
  // waits.
  const one& best = *std::ranges::max_element(all_, {}, [this](const one& c) { return has(c); });
  if (!has_position && first.said->needs_copy && has(best) != 0 && !best.said->needs_copy)
    return needs_snapshot(first.name, best.name);
  if (is_alone && !has_position && (first.said->has_unplaced_state || first.said->known.departures.empty()))
    return {};

  // A departure has only a name, and a copy of that node's files proves nothing under another one.
  const auto has_new_name = [&](const one& c) {
    const auto knows_it = [&](const one& other) {
      return std::ranges::count(other.said->known.departures, c.name, &departure::name) != 0;
    };
    return !c.said->known.is_empty() && c.said->needs_copy &&
           base_->find_name(std::string(c.name)) == nullptr && std::ranges::none_of(insiders, knows_it);
  };
  const char* const if_renamed = std::ranges::any_of(all_, has_new_name)
                                     ? " (if it was only renamed, start it once more under its old name)"
                                     : "";
  std::set<std::string_view> seen;
  std::string text;
  const auto say = [&](const std::string& words) { (text += text.empty() ? "" : "; ") += words; };
  const auto await = [&](std::string_view name, const std::string& why) {
    if (!seen.insert(name).second) return;
    const one* back = find_named(name);
    if (back == nullptr && !contains(strays_, name, &one::name)) {
      say(std::string(name) + " is not back yet, and " + why + if_renamed);
    } else if (back != nullptr && back->said->has_unplaced_state) {
      say(needs_position(name));
    }
  };
  const std::string here = ", while the newest data here end at position " + std::to_string(from);
  for (const one& c : insiders) {
    if (c.said->has_unplaced_state) await(c.name, {});
  }
  for (const std::string& name : weightless_)
    await(name, "may have newer data: it was a member without weight" + here);
  const std::uint64_t founders_view = first.said->known.is_empty() ? 0 : first.said->known.newest()->number;
  for (const one& c : all_) {
    // The founder's folder may be restored. An arbitrator that has left is then the only witness.
    const bool is_insider = find_process(insiders, c.process) != nullptr;
    const bool knows_more = !c.said->known.is_empty() && c.said->known.newest()->number > founders_view;
    if (!is_insider && !knows_more) continue;
    for (const departure& gone : c.said->known.departures) {
      const position_t most = gone.may_have(*base_);
      if (most == departure::unbounded) {
        if (is_insider) await(gone.name, "has newer data, from which the group was about to re-form");
      } else if (most > from) {
        await(gone.name, "may have had position " + std::to_string(most) + " when it left" + here);
      }
    }
  }
  return text.empty() && !has_position ? nobody_has_position : text;
}

bool assembly::is_founder_ahead_of_all() const {
  const position_t most = has(*find_process(all_, founder_));
  return std::ranges::none_of(all_, [&](const one& c) { return c.process != founder_ && has(c) >= most; });
}

// The others had left before, so its tables or its snapshot were the only ones with the newest commits.
std::string assembly::lost_data() const {
  const position_t most = has(*std::ranges::max_element(all_, {}, [this](const one& c) { return has(c); }));
  for (const one& c : all_) {
    const view_ptr& last = c.said->known.newest();
    const bool knows_base = last && last->history == base_->history && last->number == base_->number;
    if (!knows_base || c.said->left_with <= most) continue;
    return fmt::format(
        "{0} was the last to run, with position {1}, and now the newest data end at {2}: the data of {0} "
        "were restored or removed, or it crashed before it had saved them. If you have the newest data, put "
        "them back with the files that were beside them, and restart {0}",
        c.name, c.said->left_with, most);
  }
  return {};
}

// A view is in the state files of a quorum before it is in any history file. So those were restored or lost.
std::string assembly::later_run() const {
  const position_t most = has(*std::ranges::max_element(all_, {}, [this](const one& c) { return has(c); }));
  for (const one& c : all_) {
    const std::optional<file_mark>& filed = c.said->last_filed;
    if (!filed || !filed->what->goes_on_from(base_->history)) continue;
    const auto is_known = [&](const view_ptr& v) { return v->number >= filed->what->number; };
    const bool has_more_messages = filed->at > filed->what->shares({base_->history, most});
    if (!has_more_messages || std::ranges::any_of(candidates_, is_known)) continue;
    return fmt::format(
        "the history file of {} shows that the group went on up to position {}, but no state file in reach "
        "records that: the state files were restored or lost",
        c.name, filed->at);
  }
  return {};
}

std::string assembly::absent(std::vector<std::string> names) const {
  std::erase_if(names, [this](const std::string& name) { return find_named(name) != nullptr; });
  return base::join(names, ", ");
}

// With or without its file. But not with the state of a history that went on elsewhere.
const assembly::one* assembly::find_named(std::string_view name) const {
  return find_where(all_, [&](const one& c) {
    return c.name == name && (!is_bereft(*c.said) || base_->goes_on_from(c.said->recovered.history));
  });
}

// What it could found the group with, whatever the others hold. Data beyond a fork have all before that.
position_t assembly::has(const one& c) const {
  const view_ptr& last = c.said->known.newest();
  if (!c.said->is_alive) return std::max(brings(c), base_->shares(c.said->recovered));
  return last && base_->continues({last->history, c.said->committed}) ? c.said->committed : 0;
}

}  // namespace hauberk::replica
