// Whether the account that runs a service can read the files that root has just read.
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <optional>
#include <set>

#include "base/format.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

struct rights {
  uid_t user = 0;
  gid_t group = 0;
  std::vector<gid_t> groups;
};

std::optional<rights> rights_of(const std::string& account) {
  const passwd* const entry = ::getpwnam(account.c_str());
  if (entry == nullptr) return std::nullopt;
  int count = 1024;
  rights found{entry->pw_uid, entry->pw_gid, std::vector<gid_t>(static_cast<std::size_t>(count))};
  if (::getgrouplist(account.c_str(), found.group, found.groups.data(), &count) < 0) return std::nullopt;
  found.groups.resize(static_cast<std::size_t>(count));
  return found;
}

/// A child with these rights tries it, so folders, groups and ACLs all count. Nothing if it cannot get them.
std::optional<bool> can_read(const rights& as, const std::string& path) {
  enum outcome : int { allowed, denied, unknown };
  const pid_t child = ::fork();
  if (child == 0) {
    if (::setgroups(as.groups.size(), as.groups.data()) != 0 || ::setgid(as.group) != 0 ||
        ::setuid(as.user) != 0)
      ::_exit(unknown);
    ::_exit(::access(path.c_str(), R_OK) != 0 && errno == EACCES ? denied : allowed);
  }
  int status = 0;
  if (child < 0 || ::waitpid(child, &status, 0) != child || !WIFEXITED(status) ||
      WEXITSTATUS(status) == unknown)
    return std::nullopt;
  return WEXITSTATUS(status) == allowed;
}

}  // namespace

std::string owner_of(const std::string& path) {
  struct stat about {};
  const passwd* const entry = ::stat(path.c_str(), &about) == 0 ? ::getpwuid(about.st_uid) : nullptr;
  return entry == nullptr ? "" : entry->pw_name;
}

std::vector<tls::finding> examine_access(const std::string& account, const std::vector<std::string>& files) {
  const std::optional<rights> service = ::geteuid() == 0 ? rights_of(account) : std::nullopt;
  if (!service || service->user == 0) return {};
  std::vector<tls::finding> found;
  for (const std::string& path : std::set(files.begin(), files.end())) {
    struct stat about {};
    if (::stat(path.c_str(), &about) != 0 || !S_ISREG(about.st_mode)) continue;
    const std::optional<bool> is_readable = can_read(*service, path);
    if (!is_readable) return {};
    if (*is_readable) continue;
    const std::string file =
        fmt::format("{} with owner {} and mode {:04o}", path, owner_of(path), about.st_mode & 07777U);
    found.push_back({tls::grade::bad, "account", "files that the user " + account + " can read", file,
                     fmt::format("let {0} read it and enter its folders. If it is a key, run `chown {0} {1}`",
                                 account, path),
                     fmt::format("the user {} cannot read {}", account, file)});
  }
  if (found.empty()) found.push_back(tls::good("account", account + " can read the files"));
  return found;
}

}  // namespace hauberk::tool
