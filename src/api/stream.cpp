#include "api/stream.hpp"

#include <memory>
#include <string>
#include <utility>

#include "api/callbacks.hpp"
#include "api/guarded.hpp"
#include "api/held_engine.hpp"

namespace hauberk {
namespace {

/// A stream without a group has no log but standard error.
void log_error(engine::way_out* of_group, const std::string& line) {
  if (of_group != nullptr && of_group->log_error(line)) return;
  host none;
  log_of(none)({log_level::error, line, {}});
}

}  // namespace

stream::stream(std::unique_ptr<impl> inside) noexcept : impl_(std::move(inside)) {}
stream::stream(stream&&) noexcept = default;
stream& stream::operator=(stream&& other) noexcept {
  const stream before(std::exchange(impl_, std::move(other.impl_)));
  return *this;
}
stream::~stream() {
  if (impl_ && !impl_->is_here()) held_engine::forget(impl_.release());
}

const std::string& stream::peer() const noexcept {
  static const std::string nobody;
  return impl_ ? impl_->one->peer() : nobody;
}

const std::string& stream::purpose() const noexcept {
  static const std::string none;
  return impl_ ? impl_->one->purpose() : none;
}

result<std::size_t> stream::read(std::span<std::byte> into, milliseconds patience) {
  return wait_if_allowed(impl_, "stream::read", patience,
                         [&](milliseconds most) { return impl_->one->read(into, most); });
}

result<void> stream::write(std::span<const std::byte> bytes, milliseconds patience) {
  return wait_if_allowed(impl_, "stream::write", patience,
                         [&](milliseconds most) { return impl_->one->write(bytes, most); });
}

result<void> stream::finish(milliseconds patience) {
  return wait_if_allowed(impl_, "stream::finish", patience,
                         [&](milliseconds most) { return impl_->one->finish(most); });
}

result<std::size_t> stream::write_some(std::span<const std::byte> bytes) {
  return guarded(impl_, [&] { return impl_->one->write_some(bytes); });
}

void stream::call_when(wait is_over, std::function<void()> then) noexcept {
  using inside = engine::byte_stream::wait;
  static_assert(static_cast<int>(wait::read) == static_cast<int>(inside::read) &&
                static_cast<int>(wait::finish) == static_cast<int>(inside::finish));
  const std::weak_ptr<engine::byte_stream> of = is_usable(impl_) ? impl_->one : nullptr;
  const std::shared_ptr<engine::way_out> out = is_usable(impl_) ? impl_->one->out() : nullptr;
  auto safely = [of, out, then = std::move(then)] {
    try {
      then();
    } catch (...) {
      const std::string why = thrown_by("the function for call_when");
      const auto one = of.lock();
      const bool is_error_of_stream = one && one->close(why);
      if (!is_error_of_stream) log_error(out.get(), why);
    }
  };
  if (!is_usable(impl_)) return safely();
  impl_->one->call_when(static_cast<inside>(is_over), std::move(safely));
}

void stream::set_rate(std::uint64_t bytes_per_second) noexcept {
  if (is_usable(impl_)) impl_->one->set_rate(bytes_per_second);
}

void stream::close(std::string_view why) noexcept {
  if (is_usable(impl_)) impl_->one->close(std::string(why));
}

}  // namespace hauberk
