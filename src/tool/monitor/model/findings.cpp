#include "tool/monitor/model/findings.hpp"

#include <algorithm>
#include <set>
#include <span>

#include "base/format.hpp"
#include "link/greeting.hpp"
#include "tls/trust/validity.hpp"
#include "tool/admin/reports.hpp"
#include "tool/monitor/model/timeline.hpp"

namespace hauberk::tool::monitor {
namespace {

constexpr std::int64_t seconds_a_day = 86400;
constexpr std::size_t causes_max = 5;

bool is_heard(const member_status& member) {
  return member.is == standing::member && member.report.state && !member.report.state->is_silent;
}

class examination {
 public:
  explicit examination(const snapshot& now)
      : now_(now), seconds_(now.time_ms / 1000), is_mariadb_(now.is_mariadb()) {}

  std::vector<finding> run() {
    check_quorum();
    check_clients();
    for (const member_status& member : now_.members) check_member(member);
    check_size();
    check_keepers();
    check_flow();
    check_links();
    check_admission();
    check_certificates();
    std::ranges::stable_sort(findings_, {}, &finding::level);
    return std::move(findings_);
  }

 private:
  void add(severity level, const char* kind, const std::string& subject, const std::string& title,
           const std::string& detail, const std::string& advice, bool is_outage = false) {
    findings_.push_back({level, kind, subject, title, detail, advice, is_outage});
  }
  /// See `finding::is_outage`.
  void add_outage(severity level, const char* kind, const std::string& subject, const std::string& title,
                  const std::string& detail, const std::string& advice) {
    add(level, kind, subject, title, detail, advice, true);
  }
  [[nodiscard]] std::string log_name() const { return is_mariadb_ ? "error log" : "log"; }

  template <typename Predicate>
  [[nodiscard]] std::string names_where(Predicate is_wanted) const {
    std::vector<std::string> names;
    for (const member_status& member : now_.members)
      if (is_wanted(member)) names.push_back(member.name);
    return base::join(names, ", ");
  }
  [[nodiscard]] std::string names_with(standing is) const {
    return names_where([&](const member_status& member) { return member.is == is; });
  }

  /// As its own log has it. Empty unless it waits, and says why.
  [[nodiscard]] static std::string cause_of_waiting(const member_status& member) {
    if (member.is != standing::waiting || member.own->said.last.text.empty()) return {};
    return member.name +
           " says: " + link::printable(member.own->said.last.text, base::limits::reason_bytes_max) + ".";
  }

  void check_quorum() {
    if (now_.answering() == 0) return add_no_answer();
    if (now_.primaries() == 0) return add_no_quorum();
    std::vector<std::string> primaries;
    for (const side& each : now_.sides)
      if (each.speaker->is_primary()) primaries.push_back(base::join(each.members, ", "));
    if (primaries.size() > 1)
      add_outage(
          severity::critical, "split_brain", "", "There is more than one primary",
          "These sides commit independently, so their data drift apart: " + base::join(primaries, " | ") +
              ".",
          "Stop the writes to all sides but one, and stop the members of the other sides. They need a new "
          "copy of the data, and lose their own commits. Never bootstrap or force a primary on two sides.");
  }

  void add_no_answer() {
    std::vector<std::string> reasons;
    for (const contact& each : now_.contacts)
      if (!each.problem.empty() && reasons.size() < causes_max)
        reasons.push_back(each.address + ": " + each.problem + ".");
    if (std::ranges::any_of(now_.contacts, &contact::is_refused))
      return add_outage(severity::critical, "no_answer", "", "The members refuse this monitor",
                        "At least one node runs, and the group may be well. " + base::join(reasons, " "),
                        "Run `hauberk doctor` with the monitor's options, and correct what it reports.");
    add_outage(severity::critical, "no_answer", "", "No member answers",
               "The group is down, or cannot be reached from this machine. " + base::join(reasons, " "),
               "Check that the members run, and the network between them and the monitor.");
  }

