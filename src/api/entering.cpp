#include "api/entering.hpp"

#include <algorithm>
#include <limits>
#include <memory>
#include <string>
#include <utility>

#include "api/events.hpp"
#include "api/guarded.hpp"
#include "api/held_engine.hpp"
#include "api/options/option_change.hpp"
#include "api/options/values.hpp"
#include "api/stream.hpp"
#include "base/format.hpp"
#include "base/limits.hpp"
#include "engine/state_file/state_file.hpp"

namespace hauberk {
namespace {

/// Of the state that this stream brings, as far as its sender has told.
view view_at(const engine::byte_stream& source) {
  const auto told = wire::view_from(source.view());
  view made = told ? view_of({*told, 0, 0, true, true}) : view{};
  made.history = source.brings().history;
  made.primary = true;
  return made;
}

/// How much of the state `has` the group has, too, at most.
position_t shared_with(const replica::view& by, const recovered_position& has, const replica::record& file) {
  // The group may have been forced at a node that never knew this history, or have nothing to do with it.
  if (!by.goes_on_from(has.history)) return by.forks.empty() ? 0 : by.forks.back().position;
  if (file.given_up.value_or(0) == 0) return by.shares(has);
  const position_t parted =
      by.parts_from(file.line).value_or(by.take_over_before(has).value_or(has.position));
  return std::min(by.shares(has), parted);
}

// The history file saves such commits later, but it may be damaged or gone.
void tell_loss(const replica::view& by, const recovered_position& has, const replica::record& file,
               bool is_foreign, const base::logger& words) {
  if (has.history.is_nil() || has.position == 0) return;
  // Of what Galera has committed, the group has only what came before it took over.
  if (is_foreign && (has.history != by.origin() || by.shares(has) < has.position || by.take_over_before(has)))
    return words(
        base::level::error,
        "a copy now replaces the tables of this server, on which Galera may have run up to position " +
            std::to_string(has.position) + ". Commits that only they have may have been acknowledged");
  // A view names only its last histories. A member that was away for longer is merely behind.
  const bool is_forgotten = by.forks.size() >= base::limits::forks_max && by.shares(has) == 0 &&
                            !file.is_empty() && file.newest()->origin() == by.origin() &&
                            by.number < file.newest()->number + replica::forced_step / 2;
  if (is_forgotten) return;
  const position_t shared = shared_with(by, has, file);
  if (!by.goes_on_from(has.history) && (shared == 0 || shared >= has.position))
    return words(
        base::level::error,
        "the state of this node goes up to position " + std::to_string(has.position) + " of history " +
            to_string(has.history) +
            ", which its group does not know. It may have been acknowledged, and a copy now replaces it");
  if (shared >= has.position || (!by.keepers.is_on() && !by.may_be_chosen_at(shared))) return;
  words(base::level::error, "the state of this node goes up to position " + std::to_string(has.position) +
                                " of history " + to_string(has.history) +
                                ", and its group is known to have that only up to " + std::to_string(shared) +
                                ". The rest may have been acknowledged, and a copy now replaces it");
}

bool was_forced_since(const replica::view& by, const replica::record& file) {
  return !file.is_empty() && by.number >= file.newest()->number + replica::forced_step / 2;
}

// A state whose position is not known may go on beyond any force.
void guard_unplaced(replica::joining_terms& terms, const replica::view& by, const replica::record& file,
                    const engine::settings& how) {
  const uuid& history = file.line.seen.history;
  const bool is_given_up = how.accepted_history == history || terms.rivals != file.rivals;
  if (!was_forced_since(by, file) || is_given_up || how.ignores_split_brain) return;
  terms.own = {.line = file.line,
               .number = file.newest()->number,
               .origin = file.newest()->origin(),
               .applied = {history, std::numeric_limits<position_t>::max()},
               .replacement = terms.own ? terms.own->replacement : uuid{}};
}

// Of a state whose position is not known. Only the state file shows that the group may lack a part of it.
void tell_unplaced_loss(const replica::view& by, const replica::record& file, const base::logger& words) {
  if (!was_forced_since(by, file)) return;
  words(base::level::error,
        "the group was forced while this node was away, and the position of this node's state is not known. "
        "Commits that only this state has may have been acknowledged, and a copy now replaces it");
}

engine::donor_wishes wishes_of(const host& hooks) {
  engine::donor_wishes wishes{hooks.donors, {}, {}};
  if (!hooks.choose_donors) return wishes;
  wishes.choose = [&hooks](const std::vector<std::string>& members) {
    constexpr std::size_t text_max = 255;
    std::vector<engine::state_question> round;
    for (const donor_request& request : hooks.choose_donors(members))
      round.push_back(
          {request.member.substr(0, text_max), request.purpose.substr(0, text_max), request.is_notice});
    return round;
  };
  return wishes;
}

/// The host's allow list; one that throws is no welcome.
decltype(engine::settings::admit) admission_of(host& hooks) {
  if (!hooks.admit) return {};
  return [ask = std::move(hooks.admit)](const mesh::hello& hello, const std::string& address,
                                        const tls::certificate* shown, bool is_called) -> std::string {
    peer who;
    who.is_called = is_called;
    who.name = hello.name;
    who.address = address;
    if (shown != nullptr) {
      who.subject = shown->subject;
      who.issuer = shown->issuer;
      who.names = shown->names;
      who.serial = shown->serial;
      who.fingerprint = shown->fingerprint;
      who.expires = shown->not_after;
    }
    try {
      const auto why = ask(who);
      if (!why) return {};
      return why->empty() ? "it gave no reason" : *why;
    } catch (...) {
      return "its admit function threw an exception";
    }
  };
}

engine::settings as_stand_in(engine::settings guest) {
  guest.stands_in = guest.arbitrator = true;
  guest.intent = startup::intent::join;
  guest.card.clear();
  return guest;
}

}  // namespace

engine::settings settings_of(const config::values& from, std::optional<recovered_position> recovered,
                             base::logger words, host hooks) {
  engine::settings made;
  static_cast<engine::node_options&>(made) = static_cast<const engine::node_options&>(from);
  made.recovered = recovered;
  made.last_message = hooks.last_message;
  made.takes_copies = hooks.take_state != nullptr;
  made.needs_copy = hooks.needs_copy;
  made.has_unplaced_state = hooks.has_unplaced_state && !recovered;
  made.verdict = hooks.state;
  made.generation = hooks.generation;
  made.activity = hooks.activity;
  if (hooks.may_found && made.intent == startup::intent::bootstrap) made.intent = startup::intent::chosen;
  if (from.is_server) made.reader = replica::reader::mariadb;
  made.card = hooks.card;
  if (!from.history_dir.empty()) made.history_file = from.history_dir + "/" + from.history_name;
  if (!made.history_file.empty())  // who keeps little in memory wants a short queue, too
    made.delivery_bytes_max =
        std::clamp<std::size_t>(from.replication.window_bytes / 8, 4U << 20U, made.delivery_bytes_max);
  made.common = from.common();
  made.set_common = options::set_common;
  made.entry = {from.sockets.door, from.handshake_timeout};
  if (from.is_server && !from.arbitrator) made.data_folder = ".";  // MariaDB works in its datadir
  made.follows_timing = made.waits_for_donors = made.pages_payloads_out = from.is_server;
  made.lets_last_member_go_on = from.is_server;
  if (from.is_server)
    made.broadcast_bytes_max =
        std::exchange(made.replication.payload_bytes_max, base::limits::payload_bytes_max);
  made.sockets.threads = {std::move(hooks.thread_begins), std::move(hooks.thread_ends),
                          std::move(hooks.execute)};
  made.log = std::move(words);
  made.stop = hooks.stop;
  made.admit = admission_of(hooks);
  if (hooks.passphrase) made.common.security.passphrase = std::move(hooks.passphrase);
  return made;
}

std::optional<std::uint64_t> noted_generation(const std::string& state_file) {
  const auto saved = engine::state_file::look(state_file, {});
  return saved && *saved ? std::optional((*saved)->generation) : std::nullopt;
}

result<recovered_position> take_state(const config::values& from, const base::logger& words,
                                      const host& hooks, const joiner& who, std::chrono::milliseconds timeout,
                                      std::optional<replica::view_ptr>& copied_in) {
  constexpr int tries_max = 8;
  engine::settings how = settings_of(from, std::nullopt, words, hooks);
  how.is_guest = true;
  how.guest_has = who.has;
  auto started = engine::engine::start(how);
  if (!started) return started.error();
  std::optional<held_engine> guest(std::in_place, std::move(*started));
  const auto patience = std::chrono::ceil<std::chrono::milliseconds>(from.wait_prim_timeout);
  engine::donor_wishes wishes = wishes_of(hooks);
  const bool is_unplaced = !who.has && hooks.has_unplaced_state;
  const bool is_foreign = who.has && hooks.state == state_verdict::foreign;
  bool has_told_loss = false;
  for (int tries = 1;; ++tries) {
    auto source = (*guest)->ask_for_state(wishes, timeout, patience);
    if (!source && source.error().code == errc::timed_out && who.is_refused && tries == 1 &&
        (who.was_keeper || (*guest)->was_keeper())) {
      words(base::level::info,
            "its durable group gives no copy without a quorum of keepers: this node acts as an arbitrator "
            "until the quorum is back, so that its history file counts");
      guest.reset();
      started = engine::engine::start(as_stand_in(how));
      if (!started) return started.error();
      guest.emplace(std::move(*started));
      source = (*guest)->ask_for_state(wishes, timeout, patience);
    }
    if (!source && source.error().code == errc::superseded) {
      words(base::level::info, source.error().text);
      return error(errc::timed_out, source.error().text);
    }
    const bool is_first_look = !who.is_refused && timeout < patience;  // a new group has no donor yet
    if (!source && source.error().code == errc::timed_out)
      words(is_first_look ? base::level::debug : base::level::info,
            "has no copy of the state yet: " + source.error().text +
                ". If members run, check the firewall, and their gmcast.listen_addr and node.address");
    if (!source) return source.error();
    const recovered_position at = (*source)->brings();
    const std::string what =
        "the state of " + (*source)->peer() + " at position " + std::to_string(at.position);
    const auto told = wire::view_from((*source)->view());
    const replica::record& file = (*guest)->begun_with();
    const recovered_position has = who.has.value_or(recovered_position{});
    const recovered_position at_stake{has.history, how.guards_state() ? has.position : 0};
    replica::joining_terms terms = file.terms({.applied = at_stake,
                                               .accepted = how.accepted_history,
                                               .wants_durability = how.common.is_durable,
                                               .is_foreign = is_foreign || is_unplaced,
                                               .ignores_split_brain = how.ignores_split_brain,
                                               .last_message = who.last_message});
    if (told && is_unplaced) guard_unplaced(terms, **told, file, how);
    if (const std::string why = told ? (*told)->refusal_for(terms, at.position) : ""; !why.empty()) {
      // Its own group may be in reach, too. Those that have failed are asked last.
      (*source)->close("the joiner belongs to another group");
      if (wishes.failed.insert((*source)->peer()).second && tries < tries_max) continue;
      return error(errc::refused, "this node takes no copy from " + (*source)->peer() + ": " + why);
    }
    const bool is_first_offer = told && !std::exchange(has_told_loss, true);
    if (is_first_offer && who.has)
      tell_loss(**told, who.last_message.value_or(*who.has), file, is_foreign, words);
    if (is_first_offer && is_unplaced) tell_unplaced_loss(**told, file, words);
    words(base::level::info, "copies " + what);
    if (hooks.before_copy) hooks.before_copy(view_at(**source), to_string(who.id));
    copied_in = told ? *told : nullptr;
    stream giver(std::make_unique<stream::impl>(*source));
    auto taken = hooks.take_state(giver, at);
    if (taken && (taken->history != at.history || taken->position < at.position))
      return error(errc::refused, what + " was copied, but host::take_state returned another position: " +
                                      std::to_string(taken->position) + " of " + to_string(taken->history));
    if (const auto moved = (*source)->progress_now(); taken && !from.is_server)  // its SST has other ways
      words(base::level::info, "has copied " + what + ": " + base::progress_text(moved.bytes, moved.age));
    const bool is_last = tries >= tries_max || hooks.stop.stop_requested();
    if (taken || !(*source)->has_failed() || is_last) return taken;
    words(base::level::warning, "could not copy " + what + ": " + taken.error().text);
    wishes.failed.insert((*source)->peer());
  }
}

}  // namespace hauberk
