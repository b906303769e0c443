// The provider that one server has loaded: it comes into the group with the server, and leaves with it.
#pragma once

#include <atomic>
#include <chrono>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "hauberk/config.hpp"
#include "hauberk/group.hpp"
#include "wsrep/calls/clients.hpp"
#include "wsrep/certify/replay.hpp"
#include "wsrep/folder/galera_cache.hpp"
#include "wsrep/folder/mapped_file.hpp"
#include "wsrep/node/node.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/options/settings.hpp"
#include "wsrep/sst/copies.hpp"

namespace hauberk::wsrep {

class provider {
 public:
  explicit provider(const abi::start& from);
  provider(const provider&) = delete;
  provider& operator=(const provider&) = delete;
  ~provider();

  /// Returns once this server is in the group, or is about to get a copy of the state.
  abi::status connect(const cluster_address& to, donor_list donors);
  /// Returns once the group knows that it has left; its appliers show the server the last view.
  abi::status disconnect();
  /// The same, and waits for the appliers. False: some are still in the server, and come back here.
  bool end(std::chrono::milliseconds patience);
  /// Works as one of the server's appliers.
  abi::status serve(void* applier);

  abi::status set_options(std::string_view assignments);
  [[nodiscard]] std::string options() const;
  /// The value in force; empty where there is none.
  [[nodiscard]] std::string option(const std::string& key) const;

  /// See `clients::wait_for`; less than 0 seconds: as the options say.
  abi::status wait_for(const abi::gtid* upto, int seconds, abi::gtid* at);

  /// Nothing is applied or committed from the returned position on until `resume`.
  abi::seqno pause();
  void resume();
  /// Nobody waits for this server, and it is not shown as synced, until it said `resync` as often.
  abi::status desync();
  void resync();
  /// For a handler of crashes.
  void isolate() noexcept;

  clients work{node_};
  copies state{node_, {[this] { return pause() != abi::no_seqno; }, [this] { resume(); }}};
  [[nodiscard]] const node& inside() const noexcept { return node_; }
  void reset_counters();

 private:
  enum class entry : std::uint8_t { joining, founding, by_copy };
  /// One stay in the group, which it joins with these data. True: it has left, and needs a copy.
  bool run(const std::string& settings, entry way, std::optional<recovered_position> here,
           const donor_list& donors);
  /// The certifier's index at the position of the tables; nothing if this server needs the verdicts of
  /// others.
  std::optional<rebuilt_index> rebuild(const history_reader& read, position_t tables);
  /// Gives up, or ends the process, if the server is told to stop meanwhile.
  abi::status wait_for_connect(std::future<abi::status> answer);
  /// Has `connect` return, if it has not.
  void end_connect(abi::status how);
  void give_up(const error& why, bool founds);
  /// Somebody says that it may begin a new cluster.
  [[nodiscard]] bool is_chosen();
  /// The server ran with Galera until now: its group goes on, and what this provider knew of one is over.
  result<void> take_over(const config& how, bool founds, host& hooks);

  mapped_file page_;
  node node_;
  live_options options_;
  galera_cache cache_;
  bool comes_from_galera_ = false;

  mutable std::mutex coming_and_going_;
  std::optional<config> at_start_;                      // what it connected with
  std::optional<std::promise<abi::status>> connected_;  // while `connect` waits for the reader
  std::stop_source stop_;
  std::thread reader_;
  std::atomic<group*> for_signals_{nullptr};
  std::atomic<int> appliers_{0};
};

}  // namespace hauberk::wsrep