  [[nodiscard]] std::string why_majority_waits() const {
    const wire::node_report* report = now_.best_report();
    const auto keepers = report == nullptr ? std::span<const wire::keeper_report>() : report->keepers;
    const auto present = std::ranges::count_if(keepers, &wire::keeper_report::is_present);
    if (keepers.empty() || 2 * present > std::ssize(keepers))
      return "A majority has no leader, or has only just lost contact. ";
    return fmt::format("But only {} of the {} keepers can store commits. ", present, keepers.size());
  }

  void add_no_quorum() {
    std::string detail;
    for (const side& each : now_.sides)
      detail += fmt::format("The side of {} has {} of {} votes. ", base::join(each.members, ", "),
                            each.weight, each.view_weight);
    if (std::ranges::any_of(now_.sides, [](const side& each) { return 2 * each.weight > each.view_weight; }))
      detail += why_majority_waits();
    if (const std::string waiting = names_with(standing::waiting); !waiting.empty())
      detail += "Waiting for the group to form: " + waiting + ". ";
    std::set<std::string> causes;  // mostly all of them say the same
    for (const member_status& member : now_.members)
      if (const std::string why = cause_of_waiting(member);
          !why.empty() && causes.size() < causes_max && causes.insert(member.own->said.last.text).second)
        detail += why + " ";
    const std::string unreachable = names_with(standing::unreachable);
    const bool is_all_known = unreachable.empty() && !now_.sides.empty();
    if (!unreachable.empty()) detail += "No answer came from " + unreachable + ". ";
    detail += is_all_known ? "Nothing can be committed."
                           : "Nothing can be committed, unless members that did not answer have a quorum.";
    add_outage(severity::critical, "no_quorum", "",
               is_all_known ? "No quorum: writes are stopped"
                            : "No quorum among the members that answer: their writes are stopped",
               detail, advice_without_quorum());
  }

  // A node that is still starting takes no SQL, and knows best what it lacks.
  [[nodiscard]] std::string advice_without_quorum() const {
    if (now_.sides.empty())
      return fmt::format("Do what the waiting members say. Their {} has the same advice.", log_name());
    return std::string(
               "Start the missing members or repair the network, and the group continues by itself. Only "
               "if they are gone for good, force a primary at the member with the newest data: ") +
           (is_mariadb_ ? "`SET GLOBAL wsrep_provider_options='pc.bootstrap=yes'`, or after error 1210 "
                          "`SET GLOBAL wsrep_provider_pc_bootstrap=ON`."
                        : "start a service once with `pc.bootstrap=force`, call `group::force_primary` in "
                          "another program, or send USR2 to `hauberk node`.");
  }

  // A version that does not tell gets the benefit of the doubt, or no upgrade could begin with a good status.
  void check_clients() {
    const auto may_take_clients = [](const member_status& member) {
      return member.takes_clients().value_or(member.own != nullptr);
    };
    if (!is_mariadb_ || now_.primaries() == 0 || std::ranges::any_of(now_.members, may_take_clients)) return;
    std::string detail = "A load balancer has no server to send clients to.";
    for (const member_status& member : now_.members)
      if (const std::string state = member.server_state(); !state.empty())
        detail += " " + member.name + " is " + state + ".";
    const bool is_all_known = std::ranges::all_of(
        now_.members, [](const member_status& member) { return member.takes_clients().has_value(); });
    const bool is_any_desynced = std::ranges::any_of(now_.members, &member_status::is_desynced);
    add_outage(severity::critical, "no_clients", "",
               is_all_known ? "No server takes clients" : "No server that answers takes clients", detail,
               is_any_desynced
                   ? "Wait for the end of an SST or a backup. Otherwise run `SET GLOBAL "
                     "wsrep_desync=OFF` at a desynced server, and end any `FLUSH TABLES WITH READ "
                     "LOCK` there."
                   : "Look at the other findings, and at the servers' error logs.");
  }

  [[nodiscard]] bool is_keeper(const std::string& name) const {
    const wire::node_report* report = now_.best_report();
    return report != nullptr && std::ranges::count(report->keepers, name, &wire::keeper_report::name) != 0;
  }

