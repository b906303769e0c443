// The core's effects that need an applier: only its thread may show the server a view.
#include "wsrep/node/node.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

#include "wsrep/os/process.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

// If the mark moved on first, the server would write its position again, with a GTID domain that is a guess.
void node::carry_out(const effect::introduce& what) {
  applied.shut();
  queue.hold();
  queue_alone([this, here = what.at](void* applier, bool& /*is_last*/) {
    introduce(here, applier);
    applied.open();
  });
}

void node::introduce(const recovered_position& here, void* applier) {
  // A server that waits for its cluster has no socket and no lock, so people take it for stopped.
  if (folder.were_tables_replaced()) {
    host.log(
        log_level::error,
        "InnoDB's files have changed while this server waited for its cluster, as by a restore. It ends, "
        "and reads their position at its next start");
    os::end_for_restart();
  }
  // The tables have the effect of DDL that may still fail in the cluster.
  const bool is_confirmed = await_ddl([](const ddl_votes& votes) { return !votes.is_unconfirmed(); });
  if (!is_confirmed || ask(&ddl_votes::is_refuted)) {
    host.log(log_level::error,
             "the cluster has not confirmed the DDL that these tables end with. This server ends");
    os::end_for_restart();
  }
  if (!keep(&folder_state::open)) return;
  view_image image{.at = here, .members = {host.card}};
  decide(&server_life::catch_up);
  const bool is_connected = host.connected(image);
  if (is_connected && folder.has_unchecked_tables() && host.open_tables(here) && !folder.check_tables(here))
    os::end_for_restart();
  // With these it keeps what they have sent in parts: what became of that is told next. One more, since it
  // takes the members that it was shown before for a group that had died.
  const auto servers = folder.with(&folder_state::keep_parts, here.position);
  if (!servers.empty()) {
    image.members.clear();
    for (const uuid& one : servers) image.members.push_back(server_card::unknown(one));
    image.members.push_back(server_card::unknown());
  }
  if (!is_connected || !host.show(image, applier))
    return fail(
        "the server did not accept the position that it was recovered to. If its start has failed, an "
        "earlier error has the cause");
  bool is_last = false;
  const auto write_here = [&] { return write_position(here, applier, is_last); };
  if (!folder.settle_cut_change(write_here) || !folder.settle_open_change(write_here)) os::end_for_restart();
  folder.dismiss_orphaned_script();
  for (const aborted_stream& one : folder.with(&folder_state::take_aborted))
    if (!drop_parts(one, here, applier, is_last))
      return fail(
          "the server could not roll back a streamed transaction that a change of the schema had aborted");
  keep([](folder_state& data) { return data.set_void_streams({}); });
}

void node::pass_voided_gtids(position_t after) {
  queue_alone([this](void* /*applier*/, bool& /*is_last*/) { host.pass_logged_gtids(); }, 0, after);
}

void node::carry_out(const effect::show& what) {
  const auto run = [this, what, refusals = out.part_refusals()](void* applier, bool& is_last) {
    if (!has_failed() && what.is_first && !host.connected(what.image))
      fail("the server did not accept the group's first view");
    if (has_failed() || !show(what, applier, is_last)) return what.passes != 0 ? lose(what.passes) : void();
    if (what.has_quorum) decide(&server_life::show_view, *what.has_quorum);
    if (what.has_quorum == true) out.take_parts(refusals);
    if (what.passes != 0) pass(what.passes);
  };
  queue_alone(run, what.passes, what.image.at.position - std::min<position_t>(what.image.at.position, 1));
}

bool node::show(const effect::show& what, void* applier, bool& is_last) {
  const view_image& image = what.image;
  const recovered_position before{folder.with(&folder_state::history), what.behind};
  if (image.status == abi::primary) {
    // The end of non-blocking DDL writes the history in which it has begun.
    if (before.history != image.at.history) commits.await_rest();
    static_cast<void>(commits.admit(image.at.position));
  }
  if (image.status == abi::primary && !before.history.is_nil() && before.history != image.at.history &&
      write_position(before, applier, is_last)) {
    if (!keep(&folder_state::rest, before.position)) return false;
    host.rest(before);
  }
  const std::uint32_t protocol = host.protocol();
  if (!host.show(image, applier)) {
    fail("the server did not accept a view");
    return false;
  }
  if (host.protocol() != protocol) out.note_new_protocol();
  folder.expect_other_tables();  // they are open now, also those of a founder that was never introduced
  if (image.status != abi::primary) return true;
  folder.drop_stale_statement();
  std::vector<uuid> servers;
  for (const server_card& one : image.members)
    if (!one.server.is_nil()) servers.push_back(one.server);
  return keep(&folder_state::show, image.at.history, servers, image.at.position);
}

void node::carry_out(const effect::show_last& what) {
  queue_alone([this, what](void* applier, bool& is_last) { show_last(what, applier, is_last); }, 0, what.at);
}

void node::show_last(const effect::show_last& what, void* applier, bool& is_last) {
  // Until its last view the server takes clients, unless it is stopped.
  if (commits.is_running() && (has_failed() || what.is_failure || life().must_restart()))
    end_within_statement(host);
  commits.await_rest();
  decide(&server_life::show_last_view);
  folder.await_threads();
  const recovered_position at{folder.with(&folder_state::history), what.at};
  // The tables have the position of each transaction that has failed. Now that no other applier runs, they
  // are set back, so the next start can apply it again.
  if (const position_t failed = unapplied_.exchange(0);
      failed != 0 && write_position({at.history, failed - 1}, applier, is_last))
    keep(&folder_state::take_back_vote);
  // Files can be removed, and a backup has none of ours. So outvoted tables get a history that no group has.
  const recovered_position of_nobody{host.card.server, std::max<position_t>(committed.passed(), 1)};
  if (folder.with(&folder_state::is_inconsistent) && write_position(of_nobody, applier, is_last))
    folder.sync_tables_or_fail();
  const bool is_known = !has_failed() && applied.passed() == what.at && write_position(at, applier, is_last);
  folder.with([&](folder_state& data) {
    if (!is_known) return data.lose_track();
    // A stop that cannot be written looks like a crash.
    static_cast<void>(data.stop(what.at, what.last_message, what.was_alone));
  });
  decide(&failures::come_to_rest, what.is_failure);
  if (!host.show({.status = abi::disconnected}, applier))
    host.log(log_level::warning, "the server did not accept its last view");
}

void node::carry_out(const effect::connect_again& what) {
  queue_alone([this, history = what.history](void* /*applier*/, bool& /*is_last*/) {
    schema.keep_turn(0);
    decide(&server_life::begin_taking);
    if (!host.connected({.at = {history, 0}, .members = {host.card}}))
      fail("the server did not accept that it is connected again");
  });
}

void node::carry_out(const effect::look& what) {
  queue_alone([this, what](void* /*applier*/, bool& /*is_last*/) {
    const auto group = out.to();
    if (!group || !life().may_sync()) return;
    // A client of this server may still be committing. The wait is short, since this task stops all others.
    applied.wait(what.goal, nullptr, os::now() + std::chrono::milliseconds(10));
    const metrics measured = group->metrics();
    if (!decide(&catching_up::judge, what,
                catching_up::progress{measured.committed, applied.passed(), os::now()}))
      counted.queued.add(waiting(measured));
  });
}

}  // namespace hauberk::wsrep
