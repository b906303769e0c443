#include "tool/admin/verdicts.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>

namespace hauberk::tool {
namespace {

// A write set is too old only behind an admitting view or a skip that it has not seen, or a whole generation
// of the certifier's index (`wsrep::index_limits`). These are half of one.
constexpr position_t young_positions = 16'384;
constexpr std::uint64_t young_paths = 500'000;

}  // namespace

void verdicts::take(position_t at, const base::seat_id& sender, const server_message& message) {
  const wsrep::wire::Message& said = message.fields;
  hear(said);
  if (said.has_skip()) {
    skip(at, said.skip());
    horizon_ = at;
  }
  if (said.has_vote()) count(said.vote());
  if (message.is_note()) return;
  const bool is_change = (said.flags() & server_message::isolated) != 0;
  const bool is_tested = !is_change && (said.flags() & server_message::rolls_back) == 0;
  const source by = is_change ? source() : source(sender, said.lapses());
  const bool is_young = said.seen() >= horizon_ && at - said.seen() < young_positions;
  const bool has_met_none = said.seen() >= (by == last_source_ ? last_touch_of_others_ : last_touch_);
  waiting_.emplace_back(
      at, write_set{.at = at,
                    .flags = said.flags(),
                    .name = {said.server(), said.transaction()},
                    .is = !is_tested || (is_young && has_met_none) ? verdict::passed : verdict::unknown,
                    .may_be_resent = !is_young,
                    .decision = said.has_ddl() ? std::optional(verdict::unknown) : std::nullopt});
  if (std::exchange(last_source_, by) != by) last_touch_of_others_ = last_touch_;
  last_touch_ = at;
  paths_ += static_cast<std::uint64_t>(said.shared_size() + said.reference_size() + said.update_size() +
                                       said.exclusive_size());
  if (paths_ < young_paths) return;
  paths_ = 0;
  horizon_ = at;
}

void verdicts::take(position_t at, membership view, std::optional<std::uint64_t> admits) {
  waiting_.emplace_back(at, std::move(view));
  if (!admits) return;
  admitting_view_ = admits;
  horizon_ = at;
}

void verdicts::hear(const wsrep::wire::Message& said) {
  std::vector<position_t> refused;
  std::inclusive_scan(said.refused().begin(), said.refused().end(), std::back_inserter(refused), std::plus(),
                      said.told_after());
  auto one = std::ranges::upper_bound(waiting_, said.told_after(), {}, &std::pair<position_t, entry>::first);
  for (; one != waiting_.end() && one->first <= said.told_upto(); ++one)
    if (auto* const set = std::get_if<write_set>(&one->second))
      set->is = std::ranges::binary_search(refused, set->at) ? verdict::refused : verdict::passed;
}

// If its origin is gone before it has decided, the first vote of another server tells what they did.
void verdicts::count(const wsrep::wire::DdlVote& vote) {
  const bool is_result = vote.kind() == wsrep::wire::DdlVote::RESULT;
  const auto found =
      std::ranges::lower_bound(waiting_, vote.change(), {}, &std::pair<position_t, entry>::first);
  auto* const ddl = found == waiting_.end() ? nullptr : std::get_if<write_set>(&found->second);
  if (ddl == nullptr || ddl->at != vote.change()) return;
  if (ddl->decision == verdict::unknown)
    ddl->decision =
        is_result || vote.kind() == wsrep::wire::DdlVote::RUN ? verdict::passed : verdict::refused;
  if (is_result) ddl->successes_over_failures += vote.has_failed() && !vote.is_partial() ? -1 : 1;
}

// It counts unless a server was admitted behind the view that it names. It also voids earlier skips.
void verdicts::skip(position_t at, const wsrep::wire::Skip& said) {
  if (admitting_view_ && admitting_view_ != said.view()) return;
  for (auto& [position, one] : waiting_) {
    auto* const set = std::get_if<write_set>(&one);
    if (set == nullptr) continue;
    const bool is_within = position >= said.from();
    if (!admitting_view_)
      set->may_be_void = set->may_be_void || is_within;
    else if (is_within || set->voided_by >= said.from())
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
