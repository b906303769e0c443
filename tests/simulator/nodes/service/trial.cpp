// A durable service under crashes, stops, pauses and partitions, or in the hands of an operator.
#include "simulator/nodes/trial.hpp"

#include <algorithm>
#include <deque>
#include <memory>

#include "simulator/nodes/administrator.hpp"
#include "simulator/nodes/service/member.hpp"

namespace hauberk::simulator::nodes {
namespace {

class service_trial {
 public:
  service_trial(world& time, const run_order& order, moment_counts& reached)
      : chance_(order.seed), group_(time, reached) {
    const auto count = pick<std::size_t>(chance_, {1, 2, 3, 3, 3, 3, 5});
    const bool has_arbitrator = count == 3 && chance_.percent(25);
    program runs{chance_.percent(50), chance_.percent(30), pick<std::uint64_t>(chance_, {10, 4000, 30000})};
    if (chance_.percent(40)) group_.file_of_state = store::file;
    runs.keeps_state_in_file = runs.keeps_state_in_file || group_.file_of_state != nullptr;
    if (chance_.percent(order.has_operator ? 10 : 40)) runs.time_step = 430ms;
    runs.syncs_beside_commands = order.seed % 2 == 1;
    if (!order.has_operator) runs.times = std::make_shared<decltype(runs.times)::element_type>();
    for (std::size_t i = 0; i < count; ++i)
      members_.emplace_back(group_, has_arbitrator && i + 1 == count, runs);
    if (count > 1) members_[1].clock_error = pick(chance_, {0s, 60s, -60s});
    group_.is_durable = !order.has_operator || chance_.percent(75);
    group_.has_history_apart = chance_.percent(30);
    // Only then the first state and the history file replace a snapshot, so that no person is needed.
    group_.cannot_write_empty_state = chance_.percent(50) && group_.is_durable && !runs.keeps_state_in_file;
    group_.draw(chance_);
    time.say("", group_.options + (runs.keeps_state_in_file ? ", the state is in a file" : "") +
                     (group_.file_of_state != nullptr ? " of its own" : "") +
                     (runs.time_step != 0ms ? ", with time" : ""));
    if (!chance_.percent(50)) return;
    group_.has_first_data = true;
    tables older;
    group_.book.commit("", older, group_.book.begin(statement::rows));
    members_.front().bring(older);
  }

  void let_operator_work() { administrator(group_, chance_).work(); }

  void play() {
    members_.front().start({.bootstraps = true});
    restart_all();
    settle();
    for (const time_point until = group_.time.now() + 10s; group_.time.now() < until;) {
      for (int step = 0; step < 10; ++step) {
        any().run_client();
        group_.run_for(chance_.below(duration(100ms)));
      }
      strike();
    }
    group_.wires.heal();
    for (member& one : members_) one.resume();
    settle();
    group_.await_backlogs();
    if (members_.size() > 1 && !group_.cannot_write_empty_state) cut_power_during_restore();
    group_.book.close(members_.front().data(), true);
  }

 private:
  member& any() { return members_[chance_.below(members_.size())]; }

  void restart_all() {
    for (member& one : members_) one.start();
  }

  void strike() {
    member &one = any(), &other = any();
    one.run_client();
    group_.run_for(chance_.below(group_.wires.delay_max + one.sync_max));
    const std::uint64_t blow = chance_.below(10);
    if (blow == 0) one.kill();
    if (blow == 1) one.cut_power();
    if (blow == 2) one.terminate();
    if (blow == 3) one.is_paused() ? one.resume() : one.pause();
    if (blow == 4) group_.wires.block(one, other);
    if (blow == 5) std::ranges::for_each(members_, &member::cut_power);
    if (blow < 6) return;
    group_.wires.heal();
    restart_all();
  }

  void cut_power_during_restore() {
    member &restored = members_[0], &other = members_[1];
    restored.terminate();
    group_.run_until([&] { return !restored.is_up(); }, 40s);
    other.back_up("backup");
    group_.run_until([&] { return !other.has_client(); }, 40s);
    restored.disk.write("hauberk.snapshot", other.disk.read("backup").value_or(""));
    restored.start();
    group_.run_for(chance_.below(duration(400ms)));
    restored.cut_power();
    settle();
    group_.await_backlogs();
  }

  void settle() {
    const auto is_level = [this] {
      restart_all();
      return group_.is_level();
    };
    if (!group_.run_until(is_level, 90s)) fail("no_person", "they do not settle:" + group_.describe());
  }

  base::random chance_;
  cluster group_;
  std::deque<member> members_;
};

}  // namespace

void run_service(world& time, const run_order& order, moment_counts& reached) {
  // Never destroyed: the threads of its processes stand in the middle of its objects.
  service_trial& one = *std::make_unique<service_trial>(time, order, reached).release();
  order.has_operator ? one.let_operator_work() : one.play();
}

}  // namespace hauberk::simulator::nodes
