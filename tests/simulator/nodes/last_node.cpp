// The episodes in which the nodes are stopped one by one, so that all depends on the last one and its files.
#include <algorithm>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {

// The nodes are stopped one by one under load, and one of them is bootstrapped while the others are down.
void administrator::stop_all_and_bootstrap() {
  group_.time.say("", "-- the operator begins to stop all, and to bootstrap one --");
  done_.clear();
  has_crashed_ = false;
  group_.spares_schema = true;
  level();
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  node& last = *order.back();
  order.pop_back();
  const std::uint64_t how = chance_.below(9);
  const bool has_other_data = !order.empty() && !order.back()->is_arbitrator;
  if (how == 0 && has_other_data && group_.is_mariadb) return crash_behind_others(last, order);
  const backup older{last.disk.back_up(), last.data()};
  if (how == 6 && has_other_data && (group_.is_durable || !group_.is_mariadb))
    return crash_with_damaged_file(last, order);
  stop_under_load(order);
  if (how == 4 && has_other_data && group_.is_durable) return crash_and_lose_history_file(last);
  stop_under_load({&last});
  if (how == 8 && has_other_data && group_.is_durable && !group_.keeps_three_keepers())
    return restore_last_beside_others(last, older);
  if (how == 7 && has_other_data) return crash_after_restore(last);
  if (how >= 4 && has_other_data) return force_at_older_node(*order.back());
  if (how == 0 && has_other_data) return start_without_last_snapshot(last);
  if (how == 1 && has_other_data) return bootstrap_alone(*order.back());
  if (how == 2 && has_other_data) return bootstrap_with_older_data(last, older);
  if (has_other_data && group_.is_mariadb && !group_.is_durable && chance_.percent(60))
    return start_with_older_data(last, older);

  const volume::image as_it_left = last.disk.back_up();
  if (chance_.percent(50)) rename(group_.nodes);
  start(last, {.bootstraps = true, .forces = group_.keeps_three_keepers()});
  if (!group_.run_until([&] { return last.serves(); }, stop_max))
    fail("last_goes_on", "the node that was stopped last does not go on alone:" + group_.describe());
  bring_up(force::needless);
  judge(false, false);
  if (group_.is_durable || chance_.percent(50)) return;

  // The same once more, with the state file of the first time. It names a position before the node's data.
  const std::uint32_t acknowledged = group_.book.acknowledged();
  stop_under_load(order);
  write_for(1s);
  const auto forks = replica_of(last)->current_view()->forks;
  const bool has_more = group_.book.acknowledged() != acknowledged;
  stop_under_load({&last});
  last.disk.write(state_file(), as_it_left.at(state_file()));
  last.reach(moment::file_restored);
  start(last, {.bootstraps = true});
  if (group_.run_until([&] { return last.serves() || !last.is_up(); }, 20s) && last.serves()) {
    if (has_more && replica_of(last)->current_view()->forks.back().position <= forks.back().position)
      fail("one_meaning", "the history goes on from a position that it has passed");
  }
  bootstrap_alone(last);
}

// Operators of Galera remove gvwstate.dat before a bootstrap. The others are merely behind.
void administrator::bootstrap_without_state_file() {
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  group_.time.say("", "-- the operator begins to bootstrap the last server without its state file --");
  done_.clear();
  group_.spares_schema = true;
  level();
  stop_under_load(order);
  node& last = *order.back();
  last.disk.remove(state_file());
  last.reach(moment::file_deleted);
  start(last, {.bootstraps = true});
  group_.run_until([&] { return last.serves(); }, stop_max);
  for (node* one : order) start(*one);
  if (!await_level(60s)) fail("no_person", "servers that are behind stay out:" + group_.describe());
  judge(false, false);
}

