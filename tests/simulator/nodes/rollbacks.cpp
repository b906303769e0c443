// The volume of a virtual machine is set back to a snapshot. No file shows that, and the operator does not
// say it.
#include <algorithm>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {

// The group is taken back to the same snapshot once or twice. What it gives up returns later: as a node that
// was overlooked, and as a backup of data alone.
void administrator::roll_back_volume() {
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  if (order.size() < 2 || order[order.size() - 2]->is_arbitrator) return;
  group_.time.say("", "-- the operator begins to roll a volume back --");
  node &last = *order.back(), &other = *order[order.size() - 2];
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  for (node* one : order) one->history_options.names_all_keys = true;
  level();
  stop_under_load(order);
  const backup snapshot{last.disk.back_up(), last.data()};
  start(last, {.bootstraps = true});
  bring_up(force::needless);
  write_for(1s);
  level();
  stop_under_load(order);
  const backup given_up{other.disk.back_up(), other.data()};

  begin_from_snapshot(last, snapshot, nullptr);
  if (order.size() > 2 && chance_.percent(60)) {
    std::vector<node*> stopped = shuffled();
    stop_under_load(stopped);
    std::erase_if(stopped, [](node* one) { return one->is_arbitrator; });
    begin_from_snapshot(last, snapshot, &other);
    for (node* one : order) one->kill();
    done_.clear();
    done_[other.index].is_rolled_back = true;  // so its line is the wrong one
    // As the manual says: a quorum of the old line goes on unless it reaches the restored node. The one that
    // was stopped last is such a quorum by itself.
    start(last);
    group_.run_until([&] { return replica_of(last) != nullptr; }, stop_max);
    for (node* one : order)
      if (one != &other) start(*one);
    const auto is_in_reach = [&](node* one) { return one == &other || replica_of(*one) != nullptr; };
    if (stopped.back() == &other)
      group_.run_until([&] { return std::ranges::all_of(order, is_in_reach); }, stop_max);
    bring_up(force::needless);
    judge(false, false);
  }

  wipe(other);
  other.replace_data(given_up.data);
  if (const auto file = given_up.files.find(snapshot_file()); file != given_up.files.end())
    other.disk.write(snapshot_file(), file->second);
  if (group_.is_mariadb) other.disk.write("grastate.dat", written_by_hand(given_up.data.at));
  other.reach(moment::data_restored);
  bring_up(force::needless);
  write_for(500ms);
  level();
  judge(false, false);
}

