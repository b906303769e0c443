#include "wsrep/provider.hpp"

#include <algorithm>
#include <utility>

#include "wsrep/calls/status.hpp"
#include "wsrep/folder/change_over.hpp"
#include "wsrep/node/watches.hpp"
#include "wsrep/options/advice.hpp"
#include "wsrep/options/allow_list.hpp"
#include "wsrep/options/member_name.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/server/shutdown.hpp"
#include "wsrep/stream/stream_reader.hpp"

namespace hauberk::wsrep {

using namespace std::chrono_literals;

namespace {

// Else the advice to start as usual would lead to the same refusal.
constexpr const char* how_to_drop_bootstrap_option =
    ". 'pc.bootstrap' in wsrep_provider_options asks for a bootstrap at every start: "
    "to start as usual, remove it";

bool has_bootstrap_option(const config& how) {
  const std::string value = *how.get("pc.bootstrap");
  return value == "force" || is_true(value);
}

// Whether the operator has said that a bootstrap is to replace newer data. A missing grastate.dat says so to
// Galera. But operators remove it to get a copy, and backups lack it. So it is no such choice with gcomm://
// left in, nor at a member of a durable group, which comes back without any bootstrap.
// A cluster manager compares only the tables, and these lack acknowledged commits unless each one is synced.
bool is_meant_to_overrule(const config& how, const stays::plan& plan, const server& host) {
  const std::string& folder = host.folder;
  if (is_true(*how.get("pc.restored")) || *how.get("pc.bootstrap") == "force") return true;
  if (!host.configured.is_bootstrapped_by_hand() && !host.configured.syncs_each_commit()) return false;
  if (!os::is_missing(folder + "/grastate.dat")) return plan.may_found;
  const bool was_in_durable_group =
      is_true(*how.get("pc.durable")) && !os::is_missing(folder + "/hauberk.gvwstate.dat");
  return plan.may_found && !how.get("gmcast.peers")->empty() && !was_in_durable_group;
}

}  // namespace

provider::~provider() { static_cast<void>(disconnect()); }

abi::status provider::connect(const cluster_address& to, donor_list donors) {
  const std::lock_guard hold(coming_and_going_);
  after_stays_ = stage::over;
  reader_.reset();
  const auto refuse = [this](const std::string& why) {
    node_.host.log(log_level::error, why);
    return abi::node_failed;
  };
  if (!to.address.empty() && !to.address.starts_with("gcomm://")) {
    const std::size_t scheme = to.address.find("://");
    const std::string why = scheme == to.address.npos
                                ? "Invalid backend URI '" + to.address + "'"
                                : "Backend not supported: " + to.address.substr(0, scheme);
    return refuse("wsrep_cluster_address: " + why + ": expected gcomm://host:port,host:port");
  }
  const std::string settings = settings_text(node_.host, to) + options_.lasting();
  const auto how = config::parse(unique_name(settings, node_.host));
  if (!how) return refuse(how.error().text);
  if (node_.host.card.encrypts_tables &&
      keeps_history_in_clear([&](const char* key) { return *how->get(key); }))
    return refuse(std::string("this server does not start: it ") + history_key_advice);
  if (!node_.folder.is_usable() || (!is_judged_ && !judge_folder(*how, to.founds))) return abi::node_failed;
  // After a crash it would begin from nothing, and so give up its history file and what other servers have
  // beyond its tables. Otherwise these may be older ones, and a bootstrap erases the position that shows it.
  const bool lacks_position = !node_.look_at_data().here || node_.folder.has_unchecked_tables();
  if (!found_.failure.empty() && lacks_position && (to.founds || has_bootstrap_option(*how))) {
    node_.host.log(log_level::error, "this server does not bootstrap: " + found_.failure +
                                         (to.founds ? "" : how_to_drop_bootstrap_option));
    return abi::node_failed;
  }
  if (to.founds) node_.folder.trust_tables();  // the operator has given their position
  if (const std::string address = *how->get("node.health_addr"); !address.empty() && !health_port_) {
    auto made = os::serve_http(address, [this] { return health_of(node_); });
    if (!made) return refuse("cannot listen at node.health_addr=" + address + ": " + made.error().text);
    health_port_ = std::move(*made);
  }
  exposed_history_ = exposed_history_file(node_.host, *how);
  if (!exposed_history_.empty())
    node_.host.log(
        log_level::warning,
        "gcache.dir is a folder inside the data directory, so each SST destroys " + exposed_history_ +
            " and what only that file has. Move the file to the data directory itself, or out of it");
  // Tools write back what they read, and nobody is to found a group by that.
  const auto show_options = [&] {
    const auto shown = config::parse(unique_name(settings, node_.host) + "pc.bootstrap=no\n");
    if (shown) options_.expect(shown->text());
  };
  show_options();
  at_start_ = *how;
  options_.set_optimistic(is_true(*how->get("cert.optimistic_pa")));
  work.set_option(ddl_option_of(*how->get("repl.nonblocking_ddl")));
  node_.joining = std::stop_source();
  state.resume();
  node_.queue.open();
  node_.queue.set_endless(false);
  node_.schema.keep_turn(0);
  node_.decide(&stays::connect, to.founds);
  is_connecting_ = true;
  after_stays_ = stage::out;
  reader_.emplace([this, settings, founds = to.founds, donors = std::move(donors)] {
    for (bool goes_on = true; goes_on;) {
      std::atomic<stage> now{stage::joining};
      const os::thread watch([&] {
        watch_for_stop(now);
        // Beside that cache, a grastate.dat that is written by hand after a crash would pass for Galera's,
        // and a second take-over would remove the history file.
        drop_outdated_cache(node_.folder.grastate_dat, cache_);
      });
      goes_on = stay(settings + options_.lasting(), founds, donors, now);
      now = stage::over;
    }
    watch_for_stop(after_stays_);  // a server that has failed may hang in its start, too
  });
  const abi::status status = wait_for_connect();
  is_connecting_ = false;
  show_options();  // its name may be another one by now
  return status;
}

abi::status provider::wait_for_connect() {
  for (;;) {
    if (const auto status = node_.connected.take(os::now() + 100ms)) return *status;
    const bool is_pending = is_stop_signal_pending(node_.host);
    if (!is_pending && !is_shutting_down(node_.host)) continue;
    node_.decide(&stays::leave);
    if (!is_pending) return *node_.connected.take();
    node_.connected.take(os::now() + 1s);  // its links say goodbye
    end_for_stop_signal(node_.host);
  }
}

// It has applied nothing, and ends as if by a crash: the others may be waiting for its data.
// During a copy `copies` looks for the signal, and after it the server takes that itself.
void provider::watch_for_stop(const std::atomic<stage>& now) {
  const auto waits = [&] {
    return now == stage::joining || (now == stage::member && node_.life().is_holding());
  };
  constexpr auto patience = 10s, reminder_period = 10s;
  auto reminds_at = os::now() + reminder_period;
  for (auto ends_at = os::now() + patience; now != stage::over; os::sleep(100ms)) {
    const bool is_on_its_way = (now < stage::member || waits()) && !node_.life().is_leaving();
    if (!is_on_its_way && !is_starting(node_.host)) return;
    // A server that takes the signal while it opens its tables, also those of a copy, may wait for ever for a
    // thread of its own that has ended already. It has had no client by then.
    if (!is_stopped_in_start(node_.host)) ends_at = os::now() + patience;
    if (os::now() > ends_at) end_for_stop_signal(node_.host);
    if (now == stage::joining && os::now() > reminds_at) {
      // Other lines advise a force meanwhile. The way that loses nothing must not scroll out of sight.
      if (!found_.failure.empty() && !node_.folder.with(&folder_state::here))
        node_.host.log(log_level::warning, "this server still waits for a copy: " + found_.failure);
      reminds_at = os::now() + reminder_period;
    }
    if (!is_on_its_way || is_connecting_ || !waits()) continue;
    const bool is_told = is_stop_signal_pending(node_.host) || is_stopped_in_start(node_.host);
    if (is_told && waits()) end_for_stop_signal(node_.host);
  }
}

host provider::make_hooks(const stays::plan& plan, std::optional<recovered_position>& here) {
  host hooks;
  hooks.write = [this](log_line line) {
    // Who is going is not to blame for what the others can no longer do.
    if (node_.life().is_leaving()) line.level = std::max(line.level, log_level::info);
    node_.host.log(line);
  };
  hooks.stop = node_.joining.get_token();
  hooks.card = node_.host.card.text();
  hooks.needs_copy = true;
  hooks.may_found = plan.may_found;
  hooks.asks_for_copy = plan.asks_for_copy;
  hooks.has_unplaced_state = plan.has_unplaced_state;
  // The state file has noted no record of an earlier release.
  const bool is_unnoted = plan.state == state_verdict::verified && std::exchange(is_migrated_, false);
  hooks.state = is_unnoted ? state_verdict::backup : plan.state;
  hooks.generation = [this] { return node_.folder.generation(); };
  hooks.admit = ask_allow_list;
  hooks.take_state = [this, &here](stream& from, const recovered_position& at) -> result<recovered_position> {
    if (!state.accept(at)) return error(errc::refused, "it keeps its own data");
    auto taken = state.take(from, at);
    if (!taken) {
      node_.decide(&stays::lose_copy, taken.error().text);
      return taken;
    }
    drop_exposed_history();
    here = *taken;
    return taken;
  };
  return hooks;
}

bool provider::stay(std::string settings, bool founds, const donor_list& donors, std::atomic<stage>& now) {
  constexpr const char* no_bootstrap = "pc.bootstrap=no\n";
  if (node_.folder.with(&folder_state::has_given_up)) drop_exposed_history();
  const found_data found = node_.look_at_data();
  const auto plan = node_.decide(&stays::begin, found);
  if (!plan) return false;
  if (plan->asks_for_copy) settings += no_bootstrap;
  const config given = *config::parse(settings);
  if (has_bootstrap_option(given) && !is_meant_to_overrule(given, *plan, node_.host))
    settings += "pc.overrule=no\n";
  const config how = *config::parse(settings);
  std::optional<recovered_position> here = found.here;
  host hooks = make_hooks(*plan, here);
  hooks.before_copy = [this, &now](const view& group, const std::string& /*own_id*/) {
    now = stage::copying;
    node_.folder.expect_other_tables();
    state.expect(group);
  };
  state.choose_donors(donors, how, hooks);
  if (plan->takes_over && founds && here) hooks.last_message = cache_.last_transaction(*here);
  std::optional<rebuilt_index> index;
  const history_replay replay = [&](const history_reader& read) {
    const found_data data = node_.look_at_data();
    index = node_.ask(&stays::replays, data) ? rebuild(read, here->position, data.is_apart) : std::nullopt;
    const bool is_durable = !node_.folder.with(&folder_state::members).empty();  // then nothing is skipped
    return index && node_.ask(&stays::claims_file, data, index->may_fall_short && !is_durable);
  };
  const bool restores = plan->may_found && here && is_true(*how.get("pc.restored"));
  auto prepared = plan->takes_over ? forget_groups(how, node_.host.folder) : result<void>();
  if (prepared && restores && !node_.folder.with(&folder_state::set_restoring, true))
    prepared = error(errc::bad_file, "the restore cannot begin without " + node_.folder.record.path());
  auto joined =
      prepared ? join_with_unique_name(settings, node_.host, here, hooks, replay) : prepared.error();
  // The option may only be left over, so a restore that is refused leaves the folder as it was.
  const bool is_refused =
      !joined && (joined.error().code == errc::refused || joined.error().code == errc::bad_option);
  if (is_refused && !found.is_restoring) node_.folder.with(&folder_state::set_restoring, false);
  if (!joined && joined.error().code == errc::refused && !founds && has_bootstrap_option(how))
    joined = error(errc::refused, joined.error().text + how_to_drop_bootstrap_option);
  hooks.asks_for_copy = false;
  if (here != found.here) {
    hooks.has_unplaced_state = false;
    hooks.state = state_verdict::verified;
  }
  while (!joined && node_.decide(&stays::fail_to_join, joined.error())) {
    // A script has just brought these data from the cluster, which no state file says yet.
    std::string again = settings + no_bootstrap;
    if (here) again.append("pc.accept_history=").append(to_string(here->history)).append("\n");
    joined = join_with_unique_name(again, node_.host, here, hooks, replay);
  }
  if (!joined) return false;
  if (here) node_.folder.drop_checkpoint_after(*here);
  // A backup may have been rolled forward with wsrep_on=OFF, which leaves its position as it is. So these
  // data replace those of all other servers, also of one that has that position.
  if (restores) {
    index.reset();
    node_.folder.with(&folder_state::mark_in_doubt);  // the first view writes the file again
  }

  const auto in = std::make_shared<group>(std::move(*joined));
  for_signals_ = in.get();
  advise_on_security(node_.host, *in);
  node_.out.use(in);
  node_.tell_holders();
  static_cast<void>(in->watch_progress([this] { return node_.progress(); }));  // it may have left
  node_.counted.waited.begin({});
  stream_reader events(node_, state, options_, *in, plan->may_found, sizes_);
  events.start(here, std::move(index), plan->takes_over);
  now = stage::member;
  const bool needs_copy = [&] {
    const os::watch undo([&](auto& end) { watch_undo(node_, end); });
    const os::watch locks([&](auto& end) { watch_table_locks(node_, end); });
    const os::watch reads([&](auto& end) { watch_quorum(node_, *in, end); });
    return events.run();
  }();
  for_signals_ = nullptr;
  if (!needs_copy) return false;
  // Tables that are open have a position again once the appliers are done. And the port has to be free.
  const auto is_done = std::make_shared<std::atomic<bool>>(false);
  node_.queue_alone([is_done](void* /*applier*/, bool& /*is_last*/) { *is_done = true; });
  while (in.use_count() > 1 || !(*is_done || node_.appliers == 0 || node_.has_failed())) os::sleep(1ms);
  node_.commits.await_rest();
  return true;
}

// The donor wrote its file while that was copied.
void provider::drop_exposed_history() const {
  if (!exposed_history_.empty() && node_.host.sst_method() != "mysqldump") os::remove_file(exposed_history_);
}

std::optional<rebuilt_index> provider::rebuild(const history_reader& read, position_t tables, bool is_apart) {
  auto made = rebuild_index(read, tables, node_.folder.checkpoints.load(), sizes_.index, is_apart);
  if (!made) {
    node_.host.log(log_level::info,
                   "this server does not recover from its history file: " + made.error().text);
    return std::nullopt;
  }
  const position_t from = made->checkpoint_at;
  node_.host.log(log_level::info,
                 "rebuilt the certification index at position " + std::to_string(tables) +
                     " from the history file" +
                     (from == 0 ? "" : " and the checkpoint at position " + std::to_string(from)));
  return std::move(*made);
}

abi::status provider::disconnect() {
  const std::lock_guard hold(coming_and_going_);
  if (!reader_) return abi::ok;
  after_stays_ = stage::over;
  node_.decide(&stays::leave);
  state.stop();
  // Who has begun DDL, or has an error put to the vote, hears first how that has ended: else it would take
  // its data for bad. The others need about as long for the statement as this server.
  const auto began_at = os::now();
  const auto has_begun_ddl = [this] { return node_.ask(&ddl_votes::has_begun) && !node_.has_failed(); };
  while (has_begun_ddl() && node_.ddl.is_running()) os::sleep(10ms);
  const auto until = os::now() + 5s + (os::now() - began_at);
  while ((has_begun_ddl() || node_.ask(&votes::is_waited_for)) && os::now() < until) os::sleep(10ms);
  while (!node_.out.to() && !reader_->is_done()) os::sleep(1ms);  // it may be too late to stop joining
  // Perhaps the server never got as far as to have appliers. But a spool does not fit into memory.
  const auto is_spooling = [](const auto& in) { return in && in->metrics().spooled_bytes != 0; };
  if (node_.appliers == 0 || !is_spooling(node_.out.to())) node_.queue.set_endless(true);
  if (const auto group = node_.out.to()) {
    // Without a quorum nobody can let it go: waiting for that would only hold the server up.
    const bool has_quorum = node_.out.has_quorum_to_leave();
    node_.folder.with(&folder_state::begin_leaving);
    const auto left = group->leave(has_quorum ? 10s : 0s);
    if (!left && has_quorum) node_.host.log(log_level::warning, left.error().text);
  }
  reader_.reset();
  drop_outdated_cache(node_.folder.grastate_dat, cache_);
  return abi::ok;
}

bool provider::end(std::chrono::milliseconds patience) {
  static_cast<void>(disconnect());
  for (const auto until = os::now() + patience; node_.appliers != 0; os::sleep(1ms))
    if (os::now() > until) {
      end_if_not_started(node_.host);
      return false;
    }
  return true;
}

abi::status provider::serve(void* applier) {
  ++node_.appliers;
  ++node_.appliers_begun;
  const std::unique_ptr<void, std::function<void(void*)>> leaving(this, [this](void*) { --node_.appliers; });
  if (!has_had_applier_.exchange(true)) await_main_thread(node_.host);
  while (auto one = node_.queue.take(node_.duty)) {
    if (one->bytes != 0 && node_.applied.passed() < one->after) ++node_.counted.apply_waits;
    node_.applied.wait(one->after);
    bool is_last = false;
    one->run(applier, is_last);
    node_.queue.done(*one, !is_last);
    if (is_last) return abi::ok;
  }
  return node_.has_failed() ? abi::node_failed : abi::ok;
}

abi::status provider::set_options(std::string_view assignments) {
  const auto group = node_.out.to();
  if (!group) return abi::connection_failed;
  const auto done = options_.set(assignments, *group);
  options_.set_optimistic(is_true(option("cert.optimistic_pa")));
  work.set_option(ddl_option_of(option("repl.nonblocking_ddl")));
  if (done) return abi::ok;
  node_.host.log(log_level::warning, done.error().text);
  return abi::node_failed;
}

std::string provider::options() const { return options_.text(node_.out.to().get()); }

std::string provider::option(const std::string& key) const {
  if (const auto group = node_.out.to()) {
    if (const auto now = group->get_option(key)) return *now;
  } else {  // it takes a copy of the state, and is in no group yet
    const std::lock_guard hold(coming_and_going_);
    if (at_start_)
      if (const auto given = at_start_->get(key)) return *given;
  }
  return options_.own(key);
}

abi::status provider::wait_for(const abi::gtid* upto, int seconds, abi::gtid* at) {
  constexpr int seconds_max = 24 * 3600;  // the server says INT_MAX for "as long as it takes"
  return work.wait_for(
      upto, seconds < 0 ? options_.read_timeout() : std::chrono::seconds(std::min(seconds, seconds_max)), at);
}

// An applier that waits for ballots needs the reader: then this waits in its place. So may the cleanup after
// DDL, and data that would be in doubt after a crash are no copy. Neither are those that need the
// record: within non-blocking DDL, or with void parts.
abi::seqno provider::pause() {
  for (;;) {
    node_.schema.begin_pause();  // the reader may hold the turn, and wait for room behind a held change
    node_.turn.acquire_first();
    const position_t last = node_.ask(&views::last);
    gate::end end = gate::end::timed_out;
    while (end == gate::end::timed_out && !node_.ask(&votes::is_waited_for))
      end = node_.applied.wait(last, nullptr, os::now() + 100ms);
    if (end == gate::end::passed && !node_.folder.await_ddl_cleanup())
      end = node_.has_failed() ? gate::end::lost : gate::end::timed_out;
    if (end == gate::end::passed && (node_.out.changes.unended() != 0 || node_.has_void_parts()))
      end = node_.life().goes_on() ? gate::end::timed_out : gate::end::lost;
    if (end == gate::end::passed) {
      node_.schema.end_pause();
      paused_by_ = &os::wake_word::mine();
      return static_cast<abi::seqno>(last);
    }
    // At a server that lags, the next statement follows the END at once.
    if (end == gate::end::timed_out) node_.turn.claim_next();
    node_.turn.release();
    if (end == gate::end::timed_out) os::sleep(node_.out.changes.has_any() ? 20ms : 1ms);
    node_.schema.end_pause();
    if (end == gate::end::lost) return abi::no_seqno;
  }
}

void provider::resume() {
  if (paused_by_.exchange(nullptr) != nullptr) node_.turn.release();
}

// A server that stops gives up the donor's lock on its tables without a `resume`.
void provider::end_copy(int code) {
  const bool stops = node_.life().is_leaving() || is_shutting_down(node_.host);
  if (stops && paused_by_ == &os::wake_word::mine()) resume();
  state.given(code);
}

abi::status provider::desync() { return node_.decide(&views::desync) ? abi::ok : abi::connection_failed; }

void provider::resync() {
  const auto group = node_.out.to();
  node_.decide(&catching_up::resync, group && group->metrics().committed > node_.applied.passed());
}

void provider::reset_counters() {
  node_.counted.reset();
  const auto group = node_.out.to();
  node_.counted.waited.begin(group ? group->metrics() : metrics());
}

void provider::isolate() noexcept {
  if (group* const in = for_signals_) in->isolate();
}

}  // namespace hauberk::wsrep