// Where the others are arbitrators, no former member shows that there was a state. The operator finds the
// snapshot again.
void administrator::bootstrap_with_mislaid_snapshot() {
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  group_.time.say("", "-- the operator begins to bootstrap the last member without its snapshot --");
  done_.clear();
  write_for(1s);
  level();
  for (node* one : order) stop_in_order(*one);
  node& last = *order.back();
  const std::optional<std::string> snapshot = last.disk.read(snapshot_file());
  if (snapshot) {
    last.disk.remove(snapshot_file());
    last.reach(moment::file_deleted);
    start(last, {.bootstraps = true});
    if (group_.run_until([&] { return last.serves() || !last.is_up(); }, 20s) && last.serves())
      fail("silent_loss", last.name + " serves without its state");
    stop_in_order(last);
    last.disk.write(snapshot_file(), *snapshot);
  }
  bring_up(force::needless);
  judge(false, false);
}

// It may serve only if it has all, and its readers show that.
void administrator::bootstrap_alone(node& one) {
  one.reach(moment::bootstrapped_wrongly);
  start(one, {.bootstraps = true});
  if (group_.run_until([&] { return one.serves() || !one.is_up(); }, 20s) && one.serves()) write_for(1s);
  bring_up();
  judge(false, false);
}

// The others leave in order with commits that this server has not applied yet.
void administrator::crash_behind_others(node& last, const std::vector<node*>& others) {
  last.stall(stop_max);
  for (node* one : others) {
    one->run_client();
    group_.run_for(300ms);
  }
  for (node* one : others) stop_in_order(*one);
  last.cut_power();
  bootstrap_alone(last);
}

// Its other files say that it left last. For MariaDB that is the operator's choice, so only a durable history
// file has to bring the commits back. But no position gets a second meaning.
void administrator::bootstrap_with_older_data(node& last, const backup& older) {
  last.say("gets its older data, and keeps its other files");
  last.replace_data(older.data);
  if (!group_.is_mariadb) {
    const auto snapshot = older.files.find(snapshot_file());
    const volume::image newest_files = last.disk.back_up();
    if (snapshot != older.files.end()) last.disk.write(snapshot_file(), snapshot->second);
    if (group_.is_durable || chance_.percent(40)) return bootstrap_alone(last);
    // Without its history file only the state file shows what is missing.
    last.disk.remove(last.history_file());
    start(last, {.bootstraps = chance_.percent(60)});
    if (group_.run_until([&] { return last.serves() || !last.is_up(); }, 20s) && last.serves())
      return bootstrap_alone(last);
    stop_in_order(last);
    last.disk.restore(newest_files);
    bring_up(force::needless);
    return judge(false, false);
  }
  done_[last.index].has_lost_files = true;
  if (!group_.is_durable) group_.book.excuse_loss();
  start(last, {.bootstraps = true});
  group_.run_until([&] { return last.serves() || !last.is_up(); }, stop_max);
  bring_up();
  judge(!group_.is_durable, false);
}

// The server that was stopped last gets older tables, and its history file has DDL behind them. Those that
// wait have all commits.
void administrator::bootstrap_older_tables_beside_others() {
  std::vector<node*> order = shuffled();
  std::stable_partition(order.begin(), order.end(), [](node* one) { return one->is_arbitrator; });
  node& last = *order.back();
  order.pop_back();
  if (order.empty() || order.back()->is_arbitrator) return;
  group_.time.say("", "-- the operator begins to bootstrap older tables beside waiting servers --");
  done_.clear();
  group_.spares_schema = false;
  level();
  const tables older = last.data();
  write_for(3s);
  level();
  for (node* one : order) stop_in_order(*one);
  stop_in_order(last);
  last.replace_data(older);
  done_[last.index].has_lost_files = true;
  last.reach(moment::data_restored);
  for (node* one : order) start(*one);
  group_.run_for(5s);
  start(last, {.bootstraps = true});
  bring_up();
  judge(false, true);
}

