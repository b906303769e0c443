// Re-forms a group after a crash of all members, or of so many that no quorum can come back. A node that is
// in no live group says what it knows (`claim`). Once all needed nodes are there, each computes the same plan
// from the same claims, holds still, and promises to follow the one that has most. That one founds a new
// history, alone in its first view, and the others join as usual.
//
// There are never two founders. A plan needs the promise of every needed process, the other founder included.
// A process that promises drops the promises that it has collected, and one that has founded promises no
// more. A founder's file has its new view before anybody hears of it, so its successor needs only itself.
#include "replica/recovery/reforming.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/limits.hpp"
#include "replica/leadership/election.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/membership/joining.hpp"
#include "replica/membership/rollout.hpp"
#include "replica/membership/seats.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/ordering/ordering.hpp"
#include "replica/recovery/assembly.hpp"
#include "replica/recovery/catch_up.hpp"
#include "replica/recovery/obstacles.hpp"
#include "replica/recovery/recorder.hpp"

namespace hauberk::replica {
namespace {

constexpr std::string_view how_to_force =
    ". If what is missing is gone for good, start the node with the newest data once with pc.bootstrap=force "
    "(MariaDB: --wsrep-new-cluster, with safe_to_bootstrap: 1 in its grastate.dat); what only the others "
    "have "
    "is lost then";

}  // namespace

// An older claim may come later, over a link that did not work for a while, when the newer one was relayed.
// No other node would agree on it.
void reforming::handle(peer& from, const claim& m) {
  if (m.epoch_max >= numbers_end || m.number_max >= numbers_end)
    return out_.refuse(from.process, "it claims an epoch or a view that nobody can have seen");
  if (m.version < from.claim_heard) return;
  from.claim_heard = m.version;
  from.said = m.is_open ? std::make_shared<const claim>(m) : nullptr;
}

void reforming::handle(peer& from, const promise& m) { from.promised = m.upon; }

void reforming::consider() {
  say_claim();
  if (!claimed_.is_open) return;
  const std::optional<reform_plan> plan = make_plan();
  if (!plan && !has_promised_) my_.is_frozen = false;  // it was to be me
  if (!plan) return;
  if (my_.role != role::joiner) {
    my_.is_frozen = true;  // what the claims say must stay so: this history cannot go on anyway
    if (my_.role == role::candidate) my_.role = role::follower;
  }
  if (plan->leader != my_.self.process) return follow(*plan);
  // The group had removed this seat, and a seat never comes back.
  if (plan->is_outsider && claimed_.is_alive && plan->base->find(my_.self) == nullptr)
    return seats_.leave_old(0, false);
  for (const claim_id& one : plan->upon) {
    if (one.process == my_.self.process || my_.peers.at(one.process).promised == plan->upon) continue;
    return out_.say_late("waits to re-form view " + std::to_string(plan->base->number) + ": " +
                         my_.peers.at(one.process).name +
                         " does not agree, as it does when it is linked with a node that has no link here");
  }
  if (catch_up_.is_under_way()) return;
  // Other nodes may still have what this one's application has lost, and may be late. So it gives them time.
  const position_t recovered = recovered_of(*plan->base);
  const position_t had = my_.role == role::joiner ? state_of_group(*plan) : 0;
  // That includes a node that has only just started and will soon say what it has.
  const bool is_one_new = std::ranges::any_of(my_.peers, [](const auto& one) {
    return one.second.is_up && one.second.history.is_nil() && !one.second.said;
  });
  // A node that needs no promise would not hear in time that the other is of another line.
  const bool is_alone = my_.role == role::joiner && plan->upon.size() == 1;
  if (is_alone && is_one_new && my_.now < joining_.began_at() + 3 * my_.settings.suspect_timeout) return;
  const duration patience =
      my_.settings.inactive_timeout + (is_one_new ? 2 * my_.settings.suspect_timeout : duration{});
  if (recovered < had && plan->donor.is_nil() && my_.now < joining_.began_at() + patience) {
    return out_.say_once("has state up to position " + std::to_string(recovered) + ", and its group had " +
                         std::to_string(had) + ": waits for one that has more");
  }
  if (!plan->donor.is_nil()) {
    // It may claim less once it has heard of the newest view.
    if (my_.now < joining_.began_at() + 2 * my_.settings.suspect_timeout) return;
    const std::string& donor = my_.peers.at(plan->donor).name;
    return catch_up_.begin("the group is to go on from the state of this member, which is position " +
                           std::to_string(joining_.recovered().position) + ", but " + donor +
                           " has position " + std::to_string(plan->donor_has) +
                           " of it: it needs a full state transfer from " + donor);
  }
  reform(*plan);
}

// No view says that an outsider is needed. So the file says it, before that one can found the group: else the
// successor of this process might found another one without it.
void reforming::follow(const reform_plan& plan) {
  peer& leader = my_.peers.at(plan.leader);
  for (auto& [process, p] : my_.peers) p.promised.clear();
  if (leader.promise_told == plan.upon) return;
  const bool has_to_note = plan.is_outsider && !claimed_.known.is_empty();
  if (has_to_note && !recorder_.keep_founder(leader.name, *plan.base)) return;
  leader.promise_told = plan.upon;
  has_promised_ = true;
  followed_[leader.name] = leader.process;
  out_.send_to(plan.leader, promise{plan.upon});
}

result<void> reforming::force(base::level told) {
  if (my_.is_gone() || my_.is_leaving)
    return hauberk::error(errc::closed, "this member is leaving or has left the group");
  if (my_.role == role::joiner && !recorder_.known().is_empty()) return force_waiting();
  if (const std::string why = obstacle_to_force(my_); !why.empty())
    return hauberk::error(errc::refused, "pc.bootstrap is refused: " + why);
  matching_.cut(my_.progress.held);
  view next;
  next.history = my_.views.newest->history;
  next.root = my_.views.newest->root;
  next.forks = my_.views.newest->forks;
  next.launches = my_.views.newest->launches;
  next.bans = my_.views.newest->bans;
  next.policy = rollout_.founding_policy({my_.views.newest});
  next.number = my_.views.newest->number + 1 + forced_step;
  lose_others(next);
  awaited_.clear();
  std::string names;
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self || m.weight_wanted == 0 || my_.is_suspected(m.seat)) continue;
    awaited_.push_back(m.name);
    names += (names.empty() ? "" : ", ") + m.name;
  }
  my_.told_primary = false;  // the first view of the new history tells
  next.fork(fresh_history(), my_.committed());
  out_.say(told, "forced primary: view " + std::to_string(my_.views.newest->number) + " of history " +
                     to_string(my_.history) + " goes on as history " + to_string(next.history) +
                     ", which shares everything up to position " + std::to_string(my_.committed()) +
                     (names.empty() ? ", alone" : ", together with " + names) +
                     "; a node with more of the old one needs a full state transfer");
  found(std::move(next), my_.epoch + forced_step);
  return {};
}

