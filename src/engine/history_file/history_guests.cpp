#include "engine/history_file/history_guests.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

/// To one guest, before the next one, and what is to be written, has its turn.
constexpr std::size_t guest_turn_bytes = 1U << 20U;
/// Each write to a stream becomes a frame and wakes a thread, so small pieces are gathered up to this size.
constexpr std::size_t guest_chunk_bytes = 64U << 10U;
constexpr std::size_t guests_max = 16;
/// A guest that takes nothing for so long makes place for others.
constexpr auto guests_rest = 60s;
constexpr std::size_t claims_max = 64;
constexpr auto claims_checked_after = 500ms;

}  // namespace

void history_guests::serve(stream_links::stream_ptr to, const recovered_position& behind) {
  if (to->purpose() == stream_links::for_file_copy) return serve_copy(std::move(to), behind);
  const auto by = strand_.replica->current_view();
  const replica::status now = strand_.replica->current();
  const bool is_durable = by && by->keepers.is_on();  // then it may be waiting for this very node
  if (!by || !(is_durable ? now.is_committing : strand_.is_primary))
    return refuse(*to, errc::not_primary, "it is not in the primary component");
  if (!by->continues(behind))
    return refuse(*to, errc::refused,
                  "the history went on without position " + std::to_string(behind.position));
  const position_t first = file_.first();
  position_t last = std::min({file_.last_of(*by), file_.last_written(), now.released});
  if (!file_.kept().id.is_nil()) last = std::min(last, file_.stored_upto());
  if (first == 0 || behind.position + 1 < first || behind.position > last) {
    // What fills a gap here comes from nodes that the asker tries itself. Two that lack the same would wait
    // for each other, and be no keepers meanwhile.
    const bool may_have_it_soon = !file_.is_settled() && !file_.has_gap();
    // After a crash of all, the founder's file may lack what the asker's own file has. That one then only has
    // to hear that the group went on from its end.
    const bool is_rest_in_log = behind.position + 1 >= now.log_start && behind.position <= now.committed;
    if ((file_.is_settled() && !is_durable) || !is_rest_in_log)
      return refuse(*to, may_have_it_soon ? errc::window_full : errc::refused,
                    "its file has " + range_text(first, last));
    last = behind.position;
  }
  // The newest history of a durable group may come to nothing.
  begin(std::move(to), behind.position + 1, {is_durable ? by->history_at(last) : by->history, last});
}

// Reading begins before anything else can happen to the file, and fails if that is cut meanwhile.
void history_guests::serve_copy(stream_links::stream_ptr to, const recovered_position& behind) {
  const replica::file_state& kept = file_.kept();
  if (!file_.is_at_rest() || !kept.can_claim() || !kept.newest().continues(behind) ||
      behind.position + 1 < kept.first || behind.position >= kept.end.position)
    return refuse(*to, errc::refused, "its file has " + range_text(kept.first, kept.end.position));
  begin(std::move(to), behind.position + 1, kept.end);
}

void history_guests::begin(stream_links::stream_ptr to, position_t first, const recovered_position& upto) {
  if (!has_place_for(to->peer()))
    return refuse(*to, errc::window_full, "it is sending it to other nodes already");
  if (first <= upto.position)
    settings_.log(base::level::info, "sends " + to->peer() + " what it missed, from the history file: " +
                                         range_text(first, upto.position));
  to->set_past(upto);
  const auto one = std::make_shared<guest>(std::move(to), first, upto.position, strand_.now);
  guests_.push_back(one);
  keep_for(one->to->peer(), first, nullptr);
  file_.look([this, one](const history::ring* all) { serve_some(one, all); });
}

