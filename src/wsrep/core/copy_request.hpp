// A server's request for a copy: the name of the method, a zero byte, and what the joiner's script has named
// as its address.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace hauberk::wsrep {

inline constexpr const char* skip_refusal =
    "this server needs a copy of the state. With wsrep_sst_method=skip it would become Synced with other "
    "data than the cluster's, so it does not join, and its data are unchanged. Set wsrep_sst_method to "
    "mariabackup or rsync. If the data are a backup of this cluster, write the position of that backup "
    "to grastate.dat instead";

/// `wsrep_sst_method`. The request of `skip` says "trivial".
[[nodiscard]] std::string method_of(const std::string& request);
/// Whether the scripts of this method come with the server.
[[nodiscard]] bool is_stock_method(const std::string& method);

/// Also of a custom script that is made from that one, and keeps the name of its module.
[[nodiscard]] bool is_of_mariabackup(const std::string& request);

/// An address of the shape `[secret@]host:port[/rest]`.
struct script_address {
  std::string before;  ///< what precedes the host
  std::string host;    ///< without the brackets of IPv6
  std::uint16_t port = 0;
  std::string rest;

  /// Nothing where the address has another shape, which only the script understands.
  static std::optional<script_address> find(const std::string& request);
  [[nodiscard]] bool is_loopback() const;
  /// For mariabackup with TLS of its own: the donor's script goes on expecting `host` in the joiner's
  /// certificate, wherever it connects to.
  void name_certificate(const std::string& donor_address);
};

/// `wsrep_sst_receive_address` with the loopback interface in the place of its host.
[[nodiscard]] std::string on_loopback(const std::string& receive_address);

/// The request with this port on loopback in the place of its address. `is_for_ip6`: written so that a socket
/// of IPv6 reaches it.
[[nodiscard]] std::string with_port(const std::string& request, const script_address& old, std::uint16_t port,
                                    bool is_for_ip6 = false);

}  // namespace hauberk::wsrep
