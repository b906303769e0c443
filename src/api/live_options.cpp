#include "api/live_options.hpp"

#include <algorithm>
#include <utility>

#include "api/entering.hpp"
#include "api/galera_keys.hpp"
#include "base/options.hpp"
#include "engine/members.hpp"

namespace hauberk::options {
namespace {

/// The names of the files stay as they were unless the group agrees.
result<void> change_group(const sorted_changes& wanted, engine::engine& of,
                          std::chrono::milliseconds timeout) {
  const tls::settings before = wanted.files.empty() ? tls::settings() : of.common().security;
  for (const auto& [which, path] : wanted.files) of.set_file(which, path);
  if (wanted.of_group.empty()) return {};
  const auto done = of.change_policy(wanted.of_group, false, timeout);
  if (done) return {};
  if (done.error().code != errc::timed_out)  // else it may still come, and needs them
    for (const auto& [which, path] : wanted.files) of.set_file(which, before.*which);
  return done.error();
}

result<void> change_weight(unsigned weight, engine::engine& of, std::chrono::milliseconds timeout) {
  const auto make = [name = of.name(), weight](const replica::view& in) {
    return engine::weigh(in, name, static_cast<std::uint8_t>(weight));
  };
  const auto done = of.change(make, timeout);
  return done ? result<void>() : done.error();
}

bool has_no_effect(const row& of, const std::string& value) {
  draft unused;
  return of.change == change_kind::refused && of.apply(unused, value).what == verdict::kind::no_effect;
}

}  // namespace

result<engine::wish> live_options::changes_in(std::string_view text, const engine::engine& of) const {
  const auto read = base::options::parse(text);
  if (!read) return read.error();
  texts now = in_force(of);
  engine::wish made;
  for (const auto& one : *read) {
    const row* const ours = find(one.key);
    if (ours == nullptr) {
      const auto alone =
          config::parse("group.name=any; socket.ssl=no; " + one.key + "=" + base::options::quoted(one.value));
      if (!alone) return alone.error();
      if (!is_galera_key(one.key)) alone->inside().tell(words_);
    } else if (std::exchange(now[std::string(ours->key)], one.value) != one.value &&
               !has_no_effect(*ours, one.value)) {
      made.emplace_back(one.key, one.value);
    }
  }
  return made;
}

result<void> live_options::change(const engine::wish& wanted, engine::engine& of,
                                  std::chrono::milliseconds timeout) {
  const auto all = sort_changes(wanted);
  if (!all) return all.error();
  if (!all->of_node.empty()) {
    const std::lock_guard hold(mutex_);
    if (const auto checked = own_with(all->of_node, of); !checked) return checked.error();
  }
  if (auto done = change_group(*all, of, timeout); !done) return done;
  if (auto done = change_own(*all, of); !done) return done;
  if (all->is_isolated) of.set_isolated(*all->is_isolated);
  if (all->reloads)
    if (auto done = of.reload(timeout); !done) return done;
  if (all->weight)
    if (auto done = change_weight(*all->weight, of, timeout); !done) return done;
  return all->forces ? of.force_primary(timeout) : result<void>();
}

result<config> live_options::own_with(const engine::wish& changes, const engine::engine& of) const {
  std::string text = written(own_.inside().in_force);
  for (const auto& [key, value] : changes) text += key + " = " + base::options::quoted(value) + "; ";
  auto made = config::parse(text);
  if (!made) return made;
  if (auto allowed = of.may_tune(settings_of(made->inside(), std::nullopt, {}, {})); !allowed)
    return allowed.error();
  return made;
}

result<void> live_options::change_own(const sorted_changes& wanted, engine::engine& of) {
  if (wanted.of_node.empty()) return {};
  const std::lock_guard one_at_a_time(mutex_);
  const auto made = own_with(wanted.of_node, of);
  if (!made) return made.error();
  const engine::settings to = settings_of(made->inside(), std::nullopt, {}, {});
  if (wanted.kinds.contains(change_kind::watch))
    if (auto done = of.watch(to.watches_files); !done) return done;
  if (wanted.kinds.contains(change_kind::node))
    if (auto done = of.tune(to); !done) return done;
  if (wanted.kinds.contains(change_kind::entry)) of.set_entry(to.entry);
  made->inside().tell(words_, own_.notes());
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
