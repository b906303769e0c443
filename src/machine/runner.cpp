#include "machine/runner.hpp"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>

#include "machine/option_values.hpp"

namespace hauberk::machine {

using namespace std::chrono_literals;

namespace {

/// The events wait on disk meanwhile, so that the other members need not.
template <typename Work>
void unhurried(group& in, Work work) {
  (void)in.set_desynced(true);
  work();
  (void)in.set_desynced(false);
}

/// Force says that this node's state is the best that is left. If that is lost, it would give the group an
/// empty one.
config without_force(const config& options) {
  const bool forces = lower_value(options, "pc.bootstrap") == "force";
  return forces ? config::parse(options.given() + "pc.bootstrap=yes").value() : options;
}

/// A folder has one service. So a state file or history file of another name is from its last run, and may
/// have commands that the snapshot lacks.
result<void> check_file_names(const config& options) {
  namespace fs = std::filesystem;
  const fs::path folder = *options.get("node.state_dir"), state = folder / *options.get("node.state_file");
  const fs::path history = fs::path(*options.get("gcache.dir")) / *options.get("gcache.name");
  std::error_code unknown;
  if (folder.empty() || fs::exists(state, unknown) || fs::exists(history, unknown)) return {};
  for (const fs::directory_entry& one : fs::directory_iterator(folder, unknown)) {
    const std::string name = one.path().filename();
    if (name != "hauberk.state" && name != "hauberk.history" && !name.starts_with("history.")) continue;
    return error(errc::bad_option,
                 one.path().string() + " is from this service's last run, but its options now name " +
                     state.string() + " and " + history.string() +
                     ". Take that change back, or give its state file and its history file these names");
  }
  return {};
}

}  // namespace

runner::runner(const config& options, state_machine& state, host hooks)
    : around(std::move(hooks)),
      options_(options),
      state_(state),
      snapshots_(options, state, sessions_, around) {}

void runner::run(const std::function<void()>& has_joined) {
  const std::stop_callback with_the_host(around.hooks().stop, [this] { stop_.request_stop(); });
  result<void> end;
  try {
    end = live(has_joined);
  } catch (...) {
    end = error(errc::internal, exception_text());
  }
  const bool has_started = stay_ != 0;
  if (!end && has_started) around.log(log_level::error, "the service ends: " + end.error().text);
  set_group(std::nullopt);
  snapshots_.finish();
  commands.close(end ? "the service has stopped" : "the service has ended: " + end.error().text);
  answer_all();
  const std::lock_guard hold(mutex_);
  end_ = end;
  moved_.notify_all();
}

result<void> runner::live(const std::function<void()>& has_joined) {
  if (is_on(options_, "gcache.encryption"))
    around.log(log_level::warning, "gcache.encryption does not cover the snapshot of a service");
  if (auto checked = check_file_names(options_); !checked) return checked;
  const auto loaded = snapshots_.load();
  if (!loaded) return loaded.error();
  applied_ = loaded->value_or(recovered_position{});
  if (auto joined = join(); !joined) return joined;
  while (group_) {
    has_joined();
    const farewell out = follow(*group_);
    const auto now = config::parse(group_->options() + "pc.bootstrap=no");
    if (now) options_ = *now;
    set_group(std::nullopt);
    const bool is_final = out.reason == errc::evicted || out.is_overruled;
    if (is_final || stop_.stop_requested()) {
      const auto saved = saves_at_stop_ ? snapshots_.save(applied_) : result<void>();
      if (is_final) return error(out.reason, out.text);
      return saved ? saved
                   : error(errc::bad_file, "its last snapshot was not written: " + saved.error().text);
    }
    if (!now) return now.error();
    const bool needs_copy = out.reason == errc::state_transfer_needed;
    around.log(log_level::warning, "the service joins its group again: " +
                                       (needs_copy ? "it has missed too much, and takes a copy" : out.text));
    if (!join_again()) break;
  }
  return {};
}

// All members begin from the founder's state, and a program may keep its state beyond its process. So one
// without a snapshot never just applies the history: it takes a copy, or founds the group. The exception is a
// group in which nobody could ever write a snapshot.
result<void> runner::join(const history_replay& replay) {
  if (!applied_.history.is_nil()) return join_from(origin::snapshot, replay);
  if (snapshots_.has_never_saved()) return join_from(origin::history, replay);
  has_met_unsaved_donor_ = false;
  if (auto joined = join_from(origin::copy, replay); joined || !has_met_unsaved_donor_) return joined;
  if (auto noted = snapshots_.note_never_saved(); !noted) return noted;
  return join_from(origin::history, replay);
}

result<void> runner::join_from(origin start, const history_replay& replay) {
  host hooks = around.hooks();
  hooks.needs_copy = start == origin::copy;
  hooks.asks_for_copy = hooks.asks_for_copy || start == origin::history;
  hooks.stop = stop_.get_token();
  // The text of a farewell advises a program that has to act by itself. `live` says what happens instead.
  hooks.write = [this](const log_line& line) {
    const bool has_left = line.level == log_level::info && stop_.stop_requested();
    const bool is_farewell = std::ranges::count(line.fields, "farewell", &log_field::key) != 0;
    if (has_left || !is_farewell) around.write(line);
  };
  if (hooks.admit)
    hooks.admit = [this](const peer& who) {
      const surroundings::inside from_now_on(around);
      return around.hooks().admit(who);
    };
  std::exception_ptr fatal;
  hooks.take_state = [&](stream& from, const recovered_position& at) -> result<recovered_position> {
    try {
      const auto taken = fatal ? error(errc::internal, "") : snapshots_.take_copy(from, at);
      if (!taken) return taken.error();
      if (*taken) return applied_ = **taken;
      has_met_unsaved_donor_ = true;
      // After errc::timed_out `join` goes on as if nobody had answered.
      return error(start == origin::history ? errc::timed_out : errc::state_transfer_needed,
                   from.peer() +
                       " has never been able to write a snapshot: its log says why. Remove that cause, and "
                       "start this node again");
    } catch (...) {
      fatal = std::current_exception();
      return error(errc::internal, exception_text());
    }
  };
  const auto has = start == origin::copy ? std::nullopt : std::optional(applied_);
  auto joined =
      group::join(start == origin::copy ? without_force(options_) : options_, has, std::move(hooks), replay);
  if (fatal) std::rethrow_exception(fatal);
  if (!joined) return joined.error();
  (void)joined->saved(snapshots_.saved());  // before the first `receive`
  set_group(std::move(*joined));
  return {};
}

// A join counts the position that it brings as saved, so the snapshot comes first. If there is none to be
// had, the history file has to keep all since the last one, and it keeps what a replay reads.
bool runner::join_again() {
  const history_replay keep_unsaved = [this](const history_reader& read) {
    (void)read(snapshots_.saved() + 1, [](const event& /*applied_already*/) {});
    return true;
  };
  do {
    const auto joined = join(snapshots_.save(applied_) ? history_replay() : keep_unsaved);
    if (joined) return true;
    if (!stop_.stop_requested())
      around.log(log_level::warning, "the service cannot join its group yet: " + joined.error().text);
  } while (pause(1s));
  return false;
}

bool runner::pause(milliseconds time) {
  std::mutex own;
  std::unique_lock hold(own);
  std::condition_variable_any().wait_for(hold, stop_.get_token(), time, [] { return false; });
  return !stop_.stop_requested();
}

void runner::set_group(std::optional<group> to) {
  commands.use(nullptr);
  if (group_) (void)group_->leave(0ms);  // calls that wait in it return
  {
    const std::lock_guard hold(group_mutex_);
    group_.swap(to);
  }
  if (group_) commands.use(&*group_);
  const std::lock_guard hold(mutex_);
  if (group_.has_value() != (stay_ % 2 == 1)) ++stay_;
  moved_.notify_all();
}

// Nothing tells this thread that the send window has room again, so it also looks when no event comes.
farewell runner::follow(group& in) {
  const std::stop_callback leaves(stop_.get_token(), [&] { (void)in.begin_leaving(leaves_within_); });
  clock::time_point looks_at_file{};
  for (position_t saved = snapshots_.saved();;) {
    std::optional<event> next = in.receive(50ms);
    if (!next && in.closed()) return {errc::closed, "its group was closed"};
    if (auto* const out = next ? std::get_if<farewell>(&*next) : nullptr) return std::move(*out);
    const std::size_t bytes = next ? take(*next, in) : 0;
    answer_all();
    if (clock::now() >= looks_at_file) {
      looks_at_file = clock::now() + 1s;
      snapshots_.note_history_from(in.metrics().history_file_start);
    }
    if (snapshots_.is_due_after(applied_, bytes)) unhurried(in, [this] { snapshots_.begin(applied_); });
    if (const position_t now = snapshots_.saved(); std::exchange(saved, now) != now) (void)in.saved(now);
  }
}

std::size_t runner::take(event& one, group& in) {
  const recovered_position at = in.applied();
  if (auto* const asked = std::get_if<state_request>(&one))
    unhurried(in, [&] { snapshots_.give_copy(std::move(*asked)); });
  if (const auto* const lost = std::get_if<outcome>(&one))
    commands.take_back(lost->cookie, lost->result != outcome_kind::never);
  if (at == applied_) return 0;
  const auto* const got = std::get_if<message>(&one);
  if (applied_.history.is_nil() && got == nullptr) save_first(in, at);
  const std::lock_guard hold(mutex_);
  if (got != nullptr) apply(*got);
  applied_ = at;
  moved_.notify_all();
  return 1 + (got != nullptr ? got->payload.size() : 0);
}

// It has founded the group, or applies the whole history.
void runner::save_first(group& in, const recovered_position& at) {
  result<void> saved;
  unhurried(in, [&] { saved = snapshots_.save_first(at); });
  if (!saved) throw std::runtime_error(saved.error().text);
}

void runner::apply(const message& one) {
  try {
    std::string_view command = one.text();
    if (const auto head = one.part ? std::nullopt : envelope::take(command)) {
      verdict told = sessions_.apply(*head, command, state_);
      if (one.mine()) commands.settle(one.cookie, std::move(told));
    } else if (!std::exchange(has_seen_stranger_, true)) {
      around.log(log_level::warning, "the service ignores messages that are no commands, such as one from " +
                                         std::string(one.sender));
    }
  } catch (...) {
    ++stay_;  // no reader gets the state as it is now
    throw std::runtime_error("`apply` has failed for the command at position " +
                             std::to_string(one.position) + ": " + exception_text());
  }
}

void runner::answer_all() {
  commands.advance(due_);
  for (submissions::reply& one : due_) {
    try {
      one.to(std::move(one.with));
    } catch (...) {
      around.log(log_level::error,
                 "the function for the answer to a command has thrown: " + exception_text());
    }
  }
  due_.clear();
}

result<void> runner::await_start() {
  std::unique_lock hold(mutex_);
  moved_.wait(hold, [this] { return stay_ != 0 || end_; });
  return stay_ == 0 && end_ ? *end_ : result<void>();
}

// A position counts only in the stay of its fence: a copy may have replaced the state since.
result<void> runner::read(const std::function<void()>& look, clock::time_point deadline) {
  const auto left = [deadline] {
    return std::max(0ms, std::chrono::ceil<milliseconds>(deadline - clock::now()));
  };
  const error without_quorum(errc::not_primary, "this member has no quorum, or is joining its group again");
  const auto fence = [&](group& in) { return in.wait_primary(left()) ? in.fence(left()) : without_quorum; };
  for (std::unique_lock hold(mutex_); !end_ && !stop_.stop_requested();) {
    const unsigned stay = stay_;
    hold.unlock();
    const auto upto = with_group(result<position_t>(without_quorum), fence);
    hold.lock();
    if (upto && stay % 2 == 1) {
      if (!moved_.wait_until(hold, deadline, [&] { return stay_ != stay || applied_.position >= *upto; }))
        return error(errc::timed_out, "this member has not applied the newest commands in time");
      if (stay_ == stay) {
        const surroundings::inside from_now_on(around);
        try {
          look();
          return {};
        } catch (...) {
          return error(errc::internal, "the function for a read has thrown: " + exception_text());
        }
      }
    }
    if (left() == 0ms) return upto || upto.error().code == errc::closed ? without_quorum : upto.error();
    moved_.wait_for(hold, 10ms);
  }
  return error(errc::closed, "the service has ended");
}

void runner::request_stop(std::optional<milliseconds> leaves_within) {
  leaves_within_ = leaves_within.value_or(0ms);
  if (!leaves_within) saves_at_stop_ = false;
  stop_.request_stop();
}

std::optional<result<void>> runner::await_end(clock::time_point deadline) {
  std::unique_lock hold(mutex_);
  moved_.wait_until(hold, deadline, [this] { return end_.has_value(); });
  return end_;
}

}  // namespace hauberk::machine
