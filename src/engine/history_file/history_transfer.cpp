#include "engine/history_file/history_transfer.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/format.hpp"
#include "engine/delivery/page_out.hpp"
#include "engine/streams/donors.hpp"
#include "history/past.hpp"
#include "history/store.hpp"

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

/// So long it asks again where somebody may still come who has it, or have it later.
constexpr auto waits_least = 15s, asks_again = 1s;
/// A donor that has taken the stream and brings nothing for so long is given up.
constexpr auto patience = 30s;
/// The same for one that brings bytes, and no whole record: the largest payload over a slow link.
constexpr auto record_patience = 10min;
/// Read from a stream in one turn, if so much has arrived: each turn goes to the worker's thread and back.
constexpr std::size_t portion_bytes = 1U << 20U;

/// Another member, over a stream.
class member_source final : public past_source, public std::enable_shared_from_this<member_source> {
 public:
  member_source(net::worker& worker, stream_links::stream_ptr from, base::pager page_out)
      : worker_(worker),
        stream_(std::move(from)),
        reader_(base::limits::payload_bytes_max, std::move(page_out)) {}

  [[nodiscard]] std::string name() const override { return stream_->peer(); }
  [[nodiscard]] recovered_position brings() const override { return stream_->brings(); }
  void read(std::function<void(portion)> then) override {
    stream_->call_when(byte_stream::wait::read, [self = shared_from_this(), then] {
      self->worker_.run([self, then] { then(self->take()); });
    });
  }
  void close(const std::string& why) override { stream_->close(why); }

 private:
  portion take();

  net::worker& worker_;
  const stream_links::stream_ptr stream_;
  history::past_reader reader_;  ///< of the worker's thread
};

/// There is something to read, or an end.
past_source::portion member_source::take() {
  portion made;
  for (std::size_t bytes = 0; bytes < portion_bytes && !made.why;) {
    const std::span<std::byte> space = reader_.space();
    const auto count = stream_->read(space, std::chrono::milliseconds(0));
    if (!count) {
      // A later read may only have found nothing. If the stream has ended, the next turn says so.
      if (bytes == 0) made.why = count.error();
      break;
    }
    made.is_last = *count == 0;
    reader_.filled(*count);
    for (;;) {
      auto record = reader_.next();
      if (!record) made.why = record.error();
      if (!record || !*record) break;
      made.records.push_back(std::move(**record));
    }
    if (*count < space.size()) break;
    bytes += *count;
  }
  return made;
}

}  // namespace

void history_transfer::begin(const recovered_position& behind, const recovered_position& rather,
                             past_source_ptr own, const uuid& leader) {
  leader_ = leader;
  has_lost_source_ = false;
  is_under_way_ = true;
  begun_at_ = at_ = filed_ = behind;
  rather_ = rather;
  own_ = std::move(own);
  gives_up_at_ = strand_.now + patience_for_others();
  begin_round();
}

void history_transfer::begin_copy(const recovered_position& behind, const std::string& from,
                                  std::optional<recovered_position> end) {
  stop();
  is_under_way_ = true;
  begun_at_ = at_ = filed_ = asked_ = behind;
  gives_up_at_ = {};
  copied_from_ = from;
  copy_ends_ = end;
  left_ = {from};
  ask_next();
}

void history_transfer::begin_with(const recovered_position& behind, past_source_ptr own) {
  stop();
  is_under_way_ = true;
  begun_at_ = at_ = filed_ = asked_ = behind;
  gives_up_at_ = {};
  own_ = own;
  own ? use(std::move(own)) : end();
}

void history_transfer::stop() {
  ++turn_;
  source_.reset();
  next_.reset();
  own_.reset();
  came_.clear();
  left_.clear();
  copied_from_.clear();
  copy_ends_.reset();
  asks_again_at_ = base::never;
  is_under_way_ = false;
}

/// A founder is not primary before it has waited for the others.
base::duration history_transfer::patience_for_others() const {
  return std::max<base::duration>(waits_least, settings_.replication.inactive_timeout + 5s);
}

void history_transfer::begin_round() {
  may_change_ = false;
  asks_again_at_ = base::never;
  ask_all(at_ == begun_at_ ? rather_ : at_);
}

