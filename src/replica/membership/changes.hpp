// As leader: requested changes of weights, members and bans. It makes a view of each, one after the other.
#pragma once

#include <optional>

#include "replica/leadership/placement.hpp"
#include "replica/membership/evictions.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/requests.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class changes {
 public:
  changes(const member_state& my, requests& requests, evictions& evictions, const leaving& leaving,
          placement& placement)
      : my_(my), requests_(requests), evictions_(evictions), leaving_(leaving), placement_(placement) {}

  /// Answers the requests that are done, or impossible.
  void conclude_settled();
  /// Applies the oldest request to `next`, as far as that is possible now.
  void apply_first(view& next);

 private:
  [[nodiscard]] std::optional<error> objection(const weight_change& c) const;
  [[nodiscard]] bool is_done(const weight_change& c, const view& in) const;
  void apply(const weight_change& c, view& next) const;
  [[nodiscard]] std::optional<error> end_of(const change& what) const;

  const member_state& my_;
  requests& requests_;
  evictions& evictions_;
  const leaving& leaving_;
  placement& placement_;
};

}  // namespace hauberk::replica
