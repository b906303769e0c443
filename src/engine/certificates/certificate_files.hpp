// The certificate files of this node. They are loaded again on request, when they change, and every minute
// after a failure. If new files are bad, the old certificates stay in force.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "engine/broadcasts/submissions.hpp"
#include "engine/certificates/watch.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

/// What came of the last loads: how the files looked when they were loaded, and whether a load has failed
/// since. For any thread.
class file_record {
 public:
  /// All was good; `look` as `state_of` saw the files before they were read.
  void note_loaded(std::string look) {
    const std::lock_guard hold(mutex_);
    look_ = std::move(look);
    trouble_.reset();
  }
  /// True when that is news: somebody has asked for this load, or the trouble is another one.
  bool note_failed(std::string why, bool is_asked) {
    std::erase_if(why, [](char one) { return one >= '0' && one <= '9'; });
    const std::lock_guard hold(mutex_);
    return std::exchange(trouble_, why) != why || is_asked;
  }
  /// The last load failed.
  [[nodiscard]] bool is_owed() const {
    const std::lock_guard hold(mutex_);
    return trouble_.has_value();
  }
  /// As it was at the last load that did not; empty before the first.
  [[nodiscard]] std::string look() const {
    const std::lock_guard hold(mutex_);
    return look_;
  }

 private:
  mutable std::mutex mutex_;
  std::string look_;
  std::optional<std::string> trouble_;  // without its numbers: a clock in it goes on
};

class certificate_files : engine_part {
 public:
  /// Both are called on the strand: `loaded` when certificates are in force that were loaded again, `looked`
  /// when the files were looked at without anybody's asking, with whether they were loaded.
  certificate_files(strand& strand, const submissions& submissions,
                    std::function<void(std::uint64_t number)> loaded, std::function<void(bool)> looked)
      : engine_part(strand),
        submissions_(submissions),
        loaded_(std::move(loaded)),
        looked_(std::move(looked)) {}

  // Any thread.

  /// The files are about to be loaded for the first time.
  void begin() { record_.note_loaded(state_of(guard_.files())); }
  /// Errors: refused in a plaintext group; as `guard::reload`. What other trust anchors come to is left to
  /// the caller.
  result<guard::reloaded> load(bool is_asked);
  /// One step of `hauberk rotate --leaves`, or a trial of it; on the worker's thread. The answer is for
  /// people.
  result<std::string> load_for_visitor(bool is_trial);
  /// From the next load on.
  void set_file(std::string tls::settings::*which, std::string path);
  /// Loads them whenever one changes, or no longer. Errors: refused in a plaintext group.
  result<void> watch(bool wanted);
  /// It may wait for a load, so it is not for the strand.
  [[nodiscard]] bool is_watching();
  [[nodiscard]] std::uint64_t loads() const { return loads_; }
  [[nodiscard]] std::uint64_t failures() const { return failures_; }

  // The strand.

  void handle_time();
  [[nodiscard]] base::time_point next_deadline() const { return retry_at_; }

 private:
  void load_what_changed();
  void note_refused(std::int64_t begins);
  void begin_watch(std::string seen);

  const submissions& submissions_;
  const std::function<void(std::uint64_t)> loaded_;
  const std::function<void(bool)> looked_;

  file_record record_;
  std::atomic<std::uint64_t> loads_{0}, failures_{0};
  base::time_point retry_at_ = base::never;  // the strand's: to load what could not be loaded

  std::mutex watch_mutex_;
  std::optional<file_watch> watch_;
};

}  // namespace hauberk::engine
