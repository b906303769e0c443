// A view: who is in the group, with what weight, from one position of the log on. Views are entries of
// the log, so every member agrees on them like on any message.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/ids.hpp"
#include "base/limits.hpp"
#include "replica/keepers.hpp"

namespace hauberk::replica {

using base::epoch_t;
using base::seat_id;
using base::sequence_t;

/// The protocol versions that a process speaks. A view is in one of them: the newest that all its members
/// speak.
struct protocols {
  std::uint32_t min = 1, max = 1;

  bool operator==(const protocols&) const = default;
};

/// What this build speaks. The lowest is the highest of the release before; see proto/README.md.
inline constexpr protocols own_protocols{6, 6};

struct member {
  seat_id seat;
  std::string name;
  std::string address;             ///< host:port that others dial
  std::uint8_t weight = 0;         ///< counts in every quorum; 0 for observers and while catching up
  std::uint8_t weight_wanted = 1;  ///< what it gets once caught up
  bool catching_up = false;        ///< admitted, and without its weight so far
  sequence_t last = 0;             ///< its last broadcast ordered before this view
  bool arbitrator = false;         ///< orders and votes, but keeps and delivers no payloads
  protocols speaks{};
  std::string card{};  ///< what its application says of itself; at most limits::card_bytes_max

  /// It has weight, and keeps the payloads that others may lack.
  [[nodiscard]] bool is_weighted_data() const { return weight > 0 && !arbitrator; }
  bool operator==(const member&) const = default;
};

/// A seat that a view removed: what its owner must know to resolve its tickets when it comes back.
struct removal {
  seat_id seat;
  sequence_t last = 0;            ///< its last broadcast ordered; later ones never will be
  std::uint64_t view_number = 0;  ///< of the view that removed it

  bool operator==(const removal&) const = default;
};

/// What force adds to the view number. So a program that uses view numbers as fencing tokens never takes the
/// other side of a forced split for newer.
inline constexpr std::uint64_t forced_step = std::uint64_t{1} << 32U;
/// No real epoch, position or view number comes near this. One beyond it is refused, as it could wrap around.
inline constexpr std::uint64_t numbers_end = std::uint64_t{1} << 62U;

/// A name that may not join until the ban is lifted.
struct ban {
  std::string name;
  std::string by;    ///< the member that asked for it
  std::string text;  ///< and why

  bool operator==(const ban&) const = default;
};

/// What an entry does to the group's policy.
enum class policy_step : std::uint8_t { none, prepare, activate, abort };

/// The settings that must be the same at all members, as a view knows them (PROTOCOL 11). Of the text only
/// `wants_durability` is read here. A view that takes a step changes nothing else: its members are those of
/// the one before.
struct group_policy {
  std::uint64_t number = 0;              ///< of the one in force; rises with each activation
  std::string text;                      ///< the one in force, at most limits::policy_bytes_max
  policy_step step = policy_step::none;  ///< what this very view does; none in views of members
  std::string prepared;                  ///< proposed and not decided yet; empty = nothing is
  std::uint64_t prepared_in = 0;         ///< number of the view that prepared it: what proofs are about
  bool is_trial = false;                 ///< it will be aborted, whatever the proofs say
  std::string by;                        ///< name of the member that asked for it
  std::string culprit;                   ///< of an abort: the member at fault; may be empty
  std::string words;                     ///< of an abort: why, for people

  bool operator==(const group_policy&) const = default;
};

/// A bootstrap. One from a restored folder makes a second line of the group. A take-over keeps the name of
/// its history, as older versions do after a stop of all, and then only this tells the two lines apart.
struct launch {
  uuid by;                ///< the founding process
  position_t behind = 0;  ///< the last position before it

  bool operator==(const launch&) const = default;
};

/// Which line of its history a node has followed.
struct lineage {
  std::vector<launch> launches;  ///< as the view has them …
  recovered_position seen;       ///< … that stands here

