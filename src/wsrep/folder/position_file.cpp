#include "wsrep/folder/position_file.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <sstream>
#include <string_view>

#include "base/format.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

/// Galera passes over it, and writes the whole file anew.
constexpr std::string_view own_mark = "# written by Hauberk";

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view blank = " \t\r";
  const std::size_t begin = text.find_first_not_of(blank);
  if (begin == text.npos) return {};
  return text.substr(begin, text.find_last_not_of(blank) + 1 - begin);
}

constexpr std::string_view servers_key = "# servers:", tables_key = "# tables:",
                           whole_key = "# before the split:", change_key = "# in the change at:",
                           members_key = "# members:", aborted_key = "# aborted:",
                           message_key = "# last message:", joined_key = "# joined at:",
                           before_key = "# before the change:", open_key = "# open change:",
                           void_key = "# void:", typed_key = "# by hand at:";
constexpr std::string_view lone_mark = "# the other half may lack transactions that these data have";
constexpr std::string_view stop_mark = "# stopped";
constexpr std::string_view has_copy_mark = "# has a copy", no_doubt_mark = "# no doubt";
constexpr std::uint64_t sector_bytes = 512;
constexpr std::string_view source_mark = "# the change came from a source";
constexpr std::string_view doubt_mark =
    "# in doubt: these data are replaced by a copy, unless they are the newest";

std::optional<position_t> position_of(std::string_view text) {
  position_t position = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), position);
  if (read.ec != std::errc() || read.ptr != text.data() + text.size()) return std::nullopt;
  return position;
}

// Scripts search this file for words, so names are hexadecimal. The full stop shows that the line is whole.
std::string line_of(const std::vector<std::string>& members) {
  if (members.empty()) return {};
  std::string line(members_key);
  for (const std::string& name : members) {
    line += ' ';
    for (const char one : name) line += fmt::format("{:02x}", static_cast<unsigned char>(one));
  }
  return line + ".\n";
}

std::vector<std::string> members_of(std::string_view text) {
  std::vector<std::string> all{""};
  while (text != ".") {
    if (text.starts_with(' ')) {
      all.emplace_back();
      text.remove_prefix(1);
    }
    unsigned char one = 0;
    if (text.size() < 2 || std::from_chars(text.data(), text.data() + 2, one, 16).ptr != text.data() + 2)
      return {};
    all.back() += static_cast<char>(one);
    text.remove_prefix(2);
  }
  return all;
}

std::string line_of(const std::optional<table_before>& before) {
  if (!before) return {};
  std::string path = line_of(std::vector{before->path}).substr(members_key.size());
  path.pop_back();  // the end of that line
  return fmt::format("{} {} {} {} {} {}{} {}\n", before_key, before->at, before->tables, before->definition,
                     before->binary_log, before->milliseconds, path, before->writer);
}

std::optional<table_before> table_before_of(std::string_view text) {
  std::istringstream words{std::string(text)};
  table_before made;
  std::string path;
  words >> made.at >> made.tables >> made.definition >> made.binary_log >> made.milliseconds >> path >>
      made.writer;
  const std::vector<std::string> names = members_of(path);
  if (names.size() != 1) return std::nullopt;
  made.path = names.front();
  return made;
}

// The last word says whether the doubt has another cause. Its full stop shows that the line is whole.
std::string line_of(const std::optional<open_change>& open, bool is_in_doubt) {
  if (!open) return {};
  const char* const state = open->is_over               ? "over"
                            : !open->outcome            ? "begun"
                            : open->outcome->has_failed ? "failed"
                                                        : "done";
  return fmt::format("{} {} {} {} {} {} {}.\n", open_key, open->at, open->tables, open->reached, state,
                     open->outcome ? open->outcome->error : 0, is_in_doubt ? "doubted" : "sound");
}

void add_open_change(std::string_view text, saved_position& to) {
  std::istringstream words{std::string(text)};
  open_change made;
  std::string state, doubt;
  std::uint32_t error = 0;
  words >> made.at >> made.tables >> made.reached >> state >> error >> doubt;
  if (doubt != "doubted." && doubt != "sound.") return;
  made.is_over = state == "over";
  if (state == "failed" || state == "done") made.outcome = {state == "failed", error};
  to.open = made;
  to.is_in_doubt = doubt == "doubted.";
}

