// The strand. Each run takes everything that has happened since the last one (frames of all links, broadcasts
// of all threads, time), reads the clock once, feeds mesh and replica, and carries out what they answer.
// Nobody else in the process reads a clock. The strand never waits for the application: a slow one gets its
// events later, and the group gets its heartbeats in time.
//
// Each concern is a part with its own state, in a header of its own. This class owns them, and passes on
// between them. `engine` adds the calls of the application's threads.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "engine/broadcasts/own_broadcasts.hpp"
#include "engine/broadcasts/ticket_ends.hpp"
#include "engine/calls/changes.hpp"
#include "engine/calls/fences.hpp"
#include "engine/calls/flapping.hpp"
#include "engine/calls/waits.hpp"
#include "engine/certificates/anchor_proposals.hpp"
#include "engine/certificates/certificate_files.hpp"
#include "engine/certificates/revocations.hpp"
#include "engine/delivery/delivery.hpp"
#include "engine/delivery/delivery_spool.hpp"
#include "engine/founding.hpp"
#include "engine/history_file/history_file.hpp"
#include "engine/history_file/history_guests.hpp"
#include "engine/history_file/history_transfer.hpp"
#include "engine/housekeeping.hpp"
#include "engine/inbox.hpp"
#include "engine/links/connections.hpp"
#include "engine/links/greetings.hpp"
#include "engine/links/link_log.hpp"
#include "engine/links/links.hpp"
#include "engine/links/roster.hpp"
#include "engine/links/sending.hpp"
#include "engine/links/visitors.hpp"
#include "engine/policy/durability_proposal.hpp"
#include "engine/policy/policy_steps.hpp"
#include "engine/policy/timing_proposal.hpp"
#include "engine/ram_disks.hpp"
#include "engine/reminders.hpp"
#include "engine/state_file/kept_state.hpp"
#include "engine/status/activity.hpp"
#include "engine/status/disputes.hpp"
#include "engine/status/matrix.hpp"
#include "engine/status/numbers.hpp"
#include "engine/status/round_trips.hpp"
#include "engine/status/self_report.hpp"
#include "engine/streams/state_copies.hpp"
#include "engine/streams/stream_links.hpp"
#include "startup/rules.hpp"

namespace hauberk::engine {

class core : private net::handler {
 public:
  /// `of` is completed by `start`.
  explicit core(settings of);
  core(const core&) = delete;
  core& operator=(const core&) = delete;
  ~core() override = default;

 protected:
  /// Reads the files, binds the port, and begins to bootstrap or join in the background. Errors: see
  /// `engine::start`.
  result<void> start();
  /// Ends the transport's threads.
  void stop() {
    past_.own.stop();
    if (transport_) transport_->stop();  // else the start has failed before there was one
    spool_.stop();
  }

  // Any thread.

  /// There is something to do for the strand.
  void wake();
  /// As if by a crash: no word to the others, and what they make of our broadcasts stays unknown here.
  void abandon(errc reason = errc::timed_out,
               std::string why = "the group did not let this node leave in time");
  void set_isolated(bool wanted);

  // The transport's threads.
  void on_up(net::connection_id id, bool dialled, std::string remote, link::up peer) override;
  void on_messages(net::connection_id id, std::vector<wire::message> batch) override;
  void after_messages(net::follow_up how) override;
  void on_written(net::connection_id id, std::size_t bulk_bytes) override;
  void on_worn(net::connection_id id) override;
  void on_down(net::connection_id id, std::uint64_t dial, link::down why) override;
  void on_dial_failed(std::uint64_t dial, net::dial_failure why, std::string text) override;
  void tell(input one);

  /// Whether there is one.
  [[nodiscard]] result<bool> open_history_file();
  [[nodiscard]] position_t position_of_last_run() const;
  [[nodiscard]] startup::file_facts facts_of_file() const;
  [[nodiscard]] startup::facts facts_of_start(const std::optional<recovered_position>& on_file) const;
  /// Before this node begins a new history. Returns the last position that was delivered.
  position_t deliver_own_file(position_t upto);

  // The strand: one run of it (run.cpp).
  void begin(const std::optional<recovered_position>& on_file);
  void run();
  void handle(link_up& one);
  void handle(link_messages& one);
  void handle(link_written& one) { sending_.take_credit(one); }
  static void handle(const task& one) { one(); }
  static void handle(const commit_step& one) { one.run(); }
  void handle_down(net::connection_id id, std::uint64_t dial, const link::down& end);
  void handle_dial_failed(std::uint64_t dial, net::dial_failure why, const std::string& text);
  /// This run has only moved commits on so far, and the replica needs no more than that.
  [[nodiscard]] bool is_calm() const { return housekeeping_.is_short_run() && strand_.replica->is_calm(); }
  void keep_house();
  void name_members();
  void note_address(replica::join& asks) const;
  void tell_links();
  void add_measurements(mesh::link_report& row);
  void publish();
  void publish_state();
  void set_alarm();
  void give_up(errc reason, const std::string& why);
  void end_stay(const replica::farewell_event& why);

