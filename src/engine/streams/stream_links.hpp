// Opens and accepts streams between applications. A stream is a link with the same greeting as any other
// (certificate, name, group, policy, allow lists) that says what it is for. The strand hears of its
// beginning and its end, since what ends links ends streams, too. It sees none of the data.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/broadcasts/submissions.hpp"
#include "engine/delivery/delivery.hpp"
#include "engine/links/connections.hpp"
#include "engine/strand.hpp"
#include "engine/streams/streams.hpp"

namespace hauberk::engine {

class stream_links : engine_part {
 public:
  using stream_ptr = std::shared_ptr<byte_stream>;
  using answer_t = std::function<void(result<stream_ptr>)>;

  /// Somebody wants what was committed behind that position: to be served or refused, on the strand.
  using past_server = std::function<void(stream_ptr to, const recovered_position& behind)>;

  /// `offer` takes those that peers have opened, for the application.
  stream_links(strand& strand, const submissions& submissions, connections& connections,
               std::function<void(item)> offer, past_server serve_past)
      : engine_part(strand),
        submissions_(submissions),
        connections_(connections),
        offer_(std::move(offer)),
        serve_past_(std::move(serve_past)) {}

  [[nodiscard]] streams& table() { return table_; }

  // The application's threads: see `engine::open_stream`.

  /// What a stream is for, beside the application's own purposes.
  struct request {
    bool asks_state = false;
    std::optional<recovered_position> asks_past{};  ///< what the member has behind that position
  };
  result<stream_ptr> open(const std::string& member, const std::string& purpose,
                          std::chrono::milliseconds timeout, bool asks_state);
  /// The answer comes on any thread.
  void open(const std::string& member, const std::string& purpose, std::chrono::milliseconds timeout,
            const request& wanted, const answer_t& answer);
  /// Purposes with `asks_past`: for what is committed, or stored; for all that a keeper's file has.
  static constexpr std::string_view for_past = "history", for_file_copy = "history file";

  // The transport's threads. True: the connection is a stream's, and the strand need not hear of this.

  bool hear_up(net::connection_id id, link::up& peer);
  bool hear_messages(net::connection_id id, const std::vector<wire::message>& batch);
  bool hear_written(net::connection_id id, std::size_t bulk_bytes);
  bool hear_worn(net::connection_id id);
  bool hear_down(net::connection_id id, link::down& why);
  bool hear_dial_failed(std::uint64_t dial, net::dial_failure why, const std::string& text);

  // The strand.

  struct peer {
    uuid process;
    std::string policy;  // digest of the one that the link was made by
  };
  void end_those(const error& why, const std::function<bool(const peer&)>& which);

 private:
  void hear_end(const stream_ptr& one, net::connection_id which, error why, bool is_final);
  void dial(const stream_ptr& one, const request& wanted, bool goes_on);
  /// The dials for one connection of a stream: one address of its peer after the other.
  struct attempt {
    request wanted;
    bool goes_on = false;
    std::vector<std::string> addresses;  ///< the first is being dialled
    std::optional<error> failure{};      ///< of those before
    bool is_final = true;                ///< none of those is worth another try
  };
  void dial(const stream_ptr& one, attempt next);
  void dial_next(const stream_ptr& one, net::connection_id failed, const error& why, bool is_final);
  void begin(net::connection_id id, link::up& with, stream_ptr offered, bool goes_on);
  [[nodiscard]] result<void> can_give_state() const;

  const submissions& submissions_;
  connections& connections_;
  const std::function<void(item)> offer_;
  const past_server serve_past_;
  streams table_;                                // any thread
  std::map<net::connection_id, peer> open_;      // the strand's
  std::map<net::connection_id, attempt> dials_;  // the strand's
};

}  // namespace hauberk::engine
