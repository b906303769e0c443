// What the operator does besides its rounds. Each episode aims at a rule of src/startup/README.md that random
// meddling seldom needs, and knows what has to come of it.
#include <algorithm>
#include <utility>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {

// The first node is alone with the arbitrator when it crashes. The same command is typed again.
void administrator::repeat_first_start() {
  node& first = *group_.nodes.front();
  const bool hangs = group_.is_mariadb && chance_.percent(50);
  for (node* one : shuffled())
    if (one == &first || one->is_arbitrator) start(*one, {.bootstraps = one == &first, .cannot_open = hangs});
  const auto is_in_group = [](node* one) {
    return !one->is_up() || (replica_of(*one) != nullptr && replica_of(*one)->current().primary);
  };
  group_.run_until([&] { return std::ranges::all_of(group_.nodes, is_in_group); }, 10s);
  group_.run_for(chance_.below(pick<duration>(chance_, {10ms, 1s})));
  group_.spares_schema = true;
  if (group_.outlives_crash() && chance_.percent(60)) write_for(1s);
  group_.spares_schema = false;
  first.reach(moment::first_start_cut);
  chance_.percent(50) ? first.kill() : first.cut_power();
  start(first, {.bootstraps = true});
  if (hangs && !group_.run_until([&] { return first.serves(); }, stop_max))
    fail("last_goes_on", "the first start cannot be repeated:" + group_.describe());
  group_.run_for(chance_.below(duration(5s)));
  bring_up(force::needless);
  judge(false, false);
}

// The others must not begin without the data that the founder cannot write.
void administrator::found_without_snapshot() {
  node& first = *group_.nodes.front();
  first.disk.foreign_file = first.disk.path_of(std::string(snapshot_file()) + ".new");
  first.reach(moment::start_hindered);
  for (node* one : shuffled()) start(*one, {.bootstraps = one == &first});
  write_for(chance_.below(duration(12s)));
  first.disk.foreign_file.clear();
  bring_up();
}

// It has copied the history files to another place, and later an edit of the options names the old ones
// again.
void administrator::start_with_older_history_files() {
  group_.time.say("", "-- the operator begins to start with older history files --");
  done_.clear();
  group_.spares_schema = true;
  level();
  std::map<node*, std::string> set_aside;
  const auto exchange_files = [&] {
    for (node* one : group_.nodes)
      one->disk.write(one->history_file(),
                      std::exchange(set_aside[one], one->disk.read(one->history_file()).value()));
  };
  for (node* one : group_.nodes) {
    one->kill();
    set_aside[one] = one->disk.read(one->history_file()).value();
  }
  bring_up(force::needless);
  write_for(1s);
  level();
  for (node* one : group_.nodes) one->cut_power();
  exchange_files();
  for (node* one : shuffled()) start(*one);
  if (group_.run_until([this] { return std::ranges::any_of(group_.nodes, &node::serves); }, 10s))
    fail("silent_loss", "they go on from files that their state files show to be old:" + group_.describe());
  restart_all(*group_.nodes.front());
  exchange_files();
  bring_up(force::needless);
  judge(false, false);
}

// After a crash it names another folder for the history files, does not move them, and forces.
void administrator::leave_history_files_behind() {
  group_.time.say("", "-- the operator begins to leave the history files behind --");
  done_.clear();
  write_for(1s);
  level();
  node& chosen = newest();
  for (node* one : group_.nodes) one->kill();
  group_.has_history_apart = true;
  start(chosen, {.forces = true});
  group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, stop_max);
  if (chosen.has_complained_of("move it there")) {
    stop_in_order(chosen);
    group_.has_history_apart = false;
  }
  bring_up();
  judge(false, false);
}

// After a crash it gives the state files another name in the options, and so the history files. Then it
// forces.
void administrator::rename_state_files_in_options() {
  group_.time.say("", "-- the operator begins to edit node.state_file --");
  done_.clear();
  write_for(1s);
  level();
  node& chosen = newest();
  for (node* one : group_.nodes) one->kill();
  const std::string before = std::exchange(group_.options, group_.options + ";node.state_file=other.state");
  start(chosen, {.forces = true});
  group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, stop_max);
  if (chosen.has_complained_of("Take that change back")) group_.options = before;
  start(chosen);
  bring_up();
  judge(false, false);
}

