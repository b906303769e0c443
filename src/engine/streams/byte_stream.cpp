#include "engine/streams/byte_stream.hpp"

#include <algorithm>
#include <ratio>
#include <utility>

#include "base/format.hpp"
#include "engine/calls/waiting.hpp"

namespace hauberk::engine {
namespace {

/// One frame's share: small enough that a word of control never waits long behind it.
constexpr std::size_t chunk_bytes = 64 * 1024;
/// What one side keeps for a reader that is slow. Between these it is what 1 Gbit/s carries in a round trip.
constexpr std::uint64_t window_bytes_least = 2U << 20U, window_bytes_max = 16U << 20U,
                        window_bytes_per_us = 125;
/// On the way to a socket that is slow.
constexpr std::size_t queued_bytes_max = 1024 * 1024;
/// That are kept until the other side has them.
constexpr std::size_t unheard_parts_max = std::size_t{64} * 1024;

}  // namespace

// ---- the way out ----

void way_out::send(net::connection_id id, std::shared_ptr<const wire::encoded> frame) {
  const std::shared_lock hold(mutex_);
  if (to_ != nullptr) to_->send(id, {net::outgoing{std::move(frame), 0}});
}

void way_out::close(net::connection_id id, error why) {
  const std::shared_lock hold(mutex_);
  if (to_ != nullptr) to_->close(id, std::move(why));
}

void way_out::call_after(base::duration pause, std::function<void()> task) {
  const std::shared_lock hold(mutex_);
  if (to_ != nullptr) to_->call_after(pause, std::move(task));
}

bool way_out::log_error(const std::string& line) {
  const std::shared_lock hold(mutex_);
  if (to_ != nullptr) log_(base::level::error, line);
  return to_ != nullptr;
}

void way_out::shut() {
  const std::unique_lock hold(mutex_);
  to_ = nullptr;
}

// ---- a stream ----

byte_stream::byte_stream(std::shared_ptr<way_out> out, net::connection_id id, std::string peer,
                         std::string purpose, bool opened_here, const uuid& key)
    : out_(std::move(out)),
      peer_(std::move(peer)),
      purpose_(std::move(purpose)),
      opened_here_(opened_here),
      key_(key),
      is_taken_(opened_here),
      id_(id),
      window_bytes_(window_bytes_least) {
  ++out_->streams;
}

byte_stream::~byte_stream() {
  close({});
  --out_->streams;
}

net::connection_id byte_stream::id() const {
  const lock hold(mutex_);
  return id_;
}

std::string byte_stream::where() const { return "the stream '" + purpose_ + "' with " + peer_; }

void byte_stream::send(const wire::message& what) {
  wire::compression how;
  how.has_checksum = out_->has_checksum;
  auto frame = wire::encode(what, how);
  if (frame->is_bulk) queued_bytes_ += frame->bytes;
  out_->send(id_, std::move(frame));
}

/// Says how much may come, when that is worth a frame or the writer needs a sign of life; and that all was
/// read.
void byte_stream::tell_room() {
  if (broken_) return;  // the other side hears it when it goes on
  const bool has_all = has_end_ && came_.empty();
  const auto now = std::chrono::steady_clock::now();
  if (!has_all && read_ + window_bytes_ < granted_ + window_bytes_ / 4 && now < tells_room_at_) return;
  tells_room_at_ = now + std::chrono::milliseconds(100);
  granted_ = read_ + window_bytes_;
  send(room());
}

mesh::stream_room byte_stream::room() const {
  const bool may_be_first = is_asked_for_state_ && received_ == 0;  // that the other side gets
  return {granted_, has_end_ && came_.empty(), at_, received_, false, has_end_, may_be_first ? view_ : ""};
}

/// The application uses it: now the other side may begin.
void byte_stream::take() {
  if (std::exchange(is_taken_, true) || end_) return;
  *was_used = true;
  tell_room();
}

result<void> byte_stream::wait_taken(milliseconds timeout) {
  {
    lock hold(mutex_);
    wait_at_most(changed_, hold, timeout, [&] { return is_answered_ || end_; });
  }
  return take_or_end(timeout);
}

result<void> byte_stream::take_or_end(milliseconds after) {
  const turn hold(*this);
  if (is_answered_) return {};
  const error late(errc::timed_out,
                   fmt::format("{}: its application did not take it within {} ms", where(), after.count()));
  end(late, late);
  return *end_;
}

recovered_position byte_stream::brings() const {
  const lock hold(mutex_);
  return at_;
}

std::string byte_stream::view() const {
  const lock hold(mutex_);
  return view_;
}

bool byte_stream::has_failed() const {
  const lock hold(mutex_);
  return has_failed_;
}

error byte_stream::failed(error why) {
  has_failed_ = true;
  return why;
}

result<std::size_t> byte_stream::read(std::span<std::byte> into, milliseconds patience) {
  turn hold(*this);
  take();
  if (into.empty()) return std::size_t{0};
  const bool in_time =
      wait_at_most(changed_, hold, patience, [&] { return !came_.empty() || has_end_ || end_; });
  if (!in_time)
    return failed({errc::timed_out, fmt::format("{}: nothing came within {} ms", where(), patience.count())});
  if (came_.empty()) return has_end_ ? result<std::size_t>(std::size_t{0}) : failed(*end_);
  if (!end_) has_failed_ = false;  // it was only late
  const std::size_t count = came_.pop(into);
  read_ += count;
  if (!end_) tell_room();
  return count;
}

/// The bytes that may be sent now, at least one.
result<std::size_t> byte_stream::wait_room(lock& hold, milliseconds patience) {
  const bool in_time = wait_at_most(changed_, hold, patience, [&] {
    return (!broken_ && room_ > sent_ && queued_bytes_ < queued_bytes_max) || is_finished_ || end_;
  });
  if (end_) return failed(*end_);
  if (is_finished_) return error(errc::refused, where() + " was finished here: nothing can follow");
  if (in_time) return static_cast<std::size_t>(std::min<std::uint64_t>(room_ - sent_, chunk_bytes));
  // What was sent of this write is on its way: whoever does not know how much must not go on.
  const std::string cut_text = broken_ ? ", and its connection is broken: " + broken_->why.text : "";
  const error late(errc::timed_out, fmt::format("{}: the reader took nothing for {} ms{}", where(),
                                                patience.count(), cut_text));
  end(late, late);
  return failed(*end_);
}

/// Sends what there is room for, and with a rate a tenth of a second's share at most, so that it is even.
std::size_t byte_stream::send_part(std::span<const std::byte> bytes, std::size_t room) {
  std::size_t count = std::min(bytes.size(), room);
  if (bytes_per_second_ != 0) {
    count = std::min(count, static_cast<std::size_t>(std::max<std::uint64_t>(bytes_per_second_ / 10, 1)));
    next_at_ = std::chrono::steady_clock::now() +
               std::chrono::nanoseconds(count * std::nano::den / bytes_per_second_);
  }
  sent_ += count;
  base::buffer part = base::buffer::copy(bytes.first(count));
  if (is_lasting_) {
    unheard_.push_back(part);
    unheard_bytes_ += count;
    // A reader that never says what has come, or gets it in crumbs.
    if (unheard_bytes_ > 2 * window_bytes_ || unheard_.size() > unheard_parts_max) is_lasting_ = false;
  }
  if (!is_lasting_) {
    unheard_.clear();
    unheard_bytes_ = 0;
  }
  send(mesh::stream_data{std::move(part), false});
  return count;
}

result<void> byte_stream::write(std::span<const std::byte> bytes, milliseconds patience) {
  turn hold(*this);
  take();
  while (!bytes.empty()) {
    const auto room = wait_room(hold, patience);
    if (!room) return room.error();
    while (!end_ && bytes_per_second_ != 0 && std::chrono::steady_clock::now() < next_at_)
      changed_.wait_until(hold, next_at_);
    if (!end_ && !is_finished_ && !broken_) bytes = bytes.subspan(send_part(bytes, *room));
  }
  if (end_) return failed(*end_);
  return {};
}

result<std::size_t> byte_stream::write_some(std::span<const std::byte> bytes) {
  turn hold(*this);
  take();
  if (bytes.empty() || !may_write()) return std::size_t{0};
  const auto room = wait_room(hold, milliseconds(0));
  return room ? result<std::size_t>(send_part(bytes, *room)) : room;
}

result<void> byte_stream::finish(milliseconds patience) {
  turn hold(*this);
  take();
  if (!end_ && !std::exchange(is_finished_, true)) {
    if (!broken_) send(mesh::stream_data{{}, true});
    changed_.notify_all();
  }
  for (;;) {
    const std::uint64_t room = room_;
    const bool has_moved =
        wait_at_most(changed_, hold, patience, [&] { return was_read_ || end_ || room_ != room; });
    if (was_read_) return {};
    if (end_) return failed(*end_);
    if (!has_moved)
      return failed(error(errc::timed_out, where() +
                                               ": the reader has not read all of it, and took nothing for " +
                                               std::to_string(patience.count()) + " ms"));
  }
}

void byte_stream::set_rate(std::uint64_t bytes_per_second) {
  const turn hold(*this);
  bytes_per_second_ = bytes_per_second;
  next_at_ = {};
  changed_.notify_all();
}

bool byte_stream::close(const std::string& why) {
  const turn hold(*this);
  if (end_) return false;
  const std::string text = why.empty() ? std::string() : ": " + why;
  error told(errc::closed, "the application closed the stream" + text);
  if (has_end_ && came_.empty()) told = error(errc::ok, "the application has read all");
  if (!is_taken_)
    told = error(errc::refused, "the application does not take the stream '" + purpose_ + "'" + text);
  end(error(errc::closed, where() + " was closed here" + text), std::move(told));
  return true;
}

// ---- who does not wait in a call ----

byte_stream::turn::~turn() {
  if (!owns_lock()) return;
  std::array<std::function<void()>, 4> due;
  for (std::size_t i = 0; i < due.size(); ++i)
    if (of_.calls_[i] && of_.is_over(static_cast<wait>(i))) due[i].swap(of_.calls_[i]);
  unlock();
  for (const auto& then : due)
    if (then) then();
}

bool byte_stream::is_over(wait which) {
  if (end_) return true;
  switch (which) {
    case wait::taken:
      return is_answered_;
    case wait::read:
      return !came_.empty() || has_end_;
    case wait::write:
      return may_write();
    case wait::finish:
      return was_read_;
  }
  return true;
}

/// Where only the rate forbids it, it is looked at again when that allows it.
bool byte_stream::may_write() {
  if (is_finished_ || end_) return true;
  if (broken_ || room_ <= sent_ || queued_bytes_ >= queued_bytes_max) return false;
  const auto pause = next_at_ - std::chrono::steady_clock::now();
  if (bytes_per_second_ == 0 || pause <= std::chrono::steady_clock::duration::zero()) return true;
  if (!std::exchange(is_paced_, true))
    out_->call_after(pause, [weak = weak_from_this()] {
      const auto one = weak.lock();
      if (!one) return;
      const turn now(*one);
      one->is_paced_ = false;
    });
  return false;
}

void byte_stream::call_when(wait is_over, std::function<void()> then) {
  const turn now(*this);
  take();
  calls_[static_cast<std::size_t>(is_over)] = std::move(then);
}

// ---- its end, and what comes ----

/// `told` is for the other side.
void byte_stream::end(error why, error told) {
  if (end_) return;
  end_ = std::move(why);
  out_->close(id_, std::move(told));
  changed_.notify_all();
}

void byte_stream::break_off(const std::string& wrong) {
  end(error(errc::refused, where() + ": " + wrong), error(errc::refused, wrong));
}

// The window never shrinks, since room that was granted stays granted.
void byte_stream::handle_up(std::chrono::microseconds round_trip) {
  const turn hold(*this);
  window_bytes_ = std::clamp(static_cast<std::uint64_t>(round_trip.count()) * window_bytes_per_us,
                             window_bytes_, window_bytes_max);
  if (end_) return out_->close(id_, error(errc::closed, "nobody waits for this stream any more"));
  if (broken_) {
    granted_ = read_ + window_bytes_;
    mesh::stream_room first = room();
    first.goes_on = true;
    return send(first);
  }
  is_lasting_ = !key_.is_nil();
  if (is_taken_) tell_room();
}

void byte_stream::handle(net::connection_id from, const wire::message& what) {
  const turn hold(*this);
  if (end_ || from != id_) return;
  if (const auto* data = std::get_if<mesh::stream_data>(&what))
    hear(*data);
  else if (const auto* room = std::get_if<mesh::stream_room>(&what))
    hear(*room);
  else
    break_off("a stream carries nothing of the group");
  changed_.notify_all();
}

void byte_stream::hear(const mesh::stream_data& what) {
  received_ += what.bytes.size();
  if (has_end_) return break_off("something came after the end");
  if (received_ > granted_)
    return break_off(fmt::format("{} bytes came, there was room for {}", received_, granted_));
  came_.push(what.bytes.bytes());
  has_end_ = what.is_last;
  if (has_end_ && came_.empty()) tell_room();
}

void byte_stream::hear(const mesh::stream_room& what) {
  if (what.has_all && !is_finished_) return break_off("all was read, and there was no end yet");
  if (what.received > sent_) return break_off("more has come than was sent");
  if (is_lasting_) forget_sent(what.received);
  if (what.goes_on) send_again(what);
  if (end_) return;
  if (!std::exchange(is_answered_, true) && opened_here_) std::tie(at_, view_) = std::tie(what.at, what.view);
  room_ = std::max(room_, what.upto);
  was_read_ = was_read_ || what.has_all;
}

void byte_stream::handle_written(net::connection_id to, std::size_t bytes) {
  const turn hold(*this);
  if (to != id_) return;
  queued_bytes_ -= std::min(bytes, queued_bytes_);
  changed_.notify_all();
}

void byte_stream::handle_end(error why, bool told_by_peer) {
  const turn hold(*this);
  if (end_) return;
  const bool is_well = !why.code;
  if (is_well && told_by_peer && is_finished_) was_read_ = true;
  end_ = error(is_well ? make_error_code(errc::closed) : why.code, where() + " has ended: " + why.text);
  changed_.notify_all();
}

// ---- another connection ----

void byte_stream::forget_sent(std::uint64_t upto) {
  while (!unheard_.empty() && sent_ - unheard_bytes_ < upto) {
    base::buffer& first = unheard_.front();
    const std::uint64_t known = upto - (sent_ - unheard_bytes_);
    const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(known, first.size()));
    unheard_bytes_ -= count;
    if (count == first.size())
      unheard_.pop_front();
    else
      first = first.slice(count, first.size() - count);
  }
}

