// Tells processes that their seat or their history is over.
#pragma once

#include <map>

#include "replica/basic_part.hpp"
#include "replica/membership/leaving.hpp"

namespace hauberk::replica {

class outsiders : private basic_part {
 public:
  outsiders(const member_state& my, output& out, const leaving& leaving)
      : basic_part(my, out), leaving_(leaving) {}

  /// With each beat of `p`.
  void notice(const peer& p);

 private:
  void notice_ancestor(const peer& p);

  const leaving& leaving_;

  std::map<uuid, time_point> strangers_;  ///< of this history, but in no view that I know: since when
};

}  // namespace hauberk::replica