// After a crash of a group in memory it puts back the state files of an earlier stop, and nothing else.
void administrator::start_with_older_state_files() {
  group_.time.say("", "-- the operator begins to start with older state files --");
  done_.clear();
  has_crashed_ = false;  // the history files have all
  group_.spares_schema = true;
  level();
  std::map<node*, std::string> older;
  const bool is_one_by_one = group_.nodes.size() > 2 && chance_.percent(50);
  node* last = nullptr;
  for (node* one : shuffled()) {
    stop_in_order(*(last = one));
    older[one] = one->disk.read(state_file()).value();
    if (is_one_by_one) bring_up();
  }
  bring_up();
  write_for(1s);
  level();
  for (node* one : group_.nodes) one->kill();
  for (node* one : group_.nodes) one->disk.write(state_file(), older.at(one));
  group_.nodes.front()->reach(moment::file_restored);
  // Then that node cannot see for itself that its state file is old.
  if (!is_one_by_one && group_.nodes.size() > 1 && chance_.percent(50)) {
    last->say("the operator removes its history file");
    last->disk.remove(last->history_file());
    done_[last->index].has_lost_files = done_[last->index].has_lost_history = true;
  }
  // A MariaDB server applies its file only with a state file. A file in another folder, or a bootstrap, makes
  // it look like a restore.
  const bool may_lose = group_.is_mariadb || group_.has_history_apart || keeps_bootstrap_;
  if (may_lose) group_.book.excuse_loss();
  bring_up();
  judge(may_lose, true);
}

// It writes safe_to_bootstrap: 1 at a server that was stopped earlier. One that waits has to prevent the
// loss.
void administrator::choose_beside_newer_server() {
  group_.time.say("", "-- the operator begins to choose the wrong server --");
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2) return;
  done_.clear();
  group_.spares_schema = true;
  level();
  stop_in_order(*servers.front());
  write_for(1s);
  for (node* one : group_.nodes) one->kill();
  start(*servers.back());
  group_.run_for(10s);
  start(*servers.front(), {.forces = true});
  group_.run_until([&] { return servers.front()->serves() || !servers.front()->is_up(); }, stop_max);
  bring_up();
  judge(false, false);
}

// The last server crashes, and another one is forced. To make room, the operator removes the history file of
// the first, and a file without which its position cannot be read.
void administrator::return_without_position() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2) return;
  group_.time.say("", "-- the operator begins to bring back a server without a position --");
  node &last = *servers.front(), &chosen = *servers.back();
  done_.clear();
  group_.spares_schema = true;
  level();
  for (node* one : shuffled())
    if (one != &last) stop_in_order(*one);
  write_at({&last}, 1s);
  last.kill();
  group_.book.excuse_loss();
  start(chosen, {.forces = true});
  group_.run_until([&] { return chosen.serves(); }, stop_max);
  last.disk.remove(last.history_file());
  start(last, {.fails_recovery = true});
  bring_up();
  judge(true, true);
}

// All crash during a copy. Its tables may have the donor's position by then, so it takes the joiner for the
// newest.
void administrator::force_with_half_copy() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2 || group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to force after half a copy --");
  node& joiner = *servers.front();
  done_.clear();
  group_.spares_schema = true;
  level();
  stop_in_order(joiner);
  const volume::image before_copy = joiner.disk.back_up();
  joiner.replace_data({});
  start(joiner);
  const time_point until = group_.time.now() + stop_max;
  while (!joiner.data().is_mixed && !joiner.serves() && group_.time.now() < until) group_.run_for(2ms);
  if (!joiner.data().is_mixed) return bring_up();
  if (joiner.disk.read("sst_in_progress") && chance_.percent(30)) {  // it hopes to save the copy
    joiner.kill();
    tables half = joiner.data();
    half.at = servers.back()->data().at;  // InnoDB's own files have come first
    joiner.replace_data(half);
    joiner.disk.restore(before_copy);
    joiner.disk.write("sst_in_progress", "");
    bring_up(force::needless);
    return judge(false, false);
  }
  for (node* one : group_.nodes) one->cut_power();
  if (chance_.percent(30)) joiner.disk.remove("grastate.dat");
  if (joiner.disk.read("sst_in_progress") &&
      chance_.percent(30))  // Galera's users clear all of a provider's files
    for (const std::string& file : joiner.disk.names())
      if (file != "sst_in_progress") joiner.disk.remove(file);
  joiner.reach(moment::forced_wrongly);
  start(joiner, {.forces = true});
  group_.run_until([&] { return joiner.serves() || !joiner.is_up(); }, stop_max);
  bring_up();
  judge(false, false);
}

