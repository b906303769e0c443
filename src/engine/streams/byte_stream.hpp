// Bytes between two applications, in order and in both directions, over a link of their own. If that link
// breaks, another one continues. The reader says how much room it has, so a slow reader stops the writer, and
// nothing grows. Frames come on the connection's strand, and calls on the application's threads. The engine's
// strand handles none of the data.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstring>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/log.hpp"
#include "net/transport.hpp"

namespace hauberk::engine {

/// The way to the transport. It ends with the engine: what the application still has then leads nowhere.
class way_out {
 public:
  explicit way_out(net::transport* to, base::logger log = {}) : to_(to), log_(std::move(log)) {}
  void send(net::connection_id id, std::shared_ptr<const wire::encoded> frame);
  void close(net::connection_id id, error why);
  void call_after(base::duration pause, std::function<void()> task);
  /// False once it is shut: the program's log may be gone with the group.
  bool log_error(const std::string& line);
  void shut();
  /// Of those that exist, also where the connection is gone and the application has not let go yet.
  std::atomic<std::size_t> streams{0};
  /// See wire::compression.
  std::atomic<bool> has_checksum{false};

 private:
  std::shared_mutex mutex_;
  net::transport* to_;
  const base::logger log_;
};

/// The bytes of a stream that have come and were not read. It copies: what came in many small frames must not
/// keep as many blocks.
class byte_queue {
 public:
  void push(std::span<const std::byte> bytes) {
    while (!bytes.empty()) {
      if (parts_.empty() || parts_.back().size() == part_bytes) parts_.emplace_back();
      std::vector<std::byte>& last = parts_.back();
      const std::size_t count = std::min(bytes.size(), part_bytes - last.size());
      last.insert(last.end(), bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(count));
      bytes = bytes.subspan(count);
    }
  }
  std::size_t pop(std::span<std::byte> into) {
    std::size_t done = 0;
    while (done < into.size() && !parts_.empty()) {
      const std::vector<std::byte>& first = parts_.front();
      const std::size_t count = std::min(into.size() - done, first.size() - begin_);
      std::memcpy(into.data() + done, first.data() + begin_, count);
      done += count;
      begin_ += count;
      if (begin_ < first.size()) break;
      parts_.pop_front();
      begin_ = 0;
    }
    return done;
  }
  [[nodiscard]] bool empty() const { return parts_.empty(); }

 private:
  static constexpr std::size_t part_bytes = std::size_t{64} * 1024;

  std::deque<std::vector<std::byte>> parts_;
  std::size_t begin_ = 0;  // in the first
};

class byte_stream : public std::enable_shared_from_this<byte_stream> {
 public:
  using milliseconds = std::chrono::milliseconds;

  /// `opened_here`: the other side has to take it first. `key`: by which both know it; nil: it ends when its
  /// connection breaks.
  byte_stream(std::shared_ptr<way_out> out, net::connection_id id, std::string peer, std::string purpose,
              bool opened_here, const uuid& key);
  /// Like `close`. One that the application never used was not taken, and the other side hears that.
  ~byte_stream();
  byte_stream(const byte_stream&) = delete;
  byte_stream& operator=(const byte_stream&) = delete;

  [[nodiscard]] net::connection_id id() const;
  [[nodiscard]] const uuid& key() const { return key_; }
  [[nodiscard]] bool is_opened_here() const { return opened_here_; }
  [[nodiscard]] const std::string& peer() const { return peer_; }
  [[nodiscard]] const std::string& purpose() const { return purpose_; }

  // For the application, see hauberk::stream.
  result<void> wait_taken(milliseconds timeout);
  /// The same without waiting: it ends with an error unless it has been taken.
  result<void> take_or_end(milliseconds after);
  /// After that: whose state the other side brings.
  [[nodiscard]] recovered_position brings() const;
  /// And the view at that position: see `mesh::stream_room::view`.
  [[nodiscard]] std::string view() const;
  /// One of the application's calls has told it that something is wrong.
  [[nodiscard]] bool has_failed() const;
  result<std::size_t> read(std::span<std::byte> into, milliseconds patience);
  result<void> write(std::span<const std::byte> bytes, milliseconds patience);
  /// The same without waiting: as much as fits now, which may be nothing.
  result<std::size_t> write_some(std::span<const std::byte> bytes);
  result<void> finish(milliseconds patience);
  enum class wait { read, write, finish, taken };
  /// Calls `then` once, when a call of that kind would not wait: at once, or from any thread.
  void call_when(wait is_over, std::function<void()> then);
  void set_rate(std::uint64_t bytes_per_second);
  /// False if it had ended before, so that nobody hears `why`.
  bool close(const std::string& why);
  [[nodiscard]] const std::shared_ptr<way_out>& out() const { return out_; }

