// The leader admits a process that has a working link with every member. It enters with weight 0, and a
// second view gives it its weight, once it holds what the others hold.
#include "replica/membership/admission.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "replica/lookup.hpp"
#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {

std::optional<std::vector<seat_id>> admission::handle(const peer& from, const join& m) {
  if (my_.is_joiner() || !my_.in_history()) return std::nullopt;
  if (m.seat.process != from.process || m.seat.number != from.seat || m.name != from.name) {
    out_.refuse(from.process, "it asks to join as " + m.name + " (" + to_string(m.seat) + ")");
    return std::nullopt;
  }
  if (my_.views.newest &&
      my_.views.newest->find_removal(m.seat) != nullptr) {  // it is told when that is decided
    const removal* gone = my_.views.committed ? my_.views.committed->find_removal(m.seat) : nullptr;
    if (gone != nullptr)
      out_.send_to(from.process,
                   removed{my_.history.id, *gone, true, my_.views.committed_at, my_.is_view_unstored()});
    return std::nullopt;
  }
  if (!m.arbitrator)
    brought_[from].emplace(m.seat, m.recovered.position);  // whose log begins with the view that admits it
  candidate& c = joiners_[from.process];
  if (c.asked.seat != m.seat) {
    c = {m, my_.now, my_.now};
    c.beats = heartbeats_.newest();
  }
  c.asked = m;
  c.asked_at = my_.now;
  return proven_dead(c);
}

std::optional<position_t> admission::brought_by(const seat_id& seat) const {
  const peer* p = my_.find_seated(seat);
  if (p == nullptr) return std::nullopt;
  const auto& said = brought_[*p];
  return said && said->first == seat ? std::optional(said->second) : std::nullopt;
}

void admission::admit(view& next) {
  for (auto it = joiners_.begin(); it != joiners_.end();) {
    candidate& c = it->second;
    const bool is_stale = my_.now > c.asked_at + 5 * my_.settings.keepalive_period;
    if (is_stale || my_.is_in_newest(c.asked.seat)) {
      it = joiners_.erase(it);
      continue;
    }
    view with = next;
    if (admissible(c, with)) next = std::move(with);
    it = c.is_refused ? joiners_.erase(it) : std::next(it);
  }
}

std::size_t admission::kept_out() const {
  return static_cast<std::size_t>(std::ranges::count_if(joiners_, [&](const auto& one) {
    return !one.second.missing.is_nil() && my_.now > one.second.since + my_.settings.peer_timeout;
  }));
}

// Adds the joiner to `next` if nothing speaks against it.
bool admission::admissible(candidate& c, view& next) {
  const join& asked = c.asked;
  const peer* p = my_.find_seated(asked.seat);
  if (p == nullptr || !p->is_up) return false;
  // The request may have been on its way for long. So the joiner must have heard me recently, over the link
  // by which it joins. It need not echo my beats: to a process from another history my seat may be a removed
  // one.
  if (my_.now - p->direct_at >= my_.settings.inactive_timeout) return false;
  // It could not count here, and is needed where the group is being re-formed.
  if (!my_.primary.is_backed && asked.promised > next.keepers.era) return false;
  if (is_banned(c) || is_put_off(c)) return false;
  if (std::string why = my_.views.newest->refusal_for(asked.terms, my_.log.end()); !why.empty())
    return refuse_join(c, errc::refused, true, std::move(why));
  if (!takes_its_name(c, next) || is_of_other_line(c, next) || !has_state(c, next)) return false;
  if (next.members.size() >= base::limits::members_max)
    return refuse_join(c, errc::refused, true,
                       "the group is full: it has " + std::to_string(base::limits::members_max) + " members");
  const member* missing = missing_link(asked.seat.process, next);
  c.missing = missing == nullptr ? uuid{} : missing->seat.process;
  if (missing != nullptr) {
    if (!c.is_named && my_.now > c.since + my_.settings.peer_timeout) name_missing_link(c, *missing);
    return false;
  }
  return take_in(c, next);
}

