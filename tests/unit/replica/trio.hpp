// A few replicas that are a group, whose links carry everything at once: mostly three.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/random.hpp"
#include "replica/replica.hpp"

namespace hauberk::replica {

/// The disk has it at once.
inline void keep(replica& by, base::time_point now, const effect& what) {
  if (const auto* record = std::get_if<persist>(&what)) by.handle_recorded(now, record->number);
}

using namespace std::chrono_literals;

inline constexpr std::size_t a = 0, b = 1, c = 2;

class circle : public testing::Test {
 protected:
  /// `arbitrator`: which of them is one; nobody, when it is none of them. `from`: what all begin with.
  circle(std::size_t count, std::size_t arbitrator, const settings& how, const recovered_position& from = {},
         const std::optional<settings>& of_last = {})
      : arbitrator_(arbitrator), from_(from) {
    base::random chance(1);
    for (std::size_t i = 0; i < count; ++i) {
      identity who;
      who.process = ids_.emplace_back(chance.id());
      who.name = std::string(1, static_cast<char>('a' + i));
      who.address = who.name + ":4567";
      who.arbitrator = i == arbitrator;
      members_.emplace_back(i + 1 == count ? of_last.value_or(how) : how, who, chance.next(), base::logger());
    }
    members_[a].bootstrap(now_, {chance.id(), from});
    for (std::size_t i = 1; i < count; ++i) members_[i].join_group(now_, from);
    for (std::size_t i = 0; i < count; ++i) {
      for (std::size_t j = 0; j < count; ++j) {
        if (i != j) members_[i].handle_link_up(now_, ids_[j], std::string(1, static_cast<char>('a' + j)));
      }
    }
    run(2s);
  }

  /// Everything that is said among `those`, or among all, is heard at once.
  void settle(std::vector<std::size_t> those = {}) {
    if (those.empty())
      for (std::size_t i = 0; i < members_.size(); ++i) those.push_back(i);
    bool is_any = true;
    while (is_any) {
      is_any = false;
      for (const std::size_t i : those) {
        speaker_ = i;
        members_[i].flush(now_);
        while (members_[i].next_event(now_)) continue;
        while (auto what = members_[i].next_effect()) {
          is_any = true;
          keep(members_[i], now_, *what);
          if (const auto* out = std::get_if<send>(&*what)) {
            for (const uuid& to : out->to) {
              if (is_lost_ && is_lost_(index(to), *out->message)) continue;
              if (std::find(those.begin(), those.end(), index(to)) != those.end())
                members_[index(to)].handle_message(now_, ids_[i], *out->message);
            }
          }
        }
      }
    }
  }
  void run(base::duration span) {
    for (const auto end = now_ + span; now_ < end; now_ += 10ms) {
      for (auto& each : members_) each.handle_time(now_);
      settle();
    }
  }
  [[nodiscard]] std::size_t index(const uuid& process) const {
    return static_cast<std::size_t>(std::find(ids_.begin(), ids_.end(), process) - ids_.begin());
  }
  /// What `to` does when it gets `what` from `from`, and nothing else.
  std::vector<effect> effects_of(std::size_t to, std::size_t from, body what, relay by) {
    members_[to].handle_message(now_, ids_[from], envelope{1, std::move(what), by});
    std::vector<effect> all;
    while (auto one = members_[to].next_effect()) {
      keep(members_[to], now_, *one);
      all.push_back(*one);
    }
    return all;
  }
  static bool is_drop(const std::vector<effect>& all) {
    return all.size() == 1 && std::holds_alternative<drop_link>(all[0]);
  }
  [[nodiscard]] held some_held() const { return held{members_[a].current().epoch, 1, 1, 1}; }

  base::time_point now_{1h};
  std::size_t arbitrator_;
  recovered_position from_;  ///< their applications begin with it
  std::vector<uuid> ids_;
  std::function<bool(std::size_t to, const envelope&)> is_lost_;  ///< on its way; may be empty
  std::size_t speaker_ = a;                                       ///< whose frame that is
  std::vector<replica> members_;
};

/// They have a long history: positions are large.
class trio : public circle {
 protected:
  explicit trio(std::size_t arbitrator = 3, const settings& how = {})
      : circle(3, arbitrator, how, {base::random(2).id(), position_t{1} << 40U}) {}
};

}  // namespace hauberk::replica
