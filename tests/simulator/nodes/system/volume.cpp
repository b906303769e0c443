#include "simulator/nodes/system/volume.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/assert.hpp"
#include "simulator/nodes/system/process.hpp"

namespace hauberk::simulator::nodes {
namespace {

constexpr off_t sector_bytes = 512;
/// A file up to this size may be mapped into memory, where no call tells of a write.
constexpr off_t mapped_bytes_max = 4096;

std::string read_at(int descriptor, off_t at, off_t bytes) {
  std::string read(static_cast<std::size_t>(bytes), '\0');
  const ssize_t count = ::pread(descriptor, read.data(), read.size(), at);
  HAUBERK_ASSERT(count >= 0, "the simulator's folder cannot be read");
  read.resize(static_cast<std::size_t>(count));
  return read;
}

void write_at(int descriptor, off_t at, std::string_view bytes) {
  const ssize_t count = ::pwrite(descriptor, bytes.data(), bytes.size(), at);
  HAUBERK_ASSERT(count == std::ssize(bytes), "the simulator's folder has no room");
}

void write_whole(const std::string& path, std::string_view content) {
  ::unlink(path.c_str());
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT, 0600);
  write_at(descriptor, 0, content);
  ::close(descriptor);
}

}  // namespace

cached_file::cached_file(const std::string& path) : descriptor_(::open(path.c_str(), O_RDWR)) {
  HAUBERK_ASSERT(descriptor_ >= 0, "the simulator cannot open a file");
  sync();
}

cached_file::~cached_file() { ::close(descriptor_); }

off_t cached_file::size() const { return ::lseek(descriptor_, 0, SEEK_END); }

std::string cached_file::content() const { return read_at(descriptor_, 0, size()); }

void cached_file::note_write(off_t at, off_t bytes) {
  off_t& end = written_.front()[at];
  end = std::max(end, at + bytes);
  keep_sectors(at, bytes);
}

void cached_file::keep_sectors(off_t at, off_t bytes) {
  const off_t begin = at - at % sector_bytes, end = std::min(at + bytes, synced_size_);
  if (begin >= end) return;
  const std::string before = read_at(descriptor_, begin, end - begin + sector_bytes);
  for (off_t offset = 0; begin + offset < end && offset < std::ssize(before); offset += sector_bytes)
    on_disk_.try_emplace(begin + offset, before, offset,
                         std::min(sector_bytes, synced_size_ - begin - offset));
}

void cached_file::sync() {
  synced_size_ = size();
  on_disk_.clear();
  if (synced_size_ <= mapped_bytes_max) keep_sectors(0, synced_size_);
  if (written_.front().empty()) return;
  std::rotate(written_.begin(), written_.end() - 1, written_.end());
  written_.front().clear();
}

void cached_file::lose_power(base::random& chance) {
  const std::uint64_t percent_lost = 50 * chance.below(3);
  const off_t cached_size = size(), left = chance.percent(percent_lost) ? synced_size_ : cached_size;
  for (const auto& [at, before] : on_disk_)
    if (chance.percent(percent_lost)) write_at(descriptor_, at, before);
  const off_t first_new = (synced_size_ + sector_bytes - 1) / sector_bytes * sector_bytes;
  for (off_t at = first_new; at < left; at += sector_bytes)
    if (chance.percent(percent_lost)) write_at(descriptor_, at, std::string(sector_bytes, '\0'));
  HAUBERK_ASSERT(::ftruncate(descriptor_, left) == 0, "the simulator's folder has no room");
  synced_size_ = left;
  on_disk_.clear();
}

