#include "simulator/provider/trial.hpp"

#include <algorithm>
#include <initializer_list>
#include <vector>

#include "simulator/provider/lag_watch.hpp"
#include "simulator/provider/server.hpp"

namespace hauberk::simulator::provider {
namespace {

constexpr duration faults_last = 12s, healing_max = 90s;

template <typename Value>
Value pick(base::random& chance, std::initializer_list<Value> values) {
  return *std::next(values.begin(), static_cast<std::ptrdiff_t>(chance.below(values.size())));
}

/// Those up to `stall` may hit several machines. Those from `replace` on come alone, while all is well.
enum class blow : std::uint8_t {
  kill,
  cut_power,
  stop,
  pause,
  stall,
  command,
  partition,
  one_way,
  replace,
  mishap
};

struct layout {
  std::size_t machines = 3;
  bool has_arbitrator = false;  ///< the last machine
  /// `pc.ignore_sb` at two servers. Only the second is ever hit, and never so that both halves run.
  bool ignores_split = false;
  replica::settings settings;
  weather wires;
  std::vector<blow> blows;  ///< a part of them, some more than once
  duration write_gap{}, fault_gap{}, down_max{};
  std::uint64_t percent_ddl = 0, percent_streamed = 0, percent_aimed = 0;
};

layout draw_layout(base::random& chance, trial_kind kind) {
  layout made;
  made.machines = pick<std::size_t>(chance, {2, 2, 3, 3, 3, 3, 3, 4, 5});
  made.has_arbitrator = made.machines < 5 && chance.percent(35);
  made.ignores_split =
      made.machines == 2 && !made.has_arbitrator && kind < trial_kind::durable && chance.percent(20);
  made.settings.suspect_timeout = 500ms;
  made.settings.keepalive_period = 150ms;
  made.settings.inactive_timeout = made.settings.peer_timeout = 1500ms;
  made.settings.lag_max = lag_watch::lag_max;
  made.settings.policy = replica::flow_policy::demote;
  made.settings.window_bytes = pick<std::uint64_t>(chance, {16 << 10, 1 << 20, 1 << 20});
  made.settings.send_window_bytes = made.settings.window_bytes / 4;
  made.settings.batch_delay = pick<duration>(chance, {0ms, 5ms});
  made.wires.delay_max = pick<duration>(chance, {200us, 2ms, 20ms});
  made.wires.jitter = pick<duration>(chance, {0ms, 5ms});
  made.wires.give_up_min = 1s;
  made.wires.give_up_max = 3s;
  made.blows = {pick(chance, {blow::kill, blow::cut_power})};
  for (const blow one : {blow::kill, blow::cut_power, blow::stop, blow::pause, blow::stall, blow::command,
                         blow::partition, blow::one_way, blow::replace, blow::mishap})
    made.blows.insert(made.blows.end(), chance.below(one == blow::mishap ? 2 : 3), one);
  if (made.ignores_split) made.blows = {blow::kill, blow::cut_power, blow::stall};
  made.write_gap = pick<duration>(chance, {40ms, 150ms, 400ms});
  made.fault_gap = pick<duration>(chance, {1s, 3s, 6s});
  made.down_max = pick<duration>(chance, {200ms, 1s, 4s});
  made.percent_ddl = pick<std::uint64_t>(chance, {0, 3, 20});
  made.percent_streamed = pick<std::uint64_t>(chance, {0, 5, 40});
  made.percent_aimed = pick<std::uint64_t>(chance, {0, 5, 25});
  return made;
}

bool is_keeper(const machine& home) {
  const replica::keeper_set& keepers = home.core()->current_view()->keepers;
  const replica::file_state file = home.kept_history();
  return !keepers.is_changing && file.can_claim() && file.newest().keepers == keepers &&
         std::ranges::find(keepers.now, file.id, &replica::keeper::id) != keepers.now.end();
}

bool is_quorum(const machine& home) {
  const replica::file_state file = home.kept_history();
  const auto is_it = [&](const replica::keeper& each) { return each.name == home.name(); };
  return file.can_claim() && file.newest().keepers.has_majority(is_it);
}

bool serves(server& one) {
  return one.home.is_running() && !one.is_paused() && one.home.core()->current().primary &&
         (one.is_arbitrator || one.database()->is_ready());
}

class trial {
 public:
  trial(std::uint64_t seed, base::random chance, trial_kind kind, moment_counts& reached)
      : chance_(chance),
        drawn_(draw_layout(chance_, kind)),
        group_(seed, drawn_.machines, drawn_.settings, drawn_.wires, 100, false),
        reached_(reached) {
    group_.record().judge_bounds_only(drawn_.settings);  // the protocol has its own runs
    if (chance_.percent(50)) group_.set_disks({1us + chance_.below(duration(5ms)), 0});
    site_.reach = [this](moment what, machine_index where) { reach(what, where); };
    for (machine_index i = 0; i < drawn_.machines; ++i)
      servers_.emplace_back(site_, i, drawn_.has_arbitrator && i + 1 == drawn_.machines);
    is_starting_.resize(drawn_.machines);
    draw_servers();
    if (seed % 5 == 0) site_.ignored_errors = 0;
    if (kind >= trial_kind::durable) draw_keepers();
    if (kind == trial_kind::sound_disks) bad_disk_.reset();
    if (kind == trial_kind::usual && seed % 3 != 0) draw_replay();
  }

