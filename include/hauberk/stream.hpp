// A stream of bytes between the applications of two members, for large data such as a snapshot. The calls use
// only standard library types.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "hauberk/export.hpp"
#include "hauberk/result.hpp"

namespace hauberk {

/// A connection of its own between two members. Both sides can write, bytes arrive in order, and it is
/// encrypted and checked like every link. `group::open_stream` opens one, and the other application gets it
/// as an event.
///
/// A slow reader blocks the writer: at most 2 MiB wait to be read, or up to 16 MiB over a long line. The
/// reader gets everything up to the writer's `finish`, or an error. So a stream that broke off never looks
/// complete.
///
/// If the connection breaks the stream goes on over a new one, and no byte is lost or comes twice. These end
/// a stream with an error:
///  - no new connection within 15 s;
///  - one of the two nodes leaves the group, is removed or stops;
///  - the other node's certificate is revoked or expires, or that node is no longer allowed;
///  - the group changes its policy.
///
/// Reloaded certificates do not end it. After an error an application can open another stream, and continue
/// where the first one stopped.
///
/// Movable. Every function may be called from any thread. One thread may read while another writes, but two
/// may not do the same at once. In a forked child the stream is closed. `patience` limits how long a call
/// waits while no byte moves.
class HAUBERK_API stream {
 public:
  using milliseconds = std::chrono::milliseconds;  ///< type of `patience`

  /// The moved-from stream is closed.
  stream(stream&&) noexcept;
  stream& operator=(stream&&) noexcept;
  /// Like `close`.
  ~stream();

  [[nodiscard]] const std::string& peer() const noexcept;     ///< name of the member at the other end
  [[nodiscard]] const std::string& purpose() const noexcept;  ///< the text that it was opened with

  /// Blocks until there are bytes, and returns how many it has written to `into`. 0 means that the other side
  /// has called `finish`, and everything was read. Errors: timed_out (nothing is lost: read again), closed
  /// and others (the stream broke off, and the rest will not come).
  result<std::size_t> read(std::span<std::byte> into, milliseconds patience = std::chrono::seconds(30));
  /// Sends all `bytes`. An error ends the stream, since it is not known how much arrived. Errors: timed_out,
  /// closed, refused.
  result<void> write(std::span<const std::byte> bytes, milliseconds patience = std::chrono::seconds(30));
  /// Call it after the last `write`. It blocks until the other application has read everything. Reading from
  /// this stream still works afterwards. Errors: timed_out (the other side still reads: call again), closed
  /// and others (not everything was read).
  result<void> finish(milliseconds patience = std::chrono::seconds(30));
  /// Limits the rate of writing from now on. 0 = no limit.
  void set_rate(std::uint64_t bytes_per_second) noexcept;
  /// Ends reading and writing at once. Calls that wait return. The other side gets an error with `why`.
  void close(std::string_view why = {}) noexcept;

  // For programs that must not block, such as those on an event loop (see also `asio.hpp`):

  /// Sends as much as fits now, and returns how much; that may be 0. Errors: closed and others (the stream
  /// has ended).
  result<std::size_t> write_some(std::span<const std::byte> bytes);
  /// What `call_when` waits for: that `read`, `write_some` or `finish` would not wait.
  enum class wait { read, write, finish };
  /// Calls `then` once, when the call that `is_over` names would not wait, or when the stream has ended.
  /// `then` may run on the same or another thread, and must not block or use the stream.
  void call_when(wait is_over, std::function<void()> then) noexcept;

  class impl;
  explicit stream(std::unique_ptr<impl> inside) noexcept;  ///< for the library only

 private:
  std::unique_ptr<impl> impl_;
};

}  // namespace hauberk
