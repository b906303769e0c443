#include "engine/history_guests.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

/// To one guest, before the next one, and what is to be written, has its turn.
constexpr std::size_t guest_turn_bytes = 1U << 20U;
constexpr std::size_t guests_max = 16;
/// A guest that takes nothing for so long makes place for others.
constexpr auto guests_rest = 60s;

}  // namespace

void history_guests::serve(stream_links::stream_ptr to, const recovered_position& behind) {
  const auto by = strand_.replica->current_view();
  const auto refuse = [&](errc code, const std::string& why) {
    strand_.transport->close(to->id(), error(code, settings_.name + " sends no history: " + why));
  };
  if (!strand_.is_primary || !by) return refuse(errc::not_primary, "it is not in the primary component");
  if (!by->continues(behind))
    return refuse(errc::refused, "the history went on without position " + std::to_string(behind.position));
  const position_t first = file_.first();
  position_t last = std::min(file_.last_of(*by), file_.last_written());
  if (first == 0 || behind.position + 1 < first || behind.position > last) {
    if (file_.is_settled() || !is_log_behind(behind.position))
      return refuse(file_.is_settled() ? errc::refused : errc::window_full,
                    "its file has " + range_text(first, last));
    last = behind.position;
  }
  if (!has_place_for(to->peer())) return refuse(errc::window_full, "it is sending it to other nodes already");
  settings_.log(base::level::info, "sends " + to->peer() + " what it missed, from the history file: " +
                                       range_text(behind.position + 1, last));
  to->set_past({by->history, last});
  const auto one = std::make_shared<guest>(std::move(to), behind.position + 1, last, strand_.now);
  guests_.push_back(one);
  file_.keep_for(std::shared_ptr<const history_range>(one, &one->from));
  file_.look([this, one](const history::ring* all) { serve_some(one, all); });
}

// After a crash of all, the founder's file may lack what the asker's own file has. That one then only has to
// hear that the group went on from its end.
bool history_guests::is_log_behind(position_t at) const {
  const replica::status now = strand_.replica->current();
  return at + 1 >= now.log_start && at <= now.committed;
}

/// One for each name, and none that has stopped reading.
bool history_guests::has_place_for(const std::string& name) {
  std::erase_if(guests_, [&](const std::weak_ptr<guest>& each) {
    const auto one = each.lock();
    if (!one) return true;
    const bool is_over = one->to->peer() == name || strand_.now > one->moved_at.load() + guests_rest;
    if (is_over) one->to->close("another one takes its place");
    return is_over;
  });
  return guests_.size() < guests_max;
}

// ---- the file's thread ----

void history_guests::serve_some(const std::shared_ptr<guest>& one, const history::ring* all) {
  const auto go_on = [this, one] {
    file_.look([this, one](const history::ring* now) { serve_some(one, now); });
  };
  for (std::size_t sent = 0; sent < guest_turn_bytes;) {
    if (one->left.empty() && !take_record(*one, all)) return;
    auto& next = one->left.back();
    const auto count = one->to->write_some(next);
    if (!count) return;  // it has ended
    if (*count == 0) return one->to->call_when(byte_stream::wait::write, go_on);
    next = next.subspan(*count);
    if (next.empty()) one->left.pop_back();
    one->moved_at = net::transport::now();
    sent += *count;
  }
  go_on();
}

/// False: there is no more, and its stream has been told so.
bool history_guests::take_record(guest& one, const history::ring* all) {
  if (one.from.is_done()) {
    (void)one.to->finish(std::chrono::milliseconds(0));
    one.to->call_when(byte_stream::wait::finish, [keeps = one.to] {});
    return false;
  }
  auto record = one.from.next(all);
  if (!record) {
    one.to->close(record.error().text);
    return false;
  }
  one.frames = history::frames_of(std::move(*record));
  for (const auto& frame : one.frames) {
    one.left.push_back(frame->head.bytes());
    for (const base::buffer& piece : frame->payload) one.left.push_back(piece.bytes());
  }
  std::erase_if(one.left, [](const auto& piece) { return piece.empty(); });
  std::ranges::reverse(one.left);
  return true;
}

}  // namespace hauberk::engine
