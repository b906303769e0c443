#include "machine/submissions.hpp"

#include <algorithm>
#include <array>
#include <random>
#include <span>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::machine {
namespace {

error not_known(const std::string& why) {
  return {errc::timed_out, "it is not known whether the command takes effect: " + why};
}

}  // namespace

// Below 2^63, for programs that keep it in a signed number.
std::uint64_t draw_session() {
  std::random_device source;
  return std::uniform_int_distribution<std::uint64_t>(1, INT64_MAX)(source);
}

std::optional<error> submissions::refusal() const {
  if (closed_ || (waiting_.size() < count_max && bytes_ < bytes_max)) return closed_;
  return error(errc::window_full, "too many commands wait at this member: submit it again after an answer");
}

std::optional<error> submissions::refusal_of_size(std::size_t bytes) {
  const std::lock_guard hold(mutex_);
  if (auto why = refusal()) return why;
  const auto room = to_ != nullptr ? to_->wait_writable(envelope::bytes + bytes, {}) : result<void>();
  if (!room && room.error().code == errc::payload_too_large)
    return error(errc::payload_too_large,
                 "the command and its head exceed repl.max_ws_size: " + room.error().text);
  if (envelope::bytes + bytes <= base::limits::payload_bytes_max) return std::nullopt;
  return error(errc::payload_too_large, "a command has less than 2 GiB");
}

bool submissions::is_empty() {
  const std::lock_guard hold(mutex_);
  return waiting_.empty();
}

std::optional<error> submissions::lack_of_room() {
  const std::lock_guard hold(mutex_);
  return refusal();
}

void submissions::await_time(bool is_so) {
  const std::lock_guard hold(mutex_);
  awaits_time_ = is_so;
}

result<cookie_t> submissions::add(const std::optional<command_id>& id, std::string_view command,
                                  service::answer then, bool is_awaited, clock::time_point deadline) {
  constexpr std::size_t cheap_to_copy = 16U << 10U;
  if (command.size() > cheap_to_copy)
    if (auto why = refusal_of_size(command.size())) return std::move(*why);
  submission made{id, std::string(command), std::move(then), is_awaited, deadline};
  const std::lock_guard hold(mutex_);
  if (auto why = refusal()) return std::move(*why);
  waiting_.emplace_hint(waiting_.end(), ++last_cookie_, std::move(made));
  bytes_ += command.size();
  send_all();
  return last_cookie_;
}

std::optional<error> submissions::withdraw(cookie_t cookie) {
  const std::lock_guard hold(mutex_);
  const auto one = waiting_.find(cookie);
  return one == waiting_.end() ? std::nullopt : std::optional(give_up(one));
}

submissions::clock::time_point submissions::expire(clock::time_point now, std::vector<reply>& due) {
  const std::lock_guard hold(mutex_);
  clock::time_point next_deadline = clock::time_point::max();
  for (auto next = waiting_.begin(); next != waiting_.end();) {
    const auto one = next++;
    if (!one->second.then) continue;
    if (one->second.deadline <= now)
      due.push_back({std::move(one->second.then), give_up(one)});
    else
      next_deadline = std::min(next_deadline, one->second.deadline);
  }
  return next_deadline;
}

error submissions::give_up(place one) {
  one->second.then = nullptr;
  const bool is_open = one->second.is_in_flight || one->second.may_have_happened;
  const std::size_t bytes = envelope::bytes + one->second.command.size();
  const bool lacks_session = !one->second.id && session_ == 0;
  if (!one->second.is_in_flight) finish(one, std::string());
  if (is_open) return not_known("it has not come back in time");
  const auto not_sent = [](errc code, const std::string& why) {
    return error(code, "the command was not sent in time: " + why);
  };
  if (to_ == nullptr || !to_->wait_primary({}))
    return not_sent(errc::not_primary, "this member has no quorum, or is joining");
  if (awaits_time_)
    return not_sent(errc::timed_out,
                    "this member waits for the group's time. Another clock has not come, or the program "
                    "keeps the service's thread busy");
  if (!to_->wait_writable(bytes, {}))
    return not_sent(errc::window_full, "the group takes no more now. The log may say why");
  return not_sent(errc::timed_out, lacks_session ? "this member is still opening its session"
                                                 : "it waits behind earlier commands");
}

void submissions::use(group* to) {
  const std::lock_guard hold(mutex_);
  to_ = to;
  opening_ = in_flight_ = 0;
  begins_anew_ = true;
  for (auto next = waiting_.begin(); next != waiting_.end();) {
    const auto one = next++;
    if (std::exchange(one->second.is_in_flight, false)) one->second.may_have_happened = true;
    send_again(one);
  }
}

