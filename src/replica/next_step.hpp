// What a part has found out and cannot bring about by itself, since it concerns many parts. It returns one of
// these, and `core::carry_out` does the rest.
#pragma once

#include <string>
#include <variant>

#include "replica/replica.hpp"

namespace hauberk::replica {

namespace step {
/// This seat is over, and the process asks for another one. Its broadcasts above `last` were never ordered,
/// if that `is_known`.
struct end_seat {
  sequence_t last = 0;
  bool is_known = false;
};
/// A joiner asks again with a new seat: what was answered to the old one is void.
struct take_new_seat {};
/// This process is out of the group for good.
struct say_farewell {
  errc reason = errc::ok;
  std::string text;
};
/// It lacks more than the others have in memory. `text` says so: the farewell, if nobody has a history file.
struct catch_up {
  std::string text;
  uuid leader{};  ///< nil if it is not known
};
/// Others are in a later epoch, whose leader is not known.
struct enter_epoch {
  epoch_t epoch = 0;
};
/// It stands for election in the next epoch.
struct stand {
  bool is_handover = false;
};
/// A quorum has voted for it.
struct win {};
}  // namespace step

using next_step = std::variant<std::monostate, step::end_seat, step::take_new_seat, step::say_farewell,
                               step::catch_up, step::enter_epoch, step::stand, step::win>;

}  // namespace hauberk::replica
