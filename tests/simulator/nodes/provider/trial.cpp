#include "simulator/nodes/trial.hpp"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>
#include <vector>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"
#include "simulator/nodes/provider/lag_watch.hpp"
#include "simulator/nodes/provider/server.hpp"

namespace hauberk::simulator::nodes {
namespace {

constexpr duration faults_last = 12s, healing_max = 90s;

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
  std::vector<blow> blows;  ///< a part of them, some more than once
  duration write_gap{}, fault_gap{}, down_max{};
  std::uint64_t percent_aimed = 0;
};

layout draw_layout(base::random& chance, const run_order& order) {
  layout made;
  made.machines = pick<std::size_t>(chance, {2, 2, 3, 3, 3, 3, 3, 4, 5});
  made.has_arbitrator = made.machines < 5 && chance.percent(35);
  made.ignores_split = made.machines == 2 && !made.has_arbitrator && !order.is_durable &&
                       !order.has_operator && chance.percent(20);
  made.blows = {pick(chance, {blow::kill, blow::cut_power})};
  for (const blow one : {blow::kill, blow::cut_power, blow::stop, blow::pause, blow::stall, blow::command,
                         blow::partition, blow::one_way, blow::replace, blow::mishap})
    made.blows.insert(made.blows.end(), chance.below(one == blow::mishap ? 2 : 3), one);
  if (made.ignores_split) made.blows = {blow::kill, blow::cut_power, blow::stall};
  made.write_gap = pick<duration>(chance, {40ms, 150ms, 400ms});
  made.fault_gap = pick<duration>(chance, {1s, 3s, 6s});
  made.down_max = pick<duration>(chance, {200ms, 1s, 4s});
  made.percent_aimed = pick<std::uint64_t>(chance, {0, 5, 25});
  return made;
}

/// Its history file alone is a quorum of the keepers, as far as the file of `witness` knows them.
bool is_quorum(const node& one, const node& witness) {
  const replica::file_state file = history_of(witness);
  const auto is_it = [&](const replica::keeper& each) { return each.name == one.name; };
  if (!file.can_claim()) return false;
  const replica::keeper_set keepers = file.newest().keepers;
  return replica::keeper_set::is_majority(keepers.now, is_it) ||
         replica::keeper_set::is_majority(keepers.next, is_it);
}

/// The other keepers are a quorum without it. Nothing while it is down, or its file does not tell.
std::optional<bool> is_minority(const node& one) {
  const replica::file_state file = history_of(one);
  const auto is_other = [&](const replica::keeper& each) { return each.name != one.name; };
  return file.can_claim() ? std::optional(file.newest().keepers.agreed(is_other)) : std::nullopt;
}

bool has_saved_lost(const server& one) {
  return std::ranges::any_of(one.disk.names(),
                             [](const std::string& name) { return name.starts_with("lost-"); });
}

bool has_cut_alter(const server& one) {
  return !one.is_up() && record_in(one.disk.read(record_name)).has_before();
}

/// A server is Synced while it runs non-blocking DDL again whose client is gone.
bool has_open_change(const server& one) { return record_in(one.disk.read(record_name)).has_open(); }

/// As operators of Galera try.
void spare_copy(server& one) {
  const bool names_no_position =
      one.disk.read(position_file).value_or("").find(to_string(uuid())) != std::string::npos;
  if (!one.is_up() && names_no_position) one.disk.write(position_file, written_by_hand(one.data().at));
}

bool has_half_the_weight(const server& one) {
  const replica::view_ptr now = replica_of(one) != nullptr ? replica_of(one)->newest_view() : nullptr;
  const auto* self = now != nullptr ? now->find_name(one.name) : nullptr;
  return self != nullptr && 2 * self->weight >= now->total_weight();
}

bool is_last_member(const server& one) {
  const replica::view_ptr now = replica_of(one) != nullptr ? replica_of(one)->newest_view() : nullptr;
  return now != nullptr && now->members.size() == 1;
}

struct backup {
  volume::image files;
  tables data;
};

class trial {
 public:
  trial(world& its_time, const run_order& order, moment_counts& reached)
      : chance_(order.seed), drawn_(draw_layout(chance_, order)), site_(its_time, reached, servers_) {
    site_.is_durable = order.is_durable;
    site_.aim = [this](moment what, std::size_t where) { aim(what, where); };
    for (std::size_t i = 0; i < drawn_.machines; ++i)
      servers_.emplace_back(site_, drawn_.has_arbitrator && i + 1 == drawn_.machines);
    is_starting_.resize(drawn_.machines);
    site_.draw(chance_);
    draw_servers();
    if (order.is_durable) draw_keepers();
    if (order.has_operator) draw_for_operator();
    site_.passes_ddl = !site_.has_gtids && order.seed % 2 == 0;
    if (site_.passes_ddl) {
      site_.options += ";repl.nonblocking_ddl=yes";
      site_.percent_ddl = std::max<std::uint64_t>(site_.percent_ddl, 8);
    }
    time().say("",
               site_.options + ", " + site_.sst_method + (site_.syncs_commits ? ", commits are synced" : ""));
  }