// Galera believes `seqno`, and its joiners pass over all that is not behind the position of their tables. So
// with a lower number here they would skip the next transactions.
std::string text_of(const saved_position& from) {
  const std::optional<position_t> seqno = from.position && from.tables ? from.tables : from.position;
  std::string whole;
  for (const auto& [name, weight] : from.whole)
    whole += std::string(whole_key) + " " + std::to_string(weight) + " " + name + "\n";
  for (const aborted_stream& one : from.aborted)
    whole += fmt::format("{} {} {}\n", aborted_key, one.transaction, to_string(one.server));
  for (const aborted_stream& one : from.void_streams)
    whole += fmt::format("{} {} {}\n", void_key, one.transaction, to_string(one.server));
  std::string servers = base::join(from.servers, ",", [](const uuid& id) { return to_string(id); });
  if (!servers.empty()) servers = std::string(servers_key) + " " + servers + "\n";
  return "# GALERA saved state\nversion: 2.1\nuuid:    " + to_string(from.history) +
         "\nseqno:   " + (seqno ? std::to_string(*seqno) : "-1") +
         "\nsafe_to_bootstrap: " + (from.may_found ? "1" : "0") + "\n" + std::string(own_mark) + "\n" +
         std::string(has_copy_mark) + "\n" + (from.has_stopped ? std::string(stop_mark) + "\n" : "") +
         (from.says_doubt() ? std::string(doubt_mark) + "\n" : "") + line_of(from.open, from.is_in_doubt) +
         whole + (from.has_lone_commits ? std::string(lone_mark) + "\n" : "") +
         (from.tables ? std::string(tables_key) + " " + std::to_string(*from.tables) + "\n" : "") +
         (seqno != from.position ? fmt::format("{} {}\n", message_key, from.position.value_or(0)) : "") +
         (from.typed_at ? fmt::format("{} {}\n", typed_key, *from.typed_at) : "") +
         (from.joined_at != 0 ? fmt::format("{} {}\n", joined_key, from.joined_at) : "") +
         (from.change ? std::string(change_key) + " " + std::to_string(*from.change) + "\n" : "") +
         (from.is_change_of_source ? std::string(source_mark) + "\n" : "") + line_of(from.before) + servers +
         line_of(from.members);
}

// A write that keeps the size of a file needs no commit of the volume's journal, and each change of the
// schema takes four. So while the server runs, a line of blanks stands for what its files have had more.
bool overwrite(const std::string& path, std::string text) {
  const std::uint64_t size = os::size_of(path);
  if (text.size() < size && size <= sector_bytes) text.append(size - text.size() - 1, ' ').push_back('\n');
  return os::write_file(path, text);
}

bool has_mark(const std::string& path, std::string_view mark) {
  return os::read_file(path).value_or("").find(mark) != std::string::npos;
}

// An editor may put a byte order mark first, and `echo >>` appends to a last line that has no end.
std::string lines_of(std::string text) {
  constexpr std::string_view order_mark = "\xef\xbb\xbf";
  if (text.starts_with(order_mark)) text.erase(0, order_mark.size());
  const std::size_t consent = text.rfind("safe_to_bootstrap");
  const bool is_appended = consent != text.npos && consent != 0 &&
                           std::isxdigit(static_cast<unsigned char>(text[consent - 1])) != 0;
  if (is_appended) text.insert(consent, "\n");
  return text;
}

std::string without_blanks(const std::string& path) {
  std::string text = os::read_file(path).value_or("");
  std::erase_if(text, [](char one) { return one == ' ' || one == '\t'; });
  return text;
}

void add_weight(std::string_view text, weights& to) {
  const std::size_t blank = text.find(' ');
  if (blank == text.npos) return;
  to[std::string(text.substr(blank + 1))] =
      static_cast<unsigned>(position_of(text.substr(0, blank)).value_or(0));
}

void add_aborted(std::string_view text, std::vector<aborted_stream>& to) {
  const std::size_t blank = std::min(text.find(' '), text.size());
  const auto transaction = position_of(text.substr(0, blank));
  const auto server = parse_uuid(trimmed(text.substr(blank)));
  if (transaction && server) to.push_back({*server, *transaction});
}

std::vector<uuid> servers_of(std::string_view text) {
  std::vector<uuid> all;
  while (!text.empty()) {
    const std::string_view one = text.substr(0, text.find(','));
    text.remove_prefix(std::min(one.size() + 1, text.size()));
    if (const auto id = parse_uuid(trimmed(one))) all.push_back(*id);
  }
  return all;
}

}  // namespace