// The server that was stopped last lets the others in, and ends before it has opened its tables. They go on.
void administrator::bootstrap_after_failed_start() {
  if (group_.nodes.size() < 3 || std::ranges::any_of(group_.nodes, &node::is_arbitrator)) return;
  group_.time.say("", "-- the operator begins to bootstrap at a server whose start has failed --");
  done_.clear();
  group_.spares_schema = true;
  level();
  std::vector<node*> others = shuffled();
  for (node* one : others) stop_in_order(*one);
  node& failing = *others.back();
  others.pop_back();
  start(failing, {.bootstraps = chance_.percent(50), .cannot_open = true});
  for (node* one : others) start(*one);
  group_.run_until([&] { return std::ranges::all_of(others, &node::serves); }, stop_max);
  failing.kill();
  write_at(others, 3s);
  for (node* one : others) stop_in_order(*one);
  start(failing, {.bootstraps = true});
  group_.run_until([&] { return failing.serves() || !failing.is_up(); }, stop_max);
  bring_up();
  judge(false, false);
}

// docs/crashes.md: a server that differs gets a copy once its grastate.dat is removed. But all are down.
void administrator::repair_in_stopped_group() {
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to repair a server while all are down --");
  done_.clear();
  group_.spares_schema = true;
  write_for(1s);
  level();
  const bool is_crash = chance_.percent(30);
  if (is_crash)
    for (node* one : group_.nodes) one->sync_volume();
  for (node* one : shuffled()) is_crash ? one->kill() : stop_in_order(*one);
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  node& differing = *servers.front();
  tables other = differing.data();
  group_.book.commit("", other, group_.book.begin(statement::rows));
  differing.replace_data(other);
  differing.disk.remove("grastate.dat");
  done_[differing.index].has_lost_files = true;
  for (node* one : shuffled()) start(*one);
  if (!await_level(60s)) {  // whichever server advises a bootstrap, it knows where not to do that
    for (node* one : shuffled()) stop_in_order(*one);
    node& sound = *servers.back();
    start(sound, {.forces = true});
    group_.run_until([&] { return sound.serves() || !sound.is_up(); }, stop_max);
  }
  bring_up();
  if (differing.data().content == other.content)
    fail("synced_is_equal", differing.name + " has spread its data");
  judge(false, false);
}

// It takes a server that waits for the others for stopped, and restores its tables.
void administrator::restore_while_it_waits() {
  node& waiter = *group_.nodes.front();
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to restore a server that waits --");
  done_.clear();
  group_.spares_schema = true;
  level();
  const tables older = waiter.data();
  write_for(1s);
  level();
  for (node* one : group_.nodes) one->kill();
  waiter.disk.write("ibdata1", "new");
  start(waiter);
  group_.run_for(5s);
  if (waiter.serves()) stop_in_order(waiter);  // it has a quorum by itself
  waiter.replace_data(older);
  waiter.disk.write("ibdata1", "restored");
  done_[waiter.index].has_lost_files = true;
  waiter.reach(moment::data_restored);
  bring_up();
  waiter.disk.remove("ibdata1");
  judge(false, true);
}

// It gets older or empty tables, and all are started as usual. They may go on only if nothing is missing.
void administrator::start_with_older_data(node& last, const backup& older) {
  const backup newest_folder{last.disk.back_up(), last.data()};
  const bool is_emptied = chance_.percent(40);
  last.replace_data(is_emptied ? tables() : older.data);
  if (is_emptied) last.disk.remove("grastate.dat");
  last.reach(moment::data_restored);
  for (node* one : shuffled()) start(*one);
  if (!group_.run_until([this] { return std::ranges::any_of(group_.nodes, &node::serves); }, 20s)) {
    if (!last.has_complained_of("If you have the newest data, put them back"))
      fail("advice_works", group_.describe());
    stop_in_order(last);
    last.replace_data(newest_folder.data);
    last.disk.write("grastate.dat", newest_folder.files.at("grastate.dat"));
  }
  bring_up(force::needless);
  judge(false, false);
}

