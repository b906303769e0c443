// The link's machine. Its states and what moves them:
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
#include "link/machine.hpp"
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

const face& first_face(const settings& how, tls::role as) {
  return as == tls::role::client && how.dials_prepared && how.prepared ? *how.prepared : how;
}

/// The accepting side always waits for the first bytes, so a silent connection costs no TLS state.
tls::pipe make_pipe(const settings& how, tls::role as) {
  if (as == tls::role::server && how.prepared) return tls::pipe({choice_of(how), choice_of(*how.prepared)});
  const face& by = first_face(how, as);
  if (!by.security) return {};
  return as == tls::role::server ? tls::pipe({choice_of(by)})
                                 : tls::pipe(*by.security, as, policy_tag(by.mine));
}

}  // namespace

link::machine::machine(settings settings_of_link, tls::role role, std::string peer_address, time_point start)
    : how(std::move(settings_of_link)),
      as(role),
      remote(std::move(peer_address)),
      pipe(make_pipe(how, role)),
      by(&first_face(how, role)),
      latest(start),
      deadline(start + how.handshake_timeout) {
  reader.limit(greeting_frame_bytes, greeting_block_bytes);
}

// ---- input ----

void link::machine::advance() {
  if (now_in == state::down) return;
  if (now_in == state::securing) {
    const auto done = pipe.handshake();
    if (!done) return go_down_failed(done.error());
    if (!*done) return;
    now_in = state::greeting;
    if (pipe.chosen() == 1) by = &*how.prepared;
    if (as == tls::role::client) say(by->mine);
  }
  read_frames();
}

void link::machine::read_frames() {
  while (now_in != state::down) {
    const auto space = reader.space();
    const auto got = pipe.read(space);
    if (!got && got.error().code == errc::closed) return go_down_cut(got.error().text + " without a goodbye");
    if (!got) return go_down_failed(got.error());
    if (*got == 0) return;
    if (!std::exchange(has_read, true) && tls::is_of_galera(space.first(*got)))
      return fail(errc::refused, tls::galera_words(), tls::check::foreign);
    reader.filled(*got);
    take_frames();
  }
}

void link::machine::take_frames() {
  while (now_in != state::down) {
    auto frame = reader.next();
    if (!frame) return fail(errc::refused, frame.error().text, tls::check::frames);
    if (!*frame) return;
    auto what = wire::decode(**frame);
    if (!what) return fail(errc::refused, what.error().text, tls::check::frames);
    handle(std::move(*what));
  }
}

void link::machine::handle(wire::message&& what) {
  if (const auto* said = std::get_if<mesh::goodbye>(&what)) return handle_goodbye(*said);
  const auto* hello = std::get_if<mesh::hello>(&what);
  const bool is_welcome = std::holds_alternative<mesh::welcome>(what);
  if (now_in == state::up) {
    if (hello != nullptr || is_welcome)
      return fail(errc::refused, "a second greeting on a link that is up", tls::check::frames);
    events.emplace_back(std::move(what));
  } else if (hello != nullptr && !peer && !unadmitted) {
    greet(*hello);
  } else if (is_welcome && peer && as == tls::role::server) {
    go_up();
  } else {
    fail(errc::refused,
         std::string("a frame out of turn: expected ") + (peer ? "a welcome" : "a hello") +
             " or a goodbye before anything else",
         tls::check::frames);
  }
}

void link::machine::handle_goodbye(const mesh::goodbye& said) {
  drop_output();
  const bool is_late = code_of(said.reason) == errc::timed_out && now_in != state::up && !suspicion.empty();
  go_down({code_of(said.reason),
           where() + "the peer says: " + printable(said.text) + (is_late ? ": " + suspicion : "")},
          true, tls::check::by_peer, said.policy);
  std::get<down>(events.back()).secret_digest = said.secret_digest;
}

// ---- output ----

bool link::machine::encrypt(std::span<const std::byte> plain) {
  const auto done = pipe.write(plain);
  if (!done) {
    go_down_unable(done.error());
    return false;
  }
  if (pipe.is_worn()) wear();
  return true;
}

/// Notes how much output has to be written until the bulk frames that are encrypted by now have left.
void link::machine::mark_bulk() {
  const std::size_t bulk = queue.finished_bulk_bytes();
  if (bulk > 0) marks.push_back({written_bytes + pipe.output_size(), bulk});
}

