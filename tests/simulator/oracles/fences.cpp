// Fences: the answer covers everything that anybody had delivered before the question, and nothing that may
// never be committed: whoever waits for that would wait for ever.
#include <algorithm>
#include <map>
#include <set>

#include "simulator/oracles/oracle.hpp"

namespace hauberk::simulator {
namespace {

class fences final : public oracle {
 public:
  using oracle::oracle;
  [[nodiscard]] const char* name() const override { return "fences"; }

  void handle_fence(const witness& who, const replica::fence_event& told) override {
    const auto asked = who.fences.find(told.id);
    if (asked == who.fences.end()) fail(who.name + " gets an answer to a fence that it did not ask for");
    // A re-formed group may go on behind what was delivered before; whose first view nobody has delivered
    // yet.
    // After a pause, a member may also have missed that.
    const bool is_left_behind =
        seen_.has_clock_stood_still && seen_.forced.empty() && seen_.histories.contains(who.history);
    if (told.position < asked->second && (who.history == seen_.history || is_left_behind)) {
      fail(who.name + "'s fence is answered with " + std::to_string(told.position) + ", but " +
           std::to_string(asked->second) + " was delivered before it asked");
    }
    told_[who.id] = std::max(told_[who.id], told.position);
  }

  void handle_crash(const witness& /*who*/, const replica::status& last) override { note(last); }

  // What it knows itself is in its status when the step is over.
  void handle_step(const witness& who, const replica::status& now) override {
    note(now);
    std::set<uuid>& asked_in = asked_in_[who.id];
    if (auto told = told_.extract(who.id)) {
      now.history.is_nil() ? judge_stored(who, told.mapped(), asked_in)
                           : judge_committed(who, told.mapped(), now);
    }
    if (who.fences.empty() && !asked_in.empty()) asked_in.clear();
    if (!who.fences.empty()) asked_in.insert({who.status.history, now.history});
  }

 private:
  void note(const replica::status& now) {
    if (!now.history.is_nil()) released_[now.history] = std::max(released_[now.history], now.released);
  }

  [[nodiscard]] bool was_released(const uuid& history, position_t where) const {
    const auto most = released_.find(history);
    return most != released_.end() && most->second >= where;
  }

  void judge_committed(const witness& who, position_t where, const replica::status& now) const {
    const auto knows = [&](const witness& one) {
      return one.status.history == now.history && one.status.committed >= where;
    };
    // Who answered may have given up its seat since, and with it the history in its status.
    const bool is_known = now.committed >= where || was_released(now.history, where) ||
                          std::ranges::any_of(seen_.processes, knows);
    if (!is_known) {
      fail(who.name + "'s fence is answered with " + std::to_string(where) +
           ", which nobody knows to be committed");
    }
  }

  // Its seat in a durable group has ended since the answer, and it has dropped all that it has not delivered.
  void judge_stored(const witness& who, position_t where, const std::set<uuid>& asked_in) const {
    const auto has_it = [&](const uuid& history) { return was_released(history, where); };
    if (!has_it(who.status.history) && std::ranges::none_of(asked_in, has_it)) {
      fail(who.name + "'s fence is answered with " + std::to_string(where) +
           ", which nobody knows to be stored");
    }
  }

  std::map<uuid, position_t> told_;          ///< in the step that is not over
  std::map<uuid, std::set<uuid>> asked_in_;  ///< the histories of a process since it has had open fences
  std::map<uuid, position_t> released_;      ///< the most at any process, by history
};

}  // namespace

std::unique_ptr<oracle> make_fences(const chronicle& seen) { return std::make_unique<fences>(seen); }

}  // namespace hauberk::simulator
