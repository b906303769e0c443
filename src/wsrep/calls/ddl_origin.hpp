// A client's DDL at its own server, which runs it first and decides whether the others do (../ddl.md). For
// that client's thread.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "wsrep/node/node.hpp"
#include "wsrep/server/ddl_kind.hpp"

namespace hauberk::wsrep {

/// The statement of the calling thread's client ends with this error, also if it has succeeded here.
void tell_client(const server_exports& names, const std::string& error);

/// Before a statement with these keys is sent. False: it would make the servers differ, and its client is
/// told.
[[nodiscard]] bool may_send(const server_exports& names, const sql_text& statement,
                            std::span<const abi::key> keys);

/// All servers wait for the origin from the statement's position on, so it is sent only once this server has
/// nearly caught up. And only once no other DDL is open, which leaves moments for a backup to begin.
[[nodiscard]] bool await_turn_to_send(node& shell);

class ddl_origin {
 public:
  /// Before it is sent. It fills the write set and `transaction::ddl`.
  ddl_origin(node& shell, transaction& ddl, std::span<const abi::key> keys, const abi::buffer& events);

  /// In its turn, before it runs. False: it is refused, and no server runs it.
  [[nodiscard]] bool may_run();
  /// In place of that, at any time: no server runs it.
  void cancel();
  /// From now on the others may run it, too, if it takes long.
  void start_timer();
  /// Right after it has run: tells the others what to do. True if it has surely left no trace here.
  [[nodiscard]] bool decide(ddl_outcome& outcome);

 private:
  [[nodiscard]] bool has_table(const table_name& name) const;
  [[nodiscard]] bool names_only_logs() const;
  [[nodiscard]] std::string why_refused();
  /// Differs once the statement has had an effect. Nothing if it cannot be read.
  [[nodiscard]] std::optional<std::string> fingerprint() const;
  [[nodiscard]] std::optional<bool> has_had_effect(bool has_failed) const;

  node& node_;
  const server_exports& names_;
  transaction& ddl_;
  std::vector<table_name> keys_;  // a database has no table
  std::string events_;
  sql_text statement_;  // within those
  ddl_kind kind_;
  std::optional<std::string> before_;
  bool may_meet_streams_ = false;
  std::optional<os::watch> timer_;
};

}  // namespace hauberk::wsrep
