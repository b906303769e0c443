// `hauberk log FILE`: what a node's history file has.
#include "tool/admin/history.hpp"

#include <cstdint>
#include <functional>
#include <iostream>
#include <optional>
#include <utility>
#include <variant>

#include "api/fragments.hpp"
#include "base/format.hpp"
#include "engine/history_file/own_history.hpp"
#include "history/ring.hpp"
#include "machine/envelope.hpp"
#include "tls/files/key_file.hpp"
#include "tool/admin/binlog_writer.hpp"
#include "tool/admin/endings.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/json_line.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

struct contents {
  bool is_in_use = false, is_encrypted = false;
  int version = 1;
  std::uint64_t file_bytes = 0;
  position_t first = 0, last = 0;
  position_t tail_from = 0;  ///< the file does not know whether a quorum had these messages; 0 = none
  uuid history;
  replica::view_ptr members;  ///< the newest view in it
  position_t members_at = 0;
  std::uint64_t messages = 0, payload_bytes = 0;
  position_t read_upto = 0;
  std::string damage;  ///< why it was read no further
  ending_counts transactions;
};

void count(const replica::past& record, contents& into) {
  position_t at = record.first();
  for (const replica::order_item& item : record.what.items) {
    if (const auto* view = std::get_if<replica::order_view>(&item)) {
      into.members = view->what;
      into.members_at = at;
    }
    at += replica::count_of(item);
  }
  into.messages += record.payloads.size();
  for (const auto& payload : record.payloads) into.payload_bytes += payload.size();
  into.read_upto = record.last();
}

using message_taker = std::function<void(position_t at, std::span<const std::byte> payload, ending how)>;

/// Returns why it was read no further; empty at its end.
std::string each_record(const history::ring& all, const std::function<void(const replica::past&)>& take) {
  auto from = all.read(all.first());
  for (;;) {
    const auto record = from.next();
    if (!record) return record.error().text;
    if (!*record) return {};
    take(**record);
  }
}

void tell_endings(const replica::past& record, position_t first, endings& to) {
  engine::each_event(
      record, first,
      [&](const replica::message_event& one) {
        to.take_message(one.position, one.sender, unwrap(one.payload.bytes()).bytes);
      },
      [&](const replica::filler_event& one) {
        if (one.what) to.take_view(one.position, *one.what);
      });
}

// A transaction may end anywhere behind its rows, so the whole file is read ahead, once for each span.
void list_messages(const history::ring& all, endings ends, const message_taker& take, contents& into) {
  const auto take_message = [&](const replica::message_event& one) {
    if (!ends.covers(one.position)) {
      ends = endings(all.first(), one.position);
      each_record(all, [&](const replica::past& record) { tell_endings(record, all.first(), ends); });
      ends.finish();
    }
    if (const ending how = ends.of(one.position); how != ending::rolled_back)
      take(one.position, unwrap(one.payload.bytes()).bytes, how);
  };
  position_t listed_upto = 0;
  const std::string damage = each_record(all, [&](const replica::past& record) {
    if (record.last() > into.read_upto) return;  // a running node may have completed it meanwhile
    engine::each_event(record, all.first(), take_message, [](const replica::filler_event& /*one*/) {});
    listed_upto = record.last();
  });
  if (damage.empty()) return;
  into.damage = damage;
  into.read_upto = listed_upto;
}

result<contents> read(const history_request& what, const message_taker& take) {
  auto disk = open_unlocked(what.file, what.key_file);
  if (!disk) return disk.error();
  const history::ring all(**disk);
  if (const std::optional<error>& failure = all.failure(); failure) return *failure;
  contents made;
  made.version = (*disk)->segment_bytes() == 0 ? 1 : 2;
  if ((*disk)->may_have_tail()) made.version = 3;
  made.is_encrypted = (*disk)->is_encrypted();
  if (all.is_end_damaged() || all.lost_upto() != 0) made.damage = "entries that were synced are missing";
  made.is_in_use = (*disk)->is_in_use();
  made.file_bytes = (*disk)->bytes();
  made.first = all.first();
  made.last = all.last();
  made.history = all.history();
  if (made.first == 0) return made;
  if (all.may_have_tail() && all.delivered() < all.last_message())
    made.tail_from = std::max(made.first, all.delivered() + 1);
  endings ends(made.first, made.first);
  const std::string damage = each_record(all, [&](const replica::past& record) {
    count(record, made);
    tell_endings(record, made.first, ends);
  });
  if (!damage.empty()) made.damage = damage;
  made.transactions = ends.finish();
  if (take) list_messages(all, std::move(ends), take, made);
  return made;
}

std::string size_text(std::uint64_t bytes) {
  const bool is_small = bytes < (1U << 20U);
  return fmt::format("{:.1f} {}", static_cast<double>(bytes) / (is_small ? 1U << 10U : 1U << 20U),
                     is_small ? "KiB" : "MiB");
}

