// What this node says when a link is made, by the policy in force and by a prepared one; and who may have
// a link. For any thread.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>

#include "engine/broadcasts/submissions.hpp"
#include "engine/links/roster.hpp"
#include "engine/settings.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

/// What others dial, `port` being the one that is listened on.
[[nodiscard]] std::string own_address(const settings& settings, std::uint16_t port);

class greetings : engine_part {
 public:
  greetings(strand& strand, const submissions& submissions, const roster& roster)
      : engine_part(strand), submissions_(submissions), roster_(roster), entry_(settings_.entry) {}

  [[nodiscard]] link::settings make() const;
  /// See `engine::set_entry`.
  void set_entry(entry_rules rules);
  [[nodiscard]] entry_rules entry() const;

 private:
  [[nodiscard]] link::face face_of(const protection& by) const;

  const submissions& submissions_;
  const roster& roster_;
  mutable std::mutex mutex_;
  entry_rules entry_;
};

}  // namespace hauberk::engine