// The first view of a history has this member alone. So it decides by itself, and what it holds is committed.
void reforming::found(view first, epoch_t epoch) {
  member me;
  me.seat = my_.self;
  me.name = my_.identity.name;
  me.address = my_.identity.address;
  me.weight = me.weight_wanted = my_.identity.weight == 0 ? std::uint8_t{1} : my_.identity.weight;
  me.last = my_.senders.of(my_.self).ordered;
  me.speaks = my_.identity.speaks;
  me.card = my_.identity.card;
  first.members = {me};
  first.protocol = my_.identity.speaks.max;
  my_.history = first.history;
  my_.epoch = my_.matched = epoch;
  election_.forget_votes();
  my_.dead.clear();
  my_.leavers.clear();
  commits_.forget_old_history();
  fetching_.begin_anew();
  my_.is_frozen = has_promised_ = false;
  heartbeats_.have_turn_within(my_.settings.keepalive_period);
  joining_.stop();
  my_.founded_at = my_.log.end() + 1;
  founded_since_ = my_.now;
  ordering_.append_view(my_.epoch, std::make_shared<const view>(std::move(first)));
  recorder_.hold_view(my_.log.end());
  election_.lead();
  lost_at_ = my_.now;
  say_claim();
}

// What a founder commits before the others have their weight, it alone would hold. So it gives them some
// time. Until then it orders nothing, and its application does not hear of the new history.
bool reforming::is_holding_back() const {
  return my_.role == role::leader && !awaited_.empty() &&
         my_.now < founded_since_ + my_.settings.inactive_timeout;
}

void reforming::note_committed(const view& v) {
  std::erase_if(awaited_, [&](const std::string& name) {
    const member* m = v.find_name(name);
    return m != nullptr && !m->catching_up;
  });
}

void reforming::note_admission() {
  lost_at_ = my_.now;
  has_promised_ = false;
}

void reforming::take_back_promise() { my_.is_frozen = has_promised_ = false; }

void reforming::repeat_to(const peer& p) {
  if (p.claim_told != 0) out_.send_to(p.process, claimed_);
  if (!p.promise_told.empty()) out_.send_to(p.process, promise{p.promise_told});
}