std::string tail_text(const contents& what) {
  return fmt::format(
      "positions {} to {} were written ahead, and may never have been committed. The file of a node that has "
      "gone on with the group shows whether they were",
      what.tail_from, what.last);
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
  if (const ending_counts& all = what.transactions; all != ending_counts())
    std::cout << "MariaDB   " << all.committed << " transactions committed, " << all.rolled_back
              << " rolled back, " << all.unknown << " with an unknown outcome\n";
  if (what.members)
    std::cout << "members   " << base::join(what.members->members, ", ", &replica::member::name)
              << ", since position " << what.members_at << "\n";
  if (what.tail_from != 0) std::cout << "tail      " << tail_text(what) << "\n";
  if (!what.damage.empty())
    std::cout << "damage    after position " << what.read_upto << ": " << what.damage
              << (what.is_in_use ? "; or the node is writing there just now\n" : "\n");
}

void print_message(position_t at, std::span<const std::byte> payload, ending how) {
  std::string line = std::to_string(at) + (how == ending::unknown ? "? " : " ");
  for (const std::byte each : payload) {
    const auto one = std::to_integer<unsigned>(each);
    line += one < 0x20 || one > 0x7e || one == '\\' ? fmt::format("\\x{:02x}", one)
                                                    : std::string(1, static_cast<char>(one));
  }
  std::cout << line << "\n";
}

/// Leaves out what the members tell each other, and what opens a session.
void print_command(position_t at, std::span<const std::byte> payload, ending how) {
  std::string_view command(reinterpret_cast<const char*>(payload.data()), payload.size());
  const std::string format = std::string(machine::envelope::mark) + machine::envelope::format;
  const auto head = command.starts_with(format) ? machine::envelope::take(command) : std::nullopt;
  if (head && head->session != 0 && head->number != 0)
    print_message(at, std::as_bytes(std::span(command)), how);
}

void print_json(const std::string& path, const contents& what) {
  json line{{"file", path},
            {"bytes", what.file_bytes},
            {"in_use", what.is_in_use},
            {"history", to_string(what.history)},
            {"first", what.first},
            {"last", what.last},
            {"messages", what.messages},
            {"payload_bytes", what.payload_bytes},
            {"members", json::array()},
            {"damage", what.damage},
            {"version", what.version},
            {"tail_from", what.tail_from},
            {"encrypted", what.is_encrypted},
            {"transactions",
             {{"committed", what.transactions.committed},
              {"rolled_back", what.transactions.rolled_back},
              {"unknown", what.transactions.unknown}}}};
  if (what.members)
    for (const replica::member& one : what.members->members) line["members"].push_back(one.name);
  std::cout << json_line(line);
}

}  // namespace

result<std::unique_ptr<engine::history_disk>> open_unlocked(const std::string& file,
                                                            const std::string& key_file) {
  auto disk = engine::history_disk::open_to_read(file);
  if (!disk || !(*disk)->is_encrypted()) return disk;
  if (key_file.empty()) return error(errc::bad_file, file + " is encrypted: name its key with --key-file");
  const auto read = tls::read_key_file(key_file);
  if (!read) return error(errc::bad_file, key_file + ": " + read.error().text);
  if ((*disk)->unlock(read->key)) return disk;
  return error(errc::bad_file, file + " is encrypted with another key than that in " + key_file);
}

int run_history(const history_request& what) {
  std::optional<binlog_writer> binlog;
  const message_taker take = [&](position_t at, std::span<const std::byte> payload, ending how) {
    if (what.commands) return print_command(at, payload, how);
    if (!what.binlog) return print_message(at, payload, how);
    (binlog ? *binlog : binlog.emplace(std::cout)).add(at, payload, how != ending::unknown);
  };
  const bool is_summary = !what.messages && !what.commands && !what.binlog;
  const auto found = read(what, is_summary ? message_taker() : take);
  if (binlog) binlog->finish();
  const logger log("info");
  if (!found) return log.said(bad_material, found.error().text);
  if (is_summary) what.json ? print_json(what.file, *found) : print(what.file, *found);
  if (what.binlog && !binlog) binlog.emplace(std::cout);  // mariadb-binlog refuses an empty input
  if (!is_summary && found->transactions.unknown != 0)
    log(log_level::warning,
        fmt::format("the file does not say how {} of its transactions ended: they are marked{}",
                    found->transactions.unknown, what.binlog ? ", and end with ROLLBACK" : " with '?'"));
  if (!is_summary && found->tail_from != 0) log(log_level::warning, tail_text(*found));
  if (!is_summary && !found->damage.empty())
    log(log_level::warning, fmt::format("after position {}: {}", found->read_upto, found->damage));
  return found->damage.empty() || found->is_in_use ? done : bad_material;
}

}  // namespace hauberk::tool