// A member of that name has to be proven dead, or to be silent for so long that it is certainly gone. Then
// `next` is without it.
bool admission::takes_its_name(candidate& c, view& next) {
  const join& asked = c.asked;
  const auto old = std::ranges::find(next.members, asked.name, &member::name);
  if (old == next.members.end()) return true;
  const peer* before = my_.find_peer(old->seat.process);
  bool is_proven = old->seat.process == asked.seat.process;
  if (contains(asked.succeeds, old->seat)) {
    const predecessor end = old->seat == my_.self ? predecessor::alive : fate_of(old->seat, c);
    if (end == predecessor::unheard) return false;
    if (end == predecessor::alive)
      return refuse_join(
          c, errc::name_in_use, true,
          fmt::format("its state file is a copy of that of {}, which is a live member of the group ({}): a "
                      "copied machine needs a node.name, a certificate and an empty node.state_dir of its "
                      "own; to move the node, stop it there before it starts here",
                      old->name, old->address));
    is_proven = true;
  }
  const bool is_down = before != nullptr && !before->is_up && before->is_refused;
  if (!is_proven && (old->seat == my_.self ||
                     (before != nullptr && my_.is_reachable(*before) && !my_.is_suspected(old->seat)))) {
    // The member may have lost its power, and come back with no file that names its seat. So the seat has to
    // answer first.
    if (old->seat != my_.self && before->echo <= c.beats) return false;
    return refuse_join(c, errc::name_in_use, true,
                       "the name " + asked.name + " belongs to a live member of the group (" + old->address +
                           "): give this node another node.name, or stop that one first");
  }
  const bool is_certain = is_down && my_.is_silent(old->seat, my_.settings.surely_silent_after());
  const time_point gate = my_.proposal_gate(old->seat);
  if (!is_proven && !(is_certain && gate <= my_.now)) return false;
  next.lost.push_back(*old);
  next.members.erase(old);
  return true;
}

// History and position do not tell: a restored folder continues its history a second time.
bool admission::is_of_other_line(candidate& c, const view& next) {
  const std::optional<position_t> taken_over =
      c.asked.is_unproven ? my_.views.newest->take_over_before(c.asked.recovered) : std::nullopt;
  const std::optional<position_t> shared =
      taken_over ? taken_over : my_.views.newest->parts_from(c.asked.line);
  if (!shared) return false;
  // Only its application's state may be of an abandoned take-over. The quorum may need its history file, with
  // which it stands in once it knows that it needs a copy.
  const bool is_counted_keeper = next.keepers.names(c.asked.name) && c.asked.promised == next.keepers.era;
  const bool has_files_of_this_line =
      c.asked.line.launches.empty() ? is_counted_keeper : !my_.views.newest->parts_from(c.asked.line);
  const bool has_no_more = has_files_of_this_line && c.asked.recovered.position <= my_.log.end();
  if (!my_.primary.is_backed && !has_no_more) return true;  // see `has_state`
  if (taken_over) {
    refuse_join(c, errc::state_transfer_needed, true,
                "its data go beyond position " + std::to_string(*shared) +
                    ", at which the cluster took over from Galera, and no state file shows that the rest is "
                    "this cluster's: it needs a full state transfer from " +
                    donor_for(c.asked.seat, next),
                shared, has_no_more);
    return true;
  }
  refuse_join(c, errc::state_transfer_needed, true,
              "its state file shows that its version of history " + to_string(c.asked.line.seen.history) +
                  " differs from the group's from position " + std::to_string(*shared + 1) +
                  " on, as after a restore or force: it needs a full state transfer from " +
                  donor_for(c.asked.seat, next) +
                  ". If you replace its state by hand, also empty its node.state_dir",
              shared);
  return true;
}

