#include "wsrep/options/live_options.hpp"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>
#include <charconv>
#include <cmath>
#include <span>

#include "hauberk/config.hpp"
#include "wsrep/options/settings.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

constexpr const char* read_timeout_key = "repl.causal_read_timeout";

std::string_view without_blanks(std::string_view text) {
  return boost::trim_copy_if(text, boost::is_any_of(" "));
}

/// The next `;` that is in no quotes.
std::size_t end_of_option(std::string_view text) {
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (quote != 0 && text[i] == '\\') {
      ++i;
    } else if (quote != 0) {
      if (text[i] == quote) quote = 0;
    } else if (text[i] == ';') {
      return i;
    } else if (text[i] == '"' || text[i] == '\'') {
      quote = text[i];
    }
  }
  return text.size();
}

std::string without_quotes(std::string_view value) {
  const bool is_quoted =
      value.size() >= 2 && (value.front() == '"' || value.front() == '\'') && value.front() == value.back();
  if (!is_quoted) return std::string(value);
  std::string made;
  for (std::size_t i = 1; i + 1 < value.size(); ++i) {
    if (value[i] == '\\' && i + 2 < value.size()) ++i;
    made += value[i];
  }
  return made;
}

struct unit_of_time {
  std::string_view name;
  double seconds;
};
constexpr std::array iso_units{unit_of_time{"H", 3600}, unit_of_time{"M", 60}, unit_of_time{"S", 1}};
constexpr std::array iso_days{unit_of_time{"Y", 365 * 86400}, unit_of_time{"M", 30 * 86400},
                              unit_of_time{"D", 86400}, unit_of_time{"H", 3600},
                              unit_of_time{"S", 1}};  // before the T
constexpr std::array plain_units{unit_of_time{"", 1}, unit_of_time{"ms", 0.001}, unit_of_time{"s", 1},
                                 unit_of_time{"m", 60}, unit_of_time{"h", 3600}};

constexpr const char* key_file_key = "gcache.encryption_key_file";

/// A server that connects again starts from its configuration. That must not take these back in silence.
constexpr auto lasting_keys = std::to_array<std::string_view>(
    {key_file_key, "socket.ssl_cert", "socket.ssl_key", "socket.ssl_ca", "socket.ssl_crl", "socket.ssl_watch",
     "gmcast.allowed", "gmcast.open", "handshake.timeout", "handshake.pending_max", "gcs.read_lease"});

/// The provider sets these by itself for some starts, so they differ after a server has connected again.
constexpr auto keys_of_one_start = std::to_array<std::string_view>({"pc.accept_history", "pc.overrule"});

std::string assignment(const std::string& key, const std::string& value) {
  return value.empty() ? key + "=\"\"\n" : option_line(key, value);
}

/// `split_options` passes over such a word, and its SET would seem to have worked.
result<void> check_all_have_values(std::string_view text) {
  while (!text.empty()) {
    const std::string_view one = text.substr(0, end_of_option(text));
    text.remove_prefix(std::min(one.size() + 1, text.size()));
    if (one.find('=') == one.npos && one.find_first_not_of(" \t\r\n") != one.npos)
      return error(errc::bad_option,
                   "'" + std::string(without_blanks(one)) + "' has no value: expected KEY=VALUE");
  }
  return {};
}

/// Of an option that is not the group's: one of Galera's, or a mistake.
result<void> check_own(const std::string& key, const std::string& value) {
  if (key == read_timeout_key && !duration_of(value))
    return error(errc::bad_option, key + "=" + value + " is not allowed: expected a duration, such as PT30S");
  const auto read = config::parse(profile_line + option_line(key, value));
  if (!read) return error(errc::bad_option, "Unknown parameter '" + key + "': " + read.error().text);
  // A start goes on without such an option. Here it would be shown as if it were in force.
  for (const std::string& note : read->notes())
    if (note.starts_with("unknown option"))
      return error(errc::bad_option, ("Unknown parameter '" + key + "': ").append(note));
  return {};
}

/// The server's line without the switches that it turns on in vain, such as gcache.encryption without a key.
std::string without_withheld(std::string_view line) {
  std::string shown, encryption;
  bool has_key = false;
  for (const auto& [key, value] : split_options(line)) {
    if (key == key_file_key) has_key = !value.empty();
    if (key.starts_with("gcache.encryption") && !value.empty()) encryption += option_line(key, value);
  }
  const std::string before = profile_line + (has_key ? encryption : "");
  while (!line.empty()) {
    const std::string_view option = line.substr(0, end_of_option(line) + 1);
    line.remove_prefix(option.size());
    const auto read = config::parse(before + std::string(option));
    const auto is_withheld = [](const std::string& note) { return note.find(" is ignored: ") != note.npos; };
    if (!read || std::ranges::none_of(read->notes(), is_withheld)) shown += option;
  }
  return shown;
}

// By the name of a server, or by its `wsrep_gcomm_uuid`; an empty value lets all come back.
result<void> evict(const std::string& whom, group& in) {
  const auto now = in.current_view();
  if (!now) return error(errc::not_primary, "evs.evict: this server has no group yet");
  if (whom.empty()) {
    for (const std::string& one : now->banned)
      if (auto done = in.allow(one); !done) return done;
    return {};
  }
  const auto is_it = [&](const member& one) {
    return one.name == whom || to_string(server_card::of(one).server) == whom;
  };
  const auto found = std::ranges::find_if(now->members, is_it);
  return in.evict(found == now->members.end() ? whom : found->name,
                  "it was named in evs.evict; SET GLOBAL wsrep_provider_options='evs.evict=' ends that");
}

}  // namespace