  /// A member that is not with the primary side is one finding, whatever else follows from it. It is no
  /// outage if the group has enough members without it.
  void add_absence(const member_status& member, const char* kind, const std::string& title,
                   std::string detail, const std::string& advice) {
    if (is_keeper(member.name))
      detail += " It still counts as one of the keepers, whose majority durable commits need.";
    const bool is_outage = is_keeper(member.name) || now_.size() < now_.expected.members ||
                           now_.sides.front().speaker->find(member.name) != nullptr;
    add(severity::warning, kind, member.name, member.name + title, detail, advice, is_outage);
  }

  void check_member(const member_status& member) {
    const std::string& name = member.name;
    if (member.is == standing::missing) add_missing(member);
    if (member.is == standing::no_quorum && now_.primaries() > 0)
      add_absence(member, "member_cut_off", " is cut off from the primary",
                  "It runs, but has no quorum and commits nothing. The others continue without it.",
                  "Read the log of " + name +
                      ": the network may fail, or the others refuse it, as for a revoked certificate. It "
                      "rejoins by itself once that is mended.");
    const bool is_joining = member.is == standing::waiting && now_.primaries() > 0;
    if (is_joining && !member.activity().empty())
      add_absence(member, "member_loading", " is getting its data, and joins afterwards", member.activity(),
                  "Wait, and do not stop another member meanwhile.");
    else if (!member.activity().empty())
      add(severity::notice, "member_activity", name, name + " is transferring or loading data",
          member.activity(), "Wait for the end before you stop it.");
    else if (is_joining)
      add_absence(member, "member_waiting", " runs, but has not joined yet",
                  cause_of_waiting(member).empty() ? "It may lack a link to one of the members."
                                                   : cause_of_waiting(member),
                  fmt::format("If this lasts, read its {}, which says what it is waiting for.", log_name()));
    if (member.is == standing::member) check_state(member);
    if (!member.own || member.own->said.greeting.clock == 0) return;
    const std::string skew = mesh::clock_words(member.own->said.greeting.clock - member.own->time_ms / 1000);
    if (!skew.empty())
      add(severity::warning, "clock", name, "The clock of " + name + " differs from this machine's",
          "It is " + skew + ", so the machines may disagree on whether a certificate is valid.",
          "Run a time service on all machines.");
  }

  void add_missing(const member_status& member) {
    const auto last = std::ranges::find(now_.changes, member.name, &wire::membership_change::member);
    const bool is_evicted = last != now_.changes.end() && last->kind == wire::change_kind::evicted;
    const std::string why = last == now_.changes.end() ? "" : explanation_of(*last);
    const std::string advice =
        is_evicted ? "Remove the cause, lift the ban with `hauberk member allow`, and start it."
                   : "Start it. If it runs already or does not start, read its " + log_name() +
                         " and check the network.";
    const auto running =
        std::ssize(now_.members) - std::ranges::count(now_.members, standing::missing, &member_status::is);
    const std::string no_longer_expected =
        now_.expected.members == 0 ? "remove its address from the configuration"
                                   : fmt::format("pass `--members {}`", std::max<std::ptrdiff_t>(running, 1));
    const std::string for_good =
        is_keeper(member.name) ? "evict it with `hauberk member evict`, or add another node in its place"
                               : no_longer_expected;
    add_absence(member, "member_missing", " is missing",
                why.empty() ? "It has gone from the group, and does not answer." : why,
                advice + " If it is gone for good, " + for_good + ".");
  }

