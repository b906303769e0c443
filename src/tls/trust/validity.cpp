#include "tls/trust/validity.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "tls/files/pem_file.hpp"

namespace hauberk::tls {
namespace {

constexpr std::int64_t day = 86400;

}  // namespace

std::int64_t next_begin(const std::vector<std::string>& files, std::int64_t now) {
  std::int64_t next = 0;
  for (const std::string& file : files) {
    const auto text = read_text(file);
    if (!text) continue;
    const auto certificates = certificates_in(*text, file);
    if (!certificates) continue;
    for (const x509_ptr& each : *certificates) {
      const std::int64_t begin = seconds_of(X509_get0_notBefore(each.get()));
      if (begin > now && (next == 0 || begin < next)) next = begin;
    }
  }
  return next;
}

std::array<std::int64_t, 3> warnings_before_end(const certificate& of) {
  const std::int64_t life = of.not_after - of.not_before;
  return {std::min(day, life / 20), std::min(7 * day, life / 10), std::min(30 * day, life / 4)};
}

std::string span_words(std::int64_t seconds) {
  const auto words = [](std::int64_t count, const char* unit) {
    return std::to_string(count) + ' ' + unit + (count == 1 ? "" : "s");
  };
  if (seconds >= 2 * day) return words(seconds / day, "day");
  if (seconds >= 2 * 3600) return words(seconds / 3600, "hour");
  return seconds >= 120 ? words(seconds / 60, "minute") : words(seconds, "second");
}

std::string date_words(std::int64_t seconds) {
  const std::string date = base::utc_text(seconds, "%Y-%m-%d %H:%M:%S UTC");
  return date.empty() ? fmt::format("{} s since 1970", seconds) : date;
}

}  // namespace hauberk::tls
