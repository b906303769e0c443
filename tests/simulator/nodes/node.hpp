// A machine with a member of the group, as its operator and its service manager see it. An arbitrator runs
// here; MariaDB and services derive from it.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "hauberk/log.hpp"
#include "proto/wsrep.pb.h"
#include "simulator/nodes/cluster.hpp"
#include "simulator/nodes/system/machine.hpp"

namespace hauberk::simulator::nodes {

/// What the operator says for one start.
struct start_order {
  bool bootstraps = false;
  bool forces = false;                ///< also bootstraps
  bool is_restored = false;           ///< `pc.restored=yes`
  bool lacks_position = false;        ///< MariaDB's unit does not run `--wsrep-recover`
  bool fails_recovery = false;        ///< and the server cannot do that itself either
  bool cannot_alter = false;          ///< it has no room to rebuild a table
  bool cannot_apply = false;          ///< it may not read the folder of a database
  bool cannot_open = false;           ///< MariaDB waits for a lock on its files
  bool lists_no_peers = false;        ///< as with `wsrep_cluster_address=gcomm://`
  recovered_position old_position{};  ///< a `wsrep_start_position` that is left in the options; nil: none
  std::string option{};               ///< one more, which begins with a semicolon
};

inline constexpr const char* record_name = "hauberk.record.gvwstate.dat";
/// The provider's record in the content of that file; an empty one if there is none.
[[nodiscard]] inline wsrep::wire::Record record_in(const std::optional<std::string>& file) {
  const std::string text = file.value_or(""), content = text.substr(text.find('\n') + 1);
  wsrep::wire::Record record;
  return record.ParseFromString(content.substr(0, content.rfind('.'))) ? record : wsrep::wire::Record();
}

/// A grastate.dat, as operators of Galera make it for a backup.
inline std::string written_by_hand(const recovered_position& at) {
  return "uuid: " + to_string(at.history) + "\nseqno: " + std::to_string(at.position);
}

/// Of the history file. They may differ from node to node, and from start to start.
struct file_options {
  static constexpr std::uint64_t keys = 2;

  const char* size = nullptr;     ///< null: that of the cluster
  std::uint64_t key = 0;          ///< from 1; 0: no encryption
  bool names_all_keys = false;    ///< so the file opens whichever it has
  bool has_other_policy = false;  ///< not of that file: an option that has to be the same at all nodes
  bool has_third_policy = false;  ///< another such option

  /// Begins with a semicolon. The files that it names exist then.
  [[nodiscard]] std::string text() const;
};

class node : public machine {
 public:
  node(cluster& its_cluster, bool is_only_arbitrator);

  cluster& group;
  std::string name;
  const bool is_arbitrator;
  file_options history_options;
  /// The warnings and errors of its last process.
  std::vector<std::string> complaints;

  /// Does nothing while it is up.
  void start(const start_order& how = {});
  /// SIGTERM.
  void terminate();
  /// From its process. A service manager starts it again, unless it has ended with an error.
  [[noreturn]] void exit(bool is_error);
  void log(log_level level, const std::string& text);
  void say(const std::string& text) const { time.say(name, text); }
  void reach(moment what) const;

  [[nodiscard]] bool has_complained_of(std::string_view words) const;
  /// Its name on the disk.
  [[nodiscard]] std::string history_file() const;
  /// It is primary, and takes clients.
  [[nodiscard]] bool serves();
  [[nodiscard]] bool is_told_to_stop() const { return is_told_to_stop_; }
  [[nodiscard]] bool has_failed() const { return has_failed_; }
  /// What its program keeps outside of the library's files.
  [[nodiscard]] virtual tables& data() = 0;
  /// While it is down.
  virtual void replace_data(const tables& by) = 0;
  /// Starts one that reads or writes, if it takes clients.
  virtual void run_client() = 0;
  [[nodiscard]] virtual bool has_client() = 0;
  /// A program may serve while it still applies what it has missed. Then a client waits for that.
  virtual void await_backlog() {}
  /// At a MariaDB server that runs.
  virtual void set_option(const std::string& /*text*/) {}
  /// MariaDB applies nothing for so long.
  virtual void stall(duration /*span*/) {}

 protected:
  /// For a program that calls the library itself.
  [[nodiscard]] std::string options_of_program(const start_order& how) const;
  [[nodiscard]] std::stop_token stop_token() const { return stop_.get_token(); }

  virtual void start_program(process& in, const start_order& how) = 0;
  /// `stop_token` tells it, too.
  virtual void terminate_program() {}
  [[nodiscard]] virtual bool takes_clients() = 0;

 private:
  void arbitrate(const std::string& option);

  std::stop_source stop_;
  bool has_failed_ = false, is_told_to_stop_ = false;
};

}  // namespace hauberk::simulator::nodes
