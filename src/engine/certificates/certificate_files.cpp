#include "engine/certificates/certificate_files.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

#include "tls/trust/validity.hpp"

namespace hauberk::engine {

result<guard::reloaded> certificate_files::load(bool is_asked) {
  if (!guard_.current()->security)
    return error(errc::refused,
                 "this group is plaintext (socket.ssl=no): it has no certificates to load again");
  if (submissions_.is_closed()) return error(errc::closed, "the group was left: join again");
  std::string look = state_of(guard_.files());
  auto loaded = guard_.reload(is_asked);
  if (!loaded) {
    const tls::settings from = guard_.in_force().security;
    const std::int64_t begins = tls::next_begin({from.cert_file, from.ca_file}, std::time(nullptr));
    const bool is_news = record_.note_failed(loaded.error().text, is_asked);
    strand_.post([this, begins] { note_refused(begins); });
    if (is_news) ++failures_;
    settings_.log(is_news ? base::level::error : base::level::debug,
                  "certificates were not loaded again, the old ones stay in force: " + loaded.error().text +
                      " (tried again each minute)");
    return loaded.error();
  }
  record_.note_loaded(std::move(look));
  ++loads_;
  if (loaded->now != nullptr) {
    const std::uint64_t number = loaded->now->number;
    settings_.log(base::level::info, "certificates were loaded again, as number " + std::to_string(number) +
                                         ": " + tls::summary(loaded->now->security->own()) +
                                         "; every peer is checked again, and every link is replaced");
    strand_.post([this, number] { loaded_(number); });
  }
  return loaded;
}

// It must not wait for the group, which needs this thread for a change of policy: other anchors on file are
// told of, and not proposed.
result<std::string> certificate_files::load_for_visitor(bool is_trial) {
  const protection_ptr before = guard_.current();
  const auto loaded = is_trial && before->security ? guard_.try_reload() : load(true);
  if (!loaded) return loaded.error();
  if (loaded->now == nullptr)
    return error(errc::bad_certificate,
                 loaded->obstacle +
                     "; socket.ssl_ca has other trust anchors than the group: put the old and the new ones "
                     "there, run hauberk rotate --ca, then this command again");
  const tls::certificate& own = loaded->now->security->own();
  std::string text = tls::summary(own);
  if (own.fingerprint == before->security->own().fingerprint) text += "; it is the same as before";
  if (!loaded->proposal.empty())
    text += "; socket.ssl_ca there has other trust anchors than the group: run hauberk rotate --ca";
  return text;
}

// On the worker's thread, or the watch's. What the group makes of other anchors is in the log: nobody waits
// for it here.
void certificate_files::load_what_changed() {
  strand_.post([this, are_new = load(false).has_value()] { looked_(are_new); });
}

void certificate_files::note_refused(std::int64_t begins) {
  constexpr auto tries_again_after = std::chrono::minutes(1);
  const std::chrono::seconds wait(begins - std::time(nullptr) + 1);
  retry_at_ =
      strand_.now + (begins == 0 ? tries_again_after : std::min<base::duration>(tries_again_after, wait));
}

void certificate_files::handle_time() {
  if (strand_.now < retry_at_) return;
  retry_at_ = base::never;
  if (record_.is_owed()) strand_.worker.run([this] { load_what_changed(); });
}

void certificate_files::set_file(std::string tls::settings::*which, std::string path) {
  guard_.set_file(which, std::move(path));
  const std::lock_guard hold(watch_mutex_);
  if (watch_) begin_watch({});
}

result<void> certificate_files::watch(bool wanted) {
  if (wanted && !guard_.current()->security)
    return error(errc::refused, "this group is plaintext (socket.ssl=no): it has no certificates to watch");
  const std::lock_guard hold(watch_mutex_);
  if (!wanted) watch_.reset();
  if (wanted && !watch_) begin_watch(record_.look());
  return {};
}

bool certificate_files::is_watching() {
  const std::lock_guard hold(watch_mutex_);
  return watch_.has_value();
}

void certificate_files::begin_watch(std::string seen) {
  const auto changed = [this] { load_what_changed(); };
  watch_.emplace(guard_.files(), changed, std::chrono::seconds(1), settings_.sockets.threads,
                 std::move(seen));
}

}  // namespace hauberk::engine