/// Only now may the other side be sent anything: what it has is known.
void byte_stream::send_again(const mesh::stream_room& what) {
  if (!broken_) return break_off("it goes on, and was not broken");
  if (what.received + unheard_bytes_ != sent_) return break_off("what is missing is gone");
  broken_.reset();
  for (const base::buffer& one : unheard_) send(mesh::stream_data{one, false});
  if (is_finished_ && !what.has_end) send(mesh::stream_data{{}, true});
  tell_room();  // what was read since this side told it
}

bool byte_stream::handle_break(net::connection_id which, const error& why) {
  const turn hold(*this);
  return which != id_ || break_now(why);
}

bool byte_stream::break_now(const error& why) {
  if (end_) return false;
  const auto now = std::chrono::steady_clock::now();
  if (!broken_) broken_ = {now, why};
  queued_bytes_ = 0;
  if (is_lasting_ && is_taken_ && is_answered_ && now - broken_->since < broken_max) return true;
  const error cause = broken_->why;
  end(error(cause.code, where() + " has ended: " + cause.text), cause);
  return false;
}

bool byte_stream::is_broken() const {
  const lock hold(mutex_);
  return broken_.has_value() && !end_;
}

bool byte_stream::move_to(net::connection_id other) {
  const turn hold(*this);
  if (!end_) id_ = other;
  return !end_;
}

std::optional<net::connection_id> byte_stream::go_on(net::connection_id over) {
  const turn hold(*this);
  // The connection that it had may still seem to work here.
  if (!break_now(error(errc::closed, "the other side has another connection"))) return std::nullopt;
  return std::exchange(id_, over);
}

void byte_stream::set_state(recovered_position at, std::string view) {
  const lock hold(mutex_);
  view_ = std::move(view);
  at_ = at;
  is_asked_for_state_ = true;
}

void byte_stream::set_past(recovered_position upto) {
  const lock hold(mutex_);
  at_ = upto;
}

byte_stream::progress byte_stream::progress_now() const {
  const lock hold(mutex_);
  const bool is_all_read = opened_here_ ? has_end_ && read_ == received_ : was_read_;
  return {read_ + sent_, std::chrono::steady_clock::now() - opened_at_, end_ || is_all_read};
}

bool byte_stream::gives_state() const {
  const lock hold(mutex_);
  return is_asked_for_state_ && !end_;
}

}  // namespace hauberk::engine
