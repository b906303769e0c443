// `hauberk position`: how far the data of a stopped node go, its history file included.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string_view>

#include "api/options/values.hpp"
#include "base/options.hpp"
#include "engine/state_file/state_file.hpp"
#include "history/keeper.hpp"
#include "history/ring.hpp"
#include "machine/snapshot_file.hpp"
#include "startup/rules.hpp"
#include "tool/admin/history.hpp"
#include "tool/admin/server_folder.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

struct reach {
  recovered_position at;
  std::uint64_t era = 0;  ///< 0: the group is not durable
  position_t lost_upto = 0;
  bool is_damaged = false;
  bool is_short_of_file = false;  ///< its state cannot get to the file's end, whose era would overrate it
  bool is_unrelated = false;      ///< the state is of a history that the file does not know
};

/// `mariadbd --wsrep-recover` adds a GTID behind a comma.
std::optional<recovered_position> position_of(std::string_view text) {
  text = text.substr(0, text.find(','));
  const std::size_t colon = text.find(':');
  const auto history = parse_uuid(text.substr(0, colon));
  if (!history || colon == text.npos) return std::nullopt;
  const std::string_view digits = text.substr(colon + 1);
  if (digits == "-1") return recovered_position{};
  const auto position = base::options::parse_number(digits);
  if (!position) return std::nullopt;
  return recovered_position{*history, *position};
}

/// Of a service. Nil if there is no sound snapshot.
recovered_position position_of_snapshot(const config& options) {
  const std::filesystem::path state_dir = *options.get("node.state_dir");
  try {
    const machine::snapshot_file file(state_dir / "hauberk.snapshot", machine::snapshot_file::use::inspect,
                                      machine::snapshot_keys::to_read(options));
    return file.is_sound() ? file.read_head().at : recovered_position{};
  } catch (const std::runtime_error&) {
    return {};
  }
}

/// Where a start would get with that state. `line` is the newest view that the node knows; null without one.
recovered_position end_from(const recovered_position& state, const history::ring& all,
                            const replica::view* line, const std::optional<server_folder>& server) {
  const recovered_position end{all.history(), all.last()};
  if (state.history.is_nil()) return end;
  if (line == nullptr || !line->goes_on_from(state.history)) return state;
  // What lies beyond a fork was given up, and the file does not lead on from there.
  if (!line->continues(state)) return {state.history, line->shares(state)};
  const position_t last = history::kept_by(*line, end);
  if (all.first() == 0 || state.position + 1 < all.first() || state.position >= last) return state;
  const position_t reached =
      server ? server->end_of(all, state.position) : all.readable_upto(state.position + 1);
  return reached == state.position ? state : recovered_position{all.history(), std::min(last, reached)};
}

/// Of the state file; empty if there is none. Errors: bad_file.
result<startup::past> read_past(const config& options) {
  const std::filesystem::path folder = *options.get("node.state_dir");
  const auto saved =
      engine::state_file::look(folder / *options.get("node.state_file"), *options.get("node.name"));
  if (!saved) return saved.error();
  const engine::saved_state found = saved->value_or(engine::saved_state());
  return startup::past{found.known, found.is_safe, found.left_at, found.last_message};
}

/// As `end_from`, for a start by force. That first judges the history file by the state file (START 2).
recovered_position end_of_force(startup::file_facts facts, const std::string& name, const history::ring& all,
                                const replica::file_state& kept, const std::optional<server_folder>& server) {
  const recovered_position left_at = facts.before.left_at, state = facts.state;
  const bool ends_where_it_left = !left_at.history.is_nil() && kept.id.is_nil();
  facts.end = all.last();
  facts.last_delivered = std::min(all.delivered(), all.last_message());
  facts.is_from_later_run = ends_where_it_left && (all.first() > left_at.position + 1 ||
                                                   all.has_voter_after(left_at.position, name));
  if (startup::judge_history_file(facts) != startup::file_verdict::keep) return state;
  if (facts.is_from_later_run) facts.before = {};
  const replica::view_ptr line = !server && startup::trusts_file_alone(facts) ? all.line_after(state.position)
                                                                              : facts.before.known.decided;
  recovered_position end = end_from(state, all, kept.can_claim() ? &kept.newest() : line.get(), server);
  if (ends_where_it_left && !facts.is_from_later_run)
    end.position = std::min(end.position, std::max(state.position, left_at.position));
  return end;
}

