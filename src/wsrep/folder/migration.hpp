// Reads the data folders of releases up to 0.3, which had no record. They kept its content in comments of
// grastate.dat, in a copy of that file, and in empty files that served as marks.
#pragma once

#include <optional>
#include <string>

#include "wsrep/folder/node_record.hpp"

namespace hauberk::wsrep {

/// grastate.dat has a comment that only those releases write.
[[nodiscard]] bool has_old_grastate(const std::string& folder);
/// Any sign of a doubt makes the record unverified. Nothing if no such release has written grastate.dat, and
/// no mark forbids the tables.
[[nodiscard]] std::optional<node_record> read_old_record(const std::string& folder);
/// Once the record and grastate.dat are written.
void remove_old_marks(const std::string& folder);

}  // namespace hauberk::wsrep
