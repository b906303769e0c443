// Sends the replica's frames to the peers' links. Each is encoded once for all peers, and off the strand
// if compression takes long. Credit goes back to the replica when bulk was written.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <thread>
#include <utility>
#include <vector>

#include "engine/inbox.hpp"
#include "engine/links/links.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class sending : engine_part {
 public:
  /// `run_again` asks for another run of the strand.
  sending(strand& strand, links& links, std::function<void()> run_again)
      : engine_part(strand), links_(links), run_again_(std::move(run_again)) {}

  /// The transport's threads. False: the strand has to be told.
  bool note_written(const link_written& one);

  // The strand.

  void use(const wire::compression& compression) { compression_ = compression; }
  void send(const replica::send& one);
  /// What is small is written meanwhile, by this very thread.
  void send_queued();
  /// Returns the credit that this gives back to the replica.
  std::uint64_t take_credit(const link_written& one);

 private:
  [[nodiscard]] bool is_packed_later(const replica::envelope& message) const;
  void pack_later(const replica::send& one);

  links& links_;
  const std::function<void()> run_again_;
  wire::compression compression_;   // in force
  std::size_t frames_packing_ = 0;  // beside the strand

  std::atomic<std::thread::id> sender_;  // the thread that runs the strand, while it hands frames to links
  std::vector<link_written> written_;    // by that thread itself
};

}  // namespace hauberk::engine
