// A file is written under a name of its own in the same folder, synced, and only then given its real name.
#include "tls/files/pem_file.hpp"

#include <fcntl.h>
#include <openssl/pem.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <system_error>

#include "tls/files/folder.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::tls {
namespace {

/// The name under which a file is written before it is whole.
std::string draft_of(const std::string& path) {
  return path + std::string(draft_mark) + std::to_string(::getpid());
}

result<void> write_draft(const std::string& path, std::string_view text, mode_t mode) {
  const std::string draft = draft_of(path);
  ::unlink(draft.c_str());  // of a process with our id that died
  const int file = ::open(draft.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (file < 0) return file_failed(path, "create the file");
  // The umask may only take rights away, and a key must be ours alone whatever it says.
  const bool good =
      ::fchmod(file, mode) == 0 && write_all(file, std::as_bytes(std::span(text))) && ::fsync(file) == 0;
  result<void> written = good ? result<void>() : file_failed(path, "write the file");
  ::close(file);
  if (!good) ::unlink(draft.c_str());
  return written;
}

/// Renames, but not over another file. Not every file system can do it in one step; a second name and then
/// one less comes to the same.
bool rename_to_new(const std::string& from, const std::string& to) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return true;
  if (errno != EINVAL && errno != ENOSYS) return false;
  if (::link(from.c_str(), to.c_str()) != 0) return false;
  ::unlink(from.c_str());
  return true;
}

template <typename Write>
std::string text_by(Write write) {
  const bio_ptr out(BIO_new(BIO_s_mem()));
  return out != nullptr && write(out.get()) == 1 ? text_in(out.get()) : std::string();
}

}  // namespace

error file_failed(const std::string& path, const std::string& what) {
  return {errc::bad_file, path + ": cannot " + what + ": " + std::generic_category().message(errno)};
}

result<std::string> read_text(const std::string& path) {
  auto read = read_whole(path);
  if (!read) return error(errc::bad_file, path + ": " + read.error().text);
  return std::move(read->is.text);
}

result<std::vector<x509_ptr>> certificates_in(const std::string& text, const std::string& path) {
  auto found = certificates_of(text, path);
  if (!found) return error(errc::bad_file, path + ": " + found.error().text);
  return std::move(found->all);
}

result<std::vector<crl_ptr>> crls_in(const std::string& text, const std::string& path) {
  auto found = lists_of(text);
  if (!found) return error(errc::bad_file, path + ": " + found.error().text);
  return found;
}

result<x509_ptr> read_certificate(const std::string& path) {
  const auto text = read_text(path);
  if (!text) return text.error();
  auto all = certificates_in(*text, path);
  if (!all) return all.error();
  if (all->empty())
    return error(errc::bad_file, path + ": " + words_for_none(*text, path, "a certificate", "CERTIFICATE"));
  return std::move(all->front());
}

std::string pem_of(const X509* certificate) {
  return text_by([&](BIO* out) { return PEM_write_bio_X509(out, certificate); });
}

std::string pem_of(const X509_CRL* list) {
  return text_by([&](BIO* out) { return PEM_write_bio_X509_CRL(out, list); });
}

result<void> create_file(const std::string& path, std::string_view text, mode_t mode) {
  if (auto written = write_draft(path, text, mode); !written) return written;
  if (rename_to_new(draft_of(path), path)) {
    sync_folder_of(path);
    return {};
  }
  const bool is_taken = errno == EEXIST;
  error why = file_failed(path, "create the file");
  if (is_taken) why.text = path + ": exists already and is not overwritten: choose another name or folder";
  ::unlink(draft_of(path).c_str());
  return why;
}

result<void> replace_file(const std::string& path, std::string_view text, mode_t mode) {
  if (auto written = write_draft(path, text, mode); !written) return written;
  auto moved = move_file(draft_of(path), path);
  if (!moved) ::unlink(draft_of(path).c_str());
  return moved;
}

result<void> move_file(const std::string& from, const std::string& to) {
  if (std::rename(from.c_str(), to.c_str()) != 0) return file_failed(to, "rename " + from + " to it");
  sync_folder_of(to);
  return {};
}

}  // namespace hauberk::tls
