#include "link/outbox.hpp"

#include <utility>

#include "base/assert.hpp"

namespace hauberk::link {

void outbox::push(frame_ptr frame, unsigned replaces) {
  queued_bytes_ += frame->bytes;
  if (frame->is_bulk) {
    bulk_.push_back(std::move(frame));
    return;
  }
  if (replaces != 0) {
    const auto [last, is_first] = newest_.try_emplace(replaces);
    if (!is_first && last->second >= control_first_) {
      auto& older = control_[last->second - control_first_];
      queued_bytes_ -= older->bytes;
      older.reset();
    }
    last->second = control_first_ + control_.size();
  }
  control_.push_back(std::move(frame));
}

std::span<const std::byte> outbox::front() {
  if (begun_ != nullptr) return run_;
  while (!control_.empty() && begun_ == nullptr) {
    begun_ = std::move(control_.front());
    control_.pop_front();
    ++control_first_;
  }
  if (begun_ == nullptr && !bulk_.empty()) {
    begun_ = std::move(bulk_.front());
    bulk_.pop_front();
  }
  piece_ = 0;
  run_ = begun_ == nullptr ? std::span<const std::byte>() : begun_->head.bytes();
  return run_;
}

void outbox::take(std::size_t bytes) {
  HAUBERK_ASSERT(begun_ != nullptr && bytes <= front().size(), "no more is taken than is in front");
  run_ = run_.subspan(bytes);
  queued_bytes_ -= bytes;
  while (run_.empty() && piece_ < begun_->payload.size()) run_ = begun_->payload[piece_++].bytes();
  if (!run_.empty()) return;
  if (begun_->is_bulk) finished_bulk_bytes_ += begun_->bytes;
  begun_.reset();
}

std::size_t outbox::finished_bulk_bytes() { return std::exchange(finished_bulk_bytes_, 0); }

void outbox::drop_queued() {
  control_first_ += control_.size();
  control_.clear();
  bulk_.clear();
  queued_bytes_ = 0;
  if (begun_ == nullptr) return;
  queued_bytes_ = run_.size();
  for (std::size_t i = piece_; i < begun_->payload.size(); ++i) queued_bytes_ += begun_->payload[i].size();
}

void outbox::clear() {
  begun_.reset();
  drop_queued();
}

}  // namespace hauberk::link
