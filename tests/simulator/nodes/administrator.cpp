#include "simulator/nodes/administrator.hpp"

#include <algorithm>
#include <optional>

#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {
namespace {

void leave_by_galera(node& one, const tables& with, bool is_last) {
  one.replace_data(with);
  one.disk.write("galera.cache",
                 "Version: 2\nGID: " + to_string(with.at.history) + "\n" + std::string(1024, '\0'));
  one.disk.write("grastate.dat",
                 "# GALERA saved state\nversion: 2.1\nuuid:    " + to_string(with.at.history) +
                     "\nseqno:   " + std::to_string(with.at.position) +
                     "\nsafe_to_bootstrap: " + (is_last ? "1\n" : "0\n"));
}

}  // namespace

void administrator::work() {
  group_.has_mishap = true;
  omits_recovery_ = group_.is_mariadb && chance_.percent(30);
  const bool takes_over = group_.is_mariadb && chance_.percent(15);
  takes_over ? take_over_from_galera() : start_first();
  // Until it is re-formed, such a cluster has Galera's UUID, and trusts data only beside a state file.
  if (takes_over) back_up_all();
  if (takes_over && chance_.percent(50)) stop_all_and_bootstrap();
  if (takes_over && group_.is_durable && chance_.percent(30)) restart_without_state_file();
  for (int round = 0; round < 2; ++round) play_round();
  group_.cannot_write_empty_state = false;  // it has mended the program by now
  if (!group_.is_mariadb && chance_.percent(30)) take_service_back();
  if (group_.is_mariadb && group_.is_durable && chance_.percent(30)) bootstrap_without_positions();
  if (group_.is_mariadb && chance_.percent(30)) recover_with_wrong_owner();
  if (group_.is_mariadb && chance_.percent(20)) choose_beside_newer_server();
  if (!group_.is_durable && chance_.percent(30)) force_after_crash();
  if (group_.is_durable && chance_.percent(50)) force_with_file_of_arbitrator();
  if (group_.is_durable && chance_.percent(10)) start_with_older_history_files();
  if (!group_.is_mariadb && !group_.is_durable && chance_.percent(30)) start_with_halves();
  if (chance_.percent(15)) start_without_history_files();
  if (group_.is_mariadb && chance_.percent(15)) ask_for_copy_without_peers();
  if (group_.is_mariadb && chance_.percent(20)) force_with_half_copy();
  if (group_.is_mariadb && chance_.percent(25)) rewrite_position_after_crash();
  if (chance_.percent(25)) roll_back_volume();
  if (group_.is_durable && group_.nodes.size() == 3 && chance_.percent(25)) roll_back_beside_stale_node();
  stop_all_and_bootstrap();
  if (group_.is_mariadb && chance_.percent(50)) stop_while_it_opens();
  if (chance_.percent(40)) replace_first_node();
  if (group_.is_mariadb && chance_.percent(25)) roll_backup_forward();
  if (group_.is_mariadb && chance_.percent(20)) bootstrap_older_tables_beside_others();
  if (chance_.percent(20)) bootstrap_empty_node();
  if (group_.is_mariadb && chance_.percent(20)) try_galera();
  if (group_.is_mariadb && chance_.percent(10)) restore_while_it_waits();
  if (group_.is_mariadb && chance_.percent(15)) repair_in_stopped_group();
  if (group_.is_mariadb && chance_.percent(15)) bootstrap_after_failed_start();
  if (!group_.is_durable && chance_.percent(20)) start_with_older_state_files();
  if (chance_.percent(10)) bootstrap_with_other_policy();
  if (!group_.is_mariadb && !group_.has_history_apart && chance_.percent(20)) leave_history_files_behind();
  if (group_.is_durable && chance_.percent(15)) force_with_other_policy();
  if (group_.is_mariadb && group_.is_durable && chance_.percent(50)) recover_without_room();
  if (group_.is_mariadb && chance_.percent(10)) return_without_position();
  if (group_.is_mariadb && !group_.is_durable && chance_.percent(40)) crash_and_lose_tables();
  if (!group_.is_mariadb && chance_.percent(10)) rename_state_files_in_options();
  if (group_.is_mariadb && !group_.is_durable && chance_.percent(50)) roll_back_beside_arbitrator();
  if (chance_.percent(20)) seed_from_running_node();
  if (chance_.percent(20)) boot_old_machine();
  if (chance_.percent(25)) start_overruled_node_first();
  if (group_.is_durable && chance_.percent(10)) bootstrap_with_restore_option_left();
  if (chance_.percent(25)) leave_wrong_force_behind();
  if (!group_.is_mariadb && chance_.percent(25)) leave_force_option_in();
  if (group_.is_mariadb && chance_.percent(25)) leave_empty_address_in();
  while (group_.is_durable && chance_.percent(50)) lose_power_around_election();
  if (group_.nodes.size() == 3 && group_.outlives_crash() && chance_.percent(25)) take_needed_force_back();
  if (group_.is_mariadb && group_.outlives_crash() && chance_.percent(20)) bootstrap_unasked_before_change();
  if (!group_.is_mariadb && group_.is_durable && group_.nodes.size() > 2 && chance_.percent(30))
    start_with_halves();
  if (group_.is_mariadb && chance_.percent(20)) roll_backup_forward(/*is_interrupted=*/true);
  if (group_.is_mariadb && group_.is_durable && chance_.percent(30))
    force_with_file_of_arbitrator(/*removes_position=*/true);
  if (group_.is_mariadb && group_.is_durable && chance_.percent(20)) boot_old_machine(/*loses_tables=*/true);
  if (group_.is_mariadb && chance_.percent(15)) give_restore_up();
  if (group_.is_mariadb && chance_.percent(30)) restart_under_open_streams();
  if (group_.is_mariadb && chance_.percent(30)) force_under_open_streams();
  if (group_.is_mariadb && !group_.is_durable && chance_.percent(30)) bootstrap_without_state_file();
  if (!group_.is_mariadb && chance_.percent(40)) bootstrap_with_mislaid_snapshot();
  if (group_.is_mariadb && chance_.percent(25)) restore_tables_without_recovery();
  if (group_.is_mariadb && chance_.percent(25)) restore_tables_from_within_change();
  if (group_.is_mariadb && chance_.percent(25)) hide_half_copy();
  if (group_.is_mariadb && group_.is_durable && chance_.percent(25))
    bootstrap_older_server_without_position();
  if (group_.is_mariadb && !group_.is_durable && chance_.percent(15)) wipe_after_crash();
  if (group_.is_mariadb && chance_.percent(30)) hide_open_change();
  if (group_.is_mariadb && chance_.percent(20)) hide_half_change();
}