  void check_state(const member_status& member) {
    using kind = member_trouble::kind;
    const std::string& name = member.name;
    const std::size_t findings_before = findings_.size();
    bool is_silent = false;
    for (const member_trouble& trouble : troubles_of(member.report, seconds_)) {
      is_silent = is_silent || trouble.what == kind::silent;
      if (trouble.what == kind::silent)
        add_outage(severity::warning, "member_silent", name, name + " does not answer the other members",
                   "The group removes it if it stays silent.",
                   "Check the load, the disk and the network of its machine.");
      if (trouble.what == kind::catching_up)
        add_outage(severity::warning, "member_catching_up", name, name + " is catching up",
                   "It has no vote until it has received what it missed.",
                   "Wait, and do not stop another member meanwhile.");
      if (trouble.what == kind::arbitrator_without_vote)
        add_outage(
            severity::warning, "arbitrator_without_vote", name, "The arbitrator " + name + " has no vote",
            "It cannot break a tie until it has received what it missed.",
            "This is normal just after its start. If it lasts, give it a line that carries the group's write "
            "rate, or turn on compression.");
      if (trouble.what == kind::application_behind)
        add_outage(
            severity::warning, "member_slow", name, name + " applies too slowly",
            "At " + name + ", " + trouble.words + ", which is more than `gcs.fc_limit` allows.",
            is_mariadb_
                ? "Look for a long statement, a lock or a backup there, and check `wsrep_slave_threads`."
                : "Find out what keeps its application from receiving.");
      if (trouble.what == kind::lagging)
        add_outage(severity::warning, "member_lagging", name, name + " " + trouble.words,
                   "Reads there are out of date by more than `gcs.max_lag`.",
                   is_mariadb_ ? "Look for a long statement, a lock, a backup, a slow disk or a table "
                                 "without a primary key there."
                               : "Find out what holds up its application.");
      if (trouble.what == kind::stalled)
        add_outage(severity::warning, "commits_stalled", name, "Nothing commits at " + name,
                   "At " + name + ", " + trouble.words + ".", "Look at the other findings, and at its log.");
    }
    if (member.numbers() != nullptr && !member.numbers()->problem.empty())
      add_outage(severity::critical, "member_problem", name, name + " is a member, but reports a problem",
                 link::printable(member.numbers()->problem, base::limits::reason_bytes_max) + ".",
                 fmt::format("Its {} says more.", log_name()));
    if (is_mariadb_ && member.server_state() == "Joined" && findings_.size() == findings_before)
      add_outage(severity::warning, "server_not_synced", name, name + " takes no clients",
                 "It starts, catches up or stops, or it has `wsrep_reject_queries` or `wsrep_on=OFF`.",
                 "Wait, and do not stop another server meanwhile. If this lasts, check those two variables "
                 "there, and read its error log.");
    if (member.is_desynced())
      add(severity::notice, "member_desynced", name, name + " is desynced",
          "It keeps its vote, but may not apply new commits, so reads there may be out of date.",
          is_mariadb_
              ? "This is normal while it is a donor, or during a backup. Otherwise look for `wsrep_desync` "
                "or `FLUSH TABLES WITH READ LOCK` there."
              : "This is normal during a backup. Its program ends it with `group::set_desynced(false)`.");
    else if (const auto& state = member.report.state;
             state && state->backlog_bytes > 0 && !state->is_behind && !state->is_lagging && !is_silent)
      add(severity::notice, "member_backlog", name, name + " has not applied all commits yet",
          "Its queue is full and more data is waiting, so reads there may be out of date.",
          "This is normal under a burst of load.");
    if (!member.own && !is_silent && !member.problem.empty())
      add(severity::warning, "member_unreachable", name, name + " cannot be asked from this machine",
          "The other members still hear it, but only it knows whether it takes clients. " + member.problem +
              ".",
          "Check the firewall, and that `gmcast.allowed` includes this machine.");
  }

