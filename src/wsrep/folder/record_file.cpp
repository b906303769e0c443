#include "wsrep/folder/record_file.hpp"

#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {
namespace {

using stream_list = google::protobuf::RepeatedPtrField<wire::Record::Stream>;

uuid uuid_of(const std::string& text) { return parse_uuid(text).value_or(uuid()); }

void encode(const std::vector<aborted_stream>& streams, stream_list& into) {
  for (const aborted_stream& stream : streams) {
    wire::Record::Stream& added = *into.Add();
    added.set_server(to_string(stream.server));
    added.set_transaction(stream.transaction);
  }
}

std::vector<aborted_stream> decode(const stream_list& from) {
  std::vector<aborted_stream> streams;
  for (const auto& stream : from) streams.push_back({uuid_of(stream.server()), stream.transaction()});
  return streams;
}

void encode(const rest_point& rest, wire::Record::Rest& into) {
  into.set_tables(rest.tables);
  into.set_last_message(rest.last_message);
  into.set_is_stop(rest.is_stop);
}

rest_point decode(const wire::Record::Rest& from) {
  return {from.tables(), from.last_message(), from.is_stop()};
}

void encode(const table_before& before, wire::Record::Table& into) {
  into.set_at(before.at);
  into.set_tables(before.tables);
  into.set_definition(before.definition);
  into.set_binary_log(before.binary_log);
  into.set_milliseconds(before.milliseconds);
  into.set_path(before.path);
  into.set_writer(before.writer);
}

table_before decode(const wire::Record::Table& from) {
  return {from.at(),           from.tables(), from.definition(), from.binary_log(),
          from.milliseconds(), from.path(),   from.writer()};
}

void encode(const open_change& open, wire::Record::Open& into) {
  into.set_at(open.at);
  into.set_tables(open.tables);
  into.set_reached(open.reached);
  into.set_is_over(open.is_over);
  if (!open.outcome) return;
  into.set_has_failed(open.outcome->has_failed);
  into.set_error(open.outcome->error);
}

open_change decode(const wire::Record::Open& from) {
  open_change open{from.at(), from.tables(), from.reached(), std::nullopt, from.is_over()};
  if (from.has_error()) open.outcome = {from.has_failed(), from.error()};
  return open;
}

}  // namespace

std::optional<node_record> record_file::load() const {
  const std::optional<std::string> content = file_.load();
  wire::Record from;
  if (!content || !from.ParseFromString(content->substr(0, content->rfind('.')))) return std::nullopt;
  node_record record{.generation = from.generation(),
                     .history = uuid_of(from.history()),
                     .lowest = from.lowest(),
                     .abandoned = static_cast<abandonment>(from.abandoned()),
                     .is_in_doubt = from.is_in_doubt(),
                     .is_unverified = from.is_unverified(),
                     .is_backup = from.is_backup(),
                     .is_restoring = from.is_restoring(),
                     .is_change_of_source = from.is_change_of_source(),
                     .aborted = decode(from.aborted()),
                     .void_streams = decode(from.void_streams()),
                     .members = {from.members().begin(), from.members().end()},
                     .has_lone_commits = from.has_lone_commits()};
  if (from.has_rest()) record.rest = decode(from.rest());
  if (from.has_change()) record.change = from.change();
  if (from.has_before()) record.before = decode(from.before());
  if (from.has_open()) record.open = decode(from.open());
  for (const std::string& server : from.servers()) record.servers.push_back(uuid_of(server));
  for (const auto& member : from.whole()) record.whole[member.name()] = member.weight();
  return record;
}

// A full stop ends the message, and blanks fill the sector: each DDL statement writes the record twice.
bool record_file::save(const node_record& record) const {
  wire::Record into;
  into.set_generation(record.generation);
  into.set_history(to_string(record.history));
  into.set_lowest(record.lowest);
  if (record.rest) encode(*record.rest, *into.mutable_rest());
  into.set_abandoned(static_cast<wire::Record::Abandonment>(record.abandoned));
  into.set_is_in_doubt(record.is_in_doubt);
  into.set_is_unverified(record.is_unverified);
  into.set_is_backup(record.is_backup);
  into.set_is_restoring(record.is_restoring);
  if (record.change) into.set_change(*record.change);
  into.set_is_change_of_source(record.is_change_of_source);
  if (record.before) encode(*record.before, *into.mutable_before());
  if (record.open) encode(*record.open, *into.mutable_open());
  for (const uuid& server : record.servers) into.add_servers(to_string(server));
  encode(record.aborted, *into.mutable_aborted());
  encode(record.void_streams, *into.mutable_void_streams());
  into.mutable_members()->Add(record.members.begin(), record.members.end());
  for (const auto& [name, weight] : record.whole) {
    wire::Record::Weight& member = *into.add_whole();
    member.set_name(name);
    member.set_weight(weight);
  }
  into.set_has_lone_commits(record.has_lone_commits);
  return file_.save_padded(into.SerializeAsString() + '.');
}

}  // namespace hauberk::wsrep