// The only server that runs goes back to a snapshot. The arbitrator keeps running, and is the only witness.
void administrator::roll_back_beside_arbitrator() {
  node &last = *group_.nodes.front(), &arbitrator = *group_.nodes.back();
  if (!arbitrator.is_arbitrator) return;
  group_.time.say("", "-- the operator begins to roll a volume back beside the arbitrator --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  level();
  for (node* one : shuffled())
    if (one != &last && one != &arbitrator) stop_in_order(*one);
  group_.run_for(3s);
  const backup snapshot{last.disk.back_up(), last.data()};
  write_at({&last}, 1s);
  group_.run_for(3s);
  last.kill();
  last.disk.restore(snapshot.files);
  last.replace_data(snapshot.data);
  group_.book.excuse_loss();
  bring_up();
  has_crashed_ = false;  // the arbitrator has not, so a loss has to be told
  judge(true, true);
}

// Two nodes are a quorum without the newest commits, and only the third shows that. The operator stops it
// first.
void administrator::roll_back_beside_stale_node() {
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  node &stale = *order[0], &restored = *order[1], &witness = *order[2];
  group_.time.say("", "-- the operator begins to roll a volume back beside a stale node --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  for (node* one : order) one->history_options.names_all_keys = true;
  level();
  stop_in_order(restored);
  const backup snapshot{restored.disk.back_up(), restored.data()};
  bring_up();
  level();
  stop_in_order(stale);
  const std::uint32_t common = group_.book.acknowledged();
  write_for(2s);
  group_.run_for(3s);
  if (group_.book.acknowledged() == common) return bring_up();
  for (node* one : order) one->kill();
  restored.disk.restore(snapshot.files);
  restored.replace_data(snapshot.data);
  restored.reach(moment::file_restored);
  done_[restored.index] = {true, true, true, true};
  start(witness);
  group_.run_until([&] { return replica_of(witness) != nullptr; }, stop_max);
  for (node* one : order) start(*one);
  const auto runs = [this] { return std::ranges::any_of(group_.nodes, &node::serves); };
  if (!group_.run_until(runs, 10s)) {
    stop_in_order(witness);
    if (group_.run_until(runs, 10s))
      fail("silent_loss", "they go on without a node that has shown newer data:" + group_.describe());
  }
  bring_up();
  judge(false, false);
}

// docs/durability.md, "Restore a backup", with a point-in-time recovery before the bootstrap. Some servers
// have been down since the backup.
void administrator::roll_backup_forward(bool is_interrupted) {
  group_.time.say("", "-- the operator begins to roll a backup forward --");
  node& first = *group_.nodes.front();
  done_.clear();
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  for (node* one : shuffled())
    if (one != &first) stop_in_order(*one);
  stop_in_order(first);
  backup cold{first.disk.back_up(), first.data()};
  if (chance_.percent(50)) {
    bootstrap_here(first);
    write_for(5s);
    stop_in_order(first);
  }
  group_.book.excuse_loss();
  group_.book.commit("", cold.data, group_.book.begin(statement::rows));  // with wsrep_on=OFF
  first.disk.restore(chance_.percent(50) ? cold.files : volume::image());
  first.replace_data(cold.data);
  // START 1 refuses a backup from the run after another restore, and advises this.
  if (first.disk.read(state_file()).value_or("").find("restored_option") != std::string::npos)
    first.disk.remove(first.history_file());
  if (is_interrupted) interrupt_restore(first);
  start(first, {.forces = true, .is_restored = true});
  if (!group_.run_until([&] { return first.serves(); }, stop_max)) fail("restore_works", group_.describe());
  bring_up(force::needless);
  judge(true, false);
  if (first.data().content != cold.data.content) fail("restore_works", group_.describe());
}

// The server ends before it has opened its tables, as of a typo in its options. Then it may be started as
// usual.
void administrator::interrupt_restore(node& at) {
  start(at, {.forces = true, .is_restored = true, .cannot_open = true});
  // With mysqldump the server opens its tables first, so the provider never hears of the restore.
  const bool has_begun = group_.run_until([&] { return replica_of(at) != nullptr; }, 10s);
  group_.run_for(chance_.below(pick<duration>(chance_, {100ms, 3s, 20s})));
  chance_.percent(50) ? at.kill() : at.cut_power();
  if (chance_.percent(30) || !has_begun) return;
  start(at);
  group_.run_until([&] { return !at.is_up(); }, 10s);
  if (!at.has_failed() || !at.has_complained_of("repeat that bootstrap"))
    fail("restore_works", "a restore that has not finished is forgotten:" + group_.describe());
}

// By the other advice of that refusal.
void administrator::give_restore_up() {
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to give a failed restore up --");
  node& first = *group_.nodes.front();
  const std::vector<node*> others(group_.nodes.begin() + 1, group_.nodes.end());
  done_.clear();
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  stop_in_order(first);
  write_for(1s);
  group_.run_for(3s);
  for (node* one : std::vector(others.rbegin(), others.rend())) stop_in_order(*one);
  const bool follows_restore =
      first.disk.read(state_file()).value_or("").find("restored_option") != std::string::npos;
  if (chance_.percent(50) || follows_restore) first.disk.restore({});
  interrupt_restore(first);
  start(*others.front(), {.bootstraps = true});
  if (!group_.run_until([&] { return others.front()->serves(); }, stop_max))
    fail("advice_works", "the others do not run without the restored server:" + group_.describe());
  for (const char* file : {"grastate.dat", record_name}) first.disk.remove(file);
  done_[first.index] = {.has_lost_files = true, .is_rolled_back = true};
  bring_up(force::needless);
  judge(false, false);
}

// A node gets the snapshot of one that runs on. Later that one is stopped last, and its clone is started
// first.
void administrator::seed_from_running_node() {
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  if (order.size() < 2 || order[order.size() - 2]->is_arbitrator) return;
  group_.time.say("", "-- the operator begins to seed a node from one that runs --");
  node &model = *order.back(), &clone = *order[order.size() - 2];
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  level();
  stop_in_order(clone);
  write_for(1s);
  group_.run_for(3s);
  clone.disk.restore(model.disk.back_up());
  clone.replace_data(model.data());
  clone.history_options = model.history_options;
  clone.reach(moment::cloned);
  bring_up(force::needless);
  level();
  stop_under_load(order);
  start(clone);
  write_for(10s);
  bring_up(force::needless);
  judge(false, false);
}

// All are stopped. The others join, and the group gets further than it was before.
void administrator::begin_from_snapshot(node& last, const backup& snapshot, node* overlooked) {
  last.say("is set back to its snapshot");
  last.disk.restore(snapshot.files);
  last.replace_data(snapshot.data);
  last.reach(moment::file_restored);
  group_.book.excuse_loss();
  const bool forces = chance_.percent(50) || group_.keeps_three_keepers();
  start(last, {.bootstraps = true, .forces = forces});
  if (!group_.run_until([&] { return last.serves(); }, stop_max)) fail("restore_works", group_.describe());
  last.await_backlog();
  group_.run_until([&] { return !last.has_client(); }, stop_max);
  // Only the first force outranks the others. A server that was the last to stop does not force.
  const bool repeats_force = snapshot.files.at(state_file()).find("force_option") != std::string::npos;
  const bool may_be_refused = !forces || repeats_force || group_.is_mariadb || overlooked != nullptr;
  std::map<node*, start_order> orders;
  const auto has_joined = [&](node* one) {
    if (one == overlooked) return true;
    if (may_be_refused && !option_to_accept(*one).empty()) orders[one].option = option_to_accept(*one);
    start(*one, orders[one]);  // one that needs a copy may end first
    return one->serves() && (one->is_arbitrator || one->data().content == last.data().content);
  };
  if (!group_.run_until([&] { return std::ranges::all_of(group_.nodes, has_joined); }, 2 * stop_max))
    fail("restore_works", "the others do not follow:" + group_.describe());
  group_.book.go_on_from(last.data());
  write_for(3s);
  group_.run_for(3s);
}

// The node that stops last is moved to a new machine. After the next stop the old machine is the first to
// boot.
void administrator::boot_old_machine(bool loses_tables) {
  std::vector<node*> others = shuffled();
  std::stable_partition(others.begin(), others.end(), [](node* one) { return one->is_arbitrator; });
  if (std::ranges::count(others, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to boot an old machine --");
  done_.clear();
  keeps_bootstrap_ = false;
  group_.spares_schema = true;
  for (node* one : others) one->history_options.names_all_keys = true;
  level();
  for (node* one : others) stop_in_order(*one);
  node& moved = *others.back();
  const backup old_machine{moved.disk.back_up(), moved.data()};
  bring_up(force::needless);
  write_for(1s);
  level();
  if (group_.is_durable && chance_.percent(50)) {
    for (node* one : others) one->cut_power();
  } else {
    for (node* one : others) stop_in_order(*one);
  }
  const backup new_machine{moved.disk.back_up(), moved.data()};
  node& emptied = *others[others.size() - 2];
  if (loses_tables) emptied.replace_data({});
  moved.disk.restore(old_machine.files);
  moved.replace_data(old_machine.data);
  start(moved);
  if (group_.run_until([&] { return moved.serves(); }, 10s) && group_.is_mariadb)
    fail("silent_loss", moved.name + " serves alone from its old machine:" + group_.describe());
  for (node* one : others) start(*one);
  group_.run_for(10s);
  if (loses_tables && emptied.data().at.position != 0 && group_.book.lacks_acknowledged(emptied.data()))
    fail("silent_loss",
         emptied.name + " takes a copy that has less than its history file:" + group_.describe());
  // If the others have brought the old machine up to date, the new one is the outdated copy now.
  // An arbitrator can do that only with its history file.
  const auto serves_with_data = [this](node* one) {
    return one->serves() && (!one->is_arbitrator || group_.is_durable);
  };
  if (!moved.serves() || std::ranges::count_if(others, serves_with_data) < 2) {
    for (node* one : others) stop_in_order(*one);
    moved.disk.restore(new_machine.files);
    moved.replace_data(new_machine.data);
  }
  bring_up(force::needless);
  judge(false, false);
}

// The server may not read its tables at first. Or it gets an older record, which does not
// name a server that has begun to stream since.
void administrator::restart_under_open_streams() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 3) return;
  group_.time.say("", "-- the operator begins to restart a server under open streams --");
  done_.clear();
  group_.spares_schema = true;
  level();
  node &crashed = *servers[0], &writer = *servers[1];
  const std::string older = crashed.disk.read(record_name).value_or("");
  stop_in_order(writer);
  level();
  group_.streams_all = true;
  write_at({&writer}, 300ms);
  group_.streams_all = false;
  crashed.kill();
  if (chance_.percent(50)) {
    crashed.disk.write(record_name, older);
  } else {
    start(crashed, {.cannot_apply = true});
    group_.run_for(5s);
    stop_in_order(crashed);
    start(crashed);
  }
  bring_up(force::needless);
  judge(false, false);
}

// After a power cut it tries a bootstrap at each node. Their options still have `pc.restored=yes`.
void administrator::bootstrap_with_restore_option_left() {
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to bootstrap with the option of a restore --");
  done_.clear();
  group_.spares_schema = true;
  level();
  write_for(1s);
  for (node* one : group_.nodes) one->cut_power();
  for (node* one : shuffled()) {
    if (one->is_arbitrator) continue;
    start(*one, {.bootstraps = true, .is_restored = true});
    if (!group_.run_until([&] { return !one->is_up(); }, stop_max))
      fail("silent_loss", one->name + " begins with its older data:" + group_.describe());
  }
  bring_up(force::needless);
  judge(false, false);
}

// A server gets older tables, keeps its other files, and cannot read the position before it starts.
void administrator::restore_tables_without_recovery() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2) return;
  group_.time.say("", "-- the operator begins to restore tables that cannot be read before the start --");
  node& restored = *servers.back();
  done_.clear();
  group_.spares_schema = true;
  level();
  const tables older = chance_.percent(50) ? restored.data() : backups_.at(restored.index).data;
  write_for(1s);
  level();
  const bool stops_all = chance_.percent(40);
  if (stops_all)
    for (node* one : group_.nodes)
      if (one != &restored) stop_in_order(*one);
  stop_in_order(restored);
  const tables newest_tables = restored.data();
  const bool keeps_tables = !stops_all && chance_.percent(25);
  if (!keeps_tables) restored.replace_data(older);
  if (!keeps_tables) restored.reach(moment::data_restored);
  start(restored, {.bootstraps = stops_all, .fails_recovery = true});
  if (group_.run_until([&] { return restored.serves() || !restored.is_up(); }, stop_max) && restored.serves())
    write_for(1s);
  if (keeps_tables && restored.has_complained_of("has started as if its tables were at"))
    fail("no_person", restored.name + " takes its own tables for others");
  if (stops_all && !restored.is_up()) restored.replace_data(newest_tables);
  if (!stops_all && !keeps_tables) done_[restored.index] = {.is_rolled_back = true, .has_wrong_data = true};
  bring_up(force::needless);
  judge(false, false);
}

