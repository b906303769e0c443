// What a `group` handle owns: the engine, and the batch of events that the application works through.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <unordered_map>
#include <utility>
#include <variant>

#include "api/callbacks.hpp"
#include "api/events.hpp"
#include "api/fragments.hpp"
#include "api/held_engine.hpp"
#include "api/options/live_options.hpp"
#include "engine/engine.hpp"
#include "engine/status/latest.hpp"
#include "hauberk/events.hpp"
#include "hauberk/group.hpp"

namespace hauberk {

/// The position that an application has to keep with its state: `group::applied`.
/// It is written by the thread that receives, and read by any.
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

/// The cookies of broadcasts that have not ended, by ticket. Every broadcast ends once, so none stays. A
/// program without cookies pays one look at a counter for each of its own messages.
class cookies {
 public:
  /// To be called before anybody can see that broadcast.
  void add(ticket_t ticket, cookie_t cookie) {
    const std::lock_guard hold(mutex_);
    open_.emplace(ticket, cookie);
    count_.store(open_.size(), std::memory_order_relaxed);  // seen by whoever sees the broadcast
  }

  /// 0 if it has none.
  cookie_t take(ticket_t ticket) {
    if (ticket == 0 || count_.load(std::memory_order_relaxed) == 0) return 0;
    const std::lock_guard hold(mutex_);
    const auto found = open_.extract(ticket);
    count_.store(open_.size(), std::memory_order_relaxed);
    return found.empty() ? 0 : found.mapped();
  }

 private:
  std::atomic<std::size_t> count_{0};
  std::mutex mutex_;
  std::unordered_map<ticket_t, cookie_t> open_;
};

/// For `std::unique_lock` with a timeout. `std::timed_mutex` would do, but ThreadSanitizer does not see it
/// being locked that way.
class timed_turn {
 public:
  [[nodiscard]] bool try_lock_for(std::chrono::milliseconds timeout) {
    std::unique_lock guard(mutex_);
    if (!freed_.wait_for(guard, timeout, [this] { return !is_taken_; })) return false;
    is_taken_ = true;
    return true;
  }

  void unlock() {
    const std::lock_guard guard(mutex_);
    is_taken_ = false;
    freed_.notify_one();
  }

 private:
  std::mutex mutex_;
  std::condition_variable freed_;
  bool is_taken_ = false;
};

class group::impl {
 public:
  impl(std::unique_ptr<engine::engine> inside, const config& at_start, const base::logger& words,
       const recovered_position& begins, std::shared_ptr<callbacks> of_program)
      : settled(at_start, words),
        program(std::move(of_program)),
        applied_(begins),
        engine_(std::move(inside)) {
    static_cast<void>(engine_->watch_progress([this] { return application_progress{applied_.position()}; }));
    program->attach(&*engine_);
  }
  impl(const impl&) = delete;
  impl& operator=(const impl&) = delete;
  ~impl() { program->attach(nullptr); }

  options::live_options settled;
  const std::shared_ptr<callbacks> program;
  timed_turn one_source;  // held by the thread that broadcasts from one
  hauberk::cookies cookies;

  [[nodiscard]] bool is_here() const noexcept { return engine_.is_here(); }
  [[nodiscard]] engine::engine& inside() const { return *engine_; }

  result<ticket_t> broadcast_gathered(std::span<const std::span<const std::byte>> parts, cookie_t cookie,
                                      bool is_urgent) {
    std::function<void(ticket_t)> note;
    if (cookie != 0) note = [this, cookie](ticket_t ticket) { cookies.add(ticket, cookie); };
    const std::uint64_t most = engine_->payload_bytes_max();
    const bool may_fit = std::ranges::all_of(parts, [&](auto one) { return one.size() <= most; });
    if (!may_fit || !needs_head(parts)) return engine_->broadcast_gathered(parts, note, is_urgent);
    const std::vector<std::byte> head = with_head({});
    std::vector<std::span<const std::byte>> all{head};
    all.insert(all.end(), parts.begin(), parts.end());
    return engine_->broadcast_gathered(all, note, is_urgent);
  }

