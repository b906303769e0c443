// The streams of this node, by their connections. It is thread safe, since the transport's threads ask for
// each batch of frames which stream it belongs to. While there is no stream that costs one look at a counter.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "engine/streams/byte_stream.hpp"
#include "mesh/mesh.hpp"

namespace hauberk::engine {

class streams {
 public:
  static constexpr std::size_t open_max = 64;

  /// Before the transport starts.
  void begin(net::transport* through, const base::logger& log) {
    out_ = std::make_shared<way_out>(through, log);
  }
  /// For those that begin from now on.
  void use(const wire::compression& compression) { out_->has_checksum = compression.has_checksum; }
  /// All end, and none can be added.
  void end(const error& why);

  /// One that is to be dialled with the token `token_of(id)`. Errors: refused, closed.
  result<std::shared_ptr<byte_stream>> open(const std::string& peer, const std::string& purpose);
  /// One that came in, or goes on over this connection. Errors: the same.
  result<std::shared_ptr<byte_stream>> accept(net::connection_id id, const mesh::hello& from);
  /// Another connection, to be dialled like the first: for one that `has_broken`, or else in the place of one
  /// that did not come up. False: it has ended.
  [[nodiscard]] bool renumber(const std::shared_ptr<byte_stream>& one, bool has_broken);
  /// Those that have none now, with the process at their other end.
  [[nodiscard]] std::vector<std::pair<uuid, std::shared_ptr<byte_stream>>> broken() const;
  [[nodiscard]] bool any_gives_state() const;
  /// Those that somebody still holds, with or without a connection.
  [[nodiscard]] std::vector<std::shared_ptr<byte_stream>> all() const;
  /// The process at the other end, once its connection is up.
  void note_peer(const byte_stream& of, const uuid& process);
  /// False when `id` is no stream's. The application may have dropped it: then `one` is null.
  [[nodiscard]] bool find(net::connection_id id, std::shared_ptr<byte_stream>& one) const;
  [[nodiscard]] bool remove(net::connection_id id, std::shared_ptr<byte_stream>& one);

  [[nodiscard]] static std::uint64_t token_of(net::connection_id id) { return id & ~mesh::id_of_dial(0); }

 private:
  result<std::shared_ptr<byte_stream>> add(net::connection_id id, const std::string& peer,
                                           const std::string& purpose, bool opened_here, const uuid& key);
  result<std::shared_ptr<byte_stream>> go_on(net::connection_id id, const mesh::hello& from);

  std::shared_ptr<way_out> out_;
  std::atomic<std::size_t> count_{0};  // of `open_`, written under the mutex
  mutable std::mutex mutex_;
  std::map<net::connection_id, std::weak_ptr<byte_stream>> open_;  // the application owns them
  struct lasting {
    std::weak_ptr<byte_stream> one;
    uuid peer;  ///< its process
  };
  std::map<uuid, lasting> lasting_;  // by their keys, also while they have no connection
  std::uint64_t last_token_ = mesh::foreign_tokens;
  bool is_over_ = false;
};

}  // namespace hauberk::engine
