// The file with the statement of non-blocking DDL, while that is open. Commits pass the statement, so after a
// crash the stream may not bring it again.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "wsrep/folder/hashed_file.hpp"
#include "wsrep/folder/node_record.hpp"
#include "wsrep/server/portable_ddl.hpp"

namespace hauberk::wsrep {

struct saved_statement {
  position_t at = 0;
  std::string events{};
  std::vector<std::uint64_t> closed{};  ///< see `closed_tables`
  /// Without its positions. Nothing if the files do not show its effect.
  std::optional<table_before> table{};
  ddl_settings settings{};

  bool operator==(const saved_statement&) const = default;
};

/// See `hashed_file`.
class statement_file {
 public:
  explicit statement_file(const std::string& folder) : file_(folder, "statement") {}

  /// Nothing also if it has the statement of another position.
  [[nodiscard]] std::optional<saved_statement> load(position_t at) const;
  [[nodiscard]] bool save(const saved_statement& one) const;
  [[nodiscard]] const std::string& path() const noexcept { return file_.path(); }

 private:
  hashed_file file_;
};

}  // namespace hauberk::wsrep
