// The provider that one server has loaded: it comes into the group with the server, and leaves with it.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "hauberk/config.hpp"
#include "hauberk/group.hpp"
#include "wsrep/calls/clients.hpp"
#include "wsrep/certify/sequencer.hpp"
#include "wsrep/folder/galera_cache.hpp"
#include "wsrep/node/node.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/options/settings.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/own_recovery.hpp"
#include "wsrep/sst/copies.hpp"

namespace hauberk::wsrep {

class provider {
 public:
  explicit provider(const abi::start& from, const certify_sizes& sizes = {});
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
  /// The donor's script has ended.
  void end_copy(int code);
  /// Nobody waits for this server, and it is not shown as synced, until it said `resync` as often.
  abi::status desync();
  void resync();
  /// For a handler of crashes.
  void isolate() noexcept;

  [[nodiscard]] const node& inside() const noexcept { return node_; }
  void reset_counters();

 private:
  /// Of a stay. `out` lasts from the end of the last one until the server disconnects.
  enum class stage : std::uint8_t { joining, copying, member, out, over };

  [[nodiscard]] folder_facts gather_facts(const config& how, bool is_bootstrap) const;
  /// At the first `connect`. False: it has logged that the disk refuses.
  [[nodiscard]] bool judge_folder(const config& how, bool is_bootstrap);
  void note_unread_tables(const folder_facts& facts, const data_verdict& verdict);
  void drop_exposed_history() const;
  /// One stay in the group. True: the server has left, and needs a copy.
  bool stay(std::string settings, bool founds, const donor_list& donors, std::atomic<stage>& now);
  /// `here` becomes the position of a copy that it takes.
  host make_hooks(const stays::plan& plan, std::optional<recovered_position>& here);
  /// The certifier's index at the position of the tables; nothing if this server needs the verdicts of
  /// others.
  std::optional<rebuilt_index> rebuild(const history_reader& read, position_t tables, bool is_apart);
  /// Gives up, or ends the process, if the server is told to stop meanwhile.
  abi::status wait_for_connect();
  /// The same from then on, until the server is shown a view or the stay is over.
  void watch_for_stop(const std::atomic<stage>& now);

  const certify_sizes sizes_;
  galera_cache cache_;  // before all that reads the folder: see `settle_change_over`
  std::shared_ptr<void> page_;
  const std::optional<recovered_position> given_;  // `wsrep_start_position`
  own_recovery found_;
  node node_;
  live_options options_;

  mutable os::mutex coming_and_going_;
  bool is_judged_ = false, is_migrated_ = false;
  std::optional<config> at_start_;  // what it connected with
  std::string exposed_history_;     // see `exposed_history_file`
  std::atomic<stage> after_stays_{stage::over};
  std::optional<os::thread> reader_;
  std::atomic<group*> for_signals_{nullptr};
  std::atomic<bool> has_had_applier_{false}, is_connecting_{false};
  std::atomic<const os::wake_word*> paused_by_{nullptr};  // stands for its thread
  std::shared_ptr<void> health_port_;                     // it stays open between two connections

 public:
  // Behind the node, since DDL and copies that are still open use it when they are destroyed.
  clients work{node_};
  copies state{node_, {[this] { return pause() != abi::no_seqno; }, [this] { resume(); }}};
};

}  // namespace hauberk::wsrep
