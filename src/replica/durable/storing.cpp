#include "replica/durable/storing.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hauberk::replica {

bool storing::handle(const peer& from, const synced& m) {
  word& its = words_[from];
  const bool is_same = its.seat == from.seat && its.history == from.history && its.what.id == m.id;
  // A relayed frame may be overtaken.
  const position_t upto = is_same ? std::max(its.what.upto, m.upto) : m.upto;
  const bool has_only_grown = is_same && its.what.upto >= my_.views.newest_at;
  its = {from.seat, from.history, {m.id, upto, m.stored, m.first_unsaved}};
  if (from.process == my_.leader() || my_.is_in_current_views({from.process, from.seat}))
    log_.store_upto(m.stored);
  return !has_only_grown;
}

bool storing::handle_file(file_state now, std::uint64_t answers) {
  const synced before = mine();
  file_ = std::move(now);
  answered_ = std::max(answered_, answers);
  if (!file_.id.is_nil() || answers == 0) has_asked_for_id_ = false;
  const synced after = mine();
  return after.id != before.id || after.upto < before.upto || before.upto < my_.views.newest_at;
}

// A file ends in this history only if it has the first view of that. So entries of earlier eras count
// together with that view, and never without it. A view counts only once the state file has it, too, since a
// founder takes the policy from the state files.
synced storing::mine() const {
  const bool counts = !file_.id.is_nil() && !is_busy() && my_.views.committed &&
                      my_.views.committed->history == my_.history.id && file_.follows(*my_.views.committed);
  if (!counts) return {{}, 0, my_.progress.released()};
  // Without a mark, a damaged file could not tell later that it has had more than before the damage.
  const bool is_ranked = file_.can_claim() || !file_.is_damaged();
  const position_t upto = is_ranked && file_.end.history == my_.history.id ? file_.end.position : 0;
  return {file_.id, std::min(upto, my_.disk.held_upto), my_.progress.released(), first_unsaved_};
}

void storing::note_committed(const view& v, position_t at) {
  if (v.keepers.now != keepers_ || at < keepers_since_) keepers_since_ = at;
  keepers_ = v.keepers.now;
}

void storing::advance() {
  if (!my_.views.committed || my_.is_joiner()) return;
  const keeper_set& keepers = my_.views.committed->keepers;
  if (!keepers.is_on() && file_.id.is_nil() && !my_.wants_durability(my_.views.committed)) return;
  consider_id();
  if (!keepers.is_on() || my_.views.committed->history != my_.history.id) return;
  if (const position_t most = countable(); most > my_.progress.released())
    log_.store_upto(without_open_padding(std::min(counted(), most)));
}

// AHEAD 3. A file may have a tail at these positions, and outranks those that have only a part of the
// padding.
position_t storing::without_open_padding(position_t synced) const {
  if (my_.is_leader() && synced >= opened_upto_) return synced;
  while (synced > my_.progress.released() && my_.log.at(synced).what == kind::noop) --synced;
  return synced;
}

// DURABLE 14, LEASE 1.
position_t storing::countable() const {
  const position_t cleared = std::min(my_.progress.applied(), my_.held_by_holders());
  if (my_.is_leader()) return cleared;
  position_t most = my_.views.newest_at;
  if (const sender* me = my_.senders.find(my_.self); me != nullptr && my_.log.holds(me->ordered_at)) {
    const entry& last = my_.log.at(me->ordered_at);  // another one, if mine was cut
    if (last.what == kind::message && my_.senders[last.sender].seat == my_.self)
      most = std::max(most, me->ordered_at);
  }
  return std::min(most, cleared);
}