void link::machine::fill_output() {
  // Beats cannot overtake what is encrypted, and the line to another segment may be thin.
  const bool is_far = peer && peer->segment != how.mine.segment;
  const std::size_t output_bytes = is_far ? std::min(how.output_bytes, 2 * record_bytes) : how.output_bytes;
  while (pipe.output_size() < output_bytes) {
    const auto run = queue.front();
    if (run.empty() && staged.empty()) break;
    if (staged.empty() && run.size() >= record_bytes) {
      // Straight from the payload, in whole records.
      const std::size_t room = std::max(record_bytes, output_bytes - pipe.output_size());
      const auto part = run.first(std::min(run.size(), room) / record_bytes * record_bytes);
      if (!encrypt(part)) return;
      queue.take(part.size());
      mark_bulk();
      continue;
    }
    const auto part = run.first(std::min(run.size(), record_bytes - staged.size()));
    staged.insert(staged.end(), part.begin(), part.end());
    if (!part.empty()) queue.take(part.size());
    if (staged.size() < record_bytes && !queue.empty()) continue;
    if (!encrypt(staged)) return;
    staged.clear();
    mark_bulk();
  }
  if (now_in == state::down && !is_shut && queue.empty()) {
    is_shut = true;
    pipe.shut_down();
  }
}

void link::machine::handle_written(std::size_t bytes) {
  pipe.output_consumed(bytes);
  written_bytes += bytes;
  std::size_t bulk = 0;
  for (; !marks.empty() && marks.front().at <= written_bytes; marks.pop_front()) {
    bulk += marks.front().bulk_bytes;
  }
  if (bulk == 0 || now_in == state::down) return;
  auto* last = events.empty() ? nullptr : std::get_if<written>(&events.back());
  if (last != nullptr) {
    last->bulk_bytes += bulk;
  } else {
    events.emplace_back(written{bulk});
  }
}

/// Says once that this link should be replaced.
void link::machine::wear() {
  if (now_in == state::up && !std::exchange(is_worn, true)) events.emplace_back(worn{});
}

/// The keys have reached their age.
void link::machine::renew_keys() {
  if (pipe.version() != "TLSv1.3") {
    rekey_at = base::never;
    return wear();
  }
  rekey_at = latest + by->security->rekey().age;
  if (const auto done = pipe.renew_keys(); !done) go_down_unable(done.error());
}

// ---- ends ----

void link::machine::go_up() {
  now_in = state::up;
  deadline = base::never;
  if (by->security) rekey_at = latest + by->security->rekey().age;
  reader.limit(wire::frame_bytes_most);
  events.emplace_back(up{*peer, pipe.peer(), pipe.version(), pipe.cipher(), pipe.group(), by->material});
}

void link::machine::go_down(error why, bool told_by_peer, tls::check failed, mesh::told_policy told) {
  const bool was_up = now_in == state::up;
  now_in = state::down;
  rekey_at = base::never;
  queue.drop_queued();
  if (is_cut) drop_output();
  deadline = latest;  // `handle_time`, called at once, starts the time for the last words
  events.emplace_back(down{std::move(why), told_by_peer, was_up, failed, remote, called, std::move(told)});
}

/// Ends the link and tells the peer why, if that can be told.
void link::machine::refuse(const refusal& why) {
  if (now_in == state::down) return;
  const bool is_for_policy = why.failed == tls::check::policy && now_in == state::greeting;
  go_down({why.code, where() + why.here}, false, why.failed,
          is_for_policy ? std::move(theirs_is) : mesh::told_policy());
  if (!pipe.is_ready()) return;
  mesh::goodbye last{static_cast<std::uint32_t>(why.code), why.there};
  if (is_for_policy)
    last.policy = {by->mine.policy_text, by->mine.anchors, by->mine.is_member, by->mine.policy_number};
  if (unadmitted) {
    last.policy.is_member = by->mine.is_member;  // so that it bootstraps no second group
    last.secret_digest = by->mine.secret_digest;
  }
  say(last);
}

void link::machine::drop_output() {
  queue.clear();
  staged.clear();
}

/// TLS cannot send any more.
void link::machine::go_down_unable(const error& why) {
  is_cut = true;
  go_down({why.code, where() + why.text}, false);
}

/// In Galera's protocol the accepting side speaks first, and in ours the dialling side. So a peer with
/// Galera's protocol dials, finishes the TLS handshake if it has TLS, and waits.
bool link::machine::is_like_galera() const {
  constexpr base::duration health_check_max = std::chrono::milliseconds(1500);  // Galera waits 3 s
  const bool has_spoken = now_in == state::securing ? has_heard : has_read;
  const base::duration lasted = latest - (deadline - how.handshake_timeout);
  return as == tls::role::server && !has_spoken && suspicion.empty() && lasted > health_check_max;
}

