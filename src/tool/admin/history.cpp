#include "tool/admin/history.hpp"

#include <sys/stat.h>

#include <cstdint>
#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <variant>
#include <vector>

#include "base/format.hpp"
#include "engine/history_file/history_disk.hpp"
#include "history/ring.hpp"
#include "tls/files/key_file.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

struct contents {
  bool is_in_use = false, is_encrypted = false;
  int version = 1;
  std::uint64_t file_bytes = 0;
  position_t first = 0, last = 0;
  uuid history;
  replica::view_ptr members;  ///< the newest view in it
  position_t members_at = 0;
  std::uint64_t messages = 0, payload_bytes = 0, views = 0;
  position_t read_upto = 0;
  std::string damage;  ///< why it was read no further
};

void count(const replica::past& record, contents& into) {
  position_t at = record.first();
  for (const replica::order_item& item : record.what.items) {
    if (const auto* view = std::get_if<replica::order_view>(&item)) {
      ++into.views;
      into.members = view->what;
      into.members_at = at;
    }
    at += replica::count_of(item);
  }
  into.messages += record.payloads.size();
  for (const auto& payload : record.payloads) into.payload_bytes += payload.size();
  into.read_upto = record.last();
}

result<void> unlock(engine::history_disk& disk, const history_request& what) {
  if (!disk.is_encrypted()) return {};
  if (what.key_file.empty())
    return error(errc::bad_file, what.file + " is encrypted: name its key with --key-file");
  const auto read = tls::read_key_file(what.key_file);
  if (!read) return error(errc::bad_file, what.key_file + ": " + read.error().text);
  if (disk.unlock(read->key)) return {};
  return error(errc::bad_file, what.file + " is encrypted with another key than that in " + what.key_file);
}

result<contents> read(const history_request& what) {
  auto disk = engine::history_disk::open_to_read(what.file);
  if (!disk) return disk.error();
  if (auto unlocked = unlock(**disk, what); !unlocked) return unlocked.error();
  const history::ring all(**disk);
  if (const std::optional<error>& failure = all.failure(); failure) return *failure;
  contents made;
  made.version = (*disk)->segment_bytes() == 0 ? 1 : 2;
  made.is_encrypted = (*disk)->is_encrypted();
  if (all.is_end_damaged()) made.damage = "entries that were synced are missing";
  made.is_in_use = (*disk)->is_in_use();
  made.file_bytes = (*disk)->bytes();
  made.first = all.first();
  made.last = all.last();
  made.history = all.history();
  if (made.first == 0) return made;
  auto from = all.read(made.first);
  for (auto record = from.next();; record = from.next()) {
    if (!record) made.damage = record.error().text;
    if (!record || !*record) return made;
    count(**record, made);
  }
}

std::string size_text(std::uint64_t bytes) {
  const bool is_small = bytes < (1U << 20U);
  return fmt::format("{:.1f} {}", static_cast<double>(bytes) / (is_small ? 1U << 10U : 1U << 20U),
                     is_small ? "KiB" : "MiB");
}

void print(const std::string& path, const contents& what) {
  std::cout << "file      " << path << ", " << size_text(what.file_bytes)
            << (what.is_encrypted ? ", encrypted" : "") << (what.is_in_use ? ", in use by a node\n" : "\n");
  if (what.first == 0) {
    std::cout << "          nothing is in it" << (what.damage.empty() ? "" : ": " + what.damage) << "\n";
    return;
  }
  std::cout << "history   " << to_string(what.history) << "\n"
            << "positions " << what.first << " to " << what.last << "\n"
            << "messages  " << what.messages << ", " << size_text(what.payload_bytes) << "\n";
  if (what.members)
    std::cout << "members   " << base::join(what.members->members, ", ", &replica::member::name)
              << ", since position " << what.members_at << "\n";
  if (!what.damage.empty())
    std::cout << "damage    behind position " << what.read_upto << ": " << what.damage
              << (what.is_in_use ? "; it may be what the node writes just now\n" : "\n");
}

void print_json(const std::string& path, const contents& what) {
  nlohmann::ordered_json line{{"file", path},
                              {"bytes", what.file_bytes},
                              {"in_use", what.is_in_use},
                              {"history", to_string(what.history)},
                              {"first", what.first},
                              {"last", what.last},
                              {"messages", what.messages},
                              {"payload_bytes", what.payload_bytes},
                              {"members", nlohmann::ordered_json::array()},
                              {"damage", what.damage},
                              {"version", what.version},
                              {"encrypted", what.is_encrypted}};
  if (what.members)
    for (const replica::member& one : what.members->members) line["members"].push_back(one.name);
  std::cout << line.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) << "\n";
}

}  // namespace

int run_history(const history_request& what) {
  const auto found = read(what);
  if (!found) return logger("info").said(bad_material, found.error().text);
  what.json ? print_json(what.file, *found) : print(what.file, *found);
  return found->damage.empty() || found->is_in_use ? done : bad_material;
}

}  // namespace hauberk::tool