// The state of its application must lie in this history, and the log here must have what follows it.
bool admission::has_state(candidate& c, const view& next) {
  const join& asked = c.asked;
  // A group without a quorum of keepers may be over, and the joiner's state newer than all that is here.
  const bool is_ahead = asked.recovered.position != 0 && (!my_.views.newest->continues(asked.recovered) ||
                                                          asked.recovered.position > my_.log.end());
  if (is_ahead && !my_.primary.is_backed) return false;
  if (!asked.arbitrator && !my_.views.newest->continues(asked.recovered)) {
    const std::string has =
        asked.recovered.position == 0
            ? "its state did not begin with this group's history"
            : fmt::format(
                  "its state is position {} of history {}, the group is in {}, which does not include it",
                  asked.recovered.position, to_string(asked.recovered.history), to_string(my_.history.id));
    return refuse_join(c, errc::state_transfer_needed, true,
                       has + ": it needs a full state transfer from " + donor_for(asked.seat, next));
  }
  const position_t from = asked.recovered.position, first = my_.log.announceable_from();
  if (my_.identity.arbitrator && !asked.arbitrator && from + 1 < first) {  // who leads after me may have more
    if (!c.is_named && my_.now > c.since + my_.settings.peer_timeout) {
      c.is_named = true;
      refuse_join(
          c, errc::refused, false,
          "its state is position " + std::to_string(from) +
              ", and only arbitrators of the group run, which keep no history: it waits for a member with "
              "data, or needs a state (the position that its application recovered) of at least position " +
              std::to_string(first - 1) +
              ". If no node has that any more, restart the arbitrators: the group is then re-formed from "
              "what is left");
    }
    return false;
  }
  if (asked.arbitrator || (from <= my_.log.end() && from + 1 >= first)) return true;
  const std::string has = from > my_.log.end()
                              ? fmt::format("it says that it has (the log here ends at {})", my_.log.end())
                              : "it has";
  return refuse_join(c, errc::state_transfer_needed, true,
                     transfer_words(has, from, donor_for(asked.seat, next), first));
}

bool admission::is_banned(candidate& c) {
  const bool is_soon = std::ranges::any_of(requests_.changes(), [&](const wanted_change& one) {
    const auto* what = std::get_if<eviction>(&one.what);
    return what != nullptr && what->name == c.asked.name;
  });
  // It is told so when it is. Without a quorum of keepers it never will be, and may be the one that is
  // needed.
  if (is_soon && my_.primary.is_backed) return true;
  const ban* why = my_.views.newest->find_ban(c.asked.name);
  if (why == nullptr) return false;
  refuse_join(c, errc::evicted, true,
              c.asked.name + " was evicted by " + why->by + ": " + why->text +
                  "; a member has to allow that name before it can join");
  return true;
}

// A new member would have to prove the prepared policy, too. So it waits for the outcome.
bool admission::is_put_off(candidate& c) {
  const group_policy& p = my_.views.newest->policy;
  if (p.prepared.empty()) return false;
  if (!std::exchange(c.is_put_off, true)) {
    refuse_join(c, errc::refused, false,
                "the group is about to change its policy, as " + p.by +
                    " asked: joining nodes wait until that is over, which takes a few seconds");
  }
  return true;
}

// The view uses the newest version that all its members speak. An older joiner takes it to an older version,
// until that one is gone or upgraded.
bool admission::take_in(candidate& c, view& next) {
  const join& asked = c.asked;
  member m;
  m.seat = asked.seat;
  m.name = asked.name;
  m.address = asked.address;
  m.weight_wanted = asked.weight;
  m.catching_up = true;
  m.arbitrator = asked.arbitrator;
  m.speaks = asked.speaks;
  m.card = asked.card;
  next.members.push_back(std::move(m));
  if (next.common_protocol() == 0) {
    next.members.pop_back();
    return refuse_join(
        c, errc::refused, true,
        fmt::format("it speaks the protocol versions {} to {}, this group is in version {}, and some member "
                    "speaks none of the joiner's versions: upgrade the older side first",
                    asked.speaks.min, asked.speaks.max, my_.views.newest->protocol));
  }
  next.joined.push_back(asked.seat);
  return true;
}

admission::predecessor admission::fate_of(const seat_id& seat, const candidate& successor) const {
  const peer* before = my_.find_seated(seat);
  if (before == nullptr) return predecessor::dead;
  if (before->echo > successor.beats) return predecessor::alive;
  const bool may_answer = my_.is_reachable(*before) && !my_.is_silent(seat, my_.settings.suspect_timeout);
  return may_answer ? predecessor::unheard : predecessor::dead;
}

