// The numbers that follow from the state of the replica, and the line that says for whom broadcasts wait.
#include "engine/status/numbers.hpp"

#include <utility>

namespace hauberk::engine {

void numbers::look() {
  const replica::status before = std::exchange(count.group, strand_.replica->current());
  const replica::status& now = count.group;
  if (before.is_throttled) count.throttled_time += strand_.now - looked_at_;
  looked_at_ = strand_.now;
  if (now.is_throttled && !before.is_throttled) ++count.throttled_times;
  if (now.waits_for != before.waits_for) {
    if (now.waits_for == settings_.meshing.self) ++count.awaited_times;
    const auto view = strand_.replica->newest_view();
    const replica::member* who = view ? view->find_process(now.waits_for) : nullptr;
    count.waits_for = who == nullptr ? "" : who->name;
  }
  tell_awaited();
}

void numbers::look_at_members() {
  const replica::view_ptr view = strand_.replica->current_view();
  count.members = view ? view->members.size() : 0;
  count.weight = own_weight();
  count.keepers = strand_.replica->keeper_statuses();
}

void numbers::note_quorum(bool is_primary) {
  if (strand_.is_primary && !is_primary) {
    lost_at_ = strand_.now;
  } else if (is_primary && lost_at_ != base::never) {
    count.outage_time.add(strand_.now - std::exchange(lost_at_, base::never));
  }
}

void numbers::publish_weight() {
  count.weight = own_weight();
  publish();
}

std::optional<std::uint8_t> numbers::own_weight() const {
  const replica::view_ptr view = strand_.replica->current_view();
  const replica::member* me = view ? view->find_process(settings_.meshing.self) : nullptr;
  return me != nullptr ? std::optional(me->weight_wanted) : std::nullopt;
}

// For whose application all wait, in words; not with every stumble. One wait is ordinary, as for a joiner.
// It is a warning if it lasts, or comes again.
void numbers::tell_awaited() {
  constexpr auto awaited_words_gap = std::chrono::seconds(10);
  const uuid& whom = count.group.waits_for;
  if (whom.is_nil()) awaited_ = {};
  if (whom == awaited_ || strand_.now < awaited_told_at_ + awaited_words_gap) return;
  const bool is_lasting =
      awaited_told_at_ != base::time_point{} && strand_.now < awaited_told_at_ + 3 * awaited_words_gap;
  if (is_lasting) awaited_ = whom;
  awaited_told_at_ = strand_.now;
  const std::string name = count.waits_for.empty() ? to_string(whom) : count.waits_for;
  settings_.log(
      is_lasting ? base::level::warning : base::level::info,
      "broadcasts wait: the application of " + name +
          " is further behind than gcs.fc_limit allows there (gcs.fc_policy=" +
          std::string(replica::flow_policy_names[static_cast<std::size_t>(guard_.current()->flow)]) + ")",
      {{"peer", name}});
}

}  // namespace hauberk::engine
