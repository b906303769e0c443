// Durable: what was delivered anywhere while the group had keepers is in every later history, unless an
// operator has switched that off or has forced the group.
#include <algorithm>

#include "simulator/oracles/oracle.hpp"

namespace hauberk::simulator {
namespace {

class durable final : public oracle {
 public:
  using oracle::oracle;
  [[nodiscard]] const char* name() const override { return "durable"; }

  void handle_delivered(const witness& who, position_t where, const entry& what, const entry& /*known*/,
                        bool is_first) override {
    if (what.view && where > in_force_at_) {
      in_force_ = what.view;
      in_force_at_ = where;
    }
    if (!in_force_ || where < in_force_at_) return;
    if (!in_force_->keepers.is_binding() || in_force_->keepers.is_ending()) {
      promised_ = 0;
      if (is_first && what.what == kind::message && replica::wants_durability(in_force_->policy.text) &&
          !in_force_->keepers.is_binding())
        fail(who.name + " delivers a message at " + std::to_string(where) + " before there are keepers");
    } else {
      promised_ = std::max(promised_, where);
    }
  }

  void handle_proposed(const witness& /*leader*/, const replica::view& what) override {
    if (what.keepers.is_ending()) promised_ = 0;
  }

  void handle_fork(position_t shared) override {
    if (shared < promised_ && seen_.forced.empty()) {
      fail("a history begins behind position " + std::to_string(shared) + ", but " +
           std::to_string(promised_) + " was delivered");
    }
    promised_ = std::min(promised_, shared);
    in_force_at_ = std::min(in_force_at_, shared);
  }

 private:
  replica::view_ptr in_force_;
  position_t in_force_at_ = 0, promised_ = 0;
};

}  // namespace

std::unique_ptr<oracle> make_durable(const chronicle& seen) { return std::make_unique<durable>(seen); }

}  // namespace hauberk::simulator
