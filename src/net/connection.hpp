// One TCP connection and the link machine that speaks over it. Everything happens on the connection's strand
// and all socket calls are non-blocking and made there, so the machine is never touched by two at once and
// no buffer of it is lent to a system call that outlives the handler. Only `send` and `close` come from
// elsewhere; they fill an inbox and wake the strand once for many frames.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "net/hub.hpp"
#include "net/parent_only.hpp"

namespace hauberk::net {

class connection : public std::enable_shared_from_this<connection> {
 public:
  /// `token` is the dial that made it, 0 for an inbound one (which holds a place at the door); `adapt` as in
  /// transport::dial.
  connection(hub& shared, socket connected, const tcp::endpoint& remote, connection_id id,
             std::uint64_t token, const transport::adaption& adapt = {});

  /// From the creating strand, once the hub knows it.
  void start();
  void send(std::vector<outgoing> frames);
  /// See transport::send_now.
  void send_now(std::vector<outgoing> frames);
  void close(hauberk::error why);
  /// See link::review.
  void review();
  /// The hub has another `silence_max`.
  void set_silence();
  /// See transport::pause_reading.
  void pause_reading(base::time_point until);
  /// From any thread. Nothing once the socket is closed.
  [[nodiscard]] std::optional<round_trip_times> round_trip();

 private:
  [[nodiscard]] bool put(std::vector<outgoing> frames);
  void wake();
  bool take_inbox(bool with_review);
  void wait_readable();
  void read_after_pause();
  void on_readable(const boost::system::error_code& problem);
  [[nodiscard]] bool is_long(std::size_t bytes) const;
  boost::system::error_code read(int turns);
  void ended(const boost::system::error_code& why);
  void look_at_path();
  void discard();
  void write_later(bool is_socket_full);
  void write();
  void advance(follow_up how = follow_up::later);
  void look_up(const std::vector<std::string>& hosts);
  void end_lookup(bool is_listed);
  void report();
  void flush(std::vector<wire::message>& batch, std::size_t& bulk_bytes);
  void arm();
  void on_timer();
  void begin_linger();
  void finish();
  void release_place(bool greeted);

  hub& hub_;
  socket socket_;
  parent_only mark_{socket_.native_handle()};
  timer timer_, pause_timer_{socket_.get_executor()}, lookup_timer_{socket_.get_executor()};
  const tcp::endpoint remote_;
  const connection_id id_;
  const std::uint64_t token_;
  link::link link_;

  // On the strand.
  bool holds_place_;
  bool is_writing_ = false;    // a wait for writability or a continuation is under way
  bool is_over_ = false;       // `down` was reported: only the last words are written now
  bool peer_is_gone_ = false;  // end of file or an error: nobody reads our last words
  bool is_shut_ = false;       // all was written and our end of file sent
  bool is_finished_ = false;
  bool has_messages_out_ = false;  // and `after_messages` is owed
  std::size_t read_bytes_ = 0;     // since the socket became readable
  std::size_t lookups_left_ = 0;   // host names that the greeting waits for
  base::time_point armed_ = base::never;
  base::time_point linger_until_ = base::never;
  std::optional<base::time_point> paused_until_;

  // From any thread.
  std::mutex inbox_mutex_;
  std::vector<outgoing> inbox_;
  std::optional<hauberk::error> closing_;
  bool is_reviewed_ = false;  // asked for
  bool is_awake_ = false;
  int descriptor_ = socket_.native_handle();  // set to -1 just before the socket is closed
};

}  // namespace hauberk::net
