// Re-forms a group after a crash of all members, or of so many that no quorum can come back. A node that is
// in no live group says what it knows (`claim`). Once all needed nodes are there, each computes the same plan
// from the same claims, holds still, and promises to follow the one that has most. That one founds a new
// history, alone in its first view, and the others join as usual. "The promise" in recovery.md says why there
// are never two founders.
#include "replica/recovery/reforming.hpp"

#include <algorithm>
#include <tuple>

#include "replica/lookup.hpp"
#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {

bool reforming::is_agreed(const reform_plan& plan) {
  for (const claim_id& one : plan.upon) {
    if (one.process == my_.self.process || promises_[my_.peers.at(one.process)].given == plan.upon) continue;
    out_.say_late("waits to re-form view " + std::to_string(plan.base->number) + ": " +
                  my_.peers.at(one.process).name +
                  " has not agreed yet. It may have a link with a node that this node cannot reach");
    return false;
  }
  return true;
}

reforming::decision reforming::act_on(const reform_plan& plan) {
  if (plan.is_left_out) return {.instead = step::end_seat{}};
  if (plan.leader != my_.self.process) {
    follow(plan);
    return {};
  }
  // The group had removed this seat, and a seat never comes back.
  if (plan.is_outsider && claims_.mine().is_alive && plan.base->find(my_.self) == nullptr)
    return {.instead = step::end_seat{}};
  if (!is_agreed(plan) || catch_up_.is_under_way()) return {};
  if (waits_for_newer_state(plan)) return {};
  // Other nodes may still have what this one's application has lost, and may be late. So it gives them time.
  const position_t recovered = recovered_of(*plan.base);
  const position_t had = my_.is_joiner() ? state_of_group(plan) : 0;
  // That includes a node that has only just started and will soon say what it has.
  const bool is_one_new = std::ranges::any_of(my_.peers, [&](const auto& one) {
    return one.second.is_up && one.second.history.is_nil() && claims_.of(one.second) == nullptr;
  });
  // A node that needs no promise would not hear in time that the other is of another line.
  const bool is_alone = my_.is_joiner() && plan.upon.size() == 1;
  if (is_alone && is_one_new && my_.now < joining_.began_at() + 3 * my_.settings.suspect_timeout) return {};
  const duration patience =
      my_.settings.inactive_timeout + (is_one_new ? 2 * my_.settings.suspect_timeout : duration{});
  if (recovered < had && plan.donor.is_nil() &&
      my_.now < std::max(joining_.began_at(), donor_seen_at_) + patience) {
    out_.say_once("has state up to position " + std::to_string(recovered) + ", and its group had " +
                  std::to_string(had) + ": waits for a node that has more");
    return {};
  }
  if (!plan.donor.is_nil()) {
    donor_seen_at_ = my_.now;
    // It may claim less once it has heard of the newest view.
    if (my_.now < joining_.began_at() + 2 * my_.settings.suspect_timeout) return {};
    const std::string& donor = my_.peers.at(plan.donor).name;
    return {.instead = step::catch_up{
                "the group is to go on from the state of this member, which is position " +
                std::to_string(joining_.recovered().position) + ", but " + donor + " has position " +
                std::to_string(plan.donor_has) + " of it: it needs a full state transfer from " + donor}};
  }
  return {.founds = true};
}

// Only a primary member gives a copy, so none can come. That node may end before a person looks, and this one
// must not go on without it then. Among databases it founds the group instead.
bool reforming::waits_for_newer_state(const reform_plan& plan) {
  if (!my_.identity.takes_copies || my_.identity.needs_copy || !my_.is_joiner()) return false;
  const bool has_heard_newest_view = my_.now >= joining_.began_at() + 2 * my_.settings.suspect_timeout;
  if (!plan.donor.is_nil() && has_heard_newest_view) newer_at_ = my_.peers.at(plan.donor).name;
  const auto has_taken_it_back = [&](const auto& one) {
    return plan.donor.is_nil() && one.second.is_up && one.second.name == newer_at_ &&
           claims_.of(one.second) != nullptr;
  };
  if (std::ranges::any_of(my_.peers, has_taken_it_back)) newer_at_.clear();
  if (newer_at_.empty()) return false;
  out_.say_often("waits, since it has lost a part of its state, and " + newer_at_ + " has more. " +
                 sentence_for(advice::force_newest, my_.identity.log_reader));
  return true;
}

// No view says that an outsider is needed. So the file says it, before that one can found the group: else the
// successor of this process might found another one without it.
void reforming::follow(const reform_plan& plan) {
  const peer& leader = my_.peers.at(plan.leader);
  for (const auto& [process, p] : my_.peers) promises_[p].given.clear();
  // It forgets a promise that comes while it follows another, by a claim that it has not seen replaced yet.
  if (promises_[leader].told == plan.upon && my_.now >= promised_at_ + my_.settings.suspect_timeout)
    promises_[leader].told.clear();
  if (promises_[leader].told == plan.upon) return;
  const bool has_to_note = plan.is_outsider && !claims_.mine().known.is_empty();
  if (has_to_note && !recorder_.keep_founder(leader.name, *plan.base)) return;
  promises_[leader].told = plan.upon;
  has_promised_ = true;
  promised_at_ = my_.now;
  followed_[leader.name] = leader.process;
  out_.send_to(plan.leader, promise{plan.upon});
}

