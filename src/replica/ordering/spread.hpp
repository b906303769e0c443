// Every sender brings its own payloads to every member.
#pragma once

#include <cstdint>
#include <vector>

#include "replica/output.hpp"

namespace hauberk::replica {

class commits;
class election;
class flow;
class matching;
class relaying;

/// What a `resume` wants besides saying what is here.
enum class asks { nothing, order, payloads };

class spread {
 public:
  spread(member_state& my, output& out, election& election, matching& matching, commits& commits,
         relaying& relaying, flow& flow)
      : my_(my),
        out_(out),
        election_(election),
        matching_(matching),
        commits_(commits),
        relaying_(relaying),
        flow_(flow) {}

  void handle(peer& from, const data& m);
  void handle(peer& from, const resume& m);

  void send_resume(peer& to, asks what);
  /// Sends what the links take.
  void pump();
  /// Asks senders to go back to what was dropped here, once there is room.
  void ask_again();
  /// The chunks of this large broadcast of mine are on their way to a quorum.
  [[nodiscard]] bool is_spread(sequence_t mine) const;
  /// A chunk, or a run of whole payloads, from this point of my broadcasts on; moves the point behind it.
  [[nodiscard]] data make_data(sequence_t& next, std::uint64_t& offset, std::uint32_t chunk_bytes,
                               std::uint32_t run_bytes) const;

 private:
  void pump_to(const std::vector<peer*>& group);
  [[nodiscard]] bool is_full_for(const sender& s, const data& m) const;
  /// For a piece of the broadcast that comes next from `s`.
  [[nodiscard]] bool has_room_for(const sender& s, sequence_t next) const;
  void release_sent();
  [[nodiscard]] const base::buffer& payload_of(sequence_t mine) const;

  member_state& my_;
  output& out_;
  election& election_;
  matching& matching_;
  commits& commits_;
  relaying& relaying_;
  flow& flow_;
};

}  // namespace hauberk::replica
