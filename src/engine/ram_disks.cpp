#include "engine/ram_disks.hpp"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <fstream>

#include "base/format.hpp"

namespace hauberk::engine {
namespace {

/// Empty, too, for a path that does not exist.
std::string ram_disk_of_file(const std::filesystem::path& path, int layers) {
  struct statfs volume {};
  struct stat file {};
  if (::statfs(path.c_str(), &volume) != 0 || ::stat(path.c_str(), &file) != 0) return {};
  if (volume.f_type == TMPFS_MAGIC) return "tmpfs";
  if (volume.f_type == RAMFS_MAGIC) return "ramfs";
  return ram_disk_behind(fmt::format("/sys/dev/block/{}:{}", major(file.st_dev), minor(file.st_dev)), layers);
}

/// A file that is not there yet will be on the volume of its folder.
std::string ram_disk_for(std::filesystem::path path) {
  std::error_code unknown;
  while (path.has_relative_path() && !std::filesystem::exists(path, unknown) && !unknown)
    path = path.parent_path();
  return ram_disk_of_file(path, device_layers_max);
}

}  // namespace

std::string ram_disk_behind(const std::filesystem::path& device, int layers) {
  std::error_code unknown;
  std::filesystem::path whole = std::filesystem::canonical(device, unknown);
  if (unknown || layers == 0) return {};
  if (std::filesystem::exists(whole / "partition", unknown)) whole = whole.parent_path();
  std::string name = whole.filename();
  if (name.starts_with("zram") || name.starts_with("ram")) return name;
  if (std::string image; std::getline(std::ifstream(whole / "loop/backing_file"), image))
    return ram_disk_of_file(image, layers - 1);
  // LVM, dm-crypt and RAID. A mirror that also has a real disk keeps its data.
  std::string found;
  for (std::filesystem::directory_iterator part(whole / "slaves", unknown), end; part != end;
       part.increment(unknown)) {
    found = ram_disk_behind(part->path(), layers - 1);
    if (found.empty()) break;
  }
  return found;
}

std::vector<ram_disk_use> find_ram_disks(const durable_places& places) {
  std::vector<ram_disk_use> found;
  std::vector<std::filesystem::path> seen;
  const auto look_at = [&](const char* what, const std::string& given, const char* remedy) {
    std::error_code unknown;
    const std::filesystem::path path = std::filesystem::absolute(given, unknown).lexically_normal();
    const auto is_same = [&](const auto& other) { return std::filesystem::equivalent(path, other, unknown); };
    if (given.empty() || std::ranges::any_of(seen, is_same)) return;
    seen.push_back(path);
    if (const std::string kind = ram_disk_for(path); !kind.empty())
      found.push_back({fmt::format("{} {} is on a RAM disk ({})", what, path.string(), kind), remedy});
  };
  look_at("the history file", places.history_file, "set gcache.dir to a folder on a disk");
  for (const std::string& folder : places.data_folders)
    look_at("the data folder", folder, "move that folder to a disk");
  look_at("the state folder", places.state_dir, "move that folder to a disk");
  return found;
}

std::string obstacle_to_keeping(const durable_places& places) {
  const std::string or_in_memory =
      ". Or set pc.durable=no at all nodes, for a group that can lose commits when nodes crash together";
  if (places.state_dir.empty())
    return "option node.state_dir is missing: set it to a directory in which this node keeps its commits" +
           or_in_memory;
  if (places.history_file.empty())
    return "option gcache.dir is empty, but durable commits need a history file: remove that option" +
           or_in_memory;
  // After a power cut this node would know its group, and lack the commits that it has promised to keep.
  const auto history = find_ram_disks({places.history_file, {}, {}});
  if (history.empty() || !find_ram_disks({{}, places.state_dir, {}}).empty()) return {};
  return history.front().what + ", which a power cut empties: " + history.front().remedy + or_in_memory;
}

}  // namespace hauberk::engine