// A joiner waits a little, since a live group may answer first. A member that has lost the quorum waits, too,
// since mostly it comes back by itself.
bool reforming::is_seeking() const {
  if (!my_.settings.recovers || my_.role == role::idle) return false;
  if (catch_up_.is_under_way()) return catch_up_.is_here();
  if (my_.is_frozen) return true;
  // Without a state file, too: others may need what it has, or that it promises.
  if (my_.role == role::joiner) return my_.now >= joining_.began_at() + my_.settings.suspect_timeout;
  if (recorder_.known().is_empty() || recorder_.is_writing()) return false;  // others go by what it claims
  const bool is_elsewhere = !my_.seat.is_admitted &&
                            !recorder_.known().newest()->goes_on_from(my_.history);  // it may catch up there
  return !is_elsewhere && my_.now >= lost_at_ + my_.settings.suspect_timeout;
}

claim reforming::make_claim() const {
  claim c;
  c.version = claimed_.version;
  c.is_open = is_seeking();
  if (!c.is_open) return c;
  c.knows_departures = true;
  c.needs_copy = my_.identity.needs_copy;
  c.has_unplaced_state =
      my_.identity.has_unplaced_state && my_.role == role::joiner && reach().history.is_nil();
  c.weight = my_.is_leaving || my_.identity.arbitrator ? std::uint8_t{0}
                                                       : my_.identity.weight;  // that is: rather not me
  // If the file does not know the history of the application's state, that state came from a group that had
  // gone on without this member, perhaps by force. What the file says is over then.
  const bool is_over = my_.role == role::joiner && !recorder_.known().is_empty() &&
                       !recorder_.known().newest()->goes_on_from(joining_.recovered().history);
  if (!is_over) c.known = recorder_.known();
  if (c.known.given_up) c.known = {};
  c.number_max = std::max(recorder_.known().is_empty() ? 0 : recorder_.known().newest()->number,
                          my_.views.newest ? my_.views.newest->number : 0);
  c.epoch_max = std::max(recorder_.known().epoch, my_.epoch);
  // What an arbitrator ordered in an earlier seat is no state from which others could continue.
  if (my_.role == role::joiner) {
    if (!my_.identity.arbitrator && !joining_.is_given_up()) c.recovered = reach();
  } else if (my_.seat.is_admitted && recorder_.known().seat() == my_.self) {
    c.is_alive = true;
    if (my_.identity.arbitrator) return c;  // it has nothing to found upon
    c.held_epoch = my_.log.epoch_at(my_.progress.held);
    c.held = my_.progress.held;
    c.committed = my_.committed();
  } else if (!my_.identity.arbitrator) {
    c.recovered = {my_.history, my_.committed()};  // it was still catching up
  }
  return c;
}

// Sends the claim whenever it changes, and withdraws it at once when this member is in a group again.
void reforming::say_claim() {
  if (my_.is_primary || lost_at_ == time_point{}) lost_at_ = my_.now;
  if (my_.is_primary) followed_.clear();
  if (!claimed_.is_open && !is_seeking()) return;
  claim now = make_claim();
  if (now != claimed_) {
    ++now.version;
    claimed_ = std::move(now);
  }
  std::vector<uuid> to;
  for (auto& [process, p] : my_.peers) {
    if (!p.is_up || p.claim_told == claimed_.version || (!claimed_.is_open && p.claim_told == 0)) continue;
    p.claim_told = claimed_.version;
    to.push_back(process);
  }
  if (!to.empty()) out_.send_many(std::move(to), claimed_, 0);
}

