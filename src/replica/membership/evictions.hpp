// Removing a member because another asked for it (PROTOCOL 4, 17), and allowing its name again.
#pragma once

#include <optional>

#include "replica/output.hpp"

namespace hauberk::replica {

class changes;
class membership;
class primacy;
class seats;
class tickets;

class evictions {
 public:
  evictions(member_state& my, output& out, changes& changes, membership& membership, primacy& primacy,
            seats& seats, tickets& tickets)
      : my_(my),
        out_(out),
        changes_(changes),
        membership_(membership),
        primacy_(primacy),
        seats_(seats),
        tickets_(tickets) {}

  void handle(peer& from, const evict_notice& m);
  void handle(peer& from, const evict_consent& m);

  // As leader.
  void consider();
  /// The eviction that is next; null if there is none.
  [[nodiscard]] const eviction* wanted() const;
  [[nodiscard]] std::optional<error> objection(const eviction& c) const;
  [[nodiscard]] std::optional<error> objection(const permission&) const { return std::nullopt; }
  [[nodiscard]] bool is_done(const eviction& c, const view& in) const;
  [[nodiscard]] bool is_done(const permission& c, const view& in) const;
  void apply(const eviction& c, view& next);
  void apply(const permission& c, view& next) const;

  // As the evicted.
  void take_back_consent();
  void part();

 private:
  member_state& my_;
  output& out_;
  changes& changes_;
  membership& membership_;
  primacy& primacy_;
  seats& seats_;
  tickets& tickets_;
};

}  // namespace hauberk::replica
