// `hauberk doctor`: says of each check whether it is good, what was expected and got, and what to change. It
// gathers findings from the options, the node's material (inspection/examine), the clock, the node if it runs
// (in_force), the peers (visit) and the group (monitor/model). It prints the worst first, and sums up.
#include <sys/timex.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <ctime>
#include <filesystem>
#include <iostream>

#include "api/options/values.hpp"
#include "base/format.hpp"
#include "engine/history_file/history_opening.hpp"
#include "engine/ram_disks.hpp"
#include "hauberk/config.hpp"
#include "inspection/examine.hpp"
#include "tool/admin/absent_peers.hpp"
#include "tool/admin/server_folder.hpp"
#include "tool/client/request.hpp"
#include "tool/commands.hpp"
#include "tool/doctor/checks.hpp"
#include "tool/doctor/own_address.hpp"
#include "tool/doctor/visit.hpp"
#include "tool/exit_codes.hpp"
#include "tool/json_line.hpp"
#include "tool/log.hpp"
#include "tool/monitor/model/one_look.hpp"
#include "tool/options.hpp"
#include "tool/own_policy.hpp"

namespace hauberk::tool {
namespace {

using tls::finding;
using tls::grade;

constexpr std::array grades = {"good", "warning", "bad"};
constexpr const char* arbitrator_account = "hauberk";  ///< the user of the package's service

std::string with_full_stop(std::string text) {
  while (text.ends_with(' ')) text.pop_back();
  if (!text.ends_with('.') && !text.ends_with('?')) text += '.';
  return text;
}

/// What follows the name of the check. Unless the finding is good, these are sentences: what is wrong, and
/// then what to do. The first keeps its small letter, since it may begin with a name.
std::string sentences_of(const finding& one) {
  if (one.how == grade::good) return one.change.empty() ? one.got : one.got + " (" + one.change + ")";
  std::string problem = with_full_stop(one.problem.empty() ? one.got : one.problem);
  if (one.change.empty()) return problem;
  const auto capital = static_cast<char>(std::toupper(static_cast<unsigned char>(one.change.front())));
  return problem + ' ' + with_full_stop(capital + one.change.substr(1));
}

/// Prints and counts. Text waits for `sum_up`, so that the worst comes first.
class report {
 public:
  explicit report(bool as_json) : json_(as_json) {}

  /// `is_obstacle`: if it is bad, the node cannot join.
  void add(const std::string& where, const finding& one, bool is_obstacle = true) {
    ++counts_[static_cast<std::size_t>(one.how)];
    is_bad_here_ = is_bad_here_ || (where == here && one.how == grade::bad);
    has_obstacle_ = has_obstacle_ || (is_obstacle && one.how == grade::bad);
    if (one.check == "greeting" && one.how == grade::good) greeted_.push_back(where);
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
    const std::string line =
        fmt::format("{:9}{}{}: {}\n", how, where == here ? "" : where + ": ", one.check, sentences_of(one));
    const bool is_about_group = where == of_group && one.how != grade::good;
    (is_about_group ? group_lines_ : lines_.at(static_cast<std::size_t>(one.how))) += line;
  }
  void add_policy(const std::string& text, const std::string& digest) {
    if (json_) return print({{"event", "policy"}, {"digest", digest}, {"text", text}});
    policy_ = "         policy, the same at all members; digest " + digest + '\n';
    for (const std::string_view line : base::split(text, '\n'))
      policy_ += fmt::format("           {}\n", line);
  }
  /// A check that could not be made is neither good nor a fault.
  void add_remark(const std::string& text) {
    if (json_) return print({{"event", "not_checked"}, {"text", text}});
    remarks_ += "         " + text + '\n';
  }
  /// What the last line says of the group. The first one counts.
  void note_trouble_of_group(const std::string& title) {
    if (trouble_of_group_.empty()) trouble_of_group_ = title;
  }
  void add_comparison(const comparison_with_node& made) {
    for (const finding& one : made.all) add(running, one);
    is_compared_ = made.is_complete;
    has_differences_ = made.differences > 0;
  }
  /// What the last line says instead of "this node can join".
  void doubt(std::string verdict) { doubt_ = std::move(verdict); }
  void sum_up(bool is_running) const {
    if (json_) {
      print({{"event", "summary"},
             {"good", counts_[0]},
             {"warning", counts_[1]},
             {"bad", counts_[2]},
             {"compared", is_compared_}});
      return;
    }
    const bool has_been_asked = is_running || !greeted_.empty();
    const std::string verdict = has_obstacle_     ? "this node cannot join until you correct what is bad"
                                : !doubt_.empty() ? doubt_
                                : counts_[2] != 0 ? "this node can join, but correct what is bad first"
                                : has_been_asked
                                    ? "this node can join"
                                    : "this node's own files allow it to join, but no peer could be asked";
    std::cout << lines_[2] << group_lines_ << lines_[1] << remarks_ << lines_[0] << policy_ << counts_[0]
              << " good, " << counts_[1] << (counts_[1] == 1 ? " warning, " : " warnings, ") << counts_[2]
              << " bad: " << verdict
              << (has_differences_ ? "; the running node does not use all of these settings" : "")
              << (trouble_of_group_.empty() ? "" : "; the group is not well: " + trouble_of_group_) << '\n';
  }
  /// The peers that accept this node, and therefore have its policy.
  [[nodiscard]] std::vector<std::string> greeted() const { return greeted_; }
  [[nodiscard]] int code() const {
    return is_bad_here_ ? bad_material : counts_[2] > 0 ? not_admitted : done;
  }

