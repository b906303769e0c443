#include "wsrep/server/lost_streams.hpp"

#include <atomic>
#include <mutex>

#include "wsrep/server/statement.hpp"

namespace hauberk::wsrep {
namespace {

/// The hook outlives the provider, so this is a copy, and is never destroyed.
std::atomic<const server_exports*> names_for_hook{nullptr};

std::map<std::uint64_t, position_t>& failed_on_this_thread() {
  thread_local std::map<std::uint64_t, position_t> all;
  return all;
}

}  // namespace

lost_streams::lost_streams(const server_exports& names) {
  if (!names.refusal.empty() || names.is_applying == nullptr || names.transaction_id == nullptr ||
      names.transaction_position == nullptr)
    return;
  if (names_for_hook == nullptr) names_for_hook = new server_exports(names);
  watch_errors(names, note_error);
}

void lost_streams::note_error(unsigned code) {
  constexpr unsigned row_not_found = 1032;
  constexpr std::size_t failed_max = 65'536;
  const server_exports* const names = names_for_hook;
  const void* const session = names == nullptr ? nullptr : names->own_session();
  // A warning, or an error that the server handles itself, does not become that of the session.
  if (session == nullptr || names->is_applying(session) == 0 || names->error_number(session) != code) return;
  const bool is_ignored = code == row_not_found && ignored_errors::of(*names).has_missing_rows();
  if (is_ignored || failed_on_this_thread().size() == failed_max) return;
  failed_on_this_thread()[names->transaction_id(session)] =
      static_cast<position_t>(names->transaction_position(session));
}

void lost_streams::begin() { failed_on_this_thread().clear(); }

void lost_streams::collect() {
  const std::lock_guard hold(mutex_);
  begun_at_.merge(failed_on_this_thread());
}

void lost_streams::clear() {
  const std::lock_guard hold(mutex_);
  begun_at_.clear();
}

bool lost_streams::has(std::uint64_t transaction, position_t open_since) const {
  const std::lock_guard hold(mutex_);
  const auto found = begun_at_.find(transaction);
  return found != begun_at_.end() && open_since <= found->second;
}

}  // namespace hauberk::wsrep