void cached_file::damage(base::random& chance) {
  std::string bytes = content();
  for (const auto& ranges : written_)
    for (const auto& [begin, end] : ranges)
      std::fill(bytes.begin() + std::min(begin, std::ssize(bytes)),
                bytes.begin() + std::min(end, std::ssize(bytes)), '\0');
  std::size_t at = bytes.find_first_not_of('\0', chance.below(bytes.size()));
  if (at == std::string::npos) at = bytes.find_first_not_of('\0');
  if (at == std::string::npos) return;
  write_at(descriptor_, static_cast<off_t>(at), std::string(1, static_cast<char>(bytes[at] ^ 0x20)));
  on_disk_.clear();
}

volume::volume(const std::string& folder) : folder_(std::filesystem::absolute(folder)) {
  std::filesystem::create_directories(path_of(other_folder));
  std::filesystem::create_directories(path_of(model_folder));
}

void volume::show(std::string_view name, std::string_view content, std::uint64_t written_at_ms) const {
  const process::outside real_calls;
  const std::string path = path_of(model_folder) + "/" + std::string(name);
  write_whole(path, content);
  const timespec time{static_cast<time_t>(written_at_ms / 1000),
                      static_cast<long>(written_at_ms % 1000 * 1'000'000)};
  ::utimensat(AT_FDCWD, path.c_str(), std::array{time, time}.data(), 0);
}

void volume::hide(std::string_view name) const {
  const process::outside real_calls;
  ::unlink((path_of(model_folder) + "/" + std::string(name)).c_str());
}

std::shared_ptr<cached_file> volume::file_at(const std::string& path) {
  const process::outside real_calls;
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0 || !S_ISREG(about.st_mode)) return nullptr;
  std::shared_ptr<cached_file>& known =
      files_[about.st_ino];  // it keeps its inode open, so that number is its own
  if (!known) known = std::make_shared<cached_file>(path);
  return known;
}

std::set<std::string> volume::names() const {
  std::set<std::string> all;
  for (const auto& one : std::filesystem::recursive_directory_iterator(folder_))
    if (!one.is_directory() && one.path().parent_path().filename() != model_folder)
      all.insert(one.path().native().substr(folder_.size() + 1));
  return all;
}

volume::directory volume::list() {
  directory all;
  for (const std::string& name : names()) all[name] = file_at(path_of(name));
  return all;
}

void volume::sync_names() {
  const process::outside real_calls;
  synced_names_ = list();
  std::erase_if(files_, [](const auto& one) { return one.second.use_count() == 1; });
}

void volume::sync_all() {
  const process::outside real_calls;
  sync_names();
  for (const auto& [name, file] : synced_names_) file->sync();
}

void volume::lose_power(base::random& chance) {
  const directory cached = list(), left = chance.percent(50) ? cached : synced_names_;
  for (const auto& [name, file] : cached)
    if (!left.contains(name)) ::unlink(path_of(name).c_str());
  for (const auto& [name, file] : left) {
    file->lose_power(chance);
    const auto now = cached.find(name);
    if (now == cached.end() || now->second != file) write_whole(path_of(name), file->content());
  }
  sync_all();
}

std::optional<std::string> volume::read(std::string_view name) const {
  const process::outside real_calls;
  const int descriptor = ::open(path_of(name).c_str(), O_RDONLY);
  if (descriptor < 0) return std::nullopt;
  std::string content = read_at(descriptor, 0, ::lseek(descriptor, 0, SEEK_END));
  ::close(descriptor);
  return content;
}

volume::image volume::back_up() const {
  image all;
  for (const std::string& name : names()) all[name] = read(name).value_or("");
  return all;
}

void volume::write(std::string_view name, std::string_view content) {
  write_whole(path_of(name), content);
  sync_all();
}

void volume::remove(std::string_view name) {
  ::unlink(path_of(name).c_str());
  sync_all();
}

void volume::restore(const image& from) {
  for (const std::string& name : names()) remove(name);
  for (const auto& [name, content] : from) write(name, content);
}

void volume::damage(std::string_view name, base::random& chance) {
  if (const auto file = file_at(path_of(name))) file->damage(chance);
}

}  // namespace hauberk::simulator::nodes
