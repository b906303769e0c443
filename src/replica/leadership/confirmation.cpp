#include "replica/leadership/confirmation.hpp"

namespace hauberk::replica {

// Keepers can re-form a durable group without a quorum of its members, so they are asked as well.
bool confirmation::is_confirmed(std::uint64_t round) const {
  if (!my_.views.newest || !has_quorum(*my_.views.newest, round)) return false;
  const view_ptr decided = my_.decided_view();
  if (!decided || (decided != my_.views.newest && !has_quorum(*decided, round))) return false;
  return !decided->keepers.is_on() || storing_.have_echoed(decided->keepers, round);
}

// A view that this member lacks may have moved the weights. It is not committed while a quorum lacks it, too.
bool confirmation::has_quorum(const view& of, std::uint64_t round) const {
  const auto confirms = [&](const seat_id& seat) {
    const peer* p = my_.find_peer(seat.process);
    if (p == nullptr || p->seat != seat.number || p->echo < round) return false;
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
