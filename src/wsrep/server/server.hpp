// The database server that has loaded the provider: what it said at the start, and its functions.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"
#include "hauberk/log.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/abi.hpp"
#include "wsrep/server/configuration.hpp"
#include "wsrep/server/gtids.hpp"
#include "wsrep/server/lost_streams.hpp"
#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {

[[nodiscard]] inline std::string text_or_empty(const char* from) { return from == nullptr ? "" : from; }
[[nodiscard]] abi::id to_abi(const uuid& id) noexcept;
[[nodiscard]] uuid from_abi(const abi::id& id) noexcept;
[[nodiscard]] abi::gtid to_abi(const recovered_position& at) noexcept;
/// Nothing where the server says "undefined".
[[nodiscard]] std::optional<recovered_position> from_abi(const abi::gtid& at) noexcept;
inline constexpr abi::gtid nowhere{{}, abi::no_seqno};

class server {
 public:
  /// Throws if the server lacks a name that safety needs.
  explicit server(const abi::start& from);

  server_card card;
  const std::string address;  ///< of the node, for other nodes
  const std::string folder;
  const std::string options;
  const server_exports names{os::find_symbol};
  const configuration configured;
  mutable lost_streams lost{names};

  /// `datadir`. `wsrep_data_home_dir` may name another `folder`.
  [[nodiscard]] std::string tables_folder() const {
    return names.tables_folder != nullptr ? names.tables_folder : folder;
  }
  /// `wsrep_sst_method`; empty if the server does not tell.
  [[nodiscard]] std::string sst_method() const;

  /// The version of its own protocol that the server was last told to use.
  [[nodiscard]] std::uint32_t protocol() const { return protocol_; }

  void log(log_level level, std::string_view text) const;
  /// A line of the group's.
  void log(const log_line& line) const;

  /// See `gtids::rest`.
  void rest(const recovered_position& at) const { gtids_.rest(at); }
  void pass_logged_gtids() const { gtids_.pass_logged(); }

  // Each false or not 0 where the server could not.
  [[nodiscard]] bool connected(const view_image& to) const;
  [[nodiscard]] bool show(const view_image& now, void* applier) const;
  /// After `connected`, and before the first view: it writes nothing to them. False: it has not done so.
  [[nodiscard]] bool open_tables(const recovered_position& at) const;
  [[nodiscard]] bool synced() const { return call_.synced(call_.server) == 0; }
  /// Its request for a copy of the state; empty: it cannot take one while it runs. `address`, unless it
  /// is empty, takes the place of `wsrep_sst_receive_address`.
  [[nodiscard]] std::optional<std::string> request_copy(const std::string& address) const;
  [[nodiscard]] bool give_copy(void* applier, const std::string& request, const recovered_position& at) const;
  [[nodiscard]] int apply(void* applier, const abi::handle& handle, std::uint32_t flags,
                          const abi::buffer& data, const abi::meta& about, bool& is_last) const;

 private:
  [[nodiscard]] const server_exports& checked_exports() const;

  abi::start call_;  // its texts are not ours to keep: they are above
  mutable std::atomic<std::uint32_t> protocol_;
  mutable gtids gtids_;
  mutable std::once_flag has_looked_;
  mutable const void* gtid_number_ = nullptr;  // the variable
};

}  // namespace hauberk::wsrep
