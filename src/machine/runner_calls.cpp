// What other threads ask of the service's thread, and how they wait for it.
#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include "base/prometheus.hpp"
#include "machine/runner.hpp"

namespace hauberk::machine {

using namespace std::chrono_literals;

namespace {

error without_quorum() { return {errc::not_primary, "this member has no quorum, or is joining its group"}; }

/// Adds the metrics of a service to `page`, which is the group's text for Prometheus. They get its labels.
void add_metrics(std::string& page, const snapshots::account& written, const colleagues& others) {
  const std::size_t begin = page.find('{', page.find("\nhauberk_primary{"));
  if (begin == std::string::npos) return;
  const std::string labels =
      ',' + page.substr(begin + 1, page.rfind('}', page.find('\n', begin)) - begin - 1);
  const auto add = [&](std::string_view name, std::string_view help, auto value) {
    page += base::prometheus::heading(name, help) + base::prometheus::sample(name, labels, value);
  };
  if (written.at) {
    add("hauberk_service_snapshot_age_seconds", "The age of the newest snapshot or backup.",
        (std::chrono::system_clock::now() - *written.at) / std::chrono::seconds(1));
    add("hauberk_service_snapshot_bytes", "The size of the newest snapshot or backup.", written.bytes);
  }
  add("hauberk_service_snapshot_failures_total", "Snapshots and backups that failed.", written.failures);
  add("hauberk_service_members_differing", "Members whose results or state differ from this one's.",
      others.differing());
  add("hauberk_service_outvoted", "1 if this member differs from most others.", others.is_outvoted() ? 1 : 0);
}

}  // namespace

result<void> runner::await_start() {
  std::unique_lock hold(mutex_);
  moved_.wait(hold, [this] { return stay_ != 0 || end_; });
  return stay_ == 0 && end_ ? *end_ : result<void>();
}

// A start that the program has stopped is no failure. timed_out is for a wait that may be repeated.
result<void> runner::reason_for_end() const {
  if (*end_) return {};
  const error& why = end_->error();
  if (why.code == errc::interrupted) return {};
  return why.code == errc::timed_out ? error(errc::not_primary, why.text) : why;
}

std::optional<result<void>> runner::answer_to_wait(service::until what) {
  const bool has_room = what == service::until::writable && !commands.lack_of_room();
  const std::lock_guard hold(mutex_);
  if (has_room || (what == service::until::started && stay_ != 0)) return result<void>();
  if (!end_) return std::nullopt;
  const result<void> end = reason_for_end();
  return what == service::until::ended || !end ? end : error(errc::closed, "the service has stopped");
}

runner::clock::time_point runner::expire(clock::time_point now) {
  std::vector<submissions::reply> due;
  const clock::time_point next_command = commands.expire(now, due);
  reply_to(due);
  const bool has_quorum = with_group(false, [](group& in) { return in.wait_primary(0ms).has_value(); });
  const error late_read =
      has_quorum ? error(errc::timed_out, "the read has waited behind earlier ones") : without_quorum();
  return std::min({next_command, reads.expire(now, late_read), waits.answer(now)});
}

void runner::use_time() {
  if (!others_.use_time()) return;
  const std::shared_lock hold(group_mutex_);
  if (group_) others_.tell_clock(*group_);
}

// A position counts only in the stay of its fence: a copy may have replaced the state since.
result<unsigned> runner::await_newest(clock::time_point deadline) {
  const auto left = [deadline] {
    return std::max(0ms, std::chrono::ceil<milliseconds>(deadline - clock::now()));
  };
  const auto fence = [&](group& in) { return in.wait_primary(left()) ? in.fence(left()) : without_quorum(); };
  while (!stop_.stop_requested()) {
    use_time();
    const unsigned stay = stay_;
    const auto upto = with_group(result<position_t>(without_quorum()), fence);
    std::unique_lock hold(mutex_);
    if (upto && stay % 2 == 1) {
      if (!moved_.wait_until(hold, deadline,
                             [&] { return stay_ != stay || (applied_ >= *upto && others_.ask_for_time()); }))
        return error(
            errc::timed_out,
            applied_ >= *upto
                ? "this member is still catching up with the group's time"
                : "this member has not applied the newest commands in time: they wait for earlier ones, for "
                  "another read, or for a snapshot");
      if (stay_ == stay) return stay;
    }
    if (left() == 0ms) return upto || upto.error().code == errc::closed ? without_quorum() : upto.error();
    moved_.wait_for(hold, 10ms);
  }
  return error(errc::closed, "the service has ended");
}

// After a rest the time is as old as that. But such a read must not depend on the others for long.
bool runner::await_local_state(clock::time_point deadline) {
  use_time();
  std::unique_lock hold(mutex_);
  if (!moved_.wait_until(hold, deadline, [this] { return stay_ != 0 || end_; })) return false;
  moved_.wait_until(hold, std::min(deadline, clock::now() + 2 * others_.time_step),
                    [this] { return !others_.is_in_round(); });
  return true;
}

result<void> runner::read(read_mode how, const std::function<void()>& look, clock::time_point deadline) {
  if (how.is_local && !await_local_state(deadline)) return without_quorum();
  for (;;) {
    const result<unsigned> stay = how.is_local ? result<unsigned>(0U) : await_newest(deadline);
    if (!stay) return stay.error();
    if (auto entered = lock_.begin_read(how.is_shared, deadline); !entered) return entered;
    const auto end_read = [](state_lock* of) { of->end_read(); };
    const std::unique_ptr<state_lock, decltype(end_read)> at_the_end(&lock_, end_read);
    if (auto why = refusal()) return std::move(*why);
    if (!how.is_local && stay_ != *stay) continue;
    const surroundings::inside from_now_on(around);
    const moment of_look(books_);
    return call_look(look);
  }
}

result<recovered_position> runner::back_up(const std::string& path, clock::time_point deadline) {
  if (path.empty()) return error(errc::bad_option, "the path of the backup is empty");
  std::error_code failure;
  const auto whole = std::filesystem::weakly_canonical(std::filesystem::absolute(path), failure);
  if (failure) return error(errc::bad_file, path + ": " + failure.message());
  if (const auto why = objection_to_backup(whole, std::filesystem::path(snapshots_.path()).parent_path());
      !why.empty())
    return error(errc::bad_option, why);
  if (const auto newest = await_newest(deadline); !newest) return newest.error();
  if (others_.is_outvoted())
    return error(errc::refused, "this member differs from most others: back up another");
  if (others_.is_disputed())
    return error(errc::refused,
                 "this member differs from another, and no majority says which is right. To keep "
                 "its state, stop it, and copy its files");
  return backups_.await({.backup = whole}, deadline);
}

result<void> runner::change_key(const config& options, clock::time_point deadline) {
  auto keys = snapshot_keys::of(options);
  if (keys && !keys->wanted) return {};
  const auto done = keys ? backups_.await({.new_keys = std::move(*keys)}, deadline) : keys.error();
  if (done) return {};
  return error(
      done.error().code,
      "the history file has the new key, but keep the old one for the snapshot: " + done.error().text);
}

std::string runner::prometheus() {
  std::string page = with_group(std::string(), [](group& in) { return in.prometheus(); });
  add_metrics(page, snapshots_.written(), others_);
  return page;
}

void runner::request_stop(std::optional<milliseconds> leaves_within) {
  leaves_within_ = leaves_within.value_or(0ms);
  if (!leaves_within) saves_at_stop_ = false;
  stop_.request_stop();
}

std::optional<result<void>> runner::await_end(clock::time_point deadline) {
  std::unique_lock hold(mutex_);
  moved_.wait_until(hold, deadline, [this] { return end_.has_value(); });
  return end_ ? std::optional(reason_for_end()) : std::nullopt;
}

}  // namespace hauberk::machine