  std::optional<event> receive(std::chrono::milliseconds timeout) {
    if (closed_.load(std::memory_order_relaxed)) return std::nullopt;
    if (next_ != 0) engine::release(batch_.items[next_ - 1], released_);  // asking says that it is done with
    if (next_ == batch_.items.size()) {
      next_ = 0;
      released_.settle();
      if (!engine_->take(batch_, timeout)) return std::nullopt;
    }
    engine::item& one = batch_.items[next_++];
    applied_.note(one);
    if (const auto* text = std::get_if<engine::message_item>(&one)) {
      prefetch();
      return std::optional<event>(std::in_place, message_of(*text, cookies.take(text->ticket)));
    }
    if (const auto* step = std::get_if<replica::policy_event>(&one))
      seen_.set({seen_.last_set().newest, step->what});
    if (const auto* told = std::get_if<replica::view_event>(&one))
      seen_.set({*told, seen_.last_set().changed});
    if (std::holds_alternative<replica::farewell_event>(one)) closed_.store(true, std::memory_order_release);
    event made = std::visit([](auto& what) { return event_of(what); }, one);
    if (auto* end = std::get_if<outcome>(&made)) end->cookie = cookies.take(end->ticket);
    if (auto* seen = std::get_if<view>(&made)) {
      const replica::view& inside = *std::get<replica::view_event>(one).what;
      add_certificates(*seen, inside, *engine_->linked());
      const replica::status now = engine_->counted().group;
      if (now.epoch == seen->epoch) add_leader(*seen, inside, now);
    }
    return made;
  }

  [[nodiscard]] std::shared_ptr<const void> hold() const {
    const auto* last = next_ == 0 ? nullptr : std::get_if<engine::message_item>(&batch_.items[next_ - 1]);
    return last == nullptr ? nullptr : std::make_shared<const base::buffer>(last->payload);
  }

  [[nodiscard]] recovered_position applied() const { return applied_.get(engine_->newest_view()); }

  void call_when_receivable(std::function<void()> then) {
    if (closed() || next_ != batch_.items.size()) return then();
    engine_->call_when_filled(std::move(then));
  }

  [[nodiscard]] bool closed() const { return closed_.load(std::memory_order_acquire); }

  [[nodiscard]] std::optional<view> current_view() const { return view_after(seen_.get()); }

  [[nodiscard]] std::vector<link_row> links() const {
    const seen so_far = seen_.get();
    const auto told = view_after(so_far);
    if (!told || closed()) return {};
    return rows_of(*engine_->linked(), *so_far.newest->what, *told);
  }

 private:
  struct seen {
    std::optional<replica::view_event> newest;
    replica::view_ptr changed;  // has the newest step of the policy, if there was one
  };
  [[nodiscard]] std::optional<view> view_after(const seen& so_far) const {
    const auto& [newest, changed] = so_far;
    if (!newest) return std::nullopt;
    view made = view_of(*newest);
    made.primary = engine_->is_primary();
    add_leader(made, *newest->what, engine_->counted().group);
    add_certificates(made, *newest->what, *engine_->linked());
    if (changed && changed->policy.number > made.policy_number) {
      made.policy_number = changed->policy.number;
      made.policy = changed->policy.text;
    }
    return made;
  }

  // A payload has mostly left the cache by the time it is committed.
  void prefetch() const {
    constexpr std::size_t messages_ahead = 3, bytes_max = 1024, line_bytes = 64;
    if (next_ + messages_ahead >= batch_.items.size()) return;
    const auto* soon = std::get_if<engine::message_item>(&batch_.items[next_ + messages_ahead]);
    if (soon == nullptr) return;
    for (std::size_t at = 0; at < std::min(soon->payload.size(), bytes_max); at += line_bytes)
      __builtin_prefetch(soon->payload.data() + at);
  }

  applied_position applied_;  // the engine reads it
  held_engine engine_;

  // Of the receiving thread.
  engine::batch batch_;
  base::sharer released_;
  std::size_t next_ = 0;  // item to hand out next; the one before it is with the application

  std::atomic<bool> closed_{false};
  engine::latest<seen> seen_;
};

}  // namespace hauberk