/// The end of a sentence about a link whose greeting did not come: what it waited for, and the likely cause.
std::string link::machine::missing() const {
  if (now_in == state::up) return {};
  if (!suspicion.empty()) return ": " + suspicion;
  if (peer) return ", before its welcome came";
  std::string stage = now_in == state::securing ? ", in the TLS handshake" : ", before its hello came";
  if (is_like_galera()) return stage + ": it waited for this side to speak first (a port monitor?)";
  if (now_in != state::securing && pipe.is_encrypted()) return stage;
  const bool has_only_looked = is_cut && as == tls::role::server && !has_heard;
  return stage + (has_only_looked ? " (it said nothing: a port scan or a health check?)"
                                  : " (has it stopped, or is socket.ssl not the same there?)");
}

void link::machine::go_down_cut(const std::string& words) {
  is_cut = true;
  const bool is_foreign = now_in != state::up && is_like_galera();
  go_down({errc::closed, where() + words + missing()}, false,
          is_foreign ? tls::check::foreign : tls::check::other);
}

// ---- the face ----

link::link(settings how, tls::role as, std::string remote, time_point now)
    : machine_(std::make_unique<machine>(std::move(how), as, std::move(remote), now)) {
  machine_->advance();
}
link::link(link&&) noexcept = default;
link& link::operator=(link&&) noexcept = default;
link::~link() = default;

std::span<std::byte> link::input_space() { return machine_->pipe.input_space(); }

void link::handle_input(time_point now, std::size_t bytes) {
  machine_->latest = now;
  if (machine_->now_in == state::down) return;
  machine_->has_heard = true;
  machine_->pipe.input_filled(bytes);
  machine_->advance();
}

void link::handle_end(std::string reason) {
  machine& my = *machine_;
  if (my.now_in == state::down) {
    my.is_cut = true;
    return my.drop_output();
  }
  my.go_down_cut(reason.empty() ? "the peer closed the connection without a goodbye"
                                : "the connection broke: " + reason);
}

void link::suspect(std::string cause) { machine_->suspicion = std::move(cause); }

std::vector<std::string> link::take_lookups() { return std::exchange(machine_->lookups, {}); }

void link::handle_lookup(bool is_listed) { machine_->handle_lookup(is_listed); }

std::span<const std::byte> link::output() {
  machine& my = *machine_;
  if (my.is_cut) return {};
  if (my.pipe.is_ready()) my.fill_output();
  return my.is_cut ? std::span<const std::byte>() : my.pipe.output();
}

void link::handle_output_written(std::size_t bytes) { machine_->handle_written(bytes); }

time_point link::next_deadline() const { return std::min(machine_->deadline, machine_->rekey_at); }

void link::handle_time(time_point now) {
  machine& my = *machine_;
  my.latest = now;
  if (now >= my.rekey_at) my.renew_keys();
  if (now < my.deadline) return;
  if (my.now_in != state::down) {
    my.fail(
        errc::timed_out,
        fmt::format("no greeting within {:.3g} s{}", base::seconds(my.how.handshake_timeout), my.missing()),
        tls::check::time);
  }
  if (!my.deadline_is_linger) {
    my.deadline_is_linger = true;
    my.deadline = now + my.how.handshake_timeout;
  } else {
    my.is_cut = true;
    my.deadline = base::never;
  }
}

void link::send(std::shared_ptr<const wire::encoded> frame, unsigned replaces) {
  if (machine_->now_in == state::up) machine_->queue.push(std::move(frame), replaces);
}

void link::review(settings newest) {
  machine& my = *machine_;
  my.newest = std::make_unique<settings>(std::move(newest));
  if (my.now_in != state::down && my.peer) my.review();
}

void link::close(hauberk::error why) {
  const int code =
      why.code.category() == error_category() ? why.code.value() : static_cast<int>(errc::refused);
  machine_->fail(static_cast<errc>(code), printable(why.text));  // a peer may have had a say in it
}

std::optional<event> link::next_event() {
  auto& events = machine_->events;
  if (events.empty()) return std::nullopt;
  std::optional<event> next(std::move(events[machine_->next_event++]));
  if (machine_->next_event == events.size()) {
    events.clear();
    machine_->next_event = 0;
    if (events.capacity() > events_kept) events.shrink_to_fit();
  }
  return next;
}

bool link::is_up() const { return machine_->now_in == state::up; }
bool link::is_down() const { return machine_->now_in == state::down; }
std::size_t link::queued_bytes() const { return machine_->queue.queued_bytes() + machine_->staged.size(); }

}  // namespace hauberk::link
