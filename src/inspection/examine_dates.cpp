// The dates of one certificate, a node's own or a peer's.
#include <cstdint>
#include <string>
#include <utility>

#include "inspection/examine.hpp"
#include "tls/openssl.hpp"
#include "tls/trust/validity.hpp"

namespace hauberk::tls {

finding examine_dates(const std::string& whose, const certificate& of, std::int64_t now) {
  const auto ahead = warnings_before_end(of);
  const std::string expected = whose + " to be valid, and for " + span_words(ahead.back()) + " more";
  const auto fault = [&](grade how, const char* verb, const std::string& got, std::string change) {
    const char* const article = whose.starts_with("the ") ? "" : "the ";
    return finding{how, "dates", expected, got, std::move(change), article + whose + verb + got};
  };
  if (now < of.not_before)
    return fault(grade::bad, " is ",
                 "not valid before " + date_text(of.not_before) + ", in " + span_words(of.not_before - now),
                 "check the clock here (it says " + date_text(now) + "), or wait");
  const std::int64_t left = of.not_after - now;
  if (left <= 0)
    return fault(grade::bad, " ", "expired on " + date_text(of.not_after) + ", " + span_words(-left) + " ago",
                 "renew it with `hauberk certs renew`");
  if (left < ahead.back())
    return fault(
        grade::warning, " ", "expires on " + date_text(of.not_after) + ", in " + span_words(left),
        left < ahead[1] ? "renew it now with `hauberk certs renew`" : "renew it with `hauberk certs renew`");
  return {grade::good,
          "dates",
          {},
          whose + " is valid until " + date_text(of.not_after) + ", for " + span_words(left)};
}

}  // namespace hauberk::tls
