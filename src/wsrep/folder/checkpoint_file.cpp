#include "wsrep/folder/checkpoint_file.hpp"

#include "base/format.hpp"
#include "wsrep/certify/key_path.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

std::string head_of(std::string_view body) {
  return fmt::format("hauberk checkpoint 1 {:016x}\n", hash_part(0, body.data(), body.size()));
}

}  // namespace

std::optional<wire::Checkpoint> checkpoint_file::load() const {
  const std::string text = os::read_file(path_).value_or("");
  const std::string body = text.substr(text.find('\n') + 1);
  wire::Checkpoint made;
  if (text != head_of(body) + body || !made.ParseFromString(body)) return std::nullopt;
  return made;
}

bool checkpoint_file::save(const wire::Checkpoint& checkpoint) const {
  const std::string body = checkpoint.SerializeAsString();
  return os::replace_file(path_, folder_ + "/hauberk.checkpoint.new.gvwstate.dat", head_of(body) + body);
}

}  // namespace hauberk::wsrep
