// Everything that is known about a group at one moment. The monitor's page, its metrics, `status` and
// `doctor` are all made from it. Times that end in _ms are milliseconds since 1970, and other dates are
// seconds.
#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tool/admin/reports.hpp"
#include "tool/client/request.hpp"

namespace hauberk::tool::monitor {

inline std::int64_t unix_milliseconds() {
  return std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
}

/// One answer of one member.
struct reading {
  answer said;
  std::int64_t time_ms = 0;
  std::chrono::steady_clock::time_point received;

  [[nodiscard]] bool is_primary() const { return said.last.group && said.last.group->is_primary; }
  /// Null if the member's view has no such name.
  [[nodiscard]] const mesh::member_report* find(const std::string& name) const {
    for (const mesh::member_report& member : said.members)
      if (member.name == name) return &member;
    return nullptr;
  }
};
using reading_ptr = std::shared_ptr<const reading>;

/// An address that the monitor asks.
struct contact {
  std::string address;
  std::string name;         ///< of the member there; empty = not known
  bool is_peer = false;     ///< it is in gmcast.peers or --peer
  reading_ptr last;         ///< null = the last request has failed, or there was none
  bool is_fresh = false;    ///< `last` came in this round
  std::string problem;      ///< why the last request has failed
  bool is_refused = false;  ///< a node has answered, and does not accept this tool
};

/// Members that reach each other. A group in good order has one side, and a partition has more.
struct side {
  reading_ptr speaker;               ///< the member of this side that knows most
  std::vector<std::string> members;  ///< those that the speaker hears
  unsigned weight = 0, view_weight = 0;
};

enum class standing : std::uint8_t {
  member,      ///< it is in a primary view
  no_quorum,   ///< it is on a side without a quorum
  waiting,     ///< it runs, and is in no view yet
  missing,     ///< the primary view does not have it, and it does not answer
  unreachable  ///< neither it nor any primary member answers
};

struct member_status {
  std::string name, address;
  standing is = standing::unreachable;
  mesh::member_report report;  ///< the newest that is known; it has a state only while that is current
  reading_ptr own;             ///< its own answer, or null
  std::string problem;         ///< why it gives none
  std::optional<std::uint64_t> behind;  ///< positions that it lacks

  /// Null if it does not answer.
  [[nodiscard]] const wire::node_report* numbers() const {
    return own && own->said.report ? &*own->said.report : nullptr;
  }
  [[nodiscard]] bool is_desynced() const { return numbers() != nullptr && numbers()->is_desynced; }
  /// "n3 takes a copy of the state from n1: …". Empty unless it copies, replays or restores.
  [[nodiscard]] std::string activity() const {
    return numbers() == nullptr || numbers()->activity.empty() ? "" : name + " " + numbers()->activity + ".";
  }
  /// Null if it reports none.
  [[nodiscard]] const wire::task_report* task() const {
    return numbers() == nullptr || numbers()->task.text.empty() ? nullptr : &numbers()->task;
  }
  [[nodiscard]] bool is_arbitrator() const { return report.state && report.state->is_arbitrator; }
  /// Nothing if that is not known: it is a member, and does not tell.
  [[nodiscard]] std::optional<bool> takes_clients() const {
    const bool is_silent = report.state && report.state->is_silent;
    if (is != standing::member || is_silent || is_arbitrator() || is_desynced()) return false;
    return numbers() == nullptr ? std::nullopt : numbers()->takes_clients;
  }
  /// What a MariaDB server in the primary view calls its state. Empty for any other, and if it does not tell.
  [[nodiscard]] std::string server_state() const {
    if (is != standing::member || is_arbitrator() || numbers() == nullptr) return {};
    if (is_desynced()) return "Donor/Desynced";
    return !numbers()->takes_clients ? "" : *numbers()->takes_clients ? "Synced" : "Joined";
  }
};

/// `silent`: the connection is still open, but one end does not hear the other.
enum class link_state : std::uint8_t { up, silent, one_sided, disputed, down, unknown };

struct link_status {
  std::size_t from = 0, to = 0;  ///< indices of members; from < to
  link_state state = link_state::unknown;
  std::optional<mesh::told_link> protection;
  std::optional<wire::round_trip> round_trip;               ///< the shorter one of the two ends
  std::optional<std::uint64_t> sent_bytes, returned_bytes;  ///< by `from`, and by `to`
};

/// A long piece of work that members report with `group::report_task`. It is no finding: nothing is wrong
/// while it runs. A member that does not answer, or reports another text or none, is in neither list.
struct shared_task {
  std::string text;
  std::vector<std::string> running{}, finished{};  ///< members, by name
};

/// The traffic since the sample before. Latencies are in seconds.
struct sample {
  std::int64_t time_ms = 0;
  std::optional<double> commits_per_second, latency_median, latency_99;
};

enum class severity : std::uint8_t { critical, warning, notice };

struct finding {
  severity level = severity::warning;
  std::string kind;     ///< a stable word for programs
  std::string subject;  ///< the member, link or address; empty = the group
  std::string title, detail, advice;
  /// A member is out of order now, or clients are. Any other finding is a risk, or a check that was not made.
  bool is_outage = false;
};

struct own_certificates {
  std::optional<tls::certificate> node, web;
  std::string problem;  ///< why changed files are not in use
};

struct expectations {
  std::string group;
  bool is_mariadb = false;
  std::size_t members = 0;  ///< 0 = not given
  int warn_days = 0;
  std::int64_t interval_ms = 0;
  std::size_t absent_peers = 0;  ///< so many of the configured peers are known to be no members
};

struct snapshot {
  expectations expected;
  std::int64_t time_ms = 0;
  std::int64_t answered_ms = 0;        ///< when a member last answered; 0 = never
  std::vector<side> sides;             ///< primary ones first
  std::vector<member_status> members;  ///< by name
  std::vector<shared_task> tasks;      ///< each text once, in the order of the members that report them
  std::vector<link_status> links;
  std::vector<segment_line> between_segments;
  std::vector<contact> contacts;
  std::vector<wire::membership_change> changes;  ///< newest first
  std::vector<sample> samples;                   ///< oldest first
  std::optional<position_t> position;            ///< the newest of the primary side
  std::int64_t ca_ends = 0;                      ///< 0 = not known
  own_certificates own_files;
  std::vector<finding> findings;  ///< the worst first

