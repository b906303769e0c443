// Carries out the effects of mesh and replica.
#include <utility>

#include "engine/core.hpp"

namespace hauberk::engine {

// Effects of the one can be inputs of the other, and an event taken can free what lets more be sent.
void core::settle() {
  do {
    if (!strand_.is_out) advance();
    if (!strand_.is_out && strand_.replica->end()) end_stay(*strand_.replica->end());
  } while (pull_events() != 0 && spool_.has_room() && !is_calm());
}

void core::advance() {
  if (!housekeeping_.is_short_run()) {
    drain_mesh();
    past_.to_replica.advance();
    past_.to_file.advance();
  }
  if (const auto gap = past_.to_replica.is_under_way() ? std::nullopt : past_.own.take_gap()) {
    const std::string& from = past_.own.copied_from();
    from.empty() ? past_.to_file.begin(*gap, *gap, nullptr, strand_.replica->current().leader)
                 : past_.to_file.begin_copy(*gap, from);
  }
  if (past_.to_replica.is_under_way() || past_.to_file.is_under_way()) housekeeping_.note_news();
  strand_.replica->flush(strand_.now);
  do drain_replica();
  while (!housekeeping_.is_short_run() && drain_mesh());
  sending_.send_queued();  // before the events: the others wait for this
}

bool core::drain_mesh() {
  bool any = false;
  while (auto one = strand_.mesh->next_effect()) {
    any = true;
    housekeeping_.note_news();
    std::visit([this](auto& what) { carry_out(what); }, *one);
  }
  return any;
}

void core::drain_replica() {
  fences_.publish_lease();
  while (!strand_.is_out) {
    auto one = strand_.replica->next_effect();
    if (!one) break;
    if (!std::holds_alternative<replica::send>(*one)) housekeeping_.note_news();
    std::visit([this](auto& what) { carry_out(what); }, *one);
  }
}

void core::carry_out(mesh::dial& one) {
  founding_.note_dial(one.token, one.address);
  strand_.transport->dial(one.token, std::move(one.address),
                          [prepared = one.prepared, expects = std::move(one.expects)](link::settings& how) {
                            how.dials_prepared = prepared;
                            how.expects = expects;
                          });
}

void core::carry_out(mesh::close_link& one) {
  links_.send_queued(*strand_.transport);
  strand_.transport->close(one.id, std::move(one.why));
}

void core::carry_out(mesh::peer_up& one) {
  const auto segment = strand_.mesh->segment_of(one.process);
  links_.add(one.process, one.id, segment != settings_.replication.segment);
  matrix_.use(one.process, one.id);
  if (connections_.certificates().knows(one.id)) revocations_.handle_up(one.id, one.name);
  strand_.replica->handle_link_up(strand_.now, one.process, std::move(one.name), segment);
}

void core::carry_out(mesh::peer_down& one) {
  drain_replica();  // what was meant for this link must not go, with its credit, to the one that follows
  if (const auto id = links_.connection_of(one.process)) revocations_.handle_down(*id);
  links_.remove(one.process);
  matrix_.leave(one.process);
  round_trips_.forget(one.process);
  past_.own.hurry();
  strand_.replica->handle_link_down(strand_.now, one.process);
}

void core::carry_out(mesh::tell& one) {
  one.what.roster = roster_.to_tell();
  links_.send_queued(*strand_.transport);
  strand_.transport->send(one.id, {net::outgoing{wire::encode(wire::message(std::move(one.what))), 0}});
}

void core::carry_out(replica::drop_link& one) {
  ++numbers_.count.links_refused;
  link_log_.say("closing the link to " + to_string(one.process) + ": " + one.reason);
  const auto id = links_.connection_of(one.process);
  if (!id) return;
  links_.send_queued(*strand_.transport);
  strand_.transport->close(*id, error(errc::refused, std::move(one.reason)));
}

// A link may be faster than the disk, and all that it is ahead stays in memory. So it pauses, the longer the
// more stretches wait. The pause has a limit, since a frozen disk must not stop this member's other messages.
void core::carry_out(replica::page_out& one) {
  constexpr std::chrono::milliseconds pause_per_stretch{25}, pause_max{100};
  const unsigned waiting = spool_.page_outs_waiting();
  spool_.page_out_soon(one);
  const auto id = links_.connection_of(one.from);
  if (waiting != 0 && id)
    strand_.transport->pause_reading(*id, std::min(waiting * pause_per_stretch, pause_max));
}

void core::carry_out(replica::forget_peer& one) {
  strand_.mesh->forget(strand_.now, one.process);
  streams_.end_those(error(errc::closed, "it is no member of the group any more"),
                     [&](const stream_links::peer& with) { return with.process == one.process; });
}

// The replica tells nobody what rests on a record that is not on the disk yet: the strand need not wait. It
// does where this process founds a group, since nobody else is there to remember that.
void core::carry_out(replica::persist& one) {
  if (one.what.given_up) past_.own.forget(one.what.shared_upto);
  const bool is_done = !kept_.has_file() || one.is_awaited;
  if (kept_.has_file()) {
    kept_.keep_roster(roster_.secret(), roster_.admitted());
    kept_.save_views(std::move(one));
  } else {
    strand_.replica->handle_recorded(strand_.now, one.number);
  }
  if (!is_done) return;
  strand_.replica->flush(strand_.now);
  fences_.publish_lease();
}

// Where it cannot be written this member must not go on: the others would count on a record that is not there
// when the group has to be re-formed. To them it is a crash at the moment of the write.
void core::note_recorded(std::uint64_t number, base::duration took, const result<void>& how) {
  strand_.now = net::transport::now();  // a lease may have run out meanwhile
  if (took > base::duration{}) numbers_.count.state_file_time.add(took);
  if (how) return strand_.replica->handle_recorded(strand_.now, number);
  give_up(errc::bad_file, how.error().text +
                              "; this member has left the group, since the group relies on that file: repair "
                              "that, then join again");
}

// A file that has more than is here brings that itself, once a member has said that the group went on from
// its end.
void core::carry_out(replica::bring_history& one) {
  const bool is_for_founding = !one.upto.history.is_nil();
  if ((!one.is_own || is_for_founding) && past_.to_file.is_under_way()) {  // a member brings it to each once
    past_.to_file.stop();
    past_.own.note_filled(true);
  }
  spool_.set_reforming(is_for_founding);
  const bool is_as_planned = past_.own.is_at_rest() && past_.own.kept().end == one.upto;
  const recovered_position here = !is_for_founding ? past_.own.beyond(one.from)
                                  : is_as_planned  ? one.upto
                                                   : recovered_position{};
  const bool is_unmarked = past_.own.is_at_rest() && !past_.own.kept().can_claim();
  if (!one.lender.empty() && (is_as_planned || is_unmarked))
    return past_.to_replica.begin_copy(one.from, one.lender, one.upto);
  const auto own = here.history.is_nil() || !one.may_use_own ? nullptr : past_.own.source(one.from, here);
  if (one.is_own) return past_.to_replica.begin_with(one.from, own);
  past_.to_replica.begin(one.from, own ? here : past_.own.short_of(one.from), own, one.leader);
}

void core::carry_out(replica::copy_file& one) {
  if (!past_.to_replica.is_under_way()) past_.own.begin_copy(one);
}

}  // namespace hauberk::engine
