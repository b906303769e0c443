#include "engine/calls/waits.hpp"

#include "base/format.hpp"

namespace hauberk::engine {

result<void> waits::wait_primary(std::chrono::milliseconds timeout) {
  std::unique_lock hold(mutex_);
  wait_at_most(changed_, hold, timeout, [&] { return was_primary_ || was_full_ || end_ || is_stopping(); });
  if (was_primary_ || (was_full_ && !end_)) return {};
  if (end_) return *end_;
  const std::vector<std::string>& peers = settings_.meshing.seeds;
  std::string why = base::join(troubles_, "; ");
  if (why.empty() && peers.empty() && !settings_.bootstraps())
    why = fmt::format("{}, and no node has connected to this one: {}, or if the group is new, {}",
                      replica::lacks_peers(settings_.reader),
                      words_for(replica::advice::list_peers, settings_.reader),
                      words_for(replica::advice::bootstrap_first, settings_.reader));
  if (why.empty())
    why = "no member of a primary view was found" + (peers.empty() ? "" : " at " + base::join(peers, ", "));
  return too_late(
      "no primary view of group " + settings_.group +
      (is_stopping() ? " yet" : " within " + std::to_string(timeout.count()) + " ms (pc.wait_prim_timeout)") +
      "; " + why);
}

bool waits::wait_out(std::chrono::milliseconds timeout, bool heeds_host) {
  std::unique_lock hold(mutex_);
  wait_at_most(changed_, hold, timeout, [&] { return end_ || (heeds_host && is_stopping()); });
  return end_.has_value();
}

void waits::call_when_out(std::function<void(result<void>)> answer) {
  std::unique_lock hold(mutex_);
  if (!end_) return wait_for_end_.push_back(std::move(answer));
  hold.unlock();
  answer(end());
}

void waits::tell_end(const result<void>& how) {
  std::unique_lock hold(mutex_);
  const auto all = std::exchange(wait_for_end_, {});
  hold.unlock();
  for (const auto& answer : all) answer(how);
}

void waits::pause(std::chrono::milliseconds most) {
  std::unique_lock hold(mutex_);
  changed_.wait_for(hold, most);
}

void waits::look_again() {
  const std::lock_guard hold(mutex_);
  changed_.notify_all();
}

error waits::too_late(const std::string& text) const {
  return is_stopping() ? error(errc::interrupted, interrupted().text + ": " + text)
                       : error(errc::timed_out, text);
}

result<void> waits::end() const {
  const std::lock_guard hold(mutex_);
  if (end_ && end_->code != errc::closed) return *end_;
  return {};
}

void waits::note_state(bool is_primary, bool is_full) {
  if ((!is_primary || was_primary_) && (!is_full || was_full_)) return;
  const std::lock_guard hold(mutex_);
  was_primary_ = was_primary_ || is_primary;
  was_full_ = was_full_ || is_full;
  changed_.notify_all();
}

void waits::note_troubles(std::vector<std::string> all) {
  const std::lock_guard hold(mutex_);
  troubles_ = std::move(all);
}

void waits::note_out(error why) {
  {
    const std::lock_guard hold(mutex_);
    end_ = std::move(why);
    changed_.notify_all();
  }
  tell_end(end());
}

}  // namespace hauberk::engine
