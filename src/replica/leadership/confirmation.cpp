#include "replica/leadership/confirmation.hpp"

namespace hauberk::replica {

// The leader is asked for the position anyway, so its echo costs no frame of its own. If that does not come,
// the others are asked by the next beat.
std::uint64_t confirmation::begin_round() {
  const auto is_leader = [&](const peer& p) { return p.process == my_.leader() && my_.is_direct(p); };
  return my_.is_follower() && is_enough(is_leader) ? heartbeats_.ask_leader_for_echo()
                                                   : heartbeats_.ask_for_echoes();
}

bool confirmation::is_confirmed(std::uint64_t round) const {
  return is_enough([round](const peer& p) { return p.echo >= round; });
}

// Keepers can re-form a durable group without a quorum of its members, so they are asked as well. A keeper
// promises only after its seat has ended (DURABLE 8).
bool confirmation::is_enough(const storing::peer_choice& echoes) const {
  if (!my_.views.newest || !has_quorum(*my_.views.newest, echoes)) return false;
  const view_ptr decided = my_.decided_view();
  if (!decided || (decided != my_.views.newest && !has_quorum(*decided, echoes))) return false;
  return !decided->keepers.is_on() || storing_.is_quorum_with(decided->keepers, echoes);
}

// A view that this member lacks may have moved the weights. It is not committed while a quorum lacks it, too.
bool confirmation::has_quorum(const view& of, const storing::peer_choice& echoes) const {
  const auto confirms = [&](const seat_id& seat) {
    const peer* p = my_.find_seated(seat);
    if (p == nullptr || !echoes(*p)) return false;
    const bool is_in_my_epoch = p->echo_epoch == my_.epoch();
    const bool has_later_view = p->echo_view_number > my_.views.newest->number;
    return is_in_my_epoch && !has_later_view;
  };
  tally weights(of, my_.dead);
  for (const member& m : of.members) {
    if (m.seat == my_.self || confirms(m.seat)) weights.count(m);
  }
  return weights.is_quorum();
}

}  // namespace hauberk::replica
