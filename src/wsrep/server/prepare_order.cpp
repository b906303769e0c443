#include "wsrep/server/prepare_order.hpp"

#include <string_view>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {
namespace {

/// Where the server keeps `innodb_flush_log_at_trx_commit`; null if it does not tell.
const volatile unsigned long* find_flush_setting(const server& host) {
  const server_exports& names = server_exports::of_this_process();
  if (names.find_variable == nullptr || names.value_of == nullptr) return nullptr;
  constexpr std::string_view name = "innodb_flush_log_at_trx_commit";
  const void* const variable = names.find_variable(name.data(), name.size());
  const server_exports::text none;
  const void* const value = variable == nullptr ? nullptr : names.value_of(variable, nullptr, 0, &none);
  if (value == nullptr)
    host.log(log_level::warning,
             "this server has a binary log and no innodb_flush_log_at_trx_commit, so it prepares one "
             "transaction at a time");
  return static_cast<const unsigned long*>(value);
}

}  // namespace

bool must_prepare_in_order(const server& host) {
  static const bool* const has_binary_log = server_exports::of_this_process().has_binary_log;
  if (has_binary_log == nullptr || !*has_binary_log) return false;
  static const volatile unsigned long* const setting = find_flush_setting(host);
  const unsigned long flush = setting == nullptr ? 0 : *setting;
  return flush != 1 && flush != 3;
}

}  // namespace hauberk::wsrep
