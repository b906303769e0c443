#include "machine/snapshot_cipher.hpp"

#include <array>
#include <stdexcept>

#include "machine/encoding.hpp"
#include "machine/option_values.hpp"
#include "tls/files/key_file.hpp"
#include "wire/checksum.hpp"

namespace hauberk::machine {
namespace {

constexpr std::string_view sealed_mark = "hauberk sealed 1";
/// It is empty, and tells a wrong key from damage.
constexpr std::uint64_t block_in_header = ~std::uint64_t{0};

std::string context_of(std::uint64_t block) {
  std::string made(sealed_mark);
  append_number(made, block);
  return made;
}

}  // namespace

snapshot_keys snapshot_keys::to_read(const config& options) {
  return {
      .files = {*options.get("gcache.encryption_key_file"), *options.get("gcache.encryption_old_key_file")}};
}

result<snapshot_keys> snapshot_keys::of(const config& options) {
  const std::string current = *options.get("gcache.encryption_key_file");
  snapshot_keys made = to_read(options);
  const bool follows_history = options.get("service.encrypt_snapshots")->empty();
  if (!is_on(options, follows_history ? "gcache.encryption" : "service.encrypt_snapshots")) return made;
  if (current.empty())
    return error(errc::bad_option,
                 "service.encrypt_snapshots=yes needs a key: set gcache.encryption_key_file");
  const auto read = tls::read_key_file(current);
  if (!read) return error(errc::bad_file, "gcache.encryption_key_file=" + current + ": " + read.error().text);
  made.wanted = read->key;
  return made;
}

std::unique_ptr<snapshot_cipher> snapshot_cipher::for_header(std::string_view header,
                                                             const snapshot_keys& keys) {
  if (header.size() != header_bytes || !header.starts_with(sealed_mark)) return nullptr;
  std::string_view summed = take_bytes(header, header_bytes - number_bytes);
  if (take_number(header) != wire::crc32c(std::as_bytes(std::span(summed)))) return nullptr;
  summed.remove_prefix(sealed_mark.size());
  const std::uint64_t file_id = take_number(summed);
  std::string tried;
  for (const std::string& file : keys.files) {
    if (file.empty()) continue;
    const auto read = tls::read_key_file(file);
    if (!read) throw std::runtime_error("it is encrypted; " + file + ": " + read.error().text);
    auto made = std::make_unique<snapshot_cipher>(read->key, file_id);
    made->has_former_key_ = !tried.empty();
    if (std::string proof(summed); made->unseal(block_in_header, proof)) return made;
    tried += (tried.empty() ? "" : " or ") + file;
  }
  throw std::runtime_error("it is encrypted" +
                           (tried.empty() ? "" : " with another key than that in " + tried) +
                           ": name its key with " + keys.option);
}

std::string snapshot_cipher::header() {
  std::string made(sealed_mark);
  append_number(made, file_id_);
  made += seal(block_in_header, {});
  append_number(made, wire::crc32c(std::as_bytes(std::span(made))));
  return made;
}

std::string snapshot_cipher::seal(std::uint64_t block, std::span<const char> clear) {
  std::string made(clear.size() + added_bytes, 0);
  const std::string context = context_of(block);
  const auto done = sealer_.seal(file_id_, std::as_bytes(std::span(context)),
                                 std::array{std::as_bytes(clear)}, std::as_writable_bytes(std::span(made)));
  if (!done) throw std::runtime_error(done.error().text);
  return made;
}

bool snapshot_cipher::unseal(std::uint64_t block, std::string& bytes) {
  const std::string context = context_of(block);
  if (bytes.size() < added_bytes ||
      !sealer_.unseal(file_id_, std::as_bytes(std::span(context)), std::as_writable_bytes(std::span(bytes))))
    return false;
  bytes.resize(bytes.size() - added_bytes);
  return true;
}

}  // namespace hauberk::machine
