// Bounds: what a replica keeps stays within its settings, whatever happens to the group.
#include <algorithm>
#include <map>

#include "base/limits.hpp"
#include "replica/state/log.hpp"
#include "simulator/oracles/oracle.hpp"

namespace hauberk::simulator {
namespace {

/// The largest payload of our workload: one may stand beyond a full window.
constexpr std::uint64_t oversize = 256 * 1024;

class bounds final : public oracle {
 public:
  bounds(const chronicle& seen, const replica::settings& limits) : oracle(seen), limits_(limits) {}
  [[nodiscard]] const char* name() const override { return "bounds"; }

  void handle_step(const witness& who, const replica::status& now) override {
    // A send window is one for what is on the way and one for what waits; a lone oversized one may pass.
    const std::uint64_t window = 2 * limits_.send_window_bytes;
    if (now.in_flight_bytes > std::max(window, oversize)) {
      fail(who.name + " has " + std::to_string(now.in_flight_bytes) + " bytes in flight, at most " +
           std::to_string(window) + " or one payload are allowed");
    }
    // Pools hold what senders have in flight; each keeps within its own send window.
    const std::uint64_t pools = senders_max * std::max(window, oversize);
    // One window for what is not stable, and one and a quarter for who catches up or lacks some of that.
    const std::uint64_t log = limits_.window_bytes * 9 / 4;
    if (now.window_bytes > log + pools) {
      fail(who.name + " keeps " + std::to_string(now.window_bytes) + " bytes, at most " +
           std::to_string(log) + " and the senders' windows are allowed");
    }
    // Senders' windows do not count for a node that reads a history file, as after a restart.
    if (now.as == replica::role::joiner && now.window_bytes - now.pool_bytes > log + 2 * oversize)
      fail(who.name + " has " + std::to_string(now.window_bytes) + " bytes in its log before it has joined");
    if (now.view_number != who.status.view_number) check_views(who, now, log);
    // The leader announces a little more than a follower holds; what it announced and lost comes on top.
    const std::uint64_t announced =
        std::clamp<std::uint64_t>(limits_.window_bytes / 8 / replica::log::entry_bytes, 1024, 256 * 1024);
    if (now.as != replica::role::leader && now.log_end - now.held > 4 * announced) {
      fail(who.name + " has an order of " + std::to_string(now.log_end - now.held) +
           " entries that it does not hold, at most " + std::to_string(4 * announced) + " are allowed");
    }
    check_counts(who, now);
    if (who.is_arbitrator && patience_ != duration{}) check_arbitrator(who, now);
    if (now.delivered > now.committed || now.committed > now.log_end || now.held > now.log_end) {
      fail(who.name + " has delivered " + std::to_string(now.delivered) + ", committed " +
           std::to_string(now.committed) + ", held " + std::to_string(now.held) + " of a log up to " +
           std::to_string(now.log_end));
    }
  }

  void handle_calm(duration patience) override { patience_ = patience; }

 private:
  /// Those that all members have, and its own application, too.
  void check_views(const witness& who, const replica::status& now, std::uint64_t most) const {
    std::uint64_t bytes = 0;
    const auto last = std::min<position_t>({now.stable, now.delivered, seen_.log.size()});
    for (position_t at = std::max<position_t>(now.log_start, 1); at <= last; ++at) {
      if (const replica::view_ptr& view = seen_.log[at - 1].view)
        bytes += sizeof(replica::view) + view->removed.size() * sizeof(replica::removal);
    }
    if (bytes > most) fail(who.name + " keeps " + std::to_string(bytes) + " bytes of views");
  }

  /// Processes and seats that ever were; of each a replica remembers one of everything at most. Events that
  /// are not entries of the log are about tickets, fences and being primary.
  void check_counts(const witness& who, const replica::status& now) const {
    const std::size_t processes = seen_.processes.size();
    const std::size_t seats = 2 * base::limits::removed_max + processes;
    const auto check = [&](const char* what, std::size_t count, std::size_t most) {
      if (count > most) {
        fail(who.name + " remembers " + std::to_string(count) + " " + what + ", at most " +
             std::to_string(most) + " are allowed");
      }
    };
    check("peers", now.peers, processes);
    check("senders", now.senders, seats);
    check("holdings", now.holdings, seats);
    check("joiners", now.joiners, processes);
    check("events", now.events, who.open + who.fences.size() + events_spare);
  }

  /// It keeps what others may lack, and gives it up when they have it.
  void check_arbitrator(const witness& who, const replica::status& now) {
    kept& last = kept_[who.id];
    const auto lacks = [](const replica::member& m) { return m.weight != m.weight_wanted; };
    const bool is_needed = now.log_start > std::min(now.stable, now.delivered) || !now.primary ||
                           now.as != replica::role::follower || !who.view ||
                           std::ranges::any_of(who.view->members, lacks);
    if (is_needed || last.from != now.log_start) last = {now.log_start, seen_.now};
    if (seen_.now <= last.since + patience_) return;
    fail(who.name + " is an arbitrator and keeps position " + std::to_string(now.log_start) +
         ", which all have");
  }

  static constexpr std::uint64_t senders_max = 9;
  static constexpr std::size_t events_spare = 4096;
  replica::settings limits_;
  duration patience_{};  ///< once nothing disturbs the group
  struct kept {
    position_t from = 0;
    time_point since{};
  };
  std::map<uuid, kept> kept_;  ///< by arbitrators
};

}  // namespace

std::unique_ptr<oracle> make_bounds(const chronicle& seen, const replica::settings& limits) {
  return std::make_unique<bounds>(seen, limits);
}

}  // namespace hauberk::simulator