// The same after a crash of the last servers. Only their history files say how far their tables had got.
void administrator::crash_and_lose_tables() {
  std::vector<node*> last = shuffled();
  std::erase_if(last, [](node* one) { return one->is_arbitrator; });
  if (last.size() < 2) return;
  group_.time.say("", "-- the operator begins to replace the tables of the last servers after a crash --");
  last.resize(chance_.between(1, last.size() - 1));
  std::vector<node*> others = shuffled();
  std::erase_if(others, [&](node* one) { return std::ranges::count(last, one) != 0; });
  done_.clear();
  group_.spares_schema = true;
  level();
  tables older = last.front()->data();
  // Then the history file does not reach back to the older tables, and grastate.dat stays.
  const bool has_new_file = last.size() == 1 && chance_.percent(40);
  // Or the first attempt to apply that file fails, which leaves the tables in doubt.
  const bool fails_first = last.size() == 1 && !has_new_file && chance_.percent(50);
  if (has_new_file) {
    write_for(500ms);
    stop_in_order(*last.front());
    last.front()->disk.remove(last.front()->history_file());
    bring_up(force::needless);
    level();
  }
  stop_under_load(others);
  if (!has_new_file) older = last.front()->data();
  write_at(last, 1s);
  group_.run_for(3s);
  std::map<node*, backup> newest_folders;
  for (node* one : last) {
    one->kill();
    newest_folders[one] = {one->disk.back_up(), one->data()};
    one->replace_data(chance_.percent(50) && !fails_first ? tables() : older);
    if (!has_new_file && !fails_first) one->disk.remove("grastate.dat");
    // Without that file, tables that have the last view cannot be told from the newest.
    const bool lacks_last_view = has_new_file || one->data().at.history.is_nil();
    if (last.size() == 1 && !fails_first && chance_.percent(25) && lacks_last_view)
      one->disk.remove(one->history_file());
    one->reach(moment::data_restored);
  }
  // People remove grastate.dat if a server does not start. Then nothing says that its tables are whole.
  const bool gives_up = fails_first && chance_.percent(40);
  if (fails_first) {
    last.front()->disk.remove("hauberk.checkpoint.gvwstate.dat");  // it would show that the tables are older
    start(*last.front(), {.cannot_apply = true});
    group_.run_until([&] { return !last.front()->is_up(); }, 10s);
    stop_in_order(*last.front());
  }
  if (gives_up) {
    group_.book.excuse_loss();
    last.front()->disk.remove("grastate.dat");
  }
  for (node* one : shuffled()) start(*one);
  const bool is_back =
      group_.run_until([this] { return std::ranges::any_of(group_.nodes, &node::serves); }, 20s);
  const bool asks_for_tables = last.front()->has_complained_of("If you have the newest data, put them back");
  // After a failed replay they may wait for another cause, whose advice has to work as usual.
  if (!is_back && (asks_for_tables || !fails_first)) {
    if (!asks_for_tables) fail("advice_works", group_.describe());
    for (node* one : last) stop_in_order(*one);
    for (node* one : last) {
      const backup& folder = newest_folders.at(one);
      one->replace_data(folder.data);
      one->disk.write("grastate.dat", folder.files.at("grastate.dat"));
    }
  }
  // Without grastate.dat the history file no longer counts, and only force may begin with less than it has.
  bring_up(gives_up ? force::allowed : force::needless);
  has_crashed_ = false;  // the history file had all, so a loss has to be told
  judge(gives_up, gives_up);
}

// Only its history file has the last commands, and only the others have a state that they apply to.
void administrator::start_without_last_snapshot(node& last) {
  if (last.has_complained_of("kept only in memory"))
    return bootstrap_alone(last);  // the snapshot is the only copy
  chance_.percent(50) ? last.disk.remove(snapshot_file()) : last.disk.damage(snapshot_file(), chance_);
  last.reach(moment::file_damaged);
  if (chance_.percent(50)) {
    start(last);
    write_for(10s);
  }
  bring_up(force::needless);
  judge(false, false);
}

