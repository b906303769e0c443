// Gathers findings from the options, the node's material (inspection/examine), this machine's clock, and the
// peers named (visit), prints each as it comes, and sums up.
#include "tool/doctor/doctor.hpp"

#include <sys/timex.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <iostream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "api/options/option_file.hpp"
#include "api/options/values.hpp"
#include "engine/history_file/history_opening.hpp"
#include "hauberk/config.hpp"
#include "inspection/digest.hpp"
#include "inspection/examine.hpp"
#include "tool/doctor/own_address.hpp"
#include "tool/doctor/server_settings.hpp"
#include "tool/doctor/visit.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/options.hpp"
#include "tool/own_policy.hpp"

namespace hauberk::tool {
namespace {

using json = nlohmann::ordered_json;
using tls::finding;
using tls::grade;

constexpr std::array grades = {"good", "warning", "bad"};

/// Prints and counts.
class report {
 public:
  explicit report(bool as_json) : json_(as_json) {}

  /// `is_obstacle`: if it is bad, the node cannot join.
  void add(const std::string& where, const finding& one, bool is_obstacle = true) {
    ++counts_[static_cast<std::size_t>(one.how)];
    has_obstacle_ = has_obstacle_ || (is_obstacle && one.how == grade::bad);
    const char* how = grades[static_cast<std::size_t>(one.how)];
    if (json_) {
      print({{"event", "check"},
             {"where", where},
             {"check", one.check},
             {"grade", how},
             {"expected", one.expected},
             {"got", one.got},
             {"change", one.change}});
      return;
    }
    std::string line = std::string(how) + std::string(9 - std::string(how).size(), ' ') +
                       (where == here ? "" : where + ": ") + one.check + ": ";
    if (one.how != grade::good && !one.expected.empty()) line += "expected " + one.expected + ", got ";
    line += one.got;
    if (!one.change.empty())
      line += (one.how == grade::good ? " (" : "; ") + one.change + (one.how == grade::good ? ")" : "");
    std::cout << line << '\n';
  }
  void add_policy(const std::string& text, const std::string& digest) {
    if (json_) return print({{"event", "policy"}, {"digest", digest}, {"text", text}});
    std::cout << "         policy, the same at all members; digest " << digest << '\n';
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) std::cout << "           " << line << '\n';
  }
  void sum_up() const {
    if (json_) {
      print({{"event", "summary"}, {"good", counts_[0]}, {"warning", counts_[1]}, {"bad", counts_[2]}});
      return;
    }
    const char* verdict = has_obstacle_     ? "as it is, this node cannot join"
                          : counts_[2] == 0 ? "this node can join"
                                            : "this node can join, but correct what is bad first";
    std::cout << counts_[0] << " good, " << counts_[1] << (counts_[1] == 1 ? " warning, " : " warnings, ")
              << counts_[2] << " bad: " << verdict << '\n';
  }
  [[nodiscard]] std::size_t bad() const { return counts_[2]; }

  static constexpr const char* here = "here";

 private:
  static void print(const json& what) {
    std::cout << what.dump(-1, ' ', false, json::error_handler_t::replace) << '\n';
  }