// All keepers stop in order, and the last one loses its state file.
void administrator::restart_without_state_file() {
  group_.time.say("", "-- the operator begins to restart without a state file --");
  done_.clear();
  level();
  write_for(500ms);
  const std::vector<node*> in_order = shuffled();
  for (node* one : in_order) stop_in_order(*one);
  node& last = *in_order.back();
  last.disk.remove("hauberk.gvwstate.dat");
  last.reach(moment::file_deleted);
  done_[last.index] = {.has_lost_files = true, .has_lost_past = true};
  bring_up(force::needless);
  judge(false, false);
}

// A disk snapshot has met DDL. After a crash the server gets those tables, and keeps its other files.
void administrator::restore_tables_from_within_change() {
  node& restored = *group_.nodes.front();
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 3) return;
  group_.time.say("", "-- the operator begins to restore tables from within DDL --");
  done_.clear();
  group_.spares_schema = false;
  level();
  std::optional<tables> snapshot;
  group_.aim = [&](moment what, std::size_t where) {
    if (what == moment::change_half_done && where == restored.index && !snapshot) snapshot = restored.data();
  };
  for (int tries = 0; tries < 20 && !snapshot; ++tries) write_for(100ms);
  group_.aim = nullptr;
  if (!snapshot) return;
  level();
  restored.kill();
  restored.replace_data(*snapshot);
  restored.reach(moment::data_restored);
  bring_up(force::needless);
  judge(false, false);
}

}  // namespace hauberk::simulator::nodes