// As with `held`, only those that wait for it hear it at once: the leader, which tells the others what is
// stored, and a sender, which saves one hop.
void storing::announce() {
  if (!my_.views.committed || my_.is_joiner()) return;
  // Nobody else may know that kind of frame.
  if (!is_in_durable_view() && !my_.wants_durability(my_.views.committed)) return;
  const synced now = mine();
  const bool is_due = std::exchange(is_due_, false) || now.id != told_.id;
  if (!is_due && now.upto == told_.upto) return;
  const position_t before = std::exchange(told_, now).upto;
  if (is_due || before < my_.views.newest_at || my_.leader().is_nil()) return out_.send_to_all(now);
  std::vector<uuid> to;
  for (const auto& [process, p] : my_.peers) {
    const sender* s = my_.senders.find({process, p.seat});
    const bool waits =
        process == my_.leader() || (s != nullptr && s->ordered_at > std::max(before, now.stored));
    if (waits && my_.is_reachable(p) && p.history == my_.history.id) to.push_back(process);
  }
  if (!to.empty()) out_.send_many(std::move(to), now, 0);
}

bool storing::awaits_sync() const {
  const synced now = mine();
  return !now.id.is_nil() && now.upto == told_.upto && now.upto < my_.progress.held();
}

bool storing::has_news_for(const peer& p) const {
  return is_in_durable_view() && stored_told_[p] < my_.progress.released() && my_.is_reachable(p) &&
         p.history == my_.history.id;
}

void storing::tell_stored(const peer& p) {
  if (!has_news_for(p)) return;
  stored_told_[p] = my_.progress.released();
  out_.send_to(p.process, mine());
}

position_t storing::counted() const {
  const view& now = *my_.views.committed;
  const position_t agreed = now.keepers.agreed([&](const keeper& one) { return synced_by(one); });
  if (agreed < keepers_since_) return 0;  // DURABLE 19
  if (!are_arbitrators_enough()) return agreed;
  position_t with_data = 0;
  for (const member& m : now.members) {
    if (!m.arbitrator) with_data = std::max(with_data, said_by(m).upto);
  }
  return std::min(agreed, with_data);
}

// DURABLE 20. No one damaged file takes an entry that is in two, or in one and in an application's own data.
position_t storing::safe_without_arbitrators() const {
  if (!is_in_durable_view()) return my_.progress.released();
  position_t in_one = 0, safe = 0;
  for (const member& m : my_.views.committed->members) {
    const synced its = said_by(m);
    if (m.arbitrator || its.id.is_nil()) continue;
    const position_t saved = its.first_unsaved == 0 ? its.upto : its.first_unsaved - 1;
    safe = std::max({safe, saved, std::min(in_one, its.upto)});
    in_one = std::max(in_one, its.upto);
  }
  return safe;
}

// An arbitrator has no state, so its file cannot lead anybody on for good (DURABLE 15).
bool storing::are_arbitrators_enough() const {
  const view& now = *my_.views.committed;
  return std::ranges::any_of(now.members, &member::arbitrator) && now.keepers.agreed([&](const keeper& one) {
    const member* m = now.find_name(one.name);
    return m != nullptr && m->arbitrator;
  });
}

// A file that has promised a later era never counts for this one. A primary group does not need it, and takes
// it in under a new id.
void storing::consider_id() {
  if (is_busy() || !my_.seat.is_admitted) return;
  const view& now = *my_.views.committed;
  const bool is_wanted = now.keepers.is_on() || my_.wants_durability(my_.views.committed);
  if (file_.id.is_nil()) {
    if (is_wanted && !std::exchange(has_asked_for_id_, true)) ask({.does = label_file::step::take_new_id});
  } else if (my_.primary.is_primary() && (!is_wanted || !file_.follows(now))) {
    ask({.does = is_wanted ? label_file::step::take_new_id : label_file::step::drop_id});
  }
}

void storing::promise(std::uint64_t era, const uuid& to) {
  ask({.does = label_file::step::promise, .era = era, .to = to});
}

void storing::ask(label_file what) {
  what.number = ++asked_;
  out_.emit(what);
}

bool storing::is_mine(const keeper& one) const {
  return one.name == my_.identity.name && one.id == mine().id;
}

const peer* storing::find(const keeper& one) const {
  for (const auto& [process, p] : my_.peers) {
    const word& its = words_[p];
    if (its.what.id == one.id && its.seat == p.seat && its.history == my_.history.id && p.name == one.name &&
        my_.is_in_current_views({process, p.seat}))
      return &p;
  }
  return nullptr;
}

