// What an applier does in the server for the reader of the stream: it applies transactions and shows views.
#pragma once

#include <cstdint>
#include <memory>

#include "wsrep/certify/write_set.hpp"
#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

/// A transaction of another server, applied here.
struct remote_set {
  position_t at = 0;
  std::uint32_t flags = 0;
  bool creates_table = false;
  abi::meta about{};
  lasting_bytes data;
};

void apply(node& at, void* applier, const remote_set& set, bool& is_last);

/// For a client here that creates a table: only an applier can have the server write a position.
task creation_task(node& at, std::shared_ptr<transaction> mine, const recovered_position& where);

/// The barrier for a checkpoint, at the position of a note behind it.
task checkpoint_task(node& at, wire::Checkpoint checkpoint, const recovered_position& where);

/// Shows the server where it is, before the group's events go on from there.
void introduce(node& at, void* applier, const recovered_position& here);

/// `behind`: the last position that it was given before.
bool show_view(node& at, const view_image& image, position_t behind, void* applier, bool& is_last);

}  // namespace hauberk::wsrep
