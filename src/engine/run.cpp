// One run of the strand: everything that waits goes in, everything that follows from it comes out.
#include <algorithm>
#include <array>
#include <ctime>
#include <utility>

#include "engine/core.hpp"
#include "mesh/address.hpp"

namespace hauberk::engine {
namespace {

mesh::told_link told_of(const link::up& what) {
  mesh::told_link made;
  made.process = what.peer.process;
  made.policy = what.peer.policy_digest;
  made.since = std::time(nullptr);
  if (!what.certificate) return made;  // plaintext
  made.version = what.version;
  made.cipher = what.cipher;
  made.group = what.group;
  return made;
}

// Certificates are judged by the calendar: where two differ, one side sees them expired or not yet valid.
void look_at_clock(const mesh::hello& of, const base::logger& log) {
  if (of.clock == 0) return;
  const std::string difference = mesh::clock_words(of.clock - std::time(nullptr));
  if (!difference.empty())
    log(base::level::warning, "the clock of " + of.name + " is " + difference +
                                  ": run a time service on both, certificates are judged by these clocks");
}

// A stall of storage that many members share must not cost the group all of them.
base::duration disk_patience(const replica::settings& by) { return 12 * by.inactive_timeout; }

}  // namespace

// ---- the transport's threads, and others ----

void core::tell(input one) {
  inbox_.put(std::move(one));
  wake();
}

// One wake-up at a time: whoever finds the strand awake knows that its coming run will see what he has put.
void core::wake() {
  if (!awake_.load() && !awake_.exchange(true)) strand_.transport->post([this] { run(); });
}

void core::abandon(errc reason, std::string why) {
  strand_.post([this, reason, why = std::move(why)] { give_up(reason, why); });
}

void core::on_up(net::connection_id id, bool dialled, std::string remote, link::up peer) {
  if (!streams_.hear_up(id, peer)) tell(link_up{id, dialled, std::move(remote), std::move(peer)});
}
void core::on_messages(net::connection_id id, std::vector<wire::message> batch) {
  if (!streams_.hear_messages(id, batch)) inbox_.put(link_messages{id, std::move(batch)});
}
void core::after_messages(net::follow_up how) {
  if (inbox_.empty()) return;  // they were of a stream
  if (how == net::follow_up::later) return wake();
  if (!awake_.exchange(true)) strand_.transport->dispatch([this] { run(); });
}
void core::on_written(net::connection_id id, std::size_t bulk_bytes) {
  if (streams_.hear_written(id, bulk_bytes) || bulk_bytes == 0) return;
  if (const link_written one{id, bulk_bytes}; !sending_.note_written(one)) tell(one);
}
void core::on_worn(net::connection_id id) {
  if (streams_.hear_worn(id)) return;
  tell([this, id] {
    if (!strand_.is_out) strand_.mesh->renew_link(strand_.now, id);
  });
}
void core::on_down(net::connection_id id, std::uint64_t dial, link::down why) {
  if (!streams_.hear_down(id, why))
    tell([this, id, dial, why = std::move(why)] { handle_down(id, dial, why); });
}
void core::on_dial_failed(std::uint64_t dial, net::dial_failure why, std::string text) {
  if (!streams_.hear_dial_failed(dial, why, text))
    tell([this, dial, why, text = std::move(text)] { handle_dial_failed(dial, why, text); });
}

// ---- the strand ----

void core::run() {
  awake_.exchange(false);  // before looking: what is put from here on has its own wake-up
  const auto began = strand_.now = net::transport::now();
  inbox_.take(inputs_);
  for (input& one : inputs_) {
    housekeeping_.note_input(one);
    std::visit([this](auto& what) { this->handle(what); }, one);
  }
  inputs_.clear();
  if (!strand_.is_primary || strand_.now >= strand_.replica->next_deadline()) housekeeping_.note_news();
  const bool keeps_house = housekeeping_.begin(strand_.now);
  if (!strand_.is_out) {
    if (ask_progress_) {
      application_progress now = ask_progress_();
      now.takes_clients = now.takes_clients && !spool_.is_desynced();
      now.paces_senders = now.paces_senders && now.takes_clients;
      strand_.replica->handle_progress(now);
    }
    if (keeps_house) name_members();
    broadcasts_.submit();
    if (std::exchange(is_leaving_, false)) {
      founding_.stop();  // it may not have come to a start yet
      delivery_.make_room();
      strand_.replica->leave_group(strand_.now);
    }
    past_.own.handle_time();
    if (keeps_house) keep_house();
  }
  settle();
  if (!housekeeping_.is_short_run()) matrix_.tidy(strand_.replica->newest_view().get());
  publish();
  set_alarm();
  numbers_.count.run_time.add(net::transport::now() - began);
}

void core::keep_house() {
  founding_.handle_time();
  connections_.handle_time();
  reminders_.handle_time(past_.to_replica.is_under_way());
  activity_.handle_time();
  files_.handle_time();
  revocations_.handle_time();
  past_.own.warn_if_slow(2 * tuned_.suspect_timeout);
  past_.guests.handle_time();
  past_.to_replica.handle_time();
  past_.to_file.handle_time();
  if (const auto patience = disk_patience(tuned_); kept_.is_stuck(patience))
    note_recorded(0, patience,
                  error(errc::bad_file, "the state file " + kept_.path() +
                                            " cannot be written for too long: check its disk"));
  if (strand_.now >= strand_.mesh->next_deadline()) strand_.mesh->handle_time(strand_.now);
  if (strand_.now >= strand_.replica->next_deadline()) strand_.replica->handle_time(strand_.now);

  if (roster_.has_news(strand_.now)) strand_.mesh->tell_all();
  policy_.prove();
  anchors_.ask();
  timing_.ask(policy_.is_timing_edited());
  durability_.ask(matrix_, settings_.follows_durability && can_keep_commits());
  tell_links();
}

void core::handle(link_up& one) {
  connections_.add(one.id);
  if (one.peer.peer.is_visitor) return visitors_.welcome(one);
  look_at_clock(one.peer.peer, settings_.log);
  guard_.note_names(one.peer.peer.anchors);
  if (one.peer.material < strand_.material)
    strand_.transport->review(one.id);  // begun before a reload, and missed by its review
  if (strand_.is_out)
    return strand_.transport->close(one.id,
                                    error(errc::closed, "node " + settings_.name + " has left the group"));
  if (one.dialled) founding_.note_dial_end(streams::token_of(one.id), true);
  roster_.add(one.peer.peer, one.remote, one.peer.certificate);
  matrix_.add(one.id, told_of(one.peer), one.peer.certificate);
  if (one.peer.certificate)
    connections_.note_certificate(one.id, one.peer.peer.name, std::move(*one.peer.certificate));
  name_members();
  strand_.mesh->handle_up(strand_.now, one.id, one.dialled, one.remote, one.peer.peer, one.peer.material);
  if (strand_.mesh->process_of(one.id)) founding_.note_link(one.peer.peer.process, one.peer.peer.name);
  drain_mesh();  // at once: the next inputs may be the first frames of this very link
}

// Before a greeting is looked at, since who may greet as a member depends on it.
void core::name_members() {
  const auto view = strand_.replica->newest_view();
  if (!view || view == named_) return;
  named_ = view;
  if (view->find_process(settings_.meshing.self) != nullptr) roster_.follow(view);
  std::map<uuid, std::string> names;
  for (const replica::member& one : view->members) names.emplace(one.seat.process, one.name);
  strand_.mesh->use_names(strand_.now, std::move(names));
  drain_mesh();
}

void core::handle(link_messages& one) {
  if (strand_.is_out || visitors_.hear(one.id, one.batch)) return;
  auto process = links_.process_of(one.id);
  for (wire::message& message : one.batch) {
    if (const auto* told = std::get_if<mesh::peers>(&message)) {
      if (strand_.mesh->process_of(one.id)) roster_.hear(one.id, *told);
      strand_.mesh->handle_peers(strand_.now, one.id, *told);
      drain_mesh();  // this may be the word that the group's traffic moves to this link: the rest of the
                     // batch is it
      process = links_.process_of(one.id);
    } else if (auto* links = std::get_if<mesh::link_report>(&message); links != nullptr && process) {
      round_trips_.handle_report(net::transport::now(), settings_.meshing.self, *process, *links);
      matrix_.hear(*process, std::move(*links), strand_.replica->newest_view().get());
    } else if (revocations_.hear(one.id, message)) {
      continue;
    } else if (auto* said = std::get_if<replica::envelope>(&message); said != nullptr && process) {
      founding_.hear(*process, *said);
      if (settings_.is_guest) copies_.hear(*process, *said);
      if (auto* asks = std::get_if<replica::join>(&said->what)) note_address(*asks);
      // By a clock that was read after the question a lease tells whether it still lasts.
      if (std::holds_alternative<replica::fence_request>(said->what) ||
          std::holds_alternative<replica::lease_request>(said->what))
        strand_.now = net::transport::now();
      strand_.replica->handle_message(strand_.now, *process, *said);
    }
  }
}

// A view tells where each member can be reached. Who listens on all addresses can only guess; this node has
// seen where that one is, unless it is on this very machine.
void core::note_address(replica::join& asks) const {
  const std::string seen = strand_.mesh->address_of(asks.seat.process);
  const auto here = mesh::split_address(seen), told = mesh::split_address(asks.address);
  if (!here) return;
  const bool is_told = told && !mesh::is_wildcard(told->host);
  if (!is_told || !mesh::is_loopback(here->host)) asks.address = seen;
}

// Ordered with what the replica says, so that it comes on the link that the peer knows us by.
void core::tell_links() {
  for (const std::string& line :
       disputes_.check(strand_.now, matrix_.known(), strand_.replica->newest_view()))
    link_log_.say(line);
  if (round_trips_.is_report_due(strand_.now)) matrix_.report_again();
  auto row = matrix_.next_report(strand_.now, strand_.replica->newest_view().get());
  if (!row) return;
  add_measurements(*row);
  const auto frame = wire::encode(wire::message(*row));
  constexpr unsigned key = 3;  // see replaces_key: only the newest still queued on a link is worth sending
  for (const uuid& peer : matrix_.peers()) links_.queue(peer, frame, key, 0);
}

void core::add_measurements(mesh::link_report& row) {
  row.segment = settings_.replication.segment;
  row.wants_durability = durability_.is_wanted_here();
  round_trips_.fill(net::transport::now(), row);
  std::uint32_t longest_us = 0, longest_line_us = 0;
  for (mesh::told_link& link : row.mine) {
    link.sent_bytes = links_.sent_bytes(link.process);
    longest_us = std::max(longest_us, link.round_trip_us);
    const auto id = links_.connection_of(link.process);
    if (const auto of_tcp = id ? strand_.transport->round_trip(*id) : std::nullopt)
      longest_line_us = std::max(longest_line_us, of_tcp->least_us);
  }
  fences_.note_longest_line(std::chrono::microseconds(longest_line_us));
  matrix_.note_measured(row);
  numbers_.count.round_trip_max_ns = std::uint64_t{longest_us} * 1000;
}

void core::handle_down(net::connection_id id, std::uint64_t dial, const link::down& end) {
  connections_.remove(id);
  matrix_.remove(id);
  roster_.remove_link(strand_.now, id);
  if (visitors_.remove(id) || strand_.is_out) return;
  has_new_troubles_ = true;
  constexpr std::array doubts{tls::check::chain, tls::check::date, tls::check::policy, tls::check::by_peer};
  const bool is_own_address = end.why.text.ends_with(mesh::words_itself);  // it is among its own peers
  if (end.why.code != errc::closed && !is_own_address &&
      std::ranges::find(doubts, end.failed) != doubts.end())
    anchors_.look_at_files();
  const bool will_follow = policy_.is_settled_by_following(end.told);
  const bool is_dialled = dial != 0;
  if (!end.told.text.empty()) policy_.hear(end.told, is_dialled);
  const bool is_refused = end.failed == tls::check::parameters || end.failed == tls::check::by_peer;
  const bool has_failed_handshake =
      is_refused && !end.was_up && !end.has_goodbye && end.why.code != errc::bad_certificate;
  if (is_dialled && has_failed_handshake) policy_.try_other_policy();
  if (end.was_up) {
    link_log_.note_end(end);
    strand_.mesh->handle_down(strand_.now, id, end.why);
    drain_mesh();
    return;
  }
  if (!is_dialled && is_own_address) return;
  will_follow ? link_log_.note_other_timing(end) : link_log_.note_refusal(is_dialled, end);
  if (!is_dialled && end.failed == tls::check::not_allowed) founding_.note_unadmitted(end.why.text);
  if (!is_dialled) return;
  if (!end.secret_digest.empty()) roster_.expect(strand_.now, end.secret_digest);
  if (end.told.is_member) founding_.note_unlinked_group();
  founding_.note_dial_end(dial, end.why.code != errc::bad_certificate);
  strand_.mesh->handle_dial_failed(strand_.now, dial, mesh::failure::rejected, end.why.text);
}

void core::handle_dial_failed(std::uint64_t dial, net::dial_failure why, const std::string& text) {
  if (strand_.is_out) return;
  has_new_troubles_ = true;
  ++numbers_.count.dials_failed;
  founding_.note_dial_end(dial, why == net::dial_failure::refused);
  strand_.mesh->handle_dial_failed(strand_.now, dial, why, text);
}

void core::give_up(errc reason, const std::string& why) {
  if (strand_.is_out) return;
  end_stay({reason, why});
  // It knows how each broadcast ended, also of those that were ordered and not delivered here.
  strand_.replica->part(strand_.now, reason, why);
  while (auto one = is_ended_ ? std::nullopt : strand_.replica->next_event(strand_.now)) {
    if (auto* end = std::get_if<replica::outcome_event>(&*one)) deliver(*end);
    if (auto* last = std::get_if<replica::farewell_event>(&*one)) deliver(*last);
  }
}

// A member that ended without leaving is missed until its address refuses (PROTOCOL 16): it listens no more.
void core::end_stay(const replica::farewell_event& why) {
  const error left(errc::closed, "node " + settings_.name + " has left the group");
  strand_.is_out = true;
  strand_.transport->stop_listening();
  submissions_.close();
  broadcasts_.refuse();
  links_.send_queued(*strand_.transport);
  connections_.close_all(left);
  streams_.end_those(left, [](const stream_links::peer&) { return true; });
  fences_.fail(error(errc::closed, "this node has left the group"));
  changes_.fail(error(errc::closed, "this node has left the group"));
  if (!past_.to_replica.is_under_way()) past_.own.feed_rest();  // the program may stop the file next
  waits_.note_out(error(why.reason == errc::ok ? errc::closed : why.reason, why.text));
}

// The numbers first: who has received an event finds it counted.
void core::publish() {
  for (;;) {
    publish_state();
    const bool starved = !is_ended_ && (lacks_room_ || !spool_.has_room());
    const auto ended = ticket_ends_.take(delivery_.staged());
    const bool is_done = spool_.publish(starved);
    for (const auto& one : ended) one.told(one.how);
    if (is_done) return;
    settle();
  }
}

void core::publish_state() {
  strand_.replica->handle_spooled(spool_.bytes());
  numbers_.look();
  numbers_.count.spooled_bytes = spool_.bytes();
  numbers_.count.spool_file_bytes = spool_space_.used;
  if (!housekeeping_.is_short_run()) {
    numbers_.look_at_members();
    numbers_.count.links_up = links_.size();
    numbers_.count.segment = settings_.replication.segment;
    submissions_.set_tightest(strand_.replica->tightest_limit());
  }
  numbers_.count.cross_segment_bytes = links_.cross_segment_bytes();
  numbers_.count.history_file_start = past_.own.first();
  numbers_.count.history_file_age = past_.own.age();
  const replica::status& now = numbers_.count.group;
  const bool is_primary = now.primary && !strand_.is_out;
  const bool is_lost = strand_.is_primary && !is_primary;
  numbers_.note_quorum(is_primary);
  strand_.is_primary = is_primary;
  submissions_.set_primary(is_primary);  // before anybody hears of it
  if (is_lost) fences_.fail(error(errc::not_primary, "the quorum was lost while waiting for the fence"));
  submissions_.set_throttled(now.is_throttled && !strand_.is_out, !now.waits_for.is_nil());
  broadcasts_.claim_share(numbers_.count.members);
  broadcasts_.settle(strand_.is_out ? 0 : now.in_flight, strand_.is_out ? 0 : now.in_flight_bytes);
  if (is_calm() && delivery_.staged().empty()) return;  // the next event or beat publishes the numbers
  numbers_.publish(matrix_.known());
  waits_.note_state(is_primary, !delivery_.has_room());
  if (waits_.was_primary()) return;
  constexpr const char* catches_up =
      "this node was still catching up from history files: start it again, or raise that option";
  if (const std::string why = past_.to_replica.is_under_way() ? catches_up : founding_.trouble();
      !why.empty()) {
    waits_.note_troubles({why});
    has_new_troubles_ = true;
  } else if (std::exchange(has_new_troubles_, false)) {
    waits_.note_troubles(strand_.mesh->troubles());
  }
}

// An alarm that goes off early does no harm, so it is only ever moved forward: at full load that saves a
// system call for each run.
void core::set_alarm() {
  if (strand_.is_out) return;
  if (!housekeeping_.is_short_run())
    housekeeping_.deadline =
        std::min({strand_.mesh->next_deadline(), connections_.next_deadline(), files_.next_deadline(),
                  revocations_.next_deadline(), anchors_.next_deadline(), timing_.next_deadline(),
                  durability_.next_deadline(), founding_.next_deadline(), matrix_.next_deadline(),
                  disputes_.next_deadline(), reminders_.next_deadline(), past_.to_replica.next_deadline(),
                  past_.to_file.next_deadline(), kept_.looks_at(disk_patience(tuned_))});
  const base::time_point next =
      std::min({strand_.replica->next_deadline(), housekeeping_.deadline, past_.own.next_care(),
                past_.to_replica.is_under_way() ? base::never : past_.own.next_deadline()});
  if (next >= alarm_) return;
  alarm_ = next;
  strand_.transport->set_alarm(next, [this] {
    alarm_ = base::never;
    run();
  });
}

}  // namespace hauberk::engine
