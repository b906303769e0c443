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

bool forces(const config& options) { return lower_value(options, "pc.bootstrap") == "force"; }

/// Force says that this node's state is the best that is left. If that is lost, it would give the group an
/// empty one.
config without_force(const config& options) {
  return forces(options) ? config::parse(options.given() + "pc.bootstrap=yes").value() : options;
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
      reads(around,
            [this](const auto& look, clock::time_point deadline) { return read({}, look, deadline); }),
      waits(around, [this](service::until what) { return answer_to_wait(what); }),
      alarm(around, [this](clock::time_point now) { return expire(now); }),
      options_(options),
      state_(state),
      disk_(state.state_on_disk() != nullptr ? std::make_unique<disk_state>(*state.state_on_disk(), books_)
                                             : nullptr),
      snapshots_(options, state, books_, disk_.get(), lock_, around),
      backups_(options, around),
      others_(options, state, books_, commands, around) {}

void runner::run(const std::function<void()>& has_joined) {
  const std::stop_callback with_the_host(around.hooks().stop, [this] { stop_.request_stop(); });
  const result<void> end = catching([&] { return live(has_joined); });
  const bool has_started = stay_ != 0;
  if (!end && has_started) around.log(log_level::error, "the service ends: " + end.error().text);
  stop_.request_stop();
  set_group(std::nullopt);
  telling_clock_ = {};
  snapshots_.finish();
  backups_.close();
  lock_.close();
  reads.close();
  const bool is_stopped = end || end.error().code == errc::interrupted;
  commands.close(is_stopped ? "the service has stopped" : "the service has ended: " + end.error().text);
  alarm.close();
  commands.advance(due_);
  reply_to(due_);
  {
    const std::lock_guard hold(mutex_);
    end_ = end;
    moved_.notify_all();
  }
  waits.answer({});
}

result<void> runner::load() {
  result<void> loaded;
  const auto work = [&] { loaded = catching([this] { return snapshots_.load(options_); }); };
  const result<void> prepared = group::prepare(options_, own_hooks(), work);
  return prepared ? loaded : prepared;
}

result<void> runner::live(const std::function<void()>& has_joined) {
  if (auto checked = check_file_names(options_); !checked) return checked;
  if (auto loaded = load(); !loaded) return loaded;
  if (auto joined = join(); !joined) return joined;
  // The state file keeps that the option is there, so that the next start knows it to be left over.
  const std::string no_bootstrap =
      forces(options_) ? "pc.bootstrap=force;pc.bootstrap=no" : "pc.bootstrap=no";
  if (others_.time_step != 0ms) telling_clock_ = around.start_thread([this] { tell_clock_until_stop(); });
  while (group_) {
    has_joined();
    waits.answer({});
    const farewell out = follow(*group_);
    const auto now = config::parse(group_->options() + no_bootstrap);
    if (now) options_ = *now;
    set_group(std::nullopt);
    const bool is_final = out.reason == errc::evicted || out.is_overruled;
    if (is_final || stop_.stop_requested()) {
      const auto saved = saves_at_stop_ ? snapshots_.save() : result<void>();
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
  if (!books_.at.history.is_nil()) return join_from(origin::snapshot, replay);
  if (snapshots_.has_never_saved()) return join_from(origin::history, replay);
  has_met_unsaved_donor_ = false;
  if (auto joined = join_from(origin::copy, replay); joined || !has_met_unsaved_donor_) return joined;
  if (auto noted = snapshots_.note_never_saved(); !noted) return noted;
  return join_from(origin::history, replay);
}

host runner::own_hooks() {
  host hooks = around.hooks();
  hooks.activity = [this] { return snapshots_.activity(); };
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
  return hooks;
}

result<void> runner::join_from(origin start, const history_replay& replay) {
  host hooks = own_hooks();
  hooks.needs_copy = start == origin::copy;
  hooks.asks_for_copy = hooks.asks_for_copy || start == origin::history;
  std::exception_ptr fatal;
  hooks.take_state = [&](stream& from, const recovered_position& at) -> result<recovered_position> {
    try {
      const auto taken = fatal ? error(errc::internal, "") : snapshots_.take_copy(from, at);
      if (!taken) return taken.error();
      if (*taken) return **taken;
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
  const auto has = start == origin::copy ? std::nullopt : std::optional(books_.at);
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
    const auto joined = join(snapshots_.save() ? history_replay() : keep_unsaved);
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
  shown.use(nullptr);
  if (group_) (void)group_->leave(0ms);  // calls that wait in it return
  {
    const std::lock_guard hold(group_mutex_);
    group_.swap(to);
  }
  if (group_) commands.use(&*group_);
  if (group_) shown.use(&*group_);
  group_ ? others_.enter() : others_.leave();
  publish_position();
  const std::lock_guard hold(mutex_);
  if (group_.has_value() != (stay_ % 2 == 1)) ++stay_;
  moved_.notify_all();
}

void runner::tell_clock_until_stop() {
  while (pause(others_.time_step)) {
    const std::shared_lock hold(group_mutex_);
    if (group_) around.call([this, &in = *group_] { others_.tell_clock(in); }, "sending the time");
  }
}

// Nothing tells this thread that the send window has room again, so it also looks when no event comes.
farewell runner::follow(group& in) {
  const std::stop_callback leaves(stop_.get_token(), [&] { (void)in.begin_leaving(leaves_within_); });
  clock::time_point tends_at{};
  std::optional<event> next;
  for (position_t saved = snapshots_.saved();;) {
    if (!next) next = in.receive(50ms);
    if (!next && in.closed()) return {errc::closed, "its group was closed"};
    if (auto* const out = next ? std::get_if<farewell>(&*next) : nullptr) return std::move(*out);
    if (next && std::holds_alternative<message>(*next)) {
      take_messages(next, in);
      others_.answer_clock(in);
    } else if (next) {
      take(*next, in);
      next.reset();
    }
    commands.advance(due_);
    reply_to(due_);
    waits.answer({});
    const clock::time_point now = clock::now();
    if (now >= tends_at) {
      tends_at = now + 40ms;
      tend(in, now);
    }
    save_if_due(in, now);
    if (const position_t upto = snapshots_.saved(); std::exchange(saved, upto) != upto) (void)in.saved(upto);
  }
}

void runner::tend(group& in, clock::time_point now) {
  others_.tend(in);
  if (const auto wanted = snapshots_.is_writing() ? std::nullopt : backups_.next())
    unhurried(in, [&] { snapshots_.begin(*wanted); });
  std::string problem = others_.problem();
  if (const std::string failure = snapshots_.written().failure; !failure.empty())
    problem += (problem.empty() ? "" : "; ") + failure;
  shown.set_own_problem(problem);
  if (now < looks_at_files_) return;
  looks_at_files_ = now + 1s;
  snapshots_.note_history_from(in.metrics().history_file_start);
  backups_.answer_tool([this](const std::string& path) -> result<recovered_position> {
    if (const auto newest = await_newest(clock::now() + 10s); !newest) return newest.error();
    return back_up(path, clock::now() + std::chrono::years(1));
  });
}

void runner::save_if_due(group& in, clock::time_point now) {
  if (!snapshots_.is_due(now)) return others_.end_pause(in);
  if (disk_) return snapshots_.begin_sync();
  if (!others_.may_pause(in, snapshots_.pause())) return;
  unhurried(in, [this] { snapshots_.begin({}); });
  others_.end_pause(in);
}

void runner::take(event& one, group& in) {
  if (const recovered_position at = in.applied(); at != books_.at) {
    const bool is_first = books_.at.history.is_nil();
    lock_.write([&] { books_.at = at; });
    snapshots_.note_applied(0, {});
    if (is_first) save_first(in);
    publish_position();
  }
  if (const auto* const now = std::get_if<view>(&one)) others_.take_view(*now, in);
  if (const auto* const none = std::get_if<filler>(&one); none != nullptr && none->past)
    others_.take_past_view(*none->past);
  if (const auto* const lost = std::get_if<outcome>(&one))
    commands.take_back(lost->cookie, lost->result != outcome_kind::never);
  if (auto* const asked = std::get_if<state_request>(&one)) {
    if (const std::string why = others_.objection_to_copy(asked->to.peer()); !why.empty())
      return asked->to.close(why);
    unhurried(in, [&] { snapshots_.give_copy(std::move(*asked)); });
  }
}

// A state on disk commits once for all commands that have come, and readers must not see it before that.
void runner::take_messages(std::optional<event>& next, group& in) {
  constexpr auto batch_max = 10ms;
  lock_.write([&] {
    const moment of_apply(books_);
    const clock::time_point began = clock::now();
    while (const auto* const got = next ? std::get_if<message>(&*next) : nullptr) {
      books_.at = in.applied();
      apply(*got);
      const clock::duration took = clock::now() - began;
      if (!disk_) snapshots_.note_applied(got->payload.size(), took);
      next.reset();
      if (disk_ && took < batch_max) next = in.receive(0ms);
    }
    if (disk_ && disk_->has_uncommitted_commands()) disk_->commit();
  });
  publish_position();
}

void runner::publish_position() {
  const std::lock_guard hold(mutex_);
  applied_ = books_.at.position;
  moved_.notify_all();
}

// It has founded the group, or applies the whole history.
void runner::save_first(group& in) {
  result<void> saved;
  unhurried(in, [&] { saved = snapshots_.save_first(); });
  if (!saved) throw std::runtime_error(saved.error().text);
}

void runner::apply(const message& one) {
  try {
    std::string_view command = one.text();
    const auto head = one.part ? std::nullopt : envelope::take(command);
    if (!head && !std::exchange(has_seen_stranger_, true))
      around.log(log_level::warning, "the service ignores messages that are no commands, such as one from " +
                                         std::string(one.sender));
    if (!head) return;
    if (const auto said = note::decode(*head, command)) return others_.take(*said, one.mine());
    verdict told = books_.known.apply(*head, command, state_);
    if (told.is_new) {
      books_.results.add(one.position, told.result);
      others_.note_command();
    }
    if (disk_) disk_->note_command(*head, told.is_new ? told.result : std::string_view());
    if (one.mine()) commands.settle(one.cookie, std::move(told));
  } catch (...) {
    throw std::runtime_error("`apply` has failed for the command at position " +
                             std::to_string(one.position) + ": " + exception_text());
  }
}

void runner::reply_to(std::vector<submissions::reply>& due) const {
  for (submissions::reply& one : due)
    around.call([&] { one.to(std::move(one.with)); }, "the function for the answer to a command");
  due.clear();
}

}  // namespace hauberk::machine
