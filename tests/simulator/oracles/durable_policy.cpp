// Durable policy: a group that is re-formed from its files has every policy that an application was told to
// be in force, or a later one.
#include <map>
#include <string>

#include "simulator/oracles/oracle.hpp"

namespace hauberk::simulator {
namespace {

class durable_policy final : public oracle {
 public:
  using oracle::oracle;
  [[nodiscard]] const char* name() const override { return "durable_policy"; }

  void handle_changed(const witness& who, const replica::change& what) override {
    const auto* asked = std::get_if<replica::policy_change>(&what);
    if (asked == nullptr || asked->is_trial || who.status.durable != replica::durability::on) return;
    promise(asked->text, asked->base + 1);
  }

  void handle_delivered(const witness& who, position_t where, const entry& what, const entry& /*known*/,
                        bool is_first) override {
    if (!what.view || !seen_.forced.empty()) return;
    const replica::view& now = *what.view;
    const std::uint64_t rank = rank_of(now.policy.text, now.policy.number);
    if (!now.keepers.is_binding()) return;
    const bool is_founding = is_first && !now.forks.empty() && now.forks.back().position + 1 == where;
    if (is_founding && rank <= promised_rank_ && now.policy.text != promised_ && now.history == seen_.history)
      fail("view " + std::to_string(now.number) + " begins a history without policy " + promised_);
    if (now.find(who.status.self) != nullptr) promise(now.policy.text, rank);
  }

 private:
  /// The first number that it had: a founder may give an old policy a new one.
  std::uint64_t rank_of(const std::string& text, std::uint64_t number) {
    return ranks_.try_emplace(text, number).first->second;
  }
  void promise(const std::string& text, std::uint64_t number) {
    if (rank_of(text, number) <= promised_rank_) return;
    promised_ = text;
    promised_rank_ = rank_of(text, number);
  }

  std::map<std::string, std::uint64_t> ranks_;
  std::string promised_;
  std::uint64_t promised_rank_ = 0;
};

}  // namespace

std::unique_ptr<oracle> make_durable_policy(const chronicle& seen) {
  return std::make_unique<durable_policy>(seen);
}

}  // namespace hauberk::simulator
