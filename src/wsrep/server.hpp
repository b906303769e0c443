// The database server that has loaded the provider: what it said at the start, and its functions.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "hauberk/events.hpp"
#include "hauberk/log.hpp"
#include "wsrep/abi.hpp"
#include "wsrep/gtids/gtids.hpp"

namespace hauberk::wsrep {

[[nodiscard]] abi::id to_abi(const uuid& id) noexcept;
[[nodiscard]] uuid from_abi(const abi::id& id) noexcept;
[[nodiscard]] abi::gtid to_abi(const recovered_position& at) noexcept;
/// Nothing where the server says "undefined".
[[nodiscard]] std::optional<recovered_position> from_abi(const abi::gtid& at) noexcept;
inline constexpr abi::gtid nowhere{{}, abi::no_seqno};

/// One server of the cluster as the others see it.
struct server_card {
  uuid server;
  std::string name;
  std::string incoming;
  std::uint32_t protocol = 0;
  std::uint64_t started = 0;  ///< ms since 1970
  std::optional<gtid_origin> founds_with{};

  /// Servers number their rows by their place in a view, and tools write to the first: the one that runs
  /// longest.
  [[nodiscard]] bool is_before(const server_card& other) const noexcept {
    return std::tie(started, server) < std::tie(other.started, other.server);
  }
  [[nodiscard]] std::string text() const;
  /// Of a member whose card says nothing (an arbitrator), as much as there is.
  static server_card of(const member& one);
  /// For a view that needs a member of which nothing else is known.
  static server_card unknown(const uuid& server = {}) { return {server, "unknown", ""}; }
};

/// A view for the server.
struct view_image {
  recovered_position at;
  std::uint64_t number = 0;
  abi::view_status status = abi::primary;
  std::vector<server_card> members;
};

class server {
 public:
  explicit server(const abi::start& from);

  server_card card;
  const std::string address;  ///< of the node, for other nodes
  const std::string folder;
  const std::string options;
  const std::optional<recovered_position> recovered;

  void log(log_level level, std::string_view text) const;
  /// A line of the group's.
  void log(const log_line& line) const;

  // Each false or not 0 where the server could not.
  [[nodiscard]] bool connected(const view_image& to) const;
  [[nodiscard]] bool show(const view_image& now, void* applier) const;
  [[nodiscard]] bool synced() const { return call_.synced(call_.server) == 0; }
  /// Its request for a copy of the state; empty: it cannot take one while it runs.
  [[nodiscard]] std::optional<std::string> request_copy() const;
  [[nodiscard]] bool give_copy(void* applier, const std::string& request, const recovered_position& at) const;
  [[nodiscard]] int apply(void* applier, const abi::handle& handle, std::uint32_t flags,
                          const abi::buffer& data, const abi::meta& about, bool& is_last) const {
    return call_.apply(applier, &handle, flags, &data, &about, &is_last);
  }

 private:
  abi::start call_;  // its texts are not ours to keep: they are above
  mutable gtids gtids_;
};

}  // namespace hauberk::wsrep
