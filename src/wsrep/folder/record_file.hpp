// The file with the `node_record`: the protobuf message `Record` in a `hashed_file`.
#pragma once

#include <optional>
#include <string>

#include "wsrep/folder/hashed_file.hpp"
#include "wsrep/folder/node_record.hpp"

namespace hauberk::wsrep {

class record_file {
 public:
  explicit record_file(const std::string& folder) : file_(folder, "record") {}

  /// Nothing if the file is missing or damaged.
  [[nodiscard]] std::optional<node_record> load() const;
  /// Returns once it is on the disk. A power cut leaves this record or the one before. False if the disk
  /// refuses: errno says why.
  [[nodiscard]] bool save(const node_record& record) const;
  [[nodiscard]] const std::string& path() const noexcept { return file_.path(); }

 private:
  hashed_file file_;
};

}  // namespace hauberk::wsrep