// A server crashes during DDL. As with Galera, it writes what --wsrep-recover prints into a new grastate.dat.
// Or it puts back an older one, perhaps of another server.
void administrator::rewrite_position_after_crash() {
  group_.time.say("", "-- the operator begins to write grastate.dat after a crash --");
  node& first = *group_.nodes.front();
  done_.clear();
  group_.spares_schema = false;
  level();
  const std::optional<std::string> older =
      chance_.percent(50) ? shuffled().front()->disk.read("grastate.dat") : std::nullopt;
  bool has_crashed = false;
  group_.aim = [&](moment what, std::size_t where) {
    if (what == moment::change_half_done && where == first.index && !std::exchange(has_crashed, true))
      group_.time.after(0s, [&first] { first.kill(); });
  };
  for (int tries = 0; tries < 20 && !has_crashed; ++tries) write_for(100ms);
  group_.aim = nullptr;
  group_.run_for(100ms);
  // Within non-blocking DDL a file by hand leaves the tables unverified, and no other server may have data to
  // give.
  const bool loses_only_proof = std::ranges::count(group_.nodes, false, &node::is_arbitrator) == 1 &&
                                !older && record_in(first.disk.read(record_name)).has_open();
  if (has_crashed) first.disk.write("grastate.dat", older.value_or(written_by_hand(first.data().at)));
  const bool tidies_up =
      has_crashed && !older && group_.nodes.size() > 2 && !group_.has_history_apart && chance_.percent(50);
  const bool removes_all = tidies_up && chance_.percent(50);
  for (const auto& [name, content] : tidies_up ? first.disk.back_up() : volume::image())
    if (name.ends_with("gvwstate.dat") || (removes_all && name.starts_with("hauberk.")))
      first.disk.remove(name);
  bring_up(loses_only_proof ? force::allowed : force::needless);
  judge(false, false);
}

// It removes grastate.dat to get a copy, at a server whose address list is still empty, as on the first day.
void administrator::ask_for_copy_without_peers() {
  group_.time.say("", "-- the operator begins to start a server with gcomm:// --");
  node& first = *group_.nodes.front();
  if (group_.nodes.size() < 3) return;
  done_.clear();
  level();
  stop_in_order(first);
  write_for(1s);
  first.disk.remove("grastate.dat");
  start(first, {.bootstraps = true, .lists_no_peers = true});
  bring_up(force::needless);
  judge(false, false);
}

// Each history file has all, even in a group that is not durable. So it does not matter which node begins.
void administrator::force_after_crash() {
  group_.time.say("", "-- the operator begins to force after a crash --");
  done_.clear();
  write_for(1s);
  level();
  node& chosen = newest();
  for (node* one : group_.nodes) one->kill();
  const bool forces = chance_.percent(70);
  if (chance_.percent(30))
    chosen.disk.foreign_file = chosen.disk.path_of(chosen.history_file());
  else if (forces && !group_.is_mariadb && !group_.has_history_apart && chance_.percent(50))
    chosen.disk.remove(state_file());
  start(chosen, {.bootstraps = true, .forces = forces});
  group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, stop_max);
  chosen.disk.foreign_file.clear();
  // An earlier round has damaged it. `hauberk position` says so, which this operator cannot run.
  const bool has_forced_damage = forces && chosen.has_complained_of("the history file cannot be read behind");
  if (has_forced_damage) group_.book.excuse_loss();
  bring_up();
  judge(has_forced_damage, has_forced_damage);
}

