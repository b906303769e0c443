// SIGHUP at a member: it loads its certificate files again, under the names that its options have by now.
#pragma once

#include <functional>
#include <future>
#include <utility>

#include "hauberk/group.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {

class reloader {
 public:
  /// `read` may be empty: the names stay then.
  reloader(std::function<result<config>()> read, logger log) : read_(std::move(read)), log_(log) {}

  /// It runs beside the events, since the group may have to agree. False while an earlier one runs.
  [[nodiscard]] bool begin(group& seat);

 private:
  void take_names(group& seat) const;

  std::function<result<config>()> read_;
  logger log_;
  std::future<void> running_;  // its end is waited for
};

}  // namespace hauberk::tool