  void check_size() {
    if (now_.primaries() == 0) return;
    const std::size_t expected = now_.expected.members, size = now_.size();
    if (size < expected && now_.members.size() < expected)
      add_outage(severity::warning, "too_few_members", "",
                 fmt::format("The group has {} of {} members", size, expected),
                 "That is fewer than `--members " + std::to_string(expected) + "`.",
                 "Start the missing members.");
    const auto peers = static_cast<std::size_t>(std::ranges::count(now_.contacts, true, &contact::is_peer));
    // An address may be the second one of a member, or that of one which has a finding of its own.
    const bool has_unnamed_peers = std::max(peers, size + now_.expected.absent_peers) > now_.members.size();
    for (const contact& each : now_.contacts)
      if (expected == 0 && has_unnamed_peers && each.is_peer && each.name.empty() && !each.problem.empty())
        add(severity::warning, "peer_unreachable", each.address, "No member answers at " + each.address,
            "The address is one of the configured peers: " + each.problem + ".",
            "Start the member there. If there is none any more, remove the address from the configuration.");

    const side& primary = now_.sides.front();
    const std::string vital = names_where([&](const member_status& member) {
      const auto& state = member.report.state;
      return is_heard(member) && state->weight > 0 &&
             2 * primary.weight <= primary.view_weight + 2 * state->weight;
    });
    if (!vital.empty())
      add(severity::notice, "no_redundancy", "", "One more failure can stop the group",
          "The quorum depends on each of these members: " + vital + ".",
          "Three voting members survive any one failure. The third may be an arbitrator.");
  }

  /// Those that have left in order, and were neither evicted nor have come back.
  static std::string stopped_members(const wire::node_report& report) {
    std::set<std::string> names;
    for (const wire::membership_change& change : report.changes) {
      if (change.kind == wire::change_kind::left)
        names.insert(change.member);
      else
        names.erase(change.member);
    }
    return base::join(names, ", ");
  }

  void check_keepers() {
    const wire::node_report* report = now_.best_report();
    if (report == nullptr) return;
    if (const std::string gone = stopped_members(*report);
        report->is_mariadb && report->keepers.size() == 1 && !gone.empty())
      add_outage(
          severity::warning, "one_keeper", "", "Commits are stored on one disk only",
          fmt::format("{} goes on alone, since these were stopped: {}.", report->keepers.front().name, gone),
          "Start them again, or add other servers.");
    for (const wire::keeper_report& keeper : report->keepers) {
      if (keeper.is_present) continue;
      const member_status* member = now_.find(keeper.name);
      if (member != nullptr && is_heard(*member))
        add_outage(severity::warning, "keeper_failed", keeper.name,
                   "The history file of " + keeper.name + " does not count",
                   "It is a member, but durable commits rest on the disks of the other keepers.",
                   fmt::format("Read its {}. If its disk is full or has failed, repair that and restart it.",
                               log_name()));
      else if (const bool does_run = member != nullptr && member->is == standing::waiting;
               now_.primaries() == 0 && !does_run)  // else another finding speaks of it
        add_outage(severity::warning, "keeper_away", keeper.name, "The keeper " + keeper.name + " is away",
                   "Durable commits need a majority of the keepers, and it still counts as one.",
                   "Start it. If it is gone for good, force the group: without a quorum no node can be "
                   "evicted or added.");
    }
  }

  void check_flow() {
    std::set<std::string> awaited;
    const std::string waiting = names_where([&](const member_status& member) {
      const wire::node_report* numbers = member.numbers();
      if (numbers == nullptr || !numbers->is_throttled || member.is != standing::member) return false;
      if (!numbers->waits_for.empty()) awaited.insert(numbers->waits_for);
      return true;
    });
    if (waiting.empty()) return;
    add(severity::warning, "throttled", "", "Flow control holds back commits",
        "Commits at " + waiting + " wait for " +
            (awaited.empty() ? "room in the history" : base::join(awaited, ", ")) + ".",
        "Short waits are normal under heavy load. If this lasts, relieve the member that is furthest "
        "behind.");
  }

