#include "wsrep/folder/statement_file.hpp"

#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {

std::optional<saved_statement> statement_file::load(position_t at) const {
  const std::optional<std::string> content = file_.load();
  wire::Statement said;
  if (!content || !said.ParseFromString(*content) || said.position() != at) return std::nullopt;
  saved_statement made{said.position(), said.events(), {said.closed().begin(), said.closed().end()}};
  made.settings.insert(said.settings().begin(), said.settings().end());
  if (!said.path().empty())
    made.table = table_before{.definition = said.definition(),
                              .binary_log = said.binary_log(),
                              .milliseconds = said.milliseconds(),
                              .path = said.path(),
                              .writer = said.writer()};
  return made;
}

bool statement_file::save(const saved_statement& one) const {
  wire::Statement made;
  made.set_position(one.at);
  made.set_events(one.events);
  made.mutable_closed()->Add(one.closed.begin(), one.closed.end());
  made.mutable_settings()->insert(one.settings.begin(), one.settings.end());
  if (one.table) {
    made.set_path(one.table->path);
    made.set_definition(one.table->definition);
    made.set_binary_log(one.table->binary_log);
    made.set_milliseconds(one.table->milliseconds);
    made.set_writer(one.table->writer);
  }
  return file_.save(made.SerializeAsString());
}

}  // namespace hauberk::wsrep
