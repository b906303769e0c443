#include "wsrep/options/member_name.hpp"

#include <unistd.h>

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <sstream>
#include <stop_token>
#include <utility>

#include "base/format.hpp"
#include "hauberk/config.hpp"
#include "wsrep/options/settings.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

constexpr char suffix_mark = '~';

/// Copying scripts leave a file with this ending where it is.
std::string name_file_of(const server& from) { return from.folder + "/hauberk.name.gvwstate.dat"; }

/// The file has the host name and the folder, too: in a copy of the folder it does not count.
std::optional<std::string> load_name(const server& from) {
  std::istringstream file(os::read_file(name_file_of(from)).value_or(""));
  std::string name, host_name, folder;
  if (!std::getline(file, name) || !std::getline(file, host_name) || !std::getline(file, folder)) return {};
  const bool is_own = host_name == from.card.name && folder == from.folder && name.starts_with(host_name);
  return is_own ? std::optional(name) : std::nullopt;
}

result<void> save_name(const server& from, const std::string& name) {
  const std::string path = name_file_of(from),
                    text = name + '\n' + from.card.name + '\n' + from.folder + '\n';
  if (os::write_file(path, text)) return {};
  return error(errc::bad_file, path + " cannot be written: " + os::last_cause());
}

/// The name of a server that nobody gave one, before any suffix; nothing if somebody did. Servers on one
/// machine differ in their ports.
std::optional<std::string> default_name(const config& how, const server& from) {
  std::array<char, 256> host_name{};
  ::gethostname(host_name.data(), host_name.size() - 1);
  if (from.card.name != host_name.data()) return std::nullopt;
  if (const std::string listens = *how.get("gmcast.listen_addr"); !listens.ends_with(":4567"))
    return from.card.name + "@" + (from.address.empty() ? listens : from.address);
  return *how.get("node.name") == from.card.name ? std::optional(from.card.name) : std::nullopt;
}

/// Ends a `join` under a name that this folder never had, as soon as a peer shows that others have it, too.
/// The group's own refusal is not enough: if the namesake is down, this server would pass for it.
class namesake_watch {
 public:
  namesake_watch(std::string name, const std::stop_token& host_stop)
      : name_(std::move(name)), follows_host_(host_stop, [this] { stop_.request_stop(); }) {}

  [[nodiscard]] std::stop_token token() const { return stop_.get_token(); }

  /// The `hauberk` tool has this server's name, too, but nobody dials it.
  void handle_peer(const peer& other) {
    if (!(other.is_called && other.name == name_) && !other.name.starts_with(name_ + suffix_mark)) return;
    if (is_first(event::namesake)) stop_.request_stop();
  }
  /// Peers count no more from now on. False: a namesake came first.
  bool settle() { return is_first(event::settled); }

 private:
  enum class event : std::uint8_t { none, namesake, settled };
  bool is_first(event one) {
    event before = event::none;
    return first_.compare_exchange_strong(before, one) || before == one;
  }

  const std::string name_;
  std::stop_source stop_;
  const std::stop_callback<std::function<void()>> follows_host_;
  std::atomic<event> first_{event::none};
};

result<group> join_watching(const config& how, const std::optional<recovered_position>& here, host hooks,
                            const history_replay& replay) {
  const auto watch = std::make_shared<namesake_watch>(*how.get("node.name"), hooks.stop);
  const error taken(errc::name_in_use, "another server has this name");
  hooks.stop = watch->token();
  hooks.admit = [watch, admit = std::move(hooks.admit)](const peer& other) {
    auto refusal = admit(other);
    if (!refusal) watch->handle_peer(other);
    return refusal;
  };
  hooks.take_state = [watch, taken, take = std::move(hooks.take_state)](stream& from,
                                                                        const recovered_position& at) {
    return watch->settle() ? take(from, at) : result<recovered_position>(taken);
  };
  auto joined = group::join(how, here, std::move(hooks), replay);
  if (watch->settle()) return joined;
  if (joined) static_cast<void>(joined->leave(std::chrono::seconds(1)));
  return taken;
}

}  // namespace

std::string unique_name(std::string settings, const server& from) {
  const auto how = config::parse(settings);
  const auto name = how ? default_name(*how, from) : std::nullopt;
  if (!name) return settings;
  return std::move(settings) + option_line("node.name", load_name(from).value_or(*name));
}

result<group> join_with_unique_name(const std::string& settings, const server& from,
                                    const std::optional<recovered_position>& here, const host& hooks,
                                    const history_replay& replay) {
  const auto how = config::parse(unique_name(settings, from));
  if (!how) return how.error();
  const auto name = default_name(*config::parse(settings), from);
  const bool is_certified = *how->get("socket.ssl") != "no" && *how->get("socket.ssl_identity") != "ca";
  if (!name || is_certified) return group::join(*how, here, hooks, replay);

  const bool is_new = !load_name(from);
  auto joined = is_new ? join_watching(*how, here, hooks, replay) : group::join(*how, here, hooks, replay);
  if (joined && is_new)
    if (const auto saved = save_name(from, *name); !saved) from.log(log_level::warning, saved.error().text);
  if (joined || joined.error().code != errc::name_in_use) return joined;

  const std::string other = fmt::format("{}{}{:08x}", *name, suffix_mark, os::random_number());
  if (const auto saved = save_name(from, other); !saved) return saved.error();
  from.log(log_level::info, "another server has the host name " + from.card.name +
                                ", too: this one is called " + other +
                                " in its cluster. Set wsrep_node_name to choose a name");
  const auto renamed = config::parse(settings + option_line("node.name", other));
  if (!renamed) return renamed.error();
  return group::join(*renamed, here, hooks, replay);
}

}  // namespace hauberk::wsrep
