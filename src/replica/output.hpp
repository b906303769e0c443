// Everything that a replica emits: messages to others and other effects for its owner, events for the
// application that are no entries of the log, and log lines.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/log.hpp"
#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class output {
 public:
  output(const member_state& my, base::logger log) : my_(my), log_(std::move(log)) {}

  // To other members. Control frames go over a third member if the own link does not work.
  void send_to(const uuid& process, body what);
  void send_to_all(const body& what);  ///< every linked process of this history
  /// Bulk takes `credit`, and goes over links of its own only.
  void send_many(std::vector<uuid> to, body what, std::uint64_t credit);
  void send_direct(const uuid& process, body what);
  void send_relayed(const peer& to, body what, std::uint64_t credit);
  /// `from` broke the protocol: says why, and closes the link.
  void refuse(const uuid& from, const std::string& why);

  // Credit: bulk that was given to a link and is not written yet.
  [[nodiscard]] std::uint64_t credit_used(const peer& p) const { return credit_[p].used; }
  /// For my own bulk. What serves others has a share of its own, so neither can starve the other.
  [[nodiscard]] bool has_credit(const peer& p) const;
  [[nodiscard]] bool may_lend(const peer& p) const;
  void use_credit(const peer& p, std::uint64_t bytes) { credit_[p].used += bytes; }
  void lend_credit(const peer& p, std::uint64_t bytes);
  /// Returns how many of the bytes had been used.
  std::uint64_t return_credit(const peer& p, std::uint64_t bytes);

  void emit(effect one) { effects_.push_back(std::move(one)); }  ///< to the owner
  void tell(event one) { events_.push_back(std::move(one)); }    ///< to the application

  // To people.
  void say(base::level at, const std::string& line) const { log_(at, my_.identity.name + ": " + line); }
  void say_once(const std::string& line);
  void say_late(const std::string& line);   ///< once, if it is still so after `inactive_timeout`
  void say_often(const std::string& line);  ///< as a warning, and again every ten seconds while it is so
  /// What `say_often` was given within the last `suspect_timeout`; otherwise empty.
  [[nodiscard]] std::string standing_warning() const;

  // The owner takes it from here.
  std::optional<effect> next_effect();
  std::optional<event> next_event();
  /// The next answer to a fence or a change, whatever stands before it.
  std::optional<event> next_answer();
  [[nodiscard]] std::size_t effects() const { return effects_.size(); }
  [[nodiscard]] std::size_t events() const { return events_.size(); }
  [[nodiscard]] std::uint64_t refused() const { return refused_; }

 private:
  struct link_credit {
    std::uint64_t used = 0;
    std::uint64_t lent = 0;  ///< of it, what serves others: answers to fetches, and what I relay
  };

  const member_state& my_;
  per_link<link_credit> credit_;
  base::logger log_;
  std::deque<effect> effects_;
  std::deque<event> events_;
  std::string said_once_;
  struct {
    std::string text;
    time_point since{};
  } late_, often_;  ///< for `say_late` and `say_often`
  time_point warned_until_{};
  std::uint64_t refused_ = 0;
};

/// What may be relayed: nothing about joining, and no fetches, whose answers are bulk.
[[nodiscard]] bool is_relayed_kind(const body& what);

}  // namespace hauberk::replica
