#include "engine/state_file/kept_state.hpp"

#include <algorithm>
#include <filesystem>

namespace hauberk::engine {

kept_state::~kept_state() {
  if (const auto rest = take_next()) (void)file_->save(rest->what);
}

result<void> kept_state::open() {
  if (settings_.state_dir.empty()) {
    settings_.log(base::level::info,
                  "node.state_dir is not set: after a restart this node is a new one to the group");
  } else {
    auto opened = state_file::open(settings_.state_dir + "/" + settings_.state_file, settings_.log);
    if (!opened) return opened.error();
    auto past = opened->past_of(settings_.name, settings_.group, settings_.log);
    if (!past) return past.error();
    saved_ = std::move(past.value());
    if (settings_.recovered || settings_.needs_copy || settings_.takes_copies) saved_.keeps_position = true;
    // The provider then refuses only if it has committed since the split (`views::watch_for_split`).
    if (settings_.ignores_split_brain) saved_.known.rivals.clear();
    if (settings_.copied_in && saved_.known.note_copy(settings_.copied_in->get())) {
      forget_departure();
      if (auto written = opened->save(saved_); !written) return written;
    }
    std::error_code unknown;
    if (!settings_.history_file.empty())
      history_file_ = std::filesystem::proximate(settings_.history_file, settings_.state_dir, unknown);
    begun_with_ = saved_.known;
    has_crashed_ = !saved_.known.is_empty() && saved_.left_at.history.is_nil();
    file_.emplace(std::move(*opened));
  }
  last_message_ = settings_.recovered ? settings_.recovered->position : saved_.last_message;
  return {};
}

std::optional<position_t> kept_state::history_end() const {
  return saved_.left_at.history.is_nil() ? std::nullopt : std::optional(saved_.left_at.position);
}

std::string kept_state::former_history_file() const {
  // A new `wsrep_data_home_dir` leaves the state file behind, too.
  const bool may_lie_with_tables = saved_.known.is_empty() && !settings_.data_folder.empty();
  const bool is_named = !saved_.history_file.empty() && saved_.history_file != history_file_;
  if (!is_named && !may_lie_with_tables) return {};
  using std::filesystem::path;
  std::error_code unknown;
  const path former = std::filesystem::weakly_canonical(
      is_named ? path(settings_.state_dir) / saved_.history_file
               : settings_.data_folder / path(settings_.history_file).filename(),
      unknown);
  const bool is_there = std::filesystem::is_regular_file(former, unknown);
  return is_there && !std::filesystem::equivalent(former, settings_.history_file, unknown) ? former : "";
}

void kept_state::disregard() {
  settings_.log(base::level::warning,
                "the state file " + path() +
                    " is older than the history file, so it was restored alone. This node goes "
                    "on as one that has lost its state file");
  forget_departure();
  begun_with_ = saved_.known = {};
}

void kept_state::forget_departure() {
  saved_.is_safe = false;
  saved_.left_at = {};
  saved_.last_message = saved_.applied = 0;
}

void kept_state::note_generation() {
  if (const std::uint64_t now = settings_.generation ? settings_.generation() : 0; now != 0)
    saved_.generation = now;
}

void kept_state::save_views(replica::persist what) {
  saved_.known = std::move(what.what);
  saved_.had_restored_option = settings_.is_restored;
  saved_.had_force_option = settings_.has_force_option;
  saved_.history_file = history_file_;
  note_generation();
  forget_departure();
  keep_anchors();
  newest_ = what.number;
  writes_.push_back({newest_, net::transport::now()});
  if (what.is_awaited)
    handle_saved(newest_, save_now());
  else
    save_soon();
}

void kept_state::save_soon() {
  {
    const std::lock_guard hold(queue_);
    next_ = {newest_, saved_};
  }
  strand_.worker.run([this] { write_next(); });
}

result<void> kept_state::save_now() {
  const std::lock_guard hold(disk_);
  (void)take_next();  // it is older
  return file_->save(saved_);
}

std::optional<kept_state::save_of> kept_state::take_next() {
  const std::lock_guard hold(queue_);
  return std::exchange(next_, std::nullopt);
}

// On the worker's thread. Taken only when the disk is free: else something newer could be there before it.
void kept_state::write_next() {
  std::unique_lock hold(disk_);
  const auto next = take_next();
  if (!next) return;
  const auto how = file_->save(next->what);
  hold.unlock();
  strand_.post([this, number = next->number, how] { handle_saved(number, how); });
}

void kept_state::handle_saved(std::uint64_t number, const result<void>& how) {
  const auto now = net::transport::now();
  base::duration took{};
  const std::size_t before = writes_.size();
  for (; !writes_.empty() && writes_.front().number <= number; writes_.pop_front())
    took = now - writes_.front().began;
  for (write& next : writes_) next.began = now;
  if (how || writes_.size() < before) return recorded_(number, took, how);
  settings_.log(base::level::error, how.error().text);  // trust anchors alone: nobody relies on them
}

bool kept_state::is_stuck(base::duration patience) {
  constexpr auto looks_again = std::chrono::seconds(1);
  if (strand_.now < looks_at(patience)) return false;
  const bool is_second = again_at_ > writes_.front().began;
  again_at_ = strand_.now + looks_again;
  return is_second;
}

void kept_state::keep_anchors() {
  saved_.anchors = guard_.anchors();
  saved_.dropped = guard_.dropped_anchors();
  for (auto* all : {&saved_.anchors, &saved_.dropped})
    for (base::anchor_id& one : *all) one.words.clear();
}

void kept_state::save_anchors() {
  const auto before = std::pair(saved_.anchors, saved_.dropped);
  keep_anchors();
  if (file_ && before != std::pair(saved_.anchors, saved_.dropped)) save_soon();
}

// Before the first view there is nothing to write: that view's record has it.
void kept_state::save_keeps_position() {
  if (!std::exchange(saved_.keeps_position, true) && file_ && newest_ != 0) save_soon();
}

// After a clean leave the file's own position is worth something; the last one of all with data may start the
// group anew.
result<void> kept_state::save_departure(const uuid& process, const recovered_position& delivered,
                                        position_t applied) {
  const replica::record& known = saved_.known;
  if (!file_ || known.seat().process != process) return {};
  note_generation();
  saved_.left_at = delivered;
  saved_.last_message = last_message_;
  saved_.applied = std::min(applied, last_message_);
  const auto is_ahead = [&](const replica::member& m) {
    return m.seat != known.seat() && !m.arbitrator && m.weight_wanted > 0;
  };
  saved_.is_safe = known.decided && !known.pending && known.decided->find(known.seat()) != nullptr &&
                   std::ranges::none_of(known.decided->members, is_ahead);
  return save_now();
}

}  // namespace hauberk::engine
