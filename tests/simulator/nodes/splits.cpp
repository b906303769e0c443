// The first node is replaced, and gets the options of the first day again: it bootstraps, and lists no peers.
#include <algorithm>
#include <string>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {

std::string administrator::option_to_accept(const node& one) {
  const std::string key = "pc.accept_history=";
  for (const std::string& line : one.complaints)
    if (const std::size_t at = line.find(key); at != std::string::npos)
      return ";" + line.substr(at, key.size() + to_string(uuid{}).size());
  return {};
}

// The others run, or wait after a crash. If a firewall hides them at first, there are two groups.
void administrator::replace_first_node() {
  if (group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to replace the first node --");
  node& first = *group_.nodes.front();
  const std::vector<node*> others(group_.nodes.begin() + 1, group_.nodes.end());
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  const backup older{first.disk.back_up(), first.data()};
  write_for(1s);
  level();
  const bool is_hidden = chance_.percent(60), have_crashed = !is_hidden && chance_.percent(50);
  first.kill();
  for (node* one : others) {
    if (have_crashed) one->kill();
    start(*one);
  }
  group_.run_for(5s);
  wipe(first);
  if (const auto snapshot = older.files.find(snapshot_file()); chance_.percent(50)) {
    first.replace_data(older.data);
    if (snapshot != older.files.end()) first.disk.write(snapshot_file(), snapshot->second);
  }
  for (node* one : is_hidden ? others : std::vector<node*>()) {
    group_.wires.block(first, *one);
    group_.wires.block(*one, first);
  }
  start(first, {.bootstraps = true, .lists_no_peers = true});
  group_.run_until([&] { return first.serves() || !first.is_up(); }, 20s);
  group_.wires.heal();
  if (is_hidden && first.serves()) return restart_during_split(first, others);
  bring_up();
  judge(false, false);
}

// It edits a shared option at one node, which then gets no link. It bootstraps there while the others run.
void administrator::bootstrap_with_other_policy() {
  if (group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to bootstrap with other options --");
  node& first = *group_.nodes.front();
  done_.clear();
  level();
  stop_in_order(first);
  first.history_options.has_other_policy = true;
  start(first, {.bootstraps = true, .forces = chance_.percent(70)});
  if (group_.run_until([&] { return first.serves(); }, 20s))
    fail("silent_loss", "a second group has begun beside one in reach:" + group_.describe());
  stop_in_order(first);
  first.history_options.has_other_policy = false;
  bring_up(force::needless);
  judge(false, false);
}

// After a crash it forces one node with an edited option. The others are a quorum. They take that option
// over and join, or have an edit of their own and get no link with it.
void administrator::force_with_other_policy() {
  if (group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to force with other options --");
  node& first = *group_.nodes.front();
  done_.clear();
  group_.spares_schema = true;
  level();
  for (node* one : group_.nodes) one->kill();
  first.history_options.has_other_policy = true;
  start(first, {.forces = true});
  group_.run_until([&] { return first.serves(); }, stop_max);
  if (chance_.percent(50)) {
    for (node* one : shuffled()) {
      one->history_options.has_third_policy = one != &first;
      start(*one);
    }
    if (group_.run_until([this] { return std::ranges::count_if(group_.nodes, &node::serves) > 1; }, 20s))
      fail("silent_loss", "a second group is re-formed beside one in reach:" + group_.describe());
    for (node* one : group_.nodes) {
      one->history_options.has_other_policy = true;
      one->history_options.has_third_policy = false;
      if (one != &first) stop_in_order(*one);
    }
  }
  bring_up(force::needless);
  for (node* one : group_.nodes) one->history_options.has_other_policy = true;  // as the manual asks
  judge(false, false);
}

// All are down when an empty node is bootstrapped. The others have their data, and perhaps none of their
// files.
void administrator::bootstrap_empty_node() {
  node& first = *group_.nodes.front();
  std::vector<node*> others(group_.nodes.begin() + 1, group_.nodes.end());
  std::erase_if(others, [](node* one) { return one->is_arbitrator; });
  if (others.empty()) return;
  group_.time.say("", "-- the operator begins to bootstrap an empty node --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  write_for(1s);
  level();
  stop_in_order(first);
  for (node* one : shuffled()) stop_in_order(*one);
  wipe(first);
  for (node* one : others) {
    if (chance_.percent(30)) one->disk.remove(state_file());
    if (group_.is_mariadb && chance_.percent(30)) one->disk.remove(one->history_file());
  }
  start(first, {.bootstraps = true});
  group_.run_until([&] { return first.serves() || !first.is_up(); }, 20s);
  for (node* one : others) start(*one);
  group_.run_for(10s);
  if (std::ranges::any_of(others, &node::serves))
    fail("silent_loss", "an empty node has replaced the data of the others:" + group_.describe());
  wipe(first);
  bring_up();
  judge(false, false);
}

// The last node does not come back, and another one is forced, or restored. After the next stop that node is
// the first.
void administrator::start_overruled_node_first() {
  std::vector<node*> others = shuffled();
  std::stable_partition(others.begin(), others.end(), [](node* one) { return one->is_arbitrator; });
  if (std::ranges::count(others, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to start a node first that has missed a force or a restore --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  node& overruled = *others.back();
  others.pop_back();
  node& chosen = *others.back();
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  enum class way : std::uint8_t { force, backup_of_data, backup_of_folder };
  const auto how = pick<way>(chance_, {way::force, way::backup_of_data, way::backup_of_folder});
  backup cold;
  if (how != way::force) {
    stop_in_order(overruled);
    for (node* one : others) stop_in_order(*one);
    cold = {chosen.disk.back_up(), chosen.data()};
    start(chosen, {.bootstraps = true});
    bring_up();
    level();
  }
  for (node* one : others) stop_in_order(*one);
  stop_in_order(overruled);
  if (how != way::force) {
    wipe(chosen);
    done_.clear();
    chosen.replace_data(cold.data);
    if (!group_.is_mariadb) chosen.disk.write(snapshot_file(), cold.files.at(snapshot_file()));
    if (how == way::backup_of_folder) chosen.disk.restore(cold.files);
  }
  // In memory a mere bootstrap shows, too. But a later one at the other node is then as good.
  const bool says_nothing = how == way::backup_of_folder && !group_.is_durable && chance_.percent(50);
  const start_order order{
      .bootstraps = says_nothing, .forces = !says_nothing, .is_restored = how != way::force && !says_nothing};
  start_from_backup(chosen, order);
  const auto have_joined = [&] {
    for (node* one : chosen.serves() ? others : std::vector<node*>()) start(*one);
    return std::ranges::all_of(others, [](node* one) { return one->is_arbitrator || one->serves(); });
  };
  if (!group_.run_until(have_joined, 2 * stop_max)) fail("advice_works", "force fails:" + group_.describe());
  write_at({&chosen}, 1s);
  group_.run_for(3s);
  for (node* one : others) stop_in_order(*one);

  start(overruled, {.bootstraps = !says_nothing && chance_.percent(30)});
  group_.run_until([&] { return overruled.serves() || !overruled.is_up(); }, 10s);
  for (node* one : others) start(*one);
  group_.run_for(10s);
  const auto asks_to_stop_it = [](node* one) { return one->has_complained_of("stop the running group"); };
  if (std::ranges::any_of(others, asks_to_stop_it)) {
    for (node* one : shuffled()) stop_in_order(*one);
    start(chosen, {.bootstraps = true});
    group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, stop_max);
  }
  done_[overruled.index].has_lost_files = true;  // it knows which side is meant
  bring_up();
  judge(false, false);
}

// A stale node is forced by mistake, and stopped again. The others go on. After the next outage it is the
// first to boot.
void administrator::leave_wrong_force_behind() {
  std::vector<node*> others = shuffled();
  std::stable_partition(others.begin(), others.end(), [](node* one) { return one->is_arbitrator; });
  if (std::ranges::count(others, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to leave a wrong force behind --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  node& stale = *others.back();
  others.pop_back();
  node& last = *others.back();
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  stop_in_order(stale);
  write_at({&last}, 500ms);
  for (node* one : others) stop_in_order(*one);
  start(stale, {.forces = true});
  if (!group_.run_until([&] { return stale.serves(); }, stop_max))
    fail("advice_works", "force fails:" + group_.describe());
  group_.run_for(3s);
  chance_.percent(50) ? stale.kill() : stop_in_order(stale);
  done_[stale.index] = {.has_lost_files = true, .is_rolled_back = true};  // it knows which side is meant

  start(last, {.bootstraps = true});
  const auto have_joined = [&] {
    const bool are_needed = last.serves() || group_.keeps_three_keepers();
    for (node* one : are_needed ? others : std::vector<node*>()) start(*one);
    return std::ranges::all_of(others, &node::serves);
  };
  if (!group_.run_until(have_joined, 2 * stop_max))
    fail("advice_works", "a force cannot be taken back:" + group_.describe());
  write_at({&last}, 1s);
  group_.run_for(3s);
  const bool is_crash = group_.outlives_crash() && chance_.percent(50);
  for (node* one : others) is_crash ? one->kill() : stop_in_order(*one);

  start(stale);
  group_.run_until([&] { return stale.serves() || !stale.is_up(); }, 10s);
  for (node* one : others) start(*one);
  group_.run_for(10s);
  bring_up();
  judge(false, false);
}

// The others have dropped the fragments of a server that was cut off, and have written nothing since.
void administrator::force_under_open_streams() {
  std::vector<node*> others = shuffled();
  node& forced = *others.back();
  others.pop_back();
  if (others.size() < 2 || forced.is_arbitrator) return;
  group_.time.say("", "-- the operator begins to force a server with open streams --");
  done_.clear();
  group_.spares_schema = true;
  level();
  group_.streams_all = group_.holds_commits = true;
  forced.run_client();
  group_.run_for(3s);
  for (node* one : others) {
    group_.wires.block(forced, *one);
    group_.wires.block(*one, forced);
  }
  group_.run_for(20s);
  for (node* one : others) stop_in_order(*one);
  if (forced.is_up()) forced.set_option("pc.bootstrap=yes");
  if (!group_.run_until([&] { return forced.serves(); }, stop_max))
    fail("advice_works", "force fails:" + group_.describe());
  group_.streams_all = group_.holds_commits = false;
  group_.wires.heal();
  bring_up();
  judge(false, false);
}

// After a power cut its automation forces a stale node, with pc.overrule=no. The others may have the newest
// commits only in their history files, and in memory they need the forced node to re-form their group.
void administrator::take_needed_force_back() {
  node &stale = *group_.nodes[0], &newer = *group_.nodes[1];
  const std::vector<node*> others{&newer, group_.nodes[2]};
  group_.time.say("", "-- the operator begins to take a force back that overrules nobody --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  stale.cut_power();
  const std::uint32_t common = group_.book.acknowledged();
  // Right after the first commit no file knows yet that it is stored.
  const bool is_sudden = group_.is_durable && chance_.percent(50);
  for (int step = 0; step < 3000 && !(is_sudden && group_.book.acknowledged() > common); ++step) {
    if (step % 100 == 0 && step < 2500) newer.run_client();
    group_.run_for(1ms);
  }
  if (group_.book.acknowledged() == common) return bring_up();
  for (node* one : others) one->cut_power();
  start(stale, {.forces = true, .option = ";pc.overrule=no"});
  if (!group_.run_until([&] { return stale.serves(); }, stop_max))
    fail("advice_works", "force fails:" + group_.describe());
  bool has_state_files = true;
  for (node* one : others) {
    if (one->is_arbitrator && !group_.is_durable) continue;
    const bool loses_state_file = group_.is_durable && !is_sudden && chance_.percent(50);
    has_state_files = has_state_files && !loses_state_file;
    if (loses_state_file) one->disk.remove(state_file());
    const bool is_unplaced = group_.is_mariadb && !loses_state_file && chance_.percent(25);
    const std::uint32_t content = one->data().content;
    start(*one, {.fails_recovery = is_unplaced});
    if (!group_.run_until([&] { return !one->is_up() && !option_to_accept(*one).empty(); }, stop_max))
      fail("newer_data_stay", one->name + " does not refuse the forced group:" + group_.describe());
    if (is_unplaced && one->data().content != content)
      fail("newer_data_stay", one->name + " has taken a copy before it refused:" + group_.describe());
  }

  stop_in_order(stale);
  done_[stale.index] = {.has_lost_files = true, .is_rolled_back = true};  // it knows which side is meant
  for (node* one : others) start(*one);
  if (!group_.run_until([&] { return newer.serves(); }, 20s)) {
    if (group_.is_durable && has_state_files)
      fail("no_force", "a quorum of keepers does not go on:" + group_.describe());
    for (node* one : others) stop_in_order(*one);
    start(newer, {.forces = true});
    group_.run_until([&] { return newer.serves(); }, stop_max);
  }
  bring_up(force::needless);
  judge(false, false);
}

// A node was rightly forced, and its options still say so. Later it stops first, and boots first.
void administrator::leave_force_option_in() {
  std::vector<node*> others = shuffled();
  std::stable_partition(others.begin(), others.end(), [](node* one) { return one->is_arbitrator; });
  if (std::ranges::count(others, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to leave pc.bootstrap=force in the options --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  for (node* one : others) stop_in_order(*one);
  force_twice(*others.back());
}

void administrator::force_twice(node& forced) {
  std::vector<node*> others = shuffled();
  std::erase(others, &forced);
  std::stable_partition(others.begin(), others.end(), [](node* one) { return one->is_arbitrator; });
  start(forced, {.forces = true});
  group_.run_until([&] { return forced.serves(); }, stop_max);
  bring_up(force::needless);
  level();
  stop_in_order(forced);
  write_at({others.back()}, 1s);
  group_.run_for(3s);
  for (node* one : others) stop_in_order(*one);

  start(forced, {.forces = true});
  group_.run_until([&] { return forced.serves(); }, stop_max);
  for (node* one : others) start(*one);
  group_.run_for(10s);
  done_[forced.index] = {.has_lost_files = true, .is_rolled_back = true};  // it knows which side is meant
  bring_up();
  judge(false, false);
}

// The first server still has gcomm://. While all are down, it gets a backup or loses some files.
void administrator::leave_empty_address_in() {
  node& first = *group_.nodes.front();
  std::vector<node*> others(group_.nodes.begin() + 1, group_.nodes.end());
  std::stable_partition(others.begin(), others.end(), [](node* one) { return one->is_arbitrator; });
  if (others.empty() || others.back()->is_arbitrator) return;
  group_.time.say("", "-- the operator begins to repair a server that has gcomm:// --");
  done_.clear();
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  stop_in_order(first);
  write_at({others.back()}, 1s);
  group_.run_for(3s);
  const bool is_crash = group_.outlives_crash() && chance_.percent(50);
  for (node* one : others) is_crash ? one->kill() : stop_in_order(*one);
  const std::string_view removed =
      pick<std::string_view>(chance_, {"", "grastate.dat", "hauberk.", state_file()});
  for (const std::string& file : first.disk.names())
    if (file.starts_with(removed)) first.disk.remove(file);
  if (!is_crash && chance_.percent(50))
    for (node* one : others) one->disk.remove(state_file());
  start(first, {.bootstraps = true, .lists_no_peers = true});
  group_.run_until([&] { return first.serves() || !first.is_up(); }, stop_max);
  if (first.serves() && removed.starts_with("hauberk."))
    fail("silent_loss", first.name + " serves old data, although its grastate.dat forbids a bootstrap");
  for (node* one : others) start(*one);
  group_.run_for(10s);
  done_[first.index] = {.has_lost_files = true, .is_rolled_back = true};  // it knows which side is meant
  bring_up();
  judge(false, false);
}

// The same at a server that has lagged. Its history file has all, but without grastate.dat it cannot get past
// a change of the schema.
void administrator::bootstrap_unasked_before_change() {
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 2) return;
  node &first = *group_.nodes[0], &writer = *group_.nodes[1];
  group_.time.say("", "-- the operator begins to repair a server that has lagged, and has gcomm:// --");
  done_.clear();
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  group_.spares_schema = false;
  first.stall(7s);
  write_at({&writer}, 3s);
  group_.spares_schema = true;
  group_.run_for(3s);
  for (node* one : group_.nodes) one->kill();
  first.disk.remove("grastate.dat");
  start(first, {.bootstraps = true, .lists_no_peers = true});
  group_.run_until([&] { return first.serves() || !first.is_up(); }, 20s);
  done_[first.index] = {.has_lost_files = true, .is_rolled_back = true};  // it knows which side is meant
  bring_up();
  judge(false, false);
}

// It hopes that restarts help, before it reads the logs and gives up one of the groups.
void administrator::restart_during_split(node& founder, const std::vector<node*>& others) {
  founder.reach(moment::group_split);
  const auto has_noticed = [](node* one) { return one->has_complained_of("split brain: "); };
  if (!group_.run_until([&] { return std::ranges::all_of(others, has_noticed); }, stop_max))
    fail("silent_loss", "there are two groups, and a log does not say so:" + group_.describe());
  const auto has_changed_sides = [&](node* one) {
    return one->serves() && replica_of(*one)->current().history == replica_of(founder)->current().history;
  };
  for (std::uint64_t restarts = chance_.below(5); restarts != 0; --restarts) {
    write_at(others, 500ms);
    node& one = *others[chance_.below(others.size())];
    const bool has_own_group =
        std::ranges::all_of(others, &node::serves) &&
        std::ranges::any_of(others, [&](node* other) { return other != &one && !other->is_arbitrator; });
    stop_in_order(one);
    start(one);
    if (!group_.run_until([&] { return one.serves(); }, has_own_group ? stop_max : 5s) && has_own_group)
      fail("no_person", one.name + " does not find its own group again:" + group_.describe());
  }
  if (chance_.percent(50)) {
    for (node* one : others) stop_in_order(*one);
    for (node* one : others) start(*one);
    group_.run_for(10s);
  }
  if (std::ranges::any_of(others, has_changed_sides))
    fail("acknowledged_stays", "a node has given up its group for the other one:" + group_.describe());
  if (chance_.percent(25)) return give_up_for(founder, others);
  wipe(founder);
  bring_up();
  judge(false, false);
}

// By the option that their errors name.
void administrator::give_up_for(node& founder, const std::vector<node*>& others) {
  const std::uint32_t wanted = founder.data().content;
  group_.book.excuse_loss();
  for (node* one : others) stop_in_order(*one);
  for (node* one : others) {
    start(*one);
    if (!group_.run_until([&] { return !option_to_accept(*one).empty(); }, stop_max))
      fail("advice_works", one->name + " does not say how to give up its data:" + group_.describe());
    accept_running_group(*one);
    if (!one->serves()) fail("advice_works", group_.describe());
  }
  bring_up(force::needless);
  judge(true, false);
  if (founder.data().content != wanted) fail("restore_works", "the wrong group is left:" + group_.describe());
}

}  // namespace hauberk::simulator::nodes
