// A node that is told to start a new history first asks its configured peers. If one is in a history already,
// most likely this node's own group, it joins that. If one waits to join and has a newer state file, it
// refuses to start, and names that one. If several are told to start at once, the one with the lowest process
// id does, and the others find its history.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/time.hpp"
#include "hauberk/types.hpp"
#include "replica/messages.hpp"
#include "startup/decision.hpp"

namespace hauberk::startup {

/// Decides as soon as it can: at the first peer found in a history; when every configured address has
/// refused, or has answered that it is in none; or when the time is up, so that a machine that is switched
/// off does not hold the start up for long.
class probe {
 public:
  enum class verdict { wait, bootstrap, join, refuse };

  /// `known` is what this node's state file says, `recovered` what its application has. `goes_by_data`: a
  /// newer file alone is no reason to refuse, if the data beside it are known to be no newer.
  /// `awaits_callers`: it has no address to ask, and takes all its time for those that may dial it.
  probe(base::time_point until, const std::vector<std::string>& addresses, const uuid& self = {},
        const replica::record& known = {}, recovered_position recovered = {}, bool goes_by_data = false,
        bool awaits_callers = false)
      : until_(until),
        self_(self),
        known_(known),
        number_(known.is_empty() ? 0 : known.newest()->number),
        recovered_(recovered),
        goes_by_data_(goes_by_data),
        awaits_callers_(awaits_callers),
        unknown_(addresses.begin(), addresses.end()) {}

  void handle_dial(std::uint64_t token, const std::string& address) { dials_[token] = address; }
  /// It has failed, or has led to a process or to this node itself: what that is in, it says over the link.
  void handle_dial_end(std::uint64_t token) {
    if (const auto dial = dials_.extract(token)) unknown_.erase(dial.mapped());
  }
  /// A link is up, whoever dialled.
  void handle_link(const uuid& process, const std::string& name, base::time_point now) {
    if (process != self_) linked_.try_emplace(process, found{name, now});
  }
  /// A heartbeat said in which history `process` is, nil for none. One that is told to bootstrap sends none
  /// before.
  void handle_answer(const uuid& process, const uuid& history, base::time_point now) {
    if (found_.is_nil()) found_ = history;
    found& one = linked_.try_emplace(process, found{{}, now}).first->second;
    // A keeper that has decided to bootstrap joins, until it has founded the group with the other keepers.
    const bool has_asked_around = !one.is_joiner && now >= one.since + politeness / 2;
    one.is_founding = one.is_founding || has_asked_around;
    one.is_joiner = true;
  }
  void handle_claim(const uuid& process, const replica::claim& what) {
    if (!what.is_open || what.known.is_empty()) return;
    linked_[process].is_known = true;
    const replica::view& last = *what.known.newest();
    const bool is_comparable = last.continues(recovered_) && what.recovered.history == recovered_.history;
    const bool by_data = goes_by_data_ && is_comparable && !recovered_.history.is_nil();
    const bool has_more =
        (last.number == number_ || by_data) && is_comparable && what.recovered.position > recovered_.position;
    if ((has_newer_file(what) && !by_data) || has_more)
      better_ = {cause::peer_is_newer,
                 linked_[process].name,
                 last.number,
                 {last.history, has_more ? what.recovered.position : 0}};
    if (better_ && better_->names == linked_[process].name)
      better_->has_peer_data = !what.recovered.history.is_nil();
  }
  /// The history to join; nil: none was found.
  [[nodiscard]] const uuid& history() const { return found_; }
  /// The node that should start instead.
  [[nodiscard]] const std::optional<reason>& better() const { return better_; }

  [[nodiscard]] verdict decide(base::time_point now, bool ignores_newer = false) const {
    if (!found_.is_nil()) return verdict::join;
    if (better_ && !ignores_newer) return verdict::refuse;
    const bool is_clear = unknown_.empty() && !awaits_callers_ && !is_second() && !is_early(now);
    if (now < until_) return is_clear ? verdict::bootstrap : verdict::wait;
    return is_second() && now < until_ + grace ? verdict::wait : verdict::bootstrap;
  }
  /// When to decide again at the latest.
  [[nodiscard]] base::time_point deadline(base::time_point now) const {
    base::time_point next = now < until_ ? until_ : until_ + grace;
    for (const auto& [process, one] : linked_) {
      if (now < one.since + politeness) next = std::min(next, one.since + politeness);
    }
    return next;
  }

 private:
  /// For one that starts when its own time is up.
  static constexpr base::duration grace = std::chrono::seconds(2);
  /// Who is linked and sends heartbeats does so within this.
  static constexpr base::duration politeness = std::chrono::milliseconds(300);

  struct found {
    std::string name;
    base::time_point since{};
    bool is_joiner = false;  ///< else it is told to bootstrap, too
    bool is_founding = false;
    bool is_known = false;  ///< what its file says
  };

  /// A group that was begun from a backup without a state file numbers its views anew. It is the later one,
  /// unless the group before it has data that the backup lacked.
  [[nodiscard]] bool has_newer_file(const replica::claim& other) const {
    if (other.known.is_launched_from(known_)) return true;
    const bool is_superseded =
        known_.is_launched_from(other.known) && known_.newest()->continues(other.recovered);
    return !is_superseded && other.known.newest()->number > number_;
  }
  /// Another one is about to start, too, and comes first.
  [[nodiscard]] bool is_second() const {
    return std::any_of(linked_.begin(), linked_.end(), [&](const auto& one) {
      return one.first < self_ && (!one.second.is_joiner || one.second.is_founding);
    });
  }
  /// Somebody may have more to say.
  [[nodiscard]] bool is_early(base::time_point now) const {
    return std::any_of(linked_.begin(), linked_.end(), [&](const auto& each) {
      const found& one = each.second;
      return one.is_joiner ? !one.is_known : now < one.since + politeness;
    });
  }

  base::time_point until_;
  uuid self_;
  replica::record known_;
  std::uint64_t number_;
  recovered_position recovered_;
  bool goes_by_data_;
  bool awaits_callers_;
  std::optional<reason> better_;
  std::set<std::string> unknown_;  // addresses
  std::map<std::uint64_t, std::string> dials_;
  std::map<uuid, found> linked_;
  uuid found_;  // a history that a peer is in
};

}  // namespace hauberk::startup
