// A transaction as it is broadcast: the position at which it has read the database, the keys that it has
// touched, and its changes of rows.
#pragma once

#include <hauberk/certification.hpp>

#include <iomanip>
#include <map>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

namespace table_store {

using hauberk::position_t;

struct row_id {
  std::string table, key;

  auto operator<=>(const row_id&) const = default;
  [[nodiscard]] std::uint64_t hash() const { return hauberk::hash_key(key, hauberk::hash_key(table)); }
};

/// Nothing: there is no such row.
using row_value = std::optional<std::string>;

/// With these types of keys all transactions are serializable, also those that scan a table.
struct key_hashes {
  std::vector<std::uint64_t> shared;     ///< rows that were read
  std::vector<std::uint64_t> reference;  ///< the tables of written rows
  std::vector<std::uint64_t> exclusive;  ///< written rows, and scanned tables

  [[nodiscard]] hauberk::certification_keys spans() const {
    return {.shared = shared, .reference = reference, .exclusive = exclusive};
  }

  friend std::ostream& operator<<(std::ostream& to, const key_hashes& keys) {
    for (const auto* hashes : {&keys.shared, &keys.reference, &keys.exclusive}) {
      to << ' ' << hashes->size();
      for (const std::uint64_t hash : *hashes) to << ' ' << hash;
    }
    return to;
  }
  friend std::istream& operator>>(std::istream& from, key_hashes& keys) {
    for (auto* hashes : {&keys.shared, &keys.reference, &keys.exclusive}) {
      std::size_t count = 0;
      from >> count;
      for (std::uint64_t hash = 0; hashes->size() < count && from >> hash;) hashes->push_back(hash);
    }
    return from;
  }
};

struct write_set {
  struct change {
    row_value before, after;
  };
  position_t seen = 0;
  key_hashes keys;
  std::map<row_id, change> changes;

  /// The first number. A node that cannot read a write set has to stop, since others may commit it.
  static constexpr int format = 1;

  [[nodiscard]] std::string encode() const {
    std::ostringstream to;
    to << format << ' ' << seen << keys << ' ' << changes.size();
    for (const auto& [row, values] : changes) {
      to << std::quoted(row.table) << std::quoted(row.key);
      for (const row_value* value : {&values.before, &values.after})
        to << value->has_value() << std::quoted(value->value_or(""));
    }
    return to.str();
  }

  static write_set decode(std::string_view payload) {
    std::istringstream from{std::string(payload)};
    write_set set;
    int found_format = 0;
    std::size_t count = 0;
    if (from >> found_format && found_format == format) from >> set.seen >> set.keys >> count;
    for (row_id row; count > 0 && from >> std::quoted(row.table) >> std::quoted(row.key); --count)
      for (row_value* value : {&set.changes[row].before, &set.changes[row].after}) {
        bool exists = false;
        if (std::string text; from >> exists >> std::quoted(text) && exists) *value = text;
      }
    if (!from || found_format != format) throw std::runtime_error("a write set has an unknown format");
    return set;
  }
};

}  // namespace table_store