  bool operator==(const lineage&) const = default;
};

/// Nothing if both have the same launch for position `at`, or one knows none for it. Else they are different
/// lines, and this is a position up to which they are the same.
[[nodiscard]] std::optional<position_t> parting(const std::vector<launch>& a, const std::vector<launch>& b,
                                                position_t at);

/// As much of a node's newest view as shows what operators have done to its group.
struct own_view {
  lineage line;
  std::uint64_t number = 0;  ///< 0: that node has no state file
  uuid origin;
  recovered_position stored{};   ///< that node knows its durable group to have stored this; nil = nothing
  recovered_position applied{};  ///< its application's state; nil if that view goes on without it
  recovered_position filed{};    ///< the last message in its history file, which may have been acknowledged
  uuid replacement{};  ///< a history of another group, for which its operator gives all this up; or nil

  bool operator==(const own_view&) const = default;
};

/// For which groups a node gives up its data.
struct joining_terms {
  std::vector<uuid> acceptable;            ///< if there are any, the group has to know one of these histories
  std::vector<recovered_position> rivals;  ///< and it must not continue any of these: see `record::rivals`
  position_t any_from = 0;  ///< unless 0: a group that has got so far need not know any of the `acceptable`
  std::optional<own_view> own{};  ///< and it must not have missed what led to this: see `view::has_missed`

  bool operator==(const joining_terms&) const = default;
};

/// What a node brings to a group, and what its options say of that.
struct stake {
  recovered_position applied;  ///< its application's state
  uuid accepted{};             ///< `pc.accept_history`
  bool wants_durability = false;
  bool is_foreign = false;  ///< another system may have moved the position of that state
  bool ignores_split_brain = false;
  std::optional<recovered_position> last_message{};  ///< `applied` has only views behind it
};

struct view {
  uuid history;
  uuid root;  ///< the first history of the chain, once that has forked: see `origin`
  std::vector<recovered_position> forks;  ///< histories that this one goes on from, newest last, each with
                                          ///< the last position that it shares; at most limits::forks_max
  std::uint64_t number = 0;
  std::uint32_t protocol = 1;    ///< the version in use from this view on
  std::vector<member> members;   ///< sorted by seat
  std::vector<seat_id> joined;   ///< members that the view before lacked
  std::vector<member> left;      ///< gone by their own wish; like all who are gone see `forget_words`
  std::vector<member> lost;      ///< gone without it
  std::vector<seat_id> dead;     ///< of `lost`, those whose death is proven: nobody need wait for their lease
  std::vector<member> evicted;   ///< gone because a member asked for it, after they had consented
  std::vector<ban> bans;         ///< oldest first, at most limits::bans_max
  std::vector<removal> removed;  ///< newest last, at most limits::removed_max
  group_policy policy;
  std::vector<launch> launches{};  ///< newest last, at most limits::launches_max
  keeper_set keepers{};
  bool is_resumed = false;  ///< this history began without an operator's choice, as by a re-formation

  bool operator==(const view&) const = default;