void reforming::repeat_to(const peer& p) {
  if (!promises_[p].told.empty()) out_.send_to(p.process, promise{promises_[p].told});
}

std::optional<reform_plan> reforming::make_plan() {
  assembly those = claims_.gather(claims_.mine());
  if (!those.find_base() || claims_.waits_for_unlinked_group()) return std::nullopt;
  const std::string_view teller = those.told_by();
  const std::string waits = "waits to re-form view " + std::to_string(those.base()->number) +
                            (teller.empty() ? "" : ", which " + std::string(teller) + " knows") + ": ";
  // In a live group, or it will say so soon. A founder takes its claim back before it names its history, and
  // a copy of its state file would let the others found a second one meanwhile.
  const auto is_elsewhere = [&](const auto& one) {
    const peer& p = one.second;
    return claims_.has_withdrawn(p) || (p.is_up && claims_.of(p) == nullptr && !p.history.is_nil());
  };
  if (std::ranges::any_of(my_.peers, is_elsewhere)) return std::nullopt;
  if (const std::string why = those.missing(my_.identity.log_reader); !why.empty()) {
    // A node that still runs has a better way to force, which the engine's reminder names. One that is linked
    // is about to claim.
    const auto is_coming = [&](const auto& one) {
      return one.second.is_up && claims_.of(one.second) == nullptr && those.needs(one.second.name);
    };
    if (!my_.is_joiner())
      out_.say_once(waits + why);
    else if (std::ranges::none_of(my_.peers, is_coming))
      out_.say_often(waits + why + last_resort_at(my_));
    return std::nullopt;
  }
  const auto present = those.present();
  const bool is_mine = contains(present, my_.self.process, &assembly::one::process);
  if (!those.is_dead()) return std::nullopt;
  if (const auto left_out = those.left_out(); !left_out.empty()) {
    reform_plan plan;
    plan.is_left_out = contains(left_out, my_.self.process, &assembly::one::process);
    if (plan.is_left_out) return plan;
    out_.say_late(waits + std::string(left_out.front().name) +
                  " has newer data, and does not know that the group has removed it: restart it");
    return std::nullopt;
  }
  if (const std::string why = obstacle(those); !why.empty()) {
    out_.say_often(waits + why);
    return std::nullopt;
  }
  bring_own();
  // None of them can found if each has a state from a group that went on elsewhere.
  if (!is_mine || those.founder().is_nil()) return std::nullopt;
  for (const auto& a : present) {
    const auto before = followed_.find(std::string(a.name));
    // It may have founded, and live: then this is another machine. Not if it has a file that would say so.
    const bool has_file = a.said->number_max != 0 && those.brings(a) != 0;
    if (a.said->known.is_empty() && !has_file && before != followed_.end() && before->second != a.process) {
      out_.say_often(waits + before->first +
                     " was to re-form it, but has lost its state file. Unless it still runs elsewhere, " +
                     words_for(advice::force_newest, my_.identity.log_reader));
      return std::nullopt;
    }
    if (a.process == my_.self.process) continue;
    for (const auto& b : present) {
      if (a.process == b.process || contains(my_.peers.at(a.process).links, b.process)) continue;
      out_.say_once(waits + "no link between " + std::string(a.name) + " and " + std::string(b.name));
      return std::nullopt;
    }
  }
  reform_plan plan = those.plan();
  if (plan.leader != my_.self.process) return plan;
  if (!claims_.mine().is_alive || plan.is_outsider) {
    plan.fork = my_.committed();
  } else {
    plan.fork = my_.identity.arbitrator ? my_.progress.held() : fork_of(present, claims_.mine());
  }
  if (my_.is_joiner()) std::tie(plan.donor, plan.donor_has) = those.beyond(recovered_of(*plan.base));
  if (const peer* donor = my_.find_peer(plan.donor);
      donor != nullptr && has_only_more_views(*donor, *plan.base))
    plan.donor = {};
  return plan;
}

// Its state ends with the view by which it left, and this node has all messages before that one.
bool reforming::has_only_more_views(const peer& p, const view& base) const {
  const claim& said = *claims_.of(p);
  const std::vector<departure>& gone = recorder_.known().departures;
  const auto left = std::ranges::find(gone, p.name, &departure::name);
  if (left == gone.end() || said.known.is_empty()) return false;
  const recovered_position& its_view = said.known.line.seen;
  const bool ends_at_departure = said.known.newest()->number == left->view_number + 1 &&
                                 said.recovered.history == its_view.history &&
                                 said.recovered.position <= its_view.position;
  return ends_at_departure && left->upto.history == its_view.history &&
         left->upto.position <= recovered_of(base);
}

