// The library's part of a service's state. It is stored and copied together with the program's part.
#pragma once

#include <string>
#include <string_view>

#include "machine/agreement.hpp"
#include "machine/group_time.hpp"
#include "machine/sessions.hpp"
#include "machine/snapshot_file.hpp"

namespace hauberk::machine {

struct bookkeeping {
  recovered_position at{};  ///< of the last event that was applied
  sessions known{};
  result_hash results{};
  group_time time{};

  /// The hash and the time (README.md, "Formats").
  [[nodiscard]] std::string encode_annex() const;
  void decode_annex(std::string_view from);

  [[nodiscard]] snapshot_file::head head_of_snapshot() const;
  /// Throws for what `head_of_snapshot` cannot have made.
  void restore(const snapshot_file::head& from);
};

}  // namespace hauberk::machine
