// This file alone is compiled without access control, so the production code needs no door for tests.
#include "simulator/nodes/engine_probe.hpp"

#include "api/stream.hpp"
#include "engine/core.hpp"

namespace hauberk::simulator::nodes {
namespace {

// Only this kind of cast leads from a private base.
#pragma GCC diagnostic ignored "-Wold-style-cast"
const engine::core* core_of(const machine& one) { return (const engine::core*)one.engine; }

}  // namespace

const replica::replica* replica_of(const machine& one) {
  const auto* const core = core_of(one);
  if (core == nullptr || core->settings_.is_guest || core->strand_.is_out) return nullptr;
  return core->strand_.replica ? &*core->strand_.replica : nullptr;
}

replica::file_state history_of(const machine& one) {
  return one.engine == nullptr ? replica::file_state() : core_of(one)->past_.own.kept();
}

position_t position_of_copy(const stream& one) { return one.impl_->one->brings().position; }

}  // namespace hauberk::simulator::nodes