void administrator::level() {
  if (!await_level(60s)) fail("no_person", "they do not settle:" + group_.describe());
  group_.run_for(3s);  // no server is in doubt any more, and all files have all
}

void administrator::start(node& one, start_order how) {
  how.bootstraps = how.bootstraps || (keeps_bootstrap_ && one.index == 0);
  how.lacks_position = omits_recovery_ || how.fails_recovery;
  one.start(how);
}

std::vector<node*> administrator::shuffled() {
  std::vector<node*> all;
  for (node* one : group_.nodes)
    all.insert(all.begin() + static_cast<std::ptrdiff_t>(chance_.below(all.size() + 1)), one);
  return all;
}

void administrator::expect_members() {
  if (!expects_) return;
  const std::string key = ";pc.bootstrap_expect=";
  group_.options = group_.options.substr(0, group_.options.find(key)) + key;
  for (const node* one : group_.nodes) group_.options += (one->index == 0 ? "" : ",") + one->name;
}

// docs/galera.md. The cluster keeps its UUID, by which replicas, backups and Galera itself know it.
void administrator::take_over_from_galera() {
  tables left;
  left.at = {chance_.id(), chance_.between(1, 100)};
  left.view_history = left.at.history;
  for (node* one : group_.nodes)
    if (!one->is_arbitrator) leave_by_galera(*one, left, one->index == 0);
  node& first = *group_.nodes.front();
  first.reach(moment::taken_over);
  // The operator may have taken the wrong one for the newest, and the other one comes late.
  node& ahead = *shuffled().front();
  const bool has_guessed_wrong = &ahead != &first && !ahead.is_arbitrator && chance_.percent(40);
  if (has_guessed_wrong) {
    tables more = left;
    more.at.position += chance_.between(1, 5);
    group_.book.commit("", more, group_.book.begin(statement::rows));
    leave_by_galera(ahead, more, false);
    if (chance_.percent(50)) ahead.disk.remove("galera.cache");
  }
  if (has_guessed_wrong && chance_.percent(40)) {  // that one has tried Hauberk alone, while Galera went on
    start(ahead, {.forces = true});
    group_.run_until([&] { return ahead.serves(); }, stop_max);
    write_at({&ahead}, 500ms);
    stop_in_order(ahead);
    group_.book.go_on_from(left);
    left.at.position += 1000;
    for (node* one : group_.nodes)
      if (one != &ahead && !one->is_arbitrator) leave_by_galera(*one, left, one == &first);
  }
  std::optional<backup> abandoned;
  if (!has_guessed_wrong && &ahead != &first && !ahead.is_arbitrator)
    abandoned = abandon_take_over(ahead, left);
  start(first, {.bootstraps = true});
  group_.run_until([&] { return first.serves(); }, stop_max);
  if (has_guessed_wrong) write_for(1s);
  bring_up();
  if (first.data().at.history != left.at.history) fail("take_over", "the cluster has got another UUID");
  const auto is_warning = [](const std::string& line) {
    return line.find("may have been acknowledged") != std::string::npos;
  };
  for (node* one : group_.nodes) {
    const bool has_more = has_guessed_wrong && one == &ahead;
    if (has_more != std::ranges::any_of(one->complaints, is_warning))
      fail("take_over", one->name + (has_more ? " loses transactions in silence"
                                              : " has all transactions, and takes a copy"));
  }
  if (abandoned) restore_abandoned(ahead, *abandoned);
  if (chance_.percent(50)) return;
  write_for(1s);
  for (node* one : group_.nodes) one->cut_power();
  bring_up();
  judge(false, false);
}

