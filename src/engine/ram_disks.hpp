// Durable files that lie on a RAM disk. A sync succeeds there and stores nothing, so no error ever shows it.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace hauberk::engine {

/// What a node of a durable group needs again after a power cut. Each may be empty.
struct durable_places {
  std::string history_file;
  std::string state_dir;                  ///< a service has its snapshots there, too
  std::vector<std::string> data_folders;  ///< of a database
};

/// For people.
struct ram_disk_use {
  std::string what, remedy;
};

/// It looks at the disks, so it is not for the strand.
[[nodiscard]] std::vector<ram_disk_use> find_ram_disks(const durable_places& places);

/// Why a node with these places cannot keep durable commits, and both ways out; empty if it can. Not for the
/// strand.
[[nodiscard]] std::string obstacle_to_keeping(const durable_places& places);

/// Of devices on top of each other. In a container, the path of a loop device's file can lead back to it.
inline constexpr int device_layers_max = 8;

/// The RAM disk behind a block device, such as "zram0"; empty if none is known. `device` is its folder in
/// sysfs.
[[nodiscard]] std::string ram_disk_behind(const std::filesystem::path& device,
                                          int layers = device_layers_max);

}  // namespace hauberk::engine
