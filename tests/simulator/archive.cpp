#include "simulator/archive.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::simulator {
namespace {

std::size_t bytes_of(const replica::past& what) {
  std::size_t bytes = 100;
  for (const auto& payload : what.payloads) bytes += payload.size();
  return bytes;
}

}  // namespace

result<void> archive::append(replica::past what) {
  if (auto done = call(); !done) return done;
  const uuid before = history_;
  history_ = what.history_after(history_);
  last_ = what.last();
  bytes_ += bytes_of(what);
  all_.push_back({before, std::move(what)});
  // A ring syncs before it overwrites anything.
  const auto is_retained = [&] {
    return retained_from_ != 0 && all_.front().what.last() >= std::min(retained_from_, synced_last_);
  };
  while (bytes_ > bytes_max_ && !is_retained()) {
    bytes_ -= bytes_of(all_.front().what);
    all_.pop_front();
  }
  return {};
}

result<std::vector<replica::boundary>> archive::epochs_from(position_t first) const {
  std::vector<replica::boundary> found;
  for (position_t next = first; next <= last_; next = at(next).last() + 1)
    found.push_back({at(next).what.entry_epoch, next});
  return found;
}

result<void> archive::allow_tail(bool is_allowed) {
  if (is_allowed == may_have_tail_) return {};
  if (auto done = sync(); !done) return done;
  may_have_tail_ = is_allowed;
  return {};
}

result<void> archive::cut(position_t upto) {
  if (auto done = call(); !done) return done;
  remember();
  drop_behind(upto);
  return {};
}

void archive::drop_behind(position_t upto) {
  while (!all_.empty() && all_.back().what.last() > upto) {
    const kept newest = std::move(all_.back());
    all_.pop_back();
    bytes_ -= bytes_of(newest.what);
    history_ = newest.before;
    last_ = newest.what.first() - 1;
    if (newest.what.first() > upto) continue;
    all_.push_back({newest.before, newest.what.until(upto)});
    bytes_ += bytes_of(all_.back().what);
    history_ = all_.back().what.history_after(history_);
    last_ = upto;
  }
  if (all_.empty()) last_ = 0;
}

result<void> archive::call() {
  if (!calls_left_ || label_.empty()) return {};
  if (*calls_left_ == 0) return error(errc::bad_file, "the disk fails");
  --*calls_left_;
  return {};
}

void archive::remember() {
  if (!label_.empty() && !uncut_) uncut_ = all_;
}

result<void> archive::sync() {
  if (auto done = call(); !done) return done;
  if (std::exchange(is_relabelled_, false)) lost_upto_ = 0;
  synced_label_ = label_;
  synced_last_ = last_;
  uncut_.reset();
  return {};
}

result<void> archive::relabel(std::string_view bytes) {
  if (auto done = call(); !done) return done;
  label_ = bytes;
  is_relabelled_ = true;
  return {};
}

void archive::cut_power(base::random& chance) {
  if (chance.percent(50)) label_ = synced_label_;
  is_relabelled_ = false;
  if (uncut_ && !uncut_->empty() && chance.percent(50)) {
    all_ = std::move(*uncut_);
    last_ = all_.back().what.last();
    history_ = all_.back().what.history_after(all_.back().before);
    bytes_ = 0;
    for (const kept& one : all_) bytes_ += bytes_of(one.what);
  }
  if (last_ > synced_last_)
    drop_behind(synced_last_ + (chance.percent(50) ? 0 : chance.below(last_ - synced_last_ + 1)));
  mend();
  (void)sync();
}

void archive::damage(base::random& chance) {
  if (label_.empty() || all_.size() < 2) return;
  (void)sync();
  const std::size_t near_end = all_.size() - 1 - chance.below(std::min<std::size_t>(all_.size() - 1, 6));
  const std::size_t hit = chance.percent(60) ? near_end : 1 + chance.below(all_.size() - 1);
  if (chance.percent(65)) return damage_behind(all_[hit].what.first() - 1);
  for (std::size_t i = 0; i < hit; ++i, all_.pop_front()) bytes_ -= bytes_of(all_.front().what);
}

void archive::damage_behind(position_t kept) {
  (void)sync();
  lost_upto_ = std::max(lost_upto_, last_);
  drop_behind(kept);
  synced_last_ = last_;
}

void archive::clear(const uuid& history) {
  remember();
  all_.clear();
  bytes_ = 0;
  last_ = 0;
  history_ = history;
}

position_t archive::last_message() const {
  const auto one =
      std::find_if(all_.rbegin(), all_.rend(), [](const kept& each) { return !each.what.payloads.empty(); });
  return one == all_.rend() ? 0 : one->what.last_message();
}

const replica::past& archive::at(position_t position) const {
  return std::prev(
             std::ranges::upper_bound(all_, position, {}, [](const kept& one) { return one.what.first(); }))
      ->what;
}

}  // namespace hauberk::simulator
