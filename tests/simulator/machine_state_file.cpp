// How a machine writes its state file: one write at a time, and each takes its time.
#include <utility>

#include "simulator/machine.hpp"

namespace hauberk::simulator {

// As the engine does it: one write at a time, beside everything else.
void machine::keep(const replica::persist& what) {
  file_before_ = file_;
  const bool is_at_once =
      around_.keeping.usual == duration{} && stalled_for_ == duration{} && !writes_.under_way;
  if (is_at_once || what.is_awaited) {
    writes_ = {};
    file_ = what.what;
    process_->core.handle_recorded(local(), what.number);
    return process_->core.flush(local());
  }
  writes_.next = what;
  if (!writes_.under_way) begin_write();
}

void machine::begin_write() {
  writes_.under_way = std::exchange(writes_.next, std::nullopt);
  writes_.began = around_.time.now();
  const bool is_stuck = chance_.percent(around_.keeping.percent_stuck);
  const duration takes = std::max(std::exchange(stalled_for_, duration{}),
                                  chance_.below(is_stuck ? around_.keeping.stuck : around_.keeping.usual));
  if (is_stuck) around_.seen.reach(state::disk_stuck);
  around_.time.after(takes, [this, generation = generation_, number = writes_.under_way->number] {
    if (generation_ != generation || !writes_.under_way || writes_.under_way->number != number) return;
    file_ = std::exchange(writes_.under_way, std::nullopt)->what;
    writes_.recorded = number;
    if (writes_.next) begin_write();
    soon();
  });
}

// What was under way may have come to the disk, or not.
void machine::lose_writes() {
  if (writes_.under_way && chance_.percent(50)) file_ = writes_.under_way->what;
  if (writes_.under_way) around_.seen.reach(state::write_lost);
  writes_ = {};
}

}  // namespace hauberk::simulator
