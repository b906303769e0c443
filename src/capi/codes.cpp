// The codes of the C face, which never change, and what the C++ face calls them.
#include <algorithm>
#include <array>
#include <optional>

#include "capi/barrier.hpp"
#include "hauberk/error.hpp"

namespace hauberk::capi {
namespace {

// Without a default: the compiler asks for the code of a new `errc`, which then goes to the end of the list.
int code_of(errc from) noexcept {
  switch (from) {
    case errc::ok:
      return HAUBERK_OK;
    case errc::not_primary:
      return HAUBERK_NOT_PRIMARY;
    case errc::window_full:
      return HAUBERK_WINDOW_FULL;
    case errc::payload_too_large:
      return HAUBERK_PAYLOAD_TOO_LARGE;
    case errc::timed_out:
      return HAUBERK_TIMED_OUT;
    case errc::bad_option:
      return HAUBERK_BAD_OPTION;
    case errc::bad_file:
      return HAUBERK_BAD_FILE;
    case errc::bad_certificate:
      return HAUBERK_BAD_CERTIFICATE;
    case errc::address_in_use:
      return HAUBERK_ADDRESS_IN_USE;
    case errc::bad_address:
      return HAUBERK_BAD_ADDRESS;
    case errc::name_in_use:
      return HAUBERK_NAME_IN_USE;
    case errc::refused:
      return HAUBERK_REFUSED;
    case errc::state_transfer_needed:
      return HAUBERK_STATE_TRANSFER_NEEDED;
    case errc::evicted:
      return HAUBERK_EVICTED;
    case errc::closed:
      return HAUBERK_CLOSED;
    case errc::superseded:
      return HAUBERK_SUPERSEDED;
    case errc::internal:
      return HAUBERK_INTERNAL;
    case errc::interrupted:
      return HAUBERK_INTERRUPTED;
  }
  return HAUBERK_INTERNAL;
}

constexpr int errc_last = static_cast<int>(errc::interrupted);

std::optional<errc> errc_of(int code) noexcept {
  for (int i = 0; i <= errc_last; ++i)
    if (code_of(static_cast<errc>(i)) == code) return static_cast<errc>(i);
  return std::nullopt;
}

}  // namespace

int code_of(const std::error_code& from) noexcept {
  if (!from) return HAUBERK_OK;
  return from.category() == error_category() ? code_of(static_cast<errc>(from.value())) : HAUBERK_INTERNAL;
}

int report(hauberk_error* into, int code, std::string_view words) noexcept {
  if (into == nullptr) return code;
  into->code = code;
  std::size_t size = std::min(words.size(), sizeof into->text - 1);
  // Not within a character: the bytes after its first begin with the bits 10.
  while (size < words.size() && size > 0 && (static_cast<unsigned char>(words[size]) & 0xc0U) == 0x80U)
    --size;
  if (!words.empty()) words.copy(into->text, size);
  into->text[size] = '\0';
  return code;
}

}  // namespace hauberk::capi

using hauberk::capi::errc_of;

uint32_t hauberk_abi() { return HAUBERK_ABI; }

const char* hauberk_version() { return HAUBERK_VERSION; }

const char* hauberk_code_text(int code) {
  if (code == HAUBERK_MISUSE) return "a mistake in the calling program";
  // Made once and never destroyed: calls may come while the process ends.
  static const auto* const texts = []() noexcept {
    auto* made = new std::array<std::string, hauberk::capi::errc_last + 1>;
    for (int i = 0; i <= hauberk::capi::errc_last; ++i)
      (*made)[static_cast<std::size_t>(i)] = hauberk::error_category().message(i);
    return made;
  }();
  const auto known = errc_of(code);
  return known ? (*texts)[static_cast<std::size_t>(*known)].c_str() : "unknown code";
}

int hauberk_condition(int code) {
  const auto known = errc_of(code);
  if (!known) return 0;
  for (const auto& [what, answer] : {std::pair{hauberk::condition::retry, HAUBERK_RETRY},
                                     std::pair{hauberk::condition::reconfigure, HAUBERK_RECONFIGURE},
                                     std::pair{hauberk::condition::rejoin, HAUBERK_REJOIN}})
    if (make_error_code(*known) == what) return answer;
  return 0;
}
