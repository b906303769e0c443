#include "simulator/nodes/service/member.hpp"

namespace hauberk::simulator::nodes {

void member::start_program(process& in, const start_order& how) {
  if (!program_.keeps_state_in_file) state_ = first_state_;
  clients_ = 0;
  in.start_thread([this, how, &running = services_.emplace_back()] {
    host hooks;
    hooks.log = [this](log_level level, std::string_view text) { log(level, std::string(text)); };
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

void member::read(service& from) {
  const std::uint32_t due = group.book.acknowledged();
  if (from.read([&] { group.book.read(name, state_, due); }, 3s)) reach(moment::fresh_read);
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
  return std::to_string(state_.content);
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