  // What mesh and replica want done (effects.cpp).
  void settle();
  void advance();
  bool drain_mesh();
  void drain_replica();
  void carry_out(mesh::dial& one);
  void carry_out(mesh::close_link& one);
  void carry_out(mesh::peer_up& one);
  void carry_out(mesh::peer_down& one);
  void carry_out(mesh::peer_refused& one) { strand_.replica->handle_refused(strand_.now, one.process); }
  void carry_out(mesh::tell& one);
  void carry_out(replica::send& one) { sending_.send(one); }
  void carry_out(replica::drop_link& one);
  void carry_out(replica::forget_peer& one);
  void carry_out(replica::persist& one);
  void note_recorded(std::uint64_t number, base::duration took, const result<void>& how);
  void carry_out(replica::apply_policy& one) { policy_.follow(std::move(one.what)); }
  void carry_out(replica::bring_history& one);
  void carry_out(replica::label_file& one) { past_.own.relabel(one); }
  void carry_out(replica::copy_file& one);
  void carry_out(replica::page_out& one);
  /// Why this node cannot be a member of a durable group; empty if it can.
  [[nodiscard]] std::string obstacle_to_durability() const;
  /// Nothing is in the way of durability, and the history file works if this node needs one.
  [[nodiscard]] bool can_keep_commits() const;

  // Where history goes that is brought here (start.cpp).
  past_sink sink_of_replica();
  past_sink sink_of_file();

  // What the application is told (events.cpp).
  std::size_t pull_events();
  void offer(item one);
  void deliver(replica::view_event& one);
  void deliver(replica::policy_event& one);
  void deliver(replica::message_event& one);
  void deliver(replica::message_run& run);
  void deliver(replica::filler_event& one);
  void deliver(replica::outcome_event& one);
  void deliver(replica::fence_event& one) { fences_.answer(one.id, one.position); }
  void deliver(replica::change_event& one);
  void deliver(replica::farewell_event& one);
  void learn_names(const replica::seat_id& sender);
  void evict_flapping(const replica::view& now);

  // What follows when options, certificates or the group's policy change (tuning.cpp).
  [[nodiscard]] replica::settings replication() const;
  /// Goes by those of these settings that a node may change for itself.
  void use(const settings& wanted);
  void use_timing();
  void report_ram_disks();
  void use_policies();
  void enter_policy();
  void use_certificates(std::uint64_t number);

  settings settings_;  // constant once this has started
  guard guard_{settings_};
  net::worker worker_{settings_.sockets.threads, "hauberk-work"};
  strand strand_{settings_, guard_, worker_};

  // The application's threads use these, too.
  waits waits_{settings_};
  submissions submissions_;
  delivery delivery_{settings::delivery_entries_max, settings_.delivery_bytes_max};
  ticket_ends ticket_ends_;
  fences fences_{strand_};
  numbers numbers_{strand_};

  inbox inbox_;
  std::atomic<bool> awake_{true};  // a run is posted; true until `begin`, so that nothing runs before it
  std::vector<input> inputs_;      // of this run
  base::time_point alarm_ = base::never;
  housekeeping housekeeping_;
  bool ignores_split_brain_ = settings_.ignores_split_brain;  // as it is now
  replica::settings tuned_ = settings_.replication;           // as this node is tuned: see `replication`

  changes changes_{strand_};
  kept_state kept_;
  founding founding_{strand_};
  certificate_files files_;
  anchor_proposals anchors_{strand_, changes_, files_};
  timing_proposal timing_{strand_, changes_};
  durability_proposal durability_{strand_, changes_};
  policy_steps policy_;
  roster roster_{settings_};
  greetings greetings_{strand_, submissions_, roster_};

  links links_;
  sending sending_;
  connections connections_;
  link_log link_log_{strand_, numbers_};
  reminders reminders_{strand_};
  revocations revocations_{strand_, links_, connections_.certificates(), link_log_, changes_};
  matrix matrix_;
  round_trips round_trips_;
  disputes disputes_;
  flapping flapping_{settings_.losses_max};
  own_broadcasts broadcasts_{strand_, submissions_, delivery_, settings_.replication.window_bytes};
  stream_links streams_;
  spool_space spool_space_{settings_.history_file, settings_.history_bytes, settings_.spool_bytes};
  delivery_spool spool_{strand_, delivery_, spool_space_};
  struct {
    history_file own;
    history_guests guests;
    history_transfer to_replica, to_file;
  } past_;
  state_copies copies_{strand_, waits_, streams_, past_.own};
  activity activity_{strand_, streams_.table(), past_.to_replica, past_.to_file};
  self_report report_{strand_, numbers_, links_, spool_, roster_, activity_};
  visitors visitors_{strand_, changes_, matrix_, report_, founding_, roster_, files_, greetings_};

  std::vector<ram_disk_use> ram_disks_;  // they matter while the group is durable
  std::string obstacle_to_keeping_;      // empty at an observer
  replica::view_ptr named_;              // whose members the mesh knows by name
  std::function<application_progress()> ask_progress_;
  bool is_leaving_ = false;  // the application wants it, and the replica has not heard yet
  bool is_ended_ = false;    // the farewell was delivered
  bool lacks_room_ = false;  // there may be more events, and no room for them when last looked
  bool has_new_troubles_ = true;
  recovered_position last_message_of_state_{};
  bool has_keepers_file_ = false, has_unread_file_ = false;  // at the start, and constant since

  std::unique_ptr<net::transport> transport_;  // last: its threads end before anything else does
};

}  // namespace hauberk::engine