  [[nodiscard]] std::size_t primaries() const {
    return static_cast<std::size_t>(std::ranges::count_if(sides, &reading::is_primary, &side::speaker));
  }
  /// The members of the primary view; 0 without one.
  [[nodiscard]] std::size_t size() const {
    return primaries() == 0 ? 0 : sides.front().speaker->said.members.size();
  }
  /// The report of the member that knows most; null if it has none.
  [[nodiscard]] const wire::node_report* best_report() const {
    return sides.empty() || !sides.front().speaker->said.report ? nullptr
                                                                : &*sides.front().speaker->said.report;
  }
  /// Null if there is none of that name.
  [[nodiscard]] const member_status* find(const std::string& name) const {
    const auto found = std::ranges::find(members, name, &member_status::name);
    return found == members.end() ? nullptr : &*found;
  }
  /// The options that ask may be those of a plain watcher.
  [[nodiscard]] bool is_mariadb() const {
    return expected.is_mariadb || std::ranges::any_of(members, [](const member_status& member) {
             return member.numbers() != nullptr && member.numbers()->is_mariadb;
           });
  }
  [[nodiscard]] std::size_t answering() const {
    const auto answers = [](const member_status& member) { return member.own != nullptr; };
    return static_cast<std::size_t>(std::ranges::count_if(members, answers));
  }
};

// The words of the JSON and the metrics.
inline const char* name_of(standing is) {
  return std::array{"member", "no_quorum", "waiting", "missing", "unreachable"}[static_cast<std::size_t>(is)];
}
inline const char* name_of(link_state state) {
  return std::array{
      "up", "silent", "one_sided", "disputed", "down", "unknown"}[static_cast<std::size_t>(state)];
}
inline const char* name_of(severity level) {
  return std::array{"critical", "warning", "notice"}[static_cast<std::size_t>(level)];
}

// nlohmann-json calls these, for `status` and for the monitor.
template <typename Json>
void to_json(Json& to, const shared_task& task) {
  to = {{"text", task.text}, {"running", task.running}, {"finished", task.finished}};
}
template <typename Json>
void to_json(Json& to, const finding& found) {
  to = {{"severity", name_of(found.level)},
        {"kind", found.kind},
        {"subject", found.subject.empty() ? Json() : Json(found.subject)},
        {"title", found.title},
        {"detail", found.detail},
        {"advice", found.advice}};
}

}  // namespace hauberk::tool::monitor
