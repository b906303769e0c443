// This node's part of what the whole group may have in flight. If many members fill a send window each, their
// payloads do not fit into the history window: receivers drop them and fetch them again, and one that falls
// behind is lost. So the members share a quarter of that window, or two send windows if that is more, by what
// each has sent lately.
#pragma once

#include <algorithm>
#include <cstdint>

namespace hauberk::engine {

class send_share {
 public:
  explicit send_share(std::uint64_t history_bytes) : history_bytes_(history_bytes) {}

  void note_delivered(std::uint64_t bytes, bool is_own) {
    all_ += bytes;
    own_ += is_own ? bytes : 0;
    for (; all_ > history_bytes_ / 2; all_ /= 2) own_ /= 2;  // the past fades
  }

  /// An equal part at least, so that a member can begin to send. All parts together are two wholes at most.
  [[nodiscard]] std::uint64_t bytes(std::uint64_t send_window_bytes, std::uint64_t members) const {
    const std::uint64_t whole = std::max(history_bytes_ / 4, 2 * send_window_bytes);
    const double part = all_ == 0 ? 0 : static_cast<double>(own_) / static_cast<double>(all_);
    const auto earned = static_cast<std::uint64_t>(part * static_cast<double>(whole));
    return std::max({earned, whole / std::max<std::uint64_t>(members, 1), std::uint64_t{1}});
  }

 private:
  std::uint64_t history_bytes_, own_ = 0, all_ = 0;
};

}  // namespace hauberk::engine