uuid history_transfer::group_in_reach() const {
  if (const uuid led = strand_.replica->history_of(leader_); !led.is_nil()) return led;
  const replica::status now = strand_.replica->current();
  return now.primary ? now.history : uuid{};
}

void history_transfer::ask_all(const recovered_position& behind) {
  const uuid wanted = group_in_reach();
  std::vector<donor> linked;
  for (std::string& name : strand_.mesh->names()) {
    const auto peer = strand_.mesh->find(name);
    // The file of another group may go on from the same position in another way.
    const uuid its = peer ? strand_.replica->history_of(peer->process) : uuid{};
    if (!wanted.is_nil() && !its.is_nil() && its != wanted && copied_from_.empty()) continue;
    const bool is_far = peer && strand_.mesh->segment_of(peer->process) != settings_.replication.segment;
    linked.push_back({std::move(name), 0, is_far, peer && peer->process == leader_});
  }
  left_ = in_order(std::move(linked), settings_.name, {}, {});
  std::ranges::reverse(left_);
  asked_ = behind;
  ask_next();
}

void history_transfer::ask_next() {
  ++turn_;
  // It has to come back. But one whose file is damaged breaks off each time, and a copy is the way out.
  if (source_ && source_ != own_ && !std::exchange(has_lost_source_, true))
    gives_up_at_ = strand_.now + patience_for_others();
  source_.reset();
  next_.reset();
  why_.reset();
  if (at_ != begun_at_ && at_.position > asked_.position) asked_ = at_;
  if (left_.empty()) return asked_ != at_ ? ask_all(at_) : end();
  const std::string name = std::move(left_.back());
  left_.pop_back();
  const std::string_view purpose =
      copied_from_.empty() ? stream_links::for_past : stream_links::for_file_copy;
  const auto take_answer = [this, turn = turn_](const result<stream_links::stream_ptr>& answer) {
    if (!answer) settings_.log(base::level::debug, answer.error().text);
    const bool brings = answer && !(*answer)->brings().history.is_nil();
    const bool has_none = !answer && answer.error().code == errc::refused;
    strand_.post([this, turn, has_none,
                  from = brings
                             ? std::make_shared<member_source>(strand_.worker, *answer, pager_of(settings_))
                             : nullptr] {
      if (turn != turn_ || strand_.is_out) return;
      may_change_ = may_change_ || (!from && !has_none);
      hear(from);
    });
  };
  streams_.open(name, std::string(purpose), 10s, {.asks_past = asked_}, take_answer);
}

void history_transfer::hear(past_source_ptr answer) {
  if (answer && copy_ends_ && answer->brings() != *copy_ends_)
    std::exchange(answer, nullptr)->close("that file has changed");
  if (!answer) return ask_next();
  if (asked_.position < at_.position && answer->brings().position + asked_.position < 2 * at_.position) {
    source_ = std::move(answer);  // the file lacks more than the application: that would wait too long
    return ask_behind_state();
  }
  if (asked_.position <= at_.position) return use(std::move(answer));
  next_ = std::move(answer);  // which shows that the group has what is in the own file
  use(own_);
}

void history_transfer::use(past_source_ptr source) {
  source_ = std::move(source);
  came_.clear();
  why_.reset();
  is_last_ = false;
  const recovered_position upto = source_->brings();
  history_ = upto.history;
  before_ = asked_.history;
  line_ = source_ == own_
              ? nullptr
              : std::make_shared<const replica::view>(history::line_from(upto.history, {asked_, filed_}));
  if (upto.position > at_.position && !is_for_file_only())
    settings_.log(base::level::info, "gets what it missed from the history file of " + source_->name() +
                                         ": positions " + std::to_string(at_.position + 1) + " to " +
                                         std::to_string(upto.position));
  used_since_ = moved_at_ = strand_.now;
  payload_bytes_ = 0;
  read_more();
}

std::string history_transfer::progress() const {
  if (!source_) return {};
  const std::string file = source_ == own_ ? "its history file" : "the history file of " + source_->name();
  return fmt::format("replays {}: position {} of {}, {}", file, at_.position, source_->brings().position,
                     base::progress_text(payload_bytes_, strand_.now - used_since_));
}

