#include "replica/durable/file_assembly.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/format.hpp"
#include "replica/lookup.hpp"
#include "replica/recovery/advice.hpp"

namespace hauberk::replica {
namespace {

/// Nil if it knows no group.
uuid root_of(const claim& c) {
  if (!c.known.is_empty()) return c.known.newest()->origin();
  return c.file.can_claim() ? c.file.newest().origin() : uuid{};
}

/// Damage has taken the view with which durability began, and its state file has that only as pending. A file
/// gets only committed views, so that view was committed.
bool has_lost_beginning(const claim& c) {
  const record& known = c.known;
  return known.decided && known.pending && !known.decided->keepers.is_binding() &&
         known.pending->keepers.is_binding() && c.file.lost.first == known.pending->keepers.era &&
         c.file.lost.second >= known.pending_at;
}

/// If no file has lost anything. While durability is being switched, applications may rightly have more.
bool has_all_delivered(const file_assembly::one* best) {
  if (best == nullptr) return false;
  const keeper_set& keepers = best->said->file.newest().keepers;
  return keepers.is_binding() && !keepers.is_ending();
}

}  // namespace

file_assembly::file_assembly(std::vector<one> all) : all_(std::move(all)) {
  const auto knowing = std::ranges::find_if(all_, [](const one& c) { return !root_of(*c.said).is_nil(); });
  if (knowing == all_.end()) return;
  const uuid root = root_of(*knowing->said);
  std::erase_if(all_, [&](const one& c) { return !root_of(*c.said).is_nil() && root_of(*c.said) != root; });
  for (const one& c : all_) {
    const record& known = c.said->known;
    note(c, known.decided.get());
    // The end of durability is proposed only once its announcement is stored.
    if (known.decided && known.pending && known.decided->keepers.is_ending()) note(c, known.pending.get());
    const file_state& file = c.said->file;
    if (has_lost_beginning(*c.said)) note(c, known.pending.get());
    if (!file.can_claim() || file.newest().origin() != root) continue;
    note(c, &file.newest());
    if (best_ == nullptr || file.rank() > best_->said->file.rank()) best_ = &c;
  }
  pass_over_unusable();
}

// Damage may have taken the entries that lead from every application to the highest file.
void file_assembly::pass_over_unusable() {
  const auto has_founder = [this] {
    return std::ranges::any_of(all_, [this](const one& c) { return can_found(*c.said); });
  };
  if (best_ == nullptr || !is_durable() || ahead() != nullptr || has_founder()) return;
  std::vector<const one*> lower;
  for (const one& c : all_)
    if (c.said->file.can_claim() && c.said->file.rank() < best_->said->file.rank()) lower.push_back(&c);
  std::ranges::sort(lower, std::greater(),
                    [](const one* c) { return std::pair(c->said->file.rank(), c->process); });
  const one* const highest = best_;
  for (const one* c : lower) {
    best_ = c;
    if (c->said->file.newest().keepers.is_binding() && has_quorum() && ahead() == nullptr && has_founder())
      return;
  }
  best_ = highest;
}

// A node that is no keeper may be alone in knowing that durability has begun, while the members have
// re-formed the group without it. They cannot have if it has weight: they wait for its promise then.
void file_assembly::note(const one& by, const view* seen) {
  if (seen == nullptr || (newest_ != nullptr && newest_->number >= seen->number)) return;
  if (!seen->keepers.is_binding() || seen->keepers.names(by.name) || &by == all_.data() ||
      has_weight(by, *seen))
    newest_ = seen;
}

// A mark has no members, but the state files of a quorum have that view.
bool file_assembly::has_weight(const one& who, const view& in) const {
  const auto says_so = [&](const view_ptr& v) {
    const member* m = v && v->number == in.number && v->history == in.history && v->keepers == in.keepers
                          ? v->find_name(std::string(who.name))
                          : nullptr;
    return m != nullptr && m->weight > 0;
  };
  return std::ranges::any_of(
      all_, [&](const one& c) { return says_so(c.said->known.decided) || says_so(c.said->known.pending); });
}

const file_assembly::one* file_assembly::find(const keeper& wanted) const {
  return find_where(all_,
                    [&](const one& c) { return c.name == wanted.name && c.said->file.id == wanted.id; });
}

const keeper_set& file_assembly::keepers() const {
  const bool has_them =
      best_ != nullptr && best_->said->file.newest().keepers.is_binding() && ahead() == nullptr;
  return has_them ? best_->said->file.newest().keepers : newest_->keepers;
}

const file_assembly::one* file_assembly::ahead() const {
  if (!has_all_delivered(best_)) return nullptr;
  const file_state& best = best_->said->file;
  const auto merit = [](const one& c) {
    return std::tuple(c.said->recovered.position, c.said->file.can_claim(), c.process);
  };
  const one* found = nullptr;
  for (const one& c : all_) {
    const recovered_position& has = c.said->recovered;
    if (has.history == best.end.history && has.position > best.end.position &&
        (found == nullptr || merit(c) > merit(*found)))
      found = &c;
  }
  return found;
}

// That state may be of a later era, beside a file that was restored. A group that needs this keeper would
// neither admit it nor send it away, and so never be backed.
bool file_assembly::has_other_state(const one& who) const {
  const recovered_position& has = who.said->recovered;
  return has_all_delivered(best_) && has.position != 0 && !best_->said->file.newest().continues(has);
}

// The restored folder of an only keeper re-forms the group like any other, so no launch tells its line apart.
// Force has overruled only the histories that it went on from. Any other may have begun later.
std::vector<file_assembly::one> file_assembly::rival_quorum() const {
  if (!has_all_delivered(best_)) return {};
  const view& line = best_->said->file.newest();
  for (const one& c : all_) {
    const file_state& file = c.said->file;
    if (!file.is_of_keeper()) continue;
    const bool is_overruled =
        line.number >= file.newest().number + forced_step / 2 && line.goes_on_from(file.newest().history);
    const bool has_diverged = file.stored > file.shared_with(line) ||
                              (has_other_state(c) && file.newest().continues(c.said->recovered));
    if (is_overruled || !has_diverged) continue;
    std::vector<one> theirs = all_;
    std::erase_if(theirs, [&](const one& other) {
      return !other.said->file.can_claim() || !file.newest().continues(other.said->file.end);
    });
    if (!file_assembly(theirs).has_quorum()) continue;
    // A file from before the lines parted counts for both, so it names neither.
    std::erase_if(theirs, [&](const one& other) {
      return other.process != c.process && line.continues(other.said->file.end);
    });
    return theirs;
  }
  return {};
}

// A view is decided only after a quorum of its keepers has promised its era, and an entry is stored only
// after one has synced it. No file takes either back. A quorum that has done so may have stored more than any
// file here.
std::vector<std::string> file_assembly::rolled_back() const {
  if (best_ == nullptr) return {};
  const file_state& best = best_->said->file;
  const auto quorum_below = [this](const keeper_set& of, const file_rank& stored) {
    const auto is_older = [&](const keeper& wanted) {
      const one* c = find(wanted);
      if (c == nullptr) return false;
      const file_state& file = c->said->file;
      return std::max(file.promised, file.era()) < of.era ||
             (file.can_claim() && std::max(file.rank(), file.lost) < stored);
    };
    std::vector<std::string> names;
    for (const keeper& wanted : of.now)
      if (is_older(wanted)) names.push_back(wanted.name);
    return keeper_set::is_majority(of.now, is_older) ? names : std::vector<std::string>();
  };
  for (const one& witness : all_) {
    const view_ptr& decided = witness.said->known.decided;
    if (!decided || decided->keepers.era <= best.era()) continue;
    if (auto names = quorum_below(decided->keepers, {}); !names.empty()) return names;
  }
  // Its newest mark need not be stored: new keepers are named alone only once they have all before that view
  // (DURABLE 5). But the first view of a history raises the era, and they may lack that one.
  const std::vector<recovered_position>& forks = best.newest().forks;
  const bool is_era_stored = best.stored > (forks.empty() ? 0 : forks.back().position);
  const bool have_synced_it = has_all_delivered(best_) && is_era_stored;
  return quorum_below(best.newest().keepers,
                      have_synced_it ? file_rank{best.era(), best.stored} : file_rank{});
}

std::optional<file_assembly::witness> file_assembly::witness_of_loss() const {
  if (const one* further = ahead(); further != nullptr && has_quorum())
    return witness{std::string(further->name), {best_->said->file.era(), further->said->recovered.position}};
  if (rolled_back().empty()) return std::nullopt;
  const auto knows_of = [](const one& c) {
    const view_ptr& decided = c.said->known.decided;
    return std::max(c.said->file.rank(), file_rank{decided ? decided->keepers.era : 0, 0});
  };
  const one& newest = *std::ranges::max_element(all_, {}, knows_of);
  return witness{std::string(newest.name), knows_of(newest)};
}

bool file_assembly::may_have_had_more(const one& who) const {
  if (best_ == nullptr || !who.said->file.knows_its_past()) return true;
  file_rank offered = best_->said->file.rank();
  if (const one* further = ahead()) offered.second = further->said->recovered.position;
  return std::max(who.said->file.rank(), who.said->file.lost) > offered;
}

// The new keepers store nothing without the old ones before their state files say so (DURABLE 19).
bool file_assembly::may_have_had_more(const one& who, const std::vector<keeper>& side) const {
  if (!may_have_had_more(who)) return false;
  const record& known = who.said->known;
  const file_state& file = who.said->file;
  if (&side == &keepers().now || !file.is_damaged() || !file.knows_its_past() || !known.decided ||
      known.newest()->keepers.era < std::max(file.lost.first, file.era()))
    return true;
  return known.decided->keepers.now != keepers().now || known.newest()->keepers.now != keepers().now;
}

// Its file has another id now, and the group may have died before it named that one.
bool file_assembly::has_retired_with_no_more(const keeper& wanted) const {
  return best_ != nullptr && std::ranges::any_of(all_, [&](const one& c) {
           const file_state& file = c.said->file;
           return c.name == wanted.name && file.former_id == wanted.id &&
                  file.former_rank <= best_->said->file.rank();
         });
}

// Whatever follows the best file was stored at a quorum of its keepers, or not at all.
bool file_assembly::are_enough(const std::function<bool(const file_state&)>& counts) const {
  const auto is_here = [&](const keeper& wanted) {
    const one* c = find(wanted);
    return c != nullptr && !has_other_state(*c) && counts(c->said->file);
  };
  const auto may_have_stored_more = [&](const std::vector<keeper>& side) {
    return keeper_set::is_majority(side, [&](const keeper& wanted) {
      return is_here(wanted) ? may_have_had_more(*find(wanted), side) : !has_retired_with_no_more(wanted);
    });
  };
  return is_durable() && keepers().agreed(is_here) && !may_have_stored_more(keepers().now) &&
         !may_have_stored_more(keepers().next) && rolled_back().empty();
}

bool file_assembly::has_quorum() const {
  return are_enough([](const file_state& /*file*/) { return true; });
}

bool file_assembly::has_promised(std::uint64_t era, const uuid& to) const {
  const auto has = [&](const file_state& file) { return file.promised == era && file.promised_to == to; };
  const auto is_settled = [&](const keeper& wanted) {
    const one* c = find(wanted);
    return c == nullptr || has(c->said->file);
  };
  return are_enough(has) && (ahead() == nullptr || std::ranges::all_of(later_keepers(), is_settled));
}

// The entries that no file has may have changed the keepers. The state files of those before know that.
std::vector<keeper> file_assembly::later_keepers() const {
  const view& mark = best_->said->file.newest();
  std::vector<keeper> named;
  const auto add = [&](const view* in) {
    if (in == nullptr || in->number < mark.number) return;
    for (const auto* side : {&in->keepers.now, &in->keepers.next})
      named.insert(named.end(), side->begin(), side->end());
  };
  add(&mark);
  for (const one& c : all_) {
    add(c.said->known.decided.get());
    add(c.said->known.pending.get());
  }
  return named;
}

std::vector<std::string> file_assembly::absent() const {
  std::vector<std::string> names;
  for (const keeper& wanted : later_keepers())
    if (!contains(all_, wanted.name, &one::name) && !contains(names, wanted.name))
      names.push_back(wanted.name);
  return names;
}

std::string file_assembly::missing() const {
  if (const std::vector<std::string> names = rolled_back(); !names.empty())
    return "an older copy has replaced the history file at " + base::join(names, " or ") +
           ". If any node is down, start it. Otherwise put the newest file back, or correct gcache.dir and "
           "gcache.name";
  std::vector<std::string> needs;
  for (const auto* side : {&keepers().now, &keepers().next}) {
    std::uint32_t total = 0, here = 0;
    std::vector<std::string> away;
    const bool is_weighted = std::ranges::any_of(*side, [](const keeper& one) { return one.weight != 1; });
    for (const keeper& wanted : *side) {
      total += wanted.weight;
      const one* c = find(wanted);
      if (c != nullptr && !has_other_state(*c) && !may_have_had_more(*c, *side)) {
        here += wanted.weight;
        continue;
      }
      const auto has_its_file = [&](const one& other) {
        const auto is_clone = [&](const keeper& each) {
          return each.name == other.name && each.id == wanted.id;
        };
        const record& known = other.said->known;
        const member* beside = known.is_empty() ? nullptr : known.newest()->find_name(wanted.name);
        const bool knows_it_as_other = beside != nullptr && !known.has(beside->seat);
        return other.said->file.id == wanted.id && std::ranges::none_of(*side, is_clone) &&
               !knows_it_as_other;
      };
      away.push_back(wanted.name + (is_weighted ? fmt::format(" (weight {})", wanted.weight) : ""));
      if (c != nullptr && has_other_state(*c))
        away.back() +=
            " (it runs, but its data do not match the history files in reach. If you have restored its "
            "history or state file, its data may be the newest: start the other nodes. Only if you have "
            "replaced its data, move them away, keep its other files, and restart it)";
      else if (c != nullptr && c->said->file.is_damaged() && c->said->file.knows_its_past())
        away.back() += fmt::format(
            " (it runs, but its history file is damaged, and no file in reach has its positions up to {})",
            c->said->file.lost.second);
      else if (const one* other = find_where(all_, has_its_file); c == nullptr && other != nullptr)
        away.back() += fmt::format(
            " (its history file is at {}: if that node was only renamed, start it once more under its old "
            "name)",
            other->name);
      else if (contains(all_, wanted.name, &one::name))
        away.back() +=
            " (it runs, but its history file is missing or unusable. If its disk is full or has failed, "
            "repair the disk. If the file is lost, treat that node as gone for good)";
    }
    if (side->empty() || 2 * here > total) continue;
    const std::string need = fmt::format("{} more {} these nodes: {}", total / 2 + 1 - here,
                                         is_weighted ? "in weight from" : "of", base::join(away, ", "));
    if (needs.empty() || needs.front() != need) needs.push_back(need);
  }
  return "it needs " + base::join(needs, ", and ");
}

std::string file_assembly::lacking_founder() const {
  const std::string end = std::to_string(best_->said->file.end.position);
  const one* further = ahead();
  const auto unplaced = std::ranges::find_if(all_, [](const one& c) { return c.said->has_unplaced_state; });
  // A service gives no copy while it waits, and force at the one with a state would lose what the files have.
  for (const one& keeper : all_) {
    const file_state& file = keeper.said->file;
    const bool lacks_only_state =
        keeper.said->needs_copy && keeper.said->recovered.history.is_nil() && file.can_claim();
    if (further != nullptr || !lacks_only_state) continue;
    const auto donor = std::ranges::find_if(all_, [&](const one& c) {
      const recovered_position& has = c.said->recovered;
      const bool is_service_with_state = !c.said->needs_copy && !has.history.is_nil();
      claim with_snapshot = *keeper.said;
      with_snapshot.needs_copy = false;
      with_snapshot.recovered = has;
      with_snapshot.can_replay = file.first <= has.position + 1;
      return is_service_with_state && file.newest().continues(has) && can_found(with_snapshot);
    });
    if (donor != all_.end()) return needs_snapshot(keeper.name, donor->name);
  }
  if (further == nullptr)
    return "no node in reach has data that fit the history files, which end at position " + end +
           (unplaced == all_.end() ? ". If other nodes are down, start them"
                                   : ". " + needs_position(unplaced->name));
  return fmt::format(
      "the history files in reach end at position {}, and {} has data up to {}, so a file was "
      "damaged or restored{}",
      end, further->name, further->said->recovered.position,
      absent().empty() ? "" : ": it needs " + base::join(absent(), ", "));
}

bool file_assembly::needs_no_help(const claim& said) const {
  return said.can_replay || said.recovered == best_->said->file.end;
}

bool file_assembly::can_found(const claim& said) const {
  const file_state& best = best_->said->file;
  // A database that needs help gets the entries all the same, and settles with the others who has the data.
  const bool can_receive =
      said.needs_copy && !said.recovered.history.is_nil() && said.file.first <= said.recovered.position + 1;
  const bool can_borrow = said.file.rank() == best.rank() && lender_for(said) != nullptr;
  if (!(needs_no_help(said) || can_receive || can_borrow) || !said.file.can_claim() ||
      !best.newest().continues(said.recovered) || said.recovered.position > best.end.position ||
      said.file.rank() > best.rank())
    return false;
  return said.file.rank() == best.rank() || source_for(said.file) != nullptr;
}

// Its own file only has to keep its promise. That file gets the new history as a joiner's does.
bool file_assembly::can_found_without_marks(const claim& said) const {
  const file_state& best = best_->said->file;
  const recovered_position& has = said.recovered;
  if (said.file.id.is_nil() || said.file.can_claim() || has.history.is_nil() || !best.newest().continues(has))
    return false;
  return has.position == best.end.position ||
         (has.position < best.end.position && lender_for(said) != nullptr);
}

// If a file has lost entries unnoticed, no quorum proves anything: any keeper may have had more.
const file_assembly::one* file_assembly::founder() const {
  if (best_ == nullptr) return nullptr;
  if (const one* further = ahead())
    return absent().empty() && further->said->file.can_claim() ? further : nullptr;
  const auto merit = [&](const one& c) {
    return std::tuple(c.said->file.can_claim(), needs_no_help(*c.said), lender_for(*c.said) == nullptr,
                      c.said->weight > 0, c.said->file.rank(), c.process);
  };
  const one* found = nullptr;
  for (const one& c : all_) {
    const bool is_able = can_found(*c.said) || can_found_without_marks(*c.said);
    if (is_able && (found == nullptr || merit(c) > merit(*found))) found = &c;
  }
  return found;
}

const file_assembly::one* file_assembly::source_for(const file_state& own) const {
  if (best_ == nullptr) return nullptr;  // all files are of an earlier group than the state files
  const one* found = nullptr;
  for (const one& c : all_) {
    const file_state& file = c.said->file;
    if (!file.can_claim() || file.rank() <= (found == nullptr ? own : found->said->file).rank() ||
        file.rank() > best_->said->file.rank())
      continue;
    const position_t shared = own.shared_with(file.newest());
    if (shared >= own.first && shared + 1 >= file.first) found = &c;
  }
  return found;
}

const file_assembly::one* file_assembly::lender_for(const claim& said) const {
  const recovered_position& has = said.recovered;
  const auto leads_on = [&](const file_state& file) { return file.first <= has.position + 1; };
  if (has.history.is_nil() || (said.file.can_claim() && leads_on(said.file))) return nullptr;
  const recovered_position& end = file_to_found_from(said.file).end;
  return find_where(all_, [&](const one& c) {
    return c.said->file.can_claim() && c.said->file.end == end && leads_on(c.said->file);
  });
}

const file_state& file_assembly::file_to_found_from(const file_state& own) const {
  return own.can_claim() || best_ == nullptr ? own : best_->said->file;
}

position_t file_assembly::stored_of(const file_state& own) const {
  position_t stored = own.stored;
  for (const one& c : all_) {
    const file_state& file = c.said->file;
    if (file.can_claim()) stored = std::max(stored, std::min(file.stored, own.shared_with(file.newest())));
  }
  return stored;
}

std::uint64_t file_assembly::number_max() const {
  std::uint64_t most = 0;
  for (const one& c : all_)
    most = std::max({most, c.said->number_max, c.said->file.can_claim() ? c.said->file.newest().number : 0});
  return most;
}

}  // namespace hauberk::replica
