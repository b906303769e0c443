#include "replica/recovery/obstacles.hpp"

#include <cstdint>

#include "replica/recovery/advice.hpp"

namespace hauberk::replica {

std::string obstacle_to_force(const member_state& my) {
  const member* me = my.views.newest ? my.views.newest->find(my.self) : nullptr;
  if (my.is_joiner() || my.is_idle() || !my.seat.is_admitted || me == nullptr)
    return "this node is in no group yet; to begin a group with its own state, stop it, and " +
           words_for(advice::force_here, my.identity.log_reader);
  if (my.identity.arbitrator) return std::string(keeps_nothing);
  if (my.primary.is_primary())
    return "this member is primary, in view " + std::to_string(my.views.newest->number) + " with " +
           std::to_string(my.views.newest->members.size()) +
           " members; force is only for members that have lost the quorum";
  if (me->catching_up) return "this member has not caught up with its group: choose one that has";
  for (const member& m : my.views.newest->members) {
    const holding* h = my.find_holding(m.seat);
    // An arbitrator cannot be forced, and what it has of a newer epoch cannot be fetched without a leader.
    if (m.seat == my.self || m.arbitrator || my.is_suspected(m.seat)) continue;
    const position_t there = h == nullptr ? 0 : h->committed;
    if (there > my.committed())
      return m.name + " is in reach and has position " + std::to_string(there) + ", this member only " +
             std::to_string(my.committed()) + ": force that member instead, and this one follows";
  }
  return {};
}

// Force itself is refused if a member in reach has more. Among equals the first in the view goes ahead.
std::string obstacle_to_half(const member_state& my) {
  if (!my.seat.is_admitted || !my.views.newest) return "this node is in no group";
  if (my.views.newest->keepers.is_on()) return "half of a group cannot continue with pc.durable=yes";
  std::uint32_t in_reach = 0;
  std::string ahead;
  bool is_before = true;
  for (const member& one : my.views.newest->members) {
    if (one.seat == my.self) is_before = false;
    if (one.seat != my.self && my.is_suspected(one.seat)) continue;
    in_reach += one.weight;
    const holding* h = my.find_holding(one.seat);
    const bool has_as_much = h != nullptr && h->committed >= my.committed();
    if (is_before && one.is_weighted_data() && has_as_much && ahead.empty()) ahead = one.name;
  }
  const std::uint32_t total = my.views.newest->total_weight();
  if (2 * in_reach != total)
    return "the members in reach have a weight of " + std::to_string(in_reach) + " of " +
           std::to_string(total) + ", which is not half";
  const member* const me = my.views.newest->find(my.self);
  if (me == nullptr || !me->is_weighted_data()) return "this member has no weight, or no data";
  return ahead.empty() ? ahead : ahead + " is in reach, and this member follows it";
}

std::string last_resort_at(const member_state& my) {
  const reader of = my.identity.log_reader;
  if (!my.identity.has_lost_state) return last_resort(of);
  const bool has_whole_history = my.file.can_claim() && my.file.first == 1;
  return last_resort(of) +
         ". A service cannot be forced at a node without a state. If no node has one, restore a backup, or " +
         words_for(advice::forget_all, of) + (has_whole_history ? how_to_replay : "");
}

std::string way_without_others(const member_state& my) {
  const advice way = my.identity.may_bootstrap ? advice::bootstrap_here : advice::force_waiting;
  return ". To begin without them, " + words_for(way, my.identity.log_reader) +
         ". If its files are a backup, that loses the newer commits of the other nodes";
}

std::string transfer_words(const std::string& who, position_t upto, const std::string& donor,
                           position_t window_start) {
  return who + " state up to position " + std::to_string(upto) + ", the history window of " + donor +
         " begins at " + std::to_string(window_start) + ": bring a full copy of the state of " + donor +
         " and join with its position, or let all members keep more (gcache.size)";
}

}  // namespace hauberk::replica