  [[nodiscard]] const member* find(const seat_id& seat) const;
  [[nodiscard]] const member* find_process(const uuid& process) const;
  [[nodiscard]] const member* find_name(const std::string& name) const;
  [[nodiscard]] const removal* find_removal(const seat_id& seat) const;
  [[nodiscard]] const ban* find_ban(const std::string& name) const;
  /// The newest version that all these members speak; 0 when there is none.
  [[nodiscard]] std::uint32_t common_protocol() const;
  [[nodiscard]] std::uint32_t total_weight() const;
  /// True when what was at that point of that history is what this history has there, too: no fork lies
  /// between. A nil history says "nothing", which is a prefix of everything.
  [[nodiscard]] bool continues(const recovered_position& point) const;
  /// The group's identity for life. One that has taken over another system's history has no `root` at first.
  [[nodiscard]] const uuid& origin() const { return root.is_nil() ? history : root; }
  /// An operator may have made the group go on from that position: by a bootstrap since, or by force at any
  /// time.
  [[nodiscard]] bool may_be_chosen_at(position_t position) const {
    return number >= forced_step || (!launches.empty() && launches.back().behind >= position);
  }
  /// True when that history is this one, or one that it is known to go on from; and for a nil one.
  [[nodiscard]] bool goes_on_from(const uuid& older) const;
  /// Why a node must not give up its data for this group, whose log ends at `end`; empty if it may.
  [[nodiscard]] std::string refusal_for(const joining_terms& terms, position_t end) const;
  /// That node's group has gone on without this one, which no operator has chosen since.
  [[nodiscard]] bool has_missed(const own_view& its) const;
  /// It does not continue that point, and has not merely forgotten its history.
  [[nodiscard]] bool lacks(const recovered_position& point) const;
  /// The launch by which the group has taken its history over from another system; mostly null.
  [[nodiscard]] const launch* take_over() const;
  /// The position of that, if this state lies behind it. Other nodes may have gone further in that system,
  /// under the same name.
  [[nodiscard]] std::optional<position_t> take_over_before(const recovered_position& state) const;
  /// How much of that point's history, up to the point, this history has, too; 0 if it does not go on from
  /// it.
  [[nodiscard]] position_t shares(const recovered_position& point) const;
  /// The history in which the entry at that position was ordered, as far as the forks tell.
  [[nodiscard]] const uuid& history_at(position_t position) const;
  /// See `parting`: whether a node has followed another line of this history, or of one before it.
  [[nodiscard]] std::optional<position_t> parts_from(const lineage& other) const;
  /// Drops what it says about the step from the view before: who has come or gone, and the step of a policy.
  void forget_changes();
  /// Makes this the first view since a bootstrap.
  void add_launch(const launch& what);
  /// Makes this the first view of `fresh`, which shares everything up to `position` with the history so far.
  void fork(const uuid& fresh, position_t position);
  /// Makes `older` its history again, with all that it had beyond its fork.
  void return_to(const uuid& older);
  /// Some member has weight and data. Arbitrators alone would have nothing to go on with.
  [[nodiscard]] bool has_weighted_data() const;
};

using view_ptr = std::shared_ptr<const view>;

/// Drops address and card of a member that is gone, so that the largest view fits in a frame.
inline void forget_words(member& gone) {
  gone.address.clear();
  gone.card.clear();
}

/// `of` without what only its own log and links need: who joins, who is gone, addresses, cards,
/// launches, how it began.
[[nodiscard]] view_ptr outline_of(const view& of);

/// A node that was a member with data, and whose application may have more than those that stayed.
struct departure {
  /// As `upto`: it was promised to found the group, and may have done so.
  static constexpr position_t unbounded = ~position_t{0};

  std::string name;
  std::uint64_t view_number = 0;  ///< of the last view that had it
  recovered_position upto;        ///< no message that it can have acknowledged stands behind this

  /// How much of the history of `now` it may have; 0 if an operator has forced that history since.
  [[nodiscard]] position_t may_have(const view& now) const;
  bool operator==(const departure&) const = default;
};

/// What a member keeps in the state file over a restart (PROTOCOL 8). Both views are outlines.
struct record {
  std::vector<seat_id> seats;  ///< its own, newest first; older ones as long as a view below names them
  epoch_t epoch = 0;           ///< the newest in which it held anything
  view_ptr decided;            ///< the newest view that it knew to be committed
  view_ptr pending;            ///< held beyond that one: it may have committed
  epoch_t pending_epoch = 0;   ///< with the position, what tells one pending view from another
  position_t pending_at = 0;
  position_t messages_upto = 0;  ///< the last message before its newest view; 0 = not known
  /// One for each name, the newest last, at most limits::departures_max. Kept by nodes that take copies.
  std::vector<departure> departures{};
  lineage line{};
  /// Set once the group has turned out to be on another line: the record then has only `line`, the history
  /// file is void, and a state up to this position is still taken to be of that line. Never sent.
  std::optional<position_t> given_up{};
  position_t shared_upto = 0;  ///< with `given_up`: where the lines part, as far as this process knows
  /// The histories that have run beside this node's own, each with the first position that it does not share.
  /// The newest is last, at most limits::rivals_max. Never sent in a claim.
  std::vector<recovered_position> rivals{};