std::vector<std::pair<std::string, std::string>> split_options(std::string_view text) {
  std::vector<std::pair<std::string, std::string>> all;
  while (!text.empty()) {
    const std::string_view one = text.substr(0, end_of_option(text));
    text.remove_prefix(std::min(one.size() + 1, text.size()));
    const std::size_t equals = one.find('=');
    if (equals == one.npos) continue;
    all.emplace_back(without_blanks(one.substr(0, equals)),
                     without_quotes(without_blanks(one.substr(equals + 1))));
  }
  return all;
}

std::optional<std::chrono::milliseconds> duration_of(std::string_view text) {
  const bool is_iso = text.starts_with('P');
  std::span<const unit_of_time> units = is_iso ? std::span<const unit_of_time>(iso_days) : plain_units;
  if (is_iso) text.remove_prefix(1);
  double seconds = 0;
  do {
    if (is_iso && text.starts_with('T')) {
      units = iso_units;
      text.remove_prefix(1);
    }
    double number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    if (read.ec != std::errc() || !(number >= 0)) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));
    const std::string_view name = is_iso ? text.substr(0, 1) : text;
    const auto unit = std::ranges::find(units, name, &unit_of_time::name);
    if (unit == units.end()) return std::nullopt;
    seconds += number * unit->seconds;
    text.remove_prefix(name.size());
  } while (!text.empty());
  return std::chrono::milliseconds(std::llround(std::min(seconds, 24 * 3600.0) * 1000));
}

bool is_true(std::string_view text) {
  const auto is_it = [&](std::string_view yes) {
    return std::ranges::equal(text, yes, [](unsigned char a, char b) { return std::tolower(a) == b; });
  };
  return is_it("yes") || is_it("true") || is_it("on") || is_it("1");
}

std::string option_of(const group& in, std::string_view key) {
  const auto value = in.get_option(key);
  return value ? *value : std::string();
}

live_options::live_options(std::string_view at_start) : at_start_(without_withheld(at_start)) {
  own_[read_timeout_key] = "PT30S";
  for (auto& [key, value] : split_options(at_start))
    if ((key == read_timeout_key && duration_of(value)) ||
        key.starts_with("ist.recv_"))  // managers read them back
      own_[key] = value;
}

void live_options::expect(std::string of_group) {
  const std::lock_guard hold(mutex_);
  expected_ = std::move(of_group);
}

result<void> live_options::set(std::string_view assignments, group& in) {
  if (auto complete = check_all_have_values(assignments); !complete) return complete;
  std::string of_group;
  std::map<std::string, std::string> own;
  std::vector<std::string> evicted;
  bool restores_durability = false;
  struct lasting_change {
    std::string key, before, wanted;
  };
  std::vector<lasting_change> may_last;
  const auto all = split_options(assignments);
  // Tools write back the whole line that they have read earlier.
  const bool is_whole_line =
      std::ranges::any_of(all, [](const auto& one) { return one.first == "group.name"; });
  for (const auto& [key, value] : all) {
    if (is_whole_line && std::ranges::count(keys_of_one_start, key) != 0) continue;
    if (is_whole_line && key == "pc.durable" && is_true(value)) {
      restores_durability = true;
    } else if (key == "evs.evict") {
      evicted.push_back(value);
    } else if (key == "pc.bootstrap" && is_true(value) && in.wait_primary(0ms)) {
      continue;  // scripts say it to be sure
    } else if (const auto before = in.get_option(key)) {
      of_group += assignment(key, value);
      if (std::ranges::count(lasting_keys, key) != 0) may_last.push_back({key, *before, value});
    } else {
      if (auto allowed = check_own(key, value); !allowed) return allowed;
      own[key] = value;
    }
  }
  auto changed = in.set_options(of_group);
  for (const lasting_change& one : may_last) {  // a new key of the history file stays if the rest fails
    const auto now = in.get_option(one.key);
    const std::lock_guard hold(mutex_);
    if (now && *now != one.before) lasting_[one.key] = one.wanted;
  }
  if (!changed) return changed;
  // It fails, and the log says so, until the line is back at the last server that has pc.ignore_sb.
  if (restores_durability) static_cast<void>(in.set_options("pc.durable=yes"));
  {
    const std::lock_guard hold(mutex_);
    for (auto& [key, value] : own) own_[key] = std::move(value);
  }
  for (const std::string& whom : evicted)
    if (auto done = evict(whom, in); !done) return done;
  return {};
}

std::string live_options::text(const group* in) const {
  const std::lock_guard hold(mutex_);
  if (in == nullptr && expected_.empty()) return at_start_;
  std::string made = in == nullptr ? expected_ : in->options();
  for (const auto& [key, value] : own_) made.append(key).append(" = ").append(value).append("; ");
  return made;
}

std::string live_options::lasting() const {
  const std::lock_guard hold(mutex_);
  std::string lines;
  for (const auto& [key, value] : lasting_) lines += assignment(key, value);
  return lines;
}

std::string live_options::own(const std::string& key) const {
  {
    const std::lock_guard hold(mutex_);
    if (const auto found = own_.find(key); found != own_.end()) return found->second;
  }
  for (auto& [given, value] : split_options(at_start_))
    if (given == key) return value;
  return {};
}

std::chrono::milliseconds live_options::read_timeout() const {
  const std::lock_guard hold(mutex_);
  return duration_of(own_.at(read_timeout_key)).value_or(30s);
}

}  // namespace hauberk::wsrep
