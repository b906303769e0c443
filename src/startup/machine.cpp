#include "startup/machine.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "startup/rules.hpp"

namespace hauberk::startup {
namespace {

using namespace std::chrono_literals;

bool has_data(const facts& of) {
  return of.has_position() || of.has_unplaced_state || of.file.knows_its_past();
}

bool is_first_expected(const facts& of) {
  const bool is_new = !has_data(of) && of.before.known.is_empty() && !of.before.known.given_up;
  return is_new && !of.is_guest && !of.expected.empty() && of.expected.front() == of.name;
}

// START 3. It has begun the group, and has stopped before the first commit.
bool is_first_start_repeated(const facts& of) {
  return !of.expected.empty() && of.expected.front() == of.name && of.is_keeper() && of.has_only_views;
}

// START 5. With no address to ask, as with gcomm://, a node would begin a second group beside one that runs
// or waits. The members of that one dial it within their `gmcast.time_wait`.
std::optional<base::duration> time_for_callers(const facts& of) {
  if (!of.peers.empty()) return std::nullopt;
  // It would overrule them, so it also allows for the 5 s of Galera's options.
  if (overrides_files(of) && !former_peers(of.before.known, of.name).empty())
    return std::max<base::duration>(5s, of.time_wait) + 1s;
  // It may have been replaced, or restored. Where copies are taken, theirs would replace the group's data.
  if (of.takes_copies && of.has_fixed_port && !of.was_always_alone()) return of.time_wait + 1s;
  return std::nullopt;
}

probe probe_for(const facts& of, base::time_point now) {
  // A waiting peer announces itself after one suspect timeout. If the operator overrides the state file, the
  // others have longer to be reached.
  const bool overrides = overrides_files(of);
  const base::duration patience = std::max<base::duration>(overrides ? 15s : 2s, 2 * of.suspect_timeout);
  const bool is_as_it_left = !of.recovered || of.before.is_all_in(*of.recovered);
  const recovered_position has = is_as_it_left ? of.before.left_at : of.on_file.value_or(of.position());
  // A node that takes over has no state file to compare.
  const bool goes_by_data = of.needs_copy && (overrides || of.last_foreign_message.has_value());
  const auto callers = time_for_callers(of);
  const base::time_point until = now + callers.value_or(patience);
  return {until, of.peers, of.process, of.before.known, has, goes_by_data, callers.has_value()};
}

}  // namespace

machine::machine(facts of, base::time_point now)
    : of_(std::move(of)),
      stage_(of_.wants != intent::join ? stage::asking
             : is_first_expected(of_)  ? stage::awaiting_expected
                                       : stage::joining),
      probe_(probe_for(of_, now)),
      founds_from_(now + 2 * of_.suspect_timeout) {}

void machine::handle_dial(std::uint64_t dial, const std::string& address) {
  if (stage_ == stage::asking) probe_.handle_dial(dial, address);
}

void machine::handle_dial_end(std::uint64_t dial, bool is_certain) {
  if (stage_ != stage::asking) return;
  // Only the peers can stop a node that overrides its files, so it waits for each that may run.
  if (is_certain || !overrides_files(of_)) probe_.handle_dial_end(dial);
}

void machine::handle_link(const uuid& process, const std::string& name, base::time_point now) {
  if (stage_ == stage::asking) probe_.handle_link(process, name, now);
}

void machine::handle_message(const uuid& process, const replica::envelope& said, const linked_peers& links,
                             base::time_point now) {
  const auto* const beat = std::get_if<replica::beat>(&said.what);
  const auto* const claim = std::get_if<replica::claim>(&said.what);
  if (beat != nullptr && !beat->history.is_nil()) has_heard_group_ = true;
  if (claim != nullptr && (!claim->known.is_empty() || claim->file.can_claim())) has_heard_group_ = true;
  if (stage_ == stage::awaiting_expected) expected_.hear(process, said, links);
  if (stage_ != stage::asking) return;
  if (beat != nullptr) probe_.handle_answer(process, beat->history, now);
  if (claim != nullptr) probe_.handle_claim(process, *claim);
}

std::optional<decision> machine::next_decision(base::time_point now, const linked_peers& links) {
  std::optional<decision> made;
  if (stage_ == stage::joining)
    made = decision{.from = state_of(of_), .awaits_expected_keepers = is_first_start_repeated(of_)};
  if (stage_ == stage::awaiting_expected) made = decide_by_expected(now, links);
  if (stage_ == stage::asking) made = decide_by_answers(now);
  if (made) stage_ = stage::decided;
  return made;
}

// START 3. A new group beside a node with a history would replace that node's data.
std::optional<decision> machine::decide_by_expected(base::time_point now, const linked_peers& links) const {
  if (const auto& name = expected_.with_history())
    return decision{.why = reason{cause::peer_has_history, *name}};
  if (now < founds_from_ || !expected_.missing(of_, links).empty()) return std::nullopt;
  decision made = found_group(of_);
  made.awaits_expected_keepers = true;
  return made;
}

std::optional<decision> machine::decide_by_answers(base::time_point now) const {
  const probe::verdict heard = probe_.decide(now, of_.wants == intent::force);
  if (heard == probe::verdict::wait) return std::nullopt;
  // START 4. No second history begins beside a living one (PROTOCOL 17), not even by force.
  if (heard == probe::verdict::join) return join_instead(of_, probe_.history());
  if (has_heard_unlinked_group_) return join_instead(of_, {});
  // START 6. A peer that waits has more, and would have to give it up.
  if (heard == probe::verdict::refuse)
    return decision{.what = decision::step::refuse, .why = probe_.better()};
  return found_group(of_);
}

base::time_point machine::next_deadline(base::time_point now) const {
  if (stage_ == stage::asking) return probe_.deadline(now);
  return stage_ == stage::awaiting_expected && now < founds_from_ ? founds_from_ : base::never;
}

std::optional<reason> machine::waits_for(const linked_peers& links) const {
  if (of_.wants != intent::join || has_heard_group_) return std::nullopt;
  // Else its claim names a view or keepers, and the replica says who is missing.
  const replica::view_ptr& last = of_.before.known.newest();
  const bool knows_data = of_.file.can_claim() || (last && last->goes_on_from(of_.position().history));
  const bool expects_new_group = !last && !of_.expected.empty();
  if (of_.has_position() && !knows_data && !expects_new_group)
    return reason{.is = cause::data_of_unknown_group, .at = of_.position()};
  if (last) return std::nullopt;
  // At a node with data the advice to bootstrap could lose newer data of others.
  if (of_.expected.empty())
    return has_data(of_) ? std::nullopt
                         : std::optional(reason{cause::no_member_found, base::join(of_.peers, ", ")});
  if (has_data(of_)) return reason{cause::has_earlier_data};
  if (const auto& name = expected_.with_history()) return reason{cause::has_earlier_data, *name};
  if (stage_ == stage::awaiting_expected) {
    const std::string names = expected_.missing(of_, links);
    return names.empty() ? std::nullopt : std::optional(reason{cause::expected_missing, names});
  }
  const std::string& first = of_.expected.front();
  return reason{links.contains(first) ? cause::first_expected_waits : cause::first_expected_absent, first};
}

}  // namespace hauberk::startup
