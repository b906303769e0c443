#include "engine/certificates/guard.hpp"

#include <ctime>
#include <filesystem>
#include <utility>

#include "base/options.hpp"
#include "engine/certificates/watch.hpp"
#include "engine/policy/policy.hpp"
#include "link/greeting.hpp"
#include "tls/files/material.hpp"
#include "tls/policy.hpp"

namespace hauberk::engine {
namespace {

error no_way_back() {
  return {errc::refused,
          "socket.ssl=no is refused: this group is encrypted, and there is no way back to plaintext. For a "
          "plaintext group stop all nodes and begin a new one"};
}

/// A pipe is left to the reader that needs its content.
std::string digest_of_crl_file(const std::string& path) {
  if (std::error_code unknown; !std::filesystem::is_regular_file(path, unknown)) return {};
  const auto text = tls::read_text("socket.ssl_crl", path, {});
  return text ? tls::sha256_hex(*text) : "";
}

}  // namespace

common_settings guard::local() const {
  const std::lock_guard hold(mutex_);
  common_settings made = local_;
  made.security.lists_told = told();
  made.security.anchors_known = names_of_anchors();
  return made;
}

result<common_settings> guard::settings_for(const std::string& policy_text, const std::string& agreed) const {
  auto made = with_policy(local(), policy_text);
  const auto before = current();
  if (!made || before == nullptr || !before->security) return made;
  made->security.anchors_kept = before->security->anchors_pem();
  made->security.anchors_optional = anchors_of(agreed);
  return made;
}

common_settings guard::in_force() const {
  const std::string text = current()->policy_text;
  auto made = settings_for(text, text);
  return made ? std::move(*made) : local();  // its own text is always understood
}

result<protection> guard::make(const common_settings& from) const {
  protection made;
  made.files = state_of(files());
  const group_timing& timing = from.timing;
  if (timing.keepalive_period <= base::duration() || timing.suspect_timeout < 3 * timing.keepalive_period)
    return error(errc::bad_option,
                 "option evs.suspect_timeout=" + base::options::text_of(timing.suspect_timeout) +
                     " is not allowed: at least three times evs.keepalive_period=" +
                     base::options::text_of(timing.keepalive_period));
  if (from.is_encrypted) {
    made.crl_digest = digest_of_crl_file(from.security.crl_file);
    auto loaded = tls::context::load(from.security, std::time(nullptr), settings_.log);
    if (!loaded) return loaded.error();
    made.security = std::move(loaded.value());
    const tls::certificate& own = made.security->own();
    if (std::string why = tls::identity_mismatch(*made.security, own, settings_.name, "this node");
        !why.empty())
      return error(errc::bad_certificate,
                   "our own certificate " + from.security.cert_file + " does not fit this node: " + why);
  }
  made.compression = from.compression;
  made.compression.has_checksum = from.compression.has_checksum && !made.security;  // TLS has a better one
  made.flow = from.flow;
  made.timing = timing;
  made.policy_text = policy_of(from, made.security);
  made.policy_digest = tls::sha256_hex(made.policy_text);
  if (auto good = tls::check_size(made.policy_text, from.security); !good) return good.error();
  return made;
}

result<protection> guard::make(const std::string& policy_text, const std::string& agreed) const {
  const auto from = settings_for(policy_text, agreed);
  if (!from) return from.error();
  auto made = make(*from);
  if (made && made->policy_text != policy_text)
    return error(errc::bad_option, "this node would make a different policy from these options: " +
                                       link::policy_difference(made->policy_text, policy_text));
  return made;
}

result<protection_ptr> guard::put(protection_ptr& where, result<protection> made) {
  if (!made) return made.error();
  const std::lock_guard hold(mutex_);
  if (made->security) file_anchors_ = made->security->anchors_on_file();
  made->number = ++newest_;
  changed_.notify_all();
  return where = std::make_shared<const protection>(std::move(*made));
}

// In its place, wherever that is by now: what was prepared may have come into force meanwhile, or be dropped.
std::uint64_t guard::replace(const protection_ptr& before, protection made) {
  const std::lock_guard hold(mutex_);
  made.number = ++newest_;
  const auto renewed = std::make_shared<const protection>(std::move(made));
  for (protection_ptr* const each : {&faces_.now, &faces_.prepared})
    if (*each == before) *each = renewed;
  changed_.notify_all();
  return newest_;
}

result<protection_ptr> guard::load() {
  const std::lock_guard one_at_a_time(loading_);
  return put(faces_.now, make(local()));
}

result<protection_ptr> guard::load(const std::string& policy_text) {
  const std::lock_guard one_at_a_time(loading_);
  return put(faces_.now, make(policy_text, policy_text));
}

// By the policy in force, with the anchors that are on file.
result<guard::reloaded> guard::read_again(const protection& before, bool is_asked) const {
  auto wanted = settings_for(before.policy_text, before.policy_text);
  if (!wanted) return wanted.error();
  common_settings wide = *wanted;
  wide.security.anchors.clear();
  auto made = make(wide);
  if (!made) return made.error();
  reloaded found;
  if (made->security) found.on_file = made->security->anchors_on_file();
  if (made->policy_text != before.policy_text) {
    found.proposal = is_asked ? made->policy_text : without_dropped(made->policy_text);
    if (found.proposal == before.policy_text) found.proposal.clear();
    // By those of the policy's anchors that are on file: who is no longer trusted here goes at once. With
    // none left all of them stay.
    common_settings narrow = *wanted;
    narrow.security.anchors_kept.clear();
    made = make(narrow);
    if (!made) made = make(*wanted);
  }
  if (made)
    found.now = std::make_shared<const protection>(std::move(*made));
  else
    found.obstacle = made.error().text;
  return found;
}

result<guard::reloaded> guard::try_reload() {
  const std::lock_guard one_at_a_time(loading_);
  const auto [before, next] = both();
  auto found = read_again(*before, true);
  if (found && next != nullptr)
    if (const auto again = make(next->policy_text, before->policy_text); !again) return again.error();
  return found;
}

// The strand may activate or drop what is prepared at any moment of it.
result<guard::reloaded> guard::reload(bool is_asked) {
  const std::lock_guard one_at_a_time(loading_);
  const auto [before, next] = both();
  auto found = read_again(*before, is_asked);
  if (!found) return found;
  if (is_asked) forget_dropped();
  {
    const std::lock_guard hold(mutex_);
    file_anchors_ = found->on_file;
  }
  if (found->now == nullptr) return found;
  std::optional<protection> again;
  if (next != nullptr) {
    auto loaded = make(next->policy_text, before->policy_text);
    if (!loaded) return loaded.error();
    again = std::move(*loaded);
  }
  replace(before, *found->now);
  if (again) replace(next, std::move(*again));  // its links have to be newer than those of what is in force
  found->now = current();
  if (found->proposal == found->now->policy_text) found->proposal.clear();
  follow_lists();
  return found;
}

result<guard::proposal> guard::propose(const wish& options) {
  const std::lock_guard one_at_a_time(loading_);
  const protection_ptr before = current();
  auto wanted = settings_for(before->policy_text, before->policy_text);
  if (!wanted) return wanted.error();
  for (const auto& [key, value] : options)
    if (auto done = settings_.set_common(*wanted, key, value); !done) return done.error();
  // A plaintext policy has no place for them: they would be forgotten.
  for (const auto& [key, value] : options)
    if (!wanted->is_encrypted && key.starts_with("socket.ssl_") && key != "socket.ssl_compression")
      return error(errc::bad_option, "option " + key +
                                         " has no effect in a plaintext group: set it together "
                                         "with socket.ssl=yes, or afterwards");
  if (wanted->security.anchors.empty()) forget_dropped();  // asked for as they are on file
  if (before->security && !wanted->is_encrypted) return no_way_back();
  auto made = make(*wanted);
  if (!made) return made.error();
  return proposal{std::move(made->policy_text), before->policy_text};
}

result<replica::change> guard::proposal::as_change(bool is_trial, const replica::view& in) const {
  if (in.policy.text != from)
    return error(errc::superseded, "the group's policy is number " + std::to_string(in.policy.number) +
                                       " now, and this was made from another one: ask again");
  return replica::change(replica::policy_change{text, in.policy.number, is_trial});
}

bool guard::wait_for_another(const std::string& than, std::chrono::steady_clock::time_point until) {
  std::unique_lock hold(mutex_);
  return changed_.wait_until(hold, until, [&] { return faces_.now->policy_text != than; });
}

result<protection_ptr> guard::prepare(const std::string& policy_text) {
  const std::lock_guard one_at_a_time(loading_);
  if (current()->security && !is_encrypted(policy_text)) return no_way_back();
  if (auto good = check_dropped(policy_text); !good) return good.error();
  return put(faces_.prepared, make(policy_text, current()->policy_text));
}

void guard::activate() {
  const std::lock_guard hold(mutex_);
  faces_.now = std::exchange(faces_.prepared, nullptr);
  changed_.notify_all();
}

void guard::drop() {
  const std::lock_guard hold(mutex_);
  faces_.prepared = nullptr;
}

std::vector<protection_ptr> guard::faces::encrypted() const {
  std::vector<protection_ptr> all{now, prepared};
  std::erase_if(all, [](const protection_ptr& each) { return each == nullptr || !each->security; });
  return all;
}

guard::faces guard::both() const {
  const std::lock_guard hold(mutex_);
  return faces_;
}

void guard::set_file(std::string tls::settings::*which, std::string path) {
  const std::lock_guard hold(mutex_);
  local_.security.*which = std::move(path);
}

std::vector<std::string> guard::files() const {
  const tls::settings from = local().security;
  std::vector<std::string> all;
  for (const auto* one :
       {&from.cert_file, &from.key_file, &from.ca_file, &from.password_file, &from.crl_file})
    if (!one->empty()) all.push_back(*one);
  return all;
}

}  // namespace hauberk::engine
