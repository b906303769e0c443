// The states of a link, and what moves them:
//
//   securing   TLS handshake                         → greeting when it is done
//   greeting   the dialling side says hello; the listening side checks it and only then says its own,
//              which is also its acceptance; the dialling side checks that and says welcome
//                                                    → up: sending the welcome, or receiving it
//   up         frames for the group, both ways
//   down       for good; a goodbye may still be on its way out
//
// An explicit acceptance is needed because in TLS 1.3 the dialling side's handshake is done before the
// listening side has looked at its certificate.
#include "link/link.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/format.hpp"
#include "tls/diagnosis/galera.hpp"

namespace hauberk::link {
namespace {

constexpr std::size_t record_bytes = 16 * 1024;  ///< what one TLS record carries
constexpr std::size_t events_kept = 64;
constexpr std::size_t greeting_frame_bytes = 64 * 1024;  ///< before the peer is known
constexpr std::size_t greeting_block_bytes = 8 * 1024;

errc code_of(std::uint32_t reason) {
  return reason <= static_cast<std::uint32_t>(errc::internal) ? static_cast<errc>(reason) : errc::refused;
}

tls::choice choice_of(const face& by) { return {by.security, policy_tag(by.mine)}; }

/// The accepting side always waits for the first bytes, so a silent connection costs no TLS state.
tls::pipe make_pipe(const settings& how, const face& by, tls::role as) {
  if (as == tls::role::server && how.prepared) return tls::pipe({choice_of(how), choice_of(*how.prepared)});
  if (!by.security) return {};
  return as == tls::role::server ? tls::pipe({choice_of(by)})
                                 : tls::pipe(*by.security, as, policy_tag(by.mine));
}

}  // namespace

link::link(settings how, tls::role as, std::string remote, time_point now)
    : how_(std::move(how)),
      as_(as),
      remote_(std::move(remote)),
      is_by_prepared_(as == tls::role::client && how_.dials_prepared && how_.prepared),
      pipe_(make_pipe(how_, by(), as)),
      latest_(now),
      deadline_(now + how_.handshake_timeout) {
  reader_.limit(greeting_frame_bytes, greeting_block_bytes);
  advance();
}

// ---- input ----

void link::advance() {
  if (now_in_ == state::down) return;
  if (now_in_ == state::securing) {
    const auto done = pipe_.handshake();
    if (!done) return go_down_failed(done.error());
    if (!*done) return;
    now_in_ = state::greeting;
    if (pipe_.chosen() == 1) is_by_prepared_ = true;
    if (as_ == tls::role::client) say(by().mine);
  }
  read_frames();
}

void link::read_frames() {
  while (now_in_ != state::down) {
    const auto space = reader_.space();
    const auto got = pipe_.read(space);
    if (!got && got.error().code == errc::closed) return go_down_cut(got.error().text + " without a goodbye");
    if (!got) return go_down_failed(got.error());
    if (*got == 0) return;
    if (!std::exchange(has_read_, true) && tls::is_of_galera(space.first(*got)))
      return fail(errc::refused, tls::galera_words, tls::check::foreign);
    reader_.filled(*got);
    take_frames();
  }
}

void link::take_frames() {
  while (now_in_ != state::down) {
    auto frame = reader_.next();
    if (!frame) return fail(errc::refused, frame.error().text, tls::check::frames);
    if (!*frame) return;
    auto what = wire::decode(**frame);
    if (!what) return fail(errc::refused, what.error().text, tls::check::frames);
    handle(std::move(*what));
  }
}

void link::handle(wire::message&& what) {
  if (const auto* said = std::get_if<mesh::goodbye>(&what)) return handle_goodbye(*said);
  const auto* hello = std::get_if<mesh::hello>(&what);
  const bool is_welcome = std::holds_alternative<mesh::welcome>(what);
  if (now_in_ == state::up) {
    if (hello != nullptr || is_welcome)
      return fail(errc::refused, "a second greeting on a link that is up", tls::check::frames);
    events_.emplace_back(std::move(what));
  } else if (hello != nullptr && !peer_ && !unadmitted_) {
    greet(*hello);
  } else if (is_welcome && peer_ && as_ == tls::role::server) {
    go_up();
  } else {
    fail(errc::refused,
         std::string("a frame out of turn: expected ") + (peer_ ? "a welcome" : "a hello") +
             " or a goodbye before anything else",
         tls::check::frames);
  }
}

void link::handle_goodbye(const mesh::goodbye& said) {
  drop_output();
  const bool is_late = code_of(said.reason) == errc::timed_out && now_in_ != state::up && !suspicion_.empty();
  go_down({code_of(said.reason),
           where() + "the peer says: " + printable(said.text) + (is_late ? ": " + suspicion_ : "")},
          true, tls::check::by_peer, said.policy);
  auto& end = std::get<down>(events_.back());
  end.secret_digest = said.secret_digest;
  end.has_goodbye = true;
}

// ---- output ----

bool link::encrypt(std::span<const std::byte> plain) {
  const auto done = pipe_.write(plain);
  if (!done) {
    go_down_unable(done.error());
    return false;
  }
  if (pipe_.is_worn()) wear();
  return true;
}

/// Notes how much output has to be written until the bulk frames that are encrypted by now have left.
void link::mark_bulk() {
  const std::size_t bulk = queue_.finished_bulk_bytes();
  if (bulk > 0) marks_.push_back({written_bytes_ + pipe_.output_size(), bulk});
}

void link::fill_output() {
  // Beats cannot overtake what is encrypted, and the line to another segment may be thin.
  const bool is_far = peer_ && peer_->segment != how_.mine.segment;
  const std::size_t output_bytes = is_far ? std::min(how_.output_bytes, 2 * record_bytes) : how_.output_bytes;
  while (pipe_.output_size() < output_bytes) {
    const auto run = queue_.front();
    if (run.empty() && staged_.empty()) break;
    if (staged_.empty() && run.size() >= record_bytes) {
      // Straight from the payload, in whole records.
      const std::size_t room = std::max(record_bytes, output_bytes - pipe_.output_size());
      const auto part = run.first(std::min(run.size(), room) / record_bytes * record_bytes);
      if (!encrypt(part)) return;
      queue_.take(part.size());
      mark_bulk();
      continue;
    }
    const auto part = run.first(std::min(run.size(), record_bytes - staged_.size()));
    staged_.insert(staged_.end(), part.begin(), part.end());
    if (!part.empty()) queue_.take(part.size());
    if (staged_.size() < record_bytes && !queue_.empty()) continue;
    if (!encrypt(staged_)) return;
    staged_.clear();
    mark_bulk();
  }
  if (now_in_ == state::down && !is_shut_ && queue_.empty()) {
    is_shut_ = true;
    pipe_.shut_down();
  }
}

void link::handle_output_written(std::size_t bytes) {
  pipe_.output_consumed(bytes);
  written_bytes_ += bytes;
  std::size_t bulk = 0;
  for (; !marks_.empty() && marks_.front().at <= written_bytes_; marks_.pop_front()) {
    bulk += marks_.front().bulk_bytes;
  }
  if (bulk == 0 || now_in_ == state::down) return;
  auto* last = events_.empty() ? nullptr : std::get_if<written>(&events_.back());
  if (last != nullptr) {
    last->bulk_bytes += bulk;
  } else {
    events_.emplace_back(written{bulk});
  }
}

/// Says once that this link should be replaced.
void link::wear() {
  if (now_in_ == state::up && !std::exchange(is_worn_, true)) events_.emplace_back(worn{});
}

/// The keys have reached their age.
void link::renew_keys() {
  if (pipe_.version() != "TLSv1.3") {
    rekey_at_ = base::never;
    return wear();
  }
  rekey_at_ = latest_ + by().security->rekey().age;
  if (const auto done = pipe_.renew_keys(); !done) go_down_unable(done.error());
}

// ---- ends ----

void link::go_up() {
  now_in_ = state::up;
  deadline_ = base::never;
  if (by().security) rekey_at_ = latest_ + by().security->rekey().age;
  reader_.limit(wire::frame_bytes_most);
  events_.emplace_back(
      up{*peer_, pipe_.peer(), pipe_.version(), pipe_.cipher(), pipe_.group(), by().material});
}

void link::go_down(error why, bool told_by_peer, tls::check failed, mesh::told_policy told) {
  const bool was_up = now_in_ == state::up;
  now_in_ = state::down;
  rekey_at_ = base::never;
  queue_.drop_queued();
  if (is_cut_) drop_output();
  deadline_ = latest_;  // `handle_time`, called at once, starts the time for the last words
  events_.emplace_back(down{std::move(why), told_by_peer, was_up, failed, remote_, called_, std::move(told)});
}

/// Ends the link and tells the peer why, if that can be told.
void link::refuse(const refusal& why, mesh::told_policy theirs) {
  if (now_in_ == state::down) return;
  const bool is_for_policy = why.failed == tls::check::policy && now_in_ == state::greeting;
  go_down({why.code, where() + why.here}, false, why.failed, std::move(theirs));
  if (!pipe_.is_ready()) return;
  mesh::goodbye last{static_cast<std::uint32_t>(why.code), why.there};
  if (is_for_policy)
    last.policy = {by().mine.policy_text, by().mine.anchors, by().mine.is_member, by().mine.policy_number};
  if (unadmitted_) {
    last.policy.is_member = by().mine.is_member;  // so that it bootstraps no second group
    last.secret_digest = by().mine.secret_digest;
  }
  say(last);
}

void link::drop_output() {
  queue_.clear();
  staged_.clear();
}

/// TLS cannot send any more.
void link::go_down_unable(const error& why) {
  is_cut_ = true;
  go_down({why.code, where() + why.text}, false);
}

/// In Galera's protocol the accepting side speaks first, and in ours the dialling side. So a peer with
/// Galera's protocol dials, finishes the TLS handshake if it has TLS, and waits.
bool link::is_like_galera() const {
  constexpr base::duration health_check_max = std::chrono::milliseconds(1500);  // Galera waits 3 s
  const bool has_spoken = now_in_ == state::securing ? has_heard_ : has_read_;
  const base::duration lasted = latest_ - (deadline_ - how_.handshake_timeout);
  return as_ == tls::role::server && !has_spoken && suspicion_.empty() && lasted > health_check_max;
}

/// The end of a sentence about a link whose greeting did not come: what it waited for, and the likely cause.
std::string link::missing() const {
  if (now_in_ == state::up) return {};
  if (!suspicion_.empty()) return ": " + suspicion_;
  if (peer_) return ", before its welcome came";
  std::string stage = now_in_ == state::securing ? ", in the TLS handshake" : ", before its hello came";
  if (is_like_galera()) return stage + ": it waited for this side to speak first (a port monitor?)";
  if (now_in_ != state::securing && pipe_.is_encrypted()) return stage;
  const bool has_only_looked = is_cut_ && as_ == tls::role::server && !has_heard_;
  return stage + (has_only_looked ? " (it said nothing: a port scan or a health check?)"
                                  : " (has it stopped, or is socket.ssl not the same there?)");
}

void link::go_down_cut(const std::string& words) {
  is_cut_ = true;
  const bool is_foreign = now_in_ != state::up && is_like_galera();
  go_down({errc::closed, where() + words + missing()}, false,
          is_foreign ? tls::check::foreign : tls::check::other);
}

// ---- calls of the owner ----

void link::handle_input(time_point now, std::size_t bytes) {
  latest_ = now;
  if (now_in_ == state::down) return;
  has_heard_ = true;
  pipe_.input_filled(bytes);
  advance();
}

void link::handle_end(std::string reason) {
  if (now_in_ == state::down) {
    is_cut_ = true;
    return drop_output();
  }
  go_down_cut(reason.empty() ? "the peer closed the connection without a goodbye"
                             : "the connection broke: " + reason);
}

std::span<const std::byte> link::output() {
  if (!is_cut_ && pipe_.is_ready()) fill_output();
  return is_cut_ ? std::span<const std::byte>() : pipe_.output();
}

void link::handle_time(time_point now) {
  latest_ = now;
  if (now >= rekey_at_) renew_keys();
  if (now < deadline_) return;
  if (now_in_ != state::down) {
    fail(errc::timed_out,
         fmt::format("no greeting within {:.3g} s{}", base::seconds(how_.handshake_timeout), missing()),
         tls::check::time);
  }
  if (!deadline_is_linger_) {
    deadline_is_linger_ = true;
    deadline_ = now + how_.handshake_timeout;
  } else {
    is_cut_ = true;
    deadline_ = base::never;
  }
}

void link::send(std::shared_ptr<const wire::encoded> frame, unsigned replaces) {
  if (now_in_ == state::up) queue_.push(std::move(frame), replaces);
}

void link::review(settings newest) {
  newest_ = std::make_unique<settings>(std::move(newest));
  if (now_in_ != state::down && peer_) judge_again();
}

void link::close(hauberk::error why) {
  const int code =
      why.code.category() == error_category() ? why.code.value() : static_cast<int>(errc::refused);
  fail(static_cast<errc>(code), printable(why.text));  // a peer may have had a say in it
}

std::optional<event> link::next_event() {
  if (events_.empty()) return std::nullopt;
  std::optional<event> next(std::move(events_[next_event_++]));
  if (next_event_ == events_.size()) {
    events_.clear();
    next_event_ = 0;
    if (events_.capacity() > events_kept) events_.shrink_to_fit();
  }
  return next;
}

}  // namespace hauberk::link
