// How the strand comes up: files, identity, port.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <utility>

#include "base/format.hpp"
#include "base/options.hpp"
#include "engine/core.hpp"
#include "engine/delivery/page_out.hpp"
#include "engine/draw_uuid.hpp"
#include "engine/history_file/history_opening.hpp"
#include "engine/history_file/own_history.hpp"
#include "mesh/address.hpp"
#include "replica/recovery/last_message.hpp"
#include "startup/rules.hpp"

namespace hauberk::engine {
namespace {

bool has_port(const std::string& address) { return !address.ends_with(":0"); }

/// Where revocation lists are kept. Whoever gives the state file a name of its own goes by that one's, too.
std::string lists_file_of(const settings& how) {
  return how.state_dir + (how.state_file == default_state_file ? "/hauberk.crl" : "/lists." + how.state_file);
}

void listen_on_ipv6_if_needed(settings& how) {
  std::vector<std::string> addresses = how.meshing.seeds;
  addresses.push_back(how.address);
  std::string& listener = how.sockets.listen.front();
  if (!listener.starts_with('[') && net::needs_ipv6(addresses))
    listener = "[::]" + listener.substr(listener.rfind(':'));
}

}  // namespace

core::core(settings of)
    : settings_(std::move(of)),
      submissions_(settings_.replication.send_window_bytes,
                   settings_.broadcast_bytes_max.value_or(settings_.replication.payload_bytes_max),
                   pager_of(settings_)),
      kept_(strand_, std::bind_front(&core::note_recorded, this)),
      files_(strand_, submissions_, std::bind_front(&core::use_certificates, this),
             [this](bool are_new) { anchors_.hear_of_files(are_new); }),
      policy_(strand_, kept_, files_,
              {[this] { use_policies(); }, [this] { enter_policy(); },
               [this] { return obstacle_to_durability(); }}),
      sending_(strand_, links_, [this] { wake(); }),
      connections_(strand_, numbers_, [this](expiry_item one) { offer(std::move(one)); }),
      streams_(strand_, submissions_, connections_, std::bind_front(&core::offer, this),
               [this](stream_links::stream_ptr to, const recovered_position& behind) {
                 past_.guests.serve(std::move(to), behind);
               }),
      past_{history_file(strand_, numbers_, spool_space_), history_guests(strand_, past_.own),
            history_transfer(strand_, kept_, streams_, sink_of_replica()),
            history_transfer(strand_, kept_, streams_, sink_of_file())} {
  strand_.give_up = std::bind_front(&core::give_up, this);
  strand_.post = [this](task one) { tell(std::move(one)); };
  strand_.post_for_commit = [this](task one) { tell(commit_step{std::move(one)}); };
}

past_sink core::sink_of_replica() {
  return {[this](const replica::past& what, const replica::view_ptr& of, const uuid& before) {
            return strand_.replica->has_room_for_past() && !past_.own.is_behind() &&
                   (!of || past_.own.has_compared(what, of, before));
          },
          [this](const replica::past& what, const replica::view_ptr& of, const uuid& before) {
            if (of) past_.own.take_brought(what, of, before);
            return strand_.replica->handle_past(strand_.now, what);
          },
          [this](const uuid& history) {
            spool_.set_reforming(false);
            strand_.replica->handle_past_end(strand_.now, history);
          }};
}

past_sink core::sink_of_file() {
  return {
      [this](const replica::past&, const replica::view_ptr&, const uuid&) { return !past_.own.is_behind(); },
      [this](const replica::past& what, const replica::view_ptr& of, const uuid&) {
        past_.own.take_brought(what, of, std::nullopt);
        return true;
      },
      [this](const uuid& history) { past_.own.note_filled(!history.is_nil()); }};
}

result<void> core::start() {
  if (!settings_.state_dir.empty()) guard_.keep_lists_in(lists_file_of(settings_));
  files_.begin();
  if (auto loaded = guard_.load(); !loaded) return loaded.error();
  if (auto prepared = prepare_history(settings_); !prepared) return prepared;
  if (auto opened = kept_.open(); !opened) return opened;
  const durable_places places{settings_.history_file, settings_.state_dir, {settings_.data_folder}};
  ram_disks_ = find_ram_disks(places);
  if (settings_.weight > 0 || settings_.bootstraps()) obstacle_to_keeping_ = obstacle_to_keeping(places);
  if (const std::string known = kept_.saved().known.policy().text;
      settings_.follows_durability && !known.empty())
    settings_.common.is_durable = replica::wants_durability(known);
  durability_.begin(kept_.saved().known);
  if (settings_.meshing.self.is_nil()) settings_.meshing.self = draw_uuid();
  replica::identity identity;
  identity.process = settings_.meshing.self;
  identity.name = settings_.name;
  identity.card = settings_.card;
  identity.weight = settings_.weight;
  identity.arbitrator = settings_.arbitrator;
  identity.needs_copy = settings_.needs_copy && !settings_.arbitrator;
  identity.takes_copies = settings_.takes_copies;
  identity.has_unplaced_state = identity.needs_copy && settings_.has_unplaced_state;
  identity.log_reader = settings_.reader;
  identity.lets_last_member_go_on = settings_.lets_last_member_go_on;
  identity.accepted_history = settings_.accepted_history;
  identity.guards_state = settings_.guards_state();
  identity.ignores_split_brain = settings_.ignores_split_brain;
  const startup::past before = kept_.past();
  const bool is_copy = settings_.copied_in.has_value();
  identity.has_to_prove_line = settings_.checks_state() && !is_copy;
  // After a crash the state file has no position to compare with.
  const bool is_as_it_left =
      !before.left_at.history.is_nil() && settings_.recovered && before.is_all_in(*settings_.recovered);
  identity.has_other_state = !settings_.is_verified() && !is_as_it_left;
  const bool has_own_state = settings_.recovered && !is_copy && !settings_.arbitrator;
  identity.has_foreign_state = has_own_state && settings_.verdict == state_verdict::foreign;
  identity.is_unverified =
      identity.has_foreign_state || (has_own_state && settings_.verdict == state_verdict::unverified);
  const bool is_new_restore = settings_.is_restored && !kept_.saved().had_restored_option;
  const bool repeats_force = settings_.intent == startup::intent::force && kept_.saved().had_force_option;
  identity.overrules = settings_.overrules && (!repeats_force || is_new_restore);
  if (settings_.overrules && !identity.overrules && !settings_.is_guest && !settings_.copied_in)
    settings_.log(base::level::warning, founding_.words_for({startup::cause::force_option_left}));
  settings_.overrules = identity.overrules;
  identity.past = kept_.saved().known;  // its policy counts even if the file turns out to be an older one
  const result<bool> has_file = open_history_file();
  if (!has_file) return has_file.error();
  identity.has_left_last = identity.needs_copy && kept_.saved().is_safe && !settings_.bootstraps();
  identity.left_with = position_of_last_run();
  if (kept_.saved().known.is_empty() && !settings_.is_guest) identity.last_filed = past_.own.last_filed();
  identity.catches_up = *has_file;
  identity.has_unread_file = has_unread_file_;
  // A database goes on through its file only if it says that it can: it may need others for that.
  const recovered_position recovered = settings_.recovered.value_or(recovered_position{});
  identity.file = past_.own.kept();
  if (const position_t at = past_.own.last_delivered();
      identity.file.can_claim() && !identity.has_foreign_state)
    identity.delivered_on_file = {identity.file.newest().history_at(at), at};
  if (const position_t at = past_.own.last_message(); at != 0 && !identity.has_foreign_state)
    identity.message_on_file = {identity.past.decided->history_at(at), at};
  last_message_of_state_ = replica::last_message_in(recovered, identity);
  const history::state_entry applied = past_.own.entry_of(recovered, kept_.saved().known.epoch);
  identity.state_entry = {applied.epoch, recovered.position};
  has_keepers_file_ = identity.file.can_claim() && identity.file.newest().keepers.is_on();
  identity.can_replay =
      !settings_.arbitrator &&
      (settings_.replay ? !applied.may_lack_messages && offer_replay(past_.own, recovered, settings_.replay)
                        : !settings_.needs_copy);
  const bool needs_own_line = identity.can_replay && startup::trusts_file_alone(facts_of_file());
  const replica::view_ptr own_line = needs_own_line ? past_.own.adopt_own_line(recovered) : nullptr;
  // A newcomer's copy may have the position of a later view, and would pass for a newer state.
  const bool has_crashed_as_service = settings_.takes_copies && !settings_.needs_copy &&
                                      !recovered.history.is_nil() && before.left_at.history.is_nil();
  if (has_crashed_as_service && !settings_.bootstraps()) past_.own.count_last_views();
  if (identity.can_replay) identity.on_file = past_.own.beyond(recovered);
  const bool may_take_file = !identity.on_file.history.is_nil();
  const auto on_file = may_take_file ? std::optional(identity.on_file) : std::nullopt;
  identity.may_bootstrap =
      !identity.is_unverified && !startup::obstacle_to_bootstrap(facts_of_start(on_file));
  // A database that checks its state says itself whether it has lost one.
  identity.has_lost_state = identity.needs_copy && !settings_.checks_state() &&
                            startup::has_lost_state(facts_of_start(std::nullopt));
  if (identity.has_lost_state) identity.filed_upto = past_.own.last_message();
  if (auto chosen = policy_.begin(identity); !chosen) return chosen;
  identity.past = kept_.saved().known;
  if (own_line) identity.past.decided = own_line;  // so the new history knows that of the application's state
  if (const std::string why = obstacle_to_durability();
      !why.empty() && replica::wants_durability(identity.policy.text))
    return error(errc::bad_option, why);
  guard_.settle_lists();

  if (auto begun = roster_.begin(kept_.saved().secret, kept_.saved().roster); !begun) return begun;
  settings_.sockets.door = settings_.entry.door;
  if (settings_.has_default_listener) listen_on_ipv6_if_needed(settings_);
  transport_ = std::make_unique<net::transport>(
      settings_.sockets, [this] { return greetings_.make(); }, static_cast<net::handler&>(*this),
      settings_.log);
  strand_.transport = transport_.get();
  streams_.table().begin(strand_.transport, settings_.log);
  streams_.table().use(guard_.current()->compression);
  sending_.use(guard_.current()->compression);
  if (auto started = transport_->start(); !started) return started.error();
  if (settings_.is_isolated) set_isolated(true);
  const std::uint16_t port = transport_->port();
  identity.address = own_address(settings_, port);
  if (const auto at = mesh::split_address(identity.address); at && mesh::is_wildcard(at->host))
    identity.address = base::options::join_address(net::own_host(settings_.meshing.seeds, port), at->port);
  strand_.mesh.emplace(settings_.meshing, draw_seed(), settings_.log);
  strand_.replica.emplace(replication(), std::move(identity), draw_seed(), settings_.log);
  transport_->post([this, on_file] { begin(on_file); });
  return {};
}

// How far the application had got, if its state may not be the one that it had then; else 0. No other node
// need have got as far.
position_t core::position_of_last_run() const {
  // Other programs may rightly come back with less, and a service without a state has advice of its own.
  const bool is_service_with_state = settings_.takes_copies && !settings_.needs_copy && settings_.recovered;
  const bool is_suspect_database = settings_.checks_state() && !settings_.is_verified();
  if (!is_service_with_state && !is_suspect_database) return 0;
  if (kept_.saved().is_safe) return kept_.saved().applied;

  // After a crash of a group in memory, only the history file shows that.
  const replica::view_ptr& last = kept_.saved().known.decided;
  const bool has_crashed_in_memory = kept_.has_crashed() && last && !last->keepers.is_on();
  const bool may_be_first_start = !settings_.recovered && facts_of_start(std::nullopt).was_always_alone();
  if (!is_suspect_database || settings_.arbitrator || !has_crashed_in_memory || may_be_first_start) return 0;
  // A history file that ends before the last view is damaged or replaced, and says too little.
  const position_t last_view = kept_.saved().known.line.seen.position;
  return past_.own.newest().position < last_view ? last_view : past_.own.last_message();
}

result<bool> core::open_history_file() {
  const replica::record& known = kept_.saved().known;
  const bool is_open = past_.own.open(known.decided, kept_.history_end());
  std::error_code unknown;
  has_unread_file_ = !is_open && std::filesystem::is_regular_file(settings_.history_file, unknown) &&
                     !std::filesystem::is_empty(settings_.history_file, unknown) &&
                     startup::may_have_more(facts_of_file());
  // `gcache.dir` or `gcache.name` was edited, and the file was not moved.
  const bool is_new = past_.own.newest().position == 0 && !settings_.is_guest;
  if (const std::string former = is_new ? kept_.former_history_file() : "";
      !former.empty() && startup::may_have_more(facts_of_file())) {
    settings_.log(base::level::warning,
                  "the history file of this node's last run is " + former +
                      ", which it does not open, since " +
                      (settings_.data_folder.empty() ? "" : "wsrep_data_home_dir, ") +
                      "gcache.dir and gcache.name now name " +
                      (settings_.history_file.empty() ? "none" : settings_.history_file) +
                      ". To use it, stop this node, and move it there, or correct these options");
    has_unread_file_ = true;
  }
  if (known.given_up) past_.own.forget(known.shared_upto);
  const bool has_state = settings_.recovered && !known.given_up;
  const auto verdict = has_state ? startup::judge_history_file(facts_of_file()) : startup::file_verdict::keep;
  if (verdict == startup::file_verdict::keep && past_.own.is_from_later_run()) kept_.disregard();
  if (!has_state) return is_open;
  if (verdict == startup::file_verdict::refuse)
    return error(errc::bad_option, founding_.words_for({.is = startup::cause::restored_option_left,
                                                        .at = *settings_.recovered}));
  if (verdict == startup::file_verdict::set_aside) {
    if (const auto why = startup::obstacle_to_restore(facts_of_start(std::nullopt)))
      return error(errc::refused, founding_.words_for(*why));
    past_.own.forget_behind_backup(settings_.recovered->position);
  }
  // A file in memory leads on only from a state that has a history. All of them have position 0.
  const bool is_first_state =
      settings_.recovered->history.is_nil() && !settings_.needs_copy && !settings_.is_restored;
  if (is_first_state && known.decided && past_.own.kept().id.is_nil()) {
    const recovered_position named{known.decided->history, 0};
    if (!past_.own.beyond(named).history.is_nil()) settings_.recovered = named;
  }
  settings_.recovered = by_newer_name(past_.own, known.decided, *settings_.recovered);
  return is_open;
}

startup::file_facts core::facts_of_file() const {
  const std::filesystem::path folder = std::filesystem::path(settings_.history_file).parent_path();
  std::error_code unknown;
  const bool is_apart =
      !settings_.state_dir.empty() && !std::filesystem::equivalent(folder, settings_.state_dir, unknown);
  // A database takes clients only once its tables on the disk have the group's history. So the last run has
  // acknowledged nothing.
  const replica::view_ptr& last = kept_.saved().known.decided;
  const bool has_failed_in_start = settings_.checks_state() && last && settings_.recovered &&
                                   settings_.recovered->history != last->history &&
                                   startup::former_peers(kept_.saved().known, settings_.name).empty();
  return {.wants = settings_.intent,
          .is_durable = settings_.common.is_durable,
          .is_restored = settings_.is_restored,
          .was_restored = kept_.saved().had_restored_option && !has_failed_in_start,
          .is_apart = is_apart,
          .before = kept_.past(),
          .state =
              settings_.copied_in ? recovered_position{} : settings_.recovered.value_or(recovered_position{}),
          .end = past_.own.newest().position,
          .last_delivered = past_.own.last_delivered(),
          .is_from_later_run = past_.own.is_from_later_run()};
}

startup::facts core::facts_of_start(const std::optional<recovered_position>& on_file) const {
  return {.wants = settings_.intent,
          .name = settings_.name,
          .process = settings_.meshing.self,
          .peers = settings_.meshing.seeds,
          .expected = settings_.expected_members,
          .suspect_timeout = replication().suspect_timeout,
          .time_wait = settings_.meshing.retry_max,
          .has_fixed_port = std::ranges::any_of(settings_.sockets.listen, has_port),
          .is_durable = settings_.common.is_durable,
          .checks_state = settings_.checks_state(),
          .is_guest = settings_.is_guest,
          .is_restored = settings_.is_restored,
          .before = kept_.past(),
          .file = past_.own.kept(),
          .has_unread_file = has_unread_file_,
          .has_only_views = past_.own.had_only_views(),
          .has_filed_message = past_.own.had_message(),
          .on_file = on_file,
          .recovered = settings_.recovered,
          .keeps_position = kept_.saved().keeps_position,
          .takes_copies = settings_.takes_copies,
          .needs_copy = settings_.needs_copy,
          .has_unplaced_state = settings_.has_unplaced_state,
          .last_foreign_message = settings_.last_message};
}

// The replica has not begun, and begins behind these entries.
position_t core::deliver_own_file(position_t upto) {
  position_t after = settings_.recovered.value_or(recovered_position{}).position;
  const auto take = [this](auto& one) { deliver(one); };
  const auto done = read_own(past_.own, after + 1, upto, [&](const replica::past& record) {
    each_event(record, after + 1, take, take);
    after = record.last();
  });
  if (!done)
    settings_.log(base::level::warning, fmt::format("the history file cannot be read after position {}: {}",
                                                    after, done.error().text));
  return after;
}

void core::begin(const std::optional<recovered_position>& on_file) {
  strand_.now = net::transport::now();
  strand_.mesh->start(strand_.now);
  use_policies();
  anchors_.want(false);
  if (settings_.is_restored && !settings_.bootstraps() && !settings_.is_guest && !settings_.copied_in)
    settings_.log(base::level::warning, founding_.words_for({startup::cause::restored_without_bootstrap}));
  const position_t file_end = on_file.value_or(recovered_position{}).position;
  if (!settings_.is_guest || settings_.stands_in)
    founding_.begin(facts_of_start(on_file), std::bind_front(&core::deliver_own_file, this, file_end));
  run();
}

}  // namespace hauberk::engine
