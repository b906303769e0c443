// What came of the last loads of the certificate files: how they looked when they were loaded, and whether
// a load has failed since, which is then tried again by itself. For any thread.
#pragma once

#include <mutex>
#include <string>

namespace hauberk::engine {

class file_record {
 public:
  /// All was good; `look` as `look_at` saw the files before they were read.
  void note_loaded(std::string look);
  /// True when that is news: somebody has asked for this load, or the trouble is another one.
  bool note_failed(const std::string& why, bool is_asked);

  /// The last load failed.
  [[nodiscard]] bool is_owed() const;
  /// As it was at the last load that did not; empty before the first.
  [[nodiscard]] std::string look() const;

 private:
  mutable std::mutex mutex_;
  std::string look_;
  std::string trouble_;  // without its numbers: a clock in it goes on
  bool is_owed_ = false;
};

}  // namespace hauberk::engine
