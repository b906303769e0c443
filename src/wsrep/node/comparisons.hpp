// Serves `hauberk doctor`, which compares the servers. The tool opens a stream to each, with the purpose
// "compare/1 sample NUMBER" or "compare/1 rows NUMBER". Then it finishes its side of one stream, and that
// server sends a note with the number. Every server starts a snapshot at the position of the note, so equal
// servers see equal rows under any load.
//
// The answer has empty lines while the server works, and then those of description.hpp. Two more lines have
// no object: `release`, and `ddl`, which is 1 if DDL may have run since the note.
#pragma once

#include <atomic>
#include <cstdint>
#include <list>
#include <memory>
#include <optional>

#include "hauberk/stream.hpp"
#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

/// For one stay in the group. Only the reader of its events calls the members.
class comparisons {
 public:
  explicit comparisons(node& shell) : node_(shell) {}
  comparisons(const comparisons&) = delete;
  comparisons& operator=(const comparisons&) = delete;
  ~comparisons();

  void serve(stream tool);
  /// The task that has the snapshot started, and passes the note's position. Nothing if no tool waits for it.
  [[nodiscard]] std::optional<task> take_note(std::uint64_t number, position_t at);
  void note_ddl() noexcept { ++ddl_count_; }

 private:
  struct comparison;
  void answer(comparison& request);
  [[nodiscard]] result<std::string> read_snapshot(comparison& request);

  node& node_;
  std::atomic<std::uint64_t> ddl_count_{0};
  struct running {
    std::shared_ptr<comparison> request;
    std::unique_ptr<os::thread> thread;
  };
  std::list<running> running_;
};

}  // namespace hauberk::wsrep
