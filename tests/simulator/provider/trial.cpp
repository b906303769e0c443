#include "simulator/provider/trial.hpp"

#include <algorithm>
#include <initializer_list>
#include <numeric>
#include <vector>

#include "simulator/provider/server.hpp"

namespace hauberk::simulator::provider {
namespace {

constexpr duration faults_last = 12s, healing_max = 90s;

template <typename Value>
Value pick(base::random& chance, std::initializer_list<Value> values) {
  return *std::next(values.begin(), static_cast<std::ptrdiff_t>(chance.below(values.size())));
}

enum class blow : std::uint8_t { kill, cut_power, stop, pause, stall, partition, one_way, replace };

struct layout {
  std::size_t machines = 3;
  bool has_arbitrator = false;  ///< the last machine
  replica::settings settings;
  weather wires;
  std::vector<blow> blows;  ///< a part of them, some more than once
  duration write_gap{}, fault_gap{}, down_max{};
  std::uint64_t percent_ddl = 0, percent_aimed = 0;
};

layout draw_layout(base::random& chance) {
  layout made;
  made.machines = pick<std::size_t>(chance, {2, 2, 3, 3, 3, 3, 3, 4, 5});
  made.has_arbitrator = made.machines < 5 && chance.percent(35);
  made.settings.suspect_timeout = 500ms;
  made.settings.keepalive_period = 150ms;
  made.settings.inactive_timeout = made.settings.peer_timeout = 1500ms;
  made.settings.policy = replica::flow_policy::demote;
  made.settings.window_bytes = pick<std::uint64_t>(chance, {16 << 10, 1 << 20, 1 << 20});
  made.settings.send_window_bytes = made.settings.window_bytes / 4;
  made.settings.batch_delay = pick<duration>(chance, {0ms, 5ms});
  made.wires.delay_max = pick<duration>(chance, {200us, 2ms, 20ms});
  made.wires.jitter = pick<duration>(chance, {0ms, 5ms});
  made.wires.give_up_min = 1s;
  made.wires.give_up_max = 3s;
  made.blows = {pick(chance, {blow::kill, blow::cut_power})};
  for (const blow one : {blow::kill, blow::cut_power, blow::stop, blow::pause, blow::stall, blow::partition,
                         blow::one_way, blow::replace})
    made.blows.insert(made.blows.end(), chance.below(3), one);
  made.write_gap = pick<duration>(chance, {40ms, 150ms, 400ms});
  made.fault_gap = pick<duration>(chance, {1s, 3s, 6s});
  made.down_max = pick<duration>(chance, {200ms, 1s, 4s});
  made.percent_ddl = pick<std::uint64_t>(chance, {0, 3, 20});
  made.percent_aimed = pick<std::uint64_t>(chance, {0, 5, 25});
  return made;
}

std::string state_of(const server& one) {
  if (!one.is_synced()) return "is not Synced";
  return (one.inside()->is_idle() ? "is at " : "has work left at ") +
         std::to_string(one.inside()->applied().position);
}

bool is_keeper(const machine& home) {
  const replica::keeper_set& keepers = home.core()->current_view()->keepers;
  const replica::file_state file = home.kept_history();
  return !keepers.is_changing && file.can_claim() && file.newest().keepers == keepers &&
         std::ranges::find(keepers.now, file.id, &replica::keeper::id) != keepers.now.end();
}

class trial {
 public:
  trial(std::uint64_t seed, base::random chance, trial_kind kind, moment_counts& reached)
      : chance_(chance),
        drawn_(draw_layout(chance_)),
        group_(seed, drawn_.machines, drawn_.settings, drawn_.wires, 100, false),
        reached_(reached) {
    group_.record().judge_bounds_only(drawn_.settings);  // the protocol has its own runs
    if (chance_.percent(50)) group_.set_disks({1us + chance_.below(duration(5ms)), 0});
    site_.is_durable = chance_.percent(85);
    site_.apply_time = pick<duration>(chance_, {200us, 3ms, 20ms});
    site_.reach = [this](moment what, machine_index where) { reach(what, where); };
    for (machine_index i = 0; i < drawn_.machines; ++i)
      servers_.emplace_back(site_, i, drawn_.has_arbitrator && i + 1 == drawn_.machines);
    is_starting_.resize(drawn_.machines);
    if (kind == trial_kind::durable) draw_keepers();
    if (kind == trial_kind::usual && seed % 3 != 0) draw_replay();
  }

