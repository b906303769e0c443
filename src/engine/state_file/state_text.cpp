#include "engine/state_file/state_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "tls/context.hpp"

namespace hauberk::engine {
namespace {

constexpr std::size_t history_path_bytes_max = 1024;
/// The roster gets the room in a slot that the views leave. Only the longest names could use that up.
constexpr std::size_t roster_end_bytes = std::size_t{760} * 1024;

constexpr std::string_view first_line = "hauberk state, version 4\n";
constexpr std::string_view title = first_line.substr(0, first_line.size() - 2);

// Names may be any bytes: what is no plain letter is written as %XX.
std::string words_of(const std::string& name) {
  std::string text;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = byte > 0x20 && byte < 0x7f && c != '%';
    text += is_plain ? std::string(1, c) : fmt::format("%{:02x}", byte);
  }
  return text;
}

std::string words_of(std::uint64_t number) { return std::to_string(number); }
std::string words_of(const uuid& id) { return to_string(id); }
std::string words_of(const base::seat_id& seat) {
  return words_of(seat.process) + " " + words_of(seat.number);
}
std::string words_of(const recovered_position& at) {
  return words_of(at.history) + " " + words_of(at.position);
}

class writer {
 public:
  std::string text{first_line};

  template <typename... Values>
  void line(const std::string& key, const Values&... values) {
    text += key + "=" + base::join(std::array{words_of(values)...}, " ") + "\n";
  }
  void view(const std::string& key, const replica::view_ptr& what) {
    if (!what) return;
    line(key, what->history, what->number);
    line(key + ".root", what->root);
    for (const auto& fork : what->forks) line(key + ".fork", fork);
    for (const auto& m : what->members)
      line(key + ".member", m.seat, m.weight, m.weight_wanted, m.catching_up, m.arbitrator, m.name);
    const replica::group_policy& p = what->policy;
    line(key + ".policy", p.number, p.text);
    if (!p.prepared.empty()) line(key + ".policy.prepared", p.prepared_in, p.is_trial, p.by, p.prepared);
    for (const auto& b : what->bans) line(key + ".ban", b.name, b.by, b.text);
    if (!what->keepers.is_on()) return;
    line("keepers." + key, what->keepers.era, what->keepers.is_changing);
    for (const auto& k : what->keepers.now) line("keepers." + key + ".now", k.id, k.weight, k.name);
    for (const auto& k : what->keepers.next) line("keepers." + key + ".next", k.id, k.weight, k.name);
  }
};

// The words of one value, one after the other.
class fields {
 public:
  explicit fields(std::string_view text) : rest_(text) {}

  std::string_view next() {
    const std::string_view word = rest_.substr(0, rest_.find(' '));
    rest_.remove_prefix(std::min(word.size() + 1, rest_.size()));
    return word;
  }
  bool read(uuid& into) {
    const auto parsed = parse_uuid(next());
    if (parsed) into = *parsed;
    return parsed.has_value();
  }
  template <typename Number>
  bool read(Number& into) {
    const std::string_view word = next();
    const auto [end, problem] = std::from_chars(word.data(), word.data() + word.size(), into);
    return problem == std::errc() && end == word.data() + word.size();
  }
  bool read(bool& into) {
    const std::string_view word = next();
    into = word == "1";
    return word == "0" || word == "1";
  }
  bool read(base::seat_id& into) { return read(into.process) && read(into.number); }
  bool read(recovered_position& into) { return read(into.history) && read(into.position); }
  bool read(std::string& into,
            std::size_t most = std::max(base::limits::name_bytes_max, base::limits::ban_text_bytes_max)) {
    const std::string_view word = next();
    for (std::size_t i = 0; i < word.size(); ++i) {
      if (word[i] != '%') {
        into += word[i];
        continue;
      }
      unsigned byte = 0;
      const auto digits = word.substr(i + 1, 2);
      const auto [end, problem] = std::from_chars(digits.data(), digits.data() + digits.size(), byte, 16);
      if (problem != std::errc() || digits.size() != 2 || end != digits.data() + 2) return false;
      into += static_cast<char>(byte);
      i += 2;
    }
    return into.size() <= most;
  }
  bool read(replica::ban& into) { return read(into.name) && read(into.by) && read(into.text); }
  bool read(replica::launch& into) { return read(into.by) && read(into.behind); }
  bool read(replica::member& into) {
    return read(into.seat) && read(into.weight) && read(into.weight_wanted) && read(into.catching_up) &&
           read(into.arbitrator) && read(into.name);
  }
  bool read(replica::keeper& into) {
    return read(into.id) && read(into.weight) && read(into.name, base::limits::name_bytes_max);
  }
  bool read(replica::departure& into) {
    return read(into.upto) && read(into.view_number) && read(into.name, base::limits::name_bytes_max);
  }
  bool read(base::anchor_id& into) {
    constexpr std::size_t digits = 2 * base::limits::sha256_bytes;
    return read(into.fingerprint, digits) && read(into.identity, digits);
  }
  bool read(mesh::admitted_node& into) {
    return read(into.has_peers) && read(into.secret_digest) && read(into.key_digest) && read(into.host) &&
           read(into.name);
  }
  /// One more item of a list that has at most `most`.
  template <typename Item>
  bool append(std::vector<Item>& to, std::size_t most) {
    return to.size() < most && read(to.emplace_back());
  }
  void skip() { rest_ = {}; }
  [[nodiscard]] bool is_done() const { return rest_.empty(); }

