#include "replica/membership/outsiders.hpp"

#include "replica/lookup.hpp"

namespace hauberk::replica {

// Tells a process of this history that its seat is over. Otherwise it would wait for ever.
void outsiders::notice(const peer& p) {
  if (p.history != my_.history.id) return notice_ancestor(p);
  if (!my_.views.committed || !my_.seat.is_admitted) return;
  const seat_id seat{p.process, p.seat};
  const view_ptr known = my_.views.committed;
  if (const removal* gone = known->find_removal(seat)) {
    // A member that left learns it from the log, and from us only if it seems to have missed that.
    const bool is_leaving = my_.now < my_.views.committed_since + my_.settings.suspect_timeout &&
                            my_.is_parting(*my_.views.committed, seat);
    // Nor one who may still be needed: it gives up its vote when it hears this.
    const bool is_needed = gone->view_number == my_.views.committed->number && !leaving_.is_released();
    if (!is_leaving && !is_needed)
      out_.send_to(p.process,
                   removed{my_.history.id, *gone, true, my_.views.newest_at, my_.is_view_unstored()});
    return;
  }
  // Without a quorum: it may be in a view that I have not heard of.
  if (my_.is_in_current_views(seat) || !my_.primary.is_held) {
    strangers_.erase(p.process);
    return;
  }
  const time_point since = strangers_.try_emplace(p.process, my_.now).first->second;
  if (my_.now < since + 2 * my_.settings.inactive_timeout) return;
  strangers_.erase(p.process);
  out_.send_to(p.process, removed{my_.history.id, {seat, 0, my_.views.committed->number}, false, 0});
}

// For a member of a history that this one continues: its own is over.
void outsiders::notice_ancestor(const peer& p) {
  if (!my_.primary.is_held || !my_.views.committed) return;
  if (!contains(my_.views.committed->forks, p.history, &recovered_position::history) || p.seat == 0) return;
  const seat_id seat{p.process, p.seat};
  const removal* gone = my_.views.committed->find_removal(seat);
  out_.send_to(p.process, removed{my_.history.id,
                                  gone != nullptr ? *gone : removal{seat, 0, my_.views.committed->number},
                                  gone != nullptr, my_.views.committed_at, my_.is_view_unstored()});
}

}  // namespace hauberk::replica