  world& time() { return group_.time(); }
  [[nodiscard]] const std::set<situation>& met() const { return site_.met; }

  void play() {
    servers_.front().start(true);
    manage();
    write();
    demand([this] { return is_whole(); });
    for (const server& one : servers_) backups_.push_back(one.back_up());
    is_stormy_ = true;
    storm();
    time().run_until(time().now() + faults_last);
    is_stormy_ = false;
    time().say("", "-- the faults are over --");
    group_.heal();
    for (server& one : servers_) one.resume();
    demand([this] { return is_whole(); });
    for (server& one : servers_) one.write(false);
    is_quiet_ = true;
    demand([this] { return is_whole() && is_level(); });
    site_.book.close(servers_.front().data(), site_.is_durable || site_.has_perfect_files);
  }

 private:
  // With perfect history files nothing may be lost, although no server syncs its commits.
  void draw_replay() {
    site_.has_perfect_files = chance_.percent(40);
    site_.percent_replays = site_.has_perfect_files ? 100 : pick<std::uint64_t>(chance_, {50, 100});
    site_.index = {pick<position_t>(chance_, {6, 20, 32'768}), pick<std::size_t>(chance_, {4, 7, 1000})};
    site_.checkpoints.positions = pick<position_t>(chance_, {5, 12, 1000});
    if (!site_.has_perfect_files) return;
    site_.is_durable = false;
    drawn_.blows.push_back(blow::cut_power);
    for (machine_index i = 0; i < drawn_.machines; ++i) group_.at(i).perfect_history_file();
  }

  // Nothing may be lost, whatever the servers sync. The history files are large, and lose what is not synced.
  void draw_keepers() {
    draw_replay();
    site_.has_keepers = site_.has_perfect_files = true;
    site_.percent_replays = 100;
    site_.index.paths = pick<std::size_t>(chance_, {7, 8, 1000});
    site_.checkpoints.kept_bytes = pick<std::uint64_t>(chance_, {0, 0, 1 << 20});
    site_.is_durable = chance_.percent(20);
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

  template <typename Condition>
  void demand(Condition is_so) {
    for (const time_point until = time().now() + healing_max; !is_so();
         time().run_until(time().now() + 100ms)) {
      if (time().now() < until) continue;
      std::string states;
      for (machine_index i = 0; i < servers_.size(); ++i)
        if (!servers_[i].is_arbitrator())
          states += " " + group_.at(i).name() + " " + state_of(servers_[i]) + ";";
      throw violation("no_person", "they do not settle:" + states);
    }
  }

  bool is_whole() {
    for (machine_index i = 0; i < servers_.size(); ++i) {
      const machine& home = group_.at(i);
      if (!home.is_running() || home.is_paused() || !home.core()->current().primary) return false;
      const auto& members = home.core()->current_view()->members;
      if (members.size() != servers_.size() || std::ranges::any_of(members, &replica::member::catching_up))
        return false;
      if (!servers_[i].is_arbitrator() && !servers_[i].is_synced()) return false;
      if (site_.has_keepers && !is_keeper(home)) return false;
    }
    return true;
  }

  /// All have applied the same, and nothing waits.
  [[nodiscard]] bool is_level() const {
    return std::ranges::all_of(servers_, [&](const server& one) {
      return one.is_arbitrator() ||
             (one.inside()->is_idle() && one.inside()->applied() == servers_.front().inside()->applied());
    });
  }

  // As a service manager.
  void manage() {
    for (machine_index i = 0; i < servers_.size(); ++i) {
      if (servers_[i].is_up() || is_starting_[i]) continue;
      is_starting_[i] = true;
      const bool is_long = site_.has_keepers && is_stormy_ && chance_.percent(15);
      time().after(is_long ? duration(15s) : chance_.below(drawn_.down_max), [this, i] {
        is_starting_[i] = false;
        servers_[i].start(false);
      });
    }
    time().after(100ms, [this] { manage(); });
  }

  // Several at once, so that they meet.
  void write() {
    if (is_quiet_) return;
    for (std::uint64_t left = 1 + chance_.below(3); left > 0; --left)
      servers_[any()].write(chance_.percent(drawn_.percent_ddl));
    time().after(chance_.below(drawn_.write_gap), [this] { write(); });
  }

  machine_index any() { return chance_.below(servers_.size()); }

  void reach(moment what, machine_index where) {
    ++reached_.at(static_cast<std::size_t>(what));
    time().mix(static_cast<std::uint64_t>(what) + 32 * where);
    time().say(group_.at(where).name(), moment_names.at(static_cast<std::size_t>(what)));
    if (site_.has_keepers && is_stormy_ && (what == moment::change_half_done || what == moment::copy_begun))
      black_out(where);
    const bool is_common = what <= moment::too_old;
    if (!is_stormy_ || !chance_.percent(drawn_.percent_aimed) || (is_common && !chance_.percent(5))) return;
    time().after(chance_.below(pick<duration>(chance_, {10us, 2ms, 50ms})), [this, where] { strike(where); });
  }

  // Of all, while that server is at it, and perhaps others.
  void black_out(machine_index where) {
    servers_[where].stall(chance_.below(duration(100ms)));
    if (!chance_.percent(percent_blackouts_)) return;
    time().after(chance_.below(duration(80ms)), [this] {
      for (machine_index i = 0; i < servers_.size(); ++i) hit(blow::cut_power, i);
    });
  }

  void storm() {
    if (!is_stormy_) return;
    time().after(chance_.below(drawn_.fault_gap), [this] {
      for (server& one : servers_) one.write(false);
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
    const std::size_t stride = pick<std::size_t>(chance_, {1, servers_.size() - 1});
    duration wait{};
    for (std::size_t i = 0; i < count; ++i, wait += chance_.below(gap))
      time().after(wait, [this, how, whom = (first + i * stride) % servers_.size()] { hit(how, whom); });
  }

  void hit(blow how, machine_index whom) {
    if (is_replacing_) is_replacing_ = !is_whole();
    if (!is_stormy_ || is_replacing_) return;
    server& one = servers_[whom];
    switch (how) {
      case blow::kill:
        return one.kill();
      case blow::cut_power:
        return one.cut_power();
      case blow::stop:
        return one.stop();
      case blow::pause:
        time().after(chance_.below(duration(2s)), [&one] { one.resume(); });
        return one.pause();
      case blow::stall:
        return one.stall(chance_.below(duration(3s)));
      case blow::partition:
      case blow::one_way:
        return cut(whom, how == blow::partition);
      case blow::replace:
        return replace(whom);
    }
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

  // While the others are well and have all that it has.
  void replace(machine_index whom) {
    server& one = servers_[whom];
    const std::size_t with_data = servers_.size() - (drawn_.has_arbitrator ? 1 : 0);
    if (servers_.size() < 3 || with_data < 2 || one.is_arbitrator() || cuts_ != 0 || !is_whole() ||
        !is_level())
      return;
    backup older = backups_[whom];
    const bool is_wiped = chance_.percent(25);
    // The tables alone, and grastate.dat by hand. Backup programs wait for the end of DDL.
    if (chance_.percent(30) && !(older.files.file && older.files.file->is_in_doubt)) {
      const tables data = older.files.data;
      older = {{data, wsrep::saved_position{data.at.history, data.at.position}}, {}};
    }
    is_replacing_ = true;
    one.kill();
    one.restore(is_wiped ? backup() : older);
    reach(is_wiped ? moment::wiped : moment::restored, whom);
  }

  base::random chance_;
  layout drawn_;
  simulation group_;
  std::deque<server> servers_;
  site site_{group_, servers_};
  moment_counts& reached_;
  std::vector<bool> is_starting_;
  std::vector<backup> backups_;  // from before the faults
  std::uint64_t percent_blackouts_ = 0;
  int cuts_ = 0;
  bool is_stormy_ = false, is_replacing_ = false, is_quiet_ = false;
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
  result.met = one.met();
  result.hash = one.time().hash();
  return result;
}

}  // namespace hauberk::simulator::provider
