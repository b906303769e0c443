#include "engine/history_file/history_file.hpp"

#include <algorithm>
#include <filesystem>
#include <future>
#include <utility>
#include <variant>

#include "base/limits.hpp"
#include "engine/history_file/history_opening.hpp"
#include "replica/state/log.hpp"

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

constexpr base::duration rest_least = 1ms, looks_again = 100ms;
constexpr std::uint64_t batch_bytes_max = 8U << 20U;
/// On the way to a disk that is slow. What does not fit stays in the window; what leaves that is brought out
/// of other members' files.
constexpr std::uint64_t waiting_bytes_max = 32U << 20U;
/// Of one answer to a reader.
constexpr std::uint64_t turn_bytes = 1U << 20U;
constexpr auto ends_within = 2s;

std::uint64_t bytes_of(const replica::past& what) {
  std::uint64_t bytes = 64;
  for (const base::buffer& one : what.payloads) bytes += one.size() + sizeof one;
  return bytes;
}

}  // namespace

result<replica::past> history_range::next(const history::ring* all) {
  if (all == nullptr) return error(errc::bad_file, "the history file cannot be used any more");
  if (!from_) {
    if (all->first() == 0 || next_ < all->first() || next_ > all->last())
      return error(errc::refused, "the history file no longer has position " + std::to_string(next_));
    from_.emplace(all->read(next_));
  }
  auto record = from_->next();
  if (!record) return record.error();
  if (!*record || (*record)->first() > last_) return error(errc::refused, "the history file ends too early");
  next_ = (*record)->last() + 1;
  return next_ > last_ + 1 ? (*record)->until(last_) : std::move(**record);
}

class history_file::own_source final : public past_source {
 public:
  own_source(history_file& of, position_t first, const recovered_position& upto)
      : of_(of), range_(std::make_shared<history_range>(first, upto.position)), upto_(upto) {}

  [[nodiscard]] std::string name() const override { return of_.settings_.name; }
  [[nodiscard]] recovered_position brings() const override { return upto_; }
  void read(std::function<void(portion)> then) override {
    of_.look([range = range_, then = std::move(then)](const history::ring* all) {
      portion made;
      for (std::uint64_t bytes = 0; bytes < turn_bytes && !range->is_done();) {
        auto record = range->next(all);
        if (!record) {
          made.why = record.error();
          break;
        }
        bytes += bytes_of(*record);
        made.records.push_back(std::move(*record));
      }
      made.is_last = range->is_done();
      then(std::move(made));
    });
  }
  void close(const std::string&) override {}

 private:
  history_file& of_;
  const std::shared_ptr<history_range> range_;
  const recovered_position upto_;
};

bool history_file::open(replica::view_ptr decided, std::optional<position_t> end) {
  std::error_code unknown;
  writer_.note_delivered(settings_.recovered ? settings_.recovered->position : 0);
  if (settings_.arbitrator && !std::filesystem::exists(settings_.history_file, unknown))
    return false;  // it needs one only in a durable group
  return open_now(std::move(decided), end);
}

bool history_file::open_now(replica::view_ptr decided, std::optional<position_t> end) {
  if (settings_.history_file.empty() || (settings_.is_guest && !settings_.stands_in)) return false;
  const bool is_open = writer_.open(end, decided);
  if (is_from_later_run()) decided = nullptr;
  if (const history::ring* all = writer_.ring())
    opened_ = {std::move(decided), all->first(), all->last_message(), all->delivered(),
               writer_.readable_upto()};
  kept_ = writer_.state();
  fed_ = writer_.end();
  thread_.emplace(settings_.sockets.threads, "hauberk-history");
  ages_.push_back({fed_.position, net::transport::now()});
  use(settings_.replication.batch_delay);
  if (is_open) writer_.begin();
  return is_open;
}