// Whichever process or seat said it, and also if that is no member any more.
position_t storing::synced_by(const keeper& one) const {
  if (is_mine(one)) return mine().upto;
  position_t upto = 0;
  for (const auto& [process, p] : my_.peers) {
    const word& its = words_[p];
    if (its.what.id == one.id && its.history == my_.history.id && p.name == one.name)
      upto = std::max(upto, its.what.upto);
  }
  return upto;
}

// A keeper promises only after its seat has ended, and a whole suspect timeout after that (DURABLE 8).
time_point storing::lease() const {
  if (!is_in_durable_view()) return base::never;
  const duration span = my_.settings.suspect_timeout * 4 / 5;
  const auto echo_of = [&](const peer* p) {
    return p == nullptr || p->echo == 0 ? time_point{} : p->echoed_at + span;
  };
  const view& now = *my_.views.committed;
  const time_point backed =
      now.keepers.agreed([&](const keeper& one) { return is_mine(one) ? base::never : echo_of(find(one)); });
  const auto keeps_data = [&](const member& m) { return !m.arbitrator && !said_by(m).id.is_nil(); };
  if (are_arbitrators_enough() && std::ranges::none_of(now.members, keeps_data)) return {};
  if (const member* me = now.find(my_.self); me != nullptr && me->is_weighted_data()) return backed;
  // An arbitrator cannot take back a member with data that has lost a little. The group has to re-form then.
  std::optional<time_point> with_data;
  for (const member& m : now.members) {
    if (m.is_weighted_data())
      with_data = std::max(with_data.value_or(time_point{}), echo_of(my_.find_peer(m.seat.process)));
  }
  return std::min(backed, with_data.value_or(base::never));
}

bool storing::is_quorum_with(const keeper_set& keepers, const peer_choice& counts) const {
  return keepers.agreed([&](const keeper& one) {
    const peer* p = find(one);
    return is_mine(one) || (p != nullptr && counts(*p));
  });
}

view_ptr storing::view_for_file() const {
  const view_ptr& now = my_.views.committed;
  if (!now || file_.id.is_nil()) return now;
  const bool is_fit = !my_.is_joiner() && !is_busy() && now->history == my_.history.id && file_.follows(*now);
  return is_fit ? now : nullptr;
}

synced storing::said_by(const member& m) const {
  if (m.seat == my_.self) return mine();
  const peer* p = my_.find_peer(m.seat.process);
  if (p == nullptr) return {};
  const word& its = words_[*p];
  return its.seat == m.seat.number && its.history == my_.history.id ? its.what : synced{};
}

// A new link is not enough: without an echo it could not stand in for another keeper in my lease.
bool storing::answers(const member& m) const {
  if (m.seat == my_.self) return true;
  const peer* p = my_.find_peer(m.seat.process);
  return p != nullptr && p->echo != 0 && my_.now < p->echoed_at + my_.settings.suspect_timeout &&
         !my_.is_suspected(m.seat);
}

std::vector<keeper_status> storing::statuses() const {
  std::vector<keeper_status> made;
  if (!is_in_durable_view()) return made;
  const keeper_set& keepers = my_.views.committed->keepers;
  // A file that has failed has no id, and nothing changes until it is mended.
  const auto votes_with_file = [&](const member& m) {
    return m.weight > 0 && !said_by(m).id.is_nil() && answers(m);
  };
  for (const auto* side : {&keepers.now, &keepers.next}) {
    for (const keeper& one : *side) {
      if (std::ranges::find(made, one.name, &keeper_status::name) != made.end()) continue;
      const member* m = my_.views.committed->find_name(one.name);
      const bool is_here = m != nullptr && said_by(*m).id == one.id && answers(*m);
      const bool has_new_file = m != nullptr && !is_here && votes_with_file(*m);
      made.push_back({one.name, is_here, is_here ? said_by(*m).upto : 0, has_new_file});
    }
  }
  for (const member& m : my_.views.committed->members) {
    if (m.weight > 0 && !keepers.names(m.name)) made.push_back({m.name, false, 0, votes_with_file(m)});
  }
  return made;
}

}  // namespace hauberk::replica
