// An event has a head of 19 bytes: time (4), type (1), server id (4), length (4), next position (4), flags
// (2).
#include "tool/admin/binlog_writer.hpp"

#include <boost/endian/conversion.hpp>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "base/format.hpp"
#include "tool/admin/server_message.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t head_bytes = 19, type_at = 4;
constexpr std::uint8_t query_event = 2, format_event = 15, xid_event = 16, event_types = 171;

std::string number(std::uint64_t value, std::size_t bytes) {
  boost::endian::native_to_little_inplace(value);
  return std::string(reinterpret_cast<const char*>(&value), sizeof value).substr(0, bytes);
}

}  // namespace

binlog_writer::binlog_writer(std::ostream& to) : to_(to) {
  to_ << "\xfe"
      << "bin";
  put_format();
}

void binlog_writer::put_event(std::uint8_t type, const std::string& body) {
  to_ << number(0, 4) << number(type, 1) << number(0, 4) << number(head_bytes + body.size(), 4)
      << number(0, 6) << body;
}

// It says how long the fixed part of each type is, and that events have no checksum.
void binlog_writer::put_format() {
  std::string version = "10.11.0-MariaDB", lengths(event_types, '\0');
  version.resize(50);
  const auto set_length = [&](std::initializer_list<std::size_t> types, int bytes) {
    for (const std::size_t type : types) lengths.at(type - 1) = static_cast<char>(bytes);
  };
  set_length({query_event, 165}, 13);  // statement, also compressed
  set_length({format_event}, 57 + event_types);
  set_length({19, 23, 24, 25, 166, 167, 168}, 8);  // table; rows, also compressed
  set_length({162}, 19);                           // GTID
  put_event(format_event,
            number(4, 2) + version + number(0, 4) + number(head_bytes, 1) + lengths + number(0, 5));
}

void binlog_writer::put_query(const std::string& text) {
  put_event(query_event, std::string(14, '\0') + text);
}

void binlog_writer::add(position_t at, std::span<const std::byte> payload, bool is_committed) {
  const std::optional<server_message> said = server_message::of(payload);
  if (!said || said->is_note()) return;
  if (!is_committed && said->fields.has_ddl())
    return;  // no ROLLBACK would undo DDL that may have been refused
  if (!is_committed || server_message::is_whole(said->fields.flags()))
    return put_transaction(at, said->events, is_committed);
  const auto stream = streams_.try_emplace({said->fields.server(), said->fields.transaction()}).first;
  stream->second.events += said->events;
  stream->second.last = at;
  if ((said->fields.flags() & server_message::ends) == 0) return;
  put_transaction(at, stream->second.events, true);
  streams_.erase(stream);
}

void binlog_writer::finish() {
  for (const auto& [name, one] : std::exchange(streams_, {})) put_transaction(one.last, one.events, true);
}

// A change of the schema brings a format of its own, and is no transaction.
void binlog_writer::put_transaction(position_t at, std::string_view events, bool is_committed) {
  if (events.size() < head_bytes) return;
  const std::string mark =
      is_committed ? ""
                   : fmt::format(" /* position {}: the file does not say whether this was committed */", at);
  const bool is_change = events[type_at] == format_event;
  if (!is_change || !is_committed) put_query("BEGIN" + mark);
  to_ << events;
  if (is_change) put_format();
  if (!is_committed)
    put_query("ROLLBACK" + mark);
  else if (!is_change)
    put_event(xid_event, number(at, 8));
}

}  // namespace hauberk::tool