  static constexpr const char* here = "here";
  static constexpr const char* running = "running";
  static constexpr const char* of_group = "group";

 private:
  static void print(const json& what) { std::cout << json_line(what); }

  bool json_;
  std::array<std::size_t, 3> counts_{};
  bool has_obstacle_ = false, is_bad_here_ = false;
  bool is_compared_ = false, has_differences_ = false;  // with the running node
  std::array<std::string, 3> lines_;                    ///< for each grade
  std::string group_lines_, remarks_, policy_, doubt_, trouble_of_group_;
  std::vector<std::string> greeted_;
};

/// Certificates are judged by the clock: a wrong one makes good ones expired or not yet valid.
finding examine_clock(std::int64_t now) {
  timex about{};
  const std::string time = tls::date_words(now);
  if (::adjtimex(&about) == TIME_ERROR || (about.status & STA_UNSYNC) != 0)
    return tls::warning(
        "clock", "no time service sets this clock, which says " + time,
        "run chrony or systemd-timesyncd, since this clock decides whether a certificate is valid");
  return tls::good("clock", time + ", kept by a time service");
}

/// The group's policy, where the state file has it, goes before the options.
void examine_policy(const own_policy& by, const std::string& folder, report& into) {
  if (!by.unread.empty())
    into.add(report::here, {grade::warning, "state", "to read the group's policy from the state file",
                            by.unread, "run this command with sudo, or as the node's user",
                            "the group's policy cannot be read from the state file: " + by.unread});
  if (by.number == 0) return;
  const std::string whose = "the group's, number " + std::to_string(by.number) + ", from " + folder;
  if (by.problem)
    return into.add(
        report::here,
        {grade::bad, "policy", whose, by.problem->text, "correct that, or set those options at all nodes",
         fmt::format("this node cannot follow the group's policy (number {}, from {}): {}", by.number, folder,
                     by.problem->text)});
  const std::string lead = "; the options ('here') differ from the group's policy ('there'): ";
  into.add(report::here, tls::good("policy", by.difference.empty() ? whose : whose + lead + by.difference));
}

void examine_options(const config::values& values, report& into) {
  for (std::size_t i = 0; i < values.notes.size(); ++i) {
    if (i < values.mistakes)
      into.add(report::here, {grade::bad, "options", {}, values.notes[i], "correct the options"}, false);
    else
      into.add(report::here, {grade::warning, "options", "only options that have an effect", values.notes[i],
                              "remove the option if you do not need it"});
  }
}

void examine_history(const config::values& values, report& into) {
  std::error_code problem;
  const bool lacks_folder =
      !values.is_server && !values.state_dir.empty() &&
      std::filesystem::status(values.state_dir, problem).type() == std::filesystem::file_type::not_found;
  if (lacks_folder)
    return into.add(report::here, {grade::bad,
                                   "node.state_dir",
                                   {},
                                   values.state_dir + " does not exist",
                                   "create that folder, and let the node's user write to it"});
  if (values.history_dir.empty()) return;
  const auto warnings =
      engine::check_history_keys(values.history_dir + "/" + values.history_name, values.encryption);
  if (!warnings) return into.add(report::here, {grade::bad, "history", {}, warnings.error().text});
  for (const std::string& line : *warnings) into.add(report::here, tls::warning("history", line));
  if (values.encryption.is_on)
    into.add(report::here, tls::good("history", "encrypted with the key in " + values.encryption.key_file));
}

// Without the position of the tables, only what the other files show is found.
void examine_data_folder(const config& options, report& into) {
  const wsrep::data_verdict verdict = server_folder(options, std::nullopt, false).verdict();
  if (verdict.is != wsrep::data_verdict::kind::unverified)
    return into.add_remark(
        "the position of the tables was not checked: `hauberk position --recovered` does that");
  into.add(report::here, {grade::warning, "data directory", "files that fit together", verdict.reason(),
                          "put the right files back, or let this server take an SST at its next start",
                          "the tables of this server are unverified"});
}

void examine_here(const config& options, const own_policy& by, std::int64_t now, report& into) {
  const config::values& values = options.inside();
  examine_policy(by, values.is_server ? values.state_dir : "node.state_dir", into);
  if (!by.common.is_encrypted) {
    into.add(report::here,
             {grade::warning, "encryption", "socket.ssl=yes",
              "socket.ssl=no: everybody on the network path can read and change messages",
              "make certificates with `hauberk certs --ca --node NAME...`, and set socket.ssl=yes",
              "the links are not encrypted (socket.ssl=no), so everybody on the network path "
              "can read and change messages"});
    return;
  }
  for (const finding& one : tls::examine(by.common.security, values.name, now)) into.add(report::here, one);
  into.add(report::here, examine_clock(now));
}

/// If the file is one of a MariaDB server.
server_findings examine_server_file(const config::values& values, const std::string& path, bool is_durable,
                                    report& into) {
  if (!values.is_server || values.arbitrator) return {};
  const auto lines = all_server_lines(path);
  if (std::ranges::find(lines, "wsrep_provider", &base::options::assignment::key) == lines.end()) return {};
  server_findings server = examine_server(lines, path, values.bootstraps(), is_durable);
  for (const finding& one : server.all) into.add(report::here, one);
  for (const my_cnf::flaw& one : flaws_of(path))
    into.add(report::here, {one.may_be_meant ? grade::warning : grade::bad, "my.cnf",
                            "files that the server reads whole", one.what, one.change, one.problem});
  if (server.bootstraps)
    into.doubt("with these settings, this node tries to bootstrap a cluster instead of joining one");
  if (!server.missing.empty())
    into.doubt("this node cannot join, unless its command line sets " + base::join(server.missing, ", "));
  return server;
}

/// Root can read files that the service of a server or an arbitrator cannot.
void examine_account(const config::values& values, const std::string& path, const server_findings& server,
                     report& into) {
  const auto of_service = file_of_service();
  std::error_code unknown;
  const bool is_service = of_service && std::filesystem::equivalent(path, *of_service, unknown);
  if (!is_service && !values.is_server && !values.arbitrator) return;
  const std::string account = is_service               ? arbitrator_account
                              : server.account.empty() ? owner_of(values.state_dir)
                                                       : server.account;
  const tls::settings& security = values.security;
  std::vector<std::string> files = server.files;
  files.insert(files.end(), {path, security.cert_file, security.key_file, security.ca_file, security.crl_file,
                             security.password_file});
  if (values.encryption.is_on) files.push_back(values.encryption.key_file);
  for (const finding& one : examine_access(account, files)) into.add(report::here, one);
}

/// A server that goes by its host name adds a suffix if that name is taken.
bool may_be_renamed(const config& options) {
  const config::values& node = options.inside();
  return node.is_server && options.given().find("node.name = ") == std::string::npos &&
         (!node.encrypted || node.security.identity == "ca");
}

engine::durable_places places_of(const config::values& values, const server_findings& server) {
  engine::durable_places places{"", values.state_dir, server.data_folders};
  // A server works in its datadir.
  const std::filesystem::path base = server.data_folders.empty() ? "" : server.data_folders.front();
  if (!values.history_dir.empty()) places.history_file = base / values.history_dir / values.history_name;
  return places;
}

/// A running node may be durable although its options are not, and may have its files elsewhere.
void examine_durable_files(const engine::durable_places& places, bool is_durable, running_node node,
                           report& into) {
  if (!is_durable && !replica::wants_durability(node.greeting.policy_text)) return;
  const auto warn_of_ram_disks = [&](const char* where, const engine::durable_places& among) {
    const auto found = engine::find_ram_disks(among);
    for (const engine::ram_disk_use& one : found)
      into.add(where,
               tls::warning("disk", one.what, one.remedy + ", or a power cut can lose acknowledged commits"));
    return !found.empty();
  };
  if (warn_of_ram_disks(report::here, places)) return;
  warn_of_ram_disks(report::running,
                    {node.facts[engine::fact::history_file], node.facts[engine::fact::state_dir], {}});
}

void examine_running(const config& options, const running_node& node, const server_findings& server,
                     report& into) {
  if (node.is == running_node::state::absent)
    return into.add_remark("not compared with a running node: " + node.why);
  into.add_comparison(compare_with_node(options, node));
  if (server.has_allow_list)
    into.add_remark("not compared: wsrep_allowlist; the server uses its table mysql.wsrep_allowlist");
}

/// Whether this process is the one that listens where these options say, seen from this machine.
std::optional<bool> runs_here(const config& options, const uuid& process) {
  const auto own = asking_with(options, "");
  if (!own || own->address.ends_with(":0")) return std::nullopt;
  auto line = caller::dial(own->address, own->who.dial_patience);
  if (!line) return line.error().code == errc::refused ? std::optional(false) : std::nullopt;
  const auto said = ask_over(std::move(*line), own->who, links_wish(), own->who.patience);
  return said ? std::optional(said->process == process) : std::nullopt;
}

/// The node's own address may be that of a router in front of it, or, in a copied file, that of another node.
finding examine_own_address(const config::values& node, const visitor& who, const std::string& peer) {
  if (!listens_at(node, peer))
    for (const finding& one : visit(who, peer))
      if (one.check == "member" && one.how == grade::bad) return one;
  return tls::good("reach", "this node's own address");
}

/// All of gmcast.peers. One that is not there is no fault: the group may be about to start.
void ask_configured(const config::values& node, visitor who, report& into) {
  who.may_meet_itself = true;
  std::size_t others = 0, unresolved = 0;
  for (const std::string& peer : node.peers) {
    if (is_own_address(node, peer)) {
      into.add(peer, examine_own_address(node, who, peer));
      continue;
    }
    ++others;
    for (finding& one : visit(who, peer)) {
      if (one.check == "reach" && one.how == grade::bad) {
        one.how = grade::warning;
        if (is_unresolved(one))
          ++unresolved;
        else
          one.change =
              "if it is not started yet, that is normal. Otherwise check the address, the network and the "
              "firewall";
      }
      into.add(peer, one);
    }
  }
  if (others > 0 && unresolved == others)
    into.add(report::here,
             {grade::bad, "peers", "another node whose name resolves", "none",
              std::string("correct ") + (node.is_server ? "wsrep_cluster_address" : "gmcast.peers") +
                  ", or add the names to DNS or /etc/hosts",
              "none of the other nodes' names resolves to an address"});
}

/// They are warnings, since the exit code says whether this node can join.
void add_findings(const monitor::snapshot& group, const std::string& absent_self, report& into) {
  for (const monitor::finding& one : group.findings) {
    const bool is_said_already = one.kind == "peer_unreachable";
    if (one.level == monitor::severity::notice || is_said_already ||
        (!absent_self.empty() && one.subject == absent_self))
      continue;
    const bool is_lag = one.kind == "member_lagging" || one.kind == "member_slow";
    into.add("group",
             tls::warning(is_lag ? "lag" : one.kind, one.title + ". " + one.detail + " " + one.advice));
    if (one.is_outage) into.note_trouble_of_group(one.title);
  }
}

/// Begins at the first member that answers, and whose version tells the state of its group. One that
/// waits knows no members, so then the configured peers are asked.
void examine_group(const config::values& node, bool is_running, visitor who,
                   const engine::group_timing& timing, bool compares_rows, report& into) {
  who.mine.is_visitor = true;
  who.mine.address.clear();
  std::vector<std::string> addresses = into.greeted();
  if (is_running) addresses.push_back(address_of(node));
  for (const std::string& address : addresses) {
    const auto said = ask({who, address}, links_wish(wire::node_report_wanted), who.patience);
    if (!said || (!said->last.group && reason_of(said->last) != errc::not_primary)) continue;
    const absent_peers absent = find_absent_peers(node, address, *said);
    add_findings(monitor::look_once(node, {who, address}, *said, 0, absent.count),
                 is_running ? "" : node.name, into);
    for (const finding& found : examine_distances(said->members, timing)) into.add(report::of_group, found);
    if (!node.is_server || !is_running || said->members.size() < 2) break;
    const compared_servers compared = compare_servers({who, address}, *said, compares_rows);
    for (const finding& found : compared.findings) into.add(report::of_group, found);
    for (const std::string& remark : compared.remarks) into.add_remark(remark);
    if (compared.do_differ) into.note_trouble_of_group("the servers' data differ");
    return;
  }
  if (compares_rows)
    into.add_remark("rows not compared: that needs a running MariaDB server whose cluster has other servers");
}

void examine_tables_of(const server_findings& server, report& into) {
  const auto found = examine_tables(server.socket);
  if (!found) return into.add_remark("tables not checked: " + found.error().text);
  for (const finding& one : *found) into.add(report::running, one);
}

}  // namespace

int run_doctor(const doctor_request& what) {
  const auto options = read_options(what.config_file, what.options);
  if (!options) return logger("info").said(options.error());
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
  const server_findings server = examine_server_file(values, what.config_file, by.common.is_durable, all);
  if (server.encrypts_tables && !values.history_dir.empty() && options->get("gcache.encryption")->empty())
    all.add(report::here,
            {grade::bad, "history", "a key", "no gcache.encryption_key_file",
             "set gcache.encryption_key_file, as 'Encryption' in history.md shows",
             "this server encrypts its tables, so it does not start without a key for its history file"});
  examine_account(values, what.config_file, server, all);
  const running_node node = ask_running_node(*options, may_be_renamed(*options));
  const engine::durable_places places = places_of(values, server);
  if (const std::string why = engine::obstacle_to_keeping(places);
      by.common.is_durable && values.weight > 0 && !why.empty())
    all.add(report::here, {grade::bad, "pc.durable", "files on a disk", "none that keep commits", why,
                           "this node does not start"});
  examine_durable_files(places, by.common.is_durable, node, all);
  examine_running(*options, node, server, all);
  const bool is_running = node.is == running_node::state::answered;
  const bool can_read_folder = ::access(values.state_dir.c_str(), W_OK) == 0;  // as root, or as the server
  if (!is_running && values.is_server && !values.arbitrator && can_read_folder)
    examine_data_folder(*options, all);
  if (is_running && !server.all.empty()) examine_tables_of(server, all);
  if (!by.problem) {
    const engine::group_timing timing = by.common.timing;
    visitor who = visitor_of(*options, std::move(by), now);
    if (!may_be_renamed(*options))
      who.runs_here = [&](const uuid& process) { return runs_here(*options, process); };
    all.add_policy(who.mine.policy_text, who.mine.policy_digest);
    for (const std::string& peer : what.peers)
      for (const finding& one : visit(who, peer)) all.add(peer, one);
    if (what.peers.empty()) ask_configured(values, who, all);
    examine_group(values, is_running, who, timing, what.compares_rows, all);
  } else {
    for (const std::string& peer : what.peers)
      all.add(peer,
              {grade::warning, "reach", "to ask it", "not asked: a node does not start with these options",
               "correct what is bad at this node, then run doctor again",
               "this peer was not asked, because a node does not start with these options"});
  }
  all.sum_up(is_running);
  return all.code();
}

}  // namespace hauberk::tool