  bool json_;
  std::array<std::size_t, 3> counts_{};
  bool has_obstacle_ = false;
};

/// Certificates are judged by the clock: a wrong one makes good ones expired or not yet valid.
finding examine_clock(std::int64_t now) {
  timex about{};
  const std::string time = tls::date_words(now);
  if (::adjtimex(&about) == TIME_ERROR || (about.status & STA_UNSYNC) != 0)
    return {grade::warning, "clock", "a clock that a time service keeps", time + ", kept by none",
            "run one (chrony, systemd-timesyncd); certificates are judged by this clock"};
  return {grade::good, "clock", {}, time + ", kept by a time service"};
}

/// The group's policy, where the state file has it, goes before the options.
void examine_policy(const own_policy& by, const std::string& folder, report& into) {
  if (!by.unread.empty())
    into.add(report::here, {grade::warning, "state", "to read the group's policy from the state file",
                            by.unread, "run this as the node's user"});
  if (by.number == 0) return;
  const std::string whose = "the group's, number " + std::to_string(by.number) + ", from " + folder;
  if (by.problem)
    return into.add(report::here, {grade::bad, "policy", whose, by.problem->text,
                                   "correct that, or set the options that it names at all nodes"});
  into.add(report::here,
           {grade::good,
            "policy",
            {},
            whose + (by.difference.empty()
                         ? ""
                         : "; the options differ from it ('there' is the group): " + by.difference)});
}

void examine_options(const config::values& values, report& into) {
  for (std::size_t i = 0; i < values.notes.size(); ++i) {
    if (i < values.mistakes)
      into.add(report::here, {grade::bad, "options", {}, values.notes[i], "correct it"}, false);
    else
      into.add(report::here,
               {grade::warning, "options", "only options that have an effect", values.notes[i], "remove it"});
  }
}

void examine_history(const config::values& values, report& into) {
  if (values.history_dir.empty()) return;
  const auto warnings =
      engine::check_history_keys(values.history_dir + "/" + values.history_name, values.encryption);
  if (!warnings) return into.add(report::here, {grade::bad, "history", {}, warnings.error().text});
  for (const std::string& line : *warnings) into.add(report::here, {grade::warning, "history", {}, line});
  if (values.encryption.is_on)
    into.add(report::here,
             {grade::good, "history", {}, "encrypted with the key in " + values.encryption.key_file});
}

void examine_here(const config& options, const own_policy& by, std::int64_t now, report& into) {
  const config::values& values = options.inside();
  examine_policy(by, values.is_server ? values.state_dir : "node.state_dir", into);
  if (!by.common.is_encrypted) {
    into.add(report::here, {grade::warning, "encryption", "socket.ssl=yes",
                            "socket.ssl=no: everybody on the network path can read and change messages",
                            "give certificates: hauberk certs"});
    return;
  }
  for (const finding& one : tls::examine(by.common.security, values.name, now)) into.add(report::here, one);
  into.add(report::here, examine_clock(now));
}

/// If the file is one of a MariaDB server. A pipe has nothing left when it is read again.
void examine_server_file(const config::values& values, const std::string& path, report& into) {
  if (!values.is_server || values.arbitrator || path.empty()) return;
  const auto lines = options::read_option_file(path, base::options::server_lines::all);
  const auto names_provider = [](const base::options::assignment& one) {
    return one.key == "wsrep_provider";
  };
  if (!lines || std::ranges::none_of(*lines, names_provider)) return;
  for (const finding& one : examine_server(*lines)) into.add(report::here, one);
}

/// All of gmcast.peers. One that is not there is no fault: the group may be about to start.
void ask_configured(const config::values& node, visitor who, report& into) {
  who.may_meet_itself = true;
  for (const std::string& peer : node.peers) {
    if (is_own_address(node, peer)) {
      into.add(peer, {grade::good, "reach", {}, "this node's own address"});
      continue;
    }
    for (finding& one : visit(who, peer)) {
      if (one.check == "reach" && one.how == grade::bad) {
        one.how = grade::warning;
        one.change = "nothing, if it is not started yet; else " + one.change;
      }
      into.add(peer, one);
    }
  }
}

}  // namespace

int run_doctor(const doctor_request& what) {
  const auto options = read_options(what.config_file, what.options);
  if (!options) return logger("info").said(exit_code_of(options.error().code), options.error().text);
  const std::int64_t now = std::time(nullptr);
  const config::values& values = options->inside();
  report all(what.json);
  own_policy by = own_policy_of(*options, values.state_dir);
  // Where the group encrypts by now, what the options say of certificates has an effect.
  const auto as_group = by.common.is_encrypted && !values.encrypted
                            ? read_options(what.config_file, what.options, "socket.ssl=yes")
                            : options;
  examine_options((as_group ? *as_group : *options).inside(), all);
  examine_here(*options, by, now, all);
  examine_history(values, all);
  examine_server_file(values, what.config_file, all);
  const std::size_t bad_here = all.bad();
  if (!by.problem) {
    const visitor who = visitor_of(*options, std::move(by), now);
    all.add_policy(who.mine.policy_text, who.mine.policy_digest);
    for (const std::string& peer : what.peers)
      for (const finding& one : visit(who, peer)) all.add(peer, one);
    if (what.peers.empty()) ask_configured(values, who, all);
  } else {
    for (const std::string& peer : what.peers)
      all.add(peer,
              {grade::warning, "reach", "to ask it", "not asked: a node does not start with these options",
               "correct what is bad here, then ask again"});
  }
  all.sum_up();
  if (bad_here > 0) return bad_material;
  return all.bad() > 0 ? not_admitted : done;
}

}  // namespace hauberk::tool
