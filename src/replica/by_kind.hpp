// Lambdas as one visitor of a variant.
#pragma once

namespace hauberk::replica {

template <typename... Each>
struct by_kind : Each... {
  using Each::operator()...;
};
template <typename... Each>
by_kind(Each...) -> by_kind<Each...>;

}  // namespace hauberk::replica