replica::view_ptr history_file::adopt_own_line(const recovered_position& state) {
  const history::ring* const all = writer_.ring();
  const replica::view_ptr line =
      all != nullptr && kept_.id.is_nil() ? all->line_after(state.position) : nullptr;
  return opened_.decided = line && !state.history.is_nil() && line->continues(state) ? line : nullptr;
}

std::optional<replica::file_mark> history_file::last_filed() const {
  const history::ring* const all = writer_.ring();
  const replica::view_ptr newest = all != nullptr ? all->newest_view() : nullptr;
  if (!newest) return std::nullopt;
  return replica::file_mark{opened_.last_message, replica::outline_of(*newest)};
}

result<void> history_file::change_key(const std::string& key_file) {
  if (!writer_.is_open() || !thread_) return change_history_key(nullptr, key_file, settings_);
  const auto done = std::make_shared<std::promise<result<void>>>();
  auto answer = done->get_future();
  thread_->run([this, done, key_file] { done->set_value(writer_.change_key(key_file)); });
  while (answer.wait_for(looks_again) != std::future_status::ready)
    if (!writer_.is_open())
      return error(errc::closed, "the history file was closed while its key was changed");
  return answer.get();
}

void history_file::stop() {
  if (!thread_) return;
  const auto written = std::make_shared<std::promise<void>>();
  const bool was_open = writer_.close();
  thread_->run([written] { written->set_value(); });
  (void)written->get_future().wait_for(was_open ? ends_within : 0s);
  thread_->stop();
}

// ---- the strand ----

// Entries wait for so long, or until they fill a batch: one write for each would cost more than the group's
// own work. What waits when all nodes die is in no file, and an application may have made it durable.
base::duration history_file::rest() const {
  return strand_.now < hurries_until_ ? 0ms : std::max<base::duration>(rest_least, 2 * batch_delay_);
}

/// As the window counts them.
std::uint64_t history_file::delivered_bytes() const {
  return numbers_.count.delivered_bytes + numbers_.count.delivered_messages * replica::log::entry_bytes;
}

// A group remembers only its last bootstraps, so with nothing in common this node may merely be behind.
void history_file::forget(position_t shared) {
  const std::string parted =
      "this node has followed another history than its group, which was begun from a backup or from other "
      "data";
  const std::string forgotten = ". Or that was bootstrapped more than " +
                                std::to_string(base::limits::launches_max) +
                                " times while this node was away, and lacks nothing. If not,";
  forget_now(shared, parted + (shared == 0 ? forgotten : ":"));
}

void history_file::forget_behind_backup(position_t backup) {
  forget_now(
      backup,
      "this node's state is a restored backup, and its history file is newer. Unless other nodes still run,");
}

void history_file::save_left_out(position_t first, position_t last) {
  if (thread_) thread_->run([this, first, last] { writer_.save_left_out(first, last); });
}

void history_file::forget_now(position_t shared, const std::string& why) {
  if (!thread_) return;
  fed_ = {};
  opened_ = {};
  writer_.hide();
  if (!strand_.replica) {  // the thread has had no task yet
    writer_.forget(shared, why);
    kept_ = {};
    return;
  }
  const bool reports = is_keeper();
  if (reports) begin_work();
  thread_->run([this, shared, why, reports] {
    writer_.forget(shared, why);
    if (reports) report(0, {});
  });
}

void history_file::hurry() { hurries_until_ = strand_.now + 1s; }

bool history_file::is_behind() const { return waiting_bytes_ > waiting_bytes_max; }

void history_file::feed() {
  if (is_keeper()) {
    if (writer_.is_open() && gap_ == gap::none) take_as_keeper();
    return;
  }
  const std::uint64_t enough = history_batch_bytes(settings_);
  const bool is_due = strand_.now >= fed_at_ + rest() || delivered_bytes() - fed_bytes_ >= enough;
  if (!writer_.is_open() || !is_due || is_behind() || gap_ != gap::none) return;
  if (auto by = strand_.replica->current_view()) take(std::move(by));
}

