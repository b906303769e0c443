#include "wsrep/server/own_recovery.hpp"

#include <charconv>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {
namespace {

/// `UUID:SEQNO`, and with `wsrep_gtid_mode` a comma and the GTID. Empty if the output has none.
std::string position_in(const std::string& output) {
  constexpr std::string_view mark = "WSREP: Recovered position: ";
  const std::size_t at = output.rfind(mark);
  if (at == std::string::npos) return {};
  const std::size_t begin = at + mark.size();
  return output.substr(begin, output.find_first_of(" \n", begin) - begin);
}

std::optional<recovered_position> parse_position(std::string_view text) {
  const std::size_t colon = text.find(':');
  const auto history = parse_uuid(text.substr(0, colon));
  if (!history || colon == std::string_view::npos) return std::nullopt;
  abi::gtid read{to_abi(*history), abi::no_seqno};
  std::from_chars(text.data() + colon + 1, text.data() + text.size(), read.position);
  return from_abi(read);
}

/// Later errors only follow from the first. One about an option file comes before the log has its form.
/// Without its level, which tools would take for that of our line.
std::string first_error_in(const std::string& output) {
  constexpr std::string_view level = "[ERROR] ";
  const std::size_t marked = output.find(level);
  const std::size_t at = marked == std::string::npos ? 0 : marked + level.size();
  return output.substr(at, output.find('\n', at) - at);
}

// From 3 on InnoDB keeps the locks of what a crash has left open. An applier would wait for them for ever,
// and so would a shutdown.
void refuse_forced_recovery(unsigned long level) {
  constexpr unsigned long without_rollback = 3;
  if (level < without_rollback) return;
  throw std::runtime_error(
      "with innodb_force_recovery=" + std::to_string(level) +
      " this server cannot apply the cluster's transactions. To read its data, start it with --wsrep-on=OFF. "
      "To join the cluster, remove that option");
}

/// InnoDB has no variables before it has begun, so the output of the recovery has to tell.
unsigned long forced_recovery_in(const std::string& output) {
  constexpr std::string_view mark = "innodb_force_recovery is set to ";
  unsigned long level = 0;
  if (const std::size_t at = output.find(mark); at != std::string::npos)
    std::from_chars(output.data() + at + mark.size(), output.data() + output.size(), level);
  return level;
}

}  // namespace

own_recovery recover_position(abi::log_call log, bool may_have_crashed,
                              const std::optional<recovered_position>& given) {
  const server_exports names{os::find_symbol};
  if (!names.is_mariadb || names.sst_method == nullptr) return {};
  // Transactions are prepared out of order, so the position of the last one would cover a gap.
  constexpr unsigned long commit_all_prepared = 1;
  if (names.recovery_guess != nullptr && *names.recovery_guess == commit_all_prepared)
    throw std::runtime_error(
        "tc_heuristic_recover=COMMIT can commit a transaction without those before it. Use ROLLBACK: the "
        "cluster then brings these transactions again");
  const auto say = [log](abi::log_level level, const std::string& text) {
    if (log != nullptr) log(level, text.c_str());
  };
  const auto conclude = [&](const std::optional<recovered_position>& found) {
    if (given && given != found)
      say(abi::log_warning,
          "wsrep_start_position is not the position of the tables, and is ignored: remove it from the "
          "options");
    return own_recovery{.position = found, .has_none = !found};
  };
  // As with wsrep_sst_method=mysqldump or skip, and at SET GLOBAL wsrep_on=ON.
  if (names.are_tables_open()) {
    if (const void* const level = names.value(names.variable("innodb_force_recovery")))
      refuse_forced_recovery(*static_cast<const unsigned long*>(level));
    if (names.position_in_tables == nullptr) return {};
    return conclude(from_abi(names.position_in_tables()));
  }

  say(abi::log_info,
      given ? "this server runs itself with --wsrep-recover to compare wsrep_start_position with its tables"
            : "wsrep_start_position has no position: this server runs itself with --wsrep-recover to read "
              "that from its tables");
  std::vector<std::string> arguments{"--wsrep-recover", "--skip-networking", "--skip-log-error"};
  arguments.emplace_back("--loose-skip-silent-startup");           // which would hide the position
  arguments.emplace_back("--loose-innodb-undo-log-truncate=OFF");  // see undo_watch.cpp
  // Each run with the binary log begins a new file. But without it the last commits before a crash would be
  // rolled back, and grastate.dat may have been replaced since that crash.
  if (!may_have_crashed && !is_binary_log_open(names.binary_log_index()))
    arguments.emplace_back("--skip-log-bin");
  // Its shutdown can wait for ever for the purge of a table with an index on a virtual column. By then InnoDB
  // has long written what the recovery has committed.
  constexpr std::chrono::seconds patience{20};
  const auto output = os::run_own_program(arguments, "Recovered position:", patience);
  if (!output) {
    say(abi::log_info, "this server was told to stop before it had joined its cluster, and ends");
    os::end_with(0);
  }
  refuse_forced_recovery(forced_recovery_in(*output));
  const std::string text = position_in(*output);
  if (text.empty() && names.recovery_guess != nullptr && *names.recovery_guess != 0)
    throw std::runtime_error(
        "with tc_heuristic_recover MariaDB only recovers its tables, and ends. Remove that option, and start "
        "this server again");
  if (text.empty() && given) {
    say(abi::log_warning,
        "this server goes by wsrep_start_position until it has opened its tables, because mariadbd "
        "--wsrep-recover has failed under the server's account: " +
            first_error_in(*output));
    return {.is_unchecked = true};
  }
  if (text.empty()) {
    const std::string failure =
        "the position of its tables is not known, because mariadbd --wsrep-recover has failed under the "
        "server's account: " +
        first_error_in(*output) +
        ". Remove that cause, or run that command yourself and start the server with "
        "--wsrep-start-position=UUID:SEQNO";
    if (!may_have_crashed) return {.failure = failure, .is_unchecked = true};
    say(abi::log_warning, "this server can only take a copy from a running cluster: " + failure);
    return {.failure = failure};
  }
  const std::optional<recovered_position> found = parse_position(text);
  say(abi::log_info, found ? "the tables are at " + text : "the tables have no position");
  if (!found) return conclude(found);
  // The server has allocated this variable, and frees it at its end.
  if (names.gtids.start_position != nullptr && names.copy_text != nullptr && names.free_text != nullptr)
    names.free_text(std::exchange(*names.gtids.start_position, names.copy_text(0, text.c_str(), 0)));
  if (names.gtids.take_position != nullptr) names.gtids.take_position(text.c_str());
  return conclude(found);
}

}  // namespace hauberk::wsrep
