#include "tool/node/source.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

namespace hauberk::tool {
namespace {

constexpr std::size_t read_bytes = 256 * 1024;

}  // namespace

line_source::line_source(int file, std::string name, std::uint64_t line_bytes_max)
    : file_(file),
      name_(std::move(name)),
      line_bytes_max_(line_bytes_max),
      buffer_(read_bytes),
      at_end_(file < 0) {}

line_source::~line_source() {
  if (file_ >= 0) ::close(file_);
}

result<batch> line_source::next(const stop& until) {
  while (!until.requested()) {
    if (batch lines = take_lines(); !lines.empty()) return lines;
    if (end_ - begin_ > line_bytes_max_)
      return error{errc::payload_too_large, name_ + ", line " + std::to_string(lines_ + 1) + ": more than " +
                                                std::to_string(line_bytes_max_) +
                                                " bytes (repl.max_ws_size); it and the rest are not sent"};
    if (at_end_) break;
    auto more = read_more(until);
    if (!more) return more.error();
    if (!*more) break;
  }
  return batch{};
}

bool line_source::has_unread() {
  if (begin_ != end_) return true;
  pollfd now = {file_, POLLIN, 0};
  char next = 0;
  return !at_end_ && ::poll(&now, 1, 0) > 0 && ::read(file_, &next, 1) > 0;
}

batch line_source::take_lines() {
  batch lines;
  std::size_t bytes = 0;
  while (lines.size() < batch_payloads_max) {
    const std::string_view text(reinterpret_cast<const char*>(buffer_.data()), end_);
    searched_ = std::min(text.find('\n', searched_), end_);
    if (searched_ == end_) break;
    const std::size_t size = searched_ - begin_;
    if (size > line_bytes_max_ || (!lines.empty() && bytes + size > batch_bytes_max)) break;
    lines.emplace_back(buffer_.data() + begin_, size);
    bytes += size;
    ++lines_;
    begin_ = ++searched_;
  }
  return lines;
}

/// False when waiting was stopped, or somebody woke us.
result<bool> line_source::read_more(const stop& until) {
  if (!until.wait_readable(file_)) return false;
  if (begin_ > 0) {  // a line that was begun moves to the front
    std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
    searched_ -= begin_;
    end_ -= begin_;
    begin_ = 0;
  }
  if (end_ == buffer_.size()) buffer_.resize(buffer_.size() * 2);
  const ssize_t got = ::read(file_, buffer_.data() + end_, buffer_.size() - end_);
  if (got < 0 && errno != EINTR && errno != EAGAIN)
    return error{errc::bad_file, "cannot read " + name_ + ": " + std::strerror(errno)};
  at_end_ = got == 0;
  if (at_end_ && end_ != 0) buffer_[end_++] = std::byte{'\n'};  // the last line lacks its own
  if (got > 0) end_ += static_cast<std::size_t>(got);
  return true;
}

result<batch> generated_source::next(const stop& until) {
  const auto now = std::chrono::steady_clock::now();
  if (made_ == 0) started_ = now;
  std::uint64_t ready = count_ - made_;
  if (rate_ > 0 && ready > 0) {
    const auto due = started_ + std::chrono::nanoseconds(1'000'000'000 * made_ / rate_);
    if (now < due && (!until.wait(std::chrono::ceil<std::chrono::milliseconds>(due - now)) ||
                      std::chrono::steady_clock::now() < due))
      return batch{};  // stopped or woken
    const auto passed = std::chrono::duration<double>(std::chrono::steady_clock::now() - started_).count();
    const auto earned = static_cast<std::uint64_t>(passed * static_cast<double>(rate_)) + 1;
    ready = std::min(ready, std::max<std::uint64_t>(earned, made_ + 1) - made_);
  }
  const std::size_t fitting = std::max<std::size_t>(1, batch_bytes_max / std::max<std::size_t>(size_, 1));
  payloads_.resize(
      static_cast<std::size_t>(std::min<std::uint64_t>({ready, fitting, std::uint64_t{batch_payloads_max}})));
  batch made;
  for (std::string& payload : payloads_) {
    payload = name_ + ' ' + std::to_string(++made_) + ' ';
    payload.resize(size_, '.');
    made.push_back(std::as_bytes(std::span(payload)));
  }
  return made;
}

}  // namespace hauberk::tool
