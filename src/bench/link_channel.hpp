// One direction of one loopback TCP connection, and our link on it. All is blocking: the sender runs on the
// caller's thread, the receiver on one of its own. Failures are thrown.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <string>

#include "base/bytes.hpp"
#include "bench/scratch.hpp"
#include "tls/context.hpp"
#include "wire/codec.hpp"

namespace hauberk::bench {

/// How the bytes are cut. Gathered: messages are collected up to `batch_bytes` before each write.
struct shape {
  std::size_t message_bytes = 1024;
  std::size_t batch_bytes = 0;  ///< 0 = every message on its own
  bool is_text = false;
  wire::compression compression{};
  base::buffer sample{};  ///< sent round and round, if there is one. It has `write_bytes` at least

  [[nodiscard]] std::size_t write_bytes() const {
    return batch_bytes <= message_bytes ? message_bytes : batch_bytes / message_bytes * message_bytes;
  }
};

/// A cipher list as OpenSSL and we understand it; empty = no TLS.
struct cipher {
  std::string label, list;
  bool is_tls12 = false;
};

/// What a link allows. Those that are left out differ from these only in the handshake.
inline const std::array ciphers{
    cipher{"AES-128-GCM", "TLS_AES_128_GCM_SHA256", false},
    cipher{"AES-256-GCM", "TLS_AES_256_GCM_SHA384", false},
    cipher{"CHACHA20", "TLS_CHACHA20_POLY1305_SHA256", false},
    cipher{"AES-128-CCM", "TLS_AES_128_CCM_SHA256", false},
    cipher{"TLS1.2-AES-128-GCM", "ECDHE-ECDSA-AES128-GCM-SHA256", true},
    cipher{"TLS1.2-AES-256-GCM", "ECDHE-ECDSA-AES256-GCM-SHA384", true},
    cipher{"TLS1.2-CHACHA20", "ECDHE-ECDSA-CHACHA20-POLY1305", true},
};

class channel {
 public:
  virtual ~channel() = default;
  /// Sends `writes` times `shape::write_bytes`; all of it has been given to the socket on return.
  virtual void send(std::size_t writes) = 0;
  virtual void end() noexcept = 0;
  /// Payload bytes that came; blocks for at least one; 0 = the end.
  virtual std::size_t receive() = 0;
};

/// Certificates for both ends.
class materials {
 public:
  materials();
  [[nodiscard]] const tls::pair_files& files(bool is_client) const { return is_client ? client_ : server_; }
  [[nodiscard]] std::string ca_file() const { return authority_.cert(); }

 private:
  scratch folder_;
  authority authority_;
  tls::pair_files client_, server_;
};

/// Without a cipher: the plaintext group mode.
[[nodiscard]] std::unique_ptr<channel> make_link(const shape& how, const cipher& what, const materials& from);
/// The bytes of the frames for all of `how.sample`, without those of TLS.
[[nodiscard]] std::size_t frame_bytes(const shape& how);

/// Connect, mutually authenticated handshake, close; the contexts are made once.
class greeter {
 public:
  virtual ~greeter() = default;
  virtual void greet() = 0;
};
/// With both hellos: until the link is up at both ends.
[[nodiscard]] std::unique_ptr<greeter> make_link_greeter(const cipher& what, const materials& from);

}  // namespace hauberk::bench
