// The words of `errc` and what a caller can do about each.
#include "hauberk/error.hpp"

#include <optional>

#include "hauberk/export.hpp"

namespace hauberk {
namespace {

struct meaning {
  const char* words;
  std::optional<condition> remedy{};
};

meaning meaning_of(errc code) {
  switch (code) {
    case errc::ok:
      return {"no error"};
    case errc::not_primary:
      return {"not in the primary component", condition::retry};
    case errc::window_full:
      return {"the send window is full", condition::retry};
    case errc::payload_too_large:
      return {"the payload is too large", condition::reconfigure};
    case errc::timed_out:
      return {"timed out", condition::retry};
    case errc::bad_option:
      return {"bad option", condition::reconfigure};
    case errc::bad_file:
      return {"bad file", condition::reconfigure};
    case errc::bad_certificate:
      return {"bad certificate", condition::reconfigure};
    case errc::address_in_use:
      return {"address in use", condition::reconfigure};
    case errc::bad_address:
      return {"bad address", condition::reconfigure};
    case errc::name_in_use:
      return {"the member name is in use", condition::reconfigure};
    case errc::refused:
      return {"refused by the group", condition::reconfigure};
    case errc::state_transfer_needed:
      return {"a full state transfer is needed", condition::rejoin};
    case errc::evicted:
      return {"evicted from the group", condition::rejoin};
    case errc::closed:
      return {"closed", condition::rejoin};
    case errc::superseded:
      return {"superseded by another change", condition::retry};
    case errc::internal:
      return {"internal error"};
    case errc::interrupted:
      return {"interrupted by the program"};
  }
  return {"unknown error"};
}

class codes final : public std::error_category {
 public:
  const char* name() const noexcept override { return "hauberk"; }
  std::string message(int value) const override { return meaning_of(static_cast<errc>(value)).words; }
};

class conditions final : public std::error_category {
 public:
  const char* name() const noexcept override { return "hauberk.condition"; }
  std::string message(int value) const override {
    switch (static_cast<condition>(value)) {
      case condition::retry:
        return "try again later";
      case condition::reconfigure:
        return "change the configuration";
      case condition::rejoin:
        return "join the group again";
    }
    return "unknown condition";
  }
  bool equivalent(const std::error_code& code, int value) const noexcept override {
    return code.category() == hauberk::error_category() &&
           meaning_of(static_cast<errc>(code.value())).remedy == static_cast<condition>(value);
  }
};

}  // namespace

HAUBERK_API const std::error_category& error_category() noexcept {
  static const codes category;
  return category;
}

HAUBERK_API const std::error_category& condition_category() noexcept {
  static const conditions category;
  return category;
}

}  // namespace hauberk
