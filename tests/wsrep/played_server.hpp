// A database server, played: it calls the provider, and answers its calls, in the order and from the threads
// that MariaDB does so. What it checks by itself: commits come in the order of the stream, what is applied
// finds the rows as they were at its own server, and no two that are applied ever want the same row.
#pragma once

#include <array>
#include <atomic>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "rows.hpp"

namespace hauberk::test {

/// Warnings and errors in the logs of all played servers since the last call.
std::vector<std::string> take_complaints();

class played_server {
 public:
  played_server(std::string name, std::string folder, std::string options);
  played_server(const played_server&) = delete;
  played_server& operator=(const played_server&) = delete;
  ~played_server();

  // ---- its life ----

  /// `recovered`: what the server was told by --wsrep_start_position.
  void load(const abi::gtid* recovered = nullptr);
  abi::status connect(const std::string& address, bool founds, const std::string& donors = {});
  /// Both, and its appliers; true once it is synced.
  bool start(const std::string& address, bool founds, const abi::gtid* recovered = nullptr,
             const std::string& donors = {});
  void start_appliers(int count);
  /// Leaves the cluster; what its appliers were answered last.
  std::vector<abi::status> disconnect();
  void join_appliers();
  void unload();
  void stop();

  // ---- what it was shown ----

  struct shown_view {
    abi::gtid at{};
    abi::view_status status = abi::disconnected;
    int members = 0, own_index = 0;
  };
  [[nodiscard]] std::vector<shown_view> views() const;
  bool wait_view(abi::view_status status, int members);
  bool wait_synced();
  bool wait_row(std::uint32_t which, std::int64_t value);
  [[nodiscard]] std::int64_t stat(const std::string& name);
  /// All of them, as `SHOW STATUS` prints them.
  [[nodiscard]] std::map<std::string, std::string> stats();

  // ---- what it has ----

  [[nodiscard]] contents state() const;
  /// As a crash leaves it that lost what was not on its disk.
  void go_back_to(const contents& then);
  [[nodiscard]] std::int64_t row(std::uint32_t which) const;
  /// Every transaction that was committed here, by position.
  [[nodiscard]] std::map<abi::seqno, std::string> journal() const;
  void set_row(std::uint32_t which, std::int64_t value);  ///< behind everybody's back
  void add_table(const std::string& name);                ///< the same

  /// Runs a statement alone: "create NAME" (fails where it is there), or "add N" to all rows.
  abi::status run_alone(const std::string& statement);
  /// Takes the locks of a client's transaction, as KILL does; false: too late.
  bool kill(const holder& victim);

  static constexpr std::uint32_t rows_max = 16;  // all of them are there from the beginning
  std::string name;
  std::string sst_method = "played";
  abi::provider provider{};
  std::function<void()> before_pause;            ///< called by a donor's script
  std::function<void(abi::seqno)> before_apply;  ///< called by appliers, without locks
  std::atomic<bool> refuses_rows{false};         ///< a whole transaction cannot be applied: a duplicate key
  std::atomic<int> copies_taken{0}, copies_given{0};
  std::atomic<int> appliers_to_end{0};  ///< so many end after their next transaction

 private:
  friend class session;
  struct applier {
    played_server* at;
    std::thread thread;
    std::optional<abi::status> end;
    std::string parts{};  ///< of a transaction that is replayed: what was sent before its last part
  };
  using server_id = std::array<std::uint8_t, 16>;
  using stream_id = std::pair<server_id, std::uint64_t>;

  int apply(const applier& by, const abi::handle& which, std::uint32_t flags, const std::string& text,
            const abi::meta& about);
  int apply_alone(const abi::handle& which, const std::string& statement, const abi::meta& about);
  /// Takes its turn, and notes the position without changing a row.
  abi::status skip(const abi::handle& which, const abi::meta& about, const std::string& error);
  int show(const abi::view& now);
  void drop_parts(const abi::view& now);
  void give_copy(const std::string& joiner, const abi::gtid& at);
  void take_copy(const contents& copy, const abi::id& history);

  // With the lock:
  void take(std::unique_lock<std::mutex>& hold, holder& by, std::uint32_t row);
  bool force(holder& victim, abi::seqno by);
  void take_back(holder& of);
  void free_rows(holder& of);
  void commit(holder& by, abi::seqno at, const std::string& text);
  std::string execute_alone(std::unique_lock<std::mutex>& hold, abi::seqno at, const std::string& statement);

  std::string folder_, options_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  contents has_;
  std::map<std::uint32_t, holder*> owners_;
  std::map<stream_id, std::unique_ptr<holder>> streams_;
  std::map<abi::seqno, std::string> journal_;
  std::vector<shown_view> views_;
  std::set<server_id> members_;  // of the last primary view
  std::vector<std::unique_ptr<applier>> appliers_;
  std::vector<std::thread> scripts_;
  int forced_ = 0;     // transactions that are being applied
  int replaying_ = 0;  // nobody sends anything while one has to be replayed: its locks are gone
  int closings_ = 0;   // how often it has closed all connections of clients
  bool is_alone_ = false;
  bool is_synced_ = false;
  bool is_shown_ = false;  // a primary view, since it has connected
  bool is_loaded_ = false;
  std::uint64_t next_id_ = 1;
};

/// What a client is told. Unknown: an error that says so, or its connection ends.
enum class ending { committed, deadlock, unknown };

/// A client's transaction, as a whole or step by step.
class session {
 public:
  explicit session(played_server& at);
  session(const session&) = delete;
  session& operator=(const session&) = delete;
  ~session();

  /// Waits for the row's lock; false: it was aborted and has to roll back.
  bool add(std::uint32_t row, std::int64_t amount);
  /// All that is left to do.
  ending commit(std::uint32_t flags = abi::begins | abi::ends);

  abi::status certify(std::uint32_t flags = abi::begins | abi::ends);
  abi::status enter();
  void finish();
  ending replay();
  void roll_back();
  /// Sends what was done so far, and goes on; false: it has to roll back.
  bool send_part();

  [[nodiscard]] holder& inside() { return me_; }
  [[nodiscard]] const abi::meta& about() const { return about_; }

 private:
  bool must_abort();
  void release();
  /// A deadlock, if its connection is still there.
  ending refusal();

  played_server& at_;
  holder me_;
  abi::handle handle_{};
  abi::meta about_{};
  std::vector<change> changes_;
  std::string parts_, sent_;
  int closings_ = 0;
  bool is_over_ = false;
};

/// Adds to the row until that is committed; how often it was refused. -1: unknown how it ended.
int add_surely(played_server& at, std::uint32_t row, std::int64_t amount);

}  // namespace hauberk::test
