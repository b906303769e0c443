// The event that a program in C is at: one struct after the other is filled with it, in one place.
#pragma once

#include <optional>
#include <string>

#include "capi/told_view.hpp"
#include "hauberk/events.hpp"
#include "hauberk/hauberk.h"

namespace hauberk::capi {

class told_event {
 public:
  told_event() = default;
  told_event(const told_event&) = delete;
  told_event& operator=(const told_event&) = delete;
  ~told_event() { end(); }

  /// Lives until the next call.
  const hauberk_event* tell(event one);
  /// The program asks for the next one: a stream that it has made no call on is not wanted.
  void end();

 private:
  void fill(const view& one);
  void fill(const policy& one);
  void fill(const message& one);
  void fill(const filler& one);
  void fill(const outcome& one);
  void fill(const expiry& one);
  void fill(const farewell& one);
  void fill(stream& one);
  void fill(state_request& one);
  void tell_guest(int kind, stream& one);

  event held_{filler{}};
  std::optional<told_view> view_;
  std::string sender_;
  hauberk_message message_{};
  hauberk_outcome outcome_{};
  hauberk_policy policy_{};
  hauberk_expiry expiry_{};
  hauberk_farewell farewell_{};
  hauberk_guest guest_{};
  std::string peer_, purpose_, history_, had_history_;  // of the guest
  hauberk_event face_{};
};

}  // namespace hauberk::capi
