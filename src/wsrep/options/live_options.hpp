// wsrep_provider_options while the server runs: most are the group's, some are this provider's, and those
// that only Galera knows are kept as they were set, since tools write back the whole line that they have
// read.
#pragma once

#include <atomic>
#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "hauberk/group.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

/// `key = value; key=value`, in order.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> split_options(std::string_view text);

/// Such as PT1M30S, 500ms, or 30 for seconds; at most a day. Nothing where it is none.
[[nodiscard]] std::optional<std::chrono::milliseconds> duration_of(std::string_view text);

/// Yes, true, on or 1, in capitals or not.
[[nodiscard]] bool is_true(std::string_view text);

/// The value in force; empty where there is none.
[[nodiscard]] std::string option_of(const group& in, std::string_view key);

class live_options {
 public:
  /// `at_start`: the server's line, shown until more is known.
  explicit live_options(std::string_view at_start);

  /// What the group will go by: shown until it is there.
  void expect(std::string of_group);
  /// All that differ from what is in force; none if one is refused.
  result<void> set(std::string_view assignments, group& in);
  /// `key = value; key = value; `
  [[nodiscard]] std::string text(const group* in) const;
  /// Lines for a later connection: what was set here, and protects the cluster or its readers.
  [[nodiscard]] std::string lasting() const;
  /// Of an option that is not the group's; empty where nobody has set it.
  [[nodiscard]] std::string own(const std::string& key) const;

  /// How long a read waits for what was committed before it, where the server does not say.
  [[nodiscard]] std::chrono::milliseconds read_timeout() const;
  /// `cert.optimistic_pa`, for each transaction.
  [[nodiscard]] bool is_optimistic() const noexcept { return is_optimistic_; }
  void set_optimistic(bool is_so) noexcept { is_optimistic_ = is_so; }

 private:
  mutable os::mutex mutex_;
  std::map<std::string, std::string> own_;  // not the group's
  std::map<std::string, std::string> lasting_;
  std::string at_start_;
  std::string expected_;  // of the group, before it is there
  std::atomic<bool> is_optimistic_{true};
};

}  // namespace hauberk::wsrep
