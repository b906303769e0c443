#include "wsrep/folder/galera_cache.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <map>
#include <optional>
#include <string_view>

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

class open_file {
 public:
  explicit open_file(const std::string& path) : file_(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
    struct stat about {};
    if (file_ >= 0 && ::fstat(file_, &about) == 0) size_ = static_cast<std::uint64_t>(about.st_size);
  }
  open_file(const open_file&) = delete;
  open_file& operator=(const open_file&) = delete;
  ~open_file() {
    if (file_ >= 0) ::close(file_);
  }
  [[nodiscard]] std::uint64_t size() const { return size_; }
  [[nodiscard]] bool read(std::uint64_t at, void* into, std::size_t bytes) const {
    return at + bytes <= size_ &&
           ::pread(file_, into, bytes, static_cast<off_t>(at)) == static_cast<ssize_t>(bytes);
  }

 private:
  int file_;
  std::uint64_t size_ = 0;
};

/// `key: value` on each line.
std::map<std::string, std::string, std::less<>> fields_of(std::string_view text) {
  std::map<std::string, std::string, std::less<>> made;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (const std::size_t colon = line.find(": "); colon != line.npos)
      made.emplace(line.substr(0, colon), line.substr(colon + 2));
  }
  return made;
}

std::uint64_t number_in(const std::string& text) {
  std::uint64_t made = 0;
  std::from_chars(text.data(), text.data() + text.size(), made);
  return made;
}

/// Empty if there is no such file.
std::map<std::string, std::string, std::less<>> preamble_of(const open_file& file) {
  std::array<char, text_bytes> page{};
  if (!file.read(0, page.data(), page.size())) return {};
  return fields_of({page.data(), ::strnlen(page.data(), page.size())});
}

bool is_galeras(const std::string& path) { return preamble_of(open_file(path)).contains("GID"); }

/// Where the oldest entry is; nothing where the cache was not closed in order at this position.
std::optional<std::uint64_t> first_entry(const open_file& file, const recovered_position& at) {
  auto said = preamble_of(file);
  const std::uint64_t first = number_in(said["offset"]);
  const bool is_whole = said["Version"] == "2" && said["synced"] == "1" &&
                        said["GID"] == to_string(at.history) && number_in(said["seqno_max"]) == at.position;
  return is_whole && first >= entries_start ? std::optional(first) : std::nullopt;
}

/// What the entries say up to now.
struct findings {
  position_t transaction = 0;           ///< the last one
  std::vector<position_t> memberships;  ///< positions of changes of membership

  void note(const entry_head& one) {
    if (one.position <= 0) return;
    const auto at = static_cast<position_t>(one.position);
    if (one.kind == membership)
      memberships.push_back(at);
    else
      transaction = std::max(transaction, at);
  }
};

/// Nothing where the file is not of this kind.
std::optional<findings> read_entries(const open_file& file, std::uint64_t first) {
  findings made;
  bool is_second_part = false;
  for (std::uint64_t at = first; !is_second_part || at < first;) {
    entry_head one{};
    if (!file.read(at, &one, sizeof one)) return std::nullopt;
    if (one.bytes == 0) {
      if (is_second_part || first == entries_start) break;
      is_second_part = true;
      at = entries_start;
      continue;
    }
    if (one.bytes < sizeof one) return std::nullopt;
    made.note(one);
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
  auto said = preamble_of(open_file(path_));
  return said["synced"] == "1" && said["seqno_max"] == "-1";
}

void galera_cache::discard() const {
  if (is_galeras(path_)) ::unlink(path_.c_str());
}

position_t galera_cache::last_transaction(const recovered_position& at) const {
  const open_file file(path_);
  const auto first = first_entry(file, at);
  const auto found = first ? read_entries(file, *first) : std::nullopt;
  if (!found || found->transaction == 0) return at.position;
  const auto later = static_cast<position_t>(std::ranges::count_if(
      found->memberships, [&](position_t one) { return one > found->transaction && one <= at.position; }));
  return found->transaction + later == at.position ? found->transaction : at.position;
}

}  // namespace hauberk::wsrep
