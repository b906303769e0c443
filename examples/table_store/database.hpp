// The database under the provider: one SQLite file with the rows, their position in the log, and what the
// certification index needs after a restart. Every commit changes all three together, so they fit each other
// after any crash. Failures are thrown.
#pragma once

#include <functional>
#include <iosfwd>
#include <memory>
#include <mutex>

#include "write_set.hpp"

namespace table_store {

struct connection;

/// Reads the database as it was when the reader was made, whatever is committed later. For one thread at a
/// time. Destroy it before the database.
class reader {
 public:
  explicit reader(std::shared_ptr<connection> lent);

  /// That of a new database is `recovered_position{}`.
  [[nodiscard]] hauberk::recovered_position position() const;
  [[nodiscard]] position_t horizon() const;
  /// The write sets after the horizon that have passed certification, in the order of the log.
  void each_certified(const std::function<void(position_t, const key_hashes&)>& visit) const;

  [[nodiscard]] row_value get(const row_id& row) const;
  [[nodiscard]] std::map<std::string, std::string> scan(const std::string& table) const;
  /// Writes all of the above, for `database::restore`.
  void dump(std::ostream& to) const;

 private:
  std::shared_ptr<connection> connection_;
};

/// `read` is for any thread, and the other calls are for one thread at a time.
class database {
 public:
  explicit database(std::string path);

  [[nodiscard]] reader read();

  /// Moves on to the next position. `passed` is null if that changes no rows. It does not wait for the disk,
  /// so a power cut may take the last commits.
  void commit(const hauberk::recovered_position& position, const write_set* passed, position_t horizon);
  /// Waits until all commits are on the disk.
  void sync();
  /// Replaces everything by a dump, or nothing if it throws.
  void restore(std::istream& dump);

 private:
  const std::string path_;
  const std::shared_ptr<connection> connection_;
  std::mutex idle_mutex_;
  std::vector<std::shared_ptr<connection>> idle_;  // of readers that have ended
};

}  // namespace table_store
