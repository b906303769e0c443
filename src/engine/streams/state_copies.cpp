#include "engine/streams/state_copies.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::engine {
namespace {

using namespace std::chrono_literals;

constexpr auto asks_again_after = 200ms;
/// An application that chooses may ask each member several times in a round.
constexpr auto chooses_again_after = 500ms;
constexpr auto tells_every = 10s;
/// For the first link. And from then on for links with those that may be asked first: they come one after the
/// other.
constexpr auto first_donor_max = 1s;
constexpr auto looks_again_after = 5ms;
/// An application that is behind has to take what waits for it before it hears of the request.
constexpr std::chrono::milliseconds answer_max = 10s;

}  // namespace

result<stream_links::stream_ptr> state_copies::ask(const donor_wishes& wishes,
                                                   std::chrono::milliseconds timeout,
                                                   std::chrono::milliseconds patience) {
  timeout = std::min<std::chrono::milliseconds>(timeout, 24h);
  patience = std::min<std::chrono::milliseconds>(patience, 24h);
  const auto begun = std::chrono::steady_clock::now();
  auto end = begun + timeout;
  auto since = begun;  // `patience` counts from here
  const std::vector<std::string>& first = wishes.preferred;
  const auto named = std::ranges::find_if(first, [&](const std::string& name) {
    return name != settings_.name && !wishes.failed.contains(name);
  });
  const auto has_first = [&](const std::vector<donor>& all) {
    const bool are_all_far = !all.empty() && std::ranges::all_of(all, &donor::is_far);
    if (named != first.end()) return std::ranges::find(all, *named, &donor::name) != all.end();
    auto seeds = strand_.answer_to([this] { return strand_.mesh->other_seeds(); });
    return all.size() >= seeds.get() && !are_all_far;
  };
  // Counted in looks: while the machine stalls no link can come up, so that time is not held against a donor.
  auto looks_left = first_donor_max / looks_again_after;
  const auto waits_for_first = [&] {
    const bool has_time = std::chrono::steady_clock::now() < since + patience;
    return has_time && !waits_.is_stopping() && looks_left-- > 0;
  };
  const auto waits_for_any = [&] {
    return !waits_.is_stopping() && std::chrono::steady_clock::now() < std::min(begun + first_donor_max, end);
  };
  for (auto told = begun;;) {
    std::vector<donor> all = donors();
    for (; !has_first(all) && (all.empty() ? waits_for_any() : waits_for_first()); all = donors())
      waits_.pause(looks_again_after);
    std::map<std::string, std::string> refusals;  // the last one of each member
    std::set<std::string> silent;                 // not waited for twice in a round
    for (const auto& [name, purpose, is_notice] : next_round(std::move(all), wishes)) {
      if (silent.contains(name)) continue;
      const auto retries_until = std::chrono::steady_clock::now() + first_donor_max;
      auto made = streams_.open(name, purpose, answer_max, true);
      // Its link may just be replaced by the one that both ends keep.
      while (!made && made.error().code != errc::refused && named != first.end() && name == *named &&
             std::chrono::steady_clock::now() < retries_until && waits_for_first()) {
        waits_.pause(looks_again_after);
        made = streams_.open(name, purpose, answer_max, true);
      }
      if (made && !is_notice && !(*made)->brings().history.is_nil()) return made;
      const bool is_busy = !made && made.error().code == errc::refused;
      if (is_busy && !is_notice && settings_.waits_for_donors) since = std::chrono::steady_clock::now();
      if (is_busy || (made && is_notice) || own_standing() != standing::outside)  // a live group
        end = std::min(since + patience, std::chrono::steady_clock::now() + timeout);
      else
        silent.insert(name);
      refusals[name] = !made ? made.error().text : name + (is_notice ? " is not chosen" : " offers none");
    }
    std::string answers;
    for (const auto& [name, refusal] : refusals) answers += "; " + refusal;
    if (answers.empty())
      answers = strand_.answer_to([this] { return strand_.mesh->names().empty(); }).get()
                    ? "; there is no link with any that may be asked"
                    : "; none of the nodes that it has links with may be asked yet";
    if (waits_.is_stopping()) return waits_.too_late("no member has given its state yet");
    if (own_standing() == standing::filled)
      return error(errc::superseded,
                   "needs no copy any more: its own history file has all that its state lacks");
    const auto now = std::chrono::steady_clock::now();
    if (now >= end) return error(errc::timed_out, "no member gives its state" + answers);
    if (now - told >= tells_every) {
      told = now;
      settings_.log(base::level::info, "waits for a member that gives a copy of its state" + answers);
    }
    waits_.pause(wishes.choose ? chooses_again_after : asks_again_after);
  }
}

std::vector<state_question> state_copies::next_round(std::vector<donor> all,
                                                     const donor_wishes& wishes) const {
  const std::vector<std::string> members =
      in_order(std::move(all), settings_.name, wishes.preferred, wishes.failed);
  if (wishes.choose) return wishes.choose(members);
  std::vector<state_question> round;
  round.reserve(members.size());
  for (const std::string& name : members) round.push_back({name});
  return round;
}

void state_copies::hear(const uuid& process, const replica::envelope& said) {
  if (const auto* beat = std::get_if<replica::beat>(&said.what)) backlogs_[process] = beat->backlog;
}

state_copies::standing state_copies::own_standing() {
  if (!settings_.stands_in) return standing::outside;
  const auto look = [this] {
    const replica::status now = strand_.replica->current();
    const bool has_all =
        settings_.guest_has && file_.kept().leads(*settings_.guest_has, {now.history, now.released});
    return !now.is_committing ? standing::outside : has_all ? standing::filled : standing::inside;
  };
  return strand_.answer_to(look).get();
}

std::vector<donor> state_copies::donors() {
  const auto look = [this] {
    std::vector<donor> all;
    for (std::string& name : strand_.mesh->names()) {
      const auto at = strand_.mesh->find(name);
      const auto heard = at ? backlogs_.find(at->process) : backlogs_.end();
      if (!at || heard == backlogs_.end()) continue;
      const bool is_far = strand_.mesh->segment_of(at->process) != settings_.replication.segment;
      all.push_back({std::move(name), heard->second, is_far});
    }
    return all;
  };
  return strand_.answer_to(look).get();
}

}  // namespace hauberk::engine
