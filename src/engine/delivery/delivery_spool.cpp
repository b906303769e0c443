#include "engine/delivery/delivery_spool.hpp"

#include <algorithm>
#include <system_error>
#include <utility>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

/// Less than this stays in memory; while one batch is written, the next one grows up to the maximum.
constexpr std::uint64_t write_bytes_min = 256U << 10U, write_bytes_max = 2U << 20U;
constexpr std::size_t write_entries_max = 8192;
/// Views and other events that are no messages stay in memory.
constexpr std::size_t unwritten_max = 65536;
/// The log does not mention a smaller spool.
constexpr std::uint64_t told_bytes_min = 4U << 20U;
constexpr std::uint64_t unlimited = std::uint64_t{1} << 62U;
constexpr auto writes_again_after = 200ms;
constexpr auto tells_full_again_after = 60s;

std::uint64_t bytes_of(const batch& events) {
  std::uint64_t bytes = events.items.size() * sizeof(item);
  for (const item& one : events.items)
    if (const auto* message = std::get_if<message_item>(&one)) bytes += message->payload.size();
  return bytes;
}

std::uint64_t remainder_of(std::uint64_t from, std::uint64_t part) { return from - std::min(from, part); }

}  // namespace

// Without limit where nobody is to wait for this application. Otherwise the backlog stays in the log, where
// flow control counts it. A member that is about to be demoted needs room for the view that says so.
std::uint64_t delivery_spool::growth_allowed() const {
  if (settings_.history_file.empty() || settings_.spool_bytes == std::uint64_t{0} || settings_.arbitrator)
    return 0;
  if (is_desynced_ || is_reforming_) return unlimited;
  const replica::view_ptr view = strand_.replica->current_view();
  const replica::member* me = view ? view->find_process(settings_.meshing.self) : nullptr;
  if (me == nullptr) return 0;
  const std::uint64_t backlog = strand_.replica->current().backlog_bytes,
                      quarter = settings_.replication.window_bytes / 4;
  if (me->weight == 0) return is_in_use_ || backlog > quarter ? unlimited : 0;
  return policy_ == replica::flow_policy::demote ? remainder_of(backlog, 3 * quarter) : 0;
}

delivery::room delivery_spool::room_left() const {
  if (!is_in_use_ || delivery_.is_unbounded()) return delivery_.room_left();
  if (unwritten_.size() >= unwritten_max) return {};
  // A write that fails gives its events back, so they count until they are in the file.
  const std::uint64_t bytes = std::min({remainder_of(write_bytes_max, newest_bytes_),
                                        remainder_of(2 * write_bytes_max, newest_bytes_ + writing_bytes_),
                                        remainder_of(allowed_bytes_, bytes_)});
  return {remainder_of(write_entries_max, newest_.items.size() + delivery_.staged().size()),
          remainder_of(bytes, delivery_.staged_bytes() + delivery_.staged().size() * sizeof(item))};
}

bool delivery_spool::publish(bool starved) {
  if (failure_) {
    (void)delivery_.take_staged();
    if (!std::exchange(has_ended_, true))
      delivery_.stage(replica::farewell_event{errc::bad_file, failure_->text});
    return delivery_.publish(false);
  }
  if (!is_in_use_) {
    if (!delivery_.publish(starved)) return false;
    allowed_bytes_ = starved && delivery_.is_full() ? growth_allowed() : 0;
    is_in_use_ = allowed_bytes_ != 0;
    return !is_in_use_;
  }
  take_staged();
  fill_queue();
  if (!is_in_use_) return delivery_.publish(starved);
  write();
  read();
  // The application wakes the strand for what is ready in memory, the file's thread for everything else.
  const bool is_ready = oldest_ || (batches_in_file_ == 0 && writing_bytes_ == 0);
  return delivery_.publish(is_ready) && !(starved && has_room());
}

// Streams and warnings have no position, and do not wait behind the others.
void delivery_spool::take_staged() {
  batch staged = delivery_.take_staged();
  const auto overtakes = [](const item& one) {
    return std::holds_alternative<stream_item>(one) || std::holds_alternative<expiry_item>(one);
  };
  for (item& one : staged.items)
    if (overtakes(one)) delivery_.stage(std::move(one));
  std::erase_if(staged.items, overtakes);
  const std::uint64_t bytes = bytes_of(staged);
  bytes_ += bytes;
  newest_bytes_ += bytes;
  newest_.append(std::move(staged));

  // Room that the application has made stays allowed.
  allowed_bytes_ = std::max(allowed_bytes_ < unlimited ? allowed_bytes_ : 0, bytes_ + growth_allowed());
}

