#include "engine/history_file/own_history.hpp"

#include <algorithm>
#include <future>
#include <memory>
#include <utility>
#include <variant>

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

bool offer_replay(history_file& file, const recovered_position& recovered, const replay_hook& replay) {
  const std::pair<position_t, position_t> range = file.range_around(recovered);
  if (range.first == 0) return false;
  return replay([&](position_t first, const std::function<void(const replica::past&)>& take) {
    file.note_saved(std::max(first, range.first) - 1);  // it would read that again after another crash
    return read_own(file, std::max(first, range.first), range.second, take);
  });
}

}  // namespace hauberk::engine
