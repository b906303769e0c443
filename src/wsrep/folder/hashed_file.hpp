// A small file whose first line names its format, and has a hash of the rest.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hauberk::wsrep {

class hashed_file {
 public:
  /// `kind` is a word for its name and its first line.
  hashed_file(const std::string& folder, std::string kind);

  /// Nothing if there is no such file, or if it is damaged or of another format.
  [[nodiscard]] std::optional<std::string> load() const;
  /// Returns once it is on the disk. A power cut leaves this content or the one before. False if the disk
  /// refuses: errno says why.
  [[nodiscard]] bool save(const std::string& content) const;
  /// The same, with blanks after the content if it fits one sector. That is written in place, which costs
  /// one sync and no commit of the volume's journal.
  [[nodiscard]] bool save_padded(std::string content) const;
  [[nodiscard]] const std::string& path() const noexcept { return path_; }

 private:
  [[nodiscard]] std::string head_of(std::string_view content) const;

  std::string kind_, path_, fresh_path_;
};

}  // namespace hauberk::wsrep
