// Events that wait on disk for an application that is far behind, so that its member goes on receiving
// (README.md, "The spool"). It stands between the staged items of `delivery` and its queue:
//
//   staged → `newest_` → being written → in the file → being read → `oldest_` → the queue
#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "engine/delivery/delivery.hpp"
#include "engine/delivery/page_out.hpp"
#include "engine/delivery/spool_file.hpp"
#include "engine/delivery/spooled_batches.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

/// For the strand. The file has a thread of its own, from the first write on.
class delivery_spool : engine_part {
 public:
  delivery_spool(strand& strand, delivery& delivery, spool_space& space)
      : engine_part(strand), delivery_(delivery), file_(space) {}

  /// Once the strand has ended.
  void stop() {
    if (thread_) thread_->stop();
  }

  /// See `group::set_desynced`.
  void set_desynced(bool is_desynced) { is_desynced_ = is_desynced; }
  [[nodiscard]] bool is_desynced() const { return is_desynced_; }
  /// The group waits until this node has read its own history file.
  void set_reforming(bool is_reforming) { is_reforming_ = is_reforming; }
  void use(replica::flow_policy policy) { policy_ = policy; }

  /// For more staged items.
  [[nodiscard]] delivery::room room_left() const;
  [[nodiscard]] bool has_room() const { return room_left().is_any(); }
  /// In the place of `delivery::publish`.
  [[nodiscard]] bool publish(bool starved);

  /// On the spool's thread: the worker has to write the state file in time.
  void page_out_soon(const replica::page_out& what);
  /// Those that the thread has not begun.
  [[nodiscard]] unsigned page_outs_waiting() const { return page_outs_waiting_; }

  [[nodiscard]] bool is_in_use() const { return is_in_use_; }
  /// Of the events that wait here, in memory or on disk.
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

 private:
  /// How much more may wait here than does now, whatever the application takes.
  [[nodiscard]] std::uint64_t growth_allowed() const;
  void take_staged();
  void fill_queue();
  void deliver(batch events);
  [[nodiscard]] result<void> start_thread();
  void write();
  void handle_written(batch events, const result<void>& how);
  void read();
  void handle_read(result<batch> events);
  void note_full(const std::string& why);

  delivery& delivery_;

  bool is_desynced_ = false, is_reforming_ = false;
  replica::flow_policy policy_ = replica::flow_policy::throttle;

  bool is_in_use_ = false;
  std::uint64_t bytes_ = 0, allowed_bytes_ = 0;
  batch newest_;
  std::uint64_t newest_bytes_ = 0;
  std::uint64_t writing_bytes_ = 0;  ///< of the batch that the thread writes; 0 = there is none
  bool is_reading_ = false;
  std::uint64_t batches_in_file_ = 0;
  std::deque<item> unwritten_;  ///< of the batches in the file, the items that are no messages
  std::optional<batch> oldest_;
  base::time_point writes_again_at_{}, full_told_at_ = base::never;
  bool is_told_ = false;  ///< the log says that it is in use
  std::optional<error> failure_;
  bool has_ended_ = false;  ///< the application was given the failure

  std::atomic<unsigned> page_outs_waiting_{0};

  // Its thread's.
  spool_file file_;
  spooled_batches batches_{file_, settings_.encryption.is_on, pager_of(settings_)};
  std::optional<net::worker> thread_;
};

}  // namespace hauberk::engine