result<reach> read_reach(const std::string& path, const config& options, const startup::file_facts& facts,
                         const std::optional<server_folder>& server) {
  const auto disk = open_unlocked(path, *options.get("gcache.encryption_key_file"));
  if (!disk) return disk.error();
  if ((*disk)->is_in_use())
    return error(errc::bad_file,
                 path + " is in use: stop its node first, or ask the running node with hauberk status");
  history::ring all(**disk);
  if (const std::optional<error>& failure = all.failure(); failure) return *failure;
  const replica::file_state kept = history::keeper(all, 0).state();
  const recovered_position at = end_of_force(facts, *options.get("node.name"), all, kept, server);
  const bool is_short_of_file = at.position < all.last();
  // The file's era says nothing about such a state: it would rank newer data below those of other nodes.
  const bool is_unrelated = kept.can_claim() && !kept.newest().goes_on_from(facts.state.history);
  return reach{at,
               is_short_of_file || is_unrelated ? 0 : kept.era(),
               kept.lost.second,
               all.is_end_damaged() || kept.is_damaged(),
               is_short_of_file,
               is_unrelated};
}

void print(const reach& found, bool knows_state, bool knows_era, bool is_server) {
  std::cout << "era       " << (knows_era ? std::to_string(found.era) : "not known") << "\n"
            << "position  " << to_string(found.at.history) << ":" << found.at.position << "\n";
  if (found.lost_upto != 0)
    std::cout << "damage    the history file had positions up to " << found.lost_upto
              << ", and has lost some\n";
  if (found.is_short_of_file && !found.is_unrelated)
    std::cout
        << "note      the history file has later entries that this node cannot apply: it is damaged, "
           "or begins too late, or another file is missing or older, or the server has crashed during DDL or "
           "still needs an SST\n";
  if (found.is_unrelated)
    std::cout << "note      the history file does not know the history of these data, so they have no era. "
                 "Either the file is older, or they are of another group, or Galera has run on them\n";
  if (knows_state || (is_server && found.era != 0 && found.lost_upto == 0)) return;
  std::cout << (is_server ? "note      the tables may have more: add --recovered with what mariadbd "
                            "--wsrep-recover prints\n"
                          : "note      there is no sound hauberk.snapshot, and a service cannot be forced "
                            "without its state. Copy that file from another node, and ask again. For a state "
                            "on disk or another program with data, add --recovered with their position, "
                            "which a service logs at its start\n");
}

std::string obstacle_to_position(const server_folder& server, bool knows_tables) {
  const wsrep::data_verdict& verdict = server.verdict();
  if (verdict.because == wsrep::data_verdict::cause::from_galera)
    return verdict.reason() +
           ", so no history file counts. Compare the servers by what mariadbd --wsrep-recover prints";
  const bool has_reason = verdict.because != wsrep::data_verdict::cause::none;
  if (verdict.is == wsrep::data_verdict::kind::empty && (knows_tables || has_reason))
    return "this server has no data of the cluster: " +
           (has_reason ? verdict.reason() : "the tables have no position, or grastate.dat names no cluster") +
           ". Choose another server";
  if (knows_tables || (verdict.is != wsrep::data_verdict::kind::empty && !server.ends_before_ddl()))
    return {};
  return (verdict.is == wsrep::data_verdict::kind::empty ? "grastate.dat is missing, or names no cluster"
                                                         : verdict.reason()) +
         ", so only a part of the history file counts: add --recovered with the position that mariadbd "
         "--wsrep-recover prints";
}