void history_file::feed_rest() {
  if (is_keeper()) return feed();
  if (const auto by = strand_.replica->current_view(); by && writer_.is_open() && gap_ == gap::none)
    while (take(by)) continue;
}

bool history_file::take(replica::view_ptr by) {
  if (history::is_older(*by, opened_.decided)) {
    fed_at_ = strand_.now + looks_again;
    return false;
  }
  batch made{.by = std::move(by)};
  fed_at_ = strand_.now;
  fed_bytes_ = delivered_bytes();
  const bool is_cut = last_of(*made.by) != fed_.position;
  follow(*made.by);
  gather(made);
  if (made.records.empty() && !is_cut) return false;
  if (made.bytes >= batch_bytes_max) fed_at_ = {};  // there is more
  hand_over(std::move(made));
  return true;
}

// What the file only has to compare goes in one batch, however large: the next would begin with it again.
void history_file::gather(batch& to, std::optional<position_t> upto, position_t compared_upto) {
  while (to.bytes < batch_bytes_max || fed_.position < compared_upto) {
    auto one = strand_.replica->next_past(fed_.position, upto);
    if (!one) break;
    if (fed_.position != 0 && one->first() > fed_.position + 1 && !may_skip_) {
      gap_ = gap::found;
      break;
    }
    may_skip_ = false;
    add(to, std::move(*one));
  }
}

void history_file::take_brought(const replica::past& what, const replica::view_ptr& of,
                                std::optional<uuid> before) {
  if (!writer_.is_open()) return;
  // Only a view of the group shows whether the end of this file is lost. The rest is brought again after
  // that.
  const bool would_cut = brought_by_ != of && last_of(*of) != fed_.position;
  if (would_cut && !is_keeper() && !settings_.common.is_durable) return;
  // Only once: it knows nothing of the histories that the entries pass through.
  if (!is_keeper() && std::exchange(brought_by_, of) != of) follow(*of);
  if (before) writer_.note_delivered(strand_.replica->current().delivered);
  // A padding takes the place of a tail, and all that follows it goes on from there.
  const bool may_replace_tail = before && kept_.may_have_tail &&
                                what.first() > kept_.certain_of(fed_.position) &&
                                std::holds_alternative<replica::order_noop>(what.what.items.front());
  const bool may_differ = before && kept_.may_differ_from(what.first(), what.last(), what.what.entry_epoch);
  const bool is_known = what.last() <= fed_.position && !may_replace_tail && !may_differ;
  if (is_known || (fed_.position != 0 && what.first() > fed_.position + 1)) return;
  batch made{.by = of, .is_brought = true, .before = before};
  add(made, what);
  hand_over(std::move(made));
}

bool history_file::has_compared(const replica::past& what, const replica::view_ptr& of, const uuid& before) {
  if (!writer_.is_open() || !kept_.may_differ_from(what.first(), what.last(), what.what.entry_epoch))
    return true;
  const replica::boundary which{what.what.entry_epoch, what.first()};
  if (std::exchange(compared_, which) != which) take_brought(what, of, before);
  return is_at_rest();
}

recovered_position history_file::short_of(const recovered_position& state) const {
  const bool is_short = fed_.position != 0 && fed_.history == state.history && fed_.position < state.position;
  return writer_.is_open() && is_short ? fed_ : state;
}

/// What it has of another history is as good as gone.
void history_file::follow(const replica::view& by) {
  if (const position_t kept = last_of(by); kept != fed_.position) fed_ = {by.history, kept};
}

position_t history_file::last_of(const replica::view& by) const {
  if (kept_.id.is_nil()) return history::kept_by(by, fed_);
  const position_t shared = kept_.shared_with(by);
  return shared < kept_.first ? 0 : shared;
}

void history_file::add(batch& to, replica::past what) {
  // What is passed over may have the view that began another history.
  if (fed_.position == 0 || what.first() > fed_.position + 1)
    fed_.history = to.by->history_at(what.first() - 1);
  fed_ = {what.history_after(fed_.history), what.last()};
  to.bytes += bytes_of(what);
  to.records.push_back(std::move(what));
}

