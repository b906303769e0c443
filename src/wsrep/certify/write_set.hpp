// A transaction as it travels: the server's data, what it touches, and who began it. It is one protobuf
// message whose first field is the data, so that neither end copies or parses that.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"
#include "proto/wsrep.pb.h"
#include "wsrep/certify/key_path.hpp"
#include "wsrep/os/scratch_file.hpp"

namespace hauberk::wsrep {

/// Being made at the server where the transaction runs.
class write_set {
 public:
  write_set();

  key_paths keys;
  void add(const void* data, std::size_t size);
  /// From this size on it is worth a file.
  static constexpr std::size_t large_bytes = 16U << 20U;
  [[nodiscard]] bool becomes_large_by(std::size_t bytes) const {
    return size() < large_bytes && size() + bytes >= large_bytes;
  }
  /// It goes on in a file in that folder, for as long as that works.
  void move_to_file(const std::string& folder);

  /// Ends the data, and adds the keys and what `rest` says.
  void seal(wire::Message& rest);
  /// All of it, and then `last`, which is another one with the next call.
  [[nodiscard]] std::span<const std::byte> payload(const wire::Message& last);

  [[nodiscard]] std::size_t size() const noexcept { return all().size(); }
  [[nodiscard]] abi::buffer data() const noexcept;

 private:
  [[nodiscard]] std::string_view all() const noexcept { return file_ ? file_->bytes() : bytes_; }
  void flush();

  std::string bytes_;  // with a file, only on their way there
  std::unique_ptr<os::scratch_file> file_;
  std::size_t data_ends_ = 0;
  std::size_t sealed_ = 0;
};

/// A message of another server, or an own one that comes back.
struct received_set {
  std::span<const std::byte> data;    ///< within the payload
  wire::Message said;                 ///< the rest
  cookie_t number = 0;                ///< of an own one, by which the sender finds who waits for it
  std::shared_ptr<const void> owner;  ///< of the payload; null: it ends with the next event

  /// It is neither a transaction nor a part of one.
  [[nodiscard]] bool is_note() const { return said.flags() == 0 && data.empty(); }
};

/// Bytes that outlive their event.
struct lasting_bytes {
  std::span<const std::byte> bytes;
  std::shared_ptr<const void> owner;

  /// These bytes of that set's payload. They are copied unless it has an owner.
  static lasting_bytes of(const received_set& set, std::span<const std::byte> bytes);
};

/// Reuses the memory of `into`. False where it is none of ours.
[[nodiscard]] bool read(std::span<const std::byte> payload, received_set& into);

}  // namespace hauberk::wsrep