// The seat of a member of that name is proven dead if its successor holds its state file. And a process that
// asks with a new seat has given up the one before, which neither votes nor holds anything any more. While a
// view is pending, the one before it counts as well, and so do its dead members.
std::vector<seat_id> admission::proven_dead(const candidate& c) const {
  const join& m = c.asked;
  std::vector<seat_id> dead;
  for (const seat_id& seat : m.succeeds) {
    if (fate_of(seat, c) == predecessor::dead) dead.push_back(seat);
  }
  for (const view_ptr& v : {my_.views.newest, my_.views.committed}) {
    const member* old = v ? v->find_process(m.seat.process) : nullptr;
    if (old != nullptr && old->seat.number < m.seat.number) dead.push_back(old->seat);
  }
  std::erase_if(dead, [&](const seat_id& seat) {
    const auto was_it = [&](const view_ptr& v) {
      const member* old = v ? v->find(seat) : nullptr;
      return old != nullptr && old->name == m.name;
    };
    return !was_it(my_.views.newest) && !was_it(my_.views.committed);
  });
  return dead;
}

// The member whose state a joiner should copy: the first one with weight after it in the order of seats that
// is not the leader; the leader if it is alone.
std::string admission::donor_for(const seat_id& joiner, const view& from) const {
  const member* best = nullptr;
  for (const member& m : from.members) {
    if (m.seat == my_.self || m.weight == 0 || my_.is_suspected(m.seat)) continue;
    const bool is_after = joiner < m.seat, is_best_after = best != nullptr && joiner < best->seat;
    if (best == nullptr || (is_after && !is_best_after)) best = &m;
  }
  return best == nullptr ? my_.identity.name : best->name;
}

// Every member of `next` must report a link with the joiner, and the joiner a link with every one of them.
// Returns the first member for which that is not so; null if there is none.
const member* admission::missing_link(const uuid& joiner, const view& next) {
  const peer& j = my_.peers.at(joiner);
  for (const member& m : next.members) {
    if (m.seat == my_.self || m.seat.process == joiner) continue;
    const peer* p = my_.find_peer(m.seat.process);
    const bool is_seen = p != nullptr && my_.is_reachable(*p) && contains(p->links, joiner);
    if (!is_seen || !contains(j.links, m.seat.process)) return &m;
  }
  return nullptr;
}

// A missing link keeps the joiner out, by design. If one member lacks links with several joiners, that member
// is the one to look at (PROTOCOL 12). Both ends are told.
void admission::name_missing_link(candidate& c, const member& m) {
  c.is_named = true;
  const std::string& name = c.asked.name;
  const peer* p = my_.find_peer(m.seat.process);
  const bool there = p != nullptr && my_.is_reachable(*p) && contains(p->links, c.asked.seat.process);
  const bool back = contains(my_.peers.at(c.asked.seat.process).links, m.seat.process);
  const auto kept_out = std::count_if(joiners_.begin(), joiners_.end(), [&](const auto& one) {
    return one.second.missing == m.seat.process && my_.now > one.second.since + my_.settings.peer_timeout;
  });
  std::string text = "mesh incomplete: no link between " + name + " and " + m.name;
  if (there) text += " (only the member reports one)";
  if (back) text += " (only the joiner reports one)";
  text +=
      kept_out > 1
          ? fmt::format(", which keeps out {} joiners: look at {} ({}) first", kept_out, m.name, m.address)
          : fmt::format(": check that {} and {} can reach each other", m.address, c.asked.address);
  refuse_join(c, errc::refused, false, text);
  out_.send_to(m.seat.process,
               join_refused{c.asked.seat, static_cast<std::uint32_t>(errc::refused), false, text});
}

bool admission::refuse_join(candidate& c, errc reason, bool is_final, std::string text,
                            std::optional<position_t> shared, bool keeps_files) {
  const seat_id& seat = c.asked.seat;
  if (is_final) c.is_refused = true;
  if (reason == errc::state_transfer_needed && !shared)
    out_.say(
        base::level::info,
        my_.name_of(seat) +
            " cannot catch up from this node's history in memory: it reads a history file, or takes a copy");
  else
    out_.say(level_of(reason), "cannot admit " + my_.name_of(seat) + ": " + text);
  if (is_final) founding_.await_no_more(my_.name_of(seat));
  out_.send_to(seat.process, join_refused{seat, static_cast<std::uint32_t>(reason), is_final, std::move(text),
                                          shared, keeps_files});
  return false;
}

}  // namespace hauberk::replica