 private:
  std::string_view rest_;
};

bool read_view(std::string_view key, fields& from, std::shared_ptr<replica::view>& into) {
  if (key.empty()) {
    into = std::make_shared<replica::view>();
    return from.read(into->history) && from.read(into->number);
  }
  if (!into) return false;
  if (key == ".root") return from.read(into->root);
  if (key == ".fork") return from.append(into->forks, base::limits::forks_max);
  if (key == ".ban") return from.append(into->bans, base::limits::bans_max);
  replica::group_policy& p = into->policy;
  if (key == ".policy") return from.read(p.number) && from.read(p.text, base::limits::policy_bytes_max);
  if (key == ".policy.prepared") {
    return from.read(p.prepared_in) && from.read(p.is_trial) && from.read(p.by) &&
           from.read(p.prepared, base::limits::policy_bytes_max);
  }
  return key == ".member" && from.append(into->members, base::limits::members_max);
}

bool read_keepers(std::string_view key, fields& from, const std::shared_ptr<replica::view>& into) {
  if (!into) return false;
  if (key.empty()) return from.read(into->keepers.era) && from.read(into->keepers.is_changing);
  if (key == ".now") return from.append(into->keepers.now, base::limits::members_max);
  return key == ".next" && from.append(into->keepers.next, base::limits::members_max);
}

struct draft {
  state_slot made;
  std::shared_ptr<replica::view> decided, pending;
};

bool read_field(std::string_view key, fields& from, draft& into) {
  constexpr std::string_view decided = "decided", pending = "pending";
  saved_state& what = into.made.what;
  replica::record& known = what.known;
  if (key == "number") return from.read(into.made.number);
  if (key == "name") return from.read(what.name);
  if (key == "group") return from.read(what.group);
  if (key == "configured") return from.read(what.configured, base::limits::policy_bytes_max);
  if (key == "seat") return from.append(known.seats, base::limits::record_seats_max);
  if (key == "epoch") return from.read(known.epoch);
  if (key == "pending_epoch") return from.read(known.pending_epoch);
  if (key == "pending_at") return from.read(known.pending_at);
  if (key == "messages_upto") return from.read(known.messages_upto);
  if (key == "departure") return from.append(known.departures, base::limits::departures_max);
  if (key == "launch") return from.append(known.line.launches, base::limits::launches_max);
  if (key == "rival") return from.append(known.rivals, base::limits::rivals_max);
  if (key == "seen") return from.read(known.line.seen);
  if (key == "given_up") return from.read(known.given_up.emplace());
  if (key == "safe_to_bootstrap") return from.read(what.is_safe);
  if (key == "restored_option") return from.read(what.had_restored_option);
  if (key == "force_option") return from.read(what.had_force_option);
  if (key == "keeps_position") return from.read(what.keeps_position);
  if (key == "generation") return from.read(what.generation);
  if (key == "left_at") return from.read(what.left_at);
  if (key == "last_message") return from.read(what.last_message);
  if (key == "applied") return from.read(what.applied);
  if (key == "history_file") return from.read(what.history_file, history_path_bytes_max);
  if (key == "secret") return from.read(what.secret);
  if (key == "admitted") return from.append(what.roster, base::limits::roster_max);
  if (key == "anchor") return from.append(what.anchors, base::limits::anchors_max);
  if (key == "dropped_anchor") return from.append(what.dropped, base::limits::anchors_max);
  if (constexpr std::string_view of = "keepers.decided"; key.starts_with(of))
    return read_keepers(key.substr(of.size()), from, into.decided);
  if (constexpr std::string_view of = "keepers.pending"; key.starts_with(of))
    return read_keepers(key.substr(of.size()), from, into.pending);
  if (key == decided || key.starts_with("decided."))
    return read_view(key.substr(decided.size()), from, into.decided);
  if (key == pending || key.starts_with("pending."))
    return read_view(key.substr(pending.size()), from, into.pending);
  from.skip();  // a later version wrote it, and came before this one
  return true;
}

}  // namespace

