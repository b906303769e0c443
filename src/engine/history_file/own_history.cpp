#include "engine/history_file/own_history.hpp"

#include <algorithm>
#include <future>
#include <memory>
#include <utility>
#include <variant>

#include "base/limits.hpp"

namespace hauberk::engine {

void each_event(const replica::past& record, position_t first,
                const std::function<void(replica::message_event&)>& take_message,
                const std::function<void(replica::filler_event&)>& take_filler) {
  position_t at = record.first();
  auto payload = record.payloads.begin();
  for (const replica::order_item& item : record.what.items) {
    if (const auto* run = std::get_if<replica::order_run>(&item)) {
      for (std::uint32_t i = 0; i < run->count; ++i, ++at, ++payload) {
        replica::message_event message{at, run->sender, 0, *payload};
        if (at >= first) take_message(message);
      }
      continue;
    }
    const auto* view = std::get_if<replica::order_view>(&item);
    replica::filler_event filler{at++, view == nullptr ? nullptr : view->what};
    if (filler.position >= first) take_filler(filler);
  }
}

result<void> read_own(history_file& file, position_t first, position_t last,
                      const std::function<void(const replica::past&)>& take) {
  if (first > last) return {};
  const past_source_ptr source = file.source({uuid{}, first - 1}, {uuid{}, last});
  for (;;) {
    const auto answer = std::make_shared<std::promise<past_source::portion>>();
    auto answered = answer->get_future();
    source->read([answer](past_source::portion next) { answer->set_value(std::move(next)); });
    const past_source::portion portion = answered.get();
    for (const replica::past& record : portion.records) take(record);
    if (portion.why) return *portion.why;
    if (portion.is_last) return {};
  }
}

// The first view behind that position knows the history in which it stands. The new name is one from the
// middle of the list: the newest histories may yet come to nothing.
recovered_position by_newer_name(history_file& file, const replica::view_ptr& decided,
                                 const recovered_position& state) {
  const replica::view* line = file.kept().can_claim() ? &file.kept().newest() : decided.get();
  if (line == nullptr || line->forks.size() < base::limits::forks_max || state.history == line->history)
    return state;
  const auto middle = line->forks.begin() + std::ssize(line->forks) / 2;
  const auto own = std::ranges::find(line->forks, state.history, &recovered_position::history);
  const recovered_position renamed{middle->history, state.position};
  if (state.history.is_nil() || !line->continues(renamed)) return state;
  if (own != line->forks.end()) return own < middle && line->continues(state) ? renamed : state;
  replica::view_ptr next;
  const auto note = [&](const replica::filler_event& one) {
    if (!next) next = one.what;
  };
  (void)read_own(file, state.position + 1, file.last_of(*line), [&](const replica::past& record) {
    each_event(
        record, state.position + 1, [](const replica::message_event& /*one*/) {}, note);
  });
  return next && next->continues(state) ? renamed : state;
}

bool offer_replay(history_file& file, const recovered_position& recovered, const replay_hook& replay) {
  const std::pair<position_t, position_t> range = file.range_around(recovered);
  if (range.first == 0) return false;
  return replay([&](position_t first, const std::function<void(const replica::past&)>& take) {
    file.note_saved(std::max(first, range.first) - 1);  // it would read that again after another crash
    return read_own(file, std::max(first, range.first), range.second, take);
  });
}

}  // namespace hauberk::engine
