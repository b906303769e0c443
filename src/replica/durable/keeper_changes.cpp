#include "replica/durable/keeper_changes.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::replica {
namespace {

constexpr std::size_t keepers_least = 3;

std::uint32_t quorum_of(const std::vector<keeper>& all) {
  std::uint32_t total = 0;
  for (const keeper& one : all) total += one.weight;
  return total / 2 + 1;
}

bool has_name(const std::vector<keeper>& among, const std::string& name) {
  return std::ranges::find(among, name, &keeper::name) != among.end();
}

}  // namespace

std::vector<keeper> without_absent(std::vector<keeper> all, const std::vector<keeper>& absent,
                                   std::size_t remaining) {
  std::vector<keeper> best = all;
  for (const keeper& gone : absent) {
    if (all.size() <= remaining) break;
    std::erase(all, gone);
    if (quorum_of(all) < quorum_of(best) || best.size() > base::limits::members_max) best = all;
  }
  return best;
}

std::optional<keeper_set> keeper_changes::next_step() const {
  const view& newest = *my_.views.newest;
  if (!newest.keepers.is_binding()) return begin();
  if (!my_.primary.is_backed) return std::nullopt;  // no change could be stored
  if (newest.keepers.is_changing) return finish();
  keeper_set made = newest.keepers;
  made.next = my_.wants_durability(my_.views.newest) ? wanted() : std::vector<keeper>();
  made.is_changing = true;
  return made.next == made.now || !can_store(made.next) ? std::nullopt : std::optional(std::move(made));
}

// Otherwise a change to these keepers would stop a group that can go on as it is.
bool keeper_changes::can_store(const std::vector<keeper>& keepers) const {
  std::uint32_t weight = 0;
  for (const keeper& one : keepers) {
    const member* m = my_.views.newest->find_name(one.name);
    if (m != nullptr && storing_.said_by(*m).id == one.id) weight += one.weight;
  }
  return keepers.empty() || weight >= quorum_of(keepers);
}

// Nothing rests on the keepers yet, so those that go are simply replaced.
std::optional<keeper_set> keeper_changes::begin() const {
  const view& newest = *my_.views.newest;
  if (!my_.wants_durability(my_.views.newest))
    return newest.keepers.is_on() ? std::optional(keeper_set{}) : std::nullopt;
  std::vector<keeper> all = present();
  if (all.empty()) return std::nullopt;
  if (all == newest.keepers.next) return finish();
  const auto is_awaited = [&](const member& m) { return m.weight > 0 && !has_name(all, m.name); };
  if (my_.now < my_.views.committed_since + my_.settings.suspect_timeout &&
      std::ranges::any_of(newest.members, is_awaited))
    return std::nullopt;
  return keeper_set{
      newest.keepers.is_on() ? newest.keepers.era : newest.number + 1, {}, std::move(all), true};
}

std::optional<keeper_set> keeper_changes::finish() const {
  const view& newest = *my_.views.newest;
  // Another member may know that position to be stored from a later era, whose keepers are the old ones.
  if (my_.progress.released() < my_.views.newest_at || storing_.counted() < my_.views.newest_at)
    return std::nullopt;
  if (!newest.keepers.is_ending()) {
    // A new keeper can claim only once it has a view of this group.
    const auto is_awaited = [&](const member& m) {
      const synced said = storing_.said_by(m);
      return !said.id.is_nil() && said.upto < my_.views.newest_at && !has_name(newest.keepers.now, m.name);
    };
    if (my_.now < my_.views.committed_since + my_.settings.suspect_timeout &&
        std::ranges::any_of(newest.members, is_awaited))
      return std::nullopt;
    return keeper_set{newest.keepers.era, newest.keepers.next, {}, false};
  }
  // A joiner that has seen no view yet would go on waiting to hear what is stored.
  const auto lags = [&](const member& m) {
    return m.seat != my_.self && my_.held_here(m.seat) < my_.views.newest_at;
  };
  return std::ranges::any_of(newest.members, lags) ? std::nullopt : std::optional(keeper_set{});
}

// Or is about to be.
bool keeper_changes::is_banned(const std::string& name) const {
  const eviction* next = requests_.next_eviction();
  return (next != nullptr && next->name == name) || my_.views.newest->find_ban(name) != nullptr;
}

bool keeper_changes::is_dismissed(const keeper& one) const {
  const member* m = my_.views.newest->find_name(one.name);
  return (m != nullptr && m->weight_wanted == 0) || is_banned(one.name);
}

// A member that does not keep up stays the keeper that it is, and becomes none. Nor does a file that
// cannot claim yet: after a power cut the new keepers might have no quorum without it.
std::vector<keeper> keeper_changes::present() const {
  const view& newest = *my_.views.newest;
  std::vector<keeper> made;
  for (const member& m : newest.members) {
    const synced said = storing_.said_by(m);
    const uuid& id = said.id;
    const bool is_known = std::ranges::find(newest.keepers.now, id, &keeper::id) != newest.keepers.now.end();
    if (newest.keepers.is_binding() && !is_known && said.upto < my_.views.committed_at) continue;
    const bool stays = m.seat == my_.self || (!leaving_.is_leaver(m.seat) && !my_.is_suspected(m.seat));
    if (stays && !is_banned(m.name) && !id.is_nil() && m.weight_wanted > 0 &&
        (m.weight > 0 || has_name(newest.keepers.now, m.name)))
      made.push_back({m.name, id, m.weight_wanted});
  }
  return made;
}