  world& time() { return group_.time(); }

  void play() {
    time().say("", site_.options + ", " + site_.sst_method +
                       (site_.syncs_commits ? ", commits are synced" : "") +
                       (site_.has_perfect_files ? ", perfect history files" : ""));
    servers_.front().start(true);
    manage();
    write();
    demand([this] { return is_whole(); });
    for (const server& one : servers_) backups_.push_back(one.back_up());
    site_.is_stormy = true;
    storm();
    time().run_until(time().now() + faults_last);
    site_.is_stormy = false;
    time().say("", "-- the faults are over --");
    group_.heal();
    for (server& one : servers_) one.resume();
    settle();
    if (site_.has_keepers && chance_.percent(15)) force_at_older();
  }

 private:
  void settle(bool is_forced = false) {
    demand([this] { return is_whole(); });
    for_all([](mariadb& one) { one.run(statement::rows); });
    is_quiet_ = true;
    demand([this] { return say_synced(); });
    site_.book.close(servers_.front().disk.now.data, !is_forced && site_.loses_nothing());
    for_all([](mariadb& one) {
      if (!one.store().is_clean())
        fail("parts", one.store().home.home.name() + " keeps parts or locks for ever");
    });
  }

  // P23. An operator takes a server for the newest that has missed commits. The machines judge each entry
  // that they drop from their files.
  void force_at_older() {
    server& older = servers_[chance_.below(drawn_.machines - (drawn_.has_arbitrator ? 1 : 0))];
    const tables common = older.disk.now.data;
    for (const server& other : servers_)
      if (&other != &older && is_quorum(other.home)) return;  // it would rightly go on by itself
    is_starting_.assign(servers_.size(), true);
    is_quiet_ = false;
    older.cut_power();
    write();
    time().run_until(time().now() + chance_.below(duration(3s)));
    is_quiet_ = true;
    for (server& one : servers_) one.cut_power();
    site_.book.force(common);
    std::string& says = older.disk.now.files[position_path];
    says.at(says.find_first_of("01", says.find("safe_to_bootstrap:"))) = '1';
    reach(moment::forced, older.index);
    older.start(true);
    for (std::size_t i = 0; i < servers_.size(); ++i) {
      server& one = servers_[(older.index + i) % servers_.size()];
      is_starting_[one.index] = false;
      demand([&] { return serves(one); });
    }
    settle(true);
    site_.book.read(older.home.name(), older.disk.now.data, common.content);
    if (!site_.book.lacks_acknowledged(older.disk.now.data)) return;
    if (group_.reached().of(state::lost_saved) == 0)
      fail("silent_loss", "acknowledged transactions are gone, and no server has set any aside");
    reach(moment::commits_set_aside, older.index);
  }

  void draw_servers() {
    site_.options = "evs.suspect_timeout=PT0.5S;evs.inactive_timeout=PT1.5S;evs.keepalive_period=PT0.15S";
    if (drawn_.ignores_split) site_.options += ";pc.ignore_sb=true";
    if (chance_.percent(20)) site_.options += ";cert.optimistic_pa=no";
    site_.sst_method = pick(chance_, {"rsync", "rsync", "mariabackup", "mariabackup", "mysqldump"});
    site_.syncs_commits = chance_.percent(85);
    site_.has_gtids = chance_.percent(50);
    site_.appliers = pick<std::uint64_t>(chance_, {1, 2, 4});
    site_.threads = {pick<duration>(chance_, {20us, 200us, 2ms}), pick<std::uint64_t>(chance_, {0, 2, 20}),
                     pick<duration>(chance_, {100us, 2ms, 20ms})};
    site_.step_max = pick<duration>(chance_, {100us, 1ms, 8ms});
    site_.sync_max = pick<duration>(chance_, {100us, 1ms, 5ms});
    if (chance_.percent(30)) site_.queue_max = 6;
  }

