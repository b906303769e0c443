// Tells processes that their seat or their history is over.
#pragma once

#include <map>

#include "replica/membership/leaving.hpp"
#include "replica/output.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class outsiders {
 public:
  outsiders(const member_state& my, output& out, const leaving& leaving)
      : my_(my), out_(out), leaving_(leaving) {}

  /// With each beat of `p`.
  void notice(const peer& p);

 private:
  void notice_ancestor(const peer& p);

  const member_state& my_;
  output& out_;
  const leaving& leaving_;

  std::map<uuid, time_point> strangers_;  ///< of this history, but in no view that I know: since when
};

}  // namespace hauberk::replica