std::optional<reform_plan> reforming::make_plan() {
  assembly those(assembly::gather({my_.self.process, my_.identity.name, &claimed_}, my_.peers),
                 claimed_.known.newest(), my_.identity.name);
  if (!those.find_base()) return std::nullopt;
  const std::string_view teller = those.told_by();
  const std::string waits = "waits to re-form view " + std::to_string(those.base()->number) +
                            (teller.empty() ? "" : ", which " + std::string(teller) + " knows") + ": ";
  const auto is_elsewhere = [](const auto& one) {  // in a live group, or it will say so soon
    return one.second.is_up && !one.second.said && !one.second.history.is_nil();
  };
  if (std::ranges::any_of(my_.peers, is_elsewhere)) return std::nullopt;
  if (const std::string why = those.missing(); !why.empty()) {
    // A node that still runs has a better way to force, which the engine's reminder names. One that is linked
    // is about to claim.
    const auto is_coming = [&](const auto& one) {
      return one.second.is_up && !one.second.said && why.find(one.second.name) != why.npos;
    };
    if (!my_.identity.needs_copy || my_.role != role::joiner)
      out_.say_once(waits + why);
    else if (std::ranges::none_of(my_.peers, is_coming))
      out_.say_often(waits + why + std::string(how_to_force));
    return std::nullopt;
  }
  const auto present = those.present();
  const bool is_mine = std::any_of(present.begin(), present.end(),
                                   [&](const auto& c) { return c.process == my_.self.process; });
  if (!those.is_dead()) return std::nullopt;
  if (const std::string why = those.missing_data().empty() ? those.rivalry() : those.missing_data();
      !why.empty()) {
    out_.say_often(waits + why + std::string(how_to_force));
    return std::nullopt;
  }
  // Its folder may be a backup, from which the group has gone on since. Only the others can tell.
  const bool is_unchecked = my_.identity.has_left_last && my_.role == role::joiner && my_.self.number == 1 &&
                            those.base()->members.size() == 1 && those.founder() == my_.self.process;
  if (const std::string names = is_unchecked ? those.absent(claimed_.known) : ""; !names.empty()) {
    out_.say_often(waits + "this node was the last to stop, and these are not back yet: " + names +
                   ". To begin without them, start it with pc.bootstrap=yes (MariaDB: galera_new_cluster)");
    return std::nullopt;
  }
  bring_own();
  if (!is_mine) return std::nullopt;
  for (const auto& a : present) {
    const auto before = followed_.find(std::string(a.name));
    // It may have founded, and live: then this is another machine. Not if it has a file that would say so.
    const bool has_file = a.said->number_max != 0 && those.brings(a) != 0;
    if (a.said->known.is_empty() && !has_file && before != followed_.end() && before->second != a.process) {
      out_.say_once(
          waits + before->first +
          " was to found it, and is back without its state. Unless it still runs elsewhere, start the "
          "node with the newest state once with pc.bootstrap=force");
      return std::nullopt;
    }
    if (a.process == my_.self.process) continue;
    const auto& links = my_.peers.at(a.process).links;
    for (const auto& b : present) {
      if (a.process == b.process || std::find(links.begin(), links.end(), b.process) != links.end()) continue;
      out_.say_once(waits + "no link between " + std::string(a.name) + " and " + std::string(b.name));
      return std::nullopt;
    }
  }
  reform_plan plan = plan_of(those);
  if (plan.leader != my_.self.process) return plan;
  if (!claimed_.is_alive || plan.is_outsider) {
    plan.fork = my_.committed();
  } else {
    plan.fork = my_.identity.arbitrator ? my_.progress.held : fork_of(present, claimed_);
  }
  if (my_.role == role::joiner) std::tie(plan.donor, plan.donor_has) = those.beyond(recovered_of(*plan.base));
  return plan;
}

// How far the history of this group reached, by what this node knows. A founder may have died before the
// others were in. Or this node needs no others, and may have removed the only one that has the rest. A node
// that was always alone asks nobody.
position_t reforming::state_of_group(const reform_plan& plan) const {
  const auto& forks = plan.base->forks;
  const position_t forked = forks.empty() ? 0 : forks.back().position;
  const view* mine = recorder_.known().newest().get();
  const bool is_lone = plan.upon.size() == 1 && mine != nullptr && mine->history == plan.base->history;
  return is_lone && mine->number > 1 ? std::max(forked, recorder_.known().messages_upto) : forked;
}

position_t reforming::recovered_of(const view& base) const {
  const recovered_position& has = joining_.recovered();
  if (base.continues(has)) return has.position;
  return my_.identity.needs_copy ? base.shares(has) : 0;
}

// What its own history file has counts as if the application had it. The exception is a newest known view
// that went on without the end of that file, or in which this member has no weight: then it must be clear
// what others can copy.
const recovered_position& reforming::reach() const {
  const recovered_position &filed = my_.identity.on_file, &recovered = joining_.recovered();
  if (filed.position <= recovered.position || recorder_.known().is_empty() || my_.identity.weight == 0 ||
      my_.is_leaving)
    return recovered;
  const view* newest = recorder_.known().newest().get();
  for (const auto& [process, p] : my_.peers) {
    const view* told = p.said ? p.said->known.newest().get() : nullptr;
    if (told != nullptr && told->number > newest->number && told->root == newest->root) newest = told;
  }
  const member* me = newest->find_name(my_.identity.name);
  const bool counts = me != nullptr && std::max(me->weight, me->weight_wanted) > 0;
  return counts && newest->continues(filed) ? filed : recovered;
}