// A crash drops no keeper at once, and never one of three: any majority of those that an operator knows can
// go on.
std::vector<keeper> keeper_changes::wanted() const {
  const view& newest = *my_.views.newest;
  const std::vector<keeper> here = present();
  if (here.empty()) return newest.keepers.now;
  std::vector<keeper> all = newest.keepers.now;
  bool is_asked_for = std::erase_if(all, [&](const keeper& one) { return is_dismissed(one); }) != 0;
  const std::size_t before = all.size();
  for (const keeper& one : here) {
    const auto known = std::ranges::find(all, one.name, &keeper::name);
    is_asked_for = is_asked_for || known == all.end() || known->weight != one.weight;
    (known == all.end() ? all.emplace_back() : *known) = one;
  }
  const auto is_leaver = [&](const member& m) { return leaving_.is_leaver(m.seat); };
  std::vector<keeper> absent = all;
  std::erase_if(absent, [&](const keeper& one) { return has_name(here, one.name); });
  if (!is_asked_for && std::ranges::none_of(newest.members, is_leaver)) {
    std::erase_if(absent, [&](const keeper& one) {
      const auto since = absent_since_.find(one.name);
      return since == absent_since_.end() || my_.now < since->second + my_.settings.keeper_absence;
    });
    return without_absent(std::move(all), absent, keepers_least);
  }
  const bool has_grown = all.size() > before;
  // Those that only leave can still sync this change, so they are the last to be dropped.
  std::stable_partition(absent.begin(), absent.end(), [&](const keeper& one) {
    const member* m = newest.find_name(one.name);
    return m == nullptr || !is_leaver(*m);
  });
  const bool stays_redundant = all.size() >= keepers_least && !my_.identity.lets_last_member_go_on;
  all = without_absent(std::move(all), absent, stays_redundant ? keepers_least : 0);
  return has_grown ? with_dropped(std::move(all)) : all;
}

// Two keepers need both. With an absent third, any two will do.
std::vector<keeper> keeper_changes::with_dropped(std::vector<keeper> all) const {
  const std::uint32_t quorum = quorum_of(all);
  for (const keeper& one : dropped_) {
    if (has_name(all, one.name) || is_dismissed(one)) continue;
    all.insert(all.begin(), one);
    if (quorum_of(all) > quorum || all.size() > base::limits::members_max) all.erase(all.begin());
  }
  return all;
}

void keeper_changes::note_committed(const keeper_set& keepers) {
  for (const keeper& one : keepers.now) {
    std::erase_if(dropped_, [&](const keeper& old) { return old.name == one.name; });
    if (keepers.is_changing && !has_name(keepers.next, one.name)) dropped_.insert(dropped_.begin(), one);
  }
  std::erase_if(dropped_, [&](const keeper& one) { return !keepers.is_binding() || is_dismissed(one); });
  if (dropped_.size() > base::limits::members_max) dropped_.resize(base::limits::members_max);
  if (!awaited_.empty()) note_awaited(keepers.now);
}

// Observers and evicted nodes never become keepers. The last ones get a little time, since a bare majority
// could not go on without one of its disks.
void keeper_changes::note_awaited(const std::vector<keeper>& keepers) {
  const auto can_keep = [&](const std::string& name) { return !is_dismissed({.name = name, .id = {}}); };
  const auto keeps = [&](const std::string& name) { return has_name(keepers, name); };
  const auto wanted = std::ranges::count_if(awaited_, can_keep),
             kept = std::ranges::count_if(awaited_, keeps);
  if (kept >= wanted) awaited_.clear();
  if (2 * kept > wanted)
    awaited_until_ = std::min(awaited_until_, my_.now + 2 * my_.settings.inactive_timeout);
}

// A member whose file has failed is absent, too.
void keeper_changes::note_absent() {
  if (!my_.views.committed || my_.views.committed->keepers.now.size() <= keepers_least)
    return absent_since_.clear();
  const view& now = *my_.views.committed;
  std::erase_if(absent_since_, [&](const auto& one) { return !now.keepers.names(one.first); });
  for (const keeper& one : now.keepers.now) {
    const member* m = now.find_name(one.name);
    if (m != nullptr && !storing_.said_by(*m).id.is_nil())
      absent_since_.erase(one.name);
    else
      absent_since_.try_emplace(one.name, my_.now);
  }
}

bool keeper_changes::is_settled() const {
  const keeper_set& keepers = my_.views.newest->keepers;
  const bool is_as_wanted = my_.wants_durability(my_.views.newest) ? keepers.is_binding() : !keepers.is_on();
  return is_as_wanted && !keepers.is_changing && absent_since_.empty();
}

// A member that has just joined needs a moment to become a keeper, and as leader to be backed. The only
// keeper must not be gone by then.
bool keeper_changes::holds_leavers() const {
  const view& newest = *my_.views.newest;
  if (!newest.keepers.is_binding()) return false;
  const bool is_view_new = my_.now < my_.views.committed_since + my_.settings.suspect_timeout;
  if (!my_.primary.is_backed) return is_view_new;
  const auto may_become_keeper = [&](const member& m) {
    return m.weight_wanted > 0 && !newest.keepers.names(m.name) && !leaving_.is_leaver(m.seat);
  };
  return newest.keepers.is_changing || next_step() ||
         (is_view_new && std::ranges::any_of(newest.members, may_become_keeper));
}

bool keeper_changes::holds_eviction() const {
  const keeper_set& keepers = my_.views.newest->keepers;
  const eviction* next = requests_.next_eviction();
  return next != nullptr && keepers.is_on() &&
         (keepers.names(next->name) || my_.progress.released() < my_.views.newest_at);
}

bool keeper_changes::holds_messages() const {
  const view& newest = *my_.views.newest;
  const bool lacks_keepers = !newest.keepers.is_binding() || (!awaited_.empty() && my_.now < awaited_until_);
  return lacks_keepers && my_.wants_durability(my_.views.newest);
}

}  // namespace hauberk::replica
