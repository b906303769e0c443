// The position that an application has to keep with its state: `group::applied`.
#pragma once

#include <atomic>
#include <variant>

#include "engine/engine.hpp"
#include "engine/status/latest.hpp"

namespace hauberk {

/// Written by the thread that receives, read by any.
class applied_position {
 public:
  /// What was applied before the first item.
  explicit applied_position(const recovered_position& begins)
      : at_(begins.position), history_(begins.history) {}

  /// `one` goes to the application.
  void note(const engine::item& one) {
    if (const auto* text = std::get_if<engine::message_item>(&one)) return raise(text->position, nullptr);
    if (const auto* empty = std::get_if<engine::filler_item>(&one))
      return raise(empty->position, empty->past.get());
    if (const auto* seen = std::get_if<replica::view_event>(&one))
      return raise(seen->position, seen->what.get());
    if (const auto* step = std::get_if<replica::policy_event>(&one)) raise(step->position, step->what.get());
  }

  [[nodiscard]] position_t position() const noexcept { return at_.load(std::memory_order_relaxed); }
  /// `newest`: in the node's log now.
  [[nodiscard]] recovered_position get(const replica::view_ptr& newest) const {
    recovered_position made{{},
                            at_.load(std::memory_order_acquire)};  // before the history: later ones have it
    made.history = history_.get();
    // Where a part of the group was forced to go on, entries may stand before the view that names its
    // history.
    const bool is_named = !made.history.is_nil() && (!newest || newest->continues(made));
    if (made.position != 0 && !is_named && newest) made.history = newest->history;
    return made;
  }

 private:
  /// `view`: what stands there, where it is one. One that is told again has a position from before.
  void raise(position_t at, const replica::view* view) {
    if (at <= at_.load(std::memory_order_relaxed)) return;
    if (view != nullptr && view->history != history_.last_set()) history_.set(view->history);
    at_.store(at, std::memory_order_release);
  }

  std::atomic<position_t> at_;
  engine::latest<uuid> history_;
};

}  // namespace hauberk
