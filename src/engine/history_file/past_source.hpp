// A source of committed entries: another member, or this node's own history file.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "hauberk/result.hpp"
#include "replica/past.hpp"
#include "replica/view.hpp"

namespace hauberk::engine {

class past_source {
 public:
  struct portion {
    std::vector<replica::past> records;
    bool is_last = false;      ///< it has no more
    std::optional<error> why;  ///< it cannot go on
  };

  past_source() = default;
  past_source(const past_source&) = delete;
  past_source& operator=(const past_source&) = delete;
  virtual ~past_source() = default;

  [[nodiscard]] virtual std::string name() const = 0;
  /// Up to where, and in which history.
  [[nodiscard]] virtual recovered_position brings() const = 0;
  /// The next records, as soon as there are some. The answer comes on any thread; one call at a time.
  virtual void read(std::function<void(portion)> then) = 0;
  virtual void close(const std::string& why) = 0;
};

using past_source_ptr = std::shared_ptr<past_source>;

/// Who takes what is brought; all on the strand.
struct past_sink {
  /// For the record that `take` is to get next.
  std::function<bool(const replica::past&, const replica::view_ptr& of, const uuid& before)> is_ready;
  /// `of`: a view of the history that it is brought from, with where that went on from what was there; null
  /// when it comes out of this node's own file. `before`: the history of the entry before it, as a file names
  /// that. False: it does not go on from what is there.
  std::function<bool(const replica::past&, const replica::view_ptr& of, const uuid& before)> take;
  /// That was all, from somebody who is in that history; nil: nothing came.
  std::function<void(const uuid& history)> end;
};

}  // namespace hauberk::engine
