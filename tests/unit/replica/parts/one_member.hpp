// The real parts of one member, `a`, without `core`. A test puts the state together and calls one part.
#pragma once

#include <gmock/gmock.h>

#include <memory>
#include <string>
#include <vector>

#include "replica/membership/membership.hpp"
#include "replica/membership/outsiders.hpp"
#include "replica/membership/seats.hpp"

namespace hauberk::replica::parts {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

inline uuid process_of(char name) {
  uuid made;
  made.bytes.fill(static_cast<std::uint8_t>(name));
  return made;
}
inline seat_id seat_of(char name, std::uint32_t number = 1) { return {process_of(name), number}; }
inline const uuid the_history = process_of('H');

/// Each letter is a member of weight 1.
inline view view_of(std::string_view names, std::uint64_t number = 1) {
  view made;
  made.history = made.root = the_history;
  made.number = number;
  for (const char name : names) {
    member& m = made.members.emplace_back();
    m.seat = seat_of(name);
    m.name = std::string(1, name);
    m.weight = 1;
  }
  return made;
}

inline std::string names_of(const std::vector<member>& members) {
  std::string names;
  for (const member& m : members) names += m.name;
  return names;
}

template <typename Step>
bool is(const next_step& what) {
  return std::holds_alternative<Step>(what);
}
inline bool is_nothing(const next_step& what) { return is<std::monostate>(what); }

class one_member : public testing::Test {
 protected:
  explicit one_member(bool is_arbitrator = false) : my_(settings{}, identity_of_a(is_arbitrator)) {
    my_.now = time_point{} + 1h;
  }

  /// In epoch 1 of a group of these members, in which all hear each other.
  void begin(std::string_view names, char leader) {
    my_.become_joiner();
    my_.become_leaderless(1);
    if (leader == 'a')
      my_.become_founder(my_.self.process, 2);
    else
      my_.become_follower(process_of(leader));
    commits_.enter_history(the_history);
    for (const char name : names.substr(1)) link(name);
    commit(view_of(names));
    pass(2s);  // leases of views before it are over
    primacy_.note_told(my_.views.committed, my_.views.committed_at);
    primacy_.judge();
    (void)sent<beat>();
  }
  peer& link(char name) {
    peer& p = my_.peers.link_up(process_of(name), std::string(1, name), my_.now);
    peer_table::note_frame(p, 1, my_.now);
    peer_table::note_history(p, the_history);
    heartbeats_.note_link_up(p);
    return p;
  }
  peer& peer_of(char name) { return *my_.peers.edit(process_of(name)); }

  /// The view is appended, held, committed and delivered.
  void commit(view next) {
    log_.append_view(my_.epoch(), std::make_shared<const view>(std::move(next)));
    log_.apply_past();
    log_.put_in_force(my_.log.end());
    log_.deliver_upto(my_.log.end(), my_.progress.backlog_bytes());
    (void)seats_.note_committed(*my_.views.committed);
  }
  /// Then all peers but the silent ones echo a beat, and say that they are linked with everybody.
  void pass(duration time, std::string_view silent = "") {
    my_.now += time;
    heartbeats_.beat_all();
    beat echo;
    echo.number = ++beats_;
    echo.echo = echo.direct = heartbeats_.newest();
    echo.epoch = my_.epoch();
    echo.history = the_history;
    echo.view_number = my_.views.newest ? my_.views.newest->number : 0;
    for (const auto& [process, p] : my_.peers) echo.links.push_back(process);
    for (auto& [process, p] : my_.peers) {
      if (silent.find(p.name) != std::string_view::npos) continue;
      peer_table::note_frame(p, p.seat, my_.now);
      (void)heartbeats_.handle(p, echo, false);
    }
  }

  /// The messages of that kind since the last call; all other effects are dropped.
  template <typename Message>
  std::vector<Message> sent() {
    std::vector<Message> found;
    while (const std::optional<effect> what = out_.next_effect()) {
      const auto* frame = std::get_if<send>(&*what);
      if (const auto* m = frame == nullptr ? nullptr : std::get_if<Message>(&frame->message->what))
        found.push_back(*m);
    }
    return found;
  }

  static identity identity_of_a(bool is_arbitrator) {
    identity who;
    who.process = process_of('a');
    who.name = "a";
    who.arbitrator = is_arbitrator;
    return who;
  }

  member_state my_;
  output out_{my_, base::logger()};
  log_writer log_{my_, my_, my_.senders};
  recorder recorder_{my_, out_, my_.disk, {}};
  outbox outbox_;
  tickets tickets_{my_, out_};
  storing storing_{my_, out_, log_, my_.file};
  primacy primacy_{my_, out_, my_.primary, storing_};
  pledges pledges_{my_};
  flow flow_{my_};
  lag lag_{my_};
  forwarding forwarding_{my_, out_};
  heartbeats heartbeats_{my_, out_, my_.peers, flow_, lag_, pledges_, forwarding_};
  roll_call roll_call_{my_, heartbeats_};
  commits commits_{my_, out_, my_.history, log_, recorder_, outbox_};
  fetching fetching_{my_, out_, log_, my_.senders, forwarding_};
  history_feed feed_{my_};
  trimming trimming_{my_, log_, feed_};
  seats seats_{my_, out_, my_.seat, my_.self};
  rivals rivals_{my_, out_, recorder_};
  joining joining_{my_, out_, recorder_, fetching_, rivals_};
  catch_up catch_up_{my_, out_, log_, commits_, recorder_, joining_};
  claims claims_{my_, out_, recorder_, joining_, catch_up_};
  founding founding_{my_, out_, recorder_, joining_, claims_};
  requests requests_{my_, out_};
  leaving leaving_{my_, out_, primacy_, tickets_, outbox_, founding_};
  outsiders outsiders_{my_, out_, leaving_};
  placement placement_{my_, out_, pledges_, flow_, leaving_, requests_};
  admission admission_{my_, out_, founding_, heartbeats_, requests_};
  changes changes_{my_, out_, requests_, roll_call_, heartbeats_, flow_, leaving_, placement_};
  rollout rollout_{my_, out_, requests_};
  keeper_changes keeper_changes_{my_, storing_, leaving_, requests_};
  membership membership_{my_,       heartbeats_, roll_call_, flow_,    admission_, changes_,       rollout_,
                         requests_, leaving_,    placement_, primacy_, trimming_,  keeper_changes_};

 private:
  std::uint64_t beats_ = 0;
};

}  // namespace hauberk::replica::parts
