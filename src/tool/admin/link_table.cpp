#include "tool/admin/link_table.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/format.hpp"
#include "engine/status/matrix.hpp"
#include "link/greeting.hpp"
#include "tls/trust/validity.hpp"
#include "tool/admin/reports.hpp"
#include "tool/json_line.hpp"

namespace hauberk::tool {
namespace {

using engine::agreement;
using engine::link_cell;

constexpr std::size_t digits_shown = 16;  ///< of a digest, to people

std::string shown(const std::string& text) { return link::printable(text, 255); }

class table {
 public:
  explicit table(std::vector<mesh::member_report> members) : members_(std::move(members)) {
    std::ranges::sort(members_, {}, &mesh::member_report::name);
    std::vector<uuid> processes;
    for (const mesh::member_report& one : members_) {
      processes.push_back(one.process);
      known_.told[one.process] = std::make_shared<const mesh::link_report>(one.links);
    }
    cells_ = engine::cells_of(known_, processes);
    for (const link_cell& there : cells_)
      if (there.from < there.to) count(there);
  }

  [[nodiscard]] std::string text() const {
    std::string made;
    for (const mesh::member_report& one : members_) made += line_of(one) + '\n';
    for (const link_cell& there : cells_)
      if (there.from < there.to) made += line_of(there) + '\n';
    return made + segment_lines_text(members_) + words() + '\n';
  }
  [[nodiscard]] std::string objects() const {
    std::string made;
    for (const mesh::member_report& one : members_)
      made += json_line({{"event", "member"},
                         {"name", one.name},
                         {"id", to_string(one.process)},
                         {"subject", one.subject},
                         {"names", one.names},
                         {"sha256", one.fingerprint},
                         {"not_after", one.not_after},
                         {"segment", one.links.segment ? json(*one.links.segment) : json()}});
    for (const link_cell& one : cells_) made += json_line(object_of(one));
    made += json_line({{"event", "summary"},
                       {"members", members_.size()},
                       {"links", links_},
                       {"encrypted", encrypted_},
                       {"missing", missing_},
                       {"alone", alone_},
                       {"disputed", disputed_},
                       {"whole", is_whole()},
                       {"words", words()}});
    return made;
  }
  [[nodiscard]] bool is_whole() const {
    return missing_ + alone_ + disputed_ == 0 && (encrypted_ == 0 || encrypted_ == links_);
  }

 private:
  [[nodiscard]] const std::string& name(std::size_t which) const { return members_[which].name; }
  /// Only a member that has reported its links has a segment.
  [[nodiscard]] bool is_measured(const link_cell& cell) const {
    return cell.is != nullptr && members_[cell.from].links.segment;
  }

  void count(const link_cell& there) {
    const mesh::told_link* is = there.is != nullptr ? there.is : there.back;
    if (is == nullptr) {
      ++missing_;
      return;
    }
    ++links_;
    if (there.is == nullptr || there.back == nullptr) ++alone_;
    if (there.how == agreement::disputed) {
      ++disputed_;
    } else {
      encrypted_ += is->version.empty() ? 0U : 1U;
      ++kinds_[protection_of(*is)];
      ++policies_[is->policy];
    }
  }

  [[nodiscard]] std::string line_of(const mesh::member_report& one) const {
    std::string line = shown(one.name);
    if (has_segments_ && one.links.segment) line += " in segment " + std::to_string(*one.links.segment);
    if (one.fingerprint.empty()) return line + ": no certificate is known of it";
    line += ": " + shown(one.subject) + ", names";
    for (const std::string& each : one.names) line += ' ' + shown(each);
    return line + ", until " + tls::date_words(one.not_after) + ", SHA-256 " + one.fingerprint;
  }

  /// A peer whose certificate is another by now than the one that this link was made with.
  [[nodiscard]] std::string older_of(const link_cell& cell) const {
    const std::string& now = members_[cell.to].fingerprint;
    if (cell.is == nullptr || cell.is->fingerprint.empty() || now.empty() || cell.is->fingerprint == now)
      return {};
    return "; " + shown(name(cell.to)) + " showed another certificate there";
  }

