// How the recorder follows a group from one history to the next, and judges what its founder goes on from.
#include <algorithm>

#include "simulator/recorder.hpp"

namespace hauberk::simulator {

// Somebody asked for it and was not answered: some view may have done it. Or was answered in this very step,
// whose newest view is what is judged: a founder goes on at once.
bool recorder::is_being_lifted(const std::string& name) const {
  const auto done = lifted_.find(name);
  if (done != lifted_.end() && done->second == chronicle_.now) return true;
  const auto lifts = [&](const auto& asked) {
    const auto* permission = std::get_if<replica::permission>(&asked.second);
    return permission != nullptr && permission->name == name;
  };
  return std::any_of(chronicle_.processes.begin(), chronicle_.processes.end(), [&](const witness& each) {
    return std::any_of(each.changes.begin(), each.changes.end(), lifts);
  });
}

bool recorder::is_out_of_reach(const witness& who, const witness& by) const {
  const duration by_a_fast_clock = inactive_timeout_ * 98 / 100;
  return by.status.as == replica::role::joiner && !by.links.contains(who.id) &&
         chronicle_.now >= by.started + by_a_fast_clock;
}

// Whoever made that view may have died in the same step. A rival of the newest known view does not count.
bool recorder::was_left_out(const witness& who, const replica::view& before,
                            const replica::view& first) const {
  const bool is_next = proposed_ && proposed_->history == before.history;
  const std::uint64_t known = std::max(before.number, is_next ? proposed_->number : 0);
  return std::ranges::any_of(led_, [&](const replica::view_ptr& one) {
    const replica::member* there = one->find_name(who.name);
    if (there != nullptr && there->weight != 0) return false;
    if (one->history == before.history) return known < one->number && one->number < first.number;
    return one->number > before.number && one->history != first.history && first.goes_on_from(one->history);
  });
}

// Judged when it is founded: the first view of a history may be delivered a good while later.
void recorder::handle_founded(const witness& by, const replica::view& first) {
  const position_t shared = first.forks.empty() ? 0 : first.forks.back().position;
  if (!founded_.emplace(first.history, first).second) return;
  // From files it may come to nothing: the oracle `durable` judges it once it is delivered. A founder in
  // memory may name its first keepers in the same step.
  if (first.keepers.is_binding()) {
    sometimes_.reach(state::refounded);
    return;
  }
  const replica::view* before = nullptr;
  for (const entry& each : chronicle_.log) {
    if (each.view) before = each.view.get();
  }
  // A founder that died before anybody delivered its view goes on from that one: it needs nobody else.
  const auto last = founded_.find(first.forks.empty() ? uuid{} : first.forks.back().history);
  if (last != founded_.end() && (!chronicle_.histories.contains(last->first) || before == nullptr ||
                                 last->second.number > before->number))
    before = &last->second;
  if (by.is_arbitrator) {
    throw violation("reform", by.name + " begins history " + to_string(first.history) +
                                  ", but an arbitrator has nothing to go on with");
  }
  if (before != nullptr) ended_[before->history].shared = shared;
  if (!first.forks.empty()) {
    position_t& kept = chronicle_.founded_upon[first.forks.back().history];
    kept = std::max(kept, shared);
  }
  // Who was a member and is there, alive or back with what its application kept, loses nothing of it.
  for (const witness& each : chronicle_.processes) {
    if (!each.is_alive || before == nullptr || before->find_name(each.name) == nullptr) continue;
    // Nothing rests on who does not count; nor on an arbitrator, which has passed positions and kept nothing.
    if (before->find_name(each.name)->weight == 0 || each.is_arbitrator) continue;
    // Nor on who counts no more in the view after that, which may have committed before all died.
    const bool is_next =
        proposed_ && proposed_->history == before->history && proposed_->number > before->number;
    const replica::member* next = is_next ? proposed_->find_name(each.name) : nullptr;
    if (is_next && (next == nullptr || next->weight == 0)) continue;
    // Nor on who is out of reach, after a view without it that only a file knows (docs/operating.md).
    if (is_out_of_reach(each, by) && was_left_out(each, *before, first)) continue;
    ended_[before->history].promised.insert(each.id);
    if (each.delivered() <= shared) continue;
    const bool is_new = each.status.history.is_nil();
    if (is_new && !before->continues(each.recovered)) continue;
    throw violation("reform", by.name + " begins history " + to_string(first.history) + " after position " +
                                  std::to_string(shared) + ", but " + each.name + " has " +
                                  std::to_string(each.delivered()));
  }
  if (before == nullptr) return;
  if (!before->policy.prepared.empty()) sometimes_.reach(state::policy_dropped);
  if (first.policy.number < before->policy.number) {
    throw violation("reform", by.name + " begins history " + to_string(first.history) + " with policy " +
                                  std::to_string(first.policy.number) + ", but " +
                                  std::to_string(before->policy.number) + " was in force");
  }
  for (const replica::ban& each : before->bans) {
    if (first.find_ban(each.name) != nullptr || is_being_lifted(each.name)) continue;
    throw violation("reform", by.name + " begins history " + to_string(first.history) +
                                  " without the ban of " + each.name);
  }
}

void recorder::handle_forced(const witness& by, const replica::view& first) {
  sometimes_.reach(state::forced);
  founded_.emplace(first.history, first);
  for (const recovered_position& old : first.forks) {
    chronicle_.over[old.history] = old.position;
    chronicle_.forced.insert(old.history);
  }
  for (const witness& each : chronicle_.processes) {
    if (&each != &by && each.is_alive && each.status.primary) {
      sometimes_.reach(state::forced_beside_a_primary);
      break;
    }
  }
  begin(first.forks.back().position, first);
}

// It goes on from a history that force has given up; maybe by others between, whose founders died before
// anybody heard of them.
bool recorder::is_of_void(const replica::view& first) {
  const auto is_heard_of = [&](const recovered_position& one) {
    return chronicle_.forced.contains(one.history) || chronicle_.histories.contains(one.history);
  };
  const auto from = std::find_if(first.forks.rbegin(), first.forks.rend(), is_heard_of);
  if (from == first.forks.rend() || !chronicle_.forced.contains(from->history)) return false;
  chronicle_.over[first.history] = std::min(chronicle_.over[from->history], from->position);
  chronicle_.forced.insert(first.history);
  chronicle_.histories.insert(first.history);
  return true;
}

void recorder::fork(const witness& by, position_t shared, const replica::view& first) {
  handle_founded(by, first);
  sometimes_.reach(state::reformed);
  if (first.joined.empty()) sometimes_.reach(state::reformed_by_the_living);
  if (shared < chronicle_.newest()) sometimes_.reach(state::reformed_behind);
  const bool is_behind = shared < chronicle_.newest();
  for (const recovered_position& old : first.forks) {
    if (is_behind || chronicle_.over.contains(old.history)) chronicle_.over[old.history] = old.position;
    if (by.is_arbitrator && first.keepers.is_on())
      chronicle_.histories.insert(old.history);  // it may have passed over some
  }
  begin(shared, first);
}

void recorder::begin(position_t shared, const replica::view& first) {
  for (position_t where = shared + 1; where <= chronicle_.newest(); ++where) {
    const entry& gone = *chronicle_.at(where);
    if (gone.what != kind::message) continue;
    broadcast& made = chronicle_.find(gone.sender.process)->broadcasts[gone.index];
    made.position = 0;
    made.is_lost = true;
  }
  for (witness& each : chronicle_.processes) {
    if (each.is_alive && each.delivered() > shared && each.stranded.position != each.delivered())
      each.stranded = chronicle_.named(each.delivered());
  }
  for (const uuid& given_up : chronicle_.forced)
    chronicle_.over[given_up] = std::min(chronicle_.over[given_up], shared);
  chronicle_.log.resize(std::min(chronicle_.newest(), shared));
  // The views that made them stand before this, or were lost with all who held them (PROMISES, P2).
  chronicle_.changes.clear();
  for (witness& each : chronicle_.processes) {
    for (auto& [id, least] : each.fences) least = std::min(least, shared);
  }
  set_history(first.history);
  for (const auto& each : oracles_) each->handle_fork(shared);
}

bool recorder::goes_back(const witness& by, const replica::view& first) const {
  return !first.forks.empty() && first.forks.back() == by.recovered &&
         chronicle_.is_void(by.recovered.history, by.recovered.position);
}

void recorder::fork_back(const witness& by, const replica::view& first) {
  const position_t common = std::min(chronicle_.over.at(by.recovered.history), chronicle_.newest());
  time_.say("", "-- back to a branch that was left --");
  judge_going_back(by, common);
  fork(by, common, first);
  chronicle_.over[by.recovered.history] = by.recovered.position;
  while (chronicle_.log.size() < by.recovered.position) chronicle_.log.emplace_back().what = kind::unseen;
}

// The founding was judged by a position of the other branch, which says nothing about this one.
void recorder::judge_going_back(const witness& by, position_t common) const {
  const auto last = std::ranges::find_if(chronicle_.log.rbegin(), chronicle_.log.rend(),
                                         [](const entry& each) { return each.view != nullptr; });
  if (last == chronicle_.log.rend()) return;
  for (const witness& each : chronicle_.processes) {
    const replica::member* member = last->view->find_name(each.name);
    if (!each.is_alive || each.is_arbitrator || member == nullptr || member->weight == 0) continue;
    const uuid& lives_in = each.history.is_nil() ? each.recovered.history : each.history;
    const position_t has =
        lives_in == chronicle_.history ? each.delivered() : last->view->shares({lives_in, each.delivered()});
    if (has <= common) continue;
    throw violation("reform", by.name + " goes back to a branch that was left at " + std::to_string(common) +
                                  ", but " + each.name + " has " + std::to_string(has));
  }
}

}  // namespace hauberk::simulator
