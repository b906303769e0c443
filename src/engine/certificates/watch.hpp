// Looks at a few files once a second, on a thread of its own. It reports them when they have changed and then
// stayed the same for one more look, since several files are rarely replaced in one moment.
#pragma once

#include <chrono>
#include <functional>
#include <future>
#include <string>
#include <vector>

#include "net/threads.hpp"

namespace hauberk::engine {

/// Changes whenever one of the files is replaced, by a rename or in place; symbolic links are followed.
[[nodiscard]] std::string state_of(const std::vector<std::string>& files);

class file_watch {
 public:
  /// `changed` is called on the watch's thread, and must not destroy it. `seen` is what `state_of` said when
  /// the files were loaded last; empty: that they are as they are now.
  file_watch(const std::vector<std::string>& files, const std::function<void()>& changed,
             std::chrono::milliseconds period = std::chrono::seconds(1), const net::thread_source& from = {},
             std::string seen = {});
  file_watch(const file_watch&) = delete;
  file_watch& operator=(const file_watch&) = delete;
  /// Waits for a call of `changed` that is under way.
  ~file_watch() { ending_.set_value(); }

 private:
  std::promise<void> ending_;
  net::thread thread_;
};

}  // namespace hauberk::engine
