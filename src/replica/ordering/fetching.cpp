// A payload is fetched if its sender died, if our link with it broke, or if it was sent before this member
// joined. A joiner catches up by the same step, repeated.
#include "replica/ordering/fetching.hpp"

#include <algorithm>
#include <utility>

#include "replica/ordering/serving.hpp"
#include "replica/recovery/obstacles.hpp"

namespace hauberk::replica {

void fetching::handle(const peer& from, const fetched& m) {
  if (m.epoch != my_.epoch() || !my_.is_matched()) return;
  const bool is_donor = from.process == donor_;
  if (m.payloads.empty()) {
    if (!is_donor) return;
    gone_[from.process] = m.first;  // its window begins there
    donor_ = uuid{};
    return;
  }
  // An earlier donor may still be sending, and its payloads are as good.
  if (is_donor) until_ = my_.now + my_.settings.suspect_timeout;
  served_at_[from] = my_.now;
  position_t at = std::max(m.first, my_.log.start());
  if (m.total != 0 && (m.total > my_.settings.payload_bytes_max || m.offset >= m.total))
    return out_.refuse(from.process, "an impossible chunk");
  if (at != m.first) return;
  if (m.total != 0) return take_chunk(from, at, m);
  for (const base::buffer& payload : m.payloads) {
    while (at <= my_.log.end() && my_.log.at(at).what != kind::message) ++at;
    if (at > my_.log.end()) return;
    if (at > my_.progress.held() && !my_.log.at(at).has_payload) log_.fill(at, payload);
    ++at;
  }
}

void fetching::take_chunk(const peer& from, position_t at, const fetched& m) {
  if (at <= my_.progress.held() || at > my_.log.end()) return;
  const entry& wanted = my_.log.at(at);
  if (wanted.what != kind::message || wanted.has_payload) return;
  sender& by = senders_[wanted.sender];
  if (by.received.has(wanted.sequence)) return;
  const bool is_donor = from.process == donor_;
  // Over a slow link one chunk may take so long that another donor is asked, or none. A late chunk still
  // counts if it is the next one needed. Otherwise the same payload would start again and again.
  if (!is_donor && at != my_.progress.held() + 1 && partial(at) == 0) return;
  // The chunk continues what had come furthest, from other donors or from the sender.
  const bool is_begun = m.offset > partial(at);
  if (!is_begun && partial(at) == 0) {
    drop_partial();
    partial_from_ = by.seat;
    partial_sequence_ = wanted.sequence;
  }
  if (!is_begun) partial_at_ = at;
  pool& into = is_begun ? by.received : partial_;
  auto verdict = into.put_chunk(is_begun ? wanted.sequence : 1, m.total, m.offset, m.payloads.front());
  if (base::buffer done = into.take_finished(); !done.empty())
    out_.emit(page_out{std::move(done), m.total, from.process});
  if (verdict == pool::verdict::no_memory)
    return out_.say(base::level::error, "no memory for a payload of " + std::to_string(m.total) + " bytes");
  // The sender has gone on with later broadcasts, so this one has no place in its pool any more.
  if (is_begun && verdict == pool::verdict::duplicate && by.received.begun(wanted.sequence) == 0)
    verdict = pool::verdict::gap;
  // The part that was here when it was asked for is gone, so ask again at once.
  if (verdict == pool::verdict::gap && is_donor && !std::exchange(has_gap_, true)) forget_donor();
  if (verdict == pool::verdict::taken) has_gap_ = false;
  base::buffer whole;
  if (!is_begun && partial_.take(1, whole)) {
    log_.fill(at, std::move(whole));
    drop_partial();
  }
}

std::uint64_t fetching::partial(position_t at) const {
  const entry& e = my_.log.at(at);
  const bool is_it = partial_sequence_ != 0 && e.what == kind::message && e.sequence == partial_sequence_ &&
                     my_.senders[e.sender].seat == partial_from_;
  return is_it ? partial_.begun(1) : 0;
}

void fetching::drop_partial() {
  partial_.restart(1);
  partial_sequence_ = 0;
}

next_step fetching::consider() {
  if (partial_sequence_ != 0 && partial_at_ <= my_.progress.held())
    drop_partial();  // its sender brought it after all
  if (!my_.is_matched() || my_.progress.held() == my_.log.end()) return {};
  const position_t at = my_.progress.held() + 1;
  const entry& head = my_.log.at(at);
  if (head.what != kind::message) return {};
  const bool is_continued = last_ != 0 && my_.progress.held() == last_;
  if (stuck_at_ != at) {
    stuck_at_ = at;
    stuck_since_ = my_.now;
  }
  const peer* donor = donor_.is_nil() ? nullptr : my_.find_peer(donor_);
  if (donor != nullptr && !my_.is_quiet(*donor) && my_.now < until_ && my_.progress.held() < last_) return {};
  const sender& s = my_.senders[head.sender];
  const peer* p = my_.find_peer(s.seat.process);
  const bool may_still_come = p != nullptr && s.received.empty() && comes_unasked(*p, at);
  if (may_still_come && !is_continued && my_.now - stuck_since_ < my_.settings.fetch_after()) return {};
  // The application is behind, so nothing more is fetched until it has caught up. The exception is a member
  // that delivers nothing: others may need to know what it holds.
  const bool is_delivering =
      !my_.seat.is_admitted ||
      (my_.is_member() && !(my_.primary.is_given_up() && my_.primary.consent.is_without_quorum));
  if (is_delivering && my_.progress.backlog_bytes() > my_.settings.window_bytes) return {};
  const auto [source, moved_on] = choose_donor();
  if (source == nullptr && moved_on != nullptr)
    return step::catch_up{
        transfer_words("this member has", my_.progress.held(), moved_on->name, gone_.at(moved_on->process)),
        my_.leader()};
  if (source == nullptr) return {};
  if (my_.is_far(*source) && is_crossing(at, may_still_come)) return {};
  // The sender brings it as soon as anybody can, however slow the link. If it were asked for, it would come
  // twice. On that link it is behind what I asked for before.
  if (may_still_come && source == p) {
    const time_point moved_at = is_continued ? s.brought_at : std::max(s.brought_at, served_at(*p));
    if (my_.now < moved_at + my_.settings.ask_again_after()) return {};
  }
  // Only the donor that was asked is left, and its answer may be what delays its beats. If it were asked
  // again, it would send everything twice.
  if (source == donor && my_.now < until_ && my_.progress.held() < last_) return {};
  ask(*source, at, may_still_come);
  return {};
}

// Asks up to the last message whose payload is not here and will not come by itself. If this one should
// have come by itself and did not, the next ones may not come either. Payloads that come twice are dropped.
void fetching::ask(const peer& source, position_t at, bool may_still_come) {
  position_t last = at;
  const position_t most =
      std::min(my_.log.end(), my_.history.holdings.at({source.process, source.seat}).upto);
  for (position_t next = at + 1; next <= most && next - at < fetch_entries_max; ++next) {
    const entry& e = my_.log.at(next);
    if (e.what != kind::message || e.has_payload || my_.senders[e.sender].received.has(e.sequence)) continue;
    if (my_.is_far(source) && is_in_flow(next)) continue;
    if (may_still_come || !comes_unasked(source, next)) last = next;
  }
  donor_ = source.process;
  last_ = last;
  until_ = my_.now + my_.settings.suspect_timeout;
  ++asked_;
  const entry& head = my_.log.at(at);
  const std::uint64_t begun = std::max(my_.senders[head.sender].received.begun(head.sequence), partial(at));
  out_.send_to(source.process, fetch{my_.matched(), at, last, begun});
}

void fetching::begin_anew() {
  gone_.clear();
  has_gap_ = false;
  forget_donor();
}

void fetching::forget_donor(const uuid& process) {
  if (donor_ == process) forget_donor();
}

time_point fetching::next_deadline() const {
  const time_point patience = stuck_since_ + my_.settings.fetch_after();
  return stuck_at_ == my_.progress.held() + 1 && patience > my_.now ? patience : base::never;
}

// The donor is the first member after me in the order of processes that holds the next entry, so several
// joiners ask several donors. The leader comes after these, then other segments, and members that are quiet
// or did not answer come last. If no member has the entry any more, this one needs a history file or a copy.
fetching::donors fetching::choose_donor() const {
  const peer *best = nullptr, *gone_donor = nullptr;
  int best_rank = 0;
  bool is_leader_gone = false;
  const member* leading = my_.views.newest ? my_.views.newest->find_process(my_.leader()) : nullptr;
  for (const auto& [process, p] : my_.peers) {
    if (!p.is_up || !p.via.is_nil() || p.history != my_.history.id) continue;
    // A member that is silent may have it, and never answer. What counts is that I hear it. A member that no
    // longer echoes my beats, because I am to go, still serves me.
    if (my_.now - p.last_beat_at >= my_.settings.inactive_timeout) continue;
    if (my_.held_in(my_.matched(), {process, p.seat}) <= my_.progress.held()) continue;
    const bool is_before_me = process < my_.self.process;
    int rank = (process == my_.leader() ? 2 : 0) + (is_before_me ? 1 : 0);
    const auto gone = gone_.find(process);
    if (gone != gone_.end() && gone->second > my_.progress.held() + 1) {
      // An arbitrator keeps no history: who leads after it may have it.
      is_leader_gone =
          is_leader_gone || (process == my_.leader() && (leading == nullptr || !leading->arbitrator));
      if (gone_donor == nullptr || process != my_.leader()) gone_donor = &p;
      continue;
    }
    const bool is_slow = my_.is_quiet(p) || !my_.is_direct(p) || (process == donor_ && my_.now >= until_);
    if (my_.is_far(p)) rank += 4;
    if (is_slow) rank += 8;
    if (best != nullptr && best_rank <= rank) continue;
    best = &p;
    best_rank = rank;
  }
  return {best, is_leader_gone ? gone_donor : nullptr};
}

// The payload at `at` is on its way into this segment: from its sender, or because my
// forwarder fetches it. The order overtakes payloads, on a thin line by far.
bool fetching::is_crossing(position_t at, bool may_still_come) const {
  const sender& s = my_.senders[my_.log.at(at).sender];
  const duration patience = my_.settings.ask_again_after();
  const bool is_continued = last_ != 0 && my_.progress.held() == last_;
  if (may_still_come && !is_continued && my_.now < stuck_since_ + patience) return true;
  if (is_in_flow(at)) return true;
  const peer* origin = my_.find_peer(s.seat.process);
  const peer* forwarder = origin == nullptr ? nullptr : my_.find_peer(forwarding_.forwarder_of(*origin));
  return forwarder != nullptr && my_.now < stuck_since_ + patience &&
         my_.held_here({forwarder->process, forwarder->seat}) <= my_.progress.held();
}

// Earlier payloads of its sender are arriving. A full line delays the beats, so its links may seem broken.
bool fetching::is_in_flow(position_t at) const {
  const sender& s = my_.senders[my_.log.at(at).sender];
  const peer* origin = my_.find_peer(s.seat.process);
  return origin != nullptr && origin->is_up && my_.now < s.brought_at + my_.settings.ask_again_after() &&
         is_ahead_of_sender(at);
}

// Whether `source` will send it by itself, as a live broadcast of its own. That is not so for what was
// ordered before my admission. If such payloads were asked for as well, each would come twice and delay
// everything else on a slow link.
bool fetching::comes_unasked(const peer& source, position_t at) const {
  const sender& s = my_.senders[my_.log.at(at).sender];
  return s.seat == seat_id{source.process, source.seat} && my_.is_direct(source) && is_ahead_of_sender(at);
}

// What comes from its sender has not got there yet, and will.
bool fetching::is_ahead_of_sender(position_t at) const {
  const sender& s = my_.senders[my_.log.at(at).sender];
  return my_.log.at(at).sequence > s.received.have() && s.received.begun_now() <= my_.log.at(at).sequence &&
         !s.is_gapped && (my_.seat.is_admitted || at > my_.views.newest_at) && my_.is_in_newest(s.seat);
}

}  // namespace hauberk::replica
