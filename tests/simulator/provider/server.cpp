#include "simulator/provider/server.hpp"

#include <algorithm>
#include <utility>

#include "api/events.hpp"

namespace hauberk::simulator::provider {
namespace {

constexpr duration alive_within = 3s;

}  // namespace

server::server(site& around, machine_index index, bool is_arbitrator)
    : around_(around),
      time_(around.group.time()),
      home_(around.group.at(index)),
      index_(index),
      is_arbitrator_(is_arbitrator),
      chance_(time_.stream(part::turn, index)) {}

void server::after(duration wait, std::function<void()> what) {
  time_.after(wait, [this, life = life_, what = std::move(what)] {
    if (life != life_) return;
    is_paused_ ? after(50ms, what) : what();
  });
}

// ---- coming ----

// After a regular stop nobody has to ask the tables for their position.
void server::start(bool founds) {
  if (is_up()) return;
  if (is_arbitrator_) {
    start_mode how;
    how.is_arbitrator = true;
    return home_.start(how);
  }
  const folder& has = disk_.now;
  const bool is_asked =
      !has.data.at.history.is_nil() && (!has.file || !has.file->position || chance_.percent(50));
  if (std::exchange(was_cut_behind_start_, false) && !is_asked)
    around_.met.insert(situation::cut_behind_start);
  cached_at_ = disk_.is_cached() ? std::optional(has.data.at.position) : std::nullopt;
  state_.emplace(disk_, has.file, is_asked ? std::optional(has.data.at) : std::nullopt);
  if (state_->is_apart()) around_.reach(moment::started_in_doubt, index_);
  if (state_->cut_in()) around_.reach(moment::started_in_change, index_);
  if (state_->here() || founds) return enter(state_->here(), founds, nullptr);
  here_.reset();
  ask_for_copy(time_.now() + alive_within);
}

void server::enter(const std::optional<recovered_position>& here, bool founds,
                   const replica::view_ptr& copied_in) {
  if (std::exchange(stands_in_, false)) home_.crash(false);
  is_refused_ = false;
  here_ = here;
  is_copy_ = copied_in != nullptr;
  events_.clear();
  start_mode how;
  how.is_bootstrap = founds;
  how.recovered = here.value_or(recovered_position());
  how.needs_copy = true;
  how.copied_in = copied_in;
  index_at_start_ =
      here && !is_copy_ && (!state_->is_apart() || state_->cut_in()) ? rebuild(*here) : std::nullopt;
  how.replays = index_at_start_ && !state_->is_apart();
  how.application = [this](const replica::event& one) {
    events_.push_back(one);
    soon({});
  };
  home_.start(how);
}

// The files here are larger than all that a run writes. So they pretend to begin where the checkpoint needs
// them, and some only shortly before the tables.
std::optional<wsrep::rebuilt_index> server::rebuild(const recovered_position& here) {
  if (around_.percent_replays == 0 || !chance_.percent(around_.percent_replays)) return std::nullopt;
  const std::vector<const replica::past*> records = home_.history_around(here);
  if (records.empty()) return std::nullopt;
  position_t begins = disk_.now.checkpoint ? wsrep::replays_after(*disk_.now.checkpoint) + 1 : 1;
  if (!around_.has_perfect_files && chance_.percent(50))
    begins = here.position - chance_.below(std::min<position_t>(here.position, 16));
  const history_reader read = [&](position_t first, const std::function<void(const event&)>& take) {
    for (const replica::past* record : records) give_events(*record, std::max(first, begins), take);
    return result<void>();
  };
  auto made =
      wsrep::rebuild_index(read, here.position, disk_.now.checkpoint, around_.index, state_->is_apart());
  if (!made) {
    time_.say(home_.name(), "does not replay: " + made.error().text);
    return std::nullopt;
  }
  around_.reach(made->checkpoint_at == 0 ? moment::replayed : moment::replayed_from_checkpoint, index_);
  return std::move(*made);
}

bool server::reaches(machine_index other) const {
  const network& wires = around_.group.wires();
  const machine& there = around_.group.at(other);
  return there.is_running() && !there.is_paused() && !wires.is_blocked(index_, other) &&
         !wires.is_blocked(other, index_);
}

// Where no group answers it comes in with what it has: the others may wait for that word.
void server::ask_for_copy(time_point until) {
  after(chance_.below(duration(400ms)), [this, until] {
    bool is_refused = false;
    const machine_index first = chance_.below(around_.servers.size());
    for (machine_index i = 0; i < around_.servers.size(); ++i) {
      server& donor = around_.servers[(first + i) % around_.servers.size()];
      if (!donor.stay_ || !reaches(donor.index_) || !donor.home_.core()->current().primary) continue;
      donor.soon({});
      if (donor.stay_->take_request(home_.name(), here_, state_->has_given_up()))
        return take_copy(donor.index_);
      is_refused = true;
    }
    if (is_refused || (stands_in_ && home_.is_running() && home_.core()->current().is_committing))
      return ask_for_copy(time_.now() + alive_within);
    if (time_.now() < until) return ask_for_copy(until);
    is_refused_&& around_.has_keepers && !stands_in_ ? stand_in() : enter(here_, false, nullptr);
  });
}

void server::stand_in() {
  stands_in_ = true;
  start_mode how;
  how.is_arbitrator = true;
  home_.start(how);
  around_.reach(moment::stood_in, index_);
  ask_for_copy(time_.now() + alive_within);
}

void server::take_copy(machine_index from) {
  const bool is_marked = state_->begin_copy();
  HAUBERK_ASSERT(is_marked, "a simulated disk has refused");
  has_left_for_copy_ = false;
  disk_.now.data.writers.fill(0);  // files of both, in any mix
  disk_.now.data.content = 0;
  disk_.sync_tables();
  around_.reach(moment::copy_begun, index_);
  after(chance_.below(duration(500ms)), [this, from] {
    const server& donor = around_.servers[from];
    if (!reaches(from) || !donor.is_synced() || !donor.stay_->is_between_changes()) {
      around_.reach(moment::copy_broken, index_);
      return end(false);
    }
    disk_.now.data = donor.data();
    state_->end_copy(donor.stay_->applied());
    time_.say(home_.name(), "has a copy of " + donor.home_.name());
    around_.reach(moment::copy_done, index_);
    enter(donor.stay_->applied(), false, donor.home_.core()->current_view());
  });
}

// ---- in the group ----

void server::soon(duration wait) {
  if (std::exchange(is_due_, true)) return;
  after(wait, [this] {
    is_due_ = false;
    work();
  });
}

// `group::join` returns with the first view that has a quorum, and until then no event is read.
void server::read() {
  const auto is_last = [](const replica::event& one) {
    return std::holds_alternative<replica::farewell_event>(one);
  };
  const auto is_view = [](const replica::event& one) {
    return std::holds_alternative<replica::view_event>(one);
  };
  if (!stay_ && std::ranges::any_of(events_, is_view)) {
    const bool has_founded = home_.is_running() && home_.core()->current().as == replica::role::leader;
    if (std::exchange(has_left_for_copy_, false) && has_founded) around_.met.insert(situation::asker_founds);
    stay_ = std::make_unique<stay>(around_, index_, disk_, *state_, here_, is_copy_,
                                   std::exchange(index_at_start_, std::nullopt));
  } else if (!stay_ && !events_.empty() && is_last(events_.back())) {
    const auto last = std::get<replica::farewell_event>(events_.back());
    if (last.reason != errc::state_transfer_needed)
      throw violation("no_person", home_.name() + " cannot join: " + last.text);
    events_.clear();
    is_refused_ = true;
    return is_copy_ ? end(false) : ask_for_copy(time_.now() + alive_within);
  }
  for (; stay_ && !events_.empty(); stay_->pay()) {
    const replica::event next = std::move(events_.front());
    events_.pop_front();
    stay_->take(next);
  }
}

void server::work() {
  read();
  if (!stay_) return;
  stay_->pay();
  bool has_more = true;
  while (has_more && time_.now() >= stalled_until_ && stay_->ending() == stay::end::none) {
    has_more = stay_->step();
    if (chance_.percent(40)) break;
  }
  if (stay_->ending() == stay::end::takes_copy) {
    stay_.reset();
    here_ = state_->here();
    has_left_for_copy_ = true;
    return ask_for_copy(time_.now() + alive_within);
  }
  if (stay_->ending() == stay::end::none) {
    if (has_more) soon(time_.now() < stalled_until_ ? duration(20ms) : chance_.below(around_.apply_time));
    return;
  }
  around_.reach(moment::stopped, index_);
  end(false);
}

void server::write(bool is_ddl) {
  if (!stay_ || is_paused_) return;
  stay_->pay();
  stay_->write(chance_, is_ddl);
}

// ---- going ----

void server::end(bool is_silent) {
  ++life_;
  stay_.reset();
  state_.reset();
  events_.clear();
  is_paused_ = is_due_ = is_refused_ = stands_in_ = false;
  stalled_until_ = {};
  home_.crash(is_silent);
}

void server::stop() {
  if (is_synced()) stay_->leave();
}

void server::kill() { end(false); }

void server::cut_power() {
  if (stay_ && cached_at_ && disk_.now.file && disk_.now.file->position == cached_at_)
    was_cut_behind_start_ = true;
  end(true);
  disk_.lose_power(chance_);
}

void server::pause() {
  is_paused_ = is_up();
  home_.pause();
}

void server::resume() {
  is_paused_ = false;
  home_.resume();
}

void server::restore(const backup& from) {
  home_.restore_file(from.state_file);
  if (around_.has_keepers) home_.lose_history();
  disk_.now = from.files;
  disk_.sync();
}

}  // namespace hauberk::simulator::provider