  void let_operator_work() { administrator(site_, chance_).work(); }

  world& time() { return site_.time; }

  void play() {
    servers_.front().start({.bootstraps = true});
    manage();
    write();
    demand_whole();
    for (const server& one : servers_) backups_.push_back({one.disk.back_up(), one.innodb.now});
    site_.is_stormy = true;
    storm();
    time().run_until(time().now() + faults_last);
    site_.is_stormy = false;
    time().say("", "-- the faults are over --");
    site_.wires.heal();
    for (server& one : servers_) one.resume();
    settle();
    if (site_.is_durable && chance_.percent(15)) force_at_older();
  }

 private:
  // DDL can keep every server busy all the time. One that is behind then rightly stays Joined, since nobody
  // waits for it. So the second half of the time has only rows.
  void demand_whole() {
    const time_point ddl_ends_at = time().now() + healing_max / 2;
    demand([&] {
      site_.spares_schema = time().now() > ddl_ends_at;
      return is_whole();
    });
    site_.spares_schema = false;
  }

  void settle(bool is_forced = false) {
    demand_whole();
    for_all([](mariadb& one) { one.run(statement::rows); });
    is_quiet_ = true;
    demand([this] { return say_synced() && std::ranges::none_of(servers_, has_open_change); });
    site_.book.close(servers_.front().innodb.now, !is_forced && site_.loses_nothing());
    for_all([](mariadb& one) {
      if (!one.store().is_clean()) fail("parts", one.store().home.name + " keeps parts or locks for ever");
    });
  }

  // P23. An operator takes a server for the newest that has missed commits.
  void force_at_older() {
    server& older = servers_[chance_.below(drawn_.machines - (drawn_.has_arbitrator ? 1 : 0))];
    const tables common = older.innodb.now;
    for (const server& other : servers_)
      if (&other != &older && is_quorum(other, other)) return;  // it would rightly go on by itself
    is_starting_.assign(servers_.size(), true);
    is_quiet_ = false;
    older.cut_power();
    write();
    time().run_until(time().now() + chance_.below(duration(3s)));
    is_quiet_ = true;
    for (server& one : servers_) one.cut_power();
    site_.book.force(common);
    older.reach(moment::forced);
    older.start({.forces = true});
    for (std::size_t i = 0; i < servers_.size(); ++i) {
      server& one = servers_[(older.index + i) % servers_.size()];
      is_starting_[one.index] = false;
      demand([&] { return one.serves(); });
    }
    settle(true);
    site_.book.read(older.name, older.innodb.now, common.content);
    if (!site_.book.lacks_acknowledged(older.innodb.now)) return;
    if (std::ranges::none_of(servers_, has_saved_lost))
      fail("silent_loss", "acknowledged transactions are gone, and no server has set any aside");
    older.reach(moment::commits_set_aside);
  }