// docs/outage.md, "If the arbitrator has more". The only other node that had the newest commits is lost.
void administrator::force_with_file_of_arbitrator(bool removes_position) {
  node &chosen = *group_.nodes.front(), &arbitrator = *group_.nodes.back();
  if (!arbitrator.is_arbitrator || group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to force with the arbitrator's history file --");
  done_.clear();
  stop_in_order(chosen);  // then that file reaches back to its state, which a person asks `hauberk position`
  bring_up();
  level();
  chance_.percent(50) && !removes_position ? chosen.cut_power() : stop_in_order(chosen);
  if (removes_position) chosen.disk.remove("grastate.dat");
  group_.spares_schema = group_.spares_schema && !removes_position;
  write_for(3s);
  if (!group_.run_until([&] { return std::ranges::none_of(group_.nodes, &node::has_client); }, stop_max))
    fail("no_person", "a quorum does not commit:" + group_.describe());
  group_.run_for(1s);
  for (node* one : group_.nodes) one->cut_power();
  for (node* one : group_.nodes)
    if (one != &chosen && one != &arbitrator) wipe(*one);
  const std::string moved = arbitrator.disk.read(arbitrator.history_file()).value();
  for (node* one : group_.nodes) one->disk.remove(one->history_file());
  group_.has_history_apart = false;
  chosen.disk.write(chosen.history_file(), moved);
  chosen.history_options = arbitrator.history_options;
  start(chosen, {.forces = true});
  group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, stop_max);
  bring_up();
  judge(false, false);
}

// After a crash one node has only its history file, and the others only their snapshots.
void administrator::start_with_halves() {
  group_.time.say("", "-- the operator begins to remove a file at each node --");
  node& first = *group_.nodes.front();
  done_.clear();
  for (node* one : group_.nodes) {  // then that file reaches back to all snapshots
    stop_in_order(*one);
    bring_up();
  }
  write_for(1s);
  level();
  if (group_.nodes.size() < 2 || first.has_complained_of("kept only in memory")) return;
  for (node* one : group_.nodes) {
    one->kill();
    const bool keeps_history = group_.is_durable ? one != &first : one == &first;  // there, a quorum does
    one->disk.remove(keeps_history ? snapshot_file() : one->history_file());
  }
  bring_up();
  judge(false, false);
}

// A server opens its tables only once it is a member.
void administrator::stop_while_it_opens() {
  group_.time.say("", "-- the operator begins to stop a server in its start --");
  node& first = *group_.nodes.front();
  done_.clear();
  stop_in_order(first);
  start(first);
  group_.run_until([&] { return replica_of(first) != nullptr && replica_of(first)->current().primary; }, 10s);
  stop_in_order(first);
  bring_up(force::needless);
  judge(false, false);
}

// As after a `chown` that went wrong. The states have less than the history files.
void administrator::start_without_history_files() {
  group_.time.say("", "-- the operator begins to start with history files of another user --");
  done_.clear();
  for (node* one : shuffled()) one->history_options.names_all_keys = true;
  restart_all(*group_.nodes.front());
  bring_up();
  write_for(1s);
  level();
  for (node* one : group_.nodes) one->kill();
  for (node* one : shuffled()) {
    one->disk.foreign_file = one->disk.path_of(one->history_file());
    start(*one);
  }
  write_for(chance_.below(duration(10s)));
  for (node* one : shuffled()) {
    stop_in_order(*one);
    one->disk.foreign_file.clear();
  }
  bring_up(force::needless);
  judge(false, false);
}

// Galera's users do so after a crash of all. It has chosen the right server. So nothing may be
// lost, or with DDL nothing in silence.
void administrator::bootstrap_without_positions() {
  group_.time.say("", "-- the operator begins to remove grastate.dat --");
  done_.clear();
  level();
  group_.spares_schema = chance_.percent(60);
  write_for(1500ms);
  node& chosen = newest();
  const bool is_furthest = std::ranges::all_of(
      group_.nodes, [&](node* one) { return history_of(*one).rank() <= history_of(chosen).rank(); });
  if (!is_furthest) return;  // an arbitrator is
  for (node* one : group_.nodes) {
    one->cut_power();
    one->disk.remove("grastate.dat");
  }
  chosen.reach(moment::positions_removed);
  if (!group_.spares_schema) group_.book.excuse_loss();
  if (chance_.percent(25)) chosen.disk.foreign_file = chosen.disk.path_of(chosen.history_file());
  start(chosen, {.bootstraps = true, .fails_recovery = chance_.percent(40)});
  group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, stop_max);
  chosen.disk.foreign_file.clear();
  bring_up();
  judge(!group_.spares_schema, true);
}

