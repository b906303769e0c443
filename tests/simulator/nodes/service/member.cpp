#include "simulator/nodes/service/member.hpp"

namespace hauberk::simulator::nodes {

void member::start_program(process& in, const start_order& how) {
  if (!program_.keeps_state_in_file) state_ = first_state_;
  clients_ = 0;
  regular_.is_busy = false;
  in.start_thread([this, how, &running = services_.emplace_back()] {
    if (state_on_disk() != nullptr) open_store();
    host hooks;
    hooks.log = [this](log_level level, std::string_view text) {
      if (text.find(", since a position from ") != text.npos) fail("false_difference", std::string(text));
      log(level, std::string(text));
    };
    hooks.stop = stop_token();
    auto started = service::start(config::parse(options_of_program(how)).value(), *this, hooks);
    const result<void> end = started ? running.emplace(std::move(*started)).wait() : started.error();
    const bool is_error = !end && !hooks.stop.stop_requested();
    if (is_error) log(log_level::error, end.error().text);
    exit(is_error);
  });
}

void member::run_client() {
  constexpr int clients_max = 4;
  if (!is_up() || is_arbitrator || is_paused() || !takes_clients() || clients_ == clients_max) return;
  ++clients_;
  running_process().start_thread([this, &running = *services_.back()] {
    if (!group.has_mishap && !regular_.is_busy && chance().percent(50))
      write_in_session(running);
    else
      chance().percent(25) ? read(running) : write(running);
    --clients_;
  });
}

void member::await_backlog() {
  if (is_arbitrator) return;
  ++clients_;
  running_process().start_thread([this, &running = *services_.back()] {
    static_cast<void>(running.read([] {}, 30s));
    --clients_;
  });
}

void member::back_up(const std::string& file) {
  ++clients_;
  running_process().start_thread([this, file, &running = *services_.back()] {
    if (const auto done = running.back_up(disk.path_of(file)); !done) fail("backup", done.error().text);
    --clients_;
  });
}

void member::read(service& from) {
  const std::uint32_t due = group.book.acknowledged();
  if (from.read_with(
          {.is_shared = chance().percent(50)}, [&] { group.book.read(name, state_, due); }, 3s))
    reach(moment::fresh_read);
}

void member::write(service& to) {
  const transaction_id id = group.book.begin(statement::rows);
  const auto answer =
      to.submit(std::to_string(id) + std::string(chance().below(program_.command_bytes_max), ' '), 3s);
  if (answer) {
    group.book.acknowledge(id, static_cast<std::uint32_t>(std::stoul(*answer)));
    return reach(moment::acknowledged);
  }
  group.book[id].is_refused = answer.error().code != errc::timed_out;
  reach(group.book[id].is_refused ? moment::refused : moment::outcome_unknown);
}

std::string member::apply(std::string_view command) {
  const auto id = static_cast<transaction_id>(std::stoul(std::string(command)));
  say("applies command " + std::to_string(id));
  group.book.commit(name, state_, id);
  group.book.agree(name, id, state_);
  if (program_.times) check_time();
  return std::to_string(state_.content);
}

void member::write_in_session(service& to) {
  regular_.is_busy = true;
  if (regular_.id.session == 0)
    if (const auto opened = to.open_session(3s)) regular_.id.session = *opened;
  if (regular_.command == 0 || (regular_.result && chance().percent(50))) {
    regular_.command = group.book.begin(statement::rows);
    regular_.result.reset();
    ++regular_.id.number;
  }
  const auto answer = to.submit(regular_.id, std::to_string(regular_.command), 3s);
  regular_.is_busy = false;
  if (regular_.id.session == 0) return;
  const bool is_forgotten =
      !answer && (answer.error().code == errc::bad_option || answer.error().code == errc::superseded);
  if (is_forgotten || (answer && regular_.result.value_or(*answer) != *answer))
    fail("once", name + " has lost the first result of command " + std::to_string(regular_.command));
  if (answer && !std::exchange(regular_.result, *answer))
    group.book.acknowledge(regular_.command, static_cast<std::uint32_t>(std::stoul(*answer)));
}

void member::check_time() {
  const auto told = service::time().time_since_epoch();
  const auto here = program_.times->emplace(service::position(), told).first;
  if (here->second != told) fail("time", name + " has another time for the same command");
  if (here != program_.times->begin() && std::prev(here)->second > told) fail("time", "it goes back");
  const auto right = (std::chrono::system_clock::now() - clock_error).time_since_epoch();
  if (told > right + 1s || (told == 0ms) != (program_.time_step == 0ms))
    fail("time", "it is ahead, or not set");
}

void member::open_store() {
  std::optional<store::contents> found;
  try {
    found = store_.recover();
  } catch (const std::system_error& why) {
    log(log_level::error, std::string(why.what()) + ". Remove that cause");
  }
  if (!found) exit(true);
  if (found->was_damaged) log(log_level::error, "the program's own snapshot is damaged");
  state_.content = found->content.value_or(first_state_.content);
  records_ = std::move(found->records);
}

void member::commit(std::string_view record, bool replaces_all) {
  process::current().sleep_below(sync_max);
  store_.commit(state_.content, record, replaces_all);
}

// It is not atomic: for a while the store has no data, and its old records.
void member::restore(std::istream& from) {
  if (state_on_disk() != nullptr) {
    store_.commit(tables().content, {}, false);
    process::current().sleep_below(300ms);
  }
  from >> state_.content;
}

void member::write_state(const tables& state, std::ostream& to) const {
  const bool is_empty = state.content == tables().content;
  if (is_empty && group.cannot_write_empty_state) to.setstate(std::ios::failbit);
  to << state.content;
}

state_machine::frozen_state member::freeze() {
  if (!program_.freezes) return {};
  return [this, state = state_](std::ostream& to) {
    process::current().sleep_below(100ms);
    write_state(state, to);
  };
}

}  // namespace hauberk::simulator::nodes