std::optional<saved_position> position_file::load() const {
  std::optional<saved_position> found = load(path_);
  const bool is_by_hand = is_typed_anew(found) && !found->history.is_nil();
  // An operator has put back the file from before the copy, which has brought the donor's position.
  const bool is_outdated = found && found->has_stopped && tables_ &&
                           (tables_->history != found->history || tables_->position > found->tables);
  if ((!found || is_by_hand || is_outdated) && !os::is_missing(folder_ + "/" + script_mark_name))
    return saved_position{
        .history = {}, .position = {}, .may_found = found && found->may_found, .is_half_copy = true};
  // A power cut may leave a longer text with the former size. The copy was written before it.
  const bool may_be_torn = found && found->is_own && found->says_doubt() && found->members.empty();
  // An older file of this server, or that of another one, knows nothing of a doubt.
  const bool may_be_replaced = found && found->is_own && !found->says_doubt() && !found->history.is_nil();
  const bool has_lost_doubt = may_be_replaced && is_copy_in_doubt();
  std::optional<saved_position> own =
      is_by_hand || may_be_torn || has_lost_doubt ? load(doubt_path_) : std::nullopt;
  if (!own || !(own->says_doubt() || own->has_stopped)) return found;
  if (may_be_torn && (!own->says_doubt() || own->members.empty() || own->history != found->history))
    return found;
  own->is_own = true;  // also if damage has taken that line
  own->may_found = found->may_found;
  own->is_typed = own->has_stopped;
  // Whoever has written that file may have replaced the tables, too.
  if (is_by_hand) own->is_in_doubt = own->says_doubt();
  return own;
}

std::optional<saved_position> position_file::load(const std::string& path) const {
  std::istringstream from(lines_of(os::read_file(path).value_or("")));
  saved_position made;
  made.is_own = false;
  bool has_history = false;
  std::optional<position_t> last_message;
  for (std::string line; std::getline(from, line);) {
    if (trimmed(line) == own_mark) made.is_own = true;
    if (trimmed(line) == stop_mark) made.has_stopped = true;
    if (trimmed(line) == doubt_mark) made.is_in_doubt = true;
    if (trimmed(line) == source_mark) made.is_change_of_source = true;
    if (trimmed(line) == lone_mark) made.has_lone_commits = true;
    if (line.starts_with(whole_key))
      add_weight(trimmed(std::string_view(line).substr(whole_key.size())), made.whole);
    if (line.starts_with(aborted_key))
      add_aborted(trimmed(std::string_view(line).substr(aborted_key.size())), made.aborted);
    if (line.starts_with(void_key))
      add_aborted(trimmed(std::string_view(line).substr(void_key.size())), made.void_streams);
    if (line.starts_with(open_key)) add_open_change(line.substr(open_key.size()), made);
    if (line.starts_with(tables_key))
      made.tables = position_of(trimmed(std::string_view(line).substr(tables_key.size())));
    if (line.starts_with(message_key))
      last_message = position_of(trimmed(std::string_view(line).substr(message_key.size())));
    if (line.starts_with(typed_key))
      made.typed_at = position_of(trimmed(std::string_view(line).substr(typed_key.size())));
    if (line.starts_with(joined_key))
      made.joined_at = position_of(trimmed(std::string_view(line).substr(joined_key.size()))).value_or(0);
    if (line.starts_with(change_key))
      made.change = position_of(trimmed(std::string_view(line).substr(change_key.size())));
    if (line.starts_with(before_key)) made.before = table_before_of(line.substr(before_key.size()));
    if (line.starts_with(members_key))
      made.members = members_of(trimmed(std::string_view(line).substr(members_key.size())));
    if (line.starts_with(servers_key)) made.servers = servers_of(line.substr(servers_key.size()));
    const std::size_t colon = line.find(':');
    if (line.starts_with('#') || colon == line.npos) continue;
    const std::string_view key = trimmed(std::string_view(line).substr(0, colon));
    const std::string_view value = trimmed(std::string_view(line).substr(colon + 1));
    if (key == "uuid") {
      const auto history = parse_uuid(value);
      has_history = history.has_value();
      if (has_history) made.history = *history;
    } else if (key == "seqno") {
      made.position = position_of(value);
    } else if (key == "safe_to_bootstrap") {
      made.may_found = value == "1";
    }
  }
  // Operators edit `seqno`, and older versions wrote the last message there, without `# stopped`. The two
  // cannot be told apart, so nothing vouches that only views lie between such a number and the tables.
  const bool is_seqno_apart = made.position && made.tables && made.position != made.tables;
  made.is_typed = is_seqno_apart && made.has_stopped;
  if (made.is_typed) made.position = made.tables;
  if (is_seqno_apart && !made.is_typed)
    made.tables = made.position;
  else if (made.position && made.tables && last_message)
    made.position = std::min(made.position, last_message);
  if (!os::is_missing(copy_mark_) || !os::is_missing(tables_mark_))
    return saved_position{.history = {}, .position = {}, .may_found = made.may_found, .is_half_copy = true};
  if (!has_history) return std::nullopt;
  // With `safe_to_bootstrap: 1` the operator says that the others were wrong.
  if (!made.may_found && !os::is_missing(outvoted_mark_))
    return saved_position{.history = {}, .position = {}, .is_outvoted = true};
  return made;
}

