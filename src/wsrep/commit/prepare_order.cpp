#include "wsrep/commit/prepare_order.hpp"

#include <dlfcn.h>

#include <cstddef>
#include <string_view>

namespace hauberk::wsrep {
namespace {

/// Where the server keeps `innodb_flush_log_at_trx_commit`; null if it does not tell. The names of its two
/// functions include the types of their arguments, so one that has changed is not found.
const volatile unsigned long* find_flush_setting() {
  struct text {
    const char* begin = nullptr;
    std::size_t size = 0;
  };
  using find_variable = const void* (*)(const char* name, std::size_t size);
  using find_value = const void* (*)(const void* variable, void* session, int scope, const text* base);
  const auto variable_of =
      reinterpret_cast<find_variable>(::dlsym(RTLD_DEFAULT, "_Z19intern_find_sys_varPKcm"));
  const auto value_of = reinterpret_cast<find_value>(
      ::dlsym(RTLD_DEFAULT, "_ZNK7sys_var9value_ptrEP3THD13enum_var_typePK25st_mysql_const_lex_string"));
  constexpr std::string_view name = "innodb_flush_log_at_trx_commit";
  const void* variable = variable_of != nullptr ? variable_of(name.data(), name.size()) : nullptr;
  if (variable == nullptr || value_of == nullptr) return nullptr;
  const text none;
  return static_cast<const unsigned long*>(value_of(variable, nullptr, 0, &none));
}

}  // namespace

bool must_prepare_in_order() {
  static const auto* const has_binary_log = static_cast<const bool*>(::dlsym(RTLD_DEFAULT, "opt_bin_log"));
  if (has_binary_log == nullptr || !*has_binary_log) return false;
  static const volatile unsigned long* const setting = find_flush_setting();
  const unsigned long flush = setting == nullptr ? 0 : *setting;
  return flush != 1 && flush != 3;
}

}  // namespace hauberk::wsrep
