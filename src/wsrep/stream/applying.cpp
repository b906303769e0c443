#include "wsrep/stream/applying.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "wsrep/server/prepare_order.hpp"

namespace hauberk::wsrep {

void apply(node& at, void* applier, const remote_set& set, bool& is_last) {
  const bool is_change = (set.flags & abi::isolated) != 0 || set.creates_table;
  if (must_prepare_in_order(at.host) && at.applied.wait(set.at - 1) != gate::end::passed)
    return at.lose(set.at);
  if (at.has_failed() || (is_change && !at.begin_change(set.at))) return at.lose(set.at);
  const position_t ahead = set.at - std::min(set.at, at.applied.passed());
  at.counted.apply_window.add(ahead);
  if (ahead > 1) ++at.counted.began_early;
  const abi::handle handle{set.about.from.transaction, nullptr};
  const abi::buffer data{set.data.bytes.data(), set.data.bytes.size()};
  if (set.creates_table) at.creating = set.at;
  const bool is_applied =
      at.host.apply(applier, handle, set.flags, data, set.about, is_last) == 0 &&
      (!set.creates_table || at.write_position({from_abi(set.about.at.history), set.at}, applier, is_last));
  if (is_change ? at.end_change(is_applied) : is_applied) {
    at.pass(set.at);
    if (at.applied.passed() < set.at) ++at.counted.ended_early;
    return at.errors.pay(at.applied.passed());
  }
  at.lose(set.at);
  if (at.has_failed()) return;  // it has said why
  at.fail_for_good(
      "the transaction at position " + std::to_string(set.at) +
      " could not be applied here, though other servers did so: the data here differ. The error is above");
}

task creation_task(node& at, std::shared_ptr<transaction> mine, const recovered_position& where) {
  task one;
  one.at = where.position;
  one.after = where.position - 1;
  one.run = [&at, mine = std::move(mine), where](void* applier, bool& is_last) {
    while (!mine->released.try_acquire_for(std::chrono::milliseconds(100)))
      if (at.has_failed()) return at.lose(where.position);
    at.folder.doubt_for_a_while();
    if (at.creating == where.position && at.write_position(where, applier, is_last) &&
        at.keep(&folder_state::end_change))
      return at.pass(where.position);
    at.lose(where.position);
    at.fail("the position of a table that a client has created could not be written");
  };
  return one;
}

task checkpoint_task(node& at, wire::Checkpoint checkpoint, const recovered_position& where) {
  task one;
  one.at = where.position;
  one.after = where.position - 1;
  one.run = [&at, checkpoint = std::move(checkpoint), where](void* applier, bool& is_last) {
    const bool is_in_turn = !at.has_failed() && at.applied.passed() == where.position - 1;
    if (!is_in_turn) return at.lose(where.position);
    if (!at.write_position(where, applier, is_last)) {
      at.lose(where.position);
      return at.fail("the server did not write its position to its tables");
    }
    at.folder.save_soon(checkpoint);
    at.pass(where.position);
    at.errors.pay(at.applied.passed());
  };
  return one;
}

void introduce(node& at, void* applier, const recovered_position& here) {
  if (!at.keep(&folder_state::open)) return;
  view_image image;
  image.at = here;
  image.members = {at.host.card};
  at.life.change(&server_life::catch_up);
  const bool is_connected = at.host.connected(image);
  // With these it keeps what they have sent in parts: what became of that is told next. One more, since it
  // takes the members that it was shown before for a group that had died.
  if (const std::vector<uuid> servers = at.folder.with(&folder_state::servers_with_parts); !servers.empty()) {
    image.members.clear();
    for (const uuid& one : servers) image.members.push_back(server_card::unknown(one));
    image.members.push_back(server_card::unknown());
  }
  if (!is_connected || !at.host.show(image, applier))
    at.fail("the server did not accept the position that it was recovered to");
}

bool show_view(node& at, const view_image& image, position_t behind, void* applier, bool& is_last) {
  const recovered_position before{at.folder.with(&folder_state::history), behind};
  if (image.status == abi::primary && !before.history.is_nil() && before.history != image.at.history &&
      at.write_position(before, applier, is_last) &&
      !at.keep([&](folder_state& data) { return data.rest(before.position); }))
    return false;
  if (!at.host.show(image, applier)) {
    at.fail("the server did not accept a view");
    return false;
  }
  if (image.status != abi::primary) return true;
  std::vector<uuid> servers;
  for (const server_card& one : image.members)
    if (!one.server.is_nil()) servers.push_back(one.server);
  return at.keep([&](folder_state& data) { return data.show(image.at.history, servers); });
}

}  // namespace hauberk::wsrep
