// Changes that this node has asked its group for. Each one stays open until a view has it or the group
// refuses it. For the strand only.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "engine/strand.hpp"

namespace hauberk::engine {

class changes : engine_part {
 public:
  using answer_t = std::function<void(result<std::string>)>;
  /// Makes a change of the view in force.
  using maker_t = std::function<result<replica::change>(const replica::view&)>;

  using engine_part::engine_part;

  /// `then` hears once what came of it, and may be empty.
  void ask(replica::change what, answer_t then);
  /// The same for what `make` makes, if it can.
  void ask(const maker_t& make, const answer_t& then);
  void deliver(replica::change_event& one);
  /// Answers all that are open.
  void fail(const error& why);

 private:
  struct change {
    bool is_of_policy = false;
    answer_t then;
  };

  std::map<std::uint64_t, change> open_;  // by number
  std::uint64_t newest_ = 0;
};

}  // namespace hauberk::engine
