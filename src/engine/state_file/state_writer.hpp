// Writes the state file on the worker's thread: a slow disk must not hold up the strand.
#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "engine/state_file/state_file.hpp"
#include "net/worker.hpp"

namespace hauberk::engine {

class state_writer {
 public:
  /// On the worker's thread, after each write: the number of what is on the disk now, or why it is not.
  using told_t = std::function<void(std::uint64_t number, const result<void>& how)>;

  /// `worker` stops before this ends.
  state_writer(state_file file, net::worker& worker, told_t told)
      : file_(std::move(file)), told_(std::move(told)), worker_(worker) {}
  state_writer(const state_writer&) = delete;
  state_writer& operator=(const state_writer&) = delete;
  /// Writes what still waits.
  ~state_writer();

  [[nodiscard]] const std::string& path() const { return file_.path(); }
  /// Soon. Of several that wait the newest alone is written: each says all that those before it say.
  void save(std::uint64_t number, saved_state what);
  /// On the disk when this returns; nobody is told. Errors: see `state_file::save`.
  result<void> save_now(const saved_state& what);

 private:
  struct save_of {
    std::uint64_t number;
    saved_state what;
  };
  [[nodiscard]] std::optional<save_of> take_next();
  void write_next();

  std::mutex disk_;  ///< for as long as a write lasts; before `queue_`
  state_file file_;
  std::mutex queue_;
  std::optional<save_of> next_;
  const told_t told_;
  net::worker& worker_;
};

}  // namespace hauberk::engine
