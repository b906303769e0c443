// The processes that a member has a link or a way to, with what all parts need to know about them: who they
// are, whether they live, and how they are reached. What only one part needs, that part keeps
// (peer_data.hpp).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "replica/replica.hpp"

namespace hauberk::replica {

using base::duration;

/// What is known about a process and does not change with a new link.
struct known_process {
  // Written by `peer_table`.
  uuid process;
  std::string name;
  std::optional<std::uint8_t> segment;  ///< nothing = it never had a link with me
  std::uint32_t seat = 0;               ///< its newest seat number; 0 = not known
  std::uint32_t slot = 0;               ///< no other peer has it at the same time
  std::uint64_t process_serial = 0;     ///< no other peer ever has it

  // Written by `heartbeats`.
  std::uint64_t echo = 0;              ///< newest of my beats that it echoed
  epoch_t echo_epoch = 0;              ///< its epoch when it did
  std::uint64_t echo_view_number = 0;  ///< and the newest view in its log
  time_point echoed_at{};              ///< when I sent the newest echoed beat
  time_point last_counted_beat_at{};   ///< when I took a beat from it that I may echo
};

/// The same, with what begins anew with each link.
struct peer : known_process {
  peer() = default;
  explicit peer(known_process before) : known_process(std::move(before)) {}

  // Written by `peer_table`.
  std::uint64_t link_serial = 0;  ///< no other link ever has it
  bool is_up = false;
  time_point last_frame_at{};  ///< when anything last came from it
  uuid history;                ///< by its last word

  // Written by `heartbeats`.
  bool is_disk_slow = false;  ///< so it may not vouch for a view in time
  bool is_refused = false;    ///< its address refuses dials, and nothing newer shows that it lives
  time_point last_beat_at{};  ///< when its newest beat came
  time_point alive_at{};      ///< newest sign that it lives: echoed_at, or the link coming up
  time_point direct_at{};     ///< when I sent the newest beat that went and came back over our own link
  std::uint64_t view_number = 0;
  std::vector<uuid> links;

  // Written by `relaying`.
  uuid via;                   ///< the member that relays between us; nil = our own link, if it is up
  bool lacks_a_link = false;  ///< with a member that I reach: it may fetch that one's payloads here
};

class peer_table {
 public:
  /// A process that never had a link with me.
  peer& add(const uuid& process, std::string name) {
    const auto [at, is_new] = all_.try_emplace(process);
    peer& p = at->second;
    p.name = std::move(name);
    if (!is_new) return p;
    p.process = process;
    p.process_serial = p.link_serial = ++serials_;
    p.slot = static_cast<std::uint32_t>(all_.size() - 1);
    if (!free_slots_.empty()) {
      p.slot = free_slots_.back();
      free_slots_.pop_back();
    }
    return p;
  }
  /// What was known about its last link is forgotten.
  peer& link_up(const uuid& process, std::string name, time_point now, std::uint8_t segment = 0) {
    peer& p = add(process, std::move(name));
    p = peer(static_cast<known_process&&>(p));
    p.link_serial = ++serials_;
    p.segment = segment;
    p.is_up = true;
    p.last_frame_at = now;
    return p;
  }
  static void link_down(peer& p) { p.is_up = false; }
  /// A frame of that seat has come, which is not older than `peer::seat`. True if it is newer.
  static bool note_frame(peer& p, std::uint32_t seat, time_point now) {
    p.last_frame_at = now;
    return std::exchange(p.seat, seat) != seat;
  }
  /// True if that is news.
  static bool note_history(peer& p, const uuid& history) {
    return std::exchange(p.history, history) != history;
  }
  void erase(const peer& p) {
    free_slots_.push_back(p.slot);
    all_.erase(all_.find(p.process));
  }

  /// Null when it is not known.
  [[nodiscard]] const peer* find(const uuid& process) const {
    const auto at = all_.find(process);
    return at == all_.end() ? nullptr : &at->second;
  }
  [[nodiscard]] peer* edit(const uuid& process) { return const_cast<peer*>(find(process)); }
  [[nodiscard]] const peer& at(const uuid& process) const { return all_.at(process); }
  [[nodiscard]] std::size_t size() const { return all_.size(); }
  auto begin() { return all_.begin(); }
  auto end() { return all_.end(); }
  [[nodiscard]] auto begin() const { return all_.begin(); }
  [[nodiscard]] auto end() const { return all_.end(); }

 private:
  std::map<uuid, peer> all_;
  std::vector<std::uint32_t> free_slots_;
  std::uint64_t serials_ = 0;
};

}  // namespace hauberk::replica
