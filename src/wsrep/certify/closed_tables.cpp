#include "wsrep/certify/closed_tables.hpp"

#include <algorithm>
#include <array>

#include "wsrep/server/binlog_events.hpp"

namespace hauberk::wsrep {

void add_table_key(key_paths& to, std::string_view database, std::string_view table, abi::key_type how) {
  to.add(std::array{abi::buffer{database.data(), database.size()}, abi::buffer{table.data(), table.size()}},
         how);
}

bool closed_tables::has(std::uint64_t path) const { return std::ranges::find(paths_, path) != paths_.end(); }

bool closed_tables::are_mapped_in(const abi::buffer& events) const {
  return std::ranges::any_of(mapped_tables(events), [this](const mapped_table& one) {
    const std::uint64_t database = hash_part(0, one.database.data(), one.database.size());
    return has(hash_part(database, one.name.data(), one.name.size()));
  });
}

bool closed_tables::are_touched_by(const received_set& set) const {
  const auto has_one = [this](const auto& keys) {
    return std::ranges::any_of(keys, [this](std::uint64_t path) { return has(path); });
  };
  const wire::Message& said = set.said;
  return has_one(said.shared()) || has_one(said.reference()) || has_one(said.update()) ||
         has_one(said.exclusive()) || are_mapped_in({set.data.data(), set.data.size()});
}

bool closed_tables::are_touched_by(write_set& set) const {
  return std::ranges::any_of(set.keys.merged(), [this](const touched& one) { return has(one.path); }) ||
         are_mapped_in(set.data());
}

}  // namespace hauberk::wsrep
