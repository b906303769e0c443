#include "engine/history_file/history_opening.hpp"

#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "tls/files/key_file.hpp"

namespace hauberk::engine {
namespace {

std::string key_option(const std::string& path) { return "option gcache.encryption_key_file=" + path; }

result<tls::secret_key> read_key(const std::string& option, const std::string& key_file,
                                 const std::string& history_path, std::vector<std::string>& warnings) {
  const auto read = tls::read_key_file(key_file);
  if (!read) return error(errc::bad_file, option + ": " + read.error().text);
  if (!read->warning.empty()) warnings.push_back(option + ": " + read->warning);
  const auto folder_of = [](const std::string& path) {
    return std::filesystem::path(path).parent_path() / ".";
  };
  if (std::error_code unknown;
      std::filesystem::equivalent(folder_of(key_file), folder_of(history_path), unknown))
    warnings.push_back(option +
                       ": the key is in the folder of the history file, so each copy of that folder has it, "
                       "and a snapshot transfer may delete it: move it elsewhere");
  return read->key;
}

struct keys_found {
  std::optional<tls::secret_key> wanted;  ///< nothing: the file is to be in clear
  bool has_old_key = false;               ///< only that one opens it
  std::vector<std::string> warnings;
};

/// Reads the keys that are needed, and unlocks `file` if there is one.
result<keys_found> unlock(history_disk* file, const std::string& path, const encryption_options& keys) {
  keys_found found;
  const bool is_locked = file != nullptr && file->is_encrypted();
  std::string tried;
  if (keys.is_on || (is_locked && !keys.key_file.empty())) {
    tried = key_option(keys.key_file);
    const auto key = read_key(tried, keys.key_file, path, found.warnings);
    if (!key) return key.error();
    if (keys.is_on) found.wanted = *key;
    if (is_locked && file->unlock(*key)) return found;
  }
  if (!is_locked) return found;
  if (tried.empty())
    return error(errc::bad_file, "the history file " + path +
                                     " is encrypted, and is left as it is: set gcache.encryption_key_file to "
                                     "its key. With gcache.encryption=no beside it, the file is decrypted");
  if (!keys.old_key_file.empty()) {
    const std::string old = "option gcache.encryption_old_key_file=" + keys.old_key_file;
    const auto key = read_key(old, keys.old_key_file, path, found.warnings);
    if (!key) return key.error();
    found.has_old_key = file->unlock(*key);
    if (found.has_old_key) return found;
    tried += " and " + old;
  }
  return error(errc::bad_file, tried + ": the history file " + path +
                                   " is encrypted with another key, and is left as it is. To change the key, "
                                   "name the former one in gcache.encryption_old_key_file");
}

/// What stands before a damaged part is left out, since a ring has no gap.
result<void> copy_entries(const history::ring& from, position_t first, position_t last, history::ring& to,
                          const base::logger& log) {
  for (position_t next = first; next != 0 && next <= last;) {
    history::ring::cursor records = from.read(next);
    for (bool is_first = true; next <= last; is_first = false) {
      auto read = records.next();
      if (!read && read.error().code == errc::bad_file) return read.error();
      std::optional<replica::past> record = read ? std::move(*read) : std::nullopt;
      if (!record) break;
      uuid before = records.history();
      if (record->first() < next) {
        before = record->until(next - 1).history_after(before);
        record = record->from(next);
      }
      if (record->last() > last) record = record->until(last);
      if (is_first) to.clear(before);
      next = record->last() + 1;
      if (auto done = to.append(std::move(*record)); !done) return done;
    }
    if (next > last) break;
    const std::string where = "the history file is damaged at position " + std::to_string(next);
    next = from.first_in_later_segment(next);
    if (next == 0 || next > last) return error(errc::bad_file, where);
    log(base::level::warning, where + ": it now begins at position " + std::to_string(next));
  }
  return {};
}

struct copy_wanted {
  std::string path, label;
  position_t first = 0, last = 0;
  std::uint64_t bytes = 0;
  std::optional<tls::secret_key> key;
  bool may_have_tail = false;
};

std::string new_path_of(const std::string& path) { return path + ".new"; }

/// A power cut leaves the whole copy under that name, or what was there.
result<void> write_copy(const history::ring& from, const copy_wanted& what, const base::logger& log) {
  const auto write = [&]() -> result<void> {
    const auto fresh = history_disk::open(new_path_of(what.path), what.bytes);
    if (!fresh) return fresh.error();
    if (auto done = what.key ? (*fresh)->encrypt(*what.key) : result<void>(); !done) return done;
    history::ring to(**fresh, (*fresh)->bytes());
    if (auto done = to.relabel(what.label); !done) return done;
    if (auto done = what.may_have_tail ? to.allow_retaining() : result<void>(); !done) return done;
    if (auto done = to.allow_tail(what.may_have_tail); !done) return done;
    to.retain_from(1);
    if (auto done = copy_entries(from, what.first, what.last, to, log); !done) return done;
    to.note_delivered(from.delivered());
    if (auto done = to.sync_the_proof(); !done) return done;
    return (*fresh)->rename(what.path);
  };
  ::unlink(new_path_of(what.path).c_str());
  auto done = write();
  if (!done) ::unlink(new_path_of(what.path).c_str());
  return done;
}

// The label of a file that has lost entries does not say so yet, so the copy has none.
result<void> write_anew(history_disk& old, const std::optional<tls::secret_key>& key, const settings& node) {
  const history::ring from(old);
  if (const std::optional<error>& failure = from.failure(); failure) return *failure;
  const std::string label = from.lost_upto() == 0 ? from.label() : "";
  const copy_wanted whole{node.history_file,  label, from.first(),        from.last(),
                          node.history_bytes, key,   from.may_have_tail()};
  if (auto done = write_copy(from, whole, node.log); !done) return done;
  if (key) old.wipe();
  return {};
}

// Nothing on the disk can show that a file in clear is this node's own: who can write there can write
// anything. The key lies elsewhere, and is new when encryption is turned on.
result<void> check_clear_file(const std::string& path, const std::string& key) {
  constexpr auto new_for = std::chrono::hours(24);
  std::error_code unknown;
  if (std::filesystem::last_write_time(key, unknown) + new_for >
      std::filesystem::file_time_type::clock::now())
    return {};
  return error(
      errc::bad_file,
      "the history file " + path +
          " is not encrypted, and its key is older than a day, so somebody may have replaced that file. If "
          "you are turning encryption on, run 'touch " +
          key +
          "', or name a new copy of that key, and start this node again. Otherwise remove the history file");
}

// The first page has the size of the segments and the keys, so the rest cannot be read without it. The new
// name ends as the old one does, which the scripts that copy a database leave alone.
result<std::unique_ptr<history_disk>> open_or_replace(const settings& node) {
  const std::filesystem::path path = node.history_file;
  auto file = history_disk::open(path, node.history_bytes);
  if (file || file.error().code != errc::refused || !history_disk::has_damaged_first_page(path)) return file;
  const std::filesystem::path aside = path.parent_path() / ("damaged." + path.filename().string());
  if (std::rename(path.c_str(), aside.c_str()) != 0) return file;
  node.log(base::level::warning,
           "the first page of the history file " + path.string() +
               " is damaged: check its disk. That file is now " + aside.string() +
               ", and a new one gets the entries that other nodes have. Keep it until the group runs: "
               "a force gives up what only that file had");
  return history_disk::open(path, node.history_bytes);
}

}  // namespace

result<std::vector<std::string>> check_history_keys(const std::string& path, const encryption_options& keys) {
  const auto file = history_disk::open_to_read(path);
  const auto found = unlock(file ? file->get() : nullptr, path, keys);
  if (!found) return found.error();
  if (found->wanted && file && !(*file)->is_encrypted() && (*file)->size() > 0) {
    if (auto trusted = check_clear_file(path, keys.key_file); !trusted) return trusted.error();
  }
  return found->warnings;
}

result<void> prepare_history(const settings& node) {
  const std::string& path = node.history_file;
  if (path.empty()) return {};
  const auto warnings = check_history_keys(path, node.encryption);
  if (!warnings) return warnings.error();
  if (node.is_guest) return {};
  for (const std::string& line : *warnings) node.log(base::level::warning, line);
  if (!node.encryption.is_on && ::access(path.c_str(), F_OK) != 0) return {};
  const auto opened = open_or_replace(node);
  if (!opened) return {};
  history_disk& file = **opened;
  ::unlink(new_path_of(path).c_str());  // of a start that was interrupted
  const auto keys = unlock(&file, path, node.encryption);
  if (!keys) return keys.error();
  const std::optional<tls::secret_key>& key = keys->wanted;
  const bool changes_key = key.has_value() != file.is_encrypted() || keys->has_old_key;
  const std::uint64_t known = file.segment_bytes();
  if (!changes_key && key) {
    // A change of the key may have been interrupted, or a copy of the sealed key may be damaged.
    if (auto done = file.change_key(*key); !done) return done;
  }
  if (!changes_key && (known == 0 || history::ring::segment_bytes_for(file.bytes(), known) == known))
    return {};
  const std::string goal = !changes_key ? "for its new size"
                           : key        ? "encrypted with the key in " + node.encryption.key_file
                                        : "without encryption";
  if (file.size() > 0) node.log(base::level::info, "writing the history file " + path + " anew, " + goal);
  const auto done = write_anew(file, key, node);
  if (done) return {};
  const error why(errc::bad_file,
                  "the history file " + path + " cannot be written anew, " + goal + ": " + done.error().text);
  if (changes_key) return why;
  node.log(base::level::warning, why.text);
  return {};
}

result<std::unique_ptr<history_disk>> open_history(const settings& node, const encryption_options& keys) {
  auto file = open_or_replace(node);
  if (!file) return file;
  if (const auto found = unlock(file->get(), node.history_file, keys); !found) return found.error();
  if (keys.is_on && !(*file)->is_encrypted())
    return error(errc::bad_file, "the history file " + node.history_file + " could not be encrypted");
  return file;
}

// Only a file with a label grows for its entries.
result<void> copy_history(const history::ring& from, position_t first, position_t last,
                          const std::string& path, const encryption_options& keys, const base::logger& log) {
  const auto found = unlock(nullptr, path, keys);
  if (!found) return found.error();
  return write_copy(from, {path, "a part", first, last, 2 * history::ring::bytes_min, found->wanted}, log);
}

result<void> change_history_key(history_disk* file, const std::string& key_file, const settings& node) {
  const std::string option = key_option(key_file);
  if (file == nullptr || !file->is_encrypted() || key_file.empty())
    return error(errc::refused,
                 option +
                     ": only the key of an encrypted history file can be changed while the node "
                     "runs: turn encryption on or off at the next start");
  std::vector<std::string> warnings;
  const auto key = read_key(option, key_file, node.history_file, warnings);
  if (!key) return key.error();
  if (auto done = file->change_key(*key); !done) return done;
  for (const std::string& line : warnings) node.log(base::level::warning, line);
  node.log(base::level::info, "the history file now has the key in " + key_file +
                                  ": name that file in gcache.encryption_key_file for the next start");
  return {};
}

}  // namespace hauberk::engine
