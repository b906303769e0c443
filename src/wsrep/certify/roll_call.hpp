// What a server does that cannot go on: nobody has told it the verdict on the next transaction, or its data
// are apart. All servers answer each view that admits one with how far their data go. The one with the newest
// data never takes a copy, and nothing is given up while a server is away that may have it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/events.hpp"
#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {

struct way_out {
  enum class kind {
    wait,       ///< for answers, or for what another member does
    wait_away,  ///< for `whom`, who are no members now
    copy,       ///< from `whom`, who has more
    skip,       ///< nobody has more: the group goes on from this server's data
  };
  kind what = kind::wait;
  std::string whom{};
  bool may_be_renamed = false;  ///< one who is away: a server with an unknown name has come with data

  bool operator==(const way_out&) const = default;
};

/// The names of its members with data.
[[nodiscard]] std::vector<std::string> servers_of(const view& now);

class roll_call {
 public:
  /// Before the first event: these were members at `next`. Until `expect_no_more` an arbitrator may be a
  /// server that stands in.
  void expect(const std::vector<std::string>& servers, position_t next);
  /// Until then it waits for no server that is away, by an operator's word.
  void give_up_absent() noexcept { is_forced_ = true; }
  void expect_no_more() noexcept {
    expects_ = is_forced_ = false;
    voided_.clear();
  }
  /// The skip `at` has voided all from there on, and none of it was acknowledged. Data that end in between
  /// are not newer than its sender's.
  void hear_skip(position_t from, position_t at) { voided_[at] = from; }
  /// `asked`: see below; of a view before the first event.
  void resume(std::uint64_t asked) noexcept { asked_ = asked; }
  /// Each view, as it is received. `is_own`: this server is in it, and has a quorum.
  void begin(const view& now, bool is_own);
  /// Each message that answers a view.
  void hear(position_t at, std::string_view sender, bool is_mine, const wire::Message& said);
  /// That server asks for a copy, so it will not answer. `has`: how far its data go in this history.
  void hear_request(position_t at, const std::string& name, position_t has);

  /// The number of the newest view that admitted somebody; 0: none was seen.
  [[nodiscard]] std::uint64_t asked() const noexcept { return asked_; }
  /// `next`: the first position that this server lacks.
  [[nodiscard]] way_out decide(position_t next, bool is_apart) const;

 private:
  struct answer {
    position_t at = 0;
    std::uint64_t view = 0;
    position_t has = 0;
    wire::Stand stand = wire::UNTOLD;
    bool is_request = false;
    bool can_go_on = false;  // although it is apart; `has` is then how far that would take it
  };
  struct known_server {
    position_t named_at = 0;  // by a view, last
    bool is_member = false;
    bool had_data = false;     // for certain: a view does not say that of those who are gone
    bool is_newcomer = false;  // a view has admitted it before any other named it
    answer said{};
  };
  [[nodiscard]] position_t not_voided(position_t has) const;
  [[nodiscard]] static bool has_more(const answer& other, position_t next);
  [[nodiscard]] bool is_before_me(const std::string& name, const answer& other) const;
  [[nodiscard]] std::string away(position_t next, position_t lacked) const;

  std::map<std::string, known_server, std::less<>> servers_;
  std::set<std::string, std::less<>> arbitrators_;
  std::map<position_t, position_t> voided_;  // up to the first, from the second
  std::string me_;
  std::uint64_t asked_ = 0;
  bool is_in_view_ = false;
  bool expects_ = false, is_forced_ = false;
};

}  // namespace hauberk::wsrep
