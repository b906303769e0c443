// A server's handle on its group: the machine's replica in the place of the engine. group.cpp defines with it
// what the provider calls of `hauberk::group`.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <stop_token>
#include <variant>
#include <vector>

#include "hauberk/group.hpp"
#include "simulator/machine.hpp"
#include "simulator/provider/machine/copy_line.hpp"

namespace hauberk::simulator::provider {

class membership {
 public:
  /// Starts the replica.
  membership(config its_options, std::stop_token stop, start_mode how);
  membership(const membership&) = delete;
  membership& operator=(const membership&) = delete;
  ~membership();

  const config options;
  /// See `group::watch_progress`.
  std::function<application_progress()> progress = [] { return application_progress{0, false}; };

  /// Until `group::join` would return.
  result<void> wait_for_entry();
  /// A joiner asks this server's provider for a copy.
  void offer(copy_line& line, const std::optional<recovered_position>& has);
  [[nodiscard]] bool is_giving() const { return giving_ != nullptr && !giving_->has_ended(); }

  result<ticket_t> broadcast(std::span<const std::byte> payload, cookie_t cookie);
  std::optional<event> receive();
  void call_when_receivable(std::function<void()> then);
  result<void> wait_primary(duration timeout);
  result<position_t> fence(duration timeout);
  result<void> begin_leaving();
  result<void> leave(duration timeout);
  result<void> force_half();
  result<void> set_own_weight(std::uint8_t weight);

  [[nodiscard]] bool is_closed() const { return is_closed_; }
  /// Nothing if it takes calls and has a quorum.
  [[nodiscard]] std::optional<error> refusal() const;
  [[nodiscard]] std::optional<view> current_view() const;
  [[nodiscard]] std::vector<link_row> links() const;
  [[nodiscard]] position_t committed() const;
  [[nodiscard]] bool steps_back() const { return !end_ && home_.core()->current().steps_back; }

 private:
  struct request {
    copy_line* line;
    recovered_position at;
    std::optional<recovered_position> has;
  };

  [[nodiscard]] bool is_primary() const { return !end_ && home_.core()->current().primary; }
  void take(const replica::event& one);
  void push(std::variant<replica::event, request> one);
  event translate(const replica::event& one);

  process& process_ = process::current();
  machine& home_;
  const std::stop_token stop_;
  const std::stop_callback<std::function<void()>> on_stop_{stop_, [this] { process_.wake(this); }};
  std::deque<std::variant<replica::event, request>> events_;
  replica::event received_;  // keeps its payload
  std::string sender_;       // of that
  std::function<void()> when_receivable_;
  int calls_ = 0;                  // of such functions, that have not returned
  std::vector<cookie_t> cookies_;  // by ticket, from 1
  std::uint64_t fences_ = 0;
  std::map<std::uint64_t, position_t> answers_;
  std::optional<view> view_;
  std::optional<replica::farewell_event> end_;
  copy_line* giving_ = nullptr;
  bool was_primary_ = false, has_seen_view_ = false, is_leaving_ = false, is_closed_ = false;
};

}  // namespace hauberk::simulator::provider