submissions::place submissions::land(cookie_t cookie) {
  const auto one = waiting_.find(cookie);
  if (one == waiting_.end()) return one;
  one->second.is_in_flight = false;
  --in_flight_;
  return one;
}

void submissions::settle(cookie_t cookie, verdict told) {
  const std::lock_guard hold(mutex_);
  if (cookie == opening_cookie) session_ = std::exchange(opening_, 0);
  const auto one = land(cookie);
  if (one == waiting_.end()) return;
  const submission& it = one->second;
  if (told.what == verdict::done) return finish(one, std::move(told.result));
  if (told.what == verdict::too_early) return send_again(one);
  if (!it.id && told.what == verdict::too_late)
    return finish(one, error(errc::timed_out, "the command has taken effect, but its result was not kept"));
  if (!it.id) {
    session_ = 0;
    return send_again(one);
  }
  const std::string session = "session " + std::to_string(it.id->session);
  const std::string why = told.what == verdict::no_session
                              ? "there is no " + session + ", or it was forgotten: open another"
                              : session + " has had command " + std::to_string(it.id->number) +
                                    " or a later one, and that result is not kept";
  if (it.may_have_happened) return finish(one, not_known(why));
  finish(one, error(told.what == verdict::no_session ? errc::bad_option : errc::superseded, why));
}

void submissions::take_back(cookie_t cookie, bool may_have_happened) {
  const std::lock_guard hold(mutex_);
  if (cookie == opening_cookie) opening_ = 0;
  const auto one = land(cookie);
  if (one == waiting_.end()) return;
  if (may_have_happened) one->second.may_have_happened = true;
  send_again(one);
}

void submissions::send_again(place one) {
  begins_anew_ = true;
  if (!one->second.then) finish(one, std::string());
}

void submissions::finish(place one, result<std::string> with) {
  if (one->second.then && one->second.is_awaited)
    one->second.then(std::move(with));
  else if (one->second.then)
    due_.push_back({std::move(one->second.then), std::move(with)});
  bytes_ -= one->second.command.size();
  waiting_.erase(one);
}

void submissions::close(const std::string& why) {
  const std::lock_guard hold(mutex_);
  closed_.emplace(errc::closed, why);
  while (!waiting_.empty())
    finish(waiting_.begin(), waiting_.begin()->second.may_have_happened ? not_known(why) : *closed_);
}

void submissions::advance(std::vector<reply>& due) {
  due.clear();
  const std::lock_guard hold(mutex_);
  send_all();
  due.swap(due_);
}

void submissions::send_all() {
  if (to_ == nullptr || awaits_time_ || (begins_anew_ && in_flight_ != 0)) return;
  if (std::exchange(begins_anew_, false)) sent_ = sent_own_ = 0;
  if (sent_ == last_cookie_) return;
  for (auto next = waiting_.upper_bound(sent_); next != waiting_.end();)
    if (!send(next++)) return;
}

bool submissions::send(place one) {
  const cookie_t cookie = one->first;
  submission& it = one->second;
  if (!it.id && it.may_have_happened && it.sent_in != session_) {
    finish(one, not_known("the group has forgotten this member's session"));
    return true;
  }
  if (!it.id && session_ == 0) {
    if (opening_ != 0) return false;
    const std::uint64_t name = draw_session();
    if (broadcast({name}, {}, opening_cookie)) opening_ = name;
    return false;
  }
  const envelope head = it.id ? envelope{it.id->session, it.id->number, 0, it.id->number}
                              : envelope{session_, cookie, sent_own_, waiting_.begin()->first};
  const auto ticket = broadcast(head, it.command, cookie);
  if (!ticket) {
    const bool lacks_memory = ticket.error().code == errc::internal;
    if (ticket.error().code != errc::payload_too_large && !lacks_memory) return false;
    finish(one, it.may_have_happened ? not_known(ticket.error().text) : ticket.error());
    return true;
  }
  it.sent_in = head.session;
  it.is_in_flight = true;
  ++in_flight_;
  sent_ = cookie;
  if (!it.id) sent_own_ = cookie;
  return true;
}

result<ticket_t> submissions::broadcast(const envelope& head, std::string_view command, cookie_t cookie) {
  head.write(head_);
  const std::array parts{std::as_bytes(std::span(head_)), std::as_bytes(std::span(command))};
  return to_->broadcast_gathered(parts, cookie);
}

}  // namespace hauberk::machine
