#include "tool/admin/verdicts.hpp"

#include <algorithm>

namespace hauberk::tool {
namespace {

// A write set is too old only behind an admitting view or a skip that it has not seen, or a whole generation
// of the certifier's index (`wsrep::index_limits`). These are half of one.
constexpr position_t young_positions = 16'384;
constexpr std::uint64_t young_paths = 500'000;

}  // namespace

void verdicts::take(position_t at, const base::seat_id& sender, const server_message& said) {
  hear(said);
  if (said.skips_from != 0) {
    skip(at, said);
    horizon_ = at;
  }
  if (said.vote) count(*said.vote);
  if (said.is_note()) return;
  const bool is_change = (said.flags & server_message::isolated) != 0;
  const bool is_tested = !is_change && (said.flags & server_message::rolls_back) == 0;
  const source by = is_change ? source() : source(sender, said.lapses);
  const bool is_young = said.seen >= horizon_ && at - said.seen < young_positions;
  const bool has_met_none = said.seen >= (by == last_source_ ? last_touch_of_others_ : last_touch_);
  waiting_.emplace_back(
      at, write_set{.at = at,
                    .flags = said.flags,
                    .name = {std::string(said.server), said.transaction},
                    .is = !is_tested || (is_young && has_met_none) ? verdict::passed : verdict::unknown,
                    .may_be_resent = !is_young,
                    .decision = said.needs_votes ? std::optional(verdict::unknown) : std::nullopt});
  note_touch(at, by);
  paths_ += said.paths;
  if (paths_ < young_paths) return;
  paths_ = 0;
  horizon_ = at;
}

void verdicts::note_touch(position_t at, const source& by) {
  if (std::exchange(last_source_, by) != by) last_touch_of_others_ = last_touch_;
  last_touch_ = at;
}

void verdicts::take(position_t at, membership view, std::optional<std::uint64_t> admits) {
  waiting_.emplace_back(at, std::move(view));
  if (!admits) return;
  admitting_view_ = admits;
  horizon_ = at;
}

void verdicts::hear(const server_message& said) {
  auto one = std::ranges::upper_bound(waiting_, said.told_after, {}, &std::pair<position_t, entry>::first);
  for (; one != waiting_.end() && one->first <= said.told_upto; ++one)
    if (auto* const set = std::get_if<write_set>(&one->second))
      set->is = std::ranges::binary_search(said.refused, set->at) ? verdict::refused : verdict::passed;
}

// If its origin is gone before it has decided, the first vote of another server tells what they did.
void verdicts::count(const server_message::ddl_vote& vote) {
  using ddl_vote = server_message::ddl_vote;
  const auto found =
      std::ranges::lower_bound(waiting_, vote.change, {}, &std::pair<position_t, entry>::first);
  auto* const ddl = found == waiting_.end() ? nullptr : std::get_if<write_set>(&found->second);
  if (ddl == nullptr || ddl->at != vote.change) return;
  if (ddl->decision == verdict::unknown)
    ddl->decision =
        vote.is == ddl_vote::run || vote.is == ddl_vote::result ? verdict::passed : verdict::refused;
  if (vote.is == ddl_vote::result)
    ddl->successes_over_failures += vote.has_failed && !vote.is_partial ? -1 : 1;
}

// It counts unless a server was admitted behind the view that it names. It also voids earlier skips.
void verdicts::skip(position_t at, const server_message& said) {
  if (admitting_view_ && admitting_view_ != said.skip_view) return;
  for (auto& [position, one] : waiting_) {
    auto* const set = std::get_if<write_set>(&one);
    if (set == nullptr) continue;
    const bool is_within = position >= said.skips_from;
    if (!admitting_view_)
      set->may_be_void = set->may_be_void || is_within;
    else if (is_within || set->voided_by >= said.skips_from)
      set->voided_by = is_within ? at : 0;
  }
}

std::optional<verdicts::entry> verdicts::next(bool is_at_end) {
  if (waiting_.size() <= (is_at_end ? 0 : waiting_max)) return std::nullopt;
  entry oldest = std::move(waiting_.front().second);
  waiting_.pop_front();
  if (auto* const set = std::get_if<write_set>(&oldest)) {
    if (set->decision) set->is = set->successes_over_failures < 0 ? verdict::refused : *set->decision;
    if (set->may_be_void && set->is == verdict::passed) set->is = verdict::unknown;
    if (set->voided_by != 0) set->is = verdict::refused;
  }
  return oldest;
}

}  // namespace hauberk::tool
