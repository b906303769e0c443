#include "wsrep/server/prepare_order.hpp"

#include <atomic>
#include <string>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

bool prepare_order::is_needed(bool is_durable) {
  const server_exports& names = host_.names;
  if (names.has_binary_log == nullptr || !*names.has_binary_log) return false;
  std::call_once(has_looked_, [&] {
    flush_setting_ =
        static_cast<unsigned long*>(names.value(names.variable("innodb_flush_log_at_trx_commit")));
    if (flush_setting_ == nullptr && names.find_variable != nullptr && names.value_of != nullptr)
      host_.log(log_level::warning,
                "this server has a binary log and no innodb_flush_log_at_trx_commit, so it prepares one "
                "transaction at a time");
  });
  if (flush_setting_ == nullptr) return true;
  const std::atomic_ref setting(*flush_setting_);
  unsigned long flush = setting.load(std::memory_order_relaxed);
  if (flush == 1 || flush == 3) return false;
  if (!is_durable || names.binary_log_sync_period == nullptr || *names.binary_log_sync_period != 1)
    return true;
  if (setting.compare_exchange_strong(flush, 1))
    host_.log(log_level::warning,
              "innodb_flush_log_at_trx_commit is now 1, and was " + std::to_string(flush) +
                  ": with sync_binlog=1 a crash would write transactions to the binary log "
                  "twice. Set it to 1 in this server's configuration");
  return false;
}

}  // namespace hauberk::wsrep