// It tries the change at one server, and goes back to what Galera has left. Returns what it gives up.
administrator::backup administrator::abandon_take_over(node& one, const tables& left) {
  start(one, {.forces = true});
  group_.run_until([&] { return one.serves(); }, stop_max);
  write_at({&one}, 300ms);
  stop_in_order(one);
  backup attempt{one.disk.back_up(), one.data()};
  group_.book.forget_positions();
  group_.book.go_on_from(left);
  one.disk.restore({});
  leave_by_galera(one, left, false);
  return attempt;
}

// It takes that for a backup of this cluster, which has the same UUID, and keeps the server's other files.
void administrator::restore_abandoned(node& one, const backup& attempt) {
  write_for(2s);
  level();
  const position_t before_last_run = one.data().at.position;
  stop_in_order(one);
  bring_up();
  level();
  const bool has_crashed = chance_.percent(50);
  has_crashed ? one.kill() : stop_in_order(one);
  one.replace_data(attempt.data);
  // Tables alone, at a position that the crashed run may have had, are like an edit inside them (P24).
  const bool may_pass_for_own = has_crashed && attempt.data.at.position >= before_last_run;
  if (may_pass_for_own || chance_.percent(60))
    one.disk.write("grastate.dat", attempt.files.at("grastate.dat"));
  bring_up();
}

// It tries Galera at one server that is down, which goes on under the cluster's UUID. Then it may tidy up.
void administrator::try_galera() {
  node& first = *group_.nodes.front();
  if (std::ranges::count(group_.nodes, false, &node::is_arbitrator) < 2) return;
  group_.time.say("", "-- the operator begins to try Galera at a server --");
  done_.clear();
  group_.spares_schema = true;
  level();
  const bool has_crashed = chance_.percent(25);
  has_crashed ? first.kill() : stop_in_order(first);
  write_for(2s);
  // The others may be down by the time it returns, with lower positions than Galera has reached.
  const bool comes_first = !has_crashed && chance_.percent(60);
  tables more = first.data();
  more.at.position += chance_.between(1, 5) + (comes_first ? 1000 : 0);
  group_.book.commit("", more, group_.book.begin(statement::rows));
  leave_by_galera(first, more, true);
  if (chance_.percent(50)) {
    first.disk.remove("galera.cache");
    if (chance_.percent(30)) first.disk.remove("grastate.dat");
  }
  const bool has_asked_for_copy = has_crashed && !first.disk.read("grastate.dat");
  if (comes_first) {
    group_.run_for(3s);
    const bool is_crash = chance_.percent(50);
    for (node* one : shuffled()) is_crash ? one->kill() : stop_in_order(*one);
  }
  if (comes_first && chance_.percent(50)) {
    start(first);
    group_.run_for(5s);
    stop_in_order(first);
  }
  for (node* one : shuffled()) start(*one);
  const bool is_needed = has_crashed && group_.nodes.size() == 2;  // with a history file that is out of date
  bring_up(comes_first || is_needed ? force::allowed : force::needless);
  const bool was_chosen = first.data().content == more.content;
  if (!was_chosen && !has_asked_for_copy && !first.has_complained_of("may have been acknowledged"))
    fail("silent_loss", first.name + " does not say that it has run with Galera");
  judge(false, false);
}

