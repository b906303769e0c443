// Fences: the answer covers everything that anybody had delivered before the question, and nothing that may
// never be committed: whoever waits for that would wait for ever.
#include <algorithm>
#include <map>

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
    if (told.position < asked->second && who.history == seen_.history) {
      fail(who.name + "'s fence is answered with " + std::to_string(told.position) + ", but " +
           std::to_string(asked->second) + " was delivered before it asked");
    }
    told_[who.id] = std::max(told_[who.id], told.position);
  }

  // What it knows itself is in its status when the step is over.
  void handle_step(const witness& who, const replica::status& now) override {
    const auto told = told_.find(who.id);
    if (told == told_.end()) return;
    const position_t where = told->second;
    told_.erase(told);
    // Its seat may have ended in this step, and with it what it knew of its history.
    const auto knows = [&](const witness& one) {
      return (one.status.history == now.history || now.history.is_nil()) && one.status.committed >= where;
    };
    if (now.committed < where && std::ranges::none_of(seen_.processes, knows)) {
      fail(who.name + "'s fence is answered with " + std::to_string(where) +
           ", which nobody knows to be committed");
    }
  }

 private:
  std::map<uuid, position_t> told_;  ///< in the step that is not over
};

}  // namespace

std::unique_ptr<oracle> make_fences(const chronicle& seen) { return std::make_unique<fences>(seen); }

}  // namespace hauberk::simulator
