// The file with the newest checkpoint of the certifier: the protobuf message `Checkpoint`.
#pragma once

#include <optional>
#include <string>

#include "proto/wsrep.pb.h"
#include "wsrep/folder/hashed_file.hpp"

namespace hauberk::wsrep {

/// See `hashed_file`.
class checkpoint_file {
 public:
  explicit checkpoint_file(const std::string& folder) : file_(folder, "checkpoint") {}

  [[nodiscard]] std::optional<wire::Checkpoint> load() const {
    const std::optional<std::string> content = file_.load();
    wire::Checkpoint made;
    return content && made.ParseFromString(*content) ? std::optional(made) : std::nullopt;
  }
  [[nodiscard]] bool save(const wire::Checkpoint& one) const { return file_.save(one.SerializeAsString()); }
  [[nodiscard]] const std::string& path() const noexcept { return file_.path(); }

 private:
  hashed_file file_;
};

}  // namespace hauberk::wsrep