// After an interruption it repeats its command, or only starts the node as a service manager would.
void administrator::start_first() {
  const bool has_two_with_data = std::ranges::count(group_.nodes, false, &node::is_arbitrator) > 1;
  if (!group_.is_mariadb && !group_.cannot_write_empty_state && has_two_with_data && chance_.percent(10))
    return force_twice(*group_.nodes.front());
  expects_ = chance_.percent(50);
  expect_members();
  keeps_bootstrap_ = !expects_ && !group_.is_mariadb && chance_.percent(50);
  if (!expects_ && chance_.percent(40)) return repeat_first_start();
  if (!expects_ && !group_.is_mariadb && group_.file_of_state == nullptr && chance_.percent(50))
    return found_without_snapshot();
  for (node* one : shuffled()) {
    start(*one, {.bootstraps = !expects_ && one->index == 0});
    group_.run_for(chance_.below(duration(300ms)));
  }
  for (std::uint64_t cuts = chance_.below(3); cuts != 0; --cuts) {
    group_.run_for(chance_.below(pick<duration>(chance_, {100ms, 1s, 5s})));
    std::vector<node*> some = shuffled();
    some.resize(chance_.between(1, some.size()));
    some.front()->reach(moment::first_start_cut);
    stop(some);
    for (node* one : some) start(*one, {.bootstraps = !expects_ && one->index == 0 && chance_.percent(50)});
  }
  bring_up(force::needless);
}

void administrator::write_at(const std::vector<node*>& some, duration span) {
  for (const time_point until = group_.time.now() + span; group_.time.now() < until;) {
    some[chance_.below(some.size())]->run_client();
    group_.run_for(chance_.below(duration(80ms)));
  }
}

void administrator::back_up_all() {
  level();
  const bool is_cold = chance_.percent(40);
  std::size_t keepers = group_.nodes.size();
  for (node* one : shuffled()) {
    if (is_cold) stop_in_order(*one);
    back_up(*one, is_cold ? keepers-- : keepers);
  }
  if (is_cold) bring_up();
}

void administrator::play_round() {
  group_.time.say("", "-- the operator begins a round --");
  done_.clear();
  has_forced_blindly_ = has_crashed_ = false;
  write_for(500ms);
  if (backups_.empty()) back_up_all();
  write_for(1500ms);
  const bool is_level = chance_.percent(70);
  if (is_level) level();

  std::vector<node*> down = shuffled();
  if (chance_.percent(30)) down.resize(chance_.between(1, down.size()));
  !is_level&& chance_.percent(40) ? stop_under_load(down) : stop(down);
  const auto percent_meddled = pick<std::uint64_t>(chance_, {0, 30, 30, 70});
  for (node* one : down)
    if (chance_.percent(percent_meddled)) meddle(*one);
  for (node* one : down)
    if (chance_.percent(25)) edit_options(*one);
  if (down.size() == group_.nodes.size()) move(down);

  std::map<node*, start_order> orders;
  for (node* one : down) orders[one] = draw_start(*one);
  const bool is_loss_excused = may_lose(is_level);
  if (is_loss_excused) group_.book.excuse_loss();
  for (node* one : shuffled()) {
    if (!orders.contains(one)) continue;
    if (chance_.percent(20)) start_in_vain(*one);
    start(*one, orders[one]);
    const auto gap = chance_.below(pick<duration>(chance_, {10ms, 1s, 5s}));
    is_loss_excused ? group_.run_for(gap) : write_for(gap);
  }
  bring_up(is_loss_excused ? force::allowed : need_of_force());
  judge(is_loss_excused, is_level);
}

