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

/// Before the text are 13 bytes, the session's variables, and the default database with a zero.
std::string_view text_of_query(std::string_view body, std::size_t checksum_bytes) {
  constexpr std::size_t fixed_bytes = 13;
  if (body.size() < fixed_bytes) return {};
  const std::size_t database_bytes = little_endian(body.substr(8, 1)) + 1;
  const std::size_t begin = fixed_bytes + little_endian(body.substr(11, 2)) + database_bytes;
  if (body.size() < begin + checksum_bytes) return {};
  return body.substr(begin, body.size() - begin - checksum_bytes);
}

struct query {
  std::string_view body, text;
  std::size_t checksum_bytes = 0;
};

// The event that describes the format ends with the kind of the checksums, and with room for its own.
query last_query(const abi::buffer& events) {
  constexpr std::size_t crc_bytes = 4;
  std::size_t checksum_bytes = 0;
  query last;
  each_event(events, [&](std::size_t type, std::string_view body) {
    if (type == format_event && body.size() > crc_bytes)
      checksum_bytes = body[body.size() - crc_bytes - 1] == 1 ? crc_bytes : 0;
    if (type == query_event) last = {body, text_of_query(body, checksum_bytes), checksum_bytes};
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

std::string_view last_statement(const abi::buffer& events) { return last_query(events).text; }

std::string_view last_default_database(const abi::buffer& events) {
  const query last = last_query(events);
  if (last.text.empty()) return {};
  const std::size_t size = little_endian(last.body.substr(8, 1));
  const auto text_at = static_cast<std::size_t>(last.text.data() - last.body.data());
  return last.body.substr(text_at - size - 1, size);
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

std::string without_last_statement(const abi::buffer& events) {
  constexpr std::string_view nothing = "DO 0";
  const std::string_view all(static_cast<const char*>(events.bytes), events.size);
  const auto offset_of = [&](std::string_view part) {
    return static_cast<std::size_t>(part.data() - all.data());
  };
  std::string made(all);
  const query last = last_query(events);
  if (last.text.size() < nothing.size()) return made;
  std::string blank(nothing);
  blank.resize(last.text.size(), ' ');
  made.replace(offset_of(last.text), blank.size(), blank);

  const std::size_t begin = offset_of(last.body) - event_head_bytes,
                    end = offset_of(last.text) + blank.size();
  boost::crc_32_type checksum;
  checksum.process_bytes(&made[begin], end - begin);
  for (std::size_t i = 0; i < last.checksum_bytes; ++i)
    made[end + i] = static_cast<char>(checksum.checksum() >> (8 * i));
  return made;
}

}  // namespace hauberk::wsrep
