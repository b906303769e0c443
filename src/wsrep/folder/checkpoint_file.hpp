// The file with the newest checkpoint of the certifier. It has a line that names its format, a hash, and the
// protobuf message `Checkpoint`.
#pragma once

#include <optional>
#include <string>

#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {

class checkpoint_file {
 public:
  /// Copying scripts leave files with this ending where they are.
  explicit checkpoint_file(const std::string& folder)
      : folder_(folder), path_(folder + "/hauberk.checkpoint.gvwstate.dat") {}

  /// Nothing if there is no such file, or if it is damaged or of another format.
  [[nodiscard]] std::optional<wire::Checkpoint> load() const;
  /// Returns once it is on the disk. A power cut leaves this one or the one before. False if the disk
  /// refuses: errno says why.
  [[nodiscard]] bool save(const wire::Checkpoint& checkpoint) const;
  [[nodiscard]] const std::string& path() const noexcept { return path_; }

 private:
  std::string folder_, path_;
};

}  // namespace hauberk::wsrep
