#include "simulator/provider/machine/volume.hpp"

#include <cerrno>
#include <sstream>
#include <system_error>
#include <utility>

#include "simulator/provider/server.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::simulator::provider {

void volume::check_for_galera(const std::string& name) const {
  const auto file = now.files.find(position_path);
  if (file == now.files.end()) return;
  std::istringstream words(file->second);
  std::string history;
  std::int64_t seqno = -1;
  for (std::string word; words >> word;) {
    if (word == "uuid:") words >> history;
    if (word == "seqno:") words >> seqno;
  }
  const recovered_position& at = now.data.at;
  if (seqno >= 0 && history == to_string(at.history) && std::cmp_less(seqno, at.position))
    fail("way_back", name + " has stopped with seqno " + std::to_string(seqno) + ", and its tables are at " +
                         std::to_string(at.position));
}

}  // namespace hauberk::simulator::provider

namespace hauberk::wsrep::os {
namespace {

simulator::provider::volume& disk() { return simulator::provider::this_server().disk; }

void wait_for_disk() {
  simulator::provider::process::current().sleep_below(simulator::provider::this_server().around.sync_max);
}

}  // namespace

std::string last_cause() { return std::generic_category().message(ENOSPC); }

std::optional<std::string> read_file(const std::string& path) {
  return is_missing(path) ? std::nullopt : std::optional(disk().now.files[path]);
}

bool write_file(const std::string& path, std::string_view text) {
  wait_for_disk();
  if (disk().is_full) return false;
  disk().now.files[path] = text;
  wait_for_disk();
  disk().sync_file(path);
  return true;
}

bool replace_file(const std::string& path, const std::string& /*fresh*/, std::string_view text) {
  if (!write_file(path, text)) return false;
  simulator::provider::this_server().reach(simulator::provider::moment::checkpoint_saved);
  return true;
}

bool remove_file(const std::string& path) {
  disk().remove(path);
  return true;
}

bool is_missing(const std::string& path) { return !disk().now.files.contains(path); }

bool is_usable(const std::string& /*path*/) { return true; }

bool sync_volume(const std::string& /*folder*/) {
  wait_for_disk();
  disk().sync();
  return true;
}

bool is_full(const std::string& /*folder*/, std::uint64_t /*bytes*/) { return disk().is_full; }

std::optional<bool> sync_redo_log() {
  wait_for_disk();
  if (std::exchange(disk().fails_a_sync, false)) return false;
  disk().sync_redo_log();
  return true;
}

mapped_file::~mapped_file() { memory_ = nullptr; }

void* mapped_file::open(const std::string& /*path*/, std::size_t bytes) {
  bytes_ = bytes;
  return memory_ = disk().now.page.data();
}

}  // namespace hauberk::wsrep::os
