// What the operator does when the group does not come back by itself. It knows only what the logs say, and
// the manual's steps for that.
#include <algorithm>
#include <array>
#include <cstddef>
#include <functional>
#include <iterator>
#include <utility>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/engine_probe.hpp"

namespace hauberk::simulator::nodes {
namespace {

/// Longer than a node waits before it says why, and than a chosen one asks around.
constexpr duration reads_logs_after = 25s;
constexpr int steps_max = 8;

bool has_said(const node& one, std::string_view words) {
  const auto has_them = [&](const std::string& line) { return line.find(words) != std::string::npos; };
  std::vector<std::string> lines = one.complaints;
  // A refusal is advice for the node that gets it.
  std::erase_if(lines, [](const std::string& line) {
    return line.starts_with("has waited ") || line.find(": cannot admit ") != std::string::npos;
  });
  return std::any_of(lines.end() - std::min<std::ptrdiff_t>(std::ssize(lines), 3), lines.end(), has_them);
}

bool has_ruined_history_file(const node& one) { return one.has_complained_of("is no history file"); }

bool asks_for_force_here(const node& one) {
  return has_said(one, "without them, stop this server, write safe_to_bootstrap") ||
         has_said(one, "without them, stop this node, and ");
}

/// By the list in the latest words of `at` about two lines.
bool is_in_named_line(const node& one, const node& at) {
  constexpr std::string_view before = "One version is at";
  const auto said = std::find_if(at.complaints.rbegin(), at.complaints.rend(),
                                 [&](const std::string& line) { return line.find(before) != line.npos; });
  if (said == at.complaints.rend()) return false;
  const std::size_t first = said->find(before) + before.size();
  const std::string names = said->substr(first, said->find(". ", first) - first) + ",";
  return names.find(" " + one.name + ",") != names.npos;
}

/// A service's: it never forces then.
bool lacks_state(const node& one) {
  const auto is_damage = [](const std::string& line) {
    return line.find("snapshot is damaged") != std::string::npos;
  };
  return !one.group.is_mariadb &&
         (!one.disk.read(one.group.state_of_service()) || std::ranges::any_of(one.complaints, is_damage));
}

}  // namespace

// A service manager starts again what has not ended with an error.
bool administrator::await_level(duration patience) {
  const auto is_level = [this] {
    for (node* one : group_.nodes)
      if (!one->has_failed()) start(*one);
    return group_.is_level();
  };
  return group_.run_until(is_level, patience);
}

void administrator::bring_up(force may_need) {
  for (int step = 0; !await_level(reads_logs_after); ++step) {
    if (step < steps_max && follow_advice(may_need)) continue;
    if (await_level(3 * reads_logs_after)) return;
    const auto has_timed_out = [](node* one) { return has_said(*one, "was still catching up"); };
    if (step < steps_max && std::ranges::any_of(group_.nodes, has_timed_out)) continue;
    fail("advice_works",
         (step < steps_max ? "no node says what to do:" : "it does not help:") + group_.describe());
  }
}

bool administrator::follow_advice(force may_need, bool has_started_all) {
  // A node repeats that line while it lasts. So a person sees when the other side is gone.
  const auto is_split = [this](node* one) {
    const auto is_other_side = [one](node* other) {
      return replica_of(*other) != nullptr &&
             replica_of(*other)->current().history != replica_of(*one)->current().history;
    };
    return one->serves() && has_said(*one, "split brain: ") &&
           std::ranges::any_of(group_.nodes, is_other_side);
  };
  if (const auto side = std::ranges::find_if(group_.nodes, is_split); side != group_.nodes.end()) {
    give_up_other_side(**side);
    return true;
  }
  for (node* one : group_.nodes) {
    const auto done = done_.find(one->index);
    const bool has_wrong_data = done != done_.end() && done->second.has_wrong_data;
    const bool is_meant = has_said(*one, one->name + " (it runs, but its data do not match");
    if (!has_wrong_data || one->serves() || !is_meant) continue;
    stop_in_order(*one);
    one->replace_data({});
    start(*one);
    return true;
  }
  // In place of `hauberk member allow`, it gives a node its list of peers back.
  for (node* one : group_.nodes) {
    if (!one->serves() || !one->has_complained_of("run this at " + one->name + ": hauberk member allow"))
      continue;
    start_as_usual(*one);
    return true;
  }
  // The most harmless comes first. A node that has lost its files thinks that the group may be new.
  static constexpr auto known = std::to_array<advice>({
      {"and is left as it is", &administrator::name_all_keys},
      {"name its key with gcache.", &administrator::name_all_keys},
      {"start it with the position that its data have", &administrator::restart_all},
      {"restart the arbitrators", &administrator::restart_all},
      {"Remove that cause", &administrator::remove_cause},
      {"is refused: ", &administrator::start_as_usual},
      {"or bootstrap at another node", &administrator::start_as_usual},
      {"To keep the data, stop the running group", &administrator::keep_newer_group},
      {"Stop the nodes of the wrong", &administrator::stop_wrong_line},
      {"To begin without them, ", &administrator::begin_without_them},
      {"once more under its old name", &administrator::give_names_back},
      {"put a copy of the hauberk.snapshot of ", &administrator::lend_snapshot},
      {"pc.bootstrap=force", &administrator::force_newest},
      {"safe_to_bootstrap: 1", &administrator::force_newest},
      {"If that is a restored backup, ", &administrator::force_newest},
      {"start its first ", &administrator::bootstrap_first},
      {"(pc.wait_prim_timeout)", &administrator::start_as_usual},  // its group may have come a moment later
  });
  for (const advice& one : known) {
    for (node* at : shuffled()) {
      if (at->serves() || !has_said(*at, one.words)) continue;
      const bool forces = one.follow == &administrator::force_newest ||
                          (one.follow == &administrator::begin_without_them && asks_for_force_here(*at));
      const bool is_needless = may_need == force::needless && forces;
      if (is_needless && std::ranges::all_of(group_.nodes, &node::is_up))
        fail("no_force", "they have all that they need, and ask for force:" + group_.describe());
      const bool would_force = !is_needless && one.follow == &administrator::force_newest;
      if (would_force && !has_started_all && !std::ranges::all_of(group_.nodes, &node::is_up)) {
        // Force is for what is gone for good. So it starts those that have ended, and reads the logs again.
        for (node* other : group_.nodes) start(*other);
        group_.run_for(5s);
        static_cast<void>(follow_advice(may_need, true));
        return true;
      }
      at->say("the operator reads \"" + std::string(one.words) + "\"");
      at->reach(at->is_up() ? moment::advice_followed : moment::start_refused);
      if (!is_needless) (this->*one.follow)(*at);  // else what is missing has only ended
      for (node* other : group_.nodes) start(*other);
      return true;
    }
  }
  return false;
}

void administrator::start_as_usual(node& at) {
  keeps_bootstrap_ = keeps_bootstrap_ && at.index != 0;
  stop_in_order(at);
  start(at);
}

// It has given all files back to their owner already.
void administrator::remove_cause(node& at) {
  stop_in_order(at);
  if (has_ruined_history_file(at)) at.disk.remove(at.history_file());
  if (has_said(at, "has never been able to write a snapshot")) group_.cannot_write_empty_state = false;
  start_as_usual(at);
}

void administrator::restart_all(node& /*at*/) {
  for (node* one : shuffled()) stop_in_order(*one);
}

void administrator::name_all_keys(node& at) {
  at.history_options.names_all_keys = true;
  stop_in_order(at);
}

// Or it goes by the rest of that line.
void administrator::give_names_back(node& at) {
  if (chance_.percent(50) || old_names_.empty()) return force_newest(at);
  for (const auto& [index, name] : std::exchange(old_names_, {})) {
    stop_in_order(*group_.nodes[index]);
    group_.nodes[index]->name = name;
  }
  expect_members();
}

void administrator::lend_snapshot(node& at) {
  const auto named = [&](const char* before, const char* after) {
    return std::ranges::find_if(group_.nodes,
                                [&](node* one) { return has_said(at, before + one->name + after); });
  };
  node &to = **named("To keep them, stop ", ", "), &from = **named("hauberk.snapshot of ", " into");
  const std::optional<std::string> snapshot = from.disk.read(snapshot_file());
  if (!snapshot) return force_newest(at);
  stop_in_order(to);
  to.disk.write(snapshot_file(), *snapshot);
}

void administrator::bootstrap_here(node& at) {
  stop_in_order(at);
  start(at, {.bootstraps = true});
}

// A node of another line may stand in its way. Then only the end of that refusal leads on.
void administrator::begin_without_them(node& at) {
  const bool asks_for_force = asks_for_force_here(at);
  stop_in_order(at);
  start(at, {.bootstraps = !asks_for_force, .forces = asks_for_force});
  group_.run_until([&] { return at.serves() || !at.is_up(); }, reads_logs_after);
  if (at.has_failed() && has_said(at, "state anyway, stop ")) force_newest(at);
}

void administrator::bootstrap_first(node& /*at*/) {
  node& best = newest();
  bootstrap_here(best);
  group_.run_until([&] { return best.serves() || !best.is_up(); }, reads_logs_after);
  give_up_if_told(best);
}

// It knows which nodes it has meddled with.
node& administrator::newest() {
  const auto merit = [this](node* one) {
    return std::tuple(!one->is_arbitrator, !one->data().is_mixed, is_sound(*one), !lacks_state(*one),
                      history_of(*one).rank(), group_.book.count(one->data()),
                      !one->data().at.history.is_nil());
  };
  return **std::ranges::max_element(group_.nodes, {}, merit);
}

// docs/outage.md, "Force the cluster".
void administrator::force_newest(node& at) {
  const bool stops_arbitrators = has_said(at, "stop all nodes") || has_said(at, "and arbitrators");
  // It can see the history files only of nodes that run, where a person asks `hauberk position`.
  // The wait of one node may end while it starts another.
  for (int looks = 0; looks < 3 && !std::ranges::all_of(group_.nodes, &node::is_up); ++looks) {
    for (node* one : group_.nodes) start(*one);
    group_.run_for(5s);
  }
  node& chosen = newest();
  for (node* one : shuffled()) {
    if (one->is_arbitrator && !stops_arbitrators) continue;
    if (one->is_up() && !one->serves()) one->reach(moment::waiter_ended);
    stop_in_order(*one);
  }
  chosen.reach(moment::forced_by_advice);
  start(chosen, {.forces = true});
  group_.run_until([&] { return chosen.serves() || !chosen.is_up(); }, reads_logs_after);
  give_up_if_told(chosen);
}

void administrator::give_up_if_told(node& best) {
  const std::map<std::string_view, std::string> in_the_way{
      {"move that file away, and repeat", snapshot_file()}, {"or move the file away", best.history_file()}};
  for (const auto& [words, file] : in_the_way) {
    if (!best.has_failed() || !has_said(best, words)) continue;
    const bool may_lack_key = file != snapshot_file() && !has_ruined_history_file(best);
    may_lack_key ? name_all_keys(best) : best.disk.remove(file);
    start(best, {.forces = true});
    group_.run_until([&] { return best.serves() || !best.is_up(); }, reads_logs_after);
  }
  if (!best.has_failed() || !has_said(best, "empty node.state_dir at each")) return;
  if (has_said(best, "hauberk.snapshot.none") && !group_.has_first_data) return replay_all_commands(best);
  for (node* one : group_.nodes) wipe(*one);
  start(best, {.bootstraps = true});
}

void administrator::replay_all_commands(node& at) {
  at.replace_data({});
  at.disk.write("hauberk.snapshot.none", "");
  at.reach(moment::replayed_by_advice);
}

// Those that it has restored; of all, it keeps the one that reaches furthest. If force has begun a line, it
// keeps the one with more transactions.
std::vector<node*> administrator::wrong_line(const node& at) {
  const auto is_restored = [this](node* one) { return done_[one->index].is_rolled_back; };
  const auto rank = [](node* one) { return history_of(*one).rank(); };
  std::vector<node*> wrong = group_.nodes;
  if (std::ranges::all_of(wrong, is_restored)) {
    wrong.erase(std::ranges::max_element(wrong, {}, rank));
  } else if (std::ranges::any_of(wrong, is_restored)) {
    std::erase_if(wrong, std::not_fn(is_restored));
  } else {
    const auto use = [&](node* one) {
      return std::pair(group_.book.count(one->data()), is_in_named_line(*one, at));
    };
    const bool keeps_named = use(*std::ranges::max_element(wrong, {}, use)).second;
    std::erase_if(wrong, [&](node* one) { return is_in_named_line(*one, at) == keeps_named; });
  }
  return wrong;
}

void administrator::stop_wrong_line(node& at) {
  for (node* one : wrong_line(at)) stop_in_order(*one);
  const auto runs = [this] { return std::ranges::any_of(group_.nodes, &node::serves); };
  if (group_.run_until(runs, reads_logs_after)) return;
  for (node* one : group_.nodes) {
    if (one->is_up() && has_said(*one, "Remove that cause")) remove_cause(*one);
    if (one->is_up() && has_said(*one, "To begin without them, ")) bootstrap_here(*one);
  }
  if (group_.run_until(runs, reads_logs_after)) return;
  // Its wait may have timed out meanwhile.
  for (node* one : group_.nodes)
    if ((one->is_up() || one->has_failed()) && has_said(*one, "files are gone for good, "))
      return force_newest(*one);
}

// The other one has begun at a node that had lost its files. Or it is a restore, and meant to replace these
// data.
void administrator::keep_newer_group(node& at) {
  // Also a member that takes no clients, since it doubts its data or waits for a copy.
  const auto is_member = [](node* one) {
    return replica_of(*one) != nullptr && replica_of(*one)->current().primary;
  };
  std::vector<node*> wrong = group_.nodes;
  std::erase_if(wrong, std::not_fn(is_member));
  // An arbitrator may remember a history whose data no server has any more. The others cannot go on without
  // it.
  const bool is_last_witness = at.is_arbitrator && wrong.empty();
  // So may a server whose tables are gone, by its state file.
  const auto has_other_tables = [&](node* one) {
    return !is_member(one) && (!one->data().at.history.is_nil() || group_.book.count(one->data()) != 0);
  };
  const bool are_all_tables_gone =
      group_.is_mariadb && !at.is_arbitrator && std::ranges::none_of(group_.nodes, has_other_tables);
  const bool has_nothing_to_keep =
      (lacks_state(at) || is_last_witness || are_all_tables_gone) &&
      std::ranges::none_of(group_.nodes, [this](node* one) { return is_sound(*one); });
  // The only server cannot go on without it, and there is no other state that its entries would apply to.
  const bool is_witness_of_only_server =
      at.is_arbitrator && group_.nodes.size() == 2 && std::ranges::none_of(group_.nodes, &node::serves);
  const bool is_running_one_right =
      has_nothing_to_keep || is_witness_of_only_server ||
      (done_[at.index].is_rolled_back && !done_[at.index].has_lost_files) ||
      std::ranges::any_of(group_.nodes, [this](node* one) { return one->serves() && is_sound(*one); });
  keeps_bootstrap_ = false;
  if (is_running_one_right) return accept_running_group(at);
  for (node* one : wrong) wipe(*one);
}

// By the option that its error names.
void administrator::accept_running_group(node& at) {
  const start_order accepting{.option = option_to_accept(at)};
  stop_in_order(at);
  const auto has_joined_or_failed = [&] {
    if (!at.is_up() && !at.has_failed()) start(at, accepting);  // one that needs a copy may end first
    return at.serves() || at.has_failed();
  };
  start(at, accepting);
  group_.run_until(has_joined_or_failed, 2 * stop_max);
}

void administrator::give_up_other_side(node& at) {
  const uuid kept = replica_of(at)->current().history;
  keeps_bootstrap_ = false;
  for (node* one : group_.nodes)
    if (replica_of(*one) != nullptr && replica_of(*one)->current().history != kept) wipe(*one);
}

// START 1 refuses a backup from the run after another restore, and says what to do.
void administrator::start_from_backup(node& one, const start_order& how) {
  start(one, how);
  group_.run_until([&] { return one.serves() || !one.is_up(); }, stop_max);
  if (!one.has_complained_of("If the data are a backup, move ")) return;
  one.disk.remove(one.history_file());
  start(one, how);
}

void administrator::wipe(node& at) {
  stop_in_order(at);
  at.say("is wiped");
  at.disk.restore({});
  at.replace_data({});
  done_[at.index] = {.has_lost_files = true, .has_lost_past = true, .has_lost_history = true};
  at.reach(moment::file_deleted);
}

}  // namespace hauberk::simulator::nodes
