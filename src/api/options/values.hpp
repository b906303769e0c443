// What a checked set of options means, in the types of the rooms that use it. `config::parse` fills it;
// `group::join` hands each part down. Process ids and the port really bound are not known here.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/log.hpp"
#include "base/time.hpp"
#include "engine/policy/policy.hpp"
#include "engine/settings.hpp"
#include "hauberk/config.hpp"
#include "tls/settings.hpp"
#include "wire/codec.hpp"

namespace hauberk {

struct config::values : engine::node_options {
  bool is_server = false;           ///< node.profile=mariadb: see server_profile.hpp
  std::vector<std::string> listen;  ///< host:port, IPv6 in brackets; also in `sockets.listen`
  std::vector<std::string> peers;   ///< host:port; also in `meshing.seeds`

  bool encrypted = true;   ///< socket.ssl
  tls::settings security;  ///< meaningful when `encrypted`
  wire::compression compression;
  bool is_durable = true;

  base::duration handshake_timeout = std::chrono::seconds(5);  ///< TLS and hellos together

  bool wait_prim = true;
  base::duration wait_prim_timeout = std::chrono::seconds(30);
  std::string history_dir;                       ///< gcache.dir; empty = history in memory alone
  std::string history_name = "hauberk.history";  ///< gcache.name
  std::uint64_t history_memory = 128U << 20U;    ///< gcache.mem_size: of it, in memory

  std::map<std::string, std::string, std::less<>> in_force;  ///< every key, as text: what `get` answers
  std::string given;                                         ///< see `config::given`
  std::vector<std::string> notes;  ///< for the log: what was accepted can hardly be meant,
  std::size_t warnings = 0;        ///< so many of them; the others have no effect
  std::size_t mistakes = 0;        ///< the first of the warnings: the others only ask for what is not offered

  /// Puts the notes into the log, but for those that are in `told`.
  void tell(const base::logger& words, const std::vector<std::string>& told = {}) const {
    for (std::size_t i = 0; i < notes.size(); ++i)
      if (std::ranges::find(told, notes[i]) == told.end())
        words(i < warnings ? base::level::warning : base::level::info, notes[i]);
  }

  /// A set that was checked.
  static config wrap(std::shared_ptr<const values> made) { return config(std::move(made)); }

  /// What has to be the same at all members.
  [[nodiscard]] engine::common_settings common() const {
    return {encrypted,
            security,
            compression,
            replication.policy,
            {replication.keepalive_period, replication.suspect_timeout},
            is_durable};
  }
};

}  // namespace hauberk
