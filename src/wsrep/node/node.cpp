#include "wsrep/node/node.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "base/format.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

// ---- for the core ----

// The interface tells the method only with a request, and that changes the server's state.
found_data node::look_at_data() {
  found_data data = folder.with([](const folder_state& state) {
    return found_data{state.here(),
                      state.history(),
                      state.is_apart(),
                      state.cut_in().has_value(),
                      state.has_lone_commits(),
                      state.is_unplaced(),
                      state.verdict(),
                      state.tries_again(),
                      state.here() && state.is_restoring()};
  });
  data.state = folder.grastate_dat.load();
  data.follows_source = source.has_followed();
  data.link_to_table = folder.link_to_table();
  data.sst_method = host.sst_method();
  return data;
}

surroundings look_around(const group& in) {
  const auto timeout = [&](const char* key) {
    return duration_of(option_of(in, key)).value_or(std::chrono::seconds(0));
  };
  const auto is_set = [&](const char* key) { return is_true(option_of(in, key)); };
  return {os::now(),
          {timeout("evs.suspect_timeout"), timeout("evs.inactive_timeout"), is_set("pc.durable"),
           is_set("pc.ignore_sb"), is_set("gmcast.isolate")},
          minority_of(in)};
}

// ---- its effects ----

void node::carry_out(std::unique_lock<os::mutex>& hold) {
  if (life_.load(std::memory_order_relaxed) != core_.life()) life_ = core_.life();
  if (const bool is_open = core_.handle(&votes::is_open); is_open != has_votes_) has_votes_ = is_open;
  if (core_.ddl().has_any() != has_ddl_votes_) has_ddl_votes_ = core_.ddl().has_any();
  if (core_.handle(&votes::is_waited_for)) decided_.notify_all();
  const std::vector<effect::any> all = core_.take_effects();
  hold.unlock();
  for (const effect::any& one : all) std::visit([this](const auto& what) { carry_out(what); }, one);
}

// In the form that tools for Galera's logs read.
void node::carry_out(const effect::shift& what) const {
  constexpr std::array names{"OPEN", "JOINER", "DONOR/DESYNCED", "JOINED", "SYNCED"};
  const position_t at = applied.passed();  // 0 until a copy has been opened
  host.log(log_level::info, std::string("Shifting ") + names.at(static_cast<std::size_t>(what.from)) +
                                " -> " + names.at(static_cast<std::size_t>(what.to)) +
                                (at == 0 ? "" : " (TO: " + std::to_string(at) + ")"));
}

void node::carry_out(const effect::start_at& what) {
  committed.start(what.at);
  applied.start(what.at);
}

void node::carry_out(const effect::pass& what) {
  for (position_t at = what.first; at <= what.last; ++at) pass(at);
}

void node::carry_out(const effect::send_ballot& what) {
  wire::Message rest;
  wire::Ballot& cast = *rest.mutable_ballot();
  cast.set_position(what.at);
  cast.set_code(what.own.code);
  cast.mutable_others()->Add(what.own.others.begin(), what.own.others.end());
  cast.set_by_code(true);  // release 0.3 reads it
  cast.set_accepts_any_error(what.own.accepts_any_error);
  cast.set_is_of_client(what.own.is_of_client);
  cast.set_is_final(what.own.is_final);
  cast.set_has_no_effect(what.own.has_no_effect);
  if (out.send_note(rest) != abi::ok) decide(&votes::note_unsent, what.at, what.own);
}

void node::carry_out(const effect::keep& what) {
  if (!what.is_queued) return void(keep(what.change));
  queue_alone([this, change = what.change](void* /*applier*/, bool& /*is_last*/) {
    if (!has_failed()) keep(change);
  });
}

