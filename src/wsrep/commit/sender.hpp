// The way of this server's messages into the group, and who waits for which of them.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <shared_mutex>
#include <unordered_map>
#include <utility>

#include "hauberk/group.hpp"
#include "wsrep/certify/refusals.hpp"
#include "wsrep/commit/counters.hpp"
#include "wsrep/commit/open_changes.hpp"
#include "wsrep/commit/transaction.hpp"
#include "wsrep/core/server_life.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/exports.hpp"
#include "wsrep/sync/gate.hpp"

namespace hauberk::wsrep {

/// The newest view with only this node and those that it has links with. Nothing if they have most of the
/// weight. It knows that sooner than whether it has a quorum, which rests on leases.
[[nodiscard]] std::optional<view> minority_of(const group& in);

class sender {
 public:
  /// `admit`: see `rollbacks::admit`.
  sender(const uuid& server, const server_exports& names, const gate& committed,
         const std::atomic<server_life>& life, counters& counted, std::function<bool(os::instant)> admit)
      : server_(server),
        names_(names),
        committed_(committed),
        life_(life),
        counted_(counted),
        admit_(std::move(admit)) {}

  refusals_to_tell refusals;
  open_changes changes;

  /// From here on messages go to this group; to none with null.
  void use(std::shared_ptr<group> to);
  [[nodiscard]] std::shared_ptr<group> to() const;
  /// Leaves the group, without waiting for that.
  void leave();
  /// Whether the group can let it go. A node that has begun to leave is not primary any more, so the moment
  /// before that counts.
  [[nodiscard]] bool has_quorum_to_leave() const;

  /// The server uses another version of its protocol from now on, and may give rows other keys.
  void note_new_protocol() {
    if (names_.next_query_id != nullptr)
      first_with_new_keys_ = static_cast<std::uint64_t>(*names_.next_query_id);
  }

  /// Sends it, and waits only while too much is under way, in a hiccup, and for closed tables. Its fate comes
  /// through `take` or `lose`.
  abi::status send(const std::shared_ptr<transaction>& one);
  /// The part of that which waits for non-blocking DDL.
  [[nodiscard]] abi::status await_open_tables(transaction& one);
  /// For one that is rolled back: waits for the end of non-blocking DDL on its tables. `until` counts only
  /// where neither KILL nor `end_delays` can be relied on.
  void delay_retry(transaction& one, os::instant until);
  /// Replication waits for a metadata lock, which one of those sessions may still have.
  void end_delays() { ++delay_round_; }
  /// Sends what nobody waits for. `cookie`: for its `outcome`; no transaction may have it.
  abi::status send_note(wire::Message said, cookie_t cookie = 0);

  /// For a client that the group has refused for lack of a quorum: waits a moment for one. False: no further
  /// try is worth it. `since`: the first one.
  [[nodiscard]] bool wait_out_hiccup(group& in, os::instant since) const;

  /// A transaction that may have been sent is about to lose its locks: they no longer keep the order between
  /// it and later ones of this server.
  void note_lapse() noexcept { ++lapses_; }

  /// By the reader, for each own write set that has passed. Messages name the oldest streamed transaction
  /// that is open, so that a starting server can tell whether its tables have fragments without its record.
  void note_passed(const wire::Message& said, position_t at);
  /// By the reader. The others end all transactions of a server that has been out of the group.
  void forget_streams();

  /// So many wait until they may be sent.
  [[nodiscard]] std::uint64_t blocked() const noexcept { return blocked_; }

  /// Whose message this is, once; nobody's when it was given up.
  std::shared_ptr<transaction> take(cookie_t number);
  /// This broadcast does not come back. If it was committed all the same, its verdict is not known here.
  void lose(cookie_t number, outcome_kind how);
  /// None comes back, and how they end is not known.
  void lose_all();
  /// There is no quorum: clients are told so where their server has an error that leaves the end open. It has
  /// none for what was aborted or runs alone, and takes back the parts before a last one: those wait for
  /// their fate. Until `take_parts` no part is sent: others may have ended that transaction.
  void lose_quorum();
  /// The others have ended this server's transactions that are sent in parts: what is on its way is void. The
  /// same until `take_parts`.
  void end_parts();
  /// `refusals_seen`: their number when this was decided. It does nothing if others came since.
  void take_parts(std::uint64_t refusals_seen);
  [[nodiscard]] std::uint64_t part_refusals() const noexcept { return part_refusals_; }

 private:
  struct waiter {
    std::shared_ptr<transaction> one;
    os::instant since;
  };
  [[nodiscard]] bool await_link(group& in) const;
  [[nodiscard]] position_t blocker_of(transaction& one) const;
  void refuse_parts();
  template <typename Settle>
  void settle_waiting(Settle has_settled);
  result<ticket_t> broadcast(group& to, write_set& content, cookie_t number, transaction* of);

  const uuid& server_;
  const server_exports& names_;
  const gate& committed_;
  const std::atomic<server_life>& life_;
  counters& counted_;
  const std::function<bool(os::instant)> admit_;
  std::atomic<std::uint64_t> blocked_{0};
  os::mutex sending_;  // the order of `seen` is that of the messages
  cookie_t numbers_ = 0;
  std::atomic<std::uint32_t> lapses_{0};
  std::atomic<std::uint64_t> first_with_new_keys_{0};  // the id of a transaction
  bool takes_parts_ = true;                            // under `sending_`, as the next
  std::atomic<std::uint64_t> part_refusals_{0};
  std::atomic<std::uint64_t> delay_round_{0};
  std::map<position_t, std::uint64_t> streams_;  // that are open, by their first parts
  std::atomic<position_t> open_since_{0};        // of the oldest
  mutable std::shared_mutex group_mutex_;  // taken alone when the group is another one: nobody else waits
  std::shared_ptr<group> group_;
  std::atomic<bool> leaves_with_quorum_{false};  // of that group
  os::mutex mutex_;
  std::unordered_map<cookie_t, waiter> waiting_;
};

}  // namespace hauberk::wsrep