  [[nodiscard]] std::string line_of(const link_cell& there) const {
    const link_cell other{there.to, there.from, there.back, there.is};
    std::string line = shown(name(there.from)) + " - " + shown(name(there.to)) + ": ";
    const mesh::told_link* is = there.is != nullptr ? there.is : other.is;
    if (is == nullptr) return line + "no link is reported";
    const auto described = [](const mesh::told_link& what) {
      return protection_of(what) + ", policy " + what.policy.substr(0, digits_shown);
    };
    if (there.how == agreement::disputed)
      return line + "disputed: " + shown(name(there.from)) + " says " + described(*there.is) + "; " +
             shown(name(there.to)) + " says " + described(*other.is);
    line += described(*is) + ", since " + tls::date_words(is->since) + older_of(there) + older_of(other);
    if (has_segments_ && is_measured(there) && is_measured(other))
      line += "; " + traffic_text(shorter_round_trip(there.is->round_trip_us, other.is->round_trip_us),
                                  there.is->sent_bytes, other.is->sent_bytes);
    if (other.is == nullptr) line += "; " + shown(name(there.to)) + " has not reported it";
    if (there.is == nullptr) line += "; " + shown(name(there.from)) + " has not reported it";
    return line;
  }

  [[nodiscard]] json object_of(const link_cell& one) const {
    static constexpr std::array<const char*, 4> checks = {"missing", "alone", "agreed", "disputed"};
    json made = {{"event", "link"},
                 {"from", name(one.from)},
                 {"to", name(one.to)},
                 {"word", checks[static_cast<std::size_t>(one.how)]}};
    if (one.is == nullptr) return made;
    made.update(
        {{"encrypted", !one.is->version.empty()},
         {"version", one.is->version},
         {"cipher", one.is->cipher},
         {"key_exchange", one.is->group},
         {"policy", one.is->policy},
         {"sha256", one.is->fingerprint},
         {"since", one.is->since},
         {"round_trip_seconds", one.is->round_trip_us == 0 ? json() : json(one.is->round_trip_us / 1e6)},
         {"sent_bytes", is_measured(one) ? json(one.is->sent_bytes) : json()}});
    return made;
  }

  [[nodiscard]] std::string words() const {
    const auto times = [](std::size_t count, const char* what) {
      return std::to_string(count) + ' ' + what + (count == 1 ? "" : "s");
    };
    std::string text = times(links_, "link") + " of " + times(members_.size(), "member");
    const auto counted = [](const auto& kind) { return std::to_string(kind.second) + " x " + kind.first; };
    if (kinds_.size() == 1 && disputed_ == 0)
      text += ", all " + kinds_.begin()->first;
    else if (!kinds_.empty())
      text += ": " + base::join(kinds_, "; ", counted);
    if (policies_.size() > 1) text += ", by " + std::to_string(policies_.size()) + " different policies";
    if (missing_ > 0) text += "; " + times(missing_, "link") + (missing_ == 1 ? " is" : " are") + " missing";
    if (alone_ > 0) text += "; " + times(alone_, "link") + " reported by only one end";
    if (disputed_ > 0) text += "; " + times(disputed_, "link") + " disputed";
    return text + (is_whole() && links_ > 0 ? "; both ends of each say so" : "");
  }

  std::vector<mesh::member_report> members_;
  const bool has_segments_ = has_segments(members_);
  engine::link_knowledge known_;
  std::vector<link_cell> cells_;
  std::size_t links_ = 0, encrypted_ = 0, missing_ = 0, alone_ = 0, disputed_ = 0;
  std::map<std::string, std::size_t> kinds_, policies_;
};

}  // namespace

link_table table_of(std::vector<mesh::member_report> members, bool as_json) {
  const table made(std::move(members));
  return {as_json ? made.objects() : made.text(), made.is_whole()};
}

}  // namespace hauberk::tool