void node::carry_out(effect::order what) {
  using enum effect::order;
  switch (what) {
    case stop_joining:
      return void(joining.request_stop());
    case leave_group:
      if (out.to()) folder.with(&folder_state::begin_leaving);
      return out.leave();
    case forget_group:
      out.use(nullptr);
      return out.lose_all();
    case force_half: {
      const auto in = out.to();
      const bool is_forced = in->force_half().has_value();
      return decide(&views::end_forcing, is_forced, look_around(*in));
    }
    case tell_holders:
      return this->tell_holders();
    case tell_no_quorum:
      return out.lose_quorum();
    case end_parts:
      return out.end_parts();
    case resend_rollbacks:
      return voided.lose_sent();
    case read_on:
    case read_as_usual:
      return queue.set_endless(what == read_on);
    case release_tasks:
      return queue.release();
    case discard_tasks:
      return queue.discard();
    case close_queue:
      return queue.close();
    case close_queue_now: {
      task last{.is_alone = true,
                .run = [this](void* applier, bool& is_last) { show_last({}, applier, is_last); }};
      if (const position_t dropped = queue.close_with(std::move(last)); dropped != 0) lose(dropped);
      return;
    }
    case tell_synced:
      if (!host.synced())
        host.log(log_level::warning, "the server did not accept the report that it is synced");
      return source.release(history());
    case say_inconsistent:
      return void(decide(&server_life::fail, true));
    case end_for_restart:
      if (life().is_inconsistent()) os::sleep(std::chrono::milliseconds(500));  // a client of DDL hears why
      os::end_for_restart();
  }
}

void node::fail_for_disk() {
  if (folder.has_sync_failed()) folder.with(&folder_state::mark_in_doubt);
  fail("this server leaves the group, since it could not tell after a crash where its data are");
}

void node::tell_holders() {
  const std::lock_guard hold(holders_mutex_);
  if (const auto group = out.to())
    static_cast<void>(group->set_desynced(life().holders() != 0));  // it may have left
}

// It never waits for room: whoever reads the stream may be the only applier.
void node::queue_alone(std::function<void(void*, bool&)> run, position_t at, position_t after) {
  if (!queue.push({.at = at, .after = after, .is_alone = true, .run = std::move(run)}, false) && at != 0)
    lose(at);
}

// ---- for transactions ----

std::uint64_t node::waiting(const metrics& now) const {
  return queue.size() + now.committed - std::min<position_t>(now.committed, ask(&views::last));
}

application_progress node::progress() const noexcept {
  const bool is_port_open =
      !is_starting(host) && !is_shutting_down(host) && !host.names.is_closed_to_clients();
  return {applied.passed(), life().state() == local_state::synced && is_port_open, true};
}

bool node::is_shared(position_t at, const abi::buffer* words) {
  std::optional<apply_error> failed = ddl.error_at(at, words);
  if (!failed) return true;
  // What an origin overlooks, it does not make the others run.
  const bool needs_look = !failed->is_origin_first || (!failed->is_of_client && failed->kind.only_drops);
  failed->may_overlook_tables = failed->may_overlook_tables || (needs_look && folder.has_unreadable_tables());
  const apply_error::meaning meaning = failed->weigh();
  const bool counts = meaning == apply_error::meaning::voted;
  const bool is_harmless = meaning == apply_error::meaning::harmless;
  if (!counts && !(failed->is_origin_first && failed->is_of_client))
    host.log(is_harmless ? log_level::info : log_level::warning,
             fmt::format("Ignoring error {} of the statement at position {}: {}", failed->error.code, at,
                         is_harmless ? "it leaves no new difference between the servers"
                                     : "the servers do not compare how it ended, and may differ"));
  const std::uint32_t code = std::max(failed->error.code, ballot::unnamed);
  if (ddl.keeps_outcome(at, {counts, code, counts && !failed->kind.is_atomic})) return true;
  if (is_harmless) decide(&votes::pass_over, at, failed->error.code);
  if (!counts) return true;
  // The tables have its position already.
  if (!keep(&folder_state::begin_vote, at)) return false;
  failed->is_volume_full = folder.is_full();
  decide(&votes::cast, at, failed->to_ballot(os::random_number()));
  if (!await_votes(&votes::is_decided, at, os::now() + std::chrono::seconds(3))) {
    decide(&votes::say_who_is_awaited, at);
    await_votes(&votes::is_decided, at);
  }
  const bool is_later_part = [&] {
    const std::lock_guard hold(mutex_);
    return later_parts_.contains(at);
  }();
  using enum votes::change;
  const votes::change kind = schema.is_changing() ? of_schema : is_later_part ? later_part : of_rows;
  const votes::tally end = decide(&votes::conclude, at, kind);
  if (end == votes::tally::unapplied) unapplied_ = at;
  // A change of the schema that fails may have ended fragments, too. Its doubt lasts until they are dropped.
  return end == votes::tally::failed && (schema.is_changing() || keep(&folder_state::end_change));
}

