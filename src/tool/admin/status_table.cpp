#include "tool/admin/status_table.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <vector>

#include "base/format.hpp"
#include "base/options.hpp"
#include "base/utf8.hpp"
#include "link/greeting.hpp"
#include "replica/keepers.hpp"
#include "tls/trust/validity.hpp"
#include "tool/admin/reports.hpp"
#include "tool/json_line.hpp"

namespace hauberk::tool {
namespace {

constexpr const char* not_known = "not known";
constexpr std::size_t columns = 7, segment_column = 1, last_number_column = 4, date_characters = 10;

using row = std::array<std::string, columns>;

/// What a peer calls itself, fit for a terminal.
std::string fit(const std::string& text) { return link::printable(text, 255); }

/// Characters, not bytes.
std::size_t width_of(const std::string& text) {
  return static_cast<std::size_t>(
      std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
}

void add(std::string& list, const std::string& word) { list += (list.empty() ? "" : ", ") + word; }

/// For one that the asked member does not list, or that has no quorum.
const char* words_of(monitor::standing is) {
  return std::array{"in the primary view", "no quorum", "waiting", "missing", "does not answer"}.at(
      static_cast<std::size_t>(is));
}

std::string task_line(const monitor::shared_task& task) {
  std::string made = task.text + ": ";
  if (!task.running.empty()) made += "running at " + base::join(task.running, ", ", fit);
  if (!task.running.empty() && !task.finished.empty()) made += "; ";
  if (!task.finished.empty()) made += "finished at " + base::join(task.finished, ", ", fit);
  return made;
}

class group_report {
 public:
  group_report(answer said, const monitor::snapshot& all, absent_peers absent)
      : said_(std::move(said)), all_(all), now_(all.time_ms / 1000), absent_(std::move(absent)) {
    std::ranges::sort(said_.members, {}, &mesh::member_report::name);
    for (const mesh::member_report& one : said_.members)
      if (one.state) newest_ = std::max(newest_, one.state->position);
    std::ranges::copy_if(all.findings, std::back_inserter(problems_),
                         [](const monitor::finding& one) { return one.level != monitor::severity::notice; });
  }

  [[nodiscard]] std::string text() const {
    std::string made = fit(all_.expected.group) + ": " + primary_words() + ", as " + fit(said_.name) +
                       " knows it at " + tls::date_words(now_) + '\n';
    if (const auto& group = said_.last.group)
      made += "view " + std::to_string(group->view_number) + ", history " + to_string(group->history) + '\n';
    if (is_durable() && !keepers().empty())
      made += "commits are durable; the keepers, whose disks store them, are " +
              base::join(keepers(), ", ", [](const auto& keeper) { return fit(keeper.name); }) + '\n';
    if (const monitor::finding* open = openness())
      made += open->title + ". " + open->detail + ' ' + open->advice + '\n';
    if (said_.report && !is_durable()) made += "commits are in memory only, and not durable\n";
    made += '\n' + aligned() + '\n';
    if (const std::string lines = segment_lines_text(said_.members); !lines.empty()) made += lines + '\n';
    if (!all_.tasks.empty()) made += base::join(all_.tasks, "\n", task_line) + "\n\n";
    for (const monitor::finding& one : all_.findings)
      if (one.kind == "member_activity") made += one.detail + "\n\n";
    for (const monitor::finding& one : problems_)
      made += fmt::format("{}: {}\n  {}\n  {}\n\n", name_of(one.level), one.title, one.detail, one.advice);
    return made + words() + '\n';
  }
  [[nodiscard]] std::string objects() const {
    std::string made;
    for (const mesh::member_report& one : said_.members) made += json_line(object_of(one));
    for (const monitor::member_status& one : all_.members)
      if (one.is == monitor::standing::missing) made += json_line({{"event", "missing"}, {"name", one.name}});
    json keeper_objects = json::array();
    for (const wire::keeper_report& keeper : keepers())
      keeper_objects.push_back({{"name", keeper.name}, {"present", keeper.is_present}});
    const auto& group = said_.last.group;
    made += json_line({{"event", "summary"},
                       {"group", all_.expected.group},
                       {"asked", said_.name},
                       {"time", now_},
                       {"primary", is_in_no_view() ? json(false)
                                   : group         ? json(group->is_primary)
                                                   : json()},
                       {"view", group ? json(group->view_number) : json()},
                       {"history", group ? json(to_string(group->history)) : json()},
                       {"members", said_.members.size()},
                       {"newest", newest_ == 0 ? json() : json(newest_)},
                       {"durable", said_.report ? json(is_durable()) : json()},
                       {"open", openness() != nullptr},
                       {"keepers", keeper_objects},
                       {"between_segments", segment_lines(said_.members)},
                       {"absent_peers", absent_.addresses},
                       {"tasks", all_.tasks},
                       {"findings", all_.findings},
                       {"well", is_well()},
                       {"words", words()}});
    return made;
  }
  [[nodiscard]] bool is_well() const {
    return has_quorum_here() && std::ranges::none_of(problems_, &monitor::finding::is_outage);
  }

 private:
  [[nodiscard]] bool is_in_no_view() const { return reason_of(said_.last) != errc::ok; }
  [[nodiscard]] bool has_quorum_here() const { return said_.last.group && said_.last.group->is_primary; }
  /// A mere notice, since it may be wanted.
  [[nodiscard]] const monitor::finding* openness() const {
    const auto found = std::ranges::find(all_.findings, "open_group", &monitor::finding::kind);
    return found == all_.findings.end() ? nullptr : &*found;
  }
  /// A node that waits for its group knows that only from its policy.
  [[nodiscard]] bool is_durable() const {
    if (!said_.report) return false;
    return is_in_no_view() ? replica::wants_durability(said_.greeting.policy_text) : said_.report->is_durable;
  }
  [[nodiscard]] std::span<const wire::keeper_report> keepers() const {
    return said_.report ? std::span(said_.report->keepers) : std::span<const wire::keeper_report>();
  }
  [[nodiscard]] std::string primary_words() const {
    if (is_in_no_view()) return all_.primaries() == 0 ? "not primary" : "primary without this node";
    return has_quorum_here() ? "primary" : "not primary";
  }

  /// The model has each name without control characters.
  [[nodiscard]] const monitor::member_status* own_word_of(const mesh::member_report& one) const {
    return all_.find(base::as_utf8(link::printable(one.name)));
  }
  [[nodiscard]] std::string server_state_of(const mesh::member_report& one) const {
    const monitor::member_status* own = all_.is_mariadb() ? own_word_of(one) : nullptr;
    return own == nullptr ? "" : own->server_state();
  }

  [[nodiscard]] row row_of(const mesh::member_report& one) const {
    const std::string ends =
        one.fingerprint.empty() ? "-" : tls::date_words(one.not_after).substr(0, date_characters);
    const std::string segment = one.links.segment ? std::to_string(*one.links.segment) : not_known;
    if (!one.state) return {fit(one.name), segment, not_known, not_known, not_known, ends, not_known};
    const mesh::member_state& is = *one.state;
    std::string state = server_state_of(one);
    if (const monitor::member_status* own = own_word_of(one); own != nullptr && !is.is_silent) {
      const bool is_server = all_.is_mariadb() && !is.is_arbitrator;
      if (own->is != monitor::standing::member) state = words_of(own->is);
      if (state.empty() && is_server) state = not_known;
    }
    if (is.is_leader) add(state, "leads");
    if (is.is_arbitrator) add(state, "arbitrator");
    if (is.weight_wanted == 0) add(state, "observer");
    for (const member_trouble& trouble : troubles_of(one, now_)) add(state, trouble.words);
    const bool has_position = is.position != 0;
    return {fit(one.name),
            segment,
            has_position ? std::to_string(is.position) : not_known,
            has_position ? std::to_string(newest_ - is.position) : not_known,
            std::to_string(is.weight) +
                (is.weight == is.weight_wanted ? "" : " of " + std::to_string(is.weight_wanted)),
            ends,
            state.empty() ? "ok" : state};
  }

  [[nodiscard]] std::string aligned() const {
    std::vector<row> rows{{"member", "segment", "position", "behind", "weight", "certificate ends", "state"}};
    for (const mesh::member_report& one : said_.members) rows.push_back(row_of(one));
    for (const monitor::member_status& other : all_.members) {
      const auto is_it = [&](const mesh::member_report& one) { return own_word_of(one) == &other; };
      if (std::ranges::any_of(said_.members, is_it)) continue;
      const std::string state = all_.is_mariadb() ? other.server_state() : "";
      rows.push_back({other.name, "-", "-", "-", "-", "-", state.empty() ? words_of(other.is) : state});
    }
    std::sort(std::next(rows.begin()), rows.end());
    std::array<std::size_t, columns> widths{};
    for (const row& each : rows)
      for (std::size_t i = 0; i < columns; ++i) widths[i] = std::max(widths[i], width_of(each[i]));
    const bool shows_segments = has_segments(said_.members);
    std::string made;
    for (const row& each : rows) {
      for (std::size_t i = 0; i + 1 < columns; ++i) {
        if (i == segment_column && !shows_segments) continue;
        const std::string space(widths[i] - width_of(each[i]), ' ');
        const bool is_number = i >= 1 && i <= last_number_column;
        made += (is_number ? space + each[i] : each[i] + space) + "  ";
      }
      made += each.back() + '\n';
    }
    return made;
  }

  [[nodiscard]] json object_of(const mesh::member_report& one) const {
    json made{{"event", "member"}, {"name", one.name}, {"id", to_string(one.process)}};
    const mesh::member_state is = one.state.value_or(mesh::member_state());
    const auto if_told = [&](const json& value) { return one.state ? value : json(); };
    made["position"] = is.position != 0 ? json(is.position) : json();
    made["behind"] = is.position != 0 ? json(newest_ - is.position) : json();
    made["weight"] = if_told(is.weight);
    made["weight_wanted"] = if_told(is.weight_wanted);
    made["leader"] = if_told(is.is_leader);
    made["arbitrator"] = if_told(is.is_arbitrator);
    made["catching_up"] = if_told(is.is_catching_up);
    made["silent"] = if_told(is.is_silent);
    made["application_behind"] = if_told(is.is_behind);
    made["backlog_bytes"] = if_told(is.backlog_bytes);
    made["lag_seconds"] = if_told(is.lag_ms / 1e3);
    made["lagging"] = if_told(is.is_lagging);
    const std::string server_state = server_state_of(one);
    made["server_state"] = server_state.empty() ? json() : json(server_state);
    const monitor::member_status* own = own_word_of(one);
    const wire::task_report* task = own == nullptr ? nullptr : own->task();
    made["activity"] = own == nullptr || own->activity().empty() ? json() : json(own->activity());
    made["task"] = task == nullptr ? json() : json(task->text);
    made["task_finished"] = task == nullptr ? json() : json(task->is_finished);
    made["segment"] = one.links.segment ? json(*one.links.segment) : json();
    made["not_after"] = one.fingerprint.empty() ? json() : json(one.not_after);
    return made;
  }

  [[nodiscard]] std::string words() const {
    if (problems_.empty()) return is_well() ? "all well" : "the group has no quorum here";
    const std::string titles = base::join(problems_, "; ", [](const monitor::finding& one) {
      const bool begins_with_name = !one.subject.empty() && one.title.starts_with(one.subject);
      return begins_with_name ? one.title
                              : base::options::lower(one.title.substr(0, 1)) + one.title.substr(1);
    });
    return is_well() ? "the members are well, but " + titles : titles;
  }

  answer said_;
  const monitor::snapshot& all_;
  const std::int64_t now_;
  const absent_peers absent_;
  position_t newest_ = 0;
  std::vector<monitor::finding> problems_;  ///< the findings that are no mere notices
};

}  // namespace

status_table status_of(answer said, const monitor::snapshot& group, bool as_json,
                       const absent_peers& absent) {
  const group_report made(std::move(said), group, absent);
  return {as_json ? made.objects() : made.text(), made.is_well()};
}

}  // namespace hauberk::tool
