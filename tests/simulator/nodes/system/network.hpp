// The network between machines, as TCP shows it: a connection delivers a prefix of what was written, in order
// and late. A blocked direction stalls it, and the sender gives up after a while.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "simulator/world.hpp"

namespace hauberk::simulator::nodes {

class machine;
class network;

/// One end of a connection.
class socket {
 public:
  socket(network& wires, machine& home) : wires_(wires), home_(home) {}

  /// Called outside of any process, when there is something to read, or room again.
  std::function<void()> on_change;
  /// How long the other end may take nothing: `TCP_USER_TIMEOUT`.
  duration silence_max = 120s;

  /// Each returns how many bytes it has taken.
  std::size_t write(std::span<const std::byte> bytes);
  std::size_t read(std::span<std::byte> into);
  /// Once all is read: why no more comes. Empty at a regular end.
  [[nodiscard]] std::optional<std::string> end() const { return received_.empty() ? end_ : std::nullopt; }
  /// What was written is still delivered.
  void close();
  /// It is not, and the other end learns nothing.
  void lose_power();
  [[nodiscard]] const machine& remote() const { return other_->home_; }

 private:
  friend network;
  struct segment {
    enum class kind : std::uint8_t { data, last, reset };
    kind is = kind::data;
    std::vector<std::byte> bytes{};
    time_point sent{}, due{};
  };
  void send(segment one);
  void deliver();
  void receive(const segment& one);
  void give_up();
  void note_end(const std::string& why);

  network& wires_;
  machine& home_;
  socket* other_ = nullptr;
  std::deque<segment> wire_;
  std::size_t unread_ = 0;  // of what this end has written
  std::vector<std::byte> received_;
  std::optional<std::string> end_;
  bool is_closed_ = false, is_delivering_ = false;
};

class network {
 public:
  explicit network(world& time) : time_(time), chance_(time.stream(part::network, 0)) {}

  duration delay_max = 1ms;  ///< each direction draws its own below that, once
  duration jitter{};         ///< added to each segment

  void add(machine& one) { machines_.push_back(&one); }
  void block(const machine& from, const machine& to) { blocked_.emplace(&from, &to); }
  void heal() { blocked_.clear(); }

  /// The outcome of `connect`. Without a socket nobody has answered, or nobody listens there.
  struct dialled {
    socket* made = nullptr;
    bool is_refused = false;
  };
  /// `then` is called outside of any process.
  void connect(machine& from, const std::string& host, time_point until,
               const std::function<void(dialled)>& then);

 private:
  friend socket;
  [[nodiscard]] bool leads(const machine& from, const machine& to) const;
  [[nodiscard]] duration draw_delay(const machine& from, const machine& to);

  world& time_;
  base::random chance_;
  std::vector<machine*> machines_;
  std::deque<socket> sockets_;
  using direction = std::pair<const machine*, const machine*>;
  std::set<direction> blocked_;
  std::map<direction, duration> delays_;
};

}  // namespace hauberk::simulator::nodes
