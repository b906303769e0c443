// Encrypts a snapshot block by block, with the key of the history file (README.md, "Formats"). Failures are
// thrown.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/config.hpp"
#include "tls/sealing.hpp"

namespace hauberk::machine {

struct snapshot_keys {
  std::optional<tls::secret_key> wanted{};  ///< for new files; nothing: they are in clear
  std::vector<std::string> files{};         ///< to try on an encrypted one
  const char* option = "gcache.encryption_key_file or gcache.encryption_old_key_file";  ///< that names them

  static snapshot_keys to_read(const config& options);
  /// Errors: bad_option, bad_file.
  static result<snapshot_keys> of(const config& options);
};

class snapshot_cipher {
 public:
  static constexpr std::size_t clear_bytes = std::size_t{256} << 10U;  ///< of each block but the last
  static constexpr std::size_t added_bytes = tls::sealer::added_bytes,
                               sealed_bytes = clear_bytes + added_bytes;
  static constexpr std::size_t header_bytes = 32 + added_bytes;

  snapshot_cipher(const tls::secret_key& key, std::uint64_t file_id) : sealer_(key), file_id_(file_id) {}
  /// Null unless these bytes are a sound header. Throws if no key fits.
  static std::unique_ptr<snapshot_cipher> for_header(std::string_view header, const snapshot_keys& keys);

  [[nodiscard]] std::string header();
  [[nodiscard]] bool has_former_key() const { return has_former_key_; }
  [[nodiscard]] std::string seal(std::uint64_t block, std::span<const char> clear);
  /// In place. False: it is damaged.
  [[nodiscard]] bool unseal(std::uint64_t block, std::string& bytes);

 private:
  tls::sealer sealer_;
  const std::uint64_t file_id_;
  bool has_former_key_ = false;
};

}  // namespace hauberk::machine
