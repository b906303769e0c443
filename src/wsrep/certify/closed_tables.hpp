// The tables that take no writes during non-blocking DDL, as the hashes of their keys.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "wsrep/certify/write_set.hpp"

namespace hauberk::wsrep {

void add_table_key(key_paths& to, std::string_view database, std::string_view table, abi::key_type how);

class closed_tables {
 public:
  closed_tables() = default;
  /// `paths`: the exclusive keys of the statement.
  explicit closed_tables(std::span<const std::uint64_t> paths) : paths_(paths.begin(), paths.end()) {}

  /// That write set has one of them as a key, or its applier would lock one.
  [[nodiscard]] bool are_touched_by(const received_set& set) const;
  [[nodiscard]] bool are_touched_by(write_set& set) const;

 private:
  [[nodiscard]] bool has(std::uint64_t path) const;
  [[nodiscard]] bool are_mapped_in(const abi::buffer& events) const;

  std::vector<std::uint64_t> paths_;
};

}  // namespace hauberk::wsrep