void administrator::stop(const std::vector<node*>& some) {
  const std::uint64_t how = chance_.below(5);
  has_crashed_ = has_crashed_ || how < 2;
  for (node* one : some) {
    if (how == 0) one->kill();
    if (how == 1) one->cut_power();
    if (how == 2) one->terminate();  // all at once
  }
  for (node* one : some) stop_in_order(*one);
}

// So each one has more than the one before.
void administrator::stop_under_load(const std::vector<node*>& some) {
  for (node* one : some) {
    write_for(300ms);
    stop_in_order(*one);
  }
}

void administrator::stop_in_order(node& one) {
  const duration patience = one.serves() ? stop_max : waiter_stop_max;
  one.terminate();
  if (!group_.run_until([&] { return !one.is_up(); }, patience))
    fail("ends_at_term", one.name + " does not end");
}

// A node that has lost the files about its past cannot know better than its operator.
start_order administrator::draw_start(node& one) {
  start_order how;
  if (one.is_arbitrator) return how;
  how.bootstraps = chance_.percent(15);
  how.forces = chance_.percent(4);
  // After a regular stop nothing else shows a grastate.dat or tables that were restored alone.
  how.fails_recovery = omits_recovery_ && is_sound(one) && chance_.percent(20);
  how.bootstraps = how.bootstraps || (how.fails_recovery && chance_.percent(50));
  // Nothing can show it if the tables cannot be read.
  if (!how.fails_recovery && chance_.percent(15)) how.old_position = backups_.at(one.index).data.at;
  if (how.bootstraps) one.reach(moment::bootstrapped_wrongly);
  if (how.forces) one.reach(moment::forced_wrongly);
  const bool bootstraps = how.bootstraps || (keeps_bootstrap_ && one.index == 0);
  has_forced_blindly_ = has_forced_blindly_ || how.forces || (bootstraps && done_[one.index].has_lost_past);
  return how;
}

bool administrator::is_sound(const node& one) const {
  const auto done = done_.find(one.index);
  return !one.is_arbitrator && (done == done_.end() || !done->second.has_lost_files);
}

bool administrator::may_lose(bool was_level) const {
  const auto count = [this](bool meddling::*what) {
    return static_cast<std::size_t>(
        std::ranges::count_if(done_, [&](const auto& one) { return one.second.*what; }));
  };
  const std::size_t spoiled = count(&meddling::has_lost_files),
                    rolled_back = count(&meddling::is_rolled_back);
  if (has_forced_blindly_ || std::ranges::none_of(group_.nodes, [this](node* one) { return is_sound(*one); }))
    return true;
  if (has_crashed_ && !group_.outlives_crash()) return true;
  // Older files that are a quorum go on by themselves, and nothing can show them the rollback.
  const auto is_in_older_quorum = [&](const auto& one) {
    return one.second.is_rolled_back && 2 * rolled_back >= backups_.at(one.first).keepers;
  };
  if (was_level) return std::ranges::any_of(done_, is_in_older_quorum);
  // The newest commits may have been on the disks of those nodes alone.
  return spoiled != 0;
}

// Of a round in which nothing may be lost. A durable group needs only its history files, and one state.
administrator::force administrator::need_of_force() const {
  const auto is_hindrance = [this](const auto& one) {
    const meddling& done = one.second;
    return group_.is_durable ? done.has_lost_history || done.is_rolled_back : done.has_lost_files;
  };
  return std::ranges::any_of(done_, is_hindrance) ? force::allowed : force::needless;
}

void administrator::judge(bool is_loss_excused, bool was_level) {
  group_.await_backlogs();
  const tables& left = group_.nodes.front()->data();
  group_.book.close(left, !is_loss_excused);
  if (group_.book.lacks_acknowledged(left)) {
    group_.nodes.front()->reach(moment::newer_data_given_up);
    const bool had_witness =
        was_level && std::ranges::any_of(group_.nodes, [this](node* one) { return is_sound(*one); });
    const auto is_told = [this] {
      return group_.book.is_loss_told();
    };  // a node in memory serves before its file follows
    const bool had_all = group_.is_durable || !has_crashed_;
    if (had_witness && had_all && !group_.run_until(is_told, 5s))
      fail("silent_loss", "acknowledged transactions are gone, and no node that had them has said so");
  }
  group_.book.go_on_from(left);
}

}  // namespace hauberk::simulator::nodes
