// Whether this member is primary: a lease that a quorum renews by its echoes.
#pragma once

#include "replica/output.hpp"

namespace hauberk::replica {

class election;

class primacy {
 public:
  primacy(member_state& my, output& out, election& election) : my_(my), out_(out), election_(election) {}

  /// Computes it again, and tells the application of a change.
  void judge();
  /// Until when the last echoes make me primary in `v`.
  [[nodiscard]] time_point lease_of(const view& v) const;
  [[nodiscard]] time_point next_deadline() const;

 private:
  void renew();

  member_state& my_;
  output& out_;
  election& election_;

  time_point lease_until_{};
};

}  // namespace hauberk::replica
