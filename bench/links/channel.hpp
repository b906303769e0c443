// What link_bench compares our link with: what a program would write itself (plain TCP, OpenSSL on the
// socket, asio::ssl::stream).
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <memory>

#include "bench/link_channel.hpp"

struct ssl_ctx_st;

namespace hauberk::bench {

struct sockets {
  boost::asio::ip::tcp::socket client, server;
};
/// Connected over 127.0.0.1, without Nagle's delay.
[[nodiscard]] sockets connect_pair(boost::asio::io_context& io);

/// It demands as much of the peer as ours do. The caller frees it.
[[nodiscard]] ssl_ctx_st* openssl_context(const materials& from, const cipher& what, bool is_client);

[[nodiscard]] std::unique_ptr<channel> make_tcp(const shape& how);
[[nodiscard]] std::unique_ptr<channel> make_openssl(const shape& how, const cipher& what,
                                                    const materials& from);
[[nodiscard]] std::unique_ptr<channel> make_asio(const shape& how, const cipher& what, const materials& from);
[[nodiscard]] std::unique_ptr<greeter> make_openssl_greeter(const cipher& what, const materials& from);

}  // namespace hauberk::bench