/// No live group can have gone on without the end of the file any more. So the application gets it, as the
/// claim says.
void reforming::bring_own() {
  if (my_.role == role::joiner && !catch_up_.is_under_way() && reach() != joining_.recovered())
    catch_up_.begin_here();
}

void reforming::reform(const reform_plan& plan) {
  if (my_.views.newest_at > my_.committed() && !my_.is_member())
    matching_.cut(my_.views.newest_at - 1);  // it would have removed me
  matching_.cut(std::min(my_.progress.held, plan.fork));
  view next;
  next.history = plan.base->history;
  next.root = plan.base->root;
  next.forks = plan.base->forks;
  next.launches = plan.launches;
  if (my_.role == role::joiner &&
      !plan.base->continues(joining_.recovered())) {  // what its application has is not of it
    next.history = joining_.recovered().history;
    next.forks.clear();
    next.launches = recorder_.known().line.launches;
  }
  next.number = plan.number + 1;
  if (my_.role != role::joiner && my_.is_member()) {
    lose_others(next);
  } else {
    next.joined = {my_.self};
  }
  next.bans = my_.is_member() && my_.views.newest->number > plan.base->number ? my_.views.newest->bans
                                                                              : plan.base->bans;
  next.policy = rollout_.founding_policy(plan.policies);
  awaited_.clear();
  for (const claim_id& one : plan.upon) {
    const peer* p = my_.find_peer(one.process);
    if (p != nullptr && p->said && p->said->weight > 0) awaited_.push_back(p->name);
  }
  my_.told_primary = false;  // the first view of the new history tells
  next.fork(fresh_history(), my_.log.end());
  for (const auto& [process, p] : my_.peers) {  // until they are in, nothing else says what they may have
    if (p.said && p.said->needs_copy) recorder_.note_departure(p.name, plan.number, next.history);
  }
  out_.say(base::level::warning, "re-forms view " + std::to_string(plan.base->number) + " of history " +
                                     to_string(plan.base->history) + " as history " +
                                     to_string(next.history) + ", from position " +
                                     std::to_string(my_.log.end()));
  found(std::move(next), plan.epoch + 1);
}

// Records which seats end with this history, and where.
void reforming::lose_others(view& next) {
  next.removed = my_.views.newest->removed;
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self) continue;
    next.lost.push_back(m);
    forget_words(next.lost.back());
    next.removed.push_back({m.seat, my_.senders.of(m.seat).ordered, next.number});
  }
  if (next.removed.size() > base::limits::removed_max) {
    next.removed.erase(next.removed.begin(), next.removed.end() - base::limits::removed_max);
  }
}

uuid reforming::fresh_history() {
  uuid made = my_.identity.process;  // as random as that, from which nothing else is derived
  const std::uint32_t mark = ~foundings_++;
  for (std::size_t i = 0; i < 4; ++i) made.bytes[i] ^= static_cast<std::uint8_t>(mark >> (8 * i));
  return made;
}

// A node that waits for its group continues from its file and from the state of its application. The nodes
// that wait with it join, and all others are left out.
result<void> reforming::force_waiting() {
  const auto refused = [](const std::string& why) {
    return hauberk::error(errc::refused, "pc.bootstrap is refused: " + why);
  };
  if (my_.identity.arbitrator) return refused(std::string(keeps_nothing));
  for (const auto& [process, p] : my_.peers) {
    if (p.is_up && !p.history.is_nil() && !p.said)
      return refused(p.name + " is in a group that lives: this node joins that");
  }
  const claim mine = make_claim();
  assembly those(assembly::gather({my_.self.process, my_.identity.name, &mine}, my_.peers),
                 mine.known.newest(), my_.identity.name);
  if (!mine.is_open || !those.find_base())
    return refused("this node has only just started: try again in a moment");
  reform_plan plan = plan_of(those);
  const position_t recovered = plan.base->continues(reach()) ? reach().position : 0;
  const uuid better = plan.leader == my_.self.process ? those.beyond(recovered).first : plan.leader;
  if (const peer* p = my_.find_peer(better))
    return refused(p->name + " is in reach and has a newer state: do it there, this one follows");
  if (plan.leader != my_.self.process)
    return refused(std::string(those.told_by()) + " knows a newer view, which this node is not in");
  bring_own();
  if (catch_up_.is_under_way())
    return refused(
        "its history file has more than its application, which takes that first: try again in a moment");
  plan.number += forced_step;
  plan.epoch += forced_step;
  plan.fork = my_.committed();
  reform(plan);
  return {};
}

}  // namespace hauberk::replica
