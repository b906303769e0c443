#include "authority/ledger.hpp"

#include <openssl/asn1.h>
#include <sys/stat.h>

#include <algorithm>
#include <cctype>
#include <cerrno>

#include "base/format.hpp"
#include "tls/files/pem_file.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t serial_digits_max = 40;
constexpr std::size_t fields = 6;

std::string date_field(std::int64_t seconds) {
  constexpr std::int64_t year_2050 = 2524608000;
  return base::utc_text(seconds, seconds < year_2050 ? "%y%m%d%H%M%SZ" : "%Y%m%d%H%M%SZ");
}

std::optional<std::int64_t> date_of(const std::string& text) {
  const time_ptr time(ASN1_TIME_new());
  if (time == nullptr || text.empty() || ASN1_TIME_set_string(time.get(), text.c_str()) != 1) {
    ERR_clear_error();
    return std::nullopt;
  }
  return seconds_of(time.get());
}

std::optional<ledger_entry> entry_of(std::string_view line) {
  const auto views = base::split(line, '\t');
  std::vector<std::string> parts(views.begin(), views.end());
  if (line.ends_with('\t')) parts.emplace_back();  // an empty subject
  if (parts.size() != fields) return std::nullopt;
  ledger_entry made;
  const auto expires = date_of(parts[1]);
  made.serial = canonical_serial(parts[3]);
  made.subject = parts[5];
  if (!expires || made.serial.empty()) return std::nullopt;
  made.expires = *expires;
  if (parts[0] == "V" || parts[0] == "E") return made;
  if (parts[0] != "R") return std::nullopt;
  const std::size_t comma = std::min(parts[2].find(','), parts[2].size());
  made.revoked = date_of(parts[2].substr(0, comma));
  if (!made.revoked) return std::nullopt;
  if (comma < parts[2].size()) made.reason = parts[2].substr(comma + 1);
  return made;
}

/// "/CN=db1", on one line and without a tab, whatever the subject holds.
std::string subject_field(const std::string& subject) {
  std::string made = subject.starts_with('/') ? subject : '/' + subject;
  for (char& c : made)
    if (static_cast<unsigned char>(c) < ' ') c = '?';
  return made;
}

}  // namespace

std::string canonical_serial(std::string_view text) {
  std::string made;
  for (const char c : text) {
    if (std::isxdigit(static_cast<unsigned char>(c)) == 0) return {};
    made += static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  }
  if (made.empty()) return {};
  made.erase(0, std::min(made.find_first_not_of('0'), made.size() - 1));
  if (made.size() % 2 == 1) made.insert(0, 1, '0');
  return made.size() > serial_digits_max ? std::string() : made;
}

result<ledger> ledger::read(const std::string& path) {
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0 && errno == ENOENT) return ledger();
  const auto text = read_text(path);
  if (!text) return text.error();
  return parse(*text, path);
}

result<ledger> ledger::parse(std::string_view text, const std::string& path) {
  ledger made;
  std::size_t number = 0;
  for (const std::string_view line : base::split(text, '\n')) {
    ++number;
    if (line.empty()) continue;
    auto entry = entry_of(line);
    if (!entry)
      return error(errc::bad_file, path + ": line " + std::to_string(number) +
                                       " is no line of openssl ca's index: expected six fields between tabs, "
                                       "with dates and a hex serial; put the file back from a copy");
    made.entries_.push_back(std::move(*entry));
  }
  return made;
}

const ledger_entry* ledger::find(std::string_view serial) const {
  const auto at = std::ranges::find(entries_, canonical_serial(serial), &ledger_entry::serial);
  return at == entries_.end() ? nullptr : &*at;
}

void ledger::add(const certificate& issued) {
  if (find(issued.serial) != nullptr) return;
  entries_.push_back({canonical_serial(issued.serial), issued.subject, issued.not_after});
}

bool ledger::revoke(std::string_view serial, std::int64_t when, std::string_view reason) {
  const std::string wanted = canonical_serial(serial);
  auto at = std::ranges::find(entries_, wanted, &ledger_entry::serial);
  if (at == entries_.end()) at = entries_.insert(at, {wanted, "CN=unknown", when});
  if (at->revoked) return false;
  at->revoked = when;
  at->reason = reason;
  return true;
}

std::string ledger::text() const {
  std::string made;
  for (const ledger_entry& one : entries_) {
    made += one.revoked ? "R\t" : "V\t";
    made += date_field(one.expires) + '\t';
    if (one.revoked) made += date_field(*one.revoked) + (one.reason.empty() ? "" : ',' + one.reason);
    made += '\t' + one.serial + "\tunknown\t" + subject_field(one.subject) + '\n';
  }
  return made;
}

result<void> ledger::write(const std::string& path) const { return replace_file(path, text(), 0644); }

}  // namespace hauberk::tls
