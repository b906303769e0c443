#include "wsrep/server/binlog_events.hpp"

#include <algorithm>
#include <boost/crc.hpp>
#include <cstddef>
#include <fstream>
#include <vector>

namespace hauberk::wsrep {
namespace {

constexpr std::size_t event_head_bytes = 19;
constexpr std::size_t query_event = 2, format_event = 15, xid_event = 16, encryption_event = 164,
                      compressed_query_event = 165;

std::size_t little_endian(std::string_view bytes) {
  std::size_t number = 0;
  for (std::size_t at = bytes.size(); at != 0; --at)
    number = number << 8U | static_cast<unsigned char>(bytes[at - 1]);
  return number;
}

void put_little_endian(std::string& into, std::size_t at, std::size_t bytes, std::size_t number) {
  for (std::size_t i = 0; i < bytes; ++i) into[at + i] = static_cast<char>(number >> (8 * i));
}

/// Each event has its type at byte 4, and its length at byte 9.
template <typename Take>
void each_event(const abi::buffer& events, Take take) {
  std::string_view rest(static_cast<const char*>(events.bytes), events.size);
  while (rest.size() >= event_head_bytes) {
    const std::size_t length = std::clamp(little_endian(rest.substr(9, 4)), event_head_bytes, rest.size());
    take(little_endian(rest.substr(4, 1)), rest.substr(event_head_bytes, length - event_head_bytes));
    rest.remove_prefix(length);
  }
}

/// Before the text of a query are these bytes, the session's variables, and the default database with a zero.
constexpr std::size_t query_head_bytes = 13, variables_size_at = 11;

struct query {
  std::string_view body, variables, database, text;
  std::size_t checksum_bytes = 0;
};

query parse_query(std::string_view body, std::size_t checksum_bytes) {
  if (body.size() < query_head_bytes) return {};
  const std::string_view variables =
      body.substr(query_head_bytes, little_endian(body.substr(variables_size_at, 2)));
  const std::size_t database_at = query_head_bytes + variables.size();
  const std::string_view database = body.substr(database_at, little_endian(body.substr(8, 1)));
  const std::size_t begin = database_at + database.size() + 1;
  if (body.size() < begin + checksum_bytes) return {};
  return {body, variables, database, body.substr(begin, body.size() - begin - checksum_bytes),
          checksum_bytes};
}

// The event that describes the format ends with the kind of the checksums, and with room for its own.
query last_query(const abi::buffer& events) {
  constexpr std::size_t crc_bytes = 4;
  std::size_t checksum_bytes = 0;
  query last;
  each_event(events, [&](std::size_t type, std::string_view body) {
    if (type == format_event && body.size() > crc_bytes)
      checksum_bytes = body[body.size() - crc_bytes - 1] == 1 ? crc_bytes : 0;
    if (type == query_event) last = parse_query(body, checksum_bytes);
    if (type == compressed_query_event) last = {};
  });
  return last;
}

/// A crash may have cut the last event.
std::optional<std::uint64_t> last_commit_in(const std::string& path) {
  constexpr std::streamsize magic_bytes = 4;
  std::ifstream file(path, std::ios::binary);
  file.ignore(magic_bytes);
  std::string head(event_head_bytes, 0), xid(sizeof(std::uint64_t), 0);
  std::optional<std::uint64_t> last;
  while (file.read(head.data(), std::ssize(head))) {
    const std::size_t type = little_endian(head.substr(4, 1)), length = little_endian(head.substr(9, 4));
    if (type == encryption_event || length < head.size()) break;
    auto left = static_cast<std::streamsize>(length - head.size());
    const bool is_commit =
        type == xid_event && left >= std::ssize(xid) && file.read(xid.data(), std::ssize(xid));
    if (is_commit) left -= std::ssize(xid);
    if (file.ignore(left).gcount() != left) break;
    if (is_commit && std::cmp_less(little_endian(xid), first_query_id)) last = little_endian(xid);
  }
  return last;
}

}  // namespace

std::vector<std::string> binary_logs(const std::string& index) {
  std::vector<std::string> paths;
  std::ifstream lines(index);
  for (std::string line; std::getline(lines, line);) paths.push_back(line);
  return paths;
}

// The first event has a flag for that.
bool is_binary_log_open(const std::string& index) {
  constexpr std::streamoff flags_at = 4 + 17;
  constexpr unsigned in_use = 1;
  const std::vector<std::string> paths = binary_logs(index);
  char flags = 0;
  if (!paths.empty()) std::ifstream(paths.back(), std::ios::binary).seekg(flags_at).get(flags);
  return (static_cast<unsigned char>(flags) & in_use) != 0;
}

// Each recovery begins a new file, so the last ones may be empty.
std::optional<std::uint64_t> last_logged_commit(const std::string& index) {
  for (std::vector<std::string> paths = binary_logs(index); !paths.empty(); paths.pop_back())
    if (const auto found = last_commit_in(paths.back())) return found;
  return std::nullopt;
}

bool has_statement(const abi::buffer& events) {
  bool has_one = false;
  each_event(events, [&](std::size_t type, std::string_view /*body*/) {
    has_one = has_one || type == query_event || type == compressed_query_event;
  });
  return has_one;
}

// The variables begin with the code 0 and four bytes of flags, and the code 1 and `sql_mode`.
sql_text last_statement(const abi::buffer& events) {
  constexpr std::size_t mode_code_at = 5, mode_bytes = 8;
  const query last = last_query(events);
  sql_text made{last.text};
  if (last.text.empty()) return made;
  made.database = last.database;
  if (last.variables.size() > mode_code_at + mode_bytes && last.variables[mode_code_at] == 1)
    made.mode = little_endian(last.variables.substr(mode_code_at + 1, mode_bytes));
  return made;
}

// Behind an id and flags are the two names, each with its length before it and a zero behind it.
std::vector<mapped_table> mapped_tables(const abi::buffer& events) {
  constexpr std::size_t table_map_event = 19, fixed_bytes = 8;
  std::vector<mapped_table> all;
  each_event(events, [&](std::size_t type, std::string_view body) {
    if (type != table_map_event || body.size() < fixed_bytes) return;
    body.remove_prefix(fixed_bytes);
    const auto take_name = [&body]() -> std::string_view {
      if (body.empty()) return {};
      const std::string_view name = body.substr(1, little_endian(body.substr(0, 1)));
      body.remove_prefix(std::min(name.size() + 2, body.size()));
      return name;
    };
    const std::string_view database = take_name();
    all.push_back({database, take_name()});
  });
  return all;
}

std::string with_statement(const abi::buffer& events, std::string_view text,
                           std::optional<std::uint32_t> microseconds) {
  constexpr char microseconds_code = '\x80';
  constexpr std::size_t microseconds_bytes = 3, length_at = 9;
  const std::string_view all(static_cast<const char*>(events.bytes), events.size);
  const query last = last_query(events);
  if (last.text.empty()) return std::string(all);
  const auto begin = static_cast<std::size_t>(last.body.data() - all.data()) - event_head_bytes;
  std::string event(&all[begin], last.text.data());
  if (microseconds) {
    const std::size_t size = last.variables.size();
    const std::size_t variables_end = event_head_bytes + query_head_bytes + size;
    event.insert(variables_end, 1 + microseconds_bytes, microseconds_code);
    put_little_endian(event, variables_end + 1, microseconds_bytes, *microseconds);
    put_little_endian(event, event_head_bytes + variables_size_at, 2, size + 1 + microseconds_bytes);
  }
  event += text;
  put_little_endian(event, length_at, 4, event.size() + last.checksum_bytes);
  boost::crc_32_type checksum;
  checksum.process_bytes(event.data(), event.size());
  event.resize(event.size() + last.checksum_bytes);
  put_little_endian(event, event.size() - last.checksum_bytes, last.checksum_bytes, checksum.checksum());
  return std::string(all).replace(begin, event_head_bytes + last.body.size(), event);
}

}  // namespace hauberk::wsrep
