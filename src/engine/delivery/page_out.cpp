#include "engine/delivery/page_out.hpp"

#include <fcntl.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <string>

#include "base/pages.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::engine {
namespace {

// The history file and the application are about to need a multiple of it on this volume.
bool has_room(int file, std::uint64_t payload_bytes) {
  constexpr std::uint64_t multiple = 8;
  struct statvfs volume {};
  return ::fstatvfs(file, &volume) == 0 &&
         std::uint64_t{volume.f_bavail} * volume.f_frsize / multiple >= payload_bytes;
}

// A mapped file cannot be encrypted.
void page_out(const settings& how, const base::buffer& stretches, std::uint64_t total) {
  const bool is_allowed = how.pages_payloads_out && !how.history_file.empty() && !how.encryption.is_on &&
                          total <= how.spool_bytes.value_or(total);
  if (!is_allowed || stretches.empty()) return;
  std::string path = how.history_file + ".XXXXXX";
  const int file = ::mkostemp(path.data(), O_CLOEXEC);
  if (file < 0) return;
  ::unlink(path.c_str());
  // A write can fail long after it was accepted, and the file is about to be the only copy.
  if (has_room(file, total) && tls::write_all(file, stretches.bytes(), 0) && ::fdatasync(file) == 0)
    base::pages::replace_by_file(stretches.bytes(), file);
  ::close(file);
}

}  // namespace

base::pager pager_of(const settings& how) {
  return [&how](const base::buffer& stretches, std::uint64_t total) { page_out(how, stretches, total); };
}

}  // namespace hauberk::engine
