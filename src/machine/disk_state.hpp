// Keeps the `bookkeeping` in the store of a `disk_state_machine`, as a chain of records (README.md, "A state
// on disk"). A failure of the program is thrown.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "hauberk/service.hpp"
#include "machine/bookkeeping.hpp"

namespace hauberk::machine {

class disk_state {
 public:
  disk_state(disk_state_machine& program, bookkeeping& books) : program_(program), books_(books) {}

  /// False if the program has no records.
  bool load();
  /// After `sessions::apply`.
  void note_command(const envelope& head, std::string_view result);
  [[nodiscard]] bool has_uncommitted_commands() const { return !commands_.empty(); }
  /// The state was replaced, so the next record is a whole one.
  void begin_anew();
  void commit();
  /// Before `sync`: commits if the position has moved.
  void commit_position();
  /// If `syncs_beside_commands`, on any thread.
  void sync() const;
  [[nodiscard]] bool syncs_beside_commands() const { return program_.syncs_beside_commands(); }

 private:
  void take_record(std::string_view record);
  void replay(std::string_view commands);

  disk_state_machine& program_;
  bookkeeping& books_;
  std::string commands_;  ///< since the last record
  recovered_position committed_{};
  std::uint32_t checksum_ = 0;                       ///< of the chain so far
  std::uint64_t whole_bytes_ = 0, later_bytes_ = 0;  ///< of its first record, and of the others
};

}  // namespace hauberk::machine
