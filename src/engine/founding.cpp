#include "engine/founding.hpp"

#include <algorithm>
#include <utility>

#include "engine/draw_uuid.hpp"
#include "engine/reminders.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {

void founding::begin(startup::facts of, std::function<position_t()> deliver_file) {
  constexpr base::duration first_tells_after = std::chrono::seconds(5);
  is_keeper_ = of.is_keeper();
  on_file_ = of.on_file;
  deliver_file_ = std::move(deliver_file);
  machine_.emplace(std::move(of), strand_.now);
  tells_at_ = strand_.now + first_tells_after;
  if (settings_.intent == startup::intent::join) handle_time();  // the replica answers from the first link on
}

void founding::stop() {
  machine_.reset();
  trouble_.clear();
}

startup::linked_peers founding::links() const {
  startup::linked_peers all;
  for (const std::string& name : strand_.mesh->names())
    if (const auto linked = strand_.mesh->find(name))
      all.emplace(link::printable(name, 255), linked->process);
  return all;
}

void founding::note_dial(std::uint64_t dial, const std::string& address) {
  if (machine_) machine_->handle_dial(dial, address);
}

void founding::note_dial_end(std::uint64_t dial, bool is_certain) {
  if (machine_) machine_->handle_dial_end(dial, is_certain);
}

// The mesh dials that address again within `retry_max`.
void founding::note_unlinked_group() {
  if (machine_) machine_->handle_unlinked_group();
  const base::duration lasts = 2 * settings_.meshing.retry_max + settings_.replication.suspect_timeout;
  refused_until_ = strand_.now + lasts;
  if (!strand_.is_primary) strand_.replica->handle_unlinked_group(strand_.now, strand_.now + lasts);
}

void founding::note_link(const uuid& process, const std::string& name) {
  if (machine_) machine_->handle_link(process, name, strand_.now);
}

void founding::hear(const uuid& process, const replica::envelope& said) {
  if (machine_) machine_->handle_message(process, said, links(), strand_.now);
}

void founding::handle_time() {
  if (!machine_) return;
  if (strand_.replica->newest_view()) return stop();
  const startup::linked_peers linked = links();
  // A running group has refused this node, and the log has its reason. All advice here is for a dead group.
  const auto why = strand_.now < refused_until_ ? std::nullopt : machine_->waits_for(linked);
  if (!why) trouble_.clear();
  if (strand_.now >= tells_at_) {
    tells_at_ = strand_.now + reminders::period;
    const std::string words = why ? words_for(*why) : "";
    using enum startup::cause;
    const bool is_first_start = why && (why->is == expected_missing || why->is == first_expected_waits);
    if (why) settings_.log(is_first_start ? base::level::info : base::level::warning, words);
    // What each address has answered says more than that.
    trouble_ = why && why->is == startup::cause::no_member_found ? "" : words;
  }
  if (const auto decided = machine_->next_decision(strand_.now, linked)) carry_out(*decided);
}

base::time_point founding::next_deadline() const {
  return machine_ ? std::min(tells_at_, machine_->next_deadline(strand_.now)) : base::never;
}

std::string founding::trouble() const {
  if (strand_.now < unadmitted_until_) return "it refuses a node that it may need: " + unadmitted_;
  return trouble_.empty() ? strand_.replica->standing_warning() : trouble_;
}

// That node dials again within `retry_max`.
void founding::note_unadmitted(const std::string& refusal) {
  unadmitted_ = refusal;
  unadmitted_until_ = strand_.now + settings_.meshing.retry_max + settings_.replication.suspect_timeout;
}

std::string founding::words_for(const startup::reason& why) const {
  return startup::words_for(why, {settings_.reader, settings_.name, settings_.group,
                                  settings_.state_dir + "/" + settings_.state_file, settings_.history_file,
                                  !settings_.meshing.seeds.empty()});
}

void founding::carry_out(const startup::decision& what) {
  using enum startup::decision::step;
  const std::string why = what.why ? words_for(*what.why) : "";
  if (what.what == refuse) return strand_.give_up(errc::refused, why);
  if (what.awaits_expected_keepers) strand_.replica->await_keepers(settings_.expected_members);
  if (what.what == join) {
    const bool may_force_later =
        settings_.intent == startup::intent::force || settings_.meshing.seeds.empty();
    if (!why.empty()) settings_.log(may_force_later ? base::level::warning : base::level::info, why);
    return strand_.replica->join_group(strand_.now, what.from);
  }
  recovered_position from = what.from;
  if (what.takes_own_file && on_file_) from = {on_file_->history, deliver_file_()};
  const uuid history = what.what == go_on ? from.history : draw_uuid();
  const std::string fate_of_newer = settings_.overrules
                                        ? "nodes that have more must discard it and copy the state from here"
                                        : "nodes that have more refuse to join";
  std::string deed = (what.what == go_on ? "going on with history " : "starting a new history ") +
                     to_string(history) + " from position " + std::to_string(from.position);
  // The replica finds its history and position only when it has compared the files.
  if (is_keeper_)
    deed = what.is_forced ? "going on from the newest history file in reach"
                          : "going on from the history files, once a quorum of the keepers is there";
  settings_.log(settings_.intent == startup::intent::force ? base::level::warning : base::level::info,
                deed + (what.is_forced ? ", by force: " + fate_of_newer +
                                             ", and members that still run are no longer the group"
                                       : ""));
  const replica::beginning how{history, from, what.last_message};
  if (!what.is_forced) return strand_.replica->bootstrap(strand_.now, how);
  if (const auto forced = strand_.replica->force(strand_.now, {.at_start = how}); !forced)
    strand_.give_up(errc::closed, forced.error().text);
}

}  // namespace hauberk::engine
