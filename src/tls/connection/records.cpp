// What may come behind a handshake: data, alerts, key changes, and tickets, which nobody uses here.
#include "tls/connection/records.hpp"

#include <algorithm>
#include <array>

#include "tls/diagnosis/words.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t head_bytes = record_keys::head_bytes, tag_bytes = record_keys::tag_bytes;
constexpr std::size_t message_head_bytes = 4;
constexpr std::size_t message_bytes_max = record_bytes;  // of a ticket

std::size_t number_of(std::span<const std::byte> big_endian) {
  std::size_t number = 0;
  for (const std::byte one : big_endian) number = number << 8U | std::to_integer<std::size_t>(one);
  return number;
}

}  // namespace

std::optional<records> records::take_over(SSL* connection, const traffic_secrets& secrets, spans& bytes) {
  // A ticket would have used the first nonce.
  if (SSL_version(connection) != TLS1_3_VERSION || SSL_get_num_tickets(connection) != 0 ||
      SSL_has_pending(connection) != 0)
    return std::nullopt;
  const int shorter = SSL_SESSION_get_max_fragment_length(SSL_get_session(connection));  // RFC 6066
  if (shorter >= TLSEXT_max_fragment_length_512 && shorter <= TLSEXT_max_fragment_length_4096)
    return std::nullopt;
  const bool is_client = SSL_is_server(connection) == 0;
  const SSL_CIPHER* const suite = SSL_get_current_cipher(connection);
  auto in = record_keys::make(suite, is_client ? secrets.server : secrets.client, record_keys::use::open);
  auto out = record_keys::make(suite, is_client ? secrets.client : secrets.server, record_keys::use::seal);
  if (in && out) return records(std::move(*in), std::move(*out), bytes, is_client);
  ERR_clear_error();
  return std::nullopt;
}

std::string records::words_of(end why) {
  const std::string in_a_row = std::to_string(idle_records_max + 1) + " times in a row";
  const std::string cause = ": bytes were changed on the way, or the peer is broken";
  switch (why) {
    case end::closed:
    case end::alerted:
      return "the peer closed the TLS connection";
    case end::forged:
      return forged_record_words;
    case end::too_long:
      return "a record is longer than TLS allows" + cause;
    case end::unexpected:
      return "a record is of a kind that TLS 1.3 does not allow here" + cause;
    case end::idle:
      return "the peer sent a record without data " + in_a_row;
    case end::idle_keys:
      return "the peer changed its keys " + in_a_row + " without sending anything";
    case end::out_of_keys:
      break;
  }
  return "OpenSSL could not derive the peer's next keys";
}

// ---- reading ----

std::size_t records::read(std::span<std::byte> into) {
  input_span& input = bytes_->in;
  std::size_t total = 0;
  while (total < into.size() && !ended_) {
    const auto room = into.subspan(total);
    if (unread_ != 0) {
      const std::size_t count = input.take(room.data(), std::min(unread_, room.size()));
      total += count;
      unread_ -= count;
      if (unread_ == 0) input.skip(behind_unread_);
      continue;
    }
    const auto record = next_record();
    if (record.empty()) break;
    if (record.size() - head_bytes - tag_bytes <= room.size()) {
      total += open(record, room.data());
      input.skip(record.size());
      continue;
    }
    if (total != 0) break;  // the caller may come back with more room
    unread_ = open(record, record.data() + head_bytes);
    behind_unread_ = record.size() - head_bytes - unread_;
    input.skip(unread_ != 0 ? head_bytes : record.size());
  }
  return total;
}

/// Empty unless a whole record of a possible length is at the front of the input.
std::span<std::byte> records::next_record() {
  const auto input = bytes_->in.unread();
  if (input.size() < head_bytes) return {};
  const std::size_t length = number_of(input.subspan(3, 2));
  if (input[0] != std::byte{SSL3_RT_APPLICATION_DATA}) {
    refuse(end::unexpected, SSL_AD_UNEXPECTED_MESSAGE);
  } else if (head_bytes + length > record_keys::sealed_bytes(record_bytes)) {
    refuse(end::too_long, SSL_AD_RECORD_OVERFLOW);
  } else if (length < tag_bytes) {
    refuse(end::forged, SSL_AD_BAD_RECORD_MAC);
  } else if (input.size() >= head_bytes + length) {
    return input.first(head_bytes + length);
  }
  return {};
}