void delivery_spool::fill_queue() {
  if (delivery_.is_full()) return;
  if (oldest_) return deliver(*std::exchange(oldest_, std::nullopt));
  if (batches_in_file_ != 0 || writing_bytes_ != 0) return;
  deliver(std::exchange(newest_, {}));
  newest_bytes_ = 0;
  is_in_use_ = false;
  if (std::exchange(is_told_, false))
    settings_.log(base::level::info, "the application has caught up with the spool, which is empty again");
}

// For four bytes that the application takes, three may come in. So a member that others wait for catches up,
// and they go on meanwhile.
void delivery_spool::deliver(batch events) {
  const std::uint64_t bytes = bytes_of(events);
  bytes_ -= bytes;
  if (allowed_bytes_ < unlimited) allowed_bytes_ = remainder_of(allowed_bytes_, bytes / 4);
  delivery_.stage_all(std::move(events));
}

result<void> delivery_spool::start_thread() {
  try {
    if (!thread_) thread_.emplace(settings_.sockets.threads, "hauberk-spool");
  } catch (const std::system_error& why) {
    return error(errc::bad_file, std::string("no thread can be started for the spool: ") + why.what());
  }
  return {};
}

void delivery_spool::page_out_soon(const replica::page_out& what) {
  if (!settings_.pages_payloads_out || !start_thread()) return;
  ++page_outs_waiting_;
  thread_->run([this, what] {
    --page_outs_waiting_;
    pager_of(settings_)(what.stretches, what.total);
  });
}

void delivery_spool::write() {
  if (writing_bytes_ != 0 || newest_bytes_ < write_bytes_min || strand_.now < writes_again_at_) return;
  if (const auto started = start_thread(); !started) return note_full(started.error().text);
  writing_bytes_ = std::exchange(newest_bytes_, 0);
  thread_->run([this, events = std::make_shared<batch>(std::exchange(newest_, {}))] {
    strand_.post([this, events, how = batches_.push(*events)] { handle_written(std::move(*events), how); });
  });
}

void delivery_spool::handle_written(batch events, const result<void>& how) {
  writing_bytes_ = 0;
  if (failure_) return;
  if (!how) {
    events.append(std::move(newest_));
    newest_ = std::move(events);
    newest_bytes_ = bytes_of(newest_);
    return note_full(how.error().text);
  }
  ++batches_in_file_;
  for (item& one : events.items)
    if (!std::holds_alternative<message_item>(one)) unwritten_.push_back(std::move(one));
  if (bytes_ >= told_bytes_min && !std::exchange(is_told_, true))
    settings_.log(base::level::info,
                  "the application is behind: what it has not taken waits in a spool beside " +
                      settings_.history_file + " (gcache.spool_size)");
}

void delivery_spool::note_full(const std::string& why) {
  writes_again_at_ = strand_.now + writes_again_after;
  if (full_told_at_ != base::never && strand_.now < full_told_at_ + tells_full_again_after) return;
  full_told_at_ = strand_.now;
  settings_.log(
      base::level::warning,
      why +
          ". Until this node has caught up, the others wait for it, or they go on and it may need a "
          "copy of the state");
}

void delivery_spool::read() {
  if (is_reading_ || oldest_ || batches_in_file_ == 0) return;
  is_reading_ = true;
  thread_->run([this] {
    strand_.post([this, events = std::make_shared<result<batch>>(batches_.pop())] {
      handle_read(std::move(*events));
    });
  });
}

void delivery_spool::handle_read(result<batch> events) {
  is_reading_ = false;
  --batches_in_file_;
  if (!events) {
    failure_ =
        error(errc::bad_file, events.error().text +
                                  "; this member has left the group, since it has lost events that its "
                                  "application has not taken: check the disk, and restart it");
    thread_->run([this] { file_.release(history::spool::everything); });
    return strand_.give_up(errc::bad_file, failure_->text);
  }
  for (item& one : events->items) {
    if (std::holds_alternative<message_item>(one)) continue;
    one = std::move(unwritten_.front());
    unwritten_.pop_front();
  }
  oldest_ = std::move(*events);
}

}  // namespace hauberk::engine
