// Views as they stand in frames.
#pragma once

#include "replica/file_state.hpp"
#include "replica/messages.hpp"
#include "replica/view.hpp"
#include "wire/taker.hpp"

namespace hauberk::wire {

void put(Removal* into, const replica::removal& what);
void put(Fork* into, const recovered_position& what);
[[nodiscard]] recovered_position take(taker& with, const Fork& from);
void put(View* into, const replica::view& what);
[[nodiscard]] replica::removal take(taker& with, const Removal& from);
[[nodiscard]] replica::view_ptr take(taker& with, const View& from);
void put(FileMark* into, const replica::file_mark& what);
[[nodiscard]] replica::file_mark take(taker& with, const FileMark& from);
void put(FileState* into, const replica::file_state& what);
[[nodiscard]] replica::file_state take(taker& with, const FileState& from);
void put(Delays* into, const replica::member_delays& what);
[[nodiscard]] replica::member_delays take(taker& with, const Delays& from);

void put(Lineage* into, const replica::lineage& what);
[[nodiscard]] replica::lineage take(taker& with, const Lineage& from);

}  // namespace hauberk::wire