void print_notes(const config& options, const std::optional<server_folder>& server) {
  if (server && server->verdict().is == wsrep::data_verdict::kind::unverified)
    std::cout << "note      the tables are unverified: " << server->verdict().reason() << "\n";
  if (*options.get("pc.restored") == "yes")
    std::cout
        << "note      with pc.restored=yes a bootstrap does not apply the history file: remove that option, "
           "unless the data are a backup\n";
  if (server && server->is_restoring())
    std::cout << "note      a restore has begun at this server, and has not finished\n";
}

}  // namespace

int run_position(const position_request& what) {
  const logger words("info");
  auto state = what.recovered.empty() ? recovered_position{} : position_of(what.recovered);
  if (!state)
    return words.said(bad_usage,
                      "--recovered: expected UUID:POSITION, as mariadbd --wsrep-recover prints it");
  const auto options = read_options(what.config_file, what.options);
  if (!options) return words.said(options.error());
  std::filesystem::path folder = *options->get("gcache.dir");
  if (folder.empty())
    return words.said(bad_usage, "these options name no history file: set node.state_dir or gcache.dir");
  const bool is_server = *options->get("node.profile") == "mariadb";
  if (is_server) folder = *options->get("node.state_dir") / folder;  // it works in its data directory
  if (!is_server && what.recovered.empty()) state = position_of_snapshot(*options);
  std::optional<server_folder> server;
  if (is_server) server.emplace(*options, what.recovered.empty() ? std::nullopt : state, true);
  if (const std::string why = server ? obstacle_to_position(*server, !what.recovered.empty()) : "";
      !why.empty())
    return words.said(bad_material, why);
  const auto before = read_past(*options);
  if (!before) return words.said(bad_material, before.error().text);
  std::error_code unknown;
  const bool is_in_state_dir = std::filesystem::equivalent(folder, *options->get("node.state_dir"), unknown);
  const auto found = read_reach(
      folder / *options->get("gcache.name"), *options,
      {.wants = startup::intent::force, .is_apart = !is_in_state_dir, .before = *before, .state = *state},
      server);
  if (!found) return words.said(bad_material, found.error().text);
  const config::values& values = options->inside();
  const bool is_durable = values.follows_durability && !before->known.is_empty()
                              ? replica::wants_durability(before->known.policy().text)
                              : values.is_durable;
  const bool knows_era = found->era != 0 || found->is_short_of_file || found->is_unrelated ||
                         (!found->is_damaged && !is_durable);
  if (what.json)
    std::cout << nlohmann::ordered_json{{"era", found->era},
                                        {"history", to_string(found->at.history)},
                                        {"position", found->at.position},
                                        {"lost_upto", found->lost_upto}}
              << "\n";
  else
    print(*found, !what.recovered.empty() || !state->history.is_nil(), knows_era, is_server);
  if (!what.json) print_notes(*options, server);
  if (!what.json && found->at.position < state->position)
    std::cout << "note      the data go on to position " << state->position
              << ", but this node's files show that the group continued without that part, as after a force "
                 "or a restore. If you have undone that force or restore, this node has era 0 and position "
              << state->position << "\n";
  // A bootstrap without a state file knows no earlier view, so its numbers begin again.
  const std::vector<replica::launch>& launches = before->known.line.launches;
  if (!what.json && found->era != 0 && !launches.empty() && launches.front().behind != 0)
    std::cout << "note      this group was begun from data at position " << launches.front().behind
              << ", and its era counts from there. A node that has not been in the group since is older, "
                 "whatever its era\n";
  if (knows_era) return done;
  return words.said(bad_material,
                    "the history file does not know its era: it is damaged, new, or not yet durable. Choose "
                    "this node all the same if its position is higher than that of the best other node");
}

}  // namespace hauberk::tool
