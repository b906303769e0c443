#include "wsrep/folder/galera_cache.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <map>
#include <string_view>

#include "base/format.hpp"
#include "wsrep/folder/grastate_file.hpp"

namespace hauberk::wsrep {
namespace {

/// Lines of text, then some unused room, then the entries one behind the other. Behind the newest one stands
/// a head of zeros; at the end of the file another one, from where it goes on at the first place.
constexpr std::uint64_t text_bytes = 1024, entries_start = 1280;
constexpr std::uint8_t membership = 3;  ///< kind of an entry

/// Before each entry, in the byte order of the machine.
struct entry_head {
  std::int64_t position;  ///< -1: it has none any more
  std::uint64_t unused;
  std::uint32_t bytes;  ///< with this head
  std::uint16_t flags;
  std::uint8_t store;
  std::uint8_t kind;
};
static_assert(sizeof(entry_head) == 24);

/// It has `key: value` on each line. Empty if there is no such file.
std::map<std::string, std::string> preamble_of(const std::string& path) {
  std::array<char, text_bytes + 1> text{};  // ends with a zero
  std::map<std::string, std::string> fields;
  if (!std::ifstream(path, std::ios::binary).read(text.data(), text_bytes)) return fields;
  for (const std::string_view line : base::split(text.data(), '\n'))
    if (const std::size_t colon = line.find(": "); colon != line.npos)
      fields.emplace(line.substr(0, colon), line.substr(colon + 2));
  return fields;
}

bool is_galeras(const std::string& path) { return preamble_of(path).contains("GID"); }

/// What the entries say.
struct findings {
  position_t transaction = 0;           ///< the last one
  std::vector<position_t> memberships;  ///< positions of changes of membership
};

/// `first`: where the oldest entry is. They say nothing where the file is not of this kind.
findings read_entries(const std::string& path, std::uint64_t first) {
  std::ifstream file;
  file.rdbuf()->pubsetbuf(nullptr, 0);  // only the heads are read
  file.open(path, std::ios::binary);
  findings made;
  bool is_second_part = false;
  for (std::uint64_t at = first; !is_second_part || at < first;) {
    entry_head one{};
    if (!file.seekg(static_cast<std::streamoff>(at)).read(reinterpret_cast<char*>(&one), sizeof one))
      return {};
    if (one.bytes == 0) {
      if (is_second_part || first == entries_start) break;
      is_second_part = true;
      at = entries_start;
      continue;
    }
    if (one.bytes < sizeof one) return {};
    const auto position = static_cast<position_t>(std::max<std::int64_t>(one.position, 0));
    if (one.kind == membership)
      made.memberships.push_back(position);
    else
      made.transaction = std::max(made.transaction, position);
    at += one.bytes;
  }
  return made;
}

}  // namespace

galera_cache::galera_cache(const std::string& folder,
                           const std::vector<std::pair<std::string, std::string>>& options) {
  std::string in = folder, name = "galera.cache";
  for (const auto& [key, value] : options) {
    if (value.empty()) continue;
    if (key == "gcache.dir") in = value;
    if (key == "gcache.name") name = value;
  }
  path_ = name.starts_with('/') ? name : in + "/" + name;
  // Tools write back the options that we show. Galera was then given its default, unless it has that file.
  if (name == "hauberk.galera.cache" && !is_galeras(path_)) path_ = in + "/galera.cache";
}

bool galera_cache::exists() const { return ::access(path_.c_str(), F_OK) == 0; }

bool galera_cache::was_closed_empty() const {
  auto said = preamble_of(path_);
  return said["synced"] == "1" && said["seqno_max"] == "-1";
}

void galera_cache::discard() const {
  if (is_galeras(path_)) ::unlink(path_.c_str());
}

position_t galera_cache::last_transaction(const recovered_position& at) const {
  auto said = preamble_of(path_);
  const std::uint64_t first = parse_seqno(said["offset"]).value_or(0);
  const bool was_closed_here = said["Version"] == "2" && said["synced"] == "1" &&
                               said["GID"] == to_string(at.history) &&
                               parse_seqno(said["seqno_max"]) == at.position;
  const findings found = was_closed_here && first >= entries_start ? read_entries(path_, first) : findings();
  if (found.transaction == 0) return at.position;
  const auto later = static_cast<position_t>(std::ranges::count_if(
      found.memberships, [&](position_t one) { return one > found.transaction && one <= at.position; }));
  return found.transaction + later == at.position ? found.transaction : at.position;
}

}  // namespace hauberk::wsrep