bool history_transfer::is_for_file_only() const {
  return asked_.position < begun_at_.position && history_ != begun_at_.history;
}

void history_transfer::ask_behind_state() {
  // It has not failed, so the wait for others does not begin anew: a state beyond a fork would wait for ever.
  std::exchange(source_, nullptr)->close("it asks again, for a later position");
  ask_all(at_);
}

void history_transfer::read_more() {
  is_reading_ = true;
  heard_at_ = strand_.now;
  source_->read([this, turn = turn_](past_source::portion what) {
    strand_.post([this, turn, what = std::move(what)]() mutable {
      if (turn != turn_ || strand_.is_out) return;
      is_reading_ = false;
      std::ranges::move(what.records, std::back_inserter(came_));
      is_last_ = what.is_last;
      why_ = std::move(what.why);  // the run that this is part of hands over what came before that
    });
  });
}

void history_transfer::advance() {
  if (!source_) return;
  for (; !came_.empty(); came_.pop_front()) {
    const replica::past& one = came_.front();
    if (!to_.is_ready(one, line_, before_)) return;
    if (is_for_file_only() && one.last() >= at_.position) {
      if (one.first() <= at_.position) (void)to_.take(one.until(at_.position), line_, before_);
      return ask_behind_state();
    }
    if (!to_.take(one, line_, before_)) {
      settings_.log(base::level::warning, source_->name() +
                                              " sent history that does not continue from position " +
                                              std::to_string(at_.position));
      source_->close("that does not continue the history here");
      return ask_next();
    }
    before_ = one.history_after(before_);
    for (const base::buffer& payload : one.payloads) payload_bytes_ += payload.size();
    if (one.last() <= at_.position) continue;
    at_ = {history_, one.last()};
    filed_ = {one.history_after(filed_.history), one.last()};
    moved_at_ = strand_.now;
  }
  if (why_) {
    settings_.log(base::level::warning, source_->name() + " sends no more history: " + why_->text);
    return ask_next();
  }
  if (is_last_) return finish_source();
  if (!is_reading_) read_more();
}

void history_transfer::finish_source() {
  if (next_ && at_.position >= asked_.position) return use(std::exchange(next_, nullptr));
  source_.reset();  // one that has nothing is no reason to wait longer
  at_.position > begun_at_.position ? end() : ask_next();
}

void history_transfer::end() {
  const bool is_done = at_.position > begun_at_.position;
  if (!is_done && waits_for_others()) return;
  stop();
  if (is_done) settings_.log(base::level::info, "has caught up to position " + std::to_string(at_.position));
  to_.end(is_done ? history_ : uuid{});
}

/// After a crash of all they come back one after the other, and the first is primary a while later.
bool history_transfer::waits_for_others() {
  std::set<std::string> missing = startup::former_peers(kept_.saved().known, settings_.name);
  for (const std::string& here : strand_.mesh->names()) missing.erase(here);
  if (strand_.now >= gives_up_at_ || !copied_from_.empty() || (missing.empty() && !may_change_)) return false;
  if (gives_up_at_ - strand_.now + asks_again > patience_for_others())
    settings_.log(
        base::level::info,
        "no node in reach can send what follows position " + std::to_string(begun_at_.position) +
            ": asks again for up to " + std::to_string(patience_for_others() / 1s) + " s" +
            (missing.empty() ? "" : "; these may have it, and do not answer: " + base::join(missing, ", ")));
  asks_again_at_ = strand_.now + asks_again;
  return true;
}

void history_transfer::handle_time() {
  if (strand_.now >= asks_again_at_) return begin_round();
  if (strand_.now < next_deadline()) return;
  settings_.log(base::level::warning, source_->name() + " sends nothing");
  source_->close("nothing came");
  ask_next();
}

base::time_point history_transfer::next_deadline() const {
  return source_ && is_reading_
             ? std::min<base::time_point>(heard_at_ + patience, moved_at_ + record_patience)
             : asks_again_at_;
}

}  // namespace hauberk::engine