void node::vote_on_ddl(position_t change, const wire::DdlVote& vote) {
  decide(&ddl_votes::say, change, vote);
  tell_ddl_votes();
}

// Release 0.3 knows no such vote, and would run what the others have skipped. It takes this ballot for proof
// that its data differ, and asks for a copy. Delete the ballot in the release after 0.4.
bool node::tell_ddl_votes() {
  if (!has_ddl_votes_) return true;
  const std::lock_guard hold(progress_mutex_);
  while (const std::optional<wire::DdlVote> vote = decide(&ddl_votes::take_owed)) {
    wire::Message rest;
    *rest.mutable_vote() = *vote;
    const bool may_decide = vote->kind() != wire::DdlVote::RESULT || !vote->voters().empty();
    if (may_decide) rest.mutable_ballot()->set_is_final(true);
    if (out.send_note(rest) == abi::ok) continue;
    decide(&ddl_votes::note_unsent, *vote);
    return false;
  }
  return true;
}

bool node::await_ddl(const std::function<bool(const ddl_votes&)>& is_so, os::instant until) {
  const auto has_come = [&] {
    const std::lock_guard hold(mutex_);
    return is_so(core_.ddl());
  };
  if (has_come()) return true;
  decide(&votes::begin_wait);
  {
    std::unique_lock hold(mutex_);
    const auto is_over = [&] {
      return is_so(core_.ddl()) || core_.life().has_failed() || core_.handle(&votes::is_stopping);
    };
    decided_.wait(hold, is_over, until);
  }
  decide(&votes::end_wait);
  return has_come();
}

bool node::has_failed_in_vain(position_t at) {
  decide(&votes::begin_wait);
  await_votes(&votes::shows_end, at);
  // To run it unseen could make these tables differ. The next start reads further.
  if (life().is_leaving() && !ask(&votes::has_read_ballots, at))
    fail("this server stops before it has read how a change of the schema has ended in the cluster");
  return decide(&votes::skips, at);
}

void node::note_later_part(position_t at, bool is_applying) {
  const std::lock_guard hold(mutex_);
  if (is_applying)
    later_parts_.insert(at);
  else
    later_parts_.erase(at);
}

bool node::await_votes(bool (votes::*is_so)(position_t) const, position_t at, os::instant until) {
  std::unique_lock hold(mutex_);
  return decided_.wait(
      hold, [&] { return core_.handle(is_so, at); }, until);
}

bool node::begin_change(position_t at, const abi::buffer& events, bool is_of_source, bool may_be_skipped) {
  return begin_change(at, events, [&](std::optional<table_before> before) {
    if (may_be_skipped) before.reset();
    return keep(&folder_state::begin_change, at, is_of_source, before);
  });
}

