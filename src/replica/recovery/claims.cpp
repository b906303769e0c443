#include "replica/recovery/claims.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace hauberk::replica {

// An older claim may come later, over a link that did not work for a while, when the newer one was relayed.
// No other node would agree on it.
void claims::handle(const peer& from, const claim& m) {
  if (m.epoch_max >= numbers_end || m.number_max >= numbers_end || m.file.promised >= numbers_end ||
      (m.file.can_claim() && m.file.newest().number >= numbers_end))
    return out_.refuse(from.process, "it claims an epoch or a view that nobody can have seen");
  if (m.version < heard_[from]) return;
  heard_[from] = m.version;
  links_[from].has_withdrawn = !m.is_open;
  links_[from].said = m.is_open ? std::make_unique<const claim>(m) : nullptr;
}

// A joiner waits a little, since a live group may answer first. A member that has lost the quorum waits, too,
// since mostly it comes back by itself.
bool claims::is_seeking() const {
  // A durable group has no other way back, not even by a bootstrap.
  const bool takes_part = my_.settings.recovers || !my_.file.id.is_nil();
  if (!takes_part || my_.is_idle()) return false;
  if (catch_up_.is_under_way()) return catch_up_.is_here();
  if (my_.is_frozen()) return true;
  // Without a state file, too: others may need what it has, or that it promises.
  if (my_.is_joiner()) return my_.now >= joining_.began_at() + my_.settings.suspect_timeout;
  if (recorder_.known().is_empty() || recorder_.is_writing()) return false;  // others go by what it claims
  const bool is_elsewhere = !my_.seat.is_admitted && !recorder_.known().newest()->goes_on_from(
                                                         my_.history.id);  // it may catch up there
  return !is_elsewhere && my_.now >= lost_at_ + my_.settings.suspect_timeout;
}

bool claims::waits_for_unlinked_group() const {
  if (my_.now >= unlinked_until_) return false;
  out_.say_often(
      "does not re-form its group while a configured peer is in a running group that refuses this node. The "
      "log line about that link says why. Correct that, or stop the running group");
  return true;
}

claim claims::make() const {
  claim c;
  c.version = claimed_.version;
  c.is_open = is_seeking();
  if (!c.is_open) return c;
  c.needs_copy = my_.identity.needs_copy;
  c.has_unplaced_state = my_.identity.has_unplaced_state && my_.is_joiner() && reach().history.is_nil();
  c.weight = my_.is_leaving || my_.identity.arbitrator ? std::uint8_t{0}
                                                       : my_.identity.weight;  // that is: rather not me
  // If the file does not know the history of the application's state, that state came from a group that had
  // gone on without this member, perhaps by force. What the file says is over then.
  const record& known = recorder_.known();
  const bool is_over =
      my_.is_joiner() && !known.is_empty() && !known.newest()->goes_on_from(joining_.recovered().history);
  if (!is_over && !known.given_up) c.known = known;
  c.known.rivals.clear();
  c.number_max = std::max(known.is_empty() ? 0 : known.newest()->number,
                          my_.views.newest ? my_.views.newest->number : 0);
  c.epoch_max = std::max(known.epoch, my_.epoch());
  add_file(c);
  if (my_.is_joiner() && !c.known.is_empty() && !c.known.has(my_.self)) c.left_with = my_.identity.left_with;
  if (my_.is_joiner() && known.is_empty()) c.last_filed = my_.identity.last_filed;
  // What an arbitrator ordered in an earlier seat is no state from which others could continue.
  if (my_.is_joiner()) {
    if (!my_.identity.arbitrator && !joining_.is_given_up()) c.recovered = reach();
  } else if (my_.seat.is_admitted && known.seat() == my_.self) {
    c.is_alive = true;
    if (my_.identity.arbitrator) return c;  // it has nothing to found upon
    c.held_epoch = my_.log.epoch_at(my_.progress.held());
    c.held = my_.progress.held();
    c.committed = my_.committed();
  } else if (!my_.identity.arbitrator) {
    // It was still catching up. What is not stored is no state.
    c.recovered = {my_.history.id, my_.progress.is_durable() ? my_.progress.released() : my_.committed()};
  }
  return c;
}

void claims::add_file(claim& to) const {
  to.is_committing = my_.progress.is_durable() && my_.primary.is_held;
  if (my_.file.id.is_nil()) return;
  to.file = my_.file;
  to.file.last_epoch = 0;
  if (!my_.file.can_claim()) return to.file.marks.clear();  // it can still promise
  to.file.marks = {my_.file.marks.back()};
  const recovered_position& has = joining_.recovered();
  // An application that has been a member needs no help either.
  const bool can_replay = my_.identity.can_replay || (!my_.identity.arbitrator && my_.primary.told_view);
  to.can_replay = my_.is_joiner() && can_replay && !my_.is_leaving && !joining_.is_given_up() &&
                  my_.file.first <= has.position + 1;
}

void claims::say() {
  if (my_.primary.is_primary() || lost_at_ == time_point{}) lost_at_ = my_.now;
  if (!claimed_.is_open && !is_seeking()) return;
  claim now = make();
  if (now != claimed_) {
    ++now.version;
    claimed_ = std::move(now);
  }
  std::vector<uuid> to;
  for (const auto& [process, p] : my_.peers) {
    if (!p.is_up || links_[p].told == claimed_.version || (!claimed_.is_open && links_[p].told == 0))
      continue;
    links_[p].told = claimed_.version;
    to.push_back(process);
  }
  if (!to.empty()) out_.send_many(std::move(to), claimed_, 0);
}

// What its own history file has counts as if the application had it. The exception is a newest known view
// that went on without the end of that file, or in which this member has no weight: then it must be clear
// what others can copy.
const recovered_position& claims::reach() const {
  const recovered_position &filed = joining_.on_file(), &recovered = joining_.recovered();
  if (filed.position <= recovered.position || recorder_.known().is_empty() || my_.identity.weight == 0 ||
      my_.is_leaving)
    return recovered;
  const bool has_lost_some = my_.file.first > recovered.position + 1;  // by damage that has shown since
  if (has_lost_some) return recovered;
  const view* newest = recorder_.known().newest().get();
  for (const auto& [process, p] : my_.peers) {
    const bool is_of_my_line = of(p) != nullptr && !recorder_.known().is_rival_of(of(p)->known);
    const view* told = is_of_my_line ? of(p)->known.newest().get() : nullptr;
    if (told != nullptr && told->number > newest->number && told->origin() == newest->origin()) newest = told;
  }
  // A file without an id has no note of what is stored (DURABLE 2).
  if (my_.file.id.is_nil() && newest->keepers.is_binding()) return recovered;
  const member* me = newest->find_name(my_.identity.name);
  const bool counts = me != nullptr && std::max(me->weight, me->weight_wanted) > 0;
  return counts && newest->continues(filed) ? filed : recovered;
}

void claims::repeat_to(const peer& p) {
  if (links_[p].told != 0) out_.send_to(p.process, claimed_);
}

std::vector<assembly::one> claims::all(const claim& own) const {
  std::vector<assembly::one> made{{my_.self.process, my_.identity.name, &own}};
  for (const auto& [process, p] : my_.peers) {
    if (p.is_up && of(p) != nullptr) made.push_back({process, p.name, of(p)});
  }
  return made;
}

assembly claims::gather(const claim& own) const { return {all(own), own.known.newest(), my_.identity.name}; }

}  // namespace hauberk::replica
