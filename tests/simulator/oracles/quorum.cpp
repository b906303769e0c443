// Quorum: when something is delivered for the first time, members with more than half of the weight of the
// view in force hold it; for a view entry, of the new view as well. A plain comparison of what is delivered
// finds an early commit only when the few who hold it are lost: this one finds it at once.
#include <algorithm>
#include <iterator>
#include <map>

#include "simulator/oracles/oracle.hpp"

namespace hauberk::simulator {
namespace {

class quorum final : public oracle {
 public:
  using oracle::oracle;
  [[nodiscard]] const char* name() const override { return "quorum"; }

  void handle_step(const witness& /*who*/, const replica::status& now) override { note(now); }

  void handle_fork(position_t /*shared*/) override {
    in_force_.reset();
    in_force_at_ = 0;
    newest_ = seen_.newest();
  }

  void handle_crash(const witness& /*who*/, const replica::status& last) override { note(last); }

  void handle_delivered(const witness& who, position_t where, const entry& what, const entry& /*known*/,
                        bool is_first) override {
    // An arbitrator has passed over what may be a view. One that was not stored has become a filler.
    if (where > newest_ + 1 || (where > in_force_at_ + 1 && was_view_at(where - 1))) {
      in_force_ = committed_before(where);
      in_force_at_ = where;
    }
    newest_ = seen_.newest();
    // What the founder of a new history holds is committed by that alone, and so is its first view.
    if (!is_first || who.history != seen_.history) return;
    if (what.view && what.view->history != seen_.history) return;
    if (who.status.as == replica::role::joiner && is_founded_upon(where)) return;  // from that founder's file
    // An arbitrator may be the first to deliver, and others later what stands before that.
    const bool is_late = where < in_force_at_;
    if (const replica::view_ptr before = is_late ? committed_before(where) : in_force_)
      judge(*before, who, where);
    if (!what.view) return;
    judge(*what.view, who, where);
    if (is_late) return;
    in_force_ = what.view;
    in_force_at_ = where;
  }

 private:
  // Only re-forming in memory commits anything: a history file has nothing that was not committed before.
  [[nodiscard]] bool is_founded_upon(position_t where) const {
    const auto fork = seen_.founded_upon.find(seen_.history);
    return fork != seen_.founded_upon.end() && where <= fork->second;
  }

  [[nodiscard]] bool was_view_at(position_t where) const {
    const auto all = seen_.committed_views.find(seen_.history);
    return all != seen_.committed_views.end() && all->second.contains(where);
  }

  // Null before the first view of the history. A leader that is a quorum by itself may commit two views in
  // one step, of which only the second is seen. That one asks for no more than the first.
  [[nodiscard]] replica::view_ptr committed_before(position_t where) const {
    const auto all = seen_.committed_views.find(seen_.history);
    if (all == seen_.committed_views.end()) return nullptr;
    const auto next = all->second.lower_bound(where);
    if (next == all->second.begin()) return nullptr;
    const replica::view_ptr& last = std::prev(next)->second;
    return next == all->second.end() || next->second->number == last->number + 1 ? last : next->second;
  }

  // A seat of a durable group drops what is not stored when it ends.
  void note(const replica::status& now) {
    position_t& held = held_[now.self];
    held = now.as == replica::role::gone && now.history.is_nil() ? std::max(held, now.held) : now.held;
  }

  // A seat holds what it held when it was last seen. What its process holds in another stay, or what its
  // successor holds, counts for nothing.
  void judge(const replica::view& view, const witness& by, position_t where) const {
    std::uint32_t holding = 0, dead = 0;
    for (const auto& member : view.members) {
      const auto held = held_.find(member.seat);
      if (member.seat.process == by.id || (held != held_.end() && held->second >= where)) {
        holding += member.weight;
      } else if (seen_.succeeded.contains(member.seat)) {
        dead += member.weight;
      }
    }
    const std::uint32_t total = view.total_weight();
    if (2 * holding > total || (2 * holding == total && holding + dead == total)) return;
    fail(by.name + " delivers position " + std::to_string(where) + ", which members with " +
         std::to_string(holding) + " of " + std::to_string(total) + " votes of view " +
         std::to_string(view.number) + " hold" +
         (dead == 0 ? "" : "; " + std::to_string(dead) + " belong to members that are proven dead"));
  }

  std::map<seat_id, position_t> held_;
  replica::view_ptr in_force_;
  position_t in_force_at_ = 0, newest_ = 0;
};

}  // namespace

std::unique_ptr<oracle> make_quorum(const chronicle& seen) { return std::make_unique<quorum>(seen); }

}  // namespace hauberk::simulator