std::optional<saved_position> position_file::load_of_stop() const {
  const std::optional<saved_position> copy = load(doubt_path_);
  return copy && copy->has_stopped ? copy : std::nullopt;
}

std::optional<saved_position> position_file::load_or_copy() const {
  const std::optional<saved_position> found = load();
  return found ? found : load(doubt_path_);
}

bool position_file::is_typed_anew(const std::optional<saved_position>& found) const {
  return found && !found->is_own && os::is_missing(folder_ + "/galera.cache");
}

bool position_file::may_hide_change(const std::optional<saved_position>& found) const {
  return is_typed_anew(found) || lacks_sound_copy(found);
}

bool position_file::lacks_sound_copy(const std::optional<saved_position>& found) const {
  // Earlier releases keep a copy only at times.
  if (!found || found->says_doubt() || !has_mark(path_, has_copy_mark)) return false;
  if (has_mark(doubt_path_, typed_key)) return true;
  const bool is_copy_of_stop = found->position && has_mark(doubt_path_, stop_mark);
  return !is_copy_of_stop && !has_mark(doubt_path_, no_doubt_mark);
}

bool position_file::has_only_consent() const {
  return !load() && without_blanks(path_).find("safe_to_bootstrap:1") != std::string::npos;
}

bool position_file::has_overruled_consent() const {
  const std::string text = "\n" + lines_of(without_blanks(path_));
  const std::size_t consent = text.rfind("\nsafe_to_bootstrap:1");
  return consent != text.npos && text.find("\nsafe_to_bootstrap:0", consent) != text.npos;
}

// In place: what Galera writes fits one sector.
bool position_file::save(const saved_position& now) const {
  if (now.is_half_copy && !(os::write_file(copy_mark_, "") && os::write_file(tables_mark_, ""))) return false;
  const bool lacks_mark = now.is_outvoted && !os::write_file(outvoted_mark_, "");
  const std::string text = text_of(now);
  const bool is_running = !now.position && !now.history.is_nil();
  const bool lacks_copy = now.says_doubt() && !overwrite(doubt_path_, text);
  const bool is_written = is_running ? overwrite(path_, text) : os::write_file(path_, text);
  if (!is_written || lacks_mark || lacks_copy) return false;
  // Only now: without its mark, a file that names no history would say that the tables were lost.
  for (const std::string& mark : {outvoted_mark_, tables_mark_, copy_mark_}) {
    const bool are_data_replaced = !now.history.is_nil() && !os::is_missing(mark);
    if (are_data_replaced && !(os::remove_file(mark) && os::sync_volume(folder_))) return false;
  }
  if (now.says_doubt()) return true;
  // A full disk does not spoil a regular stop.
  const bool needs_copy = now.has_stopped || now.typed_at;
  if (needs_copy && os::write_file(doubt_path_, text)) return true;
  return clear_copy();
}

// The line fills a sector, so that a power cut cannot leave the next doubt too short to be read. A doubt
// counts as long as its copy does, and the removal of a file has no sync.
bool position_file::clear_copy() const {
  if (has_mark(doubt_path_, no_doubt_mark)) return true;
  const bool was_in_doubt = is_copy_in_doubt();
  if (os::write_file(doubt_path_, fmt::format("{:{}}\n", no_doubt_mark, sector_bytes - 1))) return true;
  return !was_in_doubt && os::remove_file(doubt_path_);
}

// `save` goes on after a file beside grastate.dat has failed, so errno may no longer tell of that one.
std::string position_file::why_not_saved() const {
  const std::string last_cause = os::last_cause();
  const auto with_cause = [](const std::string& file, const std::string& cause) {
    return file + " cannot be written: " + cause;
  };
  for (const std::string& one : {path_, doubt_path_, outvoted_mark_, copy_mark_, tables_mark_})
    if (!os::is_usable(one)) return with_cause(one, os::last_cause());
  return with_cause(path_, last_cause);
}

bool position_file::is_copy_in_doubt() const { return has_mark(doubt_path_, doubt_mark); }

}  // namespace hauberk::wsrep
