// Episodes in which the operator removes what a stopped server knew about its data.
#include <algorithm>

#include "simulator/nodes/administrator.hpp"

namespace hauberk::simulator::nodes {

// A joiner is killed in a copy, and its script tidies up. To spare it another one, the operator removes the
// provider's files. It types a position, or puts back the files that an earlier crash has left.
void administrator::hide_half_copy() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2 || group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to hide half a copy --");
  node& joiner = *servers.front();
  done_.clear();
  group_.spares_schema = true;
  level();
  joiner.kill();
  const volume::image at_crash = joiner.disk.back_up();
  write_for(1s);
  joiner.replace_data({});
  start(joiner);
  const time_point until = group_.time.now() + stop_max;
  while (!joiner.data().is_mixed && !joiner.serves() && group_.time.now() < until) group_.run_for(2ms);
  if (!joiner.data().is_mixed) return bring_up();
  joiner.kill();
  tables half = joiner.data();
  half.at = servers.back()->data().at;  // InnoDB's own files have come first
  joiner.replace_data(half);
  for (const std::string& file : joiner.disk.names())
    if (file.starts_with("hauberk.") || file == "sst_in_progress") joiner.disk.remove(file);
  if (chance_.percent(50))
    joiner.disk.write("grastate.dat", written_by_hand(half.at));
  else
    for (const auto& [name, content] : at_crash) joiner.disk.write(name, content);
  joiner.reach(moment::file_restored);
  bring_up(force::needless);
  judge(false, false);
}

// The operator takes away the record of a crash in DDL, and puts an older grastate.dat back.
void administrator::hide_change(node& crashed, const std::string& older) {
  crashed.kill();
  crashed.disk.write("grastate.dat", older);
  chance_.percent(70) ? crashed.disk.remove(record_name) : crashed.disk.write(record_name, "");
  crashed.reach(moment::file_restored);
  bring_up(force::needless);
  judge(false, false);
}

// A server crashes when DDL has changed its tables, and has yet to give them its position.
void administrator::hide_half_change() {
  node& crashed = *group_.nodes.front();
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 3) return;
  group_.time.say("", "-- the operator begins to hide half a change --");
  done_.clear();
  group_.spares_schema = false;
  level();
  const std::string older = crashed.disk.read("grastate.dat").value_or("");
  group_.aim = [&](moment what, std::size_t where) {
    if (what == moment::change_half_done && where == crashed.index)
      group_.time.after(0ms, [&crashed] { crashed.kill(); });
  };
  for (int tries = 0; tries < 100 && crashed.is_up(); ++tries) write_for(20ms);
  group_.aim = nullptr;
  hide_change(crashed, older);
}

// A server crashes in non-blocking DDL that commits have passed.
void administrator::hide_open_change() {
  node& crashed = *group_.nodes.front();
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 3) return;
  group_.time.say("", "-- the operator begins to hide an open change --");
  done_.clear();
  group_.spares_schema = false;
  level();
  const std::string older = crashed.disk.read("grastate.dat").value_or("");
  bool is_passed = false;
  group_.aim = [&](moment what, std::size_t where) {
    is_passed = is_passed || (what == moment::alter_passed && where == crashed.index);
  };
  for (int tries = 0; tries < 100 && !is_passed; ++tries) write_for(20ms);
  group_.aim = nullptr;
  if (!is_passed) return;
  // Perhaps InnoDB has the new table, and the definition has yet to be renamed.
  group_.aim = [&](moment what, std::size_t where) {
    if (what == moment::change_half_done && where == crashed.index)
      group_.time.after(0ms, [&crashed] { crashed.kill(); });
  };
  if (chance_.percent(50))
    group_.run_until([&] { return !crashed.is_up(); }, 2s);
  else
    write_for(chance_.below(duration(100ms)));
  group_.aim = nullptr;
  hide_change(crashed, older);
}

// It has removed that file to get a copy. Then all crash, and it bootstraps there, as it would with Galera.
void administrator::bootstrap_older_server_without_position() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2 || group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to bootstrap at an older server without grastate.dat --");
  node& older = *servers.front();
  done_.clear();
  group_.spares_schema = true;
  for (node* one : group_.nodes) one->history_options.names_all_keys = true;
  level();
  chance_.percent(50) ? older.kill() : stop_in_order(older);
  older.disk.remove("grastate.dat");
  write_for(3s);
  group_.run_for(3s);
  for (node* one : group_.nodes) one->kill();
  older.reach(moment::bootstrapped_wrongly);
  start(older, {.bootstraps = true});
  group_.run_until([&] { return older.serves() || !older.is_up(); }, stop_max);
  for (node* one : shuffled()) start(*one);
  group_.run_for(10s);
  done_[older.index] = {.has_lost_files = true, .is_rolled_back = true};  // it knows which side is meant
  bring_up();
  judge(false, false);
}

// In memory the newest commits may go with that server. Nobody can tell, so the founder has to say that.
void administrator::wipe_after_crash() {
  std::vector<node*> servers = shuffled();
  std::erase_if(servers, [](node* one) { return one->is_arbitrator; });
  if (servers.size() < 2 || group_.nodes.size() < 3) return;
  group_.time.say("", "-- the operator begins to wipe a server after a crash of all --");
  node& wiped = *servers.front();
  done_.clear();
  group_.spares_schema = true;
  level();
  stop_in_order(wiped);
  back_up(wiped, group_.nodes.size());
  bring_up();
  level();
  write_at({&wiped}, 500ms);
  for (node* one : group_.nodes) one->kill();
  wipe(wiped);
  if (chance_.percent(40)) {
    wiped.disk.restore(backups_.at(wiped.index).files);
    wiped.replace_data(backups_.at(wiped.index).data);
    done_[wiped.index].is_rolled_back = true;
  }
  group_.book.excuse_loss();
  for (node* one : shuffled()) start(*one);
  const auto has_told = [&](node* one) {
    return one->has_complained_of(wiped.name + " was a member when the group died");
  };
  bool is_told = false;
  const auto serves = [&] {
    is_told = is_told || std::ranges::any_of(group_.nodes, has_told);
    return std::ranges::any_of(group_.nodes, &node::serves);
  };
  if (group_.run_until(serves, 20s) && !is_told)
    fail("silent_loss", "they go on without the data of " + wiped.name + ", and do not say so");
  bring_up();
  judge(true, false);
}

}  // namespace hauberk::simulator::nodes
