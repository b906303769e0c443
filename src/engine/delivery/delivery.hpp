// Events on their way from the strand to the application: a bounded queue that changes hands whole, so that
// neither side takes a lock or wakes the other for a single message.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <variant>
#include <vector>

#include "base/bytes.hpp"
#include "engine/certificates/expiry.hpp"
#include "engine/streams/byte_stream.hpp"
#include "replica/replica.hpp"

namespace hauberk::engine {

struct message_item {
  position_t position = 0;
  std::uint64_t ticket = 0;             ///< the application's; not 0: it is ours
  const std::string* sender = nullptr;  ///< lives as long as the batch
  base::buffer payload;
};
struct filler_item {
  position_t position = 0;
  replica::view_ptr past{};  ///< a view from before this member's own
};
struct outcome_item {
  std::uint64_t ticket = 0;
  replica::outcome result = replica::outcome::unknown;
  position_t position = 0;
};
/// Of this node alone, at no position.
struct expiry_item {
  struct line {
    expiry::warning what;
    std::string text;
  };
  std::shared_ptr<const line> said;  ///< apart, so that an item fits into one line of the cache
};
/// A stream that a peer has opened: of this node alone, at no position. Whoever takes it out owns it.
struct stream_item {
  std::shared_ptr<byte_stream> what;
};
/// The same, to bring the peer a copy of the state that all before this item make.
struct state_item : stream_item {
  std::optional<recovered_position> has{};  ///< the peer, as it says
};
using item = std::variant<message_item, replica::view_event, replica::policy_event, filler_item, outcome_item,
                          expiry_item, stream_item, state_item, replica::farewell_event>;

/// Gives up the payload of an item that is done with; the item itself stays in its batch.
inline void release(item& done, base::sharer& shares) {
  auto* one = std::get_if<message_item>(&done);
  if (one == nullptr) return;
  const bool is_large = one->payload.size() > base::block::usual_bytes;
  shares.drop(std::move(one->payload));
  if (is_large) shares.settle();
}

/// What the application works through, one item after the other.
struct batch {
  std::vector<item> items;
  std::vector<std::shared_ptr<const std::string>> names;  ///< of the senders in `items`

  void clear() {
    items.clear();
    names.clear();
  }
  void append(batch&& more);
};

class delivery {
 public:
  delivery(std::size_t entries_max, std::size_t bytes_max)
      : entries_max_(entries_max), bytes_max_(bytes_max) {}
  delivery(const delivery&) = delete;
  delivery& operator=(const delivery&) = delete;
  ~delivery();

  // The strand's side: stage items while there is room, then publish them all at once.

  struct room {
    std::size_t entries = 0, bytes = 0;
    [[nodiscard]] bool is_any() const { return entries != 0 && bytes != 0; }
  };
  [[nodiscard]] room room_left() const;
  [[nodiscard]] bool has_room() const { return room_left().is_any(); }
  /// By its bounds, also after `make_room`.
  [[nodiscard]] bool is_full() const { return !bounded_room().is_any(); }
  /// From now on there is always room: for what is still to come before this node has left. Whoever waits for
  /// that may be the one who would make room.
  void make_room() { is_unbounded_ = true; }
  [[nodiscard]] bool is_unbounded() const { return is_unbounded_; }
  void stage(item one);
  void stage_all(batch events);
  /// They are not staged any more.
  [[nodiscard]] batch take_staged();
  /// Their tickets are the application's. Returns the bytes of their payloads.
  std::size_t stage_messages(const replica::message_run& run);
  /// Makes the staged items receivable. `starved` = there may be more, only room was lacking: then the next
  /// `take` says so. False when room came up meanwhile: pull again at once.
  [[nodiscard]] bool publish(bool starved);
  [[nodiscard]] const std::vector<item>& staged() const { return staged_.items; }
  [[nodiscard]] std::size_t staged_bytes() const { return staged_bytes_; }
  /// Remembers the names of everybody whom `what` mentions.
  void learn(const replica::view& what);
  void learn(const replica::seat_id& seat, const std::string& name);
  [[nodiscard]] bool knows(const replica::seat_id& seat) const {
    return (latest_sender_ != nullptr && latest_ == seat) || senders_.contains(seat);
  }

  // The application's side, one thread at a time.

  struct taken {
    bool any = false;
    bool was_starved = false;  ///< the strand waits for room: wake it
  };
  /// Swaps everything published into `into`, which must be done with; waits for something at most `timeout`.
  taken take(batch& into, std::chrono::milliseconds timeout);
  /// Calls `then` once, when there is something to take: at once, from the strand, or at the end of all. It
  /// takes the place of the one before.
  void call_when_filled(std::function<void()> then);

 private:
  struct sender {
    std::shared_ptr<const std::string> name;
    std::uint64_t pinned_in = 0;  // the staged batch that holds a reference already
  };
  [[nodiscard]] room bounded_room() const;
  [[nodiscard]] const std::string* name_of(const replica::seat_id& seat);

  const std::size_t entries_max_, bytes_max_;

  // The strand's alone.
  bool is_unbounded_ = false;
  batch staged_;
  std::size_t staged_bytes_ = 0;
  std::uint64_t staged_number_ = 1;
  struct hash {
    std::size_t operator()(const replica::seat_id& seat) const {
      return std::hash<uuid>{}(seat.process) + seat.number;
    }
  };
  std::unordered_map<replica::seat_id, sender, hash> senders_;
  replica::seat_id latest_;
  sender* latest_sender_ = nullptr;  // of latest_: messages come in runs of one sender

  std::mutex mutex_;
  std::condition_variable filled_;
  batch queue_;
  bool starved_ = false, waiting_ = false;
  std::function<void()> then_;                      // when something is there
  std::atomic<std::size_t> entries_{0}, bytes_{0};  // of queue_, written under the mutex
};

}  // namespace hauberk::engine