  std::vector<std::string> addresses;  ///< of the other side, for the strand alone
  /// From the strand, before the application has it: it asks for the state, and this is what it gets.
  void set_state(recovered_position at, std::string view = {});
  /// The same: it brings what was committed up to there.
  void set_past(recovered_position upto);
  /// The other side asked for the state, and it has not ended.
  [[nodiscard]] bool gives_state() const;
  struct progress {
    std::uint64_t bytes = 0;  ///< that the application here has read or written
    base::duration age{};
    bool is_over = false;  ///< it has ended, or the side that opened it has read all
  };
  [[nodiscard]] progress progress_now() const;
  /// Becomes true when the application here begins to use it, and can be read after the stream is gone.
  const std::shared_ptr<std::atomic<bool>> was_used = std::make_shared<std::atomic<bool>>(false);

  // From the connection's strand. What comes late from a connection that it had before is passed over.
  void handle_up(std::chrono::microseconds round_trip = {});
  void handle(net::connection_id from, const wire::message& what);
  void handle_written(net::connection_id to, std::size_t bytes);
  void handle_end(error why, bool told_by_peer);

  /// How long it waits for another connection.
  static constexpr std::chrono::seconds broken_max{15};
  /// This connection of it broke. True: it waits for another one, unless it has that already. False: it has
  /// ended.
  bool handle_break(net::connection_id which, const error& why);
  [[nodiscard]] bool is_broken() const;
  /// It has another connection, which is not up yet; it gives back the one before. Nothing: it has ended.
  std::optional<net::connection_id> go_on(net::connection_id over);
  /// The connection that it was to have did not come up, and another is dialled. False: it has ended.
  bool move_to(net::connection_id other);

 private:
  using lock = std::unique_lock<std::mutex>;
  /// Holds the mutex while something changes; then calls those whose wait is over.
  class turn : public lock {
   public:
    explicit turn(byte_stream& of) : unique_lock(of.mutex_), of_(of) {}
    turn(const turn&) = delete;
    turn& operator=(const turn&) = delete;
    ~turn();

   private:
    byte_stream& of_;
  };
  [[nodiscard]] bool is_over(wait which);
  [[nodiscard]] bool may_write();
  [[nodiscard]] std::string where() const;
  void hear(const mesh::stream_data& what);
  void hear(const mesh::stream_room& what);
  void take();
  void send(const wire::message& what);
  void tell_room();
  [[nodiscard]] error failed(error why);
  std::size_t send_part(std::span<const std::byte> bytes, std::size_t room);
  result<std::size_t> wait_room(lock& hold, milliseconds patience);
  void end(error why, error told);
  void break_off(const std::string& wrong);
  void forget_sent(std::uint64_t upto);
  void send_again(const mesh::stream_room& what);
  [[nodiscard]] mesh::stream_room room() const;
  bool break_now(const error& why);

  const std::shared_ptr<way_out> out_;
  const std::string peer_, purpose_;
  const bool opened_here_;
  const uuid key_;
  const std::chrono::steady_clock::time_point opened_at_ = std::chrono::steady_clock::now();

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::array<std::function<void()>, 4> calls_;  // for each `wait`
  bool is_taken_;                               // by the application here
  bool is_answered_ = false;                    // by the other side's
  std::optional<error> end_;
  net::connection_id id_;
  bool is_lasting_ = false;  // it can go on over another connection
  bool is_asked_for_state_ = false;
  struct cut {
    std::chrono::steady_clock::time_point since;
    error why;
  };
  std::optional<cut> broken_;
  bool has_failed_ = false;  // and the application knows
  recovered_position at_{};  // of a stream that brings a state
  std::string view_;         // the same

  byte_queue came_;
  std::uint64_t window_bytes_;
  std::uint64_t received_ = 0, read_ = 0, granted_ = 0;
  std::chrono::steady_clock::time_point tells_room_at_{};  // however little there is
  bool has_end_ = false;                                   // theirs: nothing more comes

  std::uint64_t sent_ = 0, room_ = 0;
  std::deque<base::buffer> unheard_;  // the last that was sent, while it is not known to have come
  std::uint64_t unheard_bytes_ = 0;
  std::size_t queued_bytes_ = 0;  // in frames that the socket has not taken
  bool is_finished_ = false;      // ours
  bool was_read_ = false;         // all of it, by the other side's application
  std::uint64_t bytes_per_second_ = 0;
  std::chrono::steady_clock::time_point next_at_{};  // when the rate allows more
  bool is_paced_ = false;                            // then somebody looks again
};

}  // namespace hauberk::engine
