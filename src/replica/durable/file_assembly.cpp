#include "replica/durable/file_assembly.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/format.hpp"

namespace hauberk::replica {
namespace {

/// Nil if it knows no group.
uuid root_of(const claim& c) {
  if (!c.known.is_empty()) return c.known.newest()->root;
  return c.file.can_claim() ? c.file.newest().root : uuid{};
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
    if (!file.can_claim() || file.newest().root != root) continue;
    note(c, &file.newest());
    if (best_ == nullptr || file.rank() > best_->said->file.rank()) best_ = &c;
  }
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
  const auto at = std::ranges::find_if(all_, [&](const one& c) {
    return c.name == wanted.name && c.said->file.id == wanted.id && c.said->file.can_claim();
  });
  return at == all_.end() ? nullptr : &*at;
}

const keeper_set& file_assembly::keepers() const {
  const bool has_them = best_ != nullptr && best_->said->file.newest().keepers.is_binding();
  return has_them ? best_->said->file.newest().keepers : newest_->keepers;
}

bool file_assembly::has_quorum() const {
  return is_durable() && keepers().agreed([&](const keeper& wanted) { return find(wanted) != nullptr; });
}

bool file_assembly::has_promised(std::uint64_t era, const uuid& to) const {
  return is_durable() && keepers().agreed([&](const keeper& wanted) {
    const one* c = find(wanted);
    return c != nullptr && c->said->file.promised == era && c->said->file.promised_to == to;
  });
}

std::string file_assembly::missing() const {
  std::vector<std::string> needs;
  for (const auto* side : {&keepers().now, &keepers().next}) {
    std::uint32_t total = 0, here = 0;
    std::vector<std::string> away;
    const bool is_weighted = std::ranges::any_of(*side, [](const keeper& one) { return one.weight != 1; });
    for (const keeper& wanted : *side) {
      total += wanted.weight;
      if (find(wanted) != nullptr) {
        here += wanted.weight;
        continue;
      }
      away.push_back(wanted.name + (is_weighted ? fmt::format(" (weight {})", wanted.weight) : ""));
      if (std::ranges::find(all_, wanted.name, &one::name) != all_.end())
        away.back() +=
            " (here, but without a history file that counts: if its disk has failed, repair that and restart "
            "it; if that file is lost, this keeper is gone for good)";
    }
    if (side->empty() || 2 * here > total) continue;
    const std::string need = fmt::format("{}{} of {}", is_weighted ? "a weight of " : "",
                                         total / 2 + 1 - here, base::join(away, ", "));
    if (needs.empty() || needs.front() != need) needs.push_back(need);
  }
  return "it needs " + base::join(needs, ", and ");
}

const file_assembly::one* file_assembly::founder() const {
  if (best_ == nullptr) return nullptr;
  const file_state& best = best_->said->file;
  const auto needs_no_help = [&](const claim& said) { return said.can_replay || said.recovered == best.end; };
  const auto merit = [&](const one& c) {
    return std::tuple(needs_no_help(*c.said), c.said->weight > 0, c.said->file.rank(), c.process);
  };
  const one* found = nullptr;
  for (const one& c : all_) {
    const claim& said = *c.said;
    // A database that needs help gets the entries all the same, and settles with the others who has the data.
    const bool can_receive =
        said.needs_copy && !said.recovered.history.is_nil() && said.file.first <= said.recovered.position + 1;
    if (!(needs_no_help(said) || can_receive) || !said.file.can_claim() ||
        !best.newest().continues(said.recovered) || said.recovered.position > best.end.position)
      continue;
    if (said.file.rank() < best.rank() && source_for(said.file) == nullptr) continue;
    if (found == nullptr || merit(c) > merit(*found)) found = &c;
  }
  return found;
}

const file_assembly::one* file_assembly::source_for(const file_state& own) const {
  const one* found = nullptr;
  for (const one& c : all_) {
    const file_state& file = c.said->file;
    if (!file.can_claim() || file.rank() <= (found == nullptr ? own : found->said->file).rank()) continue;
    const position_t shared = own.shared_with(file.newest());
    if (shared >= own.first && shared + 1 >= file.first) found = &c;
  }
  return found;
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
