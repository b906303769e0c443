// What every part has that sends or says something (parts.md).
#pragma once

#include "replica/output.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class basic_part {
 public:
  basic_part(const member_state& my, output& out) : my_(my), out_(out) {}

 protected:
  const member_state& my_;
  output& out_;
};

}  // namespace hauberk::replica
