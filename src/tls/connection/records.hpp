// The records of TLS 1.3 behind the handshake (RFC 8446 sections 4.6, 5 and 6). A payload is encrypted from
// where it lies into the output, and decrypted from the input to where it stays; `SSL_write` and `SSL_read`
// copy it twice each. From the moment this takes over, the `SSL` object must neither read nor write.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "tls/connection/record_keys.hpp"
#include "tls/connection/spans.hpp"

namespace hauberk::tls {

inline constexpr std::size_t record_bytes = 16 * 1024;  ///< of content, at most
/// A peer that sends more records than this in a row without data, such as key changes, only makes us work.
inline constexpr unsigned idle_records_max = 32;

class records {
 public:
  /// Right after the handshake of `connection`, before any record of application data. Nothing: OpenSSL goes
  /// on with it (TLS 1.2, AES-CCM, a client that asks for short records). `bytes` must outlive the result.
  static std::optional<records> take_over(SSL* connection, const traffic_secrets& secrets, spans& bytes);

  /// Why nothing more is read. Except after `closed` and `alerted`, an alert to the peer is in the output.
  enum class end {
    closed,       ///< by the peer, in order
    alerted,      ///< by the peer: see `alert`
    forged,       ///< a record is not authentic
    too_long,     ///< a record is
    unexpected,   ///< a record or message is malformed, or has no place here
    idle,         ///< more than `idle_records_max`
    idle_keys,    ///< the same, and all were key changes
    out_of_keys,  ///< OpenSSL could not make the next
  };

  [[nodiscard]] static std::string words_of(end why);

  /// Decrypts what has come, as far as it fits; 0 = nothing more until more input, or `ended`. All of `into`
  /// may be written to.
  [[nodiscard]] std::size_t read(std::span<std::byte> into);
  [[nodiscard]] std::optional<end> ended() const { return ended_; }
  [[nodiscard]] int alert() const { return alert_; }

  // These return false if OpenSSL fails, and once an alert was sent.

  [[nodiscard]] bool write(std::span<const std::byte> plain);
  /// Sends a KeyUpdate, and goes on with new keys.
  [[nodiscard]] bool change_keys(bool asks_peer);
  /// The peer has asked for new keys of our direction: they are due before the next `write`.
  [[nodiscard]] bool owes_keys() const { return owes_keys_; }
  [[nodiscard]] std::uint64_t key_changes_of_peer() const { return key_changes_of_peer_; }
  /// Sends close_notify.
  void close();

 private:
  records(record_keys in, record_keys out, spans& bytes, bool is_client)
      : in_(std::move(in)), out_(std::move(out)), bytes_(&bytes), is_client_(is_client) {}

  [[nodiscard]] std::span<std::byte> next_record();
  [[nodiscard]] std::size_t open(std::span<std::byte> record, std::byte* into);
  void take_alert(std::span<const std::byte> content);
  void take_handshake(std::span<const std::byte> content);
  void take_key_update(std::span<const std::byte> body, bool ends_record);
  [[nodiscard]] bool send(unsigned char type, std::span<const std::byte> content);
  void send_alert(int level, int alert);
  void refuse(end why, int alert);

  record_keys in_, out_;
  spans* bytes_;
  bool is_client_;

  /// A record that was decrypted in the input, for lack of room elsewhere: its data that were not read yet
  /// lie at the front of the input, and the rest of the record behind them.
  std::size_t unread_ = 0, behind_unread_ = 0;
  std::vector<std::byte> begun_;  ///< a handshake message of which a part has come
  unsigned idle_ = 0, idle_key_changes_ = 0;
  std::uint64_t key_changes_of_peer_ = 0;
  bool owes_keys_ = false, is_shut_ = false;
  std::optional<end> ended_;
  int alert_ = 0;
};

}  // namespace hauberk::tls
