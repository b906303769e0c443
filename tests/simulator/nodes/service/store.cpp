#include "simulator/nodes/service/store.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <span>
#include <sstream>
#include <system_error>

#include "base/format.hpp"
#include "wire/checksum.hpp"

namespace hauberk::simulator::nodes {
namespace {

template <typename Use>
void with_file(const std::string& path, int flags, Use use) {
  const int descriptor = ::open(path.c_str(), flags, 0600);
  const int cause = descriptor >= 0 && use(descriptor) ? 0 : errno;
  if (descriptor >= 0) ::close(descriptor);
  if (cause != 0) throw std::system_error(cause, std::generic_category(), path);
}

/// The number of bytes follows that were on the disk before this line was written.
constexpr std::string_view synced_mark = "synced ";

std::string with_checksum(const std::string& line) {
  return fmt::format("{}#{}", line, wire::crc32c(std::as_bytes(std::span(line))));
}

void take_commit(const std::string& line, store::contents& into) {
  std::istringstream words(line);
  bool replaces_all = false;
  std::string digits, record;
  words >> into.content.emplace() >> replaces_all >> digits;
  for (std::size_t i = 0; i < digits.size(); i += 2)
    record += static_cast<char>(std::stoi(digits.substr(i, 2), nullptr, 16));
  if (replaces_all) into.records.clear();
  if (!record.empty()) into.records.push_back(record);
}

}  // namespace

store::contents store::recover() {
  appending_.emplace();
  contents found;
  const std::optional<std::string> all = disk_.read(file);
  if (!all) return found;
  std::istringstream lines(*all);
  off_t sound_bytes = 0;
  bool is_torn = false;
  for (std::string stored; std::getline(lines, stored);) {
    const std::string line = stored.substr(0, stored.find('#'));
    is_torn = is_torn || lines.eof() || stored != with_checksum(line);
    const bool is_mark = !lines.eof() && line.starts_with(synced_mark) && stored == with_checksum(line);
    if (is_torn && is_mark && std::stoll(line.substr(synced_mark.size())) > sound_bytes)
      found = {{}, {}, true};
    if (is_torn) continue;
    sound_bytes += std::ssize(stored) + 1;
    if (!is_mark) take_commit(line, found);
  }
  with_file(disk_.path_of(file), O_RDWR, [&](int descriptor) {
    return !is_torn ||
           (::ftruncate(descriptor, found.content ? sound_bytes : 0) == 0 && ::fsync(descriptor) == 0);
  });
  if (!found.content) ::unlink(disk_.path_of(file).c_str());
  return found;
}

void store::append(const std::string& line) {
  const std::string stored = with_checksum(line) + "\n";
  const std::lock_guard hold(appending_.value());
  with_file(disk_.path_of(file), O_WRONLY | O_CREAT, [&](int descriptor) {
    return ::pwrite(descriptor, stored.data(), stored.size(), ::lseek(descriptor, 0, SEEK_END)) > 0;
  });
}

void store::commit(std::uint32_t content, std::string_view record, bool replaces_all) {
  append(fmt::format("{} {:d} {}", content, replaces_all, base::hex(std::as_bytes(std::span(record)))));
}

void store::sync() {
  off_t bytes = 0;
  with_file(disk_.path_of(file), O_RDONLY,
            [&](int descriptor) { return (bytes = ::lseek(descriptor, 0, SEEK_END)) >= 0; });
  for (const std::string& path : {disk_.path_of(file), disk_.path_of(".")})
    with_file(path, O_RDONLY, [](int descriptor) { return ::fsync(descriptor) == 0; });
  append(fmt::format("{}{}", synced_mark, bytes));
}

}  // namespace hauberk::simulator::nodes