// Its state lags, and the option of the first day is still there. Those that left have all commits.
void administrator::crash_and_lose_history_file(node& last) {
  group_.run_for(3s);
  last.cut_power();
  last.disk.remove(last.history_file());
  done_[last.index] = {.has_lost_files = true, .has_lost_history = true};
  start(last, {.bootstraps = true});
  if (group_.run_until([&] { return last.serves() || !last.is_up(); }, 20s) && last.serves())
    fail("silent_loss", last.name + " goes on without its history file, and was not forced");
  group_.book.excuse_loss();  // of what it has committed while the last of them was leaving
  bring_up();
  judge(true, false);
}

// The damage is mostly far from the end, where opening the file does not meet it. The others have all
// commits.
void administrator::crash_with_damaged_file(node& last, const std::vector<node*>& others) {
  write_for(3s);
  level();
  for (node* one : others) stop_in_order(*one);
  last.cut_power();
  group_.is_durable ? last.disk.damage(last.history_file(), chance_) : last.disk.remove(last.history_file());
  done_[last.index] = {.has_lost_files = true, .has_lost_history = true};
  if (chance_.percent(50)) {  // the others come late
    start(last);
    group_.run_for(10s);
  }
  bring_up();
  judge(false, true);
}

// The node that was stopped last is backed up, and restored after another run: its folder, or its data alone.
// It crashes before the others have joined it, and then all start together.
void administrator::crash_after_restore(node& restored) {
  const backup older{restored.disk.back_up(), restored.data()};
  bring_up();
  stop_under_load({&restored});
  stop_under_load(shuffled());
  for (node* one : group_.nodes) done_[one->index].is_rolled_back = true;  // so theirs is the wrong line
  wipe(restored);
  restored.replace_data(older.data);
  if (!group_.is_mariadb) restored.disk.write(snapshot_file(), older.files.at(snapshot_file()));
  const std::uint64_t more = chance_.below(3);
  if (more == 0) restored.disk.restore(older.files);
  if (more == 1) restored.disk.write(state_file(), backups_.at(restored.index).files.at(state_file()));
  group_.book.excuse_loss();
  const bool says_so = !group_.is_mariadb && more == 0;
  const bool forces = group_.is_mariadb ? more == 0 : more != 0 || group_.keeps_three_keepers();
  start_from_backup(restored, {.bootstraps = true, .forces = forces, .is_restored = says_so});
  if (!group_.run_until([&] { return restored.serves(); }, stop_max))
    fail("restore_works", group_.describe());
  const std::string history = to_string(replica_of(restored)->current().history);
  if (older.files.at(state_file()).find(history) != std::string::npos)
    fail("one_meaning", "a backup continues its history a second time");
  group_.book.go_on_from(restored.data());
  write_for(2s);
  group_.run_for(3s);
  restored.kill();
  keeps_bootstrap_ = false;
  start(restored);  // a quorum of the others that does not reach it goes on, as the manual says
  group_.run_until([&] { return replica_of(restored) != nullptr; }, stop_max);
  bring_up();
  judge(false, false);
}

// Its newest commits are gone with its folder. The others wait for it, and their files show that it had more.
void administrator::restore_last_beside_others(node& last, const backup& older) {
  const backup newest_folder{last.disk.back_up(), last.data()};
  keeps_bootstrap_ = false;
  for (node* one : group_.nodes)
    if (one != &last) start(*one);
  group_.run_for(5s);
  last.disk.restore(older.files);
  last.replace_data(older.data);
  start(last);
  if (group_.run_until([this] { return std::ranges::any_of(group_.nodes, &node::serves); }, 10s))
    fail("silent_loss", "they go on although their only keeper was restored:" + group_.describe());
  stop_in_order(last);
  last.disk.restore(newest_folder.files);
  last.replace_data(newest_folder.data);
  bring_up(force::needless);
  judge(false, false);
}

void administrator::force_at_older_node(node& older) {
  older.reach(moment::forced_wrongly);
  group_.book.excuse_loss();
  start(older, {.forces = true});
  group_.run_until([&] { return older.serves() || !older.is_up(); }, stop_max);
  bring_up();
  judge(true, true);
}

}  // namespace hauberk::simulator::nodes
