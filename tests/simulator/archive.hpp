// A machine's history file: the real rules for what is kept, over memory that outlives the process. A crash
// may cost it the newest entries.
#pragma once

#include <deque>
#include <optional>

#include "history/store.hpp"

namespace hauberk::simulator {

class archive final : public history::store {
 public:
  explicit archive(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  [[nodiscard]] position_t first() const override { return all_.empty() ? 0 : all_.front().what.first(); }
  [[nodiscard]] position_t last() const override { return last_; }
  [[nodiscard]] const uuid& history() const override { return history_; }
  result<void> append(replica::past what) override;
  result<void> cut(position_t upto) override;
  void clear(const uuid& history) override;

  void resize(std::size_t bytes_max) { bytes_max_ = bytes_max; }
  [[nodiscard]] position_t last_message() const;
  [[nodiscard]] bool covers(position_t position) const {
    return !all_.empty() && first() <= position && position <= last_;
  }
  /// The record that has this position.
  [[nodiscard]] const replica::past& at(position_t position) const;

 private:
  struct kept {
    uuid before;  ///< the history in which the entry before it stands
    replica::past what;
  };

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::deque<kept> all_;
  position_t last_ = 0;
  uuid history_;
};

}  // namespace hauberk::simulator