  /// Forgets the group, see `given_up`.
  void give_up(position_t upto, position_t shared);
  /// A node gives up its data only for a group that knows one of these histories: its own, that of its
  /// application, or the one that an operator has accepted. If it is not durable, any group will do that has
  /// got as far as its state. No node does so for a rival, unless that is the accepted one.
  [[nodiscard]] joining_terms terms(const stake& brought) const;
  /// The application's state is a fresh copy from a member in the view `donor`, which is null if that was not
  /// told. True if the record has changed: it was of another line.
  bool note_copy(const view* donor);
  /// Both have views of one group, and have followed different lines of it.
  [[nodiscard]] bool is_rival_of(const record& other) const;
  /// Both stem from one history, and one of them has begun from data that no state file there knew, such as a
  /// backup.
  [[nodiscard]] bool is_launched_apart(const record& other) const;
  /// And that is this one.
  [[nodiscard]] bool is_launched_from(const record& other) const;
  /// Who has left the newest history that anybody has left. Those who have been away for all of it may be
  /// gone for good, or renamed.
  [[nodiscard]] std::vector<std::string> departed() const;
  /// The former members that may have more than an application that has recovered `has`.
  [[nodiscard]] std::vector<std::string> ahead_of(const recovered_position& has) const;
  /// A process that has this record proves that this seat is dead.
  [[nodiscard]] bool has(const seat_id& seat) const;
  [[nodiscard]] seat_id seat() const { return seats.empty() ? seat_id{} : seats.front(); }
  [[nodiscard]] bool is_empty() const { return !decided && !pending; }
  /// The policy with which a process starts that has this record: the one in force, and one that may have
  /// been activated meanwhile (`prepared`). So it can have links by either.
  [[nodiscard]] group_policy policy() const;
  /// That position is of this line, and the line is durable.
  [[nodiscard]] bool is_stored(const recovered_position& delivered) const;
  /// Its newest view, committed or not.
  [[nodiscard]] const view_ptr& newest() const { return pending ? pending : decided; }
  bool operator==(const record& other) const;
};

/// Counts the weight of members of a view one by one, each at most once, until they are a quorum of it.
class tally {
 public:
  tally(const view& of, const std::vector<seat_id>& dead);

  void count(const member& m);  ///< of that view
  [[nodiscard]] bool is_quorum() const;

 private:
  const std::vector<seat_id>& dead_;
  std::uint32_t total_ = 0, present_ = 0;
  std::uint32_t proven_ = 0;  ///< of those in `dead` who were not counted
};

/// True when `who` (sorted or not) weighs more than half of `of`; or exactly half, when every other
/// weighted member is in `dead` (proven: PROTOCOL 7).
[[nodiscard]] bool is_quorum(const view& of, const std::vector<seat_id>& who,
                             const std::vector<seat_id>& dead);

/// The highest value that a quorum of `in` has reached, if each member has reached `of(member)`.
template <typename Of>
[[nodiscard]] auto reached_by_quorum(const view& in, const std::vector<seat_id>& dead, const Of& of) {
  using value = decltype(of(in.members.front()));
  std::array<std::pair<value, const member*>, base::limits::members_max> reached;
  std::size_t count = 0;
  for (const member& m : in.members) {
    if (m.weight != 0) reached[count++] = {of(m), &m};
  }
  std::sort(reached.begin(), reached.begin() + count,
            [](const auto& a, const auto& b) { return a.first > b.first; });
  tally weights(in, dead);
  for (std::size_t i = 0; i < count; ++i) {
    weights.count(*reached[i].second);
    if (weights.is_quorum()) return reached[i].first;
  }
  return value{};
}

}  // namespace hauberk::replica