void history_file::note_age() {
  constexpr auto usual = 1min;
  while (ages_.size() > 1 && ages_[1].position < first()) ages_.pop_front();
  if (strand_.now >= ages_.back().at + std::max<base::duration>(usual, age() / 1000))
    ages_.push_back({fed_.position, strand_.now});
}

void history_file::hand_over(batch what) {
  note_age();
  waiting_bytes_ += what.bytes;
  const bool reports = is_keeper();
  if (reports) begin_work();
  const bool may_share_sync = reports && what.is_brought;
  if (may_share_sync) ++brought_waiting_;
  thread_->run([this, what = std::move(what), reports, may_share_sync]() mutable {
    const std::uint64_t bytes = what.bytes;
    const bool is_followed = what.is_followed = may_share_sync && --brought_waiting_ != 0;
    const auto began = net::transport::now();
    writer_.write(std::move(what));
    const bool was_behind = is_behind();
    waiting_bytes_ -= bytes;
    if (is_followed) return strand_.post([this] { work_ = {work_.count - 1, strand_.now, work_.warns_at}; });
    if (reports) return report(0, net::transport::now() - began);
    if (was_behind && !is_behind()) strand_.post([] {});  // it takes more
  });
}

void history_file::look(std::function<void(const history::ring*)> task) {
  thread_->run([this, task = std::move(task)] {
    task(writer_.ring());
    writer_.note_damage();
  });
}

void history_file::keep_from(position_t first) {
  if (!writer_.is_open() || settings_.spool_bytes == std::uint64_t{0} || !writer_.want_from(first)) return;
  thread_->run([this] { writer_.keep_wanted(); });
}

std::optional<recovered_position> history_file::take_gap() {
  if (!writer_.is_open() || gap_ != gap::found || !is_at_rest()) return std::nullopt;
  gap_ = gap::asked;
  if (!copied_from_.empty()) fed_ = start_of_copy();
  return fed_;
}

void history_file::note_filled(bool is_filled) {
  gap_ = gap::none;
  may_skip_ = std::exchange(copied_from_, {}).empty() && !is_filled;
}

recovered_position history_file::beyond(const recovered_position& from) const {
  if (!kept_.id.is_nil())
    return is_at_rest() && gap_ == gap::none ? kept_.stored_beyond(from) : recovered_position{};
  const auto& [decided, first, last_message, delivered, readable] = opened_;
  if (!writer_.is_open() || !decided || from.history.is_nil() || !decided->continues(from)) return {};
  // A founder may take a tail, since all others then compare their files with that.
  const position_t last = counts_last_views_ ? readable : last_message;
  const position_t upto = std::min({last_of(*decided), last, settings_.bootstraps() ? last : readable});
  if (from.position + 1 < first || upto <= from.position) return {};
  return {decided->history, upto};
}

std::pair<position_t, position_t> history_file::range_around(const recovered_position& point) const {
  const replica::view* line = kept_.can_claim() ? &kept_.newest() : opened_.decided.get();
  if (!writer_.is_open() || line == nullptr || point.history.is_nil() || !line->continues(point)) return {};
  const position_t last = last_of(*line);
  if (opened_.first == 0 || point.position < opened_.first || point.position > last) return {};
  return {opened_.first, last};
}

past_source_ptr history_file::source(const recovered_position& from, const recovered_position& upto) {
  return std::make_shared<own_source>(*this, from.position + 1, upto);
}

base::time_point history_file::next_deadline() const {
  const bool is_waiting = writer_.is_open() && !is_keeper() && !settings_.arbitrator && gap_ == gap::none &&
                          !is_behind() && !strand_.is_out && numbers_.count.group.committed > fed_.position &&
                          strand_.replica->current_view();
  return is_waiting ? std::max(fed_at_, strand_.now) + std::max(rest(), rest_least) : base::never;
}

}  // namespace hauberk::engine
