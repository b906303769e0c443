#include "replica/membership/rivals.hpp"

#include <algorithm>

namespace hauberk::replica {

// A group that replaces another has higher view numbers, and the members of the old one give way as soon as
// they hear of it (`outsiders`). So only what lasts counts.
void rivals::notice(const peer& p) {
  std::optional<time_point>& since = since_[p];
  const bool hears_me = my_.now < p.direct_at + my_.settings.inactive_timeout;
  if (!hears_me || !is_beside_own_group(p)) return since.reset();
  if (!since) since = my_.now;
  if (my_.now < *since + 2 * my_.settings.suspect_timeout) return;
  recorder_.keep_rival(p.history);
  out_.say_often("split brain: both sides of a partition have continued, this side as history " +
                 to_string(recorder_.known().newest()->history) + " and the other side as " +
                 to_string(p.history) +
                 ". They are two groups now, and neither is merged or overwritten. Send clients to one side "
                 "only, and save the data that only the other side has. To give up this side, stop all its "
                 "nodes, and start each once with pc.accept_history=" +
                 to_string(p.history));
}

bool rivals::is_beside_own_group(const peer& p) const {
  const view_ptr& own = recorder_.known().newest();
  const bool is_in_other_group =
      !p.history.is_nil() && p.view_number != 0 && p.history != my_.spoken_history();
  if (!own || !is_in_other_group || p.history == own->history) return false;
  if (my_.primary.is_primary()) return true;
  // Only a primary member tells those of an earlier history that it is over.
  if (own->goes_on_from(p.history)) return false;
  if (my_.seat.is_admitted) return p.view_number <= own->number;
  return std::ranges::any_of(my_.peers, [&](const auto& one) {
    const peer& fellow = one.second;
    return fellow.is_up && fellow.history == own->history && p.view_number <= fellow.view_number;
  });
}

}  // namespace hauberk::replica
