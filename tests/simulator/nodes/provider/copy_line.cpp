#include "simulator/nodes/provider/copy_line.hpp"

#include <array>
#include <utility>

#include "simulator/nodes/engine_probe.hpp"
#include "simulator/nodes/provider/server.hpp"
#include "wsrep/sst/tunnel.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;
using simulator::nodes::copy_line;
using simulator::nodes::this_server;

// Lines on the stream. A request for a copy has a zero byte, and no line feed.
constexpr std::string_view begun_word = "begun", whole_word = "whole ";

}  // namespace

bool may_need_ip6(const script_address& /*address*/) { return false; }

tunnel::~tunnel() {
  is_stopping_ = true;
  through_.close("the copy of the state has ended");
  if (reading_.joinable()) reading_.join();
}

// The port is the number of the line, from 1.
result<std::uint16_t> tunnel::listen(
    std::function<void(const std::string&)> /*warn*/) {  // NOLINT(performance-*)
  if (this_server().database()->applied() < simulator::nodes::position_of_copy(through_))
    simulator::nodes::fail(
        "newer_data_stay",
        this_server().name + " lets a joiner give up its data, and has not applied all before");
  this_server().around.lines.emplace_back();
  bytes_ = this_server().around.lines.size();
  return static_cast<std::uint16_t>(bytes_);
}

void tunnel::run() {
  reading_ = std::thread([this] { read_frames(); });
}

void tunnel::read_frames() {
  const bool is_donor = !leads_to_;
  copy_line& line = is_donor ? this_server().around.lines.at(bytes_ - 1) : *this_server().taking;
  bool has_told_begin = false, has_told_end = false;
  std::string unread;
  for (std::array<char, 256> piece{}; !end_;) {
    if (is_donor && line.has_begun && !std::exchange(has_told_begin, true))
      static_cast<void>(tell(std::string(begun_word)));
    if (is_donor && line.copy && !std::exchange(has_told_end, true))
      static_cast<void>(tell(std::string(whole_word) + std::to_string(bytes_)));
    const auto got = through_.read(std::as_writable_bytes(std::span(piece)), 10ms);
    if (!got && got.error().code == errc::timed_out && !is_stopping_) continue;
    if (!got || *got == 0) end_ = got ? error(errc::closed, "the other end has finished") : got.error();
    unread.append(piece.data(), got ? *got : 0);
    for (std::size_t end = 0; (end = unread.find('\n')) != std::string::npos; unread.erase(0, end + 1))
      handle_text(unread.substr(0, end));
  }
  line.has_ended = true;
}

void tunnel::handle_text(std::string text) {
  if (text == begun_word)
    this_server().taking->has_begun = true;
  else if (text.starts_with(whole_word))
    *this_server().taking = this_server().around.lines.at(std::stoul(text.substr(whole_word.size())) - 1);
  else
    text_ = std::move(text);
}

result<void> tunnel::tell(const std::string& text) {
  const std::string line = text + '\n';
  const std::lock_guard in_order(sending_);
  return through_.write(std::as_bytes(std::span(line)));
}

std::optional<std::string> tunnel::take_text() { return std::exchange(text_, std::nullopt); }

std::optional<error> tunnel::ended() const { return end_; }

void tunnel::dismiss_script(std::chrono::milliseconds /*patience*/) const {}

void tunnel::drain(std::chrono::milliseconds patience) {
  if (!end_) static_cast<void>(through_.finish(patience));
}

}  // namespace hauberk::wsrep
