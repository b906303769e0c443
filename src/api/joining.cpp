// The calls of `group` that come before there is one.
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <future>
#include <memory>
#include <mutex>
#include <utility>

#include "api/callbacks.hpp"
#include "api/entering.hpp"
#include "api/events.hpp"
#include "api/group_impl.hpp"
#include "api/guarded.hpp"
#include "api/held_engine.hpp"
#include "api/options/server_profile.hpp"
#include "api/options/values.hpp"
#include "base/limits.hpp"
#include "engine/draw_uuid.hpp"
#include "engine/engine.hpp"
#include "hauberk/group.hpp"
#include "net/standard_files.hpp"

namespace hauberk {
namespace {

/// A node that `join` waits for, in an operator's hand: `host::waits` gets a function that makes it the
/// group, and that does nothing any more once `join` has returned.
class waiting_node {
 public:
  waiting_node(const host& hooks, engine::engine& node) : shared_(std::make_shared<shared>()) {
    shared_->node = &node;
    if (hooks.waits) hooks.waits([held = shared_] { return held->force(); });
  }
  waiting_node(const waiting_node&) = delete;
  waiting_node& operator=(const waiting_node&) = delete;
  ~waiting_node() {
    const std::lock_guard hold(shared_->mutex);
    shared_->node = nullptr;
  }

 private:
  struct shared {
    std::mutex mutex;
    engine::engine* node = nullptr;

    result<void> force() {
      if (net::needed_thread::is_this()) return would_deadlock("`force`");
      const std::lock_guard hold(mutex);
      if (node == nullptr) return error(errc::closed, "this node no longer waits for its group");
      return node->force_primary(std::chrono::seconds(10));
    }
  };
  std::shared_ptr<shared> shared_;
};

}  // namespace

result<group> group::join(const config& options, std::optional<recovered_position> recovered, host hooks) {
  return join(options, recovered, std::move(hooks), {});
}

result<group> group::join(const config& options, std::optional<recovered_position> recovered, host hooks,
                          const history_replay& replay) {
  return guarded([&]() -> result<group> {
    if (hooks.card.size() > base::limits::card_bytes_max)
      return error(errc::bad_option, "host::card has more than 512 bytes");
    net::keep_standard_files();
    const std::shared_ptr<callbacks> program = callbacks::adopt(hooks);
    const base::logger words(hooks.write, base::level::debug);
    const history_replay named_replay = named("the function `replay` of join", replay);
    const config::values& values = options.inside();
    values.tell(words);
    uuid own_id = engine::draw_uuid();  // of the next try to enter
    std::optional<replica::view_ptr> copied_in;
    bool was_keeper = false;
    recovered_position last_message;
    const auto enter = [&](const std::optional<recovered_position>& from) -> result<group> {
      engine::settings how = settings_of(values, from, words, hooks);
      how.meshing.self = std::exchange(own_id, engine::draw_uuid());
      how.copied_in = copied_in;
      if (replay && !copied_in) how.replay = replay_of(named_replay);
      auto started = engine::engine::start(std::move(how));
      if (!started) return started.error();
      group made(std::make_unique<impl>(std::move(started.value()), options, words,
                                        from.value_or(recovered_position{}), program));
      engine::engine& inside = made.impl_->inside();
      was_keeper = inside.was_keeper();
      last_message = inside.last_message_of_state();
      if (!values.wait_prim) return made;
      const auto timeout = std::chrono::ceil<std::chrono::milliseconds>(values.wait_prim_timeout);
      const waiting_node waits(hooks, inside);
      auto ready = inside.wait_primary(timeout);
      // Galera's timeout does not count in these cases, and people bring its value.
      const auto rest = options::server_patience - timeout;
      if (!ready && ready.error().code == errc::timed_out && values.is_server && rest > rest.zero() &&
          (values.bootstraps() || !values.expected_members.empty() || inside.has_crashed() ||
           inside.counted().links_up != 0))
        ready = inside.wait_primary(rest);
      if (!ready) return ready.error();
      return made;
    };
    constexpr int copies_max = 3;  // each may need less than the one before
    // A live group gives a copy at once, or says that it is busy. In one that died all may wait for the word
    // of this node. So it comes in like everybody else when nobody has answered.
    constexpr std::chrono::milliseconds alive_within = std::chrono::seconds(3);
    const auto patience = std::chrono::ceil<std::chrono::milliseconds>(values.wait_prim_timeout);
    // So does a node with a history file, which a guest does not read. If that has commits which the group
    // lacks, the refusal has to come before the copy. But only a guest guards a state whose position is not
    // known.
    const bool is_placed = !hooks.has_unplaced_state && hooks.state != state_verdict::foreign;
    std::error_code unknown;
    const bool shows_file_first =
        values.wait_prim && is_placed && !values.history_dir.empty() &&
        std::filesystem::exists(values.history_dir + "/" + values.history_name, unknown);
    const bool is_told = recovered || values.bootstraps() || values.arbitrator || shows_file_first;
    const bool asks_first = hooks.take_state && (hooks.asks_for_copy || (hooks.needs_copy && !is_told));
    result<recovered_position> taken =
        asks_first ? take_state(values, words, hooks, {own_id, recovered},
                                values.wait_prim ? std::min(alive_within, patience) : patience, copied_in)
                   : result<recovered_position>(error(errc::timed_out, "nobody was asked"));
    if (!taken && taken.error().code != errc::timed_out) return taken.error();
    if (!taken) copied_in.reset();
    if (taken) recovered = *taken;
    auto made = enter(recovered);
    auto since = std::chrono::steady_clock::now();  // the last copy
    for (int copies = taken ? 1 : 0;
         !made && made.error().code == errc::state_transfer_needed && hooks.take_state;) {
      if (copies == copies_max)
        return error(
            errc::state_transfer_needed,
            "during the copy of the state the group has written more than its history holds: make "
            "gcache.spool_size or gcache.size larger at all members, or try again at a quieter time; " +
                made.error().text);
      std::optional<replica::view_ptr> told;
      taken = take_state(values, words, hooks, {own_id, recovered, true, was_keeper, last_message},
                         std::min(alive_within, patience), told);
      const auto waited =
          std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - since);
      if (!taken && (told || taken.error().code != errc::timed_out || waited >= patience))
        return taken.error();
      if (taken) {
        recovered = *taken;
        copied_in = told;
        since = std::chrono::steady_clock::now();
        ++copies;
      }
      made = enter(recovered);
    }
    return made;
  });
}

// If the guest cannot start, `join` fails for the same reason, and says so.
result<void> group::prepare(const config& options, host hooks, const std::function<void()>& work) {
  return guarded([&]() -> result<void> {
    net::keep_standard_files();
    const std::shared_ptr<callbacks> program = callbacks::adopt(hooks);
    static constexpr std::chrono::seconds unnoticed{1};
    engine::settings how = settings_of(options.inside(), std::nullopt, base::logger(hooks.write), hooks);
    how.is_guest = true;
    net::thread guests_thread;
    std::promise<void> works;  // its destructor ends the guest, also after an exception
    guests_thread =
        net::thread(how.sockets.threads, "hauberk-guest", [&how, done = works.get_future().share()] {
          if (done.wait_for(unnoticed) == std::future_status::ready) return;
          auto started = guarded([&] { return engine::engine::start(how); });
          if (!started) return;
          const held_engine guest(std::move(*started));
          done.wait();
        });
    named("the function `work` of prepare", work)();
    return {};
  });
}

}  // namespace hauberk