// Even an idle statement is logged, and aborts streamed transactions.
bool node::begin_decided_change(position_t at, const abi::buffer& events, bool is_of_source) {
  const auto may_be_on = [](const auto* flag) { return flag == nullptr || *flag; };
  const bool leaves_no_trace = folder.files_of_tables.is_idle(last_statement(events)) && !is_of_source &&
                               !may_be_on(host.names.has_binary_log) && !may_be_on(host.names.gtids.is_on) &&
                               !folder.may_have_parts();
  if (!leaves_no_trace) return begin_change(at, events, is_of_source);
  return begin_change(at, events, [&](const std::optional<table_before>& /*before*/) { return true; });
}

bool node::begin_change(position_t at, const abi::buffer& events,
                        const std::function<bool(std::optional<table_before>)>& note) {
  schema.begin_change();
  schema.keep_turn(at);
  const auto note_aborts = [&, void_parts = voided.unapplied()](folder_state& data) {
    return std::ranges::all_of(void_parts, [&](std::uint64_t one) {
      return data.note_abort({host.card.server, one});
    });
  };
  folder.expect_change(last_statement(events));
  if (!has_failed() && note(folder.files_of_tables.look_before(events)) && keep(note_aborts)) return true;
  schema.end_change();
  return false;
}

// The position is read first, so it lies before an END that ends the change meanwhile. One thread sends at a
// time: DONE must not overtake RUNNING.
bool node::tell_progress() {
  if (!out.changes.may_owe()) return true;
  const std::lock_guard hold(progress_mutex_);
  const position_t read = ask(&views::last);
  while (std::optional<wire::Progress> owed = out.changes.take_owed()) {
    owed->set_read(read);
    wire::Message rest;
    *rest.mutable_progress() = std::move(*owed);
    if (out.send_note(rest) == abi::ok) continue;
    out.changes.repeat();
    return false;
  }
  return true;
}

void node::report_statement(const abi::buffer& events, bool is_finished) const {
  constexpr std::size_t shown_bytes_max = 4096;  // the library cuts it further
  std::istringstream words{std::string(last_statement(events).text.substr(0, shown_bytes_max))};
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  if (const auto group = out.to())
    static_cast<void>(group->report_task(line, is_finished));  // it may have left
}

// The server has none of its parts left once it has released it, and no rollback is on its way here.
std::vector<aborted_stream> node::undropped_void_streams() {
  std::vector<aborted_stream> all = folder.with(&folder_state::void_streams);
  std::erase_if(all, [this](const aborted_stream& one) {
    return !running.find(one.transaction) && !voided.unapplied().contains(one.transaction);
  });
  return all;
}

bool node::note_void_part(std::uint64_t transaction) {
  const std::lock_guard hold(void_mutex_);
  std::vector<aborted_stream> all = undropped_void_streams();
  const aborted_stream stream{host.card.server, transaction};
  if (std::ranges::find(all, stream) == all.end()) all.push_back(stream);
  return keep(&folder_state::set_void_streams, all);
}

// The reader may be in a later history than the tables.
void node::rest() { host.rest({folder.with(&folder_state::history), applied.passed()}); }

bool node::end_change(bool is_applied) {
  rest();
  const bool is_kept = is_applied && keep(&folder_state::end_change);
  schema.end_change();
  return is_kept;
}

bool node::drop_parts(const aborted_stream& of, const recovered_position& at, void* applier, bool& is_last) {
  const abi::meta about{
      to_abi(at), {to_abi(of.server), of.transaction, 0}, static_cast<abi::seqno>(at.position - 1)};
  return host.apply(applier, {of.transaction, nullptr}, abi::rolls_back | abi::runs_alone, {nullptr, 0},
                    about, is_last) == 0;
}

bool node::write_position(const recovered_position& at, void* applier, bool& is_last) {
  if (at.history.is_nil() || at.position == 0) return true;
  const abi::meta about{
      to_abi(at), {to_abi(host.card.server), 0, 0}, static_cast<abi::seqno>(at.position - 1)};
  return host.apply(applier, {0, nullptr}, abi::begins | abi::rolls_back, {nullptr, 0}, about, is_last) == 0;
}

}  // namespace hauberk::wsrep