// After a power cut the history files have what the tables lack, and at first some servers cannot apply it.
void administrator::recover_with_wrong_owner() {
  group_.time.say("", "-- the operator begins to start with files of another user --");
  done_.clear();
  group_.spares_schema = true;
  level();
  write_for(1s);
  for (node* one : group_.nodes) one->cut_power();
  const auto percent_wrong = pick<std::uint64_t>(chance_, {50, 100});
  for (node* one : shuffled()) start(*one, {.cannot_apply = chance_.percent(percent_wrong)});
  group_.run_for(chance_.below(duration(10s)));
  for (node* one : shuffled()) stop_in_order(*one);
  for (node* one : shuffled()) start(*one);
  bring_up(force::needless);
  judge(false, false);
}

// Only the arbitrator's file has what a server has missed, and at first that server cannot run the DDL in it.
// Or the server that is lost could not.
void administrator::recover_without_room() {
  std::vector<node*> all = shuffled();
  std::stable_partition(all.begin(), all.end(), [](node* one) { return one->is_arbitrator; });
  if (all.size() != 3 || std::ranges::count_if(all, &node::is_arbitrator) != 1) return;
  node &arbitrator = *all[0], &behind = *all[1], &lost = *all[2];
  group_.time.say("", "-- the operator begins to recover without room for DDL --");
  done_.clear();
  group_.spares_schema = true;
  level();
  const bool has_failed_before = chance_.percent(50);
  if (has_failed_before) {
    stop_in_order(lost);
    start(lost, {.cannot_alter = true});
    level();
  }
  behind.kill();
  group_.spares_schema = false;
  write_at({&lost}, 3s);
  group_.run_for(5s);
  lost.kill();
  arbitrator.kill();
  start(arbitrator);
  for (std::uint64_t tries = has_failed_before ? 0 : chance_.between(1, 2); tries != 0; --tries) {
    start(behind, {.cannot_alter = true});
    group_.run_for(8s);
    stop_in_order(behind);
  }
  wipe(lost);
  done_[lost.index].has_lost_files = true;
  for (node* one : shuffled()) start(*one);
  bring_up();
  judge(false, false);
}

// docs/durability.md, "Restore a backup".
void administrator::take_service_back() {
  group_.time.say("", "-- the operator begins to take the group back --");
  done_.clear();
  node& first = *group_.nodes.front();
  const bool is_newest = chance_.percent(25);  // then it is restored because the operator has changed it
  for (node* one : group_.nodes)
    if (is_newest && one != &first) stop_in_order(*one);
  stop_in_order(first);
  back_up(first, group_.nodes.size());
  if (!is_newest) bring_up();
  if (!is_newest) write_for(1s);
  node* const overlooked = group_.nodes.size() > 1 && chance_.percent(25) ? group_.nodes.back() : nullptr;
  for (node* one : shuffled())
    if (one != overlooked) stop_in_order(*one);
  const backup& kept = backups_.at(first.index);
  first.disk.write(snapshot_file(), kept.files.at(snapshot_file()));
  // A history file in another folder shows by the state file that it has missed the restore.
  const bool needs_option =
      is_newest || !group_.has_history_apart || overlooked != nullptr || chance_.percent(30);
  if (!needs_option) {
    first.disk.write("hauberk.state", kept.files.at("hauberk.state"));
    first.reach(moment::restored_beside_history);
  }
  group_.book.excuse_loss();
  const auto restore = [&] {
    start(first, {.forces = true, .is_restored = needs_option});
    group_.run_until([&] { return first.serves() || !first.is_up(); }, stop_max);
  };
  restore();
  if (overlooked != nullptr && first.has_failed()) {
    stop_in_order(*overlooked);
    restore();
  }
  if (needs_option && first.serves() && history_of(first).first == 1)
    fail("restore_works", "its history file leads up to the restored state, which may have been changed");
  bring_up();
  group_.await_backlogs();
  if (first.data().content != kept.data.content)
    fail("restore_works", "the group has other data than its backup");
  group_.book.go_on_from(first.data());
}

}  // namespace hauberk::simulator::nodes
