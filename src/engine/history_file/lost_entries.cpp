#include "engine/history_file/lost_entries.hpp"

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <filesystem>

#include "base/format.hpp"
#include "engine/history_file/history_opening.hpp"
#include "replica/recovery/advice.hpp"

namespace hauberk::engine {
namespace {

// What cannot be read may be one.
bool has_message(const history::ring& in, position_t first, position_t last) {
  history::ring::cursor records = in.read(first);
  for (;;) {
    const auto one = records.next();
    if (!one) return true;
    const std::optional<replica::past>& record = *one;
    if (!record || record->first() > last) return false;
    if (record->last_message() >= first) return true;
  }
}

// It ends as the name of the history file does, which the scripts that copy a database leave alone.
std::string lost_path(const std::string& history_file, position_t first) {
  std::error_code unknown;
  const std::filesystem::path own = std::filesystem::absolute(history_file, unknown).lexically_normal();
  const std::string stem =
      fmt::format("lost-{}-{}", base::utc_text(std::time(nullptr), "%Y%m%dT%H%M%SZ"), first);
  for (std::string more;; more += '+') {
    const std::filesystem::path path = own.parent_path() / (stem + more + "." + own.filename().string());
    if (!std::filesystem::exists(path, unknown)) return path;
  }
}

}  // namespace

result<void> save_lost(const history::ring& from, position_t shared, position_t last, const std::string& why,
                       const settings& node, const encryption_options& keys) {
  const position_t first = std::max(shared + 1, from.first());
  if (from.first() == 0 || first > last || !has_message(from, first, last)) return {};
  const std::string path = lost_path(node.history_file, first);
  auto done = copy_history(from, first, last, path, keys, node.log);
  const bool is_saved = done || std::rename(node.history_file.c_str(), path.c_str()) == 0;
  node.log(base::level::error,
           fmt::format("{} {}. ", why, replica::words_for_loss(shared, {from.history(), last})) +
               (is_saved ? "What this node has of them is saved in " + path +
                               " (hauberk log --help says how to read it)"
                         : "They stay in the history file, since no other file can be written"));
  // By this code the caller knows that the file is renamed, and gives up no damage in it.
  return done ? done : error(errc::bad_file, done.error().text);
}

}  // namespace hauberk::engine
