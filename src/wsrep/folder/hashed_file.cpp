#include "wsrep/folder/hashed_file.hpp"

#include <utility>

#include "base/format.hpp"
#include "wsrep/certify/key_path.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {

// Copying scripts leave files with this ending where they are.
hashed_file::hashed_file(const std::string& folder, std::string kind)
    : kind_(std::move(kind)),
      path_(fmt::format("{}/hauberk.{}.gvwstate.dat", folder, kind_)),
      fresh_path_(fmt::format("{}/hauberk.{}.new.gvwstate.dat", folder, kind_)) {}

std::string hashed_file::head_of(std::string_view content) const {
  return fmt::format("hauberk {} 1 {:016x}\n", kind_, hash_part(0, content.data(), content.size()));
}

std::optional<std::string> hashed_file::load() const {
  const std::string text = os::read_file(path_).value_or("");
  std::string content = text.substr(text.find('\n') + 1);
  return text == head_of(content) + content ? std::optional(std::move(content)) : std::nullopt;
}

bool hashed_file::save(const std::string& content) const {
  return os::replace_file(path_, fresh_path_, head_of(content) + content);
}

bool hashed_file::save_padded(std::string content) const {
  constexpr std::size_t sector_bytes = 512;
  const std::size_t room = sector_bytes - head_of("").size();
  if (content.size() < room) content.resize(room, ' ');
  const bool keeps_size = content.size() == room && os::size_of(path_) == sector_bytes;
  return keeps_size ? os::write_file(path_, head_of(content) + content) : save(content);
}

}  // namespace hauberk::wsrep
