#include "replica/ordering/announcement.hpp"

#include "base/limits.hpp"

namespace hauberk::replica {

namespace {
constexpr std::size_t item_bytes = 48;  ///< of a run, a seat or a fork in a frame, at most

// At most so much of a frame's head; of what is largest, a view, one alone fits.
std::size_t bytes_of(const view& v) {
  std::size_t bytes = item_bytes * (2 + v.joined.size() + v.dead.size() + v.removed.size() + v.forks.size() +
                                    v.launches.size());
  bytes += v.policy.text.size() + v.policy.prepared.size() + v.policy.words.size() + 10 * item_bytes;
  for (const ban& b : v.bans) bytes += item_bytes + b.name.size() + b.by.size() + b.text.size();
  for (const auto* members : {&v.members, &v.left, &v.lost, &v.evicted}) {
    for (const member& m : *members)
      bytes += 2 * item_bytes + m.name.size() + m.address.size() + m.card.size();
  }
  return bytes;
}
}  // namespace

order make_order(const member_state& my, position_t first, position_t last) {
  order m;
  std::size_t bytes = item_bytes;
  m.epoch = my.epoch();
  m.first = first;
  m.previous_epoch = my.log.epoch_at(first - 1);
  m.entry_epoch = my.log.at(first).epoch;
  const entry* before = nullptr;  // the end of the last run
  for (position_t at = first; at <= last && m.items.size() < base::limits::order_items_max; ++at) {
    const entry& e = my.log.at(at);
    if (e.epoch != m.entry_epoch) break;
    if (before != nullptr && e.what == kind::message && e.sender == before->sender &&
        e.sequence == before->sequence + 1) {
      ++std::get<order_run>(m.items.back()).count;
      before = &e;
      continue;
    }
    before = e.what == kind::message ? &e : nullptr;
    bytes += e.what == kind::view   ? bytes_of(*my.log.view_at(at))
             : e.what == kind::noop ? item_bytes * (1 + my.log.dead_at(at).size())
                                    : item_bytes;
    if (bytes > base::limits::frame_head_bytes_max && !m.items.empty()) break;
    if (e.what == kind::view) {
      m.items.emplace_back(order_view{my.log.view_at(at)});
    } else if (e.what == kind::noop) {
      m.items.emplace_back(order_noop{my.log.dead_at(at)});
    } else {
      m.items.emplace_back(order_run{my.senders[e.sender].seat, e.sequence, 1});
    }
  }
  return m;
}

}  // namespace hauberk::replica