  void draw_servers() {
    if (drawn_.ignores_split) site_.options += ";pc.ignore_sb=true";
    if (chance_.percent(20)) site_.options += ";cert.optimistic_pa=no";
    site_.sst_method = pick(chance_, {"rsync", "rsync", "mariabackup", "mariabackup", "mysqldump"});
    site_.syncs_commits = chance_.percent(85);
    site_.has_gtids = chance_.percent(50);
    site_.appliers = pick<std::uint64_t>(chance_, {1, 2, 4});
    site_.percent_ddl = pick<std::uint64_t>(chance_, {0, 3, 20});
    site_.percent_streamed = pick<std::uint64_t>(chance_, {0, 5, 40});
    site_.step_max = pick<duration>(chance_, {100us, 1ms, 8ms});
    if (chance_.percent(20)) site_.ignored_errors = 0;
    // By a dump a server takes its copy while it runs.
    outlasts_history_ = chance_.percent(site_.sst_method == std::string_view("mysqldump") ? 70 : 5);
    if (outlasts_history_ && !drawn_.ignores_split)
      drawn_.blows.insert(drawn_.blows.end(), 4, blow::partition);
    site_.sizes.index = {pick<position_t>(chance_, {6, 20, 32'768}),
                         pick<std::size_t>(chance_, {7, 10, 1000})};
    site_.sizes.checkpoints.positions = pick<position_t>(chance_, {5, 12, 1000});
  }

  // Nothing may be lost, whatever the servers sync.
  void draw_keepers() {
    site_.sizes.index.keys = pick<std::size_t>(chance_, {10, 11, 1000});
    site_.sizes.checkpoints.kept_bytes = pick<std::uint64_t>(chance_, {0, 0, 1 << 20});
    site_.syncs_commits = chance_.percent(20);
    if (drawn_.machines >= 3 && !drawn_.has_arbitrator && chance_.percent(40)) bad_disk_ = any();
    site_.has_source = chance_.percent(50);
    site_.binary_log_sync_period = site_.has_gtids && chance_.percent(50) ? 1 : 0;
    drawn_.blows.push_back(blow::cut_power);
    site_.percent_ddl = pick<std::uint64_t>(chance_, {0, 3, 20, 50});
    percent_blackouts_ = pick<std::uint64_t>(chance_, {0, 10, 40});
  }

  // The binary log and a source have no backups here.
  void draw_for_operator() {
    site_.aim = nullptr;
    site_.opening_max = pick<duration>(chance_, {100ms, 1500ms});
    site_.syncs_commits = site_.syncs_commits || !site_.is_durable;
    site_.has_source = site_.has_gtids = false;
    site_.binary_log_sync_period = 0;
  }

  template <typename Call>
  void for_all(Call call) {
    for (server& one : servers_)
      if (one.database() != nullptr) call(*one.database());
  }

  template <typename Condition>
  void demand(Condition is_so) {
    if (!site_.run_until(is_so, healing_max)) fail("no_person", "they do not settle:" + site_.describe());
  }

  bool is_whole() { return site_.is_whole(); }

  bool is_level() { return site_.is_level(); }

  /// By their status, at the end of the log.
  bool say_synced() {
    bool is_so = is_level();
    for_all([&](mariadb& one) {
      is_so = is_so && one.synced_at() == replica_of(servers_.front())->current().committed;
      if (one.is_idle()) one.ask_status();
    });
    return is_so;
  }

  // As a service manager.
  void manage() {
    for (std::size_t i = 0; i < servers_.size(); ++i) {
      if (servers_[i].is_up() || is_starting_[i]) continue;
      is_starting_[i] = true;
      const bool is_long = site_.is_durable && site_.is_stormy && chance_.percent(15);
      time().after(is_long ? duration(15s) : chance_.below(drawn_.down_max), [this, i] {
        is_starting_[i] = false;
        // Its tables may then be of a later history than its file, and a group that needs it rightly waits.
        const bool may_be_needed =
            servers_[i].was_last || (site_.is_durable && (drawn_.machines == 2 || servers_[i].was_heavy));
        if (std::exchange(servers_[i].has_left_outvoted, false) && chance_.percent(50) && !may_be_needed)
          servers_[i].disk.remove(record_name);
        if (std::exchange(servers_[i].was_outvoted, false) && chance_.percent(50)) spare_copy(servers_[i]);
        if (site_.is_stormy && has_cut_alter(servers_[i]) && chance_.percent(40))
          servers_[i].rebuild_tables();
        servers_[i].start();
      });
    }
    lags_.look(cuts_ != 0);
    if (bad_disk_ && site_.is_stormy) note_keepers(servers_[*bad_disk_]);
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
    const duration gap = site_.padding_max > 1 ? 100ms : drawn_.write_gap * (site_.is_stormy ? 1 : 3);
    time().after(chance_.below(gap), [this] { write(); });
  }

  void run_one(server& at) {
    if (is_levelling_) return;
    at.run_client();
    if (mariadb* const first = servers_.front().database(); first != nullptr && site_.has_source)
      first->follow_source();
  }

  std::size_t any() { return chance_.below(servers_.size()); }

  // ---- faults ----

  void aim(moment what, std::size_t where) {
    if (what == moment::outvoted) {
      servers_[where].was_heavy = has_half_the_weight(servers_[where]);
      servers_[where].was_last = is_last_member(servers_[where]);
    }
    if (site_.is_durable && site_.is_stormy) {
      if (what == moment::change_begun && chance_.percent(50)) black_out(where);
      if (what == moment::change_half_done || what == moment::parts_outlive_change ||
          what == moment::copy_begun || what == moment::ended_for_restart)
        black_out(where);
      if (what == moment::position_went_back || what == moment::alter_run_late) black_out(where);
      // The replica does not hear that the next transaction of its source is committed.
      if (what == moment::followed && !is_calm() && chance_.percent(2)) cut(where, false, true);
      // The others give their data up for those of a server that has not got that far yet.
      if (what == moment::skipped && chance_.percent(30))
        servers_[where].database()->store().stalled_until = time().now() + chance_.below(duration(3s));
    }
    if (what == moment::position_went_back && site_.is_stormy && chance_.percent(20))
      time().after(duration(), [this, where] { strike(where); });
    // The tables are synced only after that.
    if (what == moment::left_group && site_.is_stormy && chance_.percent(is_last_server(where) ? 60 : 10))
      time().after(duration(), [this, where] { hit(blow::cut_power, where); });
    // The others store that part, and the rollback may not reach them.
    if (what == moment::later_part_aborted && site_.is_stormy && !is_calm()) {
      for (server& one : servers_) run_one(one);
      time().after(chance_.below(site_.wires.delay_max * 6), [this, where] { hit(blow::kill, where); });
    }
    const bool is_common = what <= moment::parts_rolled_back;
    if (!site_.is_stormy || !chance_.percent(drawn_.percent_aimed) || (is_common && !chance_.percent(5)))
      return;
    time().after(chance_.below(pick<duration>(chance_, {10us, 2ms, 50ms})), [this, where] { strike(where); });
  }

  [[nodiscard]] bool is_last_server(std::size_t which) {
    return std::ranges::none_of(servers_, [&](server& one) { return one.index != which && one.serves(); });
  }

  // Of all, while that server is at it, and perhaps others.
  void black_out(std::size_t where) {
    servers_[where].database()->store().stalled_until = time().now() + chance_.below(duration(100ms));
    if (!chance_.percent(percent_blackouts_)) return;
    time().after(chance_.below(duration(80ms)), [this] {
      for (std::size_t i = 0; i < servers_.size(); ++i) hit(blow::cut_power, i);
    });
  }

  void storm() {
    if (!site_.is_stormy) return;
    time().after(chance_.below(drawn_.fault_gap), [this] {
      if (!is_quiet_)
        for (server& one : servers_) run_one(one);
      time().after(chance_.below(site_.wires.delay_max * 3), [this] { strike(any()); });
      storm();
    });
  }

  /// One machine, or more: at once, or one after the other.
  void strike(std::size_t first) {
    const blow how = drawn_.blows[chance_.below(drawn_.blows.size())];
    const std::size_t count =
        how > blow::stall ? 1 : pick<std::size_t>(chance_, {1, 1, 2, 2, servers_.size()});
    const auto gap = pick<duration>(chance_, {0ms, 0ms, 5ms, 300ms, 1500ms});
    const auto stride = pick<std::size_t>(chance_, {1, servers_.size() - 1});
    duration wait{};
    for (std::size_t i = 0; i < count; ++i, wait += chance_.below(gap))
      time().after(wait, [this, how, whom = (first + i * stride) % servers_.size()] { hit(how, whom); });
  }

  /// One fault is under way that comes alone.
  [[nodiscard]] bool is_calm() const { return calm_until_ || is_levelling_ || site_.padding_max > 1; }

  void hit(blow how, std::size_t whom) {
    if (!site_.is_stormy || is_calm() || (drawn_.ignores_split && whom == 0)) return;
    server& one = servers_[whom];
    mariadb* const database = one.database();
    if (whom == bad_disk_) note_keepers(one);
    const bool may_damage = whom == bad_disk_ && was_minority_;  // P21
    if (how == blow::kill) one.kill();
    if (how == blow::cut_power) one.cut_power();
    if (how <= blow::cut_power && may_damage && chance_.percent(50)) damage(one);
    if (how == blow::partition || how == blow::one_way)
      cut(whom, how == blow::partition, chance_.percent(50));
    if (how == blow::pause) {
      time().after(chance_.below(duration(2s)), [&one] { one.resume(); });
      one.pause();
    }
    if (database == nullptr) return;
    if (how == blow::stop) database->shut_down();
    if (how == blow::stall) database->store().stalled_until = time().now() + chance_.below(duration(3s));
    if (how == blow::command) command(*database);
    if (how >= blow::replace) hit_when_level(how, one, time().now() + 3s);
  }

  // Clients and other faults pause until then. Else all would hardly ever be level.
  void hit_when_level(blow how, server& one, time_point at_latest) {
    is_levelling_ = false;
    if (!site_.is_stormy || time().now() > at_latest) return;
    if (cuts_ == 0 && is_level()) return how == blow::replace ? replace(one) : befall(one);
    is_levelling_ = true;
    time().after(20ms, [this, how, &one, at_latest] { hit_when_level(how, one, at_latest); });
  }

  void note_keepers(const node& bad) {
    was_minority_ = is_minority(bad).value_or(was_minority_);
    for (const server& witness : servers_) was_quorum_ = was_quorum_ || is_quorum(bad, witness);
  }

  // Unless its file alone has been a quorum: then what it loses is lost.
  void damage(server& one) {
    if (was_quorum_) return;
    one.disk.damage("hauberk.galera.cache", chance_);
    one.reach(moment::history_damaged);
  }

  void command(mariadb& at) {
    const std::uint64_t which = chance_.below(4);
    if (which == 0) at.reconnect();
    if (which == 1) at.desync_for(chance_.below(duration(3s)));
    if (which == 2) at.hold_still_for(chance_.below(duration(3s)));
    if (which == 3 && site_.passes_ddl && chance_.percent(50))
      return at.set_option(std::string("repl.nonblocking_ddl=") + pick(chance_, {"no", "yes"}));
    if (which == 3) at.set_option("pc.weight=" + std::to_string(chance_.between(1, 2)));
  }

  void cut(std::size_t whom, bool is_both_ways, bool is_deaf) {
    const bool is_long = is_both_ways && servers_.size() > 2 && cuts_ == 0 && is_whole() &&
                         std::exchange(outlasts_history_, false);
    for (std::size_t other = 0; other < servers_.size(); ++other) {
      if (!is_long && chance_.percent(20)) continue;  // a bridge
      if (is_both_ways || is_deaf) site_.wires.block(servers_[other], servers_[whom]);
      if (is_both_ways || !is_deaf) site_.wires.block(servers_[whom], servers_[other]);
    }
    ++cuts_;
    if (is_long) site_.padding_max = 1'000'000;
    time().after(chance_.below(duration(3s)) + (is_long ? 5s : 0s), [this, is_long] {
      if (is_long) site_.padding_max = 1;
      site_.wires.heal();
      --cuts_;
    });
  }

  void replace(server& one) {
    // With half of the weight the group may have gone on there, and the others rightly wait.
    if (servers_.size() < 3 || bad_disk_ || has_half_the_weight(one)) return;
    backup older = backups_[one.index];
    // From its backup it would fail where another server alone has succeeded, and rightly be outvoted.
    const bool is_wiped = chance_.percent(25) || has_had_lone_success_;
    // The tables alone, and grastate.dat by hand. Backup programs wait for the end of DDL and of commits.
    const wsrep::wire::Record record =
        older.files.contains(record_name) ? record_in(older.files.at(record_name)) : wsrep::wire::Record();
    if (chance_.percent(30) && !record.is_in_doubt() && !record.has_open()) {
      tables data = older.data;
      data.ends_with_commit = false;
      older = {{{position_file, written_by_hand(data.at)}}, data};
    }
    calm_until_ = time().now();
    one.kill();
    if (is_wiped) older = {};
    one.disk.restore(older.files);
    one.replace_data(older.data);
    one.reach(is_wiped ? moment::wiped : moment::restored);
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
      (chance_.percent(50) || is_only_copy ? one.disk.is_full : one.innodb.fails_a_sync) = true;
    const statement next =
        at.next_mishap == mishap::cannot_alter ? statement::alter : statement::failing_alter;
    server& origin = servers_[any()];
    // Or it goes wrong at all but the client's server.
    std::vector<storage*> befallen{&at};
    if (at.next_mishap == mishap::cannot_alter && &origin != &one && chance_.percent(50))
      for_all([&](mariadb& other) {
        if (&other.store().home != &origin) befallen.push_back(&other.store());
      });
    for (storage* const each : befallen) each->next_mishap = at.next_mishap;
    if (origin.database() != nullptr) origin.database()->run(next);
    time().after(1s, [&one, befallen] {
      for (storage* const each : befallen) each->next_mishap = mishap::none;
      one.disk.is_full = one.innodb.fails_a_sync = false;
    });
  }

  base::random chance_;
  layout drawn_;
  std::deque<server> servers_;
  site site_;
  lag_watch lags_{site_};
  std::vector<bool> is_starting_;
  std::vector<backup> backups_;           // from before the faults
  std::optional<time_point> calm_until_;  // no further fault until then, and until all is well again
  std::uint64_t percent_blackouts_ = 0;
  std::optional<std::size_t> bad_disk_;
  bool was_quorum_ = false;
  bool was_minority_ = true;  // when its file was last seen
  bool outlasts_history_ =
      false;  // the next partition, in which clients write more than a history file holds
  int cuts_ = 0;
  bool is_quiet_ = false, is_levelling_ = false, has_had_lone_success_ = false;
};

}  // namespace

void run_mariadb(world& time, const run_order& order, moment_counts& reached) {
  // Never destroyed: the threads of its processes stand in the middle of its objects.
  trial& one = *std::make_unique<trial>(time, order, reached).release();
  order.has_operator ? one.let_operator_work() : one.play();
}

}  // namespace hauberk::simulator::nodes