std::string state_text(const state_slot& from) {
  writer to;
  const auto& known = from.what.known;
  to.line("number", from.number);
  to.line("name", from.what.name);
  to.line("group", from.what.group);
  to.line("configured", from.what.configured);
  for (const auto& seat : known.seats) to.line("seat", seat);
  to.line("epoch", known.epoch);
  to.view("decided", known.decided);
  to.view("pending", known.pending);
  to.line("pending_epoch", known.pending_epoch);
  to.line("pending_at", known.pending_at);
  to.line("messages_upto", known.messages_upto);
  for (const replica::departure& one : known.departures)
    to.line("departure", one.upto, one.view_number, one.name);
  for (const replica::launch& one : known.line.launches) to.line("launch", one.by, one.behind);
  if (known.line.seen != recovered_position{}) to.line("seen", known.line.seen);
  for (const recovered_position& one : known.rivals) to.line("rival", one);
  if (known.given_up) to.line("given_up", *known.given_up);
  to.line("safe_to_bootstrap", from.what.is_safe);
  to.line("left_at", from.what.left_at);
  to.line("last_message", from.what.last_message);
  if (from.what.applied != 0) to.line("applied", from.what.applied);
  if (from.what.had_restored_option) to.line("restored_option", true);
  if (from.what.had_force_option) to.line("force_option", true);
  if (from.what.generation != 0) to.line("generation", from.what.generation);
  if (from.what.keeps_position) to.line("keeps_position", true);
  if (const std::string& path = from.what.history_file;
      !path.empty() && path.size() <= history_path_bytes_max)
    to.line("history_file", path);
  for (const auto& one : from.what.anchors) to.line("anchor", one.fingerprint, one.identity);
  for (const auto& one : from.what.dropped) to.line("dropped_anchor", one.fingerprint, one.identity);
  if (!from.what.secret.empty()) to.line("secret", from.what.secret);
  for (const mesh::admitted_node& node : from.what.roster) {
    if (to.text.size() > roster_end_bytes) break;
    to.line("admitted", node.has_peers, node.secret_digest, node.key_digest, node.host, node.name);
  }
  return to.text + "sha256=" + tls::sha256_hex(to.text) + "\n";
}

std::optional<state_slot> parse_state(std::string_view page) {
  const std::string_view text = page.substr(0, page.find('\0'));
  constexpr std::string_view key = "sha256=";
  const std::size_t sum = text.rfind(key);
  if (sum == std::string_view::npos ||
      text.substr(sum) != std::string(key) + tls::sha256_hex(text.substr(0, sum)) + "\n")
    return std::nullopt;
  std::string_view lines = text.substr(0, sum);
  if (!lines.starts_with(first_line) || !lines.ends_with('\n')) return std::nullopt;
  lines.remove_prefix(first_line.size());
  draft made;
  for (const std::string_view line : base::split(lines, '\n')) {
    const std::size_t equals = line.find('=');
    if (equals == std::string_view::npos) return std::nullopt;
    fields values(line.substr(equals + 1));
    if (!read_field(line.substr(0, equals), values, made) || !values.is_done()) return std::nullopt;
  }
  made.made.what.known.decided = std::move(made.decided);
  made.made.what.known.pending = std::move(made.pending);
  return std::move(made.made);
}

std::string_view foreign_version(std::string_view page) {
  if (!page.starts_with(title) || page.starts_with(first_line)) return {};
  const std::string_view rest = page.substr(title.size(), 8);
  return rest.substr(0, rest.find_first_not_of("0123456789."));
}

}  // namespace hauberk::engine
