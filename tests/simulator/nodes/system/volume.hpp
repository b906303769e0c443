// A machine's disk: one real folder, and what a power cut would leave of it. The kernel thus answers all
// calls as it does in production. file_calls.cpp tells this class of each write and each sync, and no sync is
// real.
#pragma once

#include <sys/types.h>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/random.hpp"

namespace hauberk::simulator::nodes {

/// An inode, and how it differs from what the disk has.
class cached_file {
 public:
  /// What it has now counts as synced.
  explicit cached_file(const std::string& path);
  cached_file(const cached_file&) = delete;
  cached_file& operator=(const cached_file&) = delete;
  ~cached_file();

  /// Before these bytes are overwritten or cut off.
  void note_write(off_t at, off_t bytes);
  void sync();
  /// Each sector that was written since the last sync has its old or its new bytes, and likewise the size.
  void lose_power(base::random& chance);
  /// Changes a byte that is not zero, outside of the last syncs: there damage looks like a torn write.
  void damage(base::random& chance);
  [[nodiscard]] std::string content() const;
  [[nodiscard]] off_t size() const;

 private:
  void keep_sectors(off_t at, off_t bytes);

  const int descriptor_;
  off_t synced_size_ = 0;
  std::map<off_t, std::string>
      on_disk_;  // by offset: the sectors below `synced_size_` that were written since
  std::array<std::map<off_t, off_t>, 3>
      written_;  // beginning and end: since the last sync, and in the two before
};

class volume {
 public:
  /// The files of a folder, by their names.
  using image = std::map<std::string, std::string>;

  /// Within it. The names of its files begin with this and a slash.
  static constexpr std::string_view other_folder = "other";
  /// Within it. Its files only show the state of a model, so neither power cuts nor operators reach them.
  /// Every server has them from the start. So it is named like a database that a joiner does not set aside.
  static constexpr std::string_view model_folder = "sys";

  /// Makes that folder.
  explicit volume(const std::string& folder);

  bool is_full = false;      ///< it refuses all writes
  std::string foreign_file;  ///< the path of one that belongs to another user

  [[nodiscard]] const std::string& folder() const { return folder_; }
  [[nodiscard]] std::string path_of(std::string_view name) const { return folder_ + "/" + std::string(name); }

  /// For a process that has opened it.
  [[nodiscard]] std::shared_ptr<cached_file> file_at(const std::string& path);
  /// A file in `model_folder`.
  void show(std::string_view name, std::string_view content, std::uint64_t written_at_ms = 0) const;
  void hide(std::string_view name) const;
  void sync_names();
  void sync_all();
  /// The names are those of now, or of the last sync of the folder.
  void lose_power(base::random& chance);

  // For an operator, while no process runs. What these change is on the disk at once.

  [[nodiscard]] std::set<std::string> names() const;
  [[nodiscard]] std::optional<std::string> read(std::string_view name) const;
  [[nodiscard]] image back_up() const;
  void write(std::string_view name, std::string_view content);
  void remove(std::string_view name);
  void restore(const image& from);
  /// See `cached_file::damage`.
  void damage(std::string_view name, base::random& chance);

 private:
  using directory = std::map<std::string, std::shared_ptr<cached_file>>;
  [[nodiscard]] directory list();

  const std::string folder_;
  std::map<ino_t, std::shared_ptr<cached_file>> files_;
  directory synced_names_;
};

}  // namespace hauberk::simulator::nodes
