// When non-blocking DDL may end, and with which outcome. Any server that finds an answer sends it, and the
// first in the log counts. So the servers need not know the same.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"
#include "proto/wsrep.pb.h"
#include "wsrep/folder/node_record.hpp"

namespace hauberk::wsrep {

[[nodiscard]] inline ddl_outcome outcome_of(const wire::Progress& said) {
  return {said.has_failed(), said.error()};
}

class ddl_tally {
 public:
  /// What a server has said ends with its stay.
  void take_view(const view& now);
  /// Another statement begins.
  void clear() { said_.clear(); }
  void hear(std::string_view server, const wire::Progress& said);

  /// Nothing while it would stop the commits of a server, or too few have run it.
  [[nodiscard]] std::optional<ddl_outcome> verdict() const;

 private:
  std::set<std::string, std::less<>> servers_;
  std::map<std::string, wire::Progress, std::less<>> said_;
};

}  // namespace hauberk::wsrep
