// The record for the state file (PROTOCOL 8).
#include "replica/recovery/recorder.hpp"

#include <algorithm>

#include "base/limits.hpp"

namespace hauberk::replica {

// A view that has this member, or removes it, is on its disk before others hear that it is held (PROTOCOL 8).
// The group goes on meanwhile as far as it does not need this member's vote. Views from before its own, which
// a joiner gets while it catches up, are not recorded.
void recorder::hold_view(position_t at) {
  const view_ptr v = my_.log.view_at(at);
  note_view(at);
  if (v->find(my_.self) == nullptr && !my_.seat.is_admitted) return;
  const view_ptr before = view_before(at);
  known_.line = {v->launches, {v->history, at}};
  known_.given_up.reset();
  const auto has_joined = [&](const recovered_position& rival) { return v->continues(rival); };
  if (std::ranges::any_of(known_.rivals, has_joined)) known_.rivals.clear();
  const bool is_founding = at == my_.history.founded_at;  // decided by whoever makes it: nobody else is asked
  known_.decided = is_founding ? outline_of(*v) : before ? outline_of(*before) : nullptr;
  known_.pending = is_founding ? nullptr : outline_of(*v);
  known_.pending_epoch = is_founding ? 0 : my_.log.epoch_at(at);
  known_.pending_at = is_founding ? 0 : at;
  if (const position_t last = my_.log.message_before(at); last != 0) known_.messages_upto = last;
  newest_at_ = at;
  save({.held = at}, is_founding);
}

view_ptr recorder::view_before(position_t at) const {
  const auto next = my_.log.views().find(at);
  return next == my_.log.views().begin() ? my_.views.committed : std::prev(next)->second;
}

// The last message before `at`. What lies before the window may have been one.
position_t recorder::messages_before(position_t at) const {
  return std::max(my_.log.message_before(at), my_.log.start() - 1);
}

// A joiner that catches up across a launch has state of that line, though it may never get a view of its own.
void recorder::note_view(position_t at) {
  note_departures(at);
  const view& v = *my_.log.view_at(at);
  const bool is_launch = !v.launches.empty() && v.launches.back().behind + 1 == at;
  if (!is_launch || v.find(my_.self) != nullptr || known_.is_empty() || at <= v.shares(known_.line.seen))
    return;
  known_.line = {v.launches, {v.history, at}};
  amend();
}

void recorder::give_up(position_t upto, position_t shared) {
  known_.give_up(upto, shared);
  past_seats_.clear();
  newest_at_ = 0;
  amend(true);
}

// A member sees every view behind what its application brought. So its record has all departures that its own
// data do not cover, whichever version the leader had. An arbitrator may be the only witness.
void recorder::note_departures(position_t at) {
  if (!my_.identity.needs_copy && !my_.identity.takes_copies && !my_.identity.arbitrator) return;
  const view_ptr v = my_.log.view_at(at), before = view_before(at);
  for (const auto* gone : {&v->left, &v->lost, &v->evicted}) {
    for (const member& m : *gone) {
      if (m.arbitrator || m.name == my_.identity.name) continue;
      keep({m.name, before ? before->number : v->number - 1, {v->history, messages_before(at)}});
    }
  }
}

void recorder::note_departure(const std::string& name, std::uint64_t view_number, const uuid& history) {
  keep({name, view_number, {history, messages_before(my_.log.end() + 1)}});
}

bool recorder::keep_founder(const std::string& name, const view& base) {
  const departure mark{name, base.number + 1, {base.history, departure::unbounded}};
  if (std::ranges::find(known_.departures, mark) == known_.departures.end()) {
    std::erase_if(known_.departures, [&](const departure& one) { return one.name == name; });
    keep(mark);
    amend();
  }
  return !is_writing();
}

void recorder::keep_rival(const uuid& history) {
  std::vector<recovered_position>& all = known_.rivals;
  if (std::ranges::count(all, history, &recovered_position::history) != 0) return;
  if (all.size() >= base::limits::rivals_max) all.erase(all.begin());
  all.push_back({history, known_.newest()->shares({history, never}) + 1});
  amend();
}

// A member that catches up sees old views again: they replace nothing newer.
void recorder::keep(departure what) {
  std::vector<departure>& all = known_.departures;
  const auto old = std::ranges::find(all, what.name, &departure::name);
  if (old != all.end()) {
    const view_ptr& last = known_.newest();
    const bool is_behind = last && last->goes_on_from(what.upto.history);
    // A bootstrap without a state file numbers its views anew, so the position has to say the same.
    if (is_behind && old->view_number > what.view_number &&
        last->shares(old->upto) >= last->shares(what.upto))
      return;
    all.erase(old);
  }
  if (all.size() >= base::limits::departures_max) all.erase(all.begin());
  all.push_back(std::move(what));
}

// A member that leaves may be gone for good once the others know that the view without it is committed. Their
// files have to say so by then, or they would wait for it when they re-form.
void recorder::keep_decided(position_t at, const view_ptr& v) {
  if (at < newest_at_ || (v->find(my_.self) == nullptr && !my_.seat.is_admitted)) return;
  known_.decided = outline_of(*v);
  known_.pending = nullptr;
  known_.pending_epoch = 0;
  known_.pending_at = 0;
  if (const position_t last = my_.log.message_before(at); last != 0) known_.messages_upto = last;
  newest_at_ = at;
  save({.committed = v->left.empty() && v->evicted.empty() && v->lost.empty() ? never : at});
}

// What an elected leader does not have never commits. In the file such a view would still count as one that
// may have (assembly.cpp). A view that is only missing here, as after a removal, is another case.
void recorder::forget_pending(const epoch_start& m) {
  if (!known_.pending || known_.pending->history != m.history) return;
  epoch_t there = 0;  // not known, below its window
  for (const boundary& b : m.boundaries) {
    if (b.first <= known_.pending_at) there = b.epoch;
  }
  const bool is_there = known_.pending_at <= m.log_end && (there == 0 || there == known_.pending_epoch);
  if (!is_there) drop_pending();
}

void recorder::forget_cut() {
  if (newest_at_ != 0 && known_.pending && known_.pending_at > my_.log.end()) drop_pending();
}

void recorder::drop_pending() {
  known_.pending = nullptr;
  known_.pending_epoch = 0;
  known_.pending_at = 0;
  if (newest_at_ != 0) newest_at_ = std::max<position_t>(my_.views.newest_at, 1);
  save({.held = my_.progress.held() + 1});
}

// The epoch shows whose log is newer if some members have lost their memory. So it is on file before others
// hear that one of its entries is held.
void recorder::keep_epoch(position_t at) {
  if (known_.is_empty() || known_.epoch == my_.matched()) return;
  if (my_.seat.is_admitted) return save({.held = at});
  // AHEAD 6. A joiner's application gets a padding at once, but its history file gives up the tail only once
  // it is admitted. Without the later epoch, the next process would take that tail for what was applied.
  const bool replaces_tail = my_.file.may_have_tail && at <= my_.file.end.position && my_.log.holds(at) &&
                             my_.log.epoch_at(at) > my_.file.last_epoch;
  if (!replaces_tail) return;
  known_.epoch = my_.log.epoch_at(at);
  amend();
}

void recorder::handle_recorded(std::uint64_t number) {
  if (writes_.empty() || writes_.front().number > number) return;
  for (; !writes_.empty() && writes_.front().number <= number; writes_.pop_front()) {
    if (writes_.front().by == my_.self) disk_.named = my_.self;
  }
  took_ = my_.now - disk_.busy_since;
  disk_.busy_since = writes_.empty() ? time_point{} : my_.now;
  disk_.held_upto = disk_.commits_upto = never;
  for (const write& one : writes_) note_secrets(one.until_then);
}

void recorder::note_secrets(const secrets& more) {
  disk_.held_upto = std::min(disk_.held_upto, more.held - 1);
  disk_.commits_upto = std::min(disk_.commits_upto, more.committed - 1);
}

void recorder::amend(bool is_awaited) {
  if (writes_.empty()) disk_.busy_since = my_.now;
  writes_.push_back({++newest_, {}, {}});
  out_.emit(persist{known_, newest_, is_awaited});
}

// The first record in an epoch also records that epoch, whatever it is written for.
void recorder::save(const secrets& until_then, bool is_awaited) {
  write made{++newest_, my_.self, until_then};
  if (writes_.empty()) disk_.busy_since = my_.now;
  if (known_.epoch != my_.matched())
    made.until_then.held = std::min(until_then.held, my_.progress.held() + 1);
  known_.epoch = my_.matched();
  known_.seats = {my_.self};
  for (const seat_id& seat : past_seats_) {
    // Who does not know yet which view came before its own may be needed for that.
    const bool is_named = !known_.decided || known_.decided->find(seat) != nullptr ||
                          (known_.pending && known_.pending->find(seat) != nullptr);
    if (is_named && seat != my_.self && known_.seats.size() < base::limits::record_seats_max)
      known_.seats.push_back(seat);
  }
  note_secrets(made.until_then);
  writes_.push_back(made);
  out_.emit(persist{known_, newest_, is_awaited});
}

}  // namespace hauberk::replica
