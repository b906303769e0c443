#include "capi/told_event.hpp"

#include <utility>

#include "capi/barrier.hpp"
#include "capi/ledger.hpp"

namespace hauberk::capi {

const hauberk_event* told_event::tell(event one) {
  held_ = std::move(one);
  face_ = {};
  std::visit([this](auto& what) { fill(what); }, held_);
  return &face_;
}

void told_event::end() {
  if (guest_.stream != nullptr) ledger::here().refuse_unused(std::exchange(guest_.stream, nullptr));
}

void told_event::fill(const view& one) {
  face_.kind = HAUBERK_EVENT_VIEW;
  face_.position = one.start;
  face_.view = view_.emplace(one).face();
}

void told_event::fill(const policy& one) {
  face_.kind = HAUBERK_EVENT_POLICY;
  face_.position = one.position;
  policy_ = {one.position,        one.number,       static_cast<int32_t>(one.step),
             one.is_trial,        one.text.c_str(), one.by.c_str(),
             one.culprit.c_str(), one.words.c_str()};
  face_.policy = &policy_;
}

void told_event::fill(const message& one) {
  face_.kind = HAUBERK_EVENT_MESSAGE;
  face_.position = one.position;
  sender_ = one.sender;  // which need not end with a 0
  message_ = {one.position,
              one.ticket,
              sender_.c_str(),
              one.payload.empty() ? "" : static_cast<const void*>(one.payload.data()),
              one.payload.size(),
              !one.part                ? HAUBERK_WHOLE
              : one.part->is_last      ? HAUBERK_LAST_FRAGMENT
              : one.part->is_cancelled ? HAUBERK_CANCELLED
                                       : HAUBERK_FRAGMENT,
              one.part ? one.part->offset : 0,
              one.cookie};
  face_.message = &message_;
}

void told_event::fill(const filler& one) {
  face_.kind = HAUBERK_EVENT_FILLER;
  face_.position = one.position;
  if (one.past) face_.past = view_.emplace(*one.past).face();
}

void told_event::fill(const outcome& one) {
  face_.kind = HAUBERK_EVENT_OUTCOME;
  outcome_ = {one.ticket, one.position, static_cast<int32_t>(one.result), one.cookie};
  face_.outcome = &outcome_;
}

void told_event::fill(const expiry& one) {
  face_.kind = HAUBERK_EVENT_EXPIRY;
  expiry_ = {static_cast<int32_t>(one.what),
             one.days,
             one.not_after,
             one.member.c_str(),
             one.subject.c_str(),
             one.words.c_str()};
  face_.expiry = &expiry_;
}

void told_event::fill(const farewell& one) {
  face_.kind = HAUBERK_EVENT_FAREWELL;
  farewell_ = {code_of(one.reason), one.text.c_str(), one.is_overruled};
  face_.farewell = &farewell_;
}

void told_event::tell_guest(int kind, stream& one) {
  peer_ = one.peer();
  purpose_ = one.purpose();
  face_.kind = kind;
  guest_ = {nullptr, peer_.c_str(), purpose_.c_str(), {"", 0}, {"", 0}};
  guest_.stream = ledger::here().open(std::move(one));
  face_.guest = &guest_;
}

void told_event::fill(stream& one) { tell_guest(HAUBERK_EVENT_STREAM, one); }

void told_event::fill(state_request& one) {
  history_ = to_string(one.at.history);
  tell_guest(HAUBERK_EVENT_STATE_REQUEST, one.to);
  guest_.at = {history_.c_str(), one.at.position};
  if (!one.has) return;
  had_history_ = to_string(one.has->history);
  guest_.has = {had_history_.c_str(), one.has->position};
}

static_assert(static_cast<int>(outcome_kind::committed) == HAUBERK_COMMITTED &&
              static_cast<int>(outcome_kind::never) == HAUBERK_NEVER &&
              static_cast<int>(outcome_kind::unknown) == HAUBERK_UNKNOWN);
static_assert(static_cast<int>(policy_step::prepared) == HAUBERK_PREPARED &&
              static_cast<int>(policy_step::activated) == HAUBERK_ACTIVATED &&
              static_cast<int>(policy_step::aborted) == HAUBERK_ABORTED);
static_assert(static_cast<int>(expiry_of::own) == HAUBERK_EXPIRY_OWN &&
              static_cast<int>(expiry_of::peer) == HAUBERK_EXPIRY_PEER &&
              static_cast<int>(expiry_of::anchor) == HAUBERK_EXPIRY_ANCHOR &&
              static_cast<int>(expiry_of::quorum) == HAUBERK_EXPIRY_QUORUM);

}  // namespace hauberk::capi
