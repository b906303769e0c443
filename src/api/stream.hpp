// What a stream of the public face is inside.
#pragma once

#include <memory>
#include <utility>

#include "api/held_engine.hpp"
#include "engine/streams/byte_stream.hpp"
#include "hauberk/stream.hpp"

namespace hauberk {

class stream::impl {
 public:
  explicit impl(std::shared_ptr<engine::byte_stream> what) : one(std::move(what)) {}
  impl(const impl&) = delete;
  impl& operator=(const impl&) = delete;
  /// Now: the connection's strand may be about to let go of it as well, and the group's end might come first.
  ~impl() { one->close({}); }

  [[nodiscard]] bool is_here() const noexcept { return born_.is_here(); }

  const std::shared_ptr<engine::byte_stream> one;

 private:
  const origin born_;
};

}  // namespace hauberk