  void check_links() {
    std::size_t encrypted = 0, plaintext = 0;
    for (const link_status& link : now_.links) {
      if (link.protection) ++(link.protection->version.empty() ? plaintext : encrypted);
      const member_status &from = now_.members[link.from], &to = now_.members[link.to];
      if (!is_heard(from) || !is_heard(to) || now_.primaries() > 1) continue;
      const std::string pair = from.name + " and " + to.name;
      if (link.state == link_state::down || link.state == link_state::silent)
        add(severity::warning, "link_down", pair, pair + " have no link",
            "Another member relays their messages. Neither of the two could rejoin after a restart.",
            "Repair the network or the firewall between them before you restart any member.");
      if (link.state == link_state::one_sided || link.state == link_state::disputed)
        add(severity::warning, "link_disputed", pair, pair + " disagree about their link",
            link.state == link_state::one_sided ? "Only one of them reports it."
                                                : "They report different encryption.",
            "This is normal for a moment while a link is made or ends. If it lasts, run `hauberk links`.");
    }
    if (plaintext > 0)
      add(encrypted > 0 ? severity::warning : severity::notice, "plaintext", "",
          encrypted > 0 ? "Only some links are encrypted" : "The links are not encrypted",
          "Anybody on the network can read the group's data, and pose as a member.",
          is_mariadb_ ? "Give every server a certificate, and follow 'Encryption' in mariadb.md. No server "
                        "has to stop."
                      : "Give every member a certificate, name its files in the options, and send it HUP. "
                        "Then run `hauberk rotate socket.ssl=yes`.");
  }

  void check_admission() {
    const std::string open = names_where(
        [](const member_status& member) { return member.numbers() != nullptr && member.numbers()->is_open; });
    if (open.empty()) return;
    add(severity::notice, "open_group", "", "The group is open",
        "Any node that passes the other checks is admitted by " + open + ", and gets all data.",
        fmt::format("List the members in `{}`, and leave `gmcast.open` off.",
                    is_mariadb_ ? "wsrep_cluster_address" : "gmcast.peers"));
  }

  void check_end(const char* kind, const std::string& subject, const std::string& whose, std::int64_t ends,
                 const char* consequence, const char* advice) {
    const auto level = urgency_of(ends, now_);
    if (!level) return;
    add(*level, kind, subject,
        whose + (ends <= seconds_ ? " has expired" : " expires in " + tls::span_words(ends - seconds_)),
        "It is valid until " + tls::date_words(ends) + ". " + consequence, advice, ends <= seconds_);
  }

  void check_certificates() {
    const char* renew = "Run `hauberk certs renew`, and replace the files. The monitor loads them by itself.";
    const own_certificates& own = now_.own_files;
    bool is_own_listed = false;
    for (const member_status& member : now_.members) {
      is_own_listed = is_own_listed || (own.node && own.node->fingerprint == member.report.fingerprint);
      const bool ends_with_ca = now_.ca_ends != 0 && member.report.not_after >= now_.ca_ends;
      check_end("certificate", member.name, "The certificate of " + member.name, member.report.not_after,
                "Without a valid one, the member loses all its links.",
                ends_with_ca ? "Replace the CA, since no renewed certificate can outlast it."
                             : "Run `hauberk certs renew`, copy the new files to the member, and run "
                               "`hauberk rotate --leaves`.");
    }
    check_end("ca_certificate", "", "The certificate of the CA", now_.ca_ends,
              "All certificates that it has signed end with it.",
              "Replace the CA with `hauberk certs rotate-ca begin`.");
    if (own.node && !is_own_listed)
      check_end("monitor_certificate", "node", "The monitor's certificate", own.node->not_after,
                "The members then refuse the monitor.", renew);
    if (own.web)
      check_end("monitor_certificate", "web", "The certificate of this page", own.web->not_after,
                "Browsers and Prometheus then refuse the monitor.", renew);
    if (!own.problem.empty())
      add(severity::warning, "monitor_files", "", "The monitor cannot load its certificate files",
          "It still uses the previous ones. " + own.problem + ".",
          "Correct the files. No restart is needed.");
  }

  const snapshot& now_;
  const std::int64_t seconds_;
  const bool is_mariadb_;
  std::vector<finding> findings_;
};

}  // namespace

std::optional<severity> urgency_of(std::int64_t ends, const snapshot& now) {
  const std::int64_t left = ends - now.time_ms / 1000, warning_span = now.expected.warn_days * seconds_a_day;
  if (ends == 0 || left > warning_span) return std::nullopt;
  return left <= warning_span / 4 ? severity::critical : severity::warning;
}

std::vector<finding> findings_of(const snapshot& now) { return examination(now).run(); }

}  // namespace hauberk::tool::monitor