void history_guests::refuse(const byte_stream& whom, errc code, const std::string& why) {
  strand_.transport->close(whom.id(), error(code, settings_.name + " sends no history: " + why));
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

// ---- what the file keeps for them ----

void history_guests::keep_for_copy(const stream_links::stream_ptr& to) {
  keep_for(to->peer(), strand_.replica->current().delivered + 1, to);
}

// A node's newest request says what it still lacks.
void history_guests::keep_for(const std::string& name, position_t first,
                              const stream_links::stream_ptr& copy) {
  if (claims_.size() >= claims_max && !claims_.contains(name)) return;
  claims_[name] = {first, copy, copy ? copy->was_used : nullptr, strand_.now};
  keep_for_all();
}

void history_guests::keep_for_all() {
  const auto oldest = std::ranges::min_element(claims_, {}, [](const auto& one) { return one.second.first; });
  file_.keep_from(oldest == claims_.end() ? 0 : oldest->second.first);
}

// A joiner has links under its name during its copy, and others afterwards.
void history_guests::handle_time() {
  if (claims_.empty() || strand_.now < looks_at_) return;
  looks_at_ = strand_.now + claims_checked_after;
  for (auto at = claims_.begin(); at != claims_.end();) {
    auto& [name, one] = *at;
    const bool is_busy = is_served(name, one);
    const auto link = strand_.mesh->find(name);
    if (is_busy || link) one.seen_at = strand_.now;
    const bool is_gone = strand_.now > one.seen_at + 3 * settings_.replication.inactive_timeout;
    const bool is_refused = one.is_accepted && !*one.is_accepted;
    const bool is_over = !is_busy && (is_gone || is_refused || (link && has_caught_up(link->process)));
    at = is_over ? claims_.erase(at) : std::next(at);
  }
  keep_for_all();
}

bool history_guests::is_served(const std::string& name, const claim& of) const {
  if (const auto copy = of.copy.lock(); copy && copy->gives_state()) return true;
  return std::ranges::any_of(guests_, [&](const std::weak_ptr<guest>& each) {
    const auto one = each.lock();
    return one && one->to->peer() == name;
  });
}

/// It is a member with data, and the log has all that it lacks.
bool history_guests::has_caught_up(const uuid& process) const {
  const replica::view_ptr now = strand_.replica->current_view();
  const replica::member* member = now ? now->find_process(process) : nullptr;
  if (member == nullptr || member->arbitrator) return false;
  const position_t log_start = strand_.replica->current().log_start;
  return std::ranges::any_of(strand_.replica->member_statuses(), [&](const replica::member_status& one) {
    return one.seat.process == process && one.held != 0 && one.held + 1 >= log_start;
  });
}

// ---- the file's thread ----

void history_guests::serve_some(const std::shared_ptr<guest>& one, const history::ring* all) {
  const auto go_on = [this, one] {
    file_.look([this, one](const history::ring* now) { serve_some(one, now); });
  };
  for (std::size_t sent = 0; sent < guest_turn_bytes;) {
    fill_chunk(*one, all);
    if (one->chunk.empty()) return end_stream(*one);
    const auto count = one->to->write_some(one->chunk);
    if (!count) return;  // it has ended
    if (*count == 0) return one->to->call_when(byte_stream::wait::write, go_on);
    one->chunk.erase(one->chunk.begin(), one->chunk.begin() + static_cast<std::ptrdiff_t>(*count));
    one->moved_at = net::transport::now();
    sent += *count;
  }
  go_on();
}

void history_guests::fill_chunk(guest& one, const history::ring* all) {
  while (one.chunk.size() < guest_chunk_bytes && (!one.left.empty() || take_record(one, all))) {
    auto& piece = one.left.back();
    const auto part = piece.first(std::min(piece.size(), guest_chunk_bytes - one.chunk.size()));
    one.chunk.insert(one.chunk.end(), part.begin(), part.end());
    piece = piece.subspan(part.size());
    if (piece.empty()) one.left.pop_back();
  }
}

void history_guests::end_stream(guest& one) {
  if (one.failure) return static_cast<void>(one.to->close(one.failure->text));
  (void)one.to->finish(std::chrono::milliseconds(0));
  one.to->call_when(byte_stream::wait::finish, [keeps = one.to] {});
}

/// False: all records have been read, or the next one cannot be read.
bool history_guests::take_record(guest& one, const history::ring* all) {
  if (one.failure || one.from.is_done()) return false;
  auto record = one.from.next(all);
  if (!record) {
    one.failure = record.error();
    return false;
  }
  one.frames = history::frames_of(std::move(*record));
  for (const auto& frame : one.frames) {
    one.left.push_back(frame->head.bytes());
    for (const base::buffer& piece : frame->payload) one.left.push_back(piece.bytes());
  }
  std::ranges::reverse(one.left);
  return true;
}

}  // namespace hauberk::engine
