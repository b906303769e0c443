// The first view of a history, in which this member is alone: by bootstrap, by force, or by re-forming. And
// the wait for the members that follow it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/membership/joining.hpp"
#include "replica/recovery/claims.hpp"
#include "replica/recovery/recorder.hpp"

namespace hauberk::replica {

class founding : private basic_part {
 public:
  founding(const member_state& my, output& out, recorder& recorder, const joining& joining,
           const claims& claims)
      : basic_part(my, out), recorder_(recorder), joining_(joining), claims_(claims) {}

  // Each makes that view, for the log as it is.
  /// See `replica::bootstrap`.
  [[nodiscard]] view by_bootstrap(const uuid& history, const recovered_position& from);
  /// See `replica::force`. `told`: of the line in the log.
  [[nodiscard]] view by_force(base::level told);
  [[nodiscard]] view by_plan(const reform_plan& plan);
  /// Up to here the log stays, before that.
  [[nodiscard]] position_t kept_by(const reform_plan& plan) const;

  /// This founder waits for the members that follow it, and orders and delivers nothing yet.
  [[nodiscard]] bool is_holding_back() const;
  void note_committed(const view& v);
  /// That member cannot come, so it is not waited for.
  void await_no_more(const std::string& name) { std::erase(awaited_, name); }

 private:
  [[nodiscard]] view begin_alone(view first);
  [[nodiscard]] group_policy newest_policy(const std::vector<view_ptr>& known) const;
  void lose_others(view& next) const;
  uuid fresh_history();

  recorder& recorder_;
  const joining& joining_;
  const claims& claims_;

  time_point founded_since_{};
  std::vector<std::string> awaited_;  ///< names of members that follow this founder and have no weight yet
  std::uint32_t foundings_ = 0;
};

}  // namespace hauberk::replica