// With all the nodes that the view needs.
std::string reforming::obstacle(const assembly& those) const {
  if (!those.missing_data().empty()) return those.missing_data() + last_resort_at(my_);
  if (std::string why = those.rivalry(claims_.mine().known); !why.empty()) return why + last_resort_at(my_);
  if (std::string why = obstacle_to_founding(those); !why.empty()) return why;
  if (std::string why = obstacle_to_following(those); !why.empty()) return why;
  if (std::string why = those.lost_data(); !why.empty()) return why + last_resort_at(my_);
  if (std::string why = those.later_run(); !why.empty()) return why + last_resort_at(my_);
  // Its folder may be a backup, from which the group has gone on since. Only the others can tell.
  const bool is_unchecked = my_.identity.has_left_last && my_.is_joiner() && my_.self.number == 1 &&
                            those.base()->members.size() == 1 && those.founder() == my_.self.process;
  if (!is_unchecked) return {};
  // A node that finds its own name among those who left has a copy of the last one's folder, and that one may
  // have gone on.
  std::vector<std::string> witnesses = claims_.mine().known.departed();
  if (contains(witnesses, my_.identity.name)) witnesses.push_back(those.base()->members.front().name);
  const std::string names = those.absent(witnesses);
  if (names.empty()) return {};
  return "this node was the last to stop, and these are not back yet: " + names + way_without_others(my_);
}

// What only this node knows, and so no claim says.
std::string reforming::obstacle_to_founding(const assembly& those) const {
  if (!my_.is_joiner() || those.founder() != my_.self.process) return {};
  if (my_.is_unverified() && those.is_founder_ahead_of_all())
    return needs_choice_of_data(my_.identity.log_reader);
  // No file that can be read has more than this node's state, so its own may be the only one that has.
  if (my_.identity.has_unread_file)
    return std::string("the history file of this node may have the newest commits") + how_to_read_file;
  // A service counts on its history file, which is not synced and may be gone. Then a member that left
  // earlier may be the only one with acknowledged commands.
  const bool is_service_with_state =
      my_.identity.takes_copies && !my_.identity.needs_copy && !claims_.reach().history.is_nil();
  if (const std::string names =
          is_service_with_state ? those.absent(recorder_.known().ahead_of(claims_.reach())) : "";
      !names.empty())
    return "this node has lost a part of its state, and waits for these nodes, which may have that part: " +
           names + last_resort_at(my_);
  // The group would begin again with nothing. Its departures do not show that if it was always alone.
  const bool has_nothing = my_.identity.has_lost_state && joining_.recovered().history.is_nil();
  return has_nothing ? nobody_has_position + last_resort_at(my_) : "";
}

// A service without its snapshot cannot claim its history file, which may have more than the founder.
std::string reforming::obstacle_to_following(const assembly& those) const {
  const std::vector<assembly::one> present = those.present();
  const auto founder = std::ranges::find(present, those.founder(), &assembly::one::process);
  const bool has_no_state =
      my_.is_joiner() && joining_.recovered().history.is_nil() && !recorder_.known().is_empty();
  if (!has_no_state || founder == present.end() || founder->said->is_alive || founder->said->needs_copy)
    return {};
  const position_t filed =
      those.base()->shares({recorder_.known().newest()->history, my_.identity.filed_upto});
  return filed > those.brings(*founder) ? needs_snapshot(my_.identity.name, founder->name) : "";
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
  return base.continues(has) ? has.position : base.shares(has);
}

/// No live group can have gone on without the end of the file any more. So the application gets it, as the
/// claim says.
void reforming::bring_own() {
  if (my_.is_joiner() && !catch_up_.is_under_way() && claims_.reach() != joining_.recovered())
    catch_up_.begin_here();
}

// A node that waits for its group continues from its file and from the state of its application. The nodes
// that wait with it join, and all others are left out.
result<reform_plan> reforming::force_plan() {
  const auto refused = [](const std::string& why) {
    return hauberk::error(errc::refused, "pc.bootstrap is refused: " + why);
  };
  if (my_.identity.arbitrator) return refused(std::string(keeps_nothing));
  for (const auto& [process, p] : my_.peers) {
    if (p.is_up && !p.history.is_nil() && claims_.of(p) == nullptr)
      return refused(p.name + " is in a running group, which this node joins");
  }
  const claim mine = claims_.make();
  assembly those = claims_.gather(mine);
  if (!mine.is_open || !those.find_base())
    return refused("this node has only just started: try again in a moment");
  reform_plan plan = those.plan();
  const position_t recovered = plan.base->shares(claims_.reach());
  const uuid better = plan.leader == my_.self.process ? those.beyond(recovered).first : plan.leader;
  if (const peer* p = my_.find_peer(better))
    return refused(p->name + " is in reach and has a newer state: force that node instead");
  if (plan.leader != my_.self.process)
    return refused(std::string(those.told_by()) + " knows a newer view, which this node is not in");
  bring_own();
  if (catch_up_.is_under_way())
    return refused(
        "this node's application is still receiving the end of its history file: try again in a moment");
  plan.is_forced = true;
  plan.number += forced_step;
  plan.epoch += forced_step;
  plan.fork = my_.committed();
  return plan;
}

}  // namespace hauberk::replica
