#include "startup/facts.hpp"

namespace hauberk::startup {
namespace {

/// Arbitrators with more weight than this node could admit a member without it.
bool has_only_data_member(const replica::view_ptr& in, const std::string& name) {
  if (!in) return true;
  int lead = 0;
  for (const replica::member& one : in->members) {
    if (one.name != name && !one.arbitrator) return false;
    lead += one.arbitrator ? -one.weight : one.weight;
  }
  return lead >= 0;
}

}  // namespace

// By seat, since this node may have had another name.
std::set<std::string> former_peers(const replica::record& known, const std::string& name) {
  std::set<std::string> others;
  for (const replica::view_ptr& last : {known.decided, known.pending}) {
    if (!last) continue;
    for (const replica::member& one : last->members)
      if (one.name != name && !known.has(one.seat)) others.insert(one.name);
  }
  return others;
}

bool facts::was_always_alone() const {
  const replica::record& known = before.known;
  const bool has_lost_nobody = !known.is_empty() && known.departures.empty();
  return has_lost_nobody && has_only_data_member(known.decided, name) &&
         has_only_data_member(known.pending, name);
}

bool past::is_all_in(const recovered_position& state) const {
  if (last_message == 0) return state == left_at;
  const bool is_between = state.position >= last_message && state.position <= left_at.position;
  return state.history == left_at.history && is_between;
}

}  // namespace hauberk::startup
