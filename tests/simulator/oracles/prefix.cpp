// Prefix: what a process delivers is a run of positions without a gap, from right after what its
// application had recovered. An arbitrator leaves out what it has missed when it joins (docs/membership.md).
#include <set>

#include "simulator/oracles/oracle.hpp"

namespace hauberk::simulator {
namespace {

class prefix final : public oracle {
 public:
  using oracle::oracle;
  [[nodiscard]] const char* name() const override { return "prefix"; }

  void handle_delivered(const witness& who, position_t where, const entry& what, const entry& /*known*/,
                        bool /*is_first*/) override {
    if (who.is_arbitrator && where != who.next && may_begin_at(who, where, what)) return;
    if (where != who.next) {
      fail(who.name + " delivers position " + std::to_string(where) + ", expected " +
           std::to_string(who.next) + " (recovered " + std::to_string(who.recovered.position) + ")");
    }
  }

 private:
  // Once for each seat, up to the view that admits it. Only that view may stand before where it was, and only
  // if the group has gone on from less.
  bool may_begin_at(const witness& who, position_t where, const entry& what) {
    const seat_id& seat = who.status.self;
    if ((who.view && who.view->find(seat) != nullptr) || !begun_.insert(seat).second) return false;
    if (where > who.next) return true;
    return what.what == kind::view && !what.view->forks.empty() &&
           (!who.view || who.view->history != what.view->history);
  }

  std::set<seat_id> begun_;
};

}  // namespace

std::unique_ptr<oracle> make_prefix(const chronicle& seen) { return std::make_unique<prefix>(seen); }

}  // namespace hauberk::simulator
