// The replication provider of the table store: all that stands between its clients, its database and the
// group. docs/building-a-provider.md explains it step by step.
//
// A transaction runs at one node, reads the database as it was when the transaction began, and takes no
// locks. To commit, the node broadcasts its write set. All nodes certify all write sets in the order of the
// log, so they agree that the first of two conflicting transactions commits.
#pragma once

#include <hauberk/hauberk.hpp>

#include <condition_variable>
#include <mutex>
#include <stop_token>

#include "database.hpp"

namespace table_store {

class membership;

enum class commit_result {
  committed,  ///< it is on the disks of a quorum, and visible at this node
  conflict,   ///< it has failed certification, and has no effect at any node
  refused,    ///< it is not in the log and never will be, as when this node has no quorum
  unknown,    ///< it may have committed, or may still
};

/// For one thread at a time. To roll it back, destroy it.
class transaction {
 public:
  transaction(reader rows, std::weak_ptr<membership> member);

  [[nodiscard]] row_value get(const row_id& row);
  [[nodiscard]] std::map<std::string, std::string> scan(const std::string& table);
  /// Without a value it deletes the row.
  void put(const row_id& row, row_value value);
  [[nodiscard]] commit_result commit() &&;

 private:
  reader rows_;
  std::weak_ptr<membership> member_;  // a snapshot after a farewell may replace what `rows_` has seen
  write_set write_set_;
};

class provider {
 public:
  explicit provider(database& data) : database_(data) {}

  /// Keeps this node in the group until `stop`. An error says why it cannot be a member.
  hauberk::result<void> run(hauberk::config options, const std::stop_token& stop);

  /// For any thread. The transaction sees all commits that any node has acknowledged before this call.
  hauberk::result<transaction> begin();

 private:
  hauberk::result<hauberk::group> join(const hauberk::config& options, const std::stop_token& stop);
  hauberk::farewell serve(hauberk::group& group, const std::stop_token& stop);
  void publish(std::shared_ptr<membership> member);

  database& database_;
  std::mutex mutex_;
  std::condition_variable joined_;
  std::shared_ptr<membership> member_;  // null while this node joins
};

}  // namespace table_store
