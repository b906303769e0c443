#include "wsrep/server/prepare_order.hpp"

#include <string_view>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {
namespace {

/// Where the server keeps `innodb_flush_log_at_trx_commit`; null if it does not tell.
const volatile unsigned long* find_flush_setting(const server& host) {
  const server_exports& names = host.names;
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

bool prepare_order::is_needed() {
  if (host_.names.has_binary_log == nullptr || !*host_.names.has_binary_log) return false;
  std::call_once(has_looked_, [this] { flush_setting_ = find_flush_setting(host_); });
  const unsigned long flush = flush_setting_ == nullptr ? 0 : *flush_setting_;
  return flush != 1 && flush != 3;
}

}  // namespace hauberk::wsrep