/// Returns how many bytes of data are at `into` now.
std::size_t records::open(std::span<std::byte> record, std::byte* into) {
  if (!in_.open(record, into)) {
    refuse(end::forged, SSL_AD_BAD_RECORD_MAC);
    return 0;
  }
  std::size_t size = record.size() - head_bytes - tag_bytes;
  while (size != 0 && into[size - 1] == std::byte{0}) --size;  // padding
  const int type = size == 0 ? 0 : std::to_integer<int>(into[--size]);
  const bool is_data = type == SSL3_RT_APPLICATION_DATA && begun_.empty();
  if (is_data && size != 0) {
    idle_ = idle_key_changes_ = 0;
    return size;
  }
  if (type == SSL3_RT_HANDSHAKE && size != 0) {
    take_handshake({into, size});
  } else if (type == SSL3_RT_ALERT && begun_.empty()) {
    take_alert({into, size});
  } else if (!is_data) {
    refuse(end::unexpected, SSL_AD_UNEXPECTED_MESSAGE);
  }
  if (++idle_ > idle_records_max && !ended_)
    refuse(idle_key_changes_ == idle_ ? end::idle_keys : end::idle, SSL_AD_UNEXPECTED_MESSAGE);
  return 0;
}

void records::take_alert(std::span<const std::byte> content) {
  if (content.size() != 2) return refuse(end::unexpected, SSL_AD_DECODE_ERROR);
  alert_ = std::to_integer<int>(content[1]);
  if (alert_ == SSL_AD_USER_CANCELLED) return;  // close_notify follows
  ended_ = alert_ == SSL_AD_CLOSE_NOTIFY ? end::closed : end::alerted;
  is_shut_ = is_shut_ || ended_ == end::alerted;
}

void records::take_handshake(std::span<const std::byte> content) {
  begun_.insert(begun_.end(), content.begin(), content.end());
  std::span<const std::byte> rest(begun_);
  while (rest.size() >= message_head_bytes && !ended_) {
    const int type = std::to_integer<int>(rest[0]);
    const std::size_t length = number_of(rest.subspan(1, 3));
    const bool is_expected = type == SSL3_MT_KEY_UPDATE || (type == SSL3_MT_NEWSESSION_TICKET && is_client_);
    if (!is_expected || length > message_bytes_max) return refuse(end::unexpected, SSL_AD_UNEXPECTED_MESSAGE);
    if (rest.size() < message_head_bytes + length) break;
    const auto body = rest.subspan(message_head_bytes, length);
    rest = rest.subspan(message_head_bytes + length);
    if (type == SSL3_MT_KEY_UPDATE) take_key_update(body, rest.empty());
  }
  begun_.erase(begun_.begin(), begun_.end() - static_cast<std::ptrdiff_t>(rest.size()));
}

void records::take_key_update(std::span<const std::byte> body, bool ends_record) {
  if (!ends_record) return refuse(end::unexpected, SSL_AD_UNEXPECTED_MESSAGE);
  if (body.size() != 1) return refuse(end::unexpected, SSL_AD_DECODE_ERROR);
  const int request = std::to_integer<int>(body[0]);
  if (request != SSL_KEY_UPDATE_REQUESTED && request != SSL_KEY_UPDATE_NOT_REQUESTED)
    return refuse(end::unexpected, SSL_AD_ILLEGAL_PARAMETER);
  if (!in_.update()) return refuse(end::out_of_keys, SSL_AD_INTERNAL_ERROR);
  owes_keys_ = owes_keys_ || request == SSL_KEY_UPDATE_REQUESTED;
  ++key_changes_of_peer_;
  ++idle_key_changes_;
}

void records::refuse(end why, int alert) {
  ERR_clear_error();
  ended_ = why;
  send_alert(SSL3_AL_FATAL, alert);
}

// ---- writing ----

bool records::write(std::span<const std::byte> plain) {
  for (std::size_t at = 0; at < plain.size(); at += record_bytes)
    if (!send(SSL3_RT_APPLICATION_DATA, plain.subspan(at, std::min(record_bytes, plain.size() - at))))
      return false;
  return true;
}

// Only a KeyUpdate that asks for nothing answers a request.
bool records::change_keys(bool asks_peer) {
  const std::array<unsigned char, 5> message{
      SSL3_MT_KEY_UPDATE, 0, 0, 1,
      static_cast<unsigned char>(asks_peer ? SSL_KEY_UPDATE_REQUESTED : SSL_KEY_UPDATE_NOT_REQUESTED)};
  owes_keys_ = owes_keys_ && asks_peer;
  return send(SSL3_RT_HANDSHAKE, std::as_bytes(std::span(message))) && out_.update();
}

void records::close() { send_alert(SSL3_AL_WARNING, SSL_AD_CLOSE_NOTIFY); }

void records::send_alert(int level, int alert) {
  const std::array message{static_cast<std::byte>(level), static_cast<std::byte>(alert)};
  (void)send(SSL3_RT_ALERT, message);  // else the peer sees the connection end without it
  is_shut_ = true;
}

// A record counts as output only once it is sealed.
bool records::send(unsigned char type, std::span<const std::byte> content) {
  const std::size_t size = record_keys::sealed_bytes(content.size());
  is_shut_ = is_shut_ || !out_.seal(type, content, bytes_->out.space(size));
  if (!is_shut_) bytes_->out.filled(size);
  return !is_shut_;
}

}  // namespace hauberk::tls
