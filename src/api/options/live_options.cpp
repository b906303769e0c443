#include "api/options/live_options.hpp"

#include <algorithm>
#include <utility>

#include "api/entering.hpp"
#include "api/options/config_reader.hpp"
#include "api/options/server_profile.hpp"
#include "base/options.hpp"
#include "engine/calls/members.hpp"

namespace hauberk::options {
namespace {

bool has(const engine::wish& changes, std::string_view key) {
  return std::ranges::any_of(changes, [&](const auto& one) { return one.first == key; });
}

/// Files, policy and reload. The names of the files stay as they were unless those were taken.
result<void> change_security(const sorted_changes& wanted, engine::engine& of,
                             std::chrono::milliseconds timeout) {
  const engine::common_settings before = wanted.files.empty() ? engine::common_settings() : of.common();
  const auto take_back = [&] {
    for (const auto& [which, path] : wanted.files) of.set_file(which, before.security.*which);
  };
  for (const auto& [which, path] : wanted.files) of.set_file(which, path);
  if (!wanted.of_group.empty()) {
    const auto done = of.change_policy(wanted.of_group, false, timeout);
    if (!done && done.error().code != errc::timed_out) take_back();  // else it may still come, and needs them
    if (!done) return done.error();
  }
  if (!wanted.reloads) return {};
  const std::uint64_t loads = of.counted().reloads;
  auto done = of.reload(timeout);
  if (!done && wanted.of_group.empty() && of.counted().reloads == loads) take_back();
  return done;
}

/// What only a group with TLS can do.
result<void> check_encrypted(const sorted_changes& wanted, bool watches, const engine::engine& of) {
  if ((!wanted.reloads && !watches) || has(wanted.of_group, "socket.ssl") || of.common().is_encrypted)
    return {};
  return error(errc::refused,
               std::string("this group is plaintext (socket.ssl=no): it has no certificates to ") +
                   (wanted.reloads ? "load again" : "watch"));
}

result<void> change_weight(unsigned weight, engine::engine& of, std::chrono::milliseconds timeout) {
  const auto make = [name = of.name(), weight](const replica::view& in) {
    return engine::weigh(in, name, static_cast<std::uint8_t>(weight));
  };
  const auto done = of.change(make, timeout);
  return done ? result<void>() : done.error();
}

/// With those inside of `wsrep_provider_options`.
result<std::vector<base::options::assignment>> assignments_in(std::string_view text) {
  const auto read = base::options::parse(text);
  if (!read) return read.error();
  std::vector<base::options::assignment> all;
  for (const auto& one : *read) {
    const auto some = one.key == base::options::provider_options ? base::options::parse_provider_options(one)
                                                                 : std::vector{one};
    if (!some) return some.error();
    all.insert(all.end(), some->begin(), some->end());
  }
  return all;
}

/// The switches of encryption have several words for each state.
bool is_encryption_as_wanted(const row& of, const std::string& value, const texts& now) {
  const auto is_on = [](const std::string& text) {
    return !text.empty() && base::options::parse_boolean(text) != false;
  };
  return (of.key == "gcache.encryption" || of.key == "allocator.disk_pages_encryption") &&
         is_on(value) == is_on(now.at("gcache.encryption"));
}

bool has_no_effect(const row& of, const std::string& value) {
  draft unused;
  return of.change == change_kind::refused && of.apply(unused, value).what == verdict::kind::no_effect;
}

/// A server's longer period of heartbeats takes the suspect timeout along, as it does at the start.
void follow_keepalive(engine::wish& changes, const texts& wanted) {
  const auto period = base::options::parse_duration(wanted.at("evs.keepalive_period"));
  const auto timeout = base::options::parse_duration(wanted.at("evs.suspect_timeout"));
  if (!period || !timeout || *timeout < galera_suspect_least || *period <= *timeout / 3 ||
      *period > std::chrono::hours(1))
    return;
  if (has(changes, "evs.suspect_timeout"))
    changes.emplace_back("evs.keepalive_period", base::options::text_of(*timeout / 3));
  else
    changes.emplace_back("evs.suspect_timeout", base::options::text_of(std::min<base::duration>(
                                                    5 * *period, std::chrono::hours(1))));
}

}  // namespace

result<engine::wish> live_options::changes_in(std::string_view text, const engine::engine& of) const {
  auto all = assignments_in(text);
  if (!all) return all.error();
  texts now = in_force(of);
  engine::wish made;
  const bool is_server = base::options::lower(now.at(std::string(profile_key))) == server_profile;
  for (auto& one : *all) {
    const std::string key = key_of(one.key);
    if (const auto nearest = is_server ? nearest_allowed(key, one.value) : std::nullopt)
      words_(base::level::info, replacement_note(key, std::exchange(one.value, *nearest), *nearest));
    const row* const ours = find(key);
    if (ours != nullptr && is_encryption_as_wanted(*ours, one.value, now)) continue;
    if (ours != nullptr && std::exchange(now[std::string(ours->key)], one.value) == one.value) continue;
    if (ours != nullptr && !has_no_effect(*ours, one.value)) {
      made.emplace_back(key, one.value);
      continue;
    }
    const auto alone = read({{"group.name", "any"}, {"socket.ssl", "no"}, one});  // ignored, or a mistake
    if (!alone) return alone.error();
    alone->inside().tell(words_);
  }
  if (is_server) follow_keepalive(made, now);
  return made;
}

result<void> live_options::change(const engine::wish& wanted, engine::engine& of,
                                  std::chrono::milliseconds timeout) {
  auto all = sort_changes(wanted);
  if (!all) return all.error();
  bool watches = false, ends_split_brain = false;
  if (!all->of_node.empty()) {
    const std::lock_guard hold(changing_);
    const auto checked = own_with(*all, of);
    if (!checked) return checked.error();
    watches = all->kinds.contains(change_kind::watch) && checked->inside().watches_files;
    if (checked->inside().ignores_split_brain && !own_.inside().ignores_split_brain && of.common().is_durable)
      all->of_group.emplace_back("pc.durable", "no");
    ends_split_brain = own_.inside().ignores_split_brain && !checked->inside().ignores_split_brain;
  }
  if (auto possible = check_encrypted(*all, watches, of); !possible) return possible;
  // Until then this node would refuse pc.durable=yes.
  if (auto done = ends_split_brain ? change_own(*all, of) : result<void>(); !done) return done;
  if (auto done = change_security(*all, of, timeout); !done) return done;
  if (auto done = ends_split_brain ? result<void>() : change_own(*all, of); !done) return done;
  if (all->is_isolated) of.set_isolated(*all->is_isolated);
  if (all->weight)
    if (auto done = change_weight(*all->weight, of, timeout); !done) return done;
  return all->forces ? of.force_primary(timeout) : result<void>();
}

result<config> live_options::own_with(const sorted_changes& wanted, const engine::engine& of) const {
  std::string text = written(own_.inside().in_force);
  const auto add = [&](std::string_view key, const std::string& value) {
    text += std::string(key) + " = " + base::options::quoted(value) + "; ";
  };
  // It has to fit the group's timeouts: those of now, or of this very change.
  if (has(wanted.of_node, "evs.inactive_timeout")) {
    for (const auto& [key, value] : common_texts(of.common()))
      if (key.starts_with("evs.")) add(key, value);
    for (const auto& [key, value] : wanted.of_group)
      if (key.starts_with("evs.")) add(key, value);
  }
  for (const auto& [key, value] : wanted.of_node) add(key, value);
  auto made = config::parse(text);
  if (!made) return made;
  if (auto allowed = of.may_tune(settings_of(made->inside(), std::nullopt, {}, {})); !allowed)
    return allowed.error();
  return made;
}

result<void> live_options::change_own(const sorted_changes& wanted, engine::engine& of) {
  if (wanted.of_node.empty()) return {};
  const std::lock_guard one_at_a_time(changing_);
  const auto made = own_with(wanted, of);
  if (!made) return made.error();
  const engine::settings to = settings_of(made->inside(), std::nullopt, {}, {});
  if (to.encryption.key_file != own_.inside().encryption.key_file)
    if (auto done = of.change_history_key(to.encryption.key_file); !done) return done;
  if (wanted.kinds.contains(change_kind::watch))
    if (auto done = of.watch(to.watches_files); !done) return done;
  if (wanted.kinds.contains(change_kind::node))
    if (auto done = of.tune(to); !done) return done;
  if (wanted.kinds.contains(change_kind::entry)) of.set_entry(to.entry);
  made->inside().tell(words_, own_.notes());
  const std::lock_guard hold(mutex_);
  own_ = *made;
  return {};
}

texts live_options::in_force(const engine::engine& of) const {
  texts all;
  {
    const std::lock_guard hold(mutex_);
    all = own_.inside().in_force;
  }
  for (auto& [key, value] : common_texts(of.common())) all[std::string(key)] = std::move(value);
  if (const auto weight = of.counted().weight) all["pc.weight"] = std::to_string(*weight);
  all["gmcast.isolate"] = of.is_isolated() ? "1" : "0";
  for (const char* deed : {"pc.bootstrap", "socket.ssl_reload"}) all[deed] = "no";  // done, and no state
  return all;
}

result<std::string> live_options::get(std::string_view key, const engine::engine& of) const {
  const auto found = known(key);
  if (!found) return found.error();
  return in_force(of)[std::string((*found)->key)];
}

std::string live_options::all(const engine::engine& of) const { return written(in_force(of)); }

}  // namespace hauberk::options