  // With perfect history files nothing may be lost, although no server syncs its commits.
  void draw_replay() {
    site_.has_perfect_files = chance_.percent(40);
    site_.percent_replays = site_.has_perfect_files ? 100 : pick<std::uint64_t>(chance_, {50, 100});
    site_.sizes.index = {pick<position_t>(chance_, {6, 20, 32'768}),
                         pick<std::size_t>(chance_, {7, 10, 1000})};
    site_.sizes.checkpoints.positions = pick<position_t>(chance_, {5, 12, 1000});
    if (!site_.has_perfect_files) return;
    site_.syncs_commits = false;
    drawn_.blows.push_back(blow::cut_power);
    for (machine_index i = 0; i < drawn_.machines; ++i) group_.at(i).perfect_history_file();
  }

  // Nothing may be lost, whatever the servers sync. The history files are large, and lose what is not synced.
  void draw_keepers() {
    draw_replay();
    site_.options += ";pc.durable=yes";
    site_.has_keepers = site_.has_perfect_files = true;
    site_.percent_replays = 100;
    site_.sizes.index.paths = pick<std::size_t>(chance_, {10, 11, 1000});
    site_.sizes.checkpoints.kept_bytes = pick<std::uint64_t>(chance_, {0, 0, 1 << 20});
    site_.syncs_commits = chance_.percent(20);
    if (drawn_.machines >= 3 && !drawn_.has_arbitrator && chance_.percent(40)) bad_disk_ = any();
    site_.has_source = chance_.percent(50);
    site_.binary_log_sync_period = site_.has_gtids && chance_.percent(50) ? 1 : 0;
    drawn_.blows.push_back(blow::cut_power);
    drawn_.percent_ddl = pick<std::uint64_t>(chance_, {0, 3, 20, 50});
    percent_blackouts_ = pick<std::uint64_t>(chance_, {0, 10, 40});
    group_.set_disks({1us + chance_.below(pick<duration>(chance_, {1ms, 5ms, 30ms})), 0});
    for (machine_index i = 0; i < drawn_.machines; ++i) {
      machine& home = group_.at(i);
      home.perfect_history_file();
      replica::group_policy policy = home.protected_by().known();
      policy.text += durable_line;
      home.configure(policy);
    }
  }

  template <typename Call>
  void for_all(Call call) {
    for (server& one : servers_)
      if (one.database() != nullptr) call(*one.database());
  }

  template <typename Condition>
  void demand(Condition is_so) {
    for (const time_point until = time().now() + healing_max; !is_so();
         time().run_until(time().now() + 100ms)) {
      if (time().now() < until) continue;
      std::string states;
      for_all([&](mariadb& one) {
        states += " " + one.store().home.home.name() + (one.is_ready() ? " is ready" : " is not ready") +
                  " at " + std::to_string(one.store().data.at.position) +
                  (one.is_idle() ? ";" : ", and a client waits;");
      });
      fail("no_person", "they do not settle:" + states);
    }
  }

  bool is_whole() {
    return std::ranges::all_of(servers_, [this](server& one) {
      if (!serves(one)) return false;
      const auto& members = one.home.core()->current_view()->members;
      return members.size() == servers_.size() &&
             std::ranges::none_of(members, &replica::member::catching_up) &&
             (!site_.has_keepers || is_keeper(one.home));
    });
  }

  /// All have the same, and no client is at work.
  bool is_level() {
    bool is_so = is_whole();
    for_all([&](mariadb& one) {
      is_so = is_so && one.is_idle() && one.store().data.content == servers_.front().disk.now.data.content;
    });
    return is_so;
  }

  /// By their status, at the end of the log.
  bool say_synced() {
    bool is_so = is_level();
    for_all([&](mariadb& one) {
      is_so = is_so && one.synced_at() == servers_.front().home.core()->current().committed;
      if (one.is_idle()) one.ask_status();
    });
    return is_so;
  }

  // As a service manager.
  void manage() {
    for (machine_index i = 0; i < servers_.size(); ++i) {
      if (servers_[i].is_up() || is_starting_[i]) continue;
      is_starting_[i] = true;
      const bool is_long = site_.has_keepers && site_.is_stormy && chance_.percent(15);
      time().after(is_long ? duration(15s) : chance_.below(drawn_.down_max), [this, i] {
        is_starting_[i] = false;
        servers_[i].start(false);
      });
    }
    lags_.look(cuts_ != 0);
    if (bad_disk_ && site_.is_stormy) note_keepers(servers_[*bad_disk_].home);
    if (calm_until_ && time().now() > *calm_until_ && (site_.has_mishap ? is_level() : is_whole())) {
      calm_until_.reset();
      site_.has_mishap = false;
    }
    time().after(100ms, [this] { manage(); });
  }

  // Several at once, so that they meet. Without faults they are fewer: the slowest server has to catch up.
  void write() {
    if (is_quiet_) return;
    for (std::uint64_t left = 1 + chance_.below(3); left > 0; --left) run_one(servers_[any()]);
    time().after(chance_.below(drawn_.write_gap * (site_.is_stormy ? 1 : 3)), [this] { write(); });
  }

  void run_one(server& at) {
    statement kind = chance_.percent(10) ? statement::read : statement::rows;
    if (chance_.percent(drawn_.percent_streamed)) kind = statement::streamed_rows;
    if (chance_.percent(drawn_.percent_ddl))
      kind = pick(chance_,
                  {statement::alter, statement::alter, statement::failing_alter, statement::create_select});
    if (at.database() != nullptr) at.database()->run(kind);
    if (mariadb* const first = servers_.front().database(); first != nullptr && site_.has_source)
      first->follow_source();
  }

  machine_index any() { return chance_.below(servers_.size()); }

  // ---- faults ----

  void reach(moment what, machine_index where) {
    ++reached_.at(static_cast<std::size_t>(what));
    time().mix(static_cast<std::uint64_t>(what) + 64 * where);
    time().say(group_.at(where).name(), moment_names.at(static_cast<std::size_t>(what)));
    if (site_.has_keepers && site_.is_stormy) {
      if (what == moment::change_half_done || what == moment::parts_outlive_change ||
          what == moment::copy_begun || what == moment::ended_for_restart)
        black_out(where);
      // The others give their data up for those of a server that has not got that far yet.
      if (what == moment::skipped && chance_.percent(30))
        servers_[where].database()->store().stalled_until = time().now() + chance_.below(duration(3s));
    }
    const bool is_common = what <= moment::parts_rolled_back;
    if (!site_.is_stormy || !chance_.percent(drawn_.percent_aimed) || (is_common && !chance_.percent(5)))
      return;
    time().after(chance_.below(pick<duration>(chance_, {10us, 2ms, 50ms})), [this, where] { strike(where); });
  }

  // Of all, while that server is at it, and perhaps others.
  void black_out(machine_index where) {
    servers_[where].database()->store().stalled_until = time().now() + chance_.below(duration(100ms));
    if (!chance_.percent(percent_blackouts_)) return;
    time().after(chance_.below(duration(80ms)), [this] {
      for (machine_index i = 0; i < servers_.size(); ++i) hit(blow::cut_power, i);
    });
  }

  void storm() {
    if (!site_.is_stormy) return;
    time().after(chance_.below(drawn_.fault_gap), [this] {
      if (!is_quiet_)
        for (server& one : servers_) run_one(one);
      time().after(chance_.below(drawn_.wires.delay_max * 3), [this] { strike(any()); });
      storm();
    });
  }

  /// One machine, or more: at once, or one after the other.
  void strike(machine_index first) {
    const blow how = drawn_.blows[chance_.below(drawn_.blows.size())];
    const std::size_t count =
        how > blow::stall ? 1 : pick<std::size_t>(chance_, {1, 1, 2, 2, servers_.size()});
    const auto gap = pick<duration>(chance_, {0ms, 0ms, 5ms, 300ms, 1500ms});
    const auto stride = pick<std::size_t>(chance_, {1, servers_.size() - 1});
    duration wait{};
    for (std::size_t i = 0; i < count; ++i, wait += chance_.below(gap))
      time().after(wait, [this, how, whom = (first + i * stride) % servers_.size()] { hit(how, whom); });
  }

  void hit(blow how, machine_index whom) {
    if (!site_.is_stormy || calm_until_ || (drawn_.ignores_split && whom == 0)) return;
    server& one = servers_[whom];
    mariadb* const database = one.database();
    if (how == blow::kill) one.kill();
    if (how == blow::cut_power) one.cut_power();
    if (how <= blow::cut_power && whom == bad_disk_ && chance_.percent(50)) damage(one);
    if (how == blow::partition || how == blow::one_way) cut(whom, how == blow::partition);
    if (how == blow::pause) {
      time().after(chance_.below(duration(2s)), [&one] { one.resume(); });
      one.pause();
    }
    if (database == nullptr) return;
    if (how == blow::stop) database->shut_down();
    if (how == blow::stall) database->store().stalled_until = time().now() + chance_.below(duration(3s));
    if (how == blow::command) command(*database);
    if (how < blow::replace || cuts_ != 0 || !is_level()) return;
    how == blow::replace ? replace(one) : befall(one);
  }

  void note_keepers(const machine& bad) { was_quorum_ = was_quorum_ || is_quorum(bad); }

  // Unless its file alone has been a quorum: then what it loses is lost.
  void damage(server& one) {
    note_keepers(one.home);
    if (was_quorum_) return;
    one.home.damage_history();
    reach(moment::history_damaged, one.index);
  }

  void command(mariadb& at) {
    const std::uint64_t which = chance_.below(4);
    if (which == 0) at.reconnect();
    if (which == 1) at.desync_for(chance_.below(duration(3s)));
    if (which == 2) at.hold_still_for(chance_.below(duration(3s)));
    if (which == 3) at.set_weight(static_cast<unsigned>(chance_.between(1, 2)));
  }

  void cut(machine_index whom, bool is_both_ways) {
    const bool is_deaf = chance_.percent(50);
    for (machine_index other = 0; other < servers_.size(); ++other) {
      if (chance_.percent(20)) continue;  // a bridge
      if (is_both_ways || is_deaf) group_.block(other, whom, true);
      if (is_both_ways || !is_deaf) group_.block(whom, other, true);
    }
    ++cuts_;
    time().after(chance_.below(duration(3s)), [this] {
      group_.heal();
      --cuts_;
    });
  }

  void replace(server& one) {
    // With half of the weight the group may have gone on there, and the others rightly wait.
    const replica::view& now = *one.home.core()->newest_view();
    if (servers_.size() < 3 || bad_disk_ ||
        2 * now.find_process(one.home.process_id())->weight >= now.total_weight())
      return;
    backup older = backups_[one.index];
    // From its backup it would fail where another server alone has succeeded, and rightly be outvoted.
    const bool is_wiped = chance_.percent(25) || has_had_lone_success_;
    // The tables alone, and grastate.dat by hand. Backup programs wait for the end of DDL and of commits.
    if (chance_.percent(30) && older.files.files[position_path].find("# in doubt") == std::string::npos) {
      tables data = older.files.data;
      data.ends_with_commit = false;
      const std::string says =
          "uuid: " + to_string(data.at.history) + "\nseqno: " + std::to_string(data.at.position);
      older = {{data, {{position_path, says}}}, {}};
    }
    calm_until_ = time().now();
    one.kill();
    one.restore(is_wiped ? backup() : older);
    reach(is_wiped ? moment::wiped : moment::restored, one.index);
  }

  /// Something goes wrong at this server alone, for a second.
  void befall(server& one) {
    calm_until_ = time().now() + 2s;
    site_.has_mishap = true;
    storage& at = one.database()->store();
    at.next_mishap =
        pick(chance_, {mishap::none, mishap::cannot_apply, mishap::lone_success, mishap::cannot_alter});
    has_had_lone_success_ = has_had_lone_success_ || at.next_mishap == mishap::lone_success;
    // After a failed sync the only copy of the tables rightly waits for an operator.
    const bool is_only_copy = drawn_.machines == (drawn_.has_arbitrator ? 2U : 1U);
    if (at.next_mishap == mishap::none)
      (chance_.percent(50) || is_only_copy ? one.disk.is_full : one.disk.fails_a_sync) = true;
    const statement next =
        at.next_mishap == mishap::cannot_alter ? statement::alter : statement::failing_alter;
    if (mariadb* const other = servers_[any()].database()) other->run(next);
    time().after(1s, [&one, &at] {
      at.next_mishap = mishap::none;
      one.disk.is_full = one.disk.fails_a_sync = false;
    });
  }

  base::random chance_;
  layout drawn_;
  simulation group_;
  std::deque<server> servers_;
  site site_{group_, servers_};
  lag_watch lags_{site_};
  moment_counts& reached_;
  std::vector<bool> is_starting_;
  std::vector<backup> backups_;           // from before the faults
  std::optional<time_point> calm_until_;  // no further fault until then, and until all is well again
  std::uint64_t percent_blackouts_ = 0;
  std::optional<machine_index> bad_disk_;
  bool was_quorum_ = false;
  int cuts_ = 0;
  bool is_quiet_ = false, has_had_lone_success_ = false;
};

}  // namespace

trial_result run_trial(std::uint64_t seed, trial_kind kind, const world::listener& trace) {
  trial_result result;
  trial one(seed, base::random(seed), kind, result.reached);
  if (trace) one.time().listen(trace);
  try {
    one.play();
  } catch (const violation& broken) {
    result.violation = broken.what();
  }
  result.hash = one.time().hash();
  return result;
}

}  // namespace hauberk::simulator::provider
