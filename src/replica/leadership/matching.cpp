// Matching of logs (PROTOCOL 2).
#include "replica/leadership/matching.hpp"

#include <algorithm>
#include <iterator>

#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {

matching::match matching::handle(const peer& from, const epoch_start& m) {
  if (m.seat_number != my_.self.number || my_.is_gone() || my_.is_idle()) return {};
  if (m.window_start == 0 || std::max(m.window_start, m.log_end) >= numbers_end) {
    out_.refuse(from.process,
                "a log that no group can have, from position " + std::to_string(m.window_start));
    return {};
  }
  if (m.epoch < my_.epoch()) return {};
  if (!my_.is_joiner() && m.history != my_.history.id) return {};
  if (my_.is_leader() && m.epoch == my_.epoch()) {
    out_.refuse(from.process,
                "it claims to lead epoch " + std::to_string(m.epoch) + ", which this member leads");
    return {};
  }
  if (m.epoch == my_.epoch() && !my_.leader().is_nil() && my_.leader() != from.process) return {};
  // Said once more, as by relay things get lost and overtaken: what was matched is not cut again.
  const bool is_again = my_.is_follower() && m.epoch == my_.matched() && my_.leader() == from.process;
  const bool may_skip = my_.identity.arbitrator && my_.is_joiner();
  position_t prefix = is_again ? my_.progress.held() : common_prefix(m);
  // What an arbitrator has of another history is void: its last position may be this one's, too, and stand
  // for something else.
  if (may_skip && m.history != my_.history.id) prefix = skip_to(m.window_start);
  if (prefix < my_.committed() && my_.is_joiner() && has_no_message_behind(prefix))
    return {.instead = step::say_farewell{
                errc::state_transfer_needed,
                "it has caught up with views that the group has replaced at a bootstrap, from position " +
                    std::to_string(prefix + 1) + " on: it needs a full state transfer"}};
  if (my_.is_joiner() && !may_skip && has_other_entries(m))
    return {
        .instead = step::say_farewell{
            errc::state_transfer_needed,
            "its state has other entries than the group up to position " + std::to_string(my_.committed()) +
                ", since the group was forced, or folders were restored: it needs a full state transfer"}};
  if (prefix < my_.committed()) {
    out_.refuse(from.process,
                "its log contradicts position " + std::to_string(prefix + 1) + ", which is committed here");
    return {};
  }
  if (m.window_start > prefix + 1 && may_skip) prefix = skip_to(m.window_start);
  if (m.window_start > prefix + 1 && !(is_again && my_.identity.arbitrator)) {
    // An arbitrator keeps no history. The next leader may have it.
    const member* leading = my_.views.newest ? my_.views.newest->find_process(from.process) : nullptr;
    if (leading != nullptr && leading->arbitrator) return {};
    // An arbitrator needs nothing of what it missed: it begins anew.
    if (my_.identity.arbitrator) return {.instead = step::end_seat{}};
    return {.instead = step::catch_up{transfer_words("this member has", prefix, from.name, m.window_start),
                                      from.process}};
  }
  if (!is_again) return {.prefix = prefix};
  if (m.window_start > prefix + 1 && is_left_behind()) return {.instead = step::end_seat{}};
  return {.is_repeated = true};
}

// A founder has no-ops for the views behind the last message, and other history files have those views. A
// joiner whose catching up has ended among them could never match. It gives up no data with them.
bool matching::has_no_message_behind(position_t prefix) const {
  for (position_t at = prefix + 1; at <= my_.committed(); ++at)
    if (!my_.log.holds(at) || my_.log.at(at).what == kind::message) return false;
  return true;
}

// AHEAD 6. Only an operator can make a founder take a tail where a padding has been stored, or the reverse.
bool matching::has_other_entries(const epoch_start& m) const {
  const position_t at = my_.committed();
  const auto next = std::ranges::upper_bound(m.boundaries, at, {}, &boundary::first);
  if (next == m.boundaries.begin() || at > m.log_end) return false;
  const epoch_t here = my_.log.epoch_at(at), there = std::prev(next)->epoch;
  return here != 0 && there != 0 && here != there;
}

position_t matching::skip_to(position_t start) {
  log_.skip_to(start);
  return my_.progress.held();
}

position_t matching::common_prefix(const epoch_start& m) const {
  position_t at = std::min(my_.progress.held(), m.log_end);
  const position_t base = my_.log.start() - 1;
  auto next = m.boundaries.rbegin();
  for (; at > base; --at) {
    while (next != m.boundaries.rend() && next->first > at) ++next;
    // Below the leader's window nothing can be compared, nor can entries that came from its application
    // (epoch 0). Only what is committed is certain to be the same.
    if (next == m.boundaries.rend() || next->epoch == 0) return std::min(at, my_.committed());
    if (next->epoch == my_.log.epoch_at(at)) return at;
  }
  return at;  // the base was delivered (or came from the application): it is committed
}

// An arbitrator that the window has left behind asks to join again: it needs nothing of what it missed.
bool matching::is_left_behind() {
  if (left_behind_at_ != my_.progress.held()) {
    left_behind_at_ = my_.progress.held();
    left_behind_since_ = my_.now;
  }
  if (my_.now < left_behind_since_ + my_.settings.suspect_timeout) return false;
  out_.say(base::level::warning,
           "the group's history has moved on past this arbitrator: it asks to join again");
  return true;
}

}  // namespace hauberk::replica
